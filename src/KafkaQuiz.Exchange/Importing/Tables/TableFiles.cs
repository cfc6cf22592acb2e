using System.Globalization;
using System.Text;
using CsvHelper;
using ExcelDataReader;

namespace KafkaQuiz.Exchange.Importing.Tables;

/// <summary>A sheet's rows that have a value, each with its number as a spreadsheet shows it.</summary>
internal sealed record Sheet(string Name, List<(int Number, string[] Cells)> Rows);

/// <summary>Reads cells as they are written. The roster reader cannot serve: it shortens cells and joins their lines.</summary>
internal static class TableFiles
{
    private const int MaxColumns = 100;

    // Room for a title and the header above the largest number of items, and for one more so that the limit is noticed.
    private const int MaxRows = ImportLimits.MaxItems + TableColumns.MaxHeaderRow + 1;

    private static readonly char[] separators = [',', '\t', ';'];

    static TableFiles() => Encoding.RegisterProvider(CodePagesEncodingProvider.Instance);

    /// <summary>The sheet of a CSV or TSV file; null if no separator gives a header of questions.</summary>
    public static Sheet? ReadText(string text)
    {
        foreach (char separator in separators)
        {
            if (TableColumns.Find(ReadCsv(text, separator, TableColumns.MaxHeaderRow, out _)) is null)
                continue;
            var sheet = ReadCsv(text, separator, MaxRows, out int? openQuoteRow);
            return openQuoteRow is { } row
                ? throw new ImportException($"{row}행의 따옴표가 닫히지 않았습니다.", $"A quote in row {row} is never closed.")
                : sheet;
        }

        return null;
    }

    /// <summary>Whether a text is a table of questions without a column for their answers.</summary>
    public static bool LacksAnswer(string text) =>
        separators.Any(separator => TableColumns.LacksAnswer(ReadCsv(text, separator, TableColumns.MaxHeaderRow, out _)));

    public static List<Sheet> ReadWorkbook(byte[] file)
    {
        try
        {
            using var reader = ExcelReaderFactory.CreateReader(new MemoryStream(file, writable: false));
            var sheets = new List<Sheet>();
            int rows = 0;
            do
            {
                var sheet = new Sheet(reader.Name, []);
                sheets.Add(sheet);
                for (int number = 1; reader.Read(); number++)
                {
                    var cells = Enumerable.Range(0, Math.Min(reader.FieldCount, MaxColumns)).Select(column => Cell(reader, column));
                    if (Add(sheet, number, [.. cells]) && ++rows > MaxRows)
                        throw new ImportException($"행이 {ImportLimits.MaxItems}개를 넘습니다.", $"The workbook has more than {ImportLimits.MaxItems} rows.");
                }
            }
            while (reader.NextResult());
            return sheets;
        }
        catch (Exception error) when (error is not (ImportException or OutOfMemoryException))
        {
            // The library throws exceptions of many types at a damaged file.
            throw new ImportException(
                "Excel 파일로 읽을 수 없습니다. 손상되었거나 암호가 걸려 있거나 한글·Word 문서일 수 있습니다.",
                "This file cannot be read as a workbook. It may be damaged, password-protected or a word-processing document.");
        }
    }

    private static string Cell(IExcelDataReader reader, int column) => reader.GetValue(column) switch
    {
        bool truth => truth ? "TRUE" : "FALSE",
        DateTime or TimeSpan => TableReader.DateCell,
        double share when reader.GetNumberFormatString(column)?.EndsWith('%') == true =>
            (share * 100).ToString("0.##########", CultureInfo.InvariantCulture) + "%",
        double number => number.ToString("0.###############", CultureInfo.InvariantCulture),
        var value => Convert.ToString(value, CultureInfo.InvariantCulture)?.Trim() ?? "",
    };

    private static Sheet ReadCsv(string text, char separator, int maxRows, out int? openQuoteRow)
    {
        // Exports with fields of a fixed width pad them with NUL.
        text = text.Replace("\0", "", StringComparison.Ordinal);
        var sheet = new Sheet("", []);
        int number = 1;
        int? brokenRow = null;
        var options = new CsvReaderOptions
        {
            Separator = separator,
            HasHeader = false,
            SkipEmptyLines = false,
            AllowLineBreaksInQuotes = true,
            OnMalformedRecord = record =>
            {
                bool swallowsRows = record.Reason == CsvMalformedReason.TextAfterClosingQuote && record.RawRecord.Trim().Contains('\n', StringComparison.Ordinal);
                if (record.Reason == CsvMalformedReason.UnterminatedQuote || swallowsRows)
                    brokenRow ??= number;
            },
        };
        using var reader = CsvReader.FromText(text, options);
        for (; sheet.Rows.Count < maxRows && reader.Read(); number++)
            Add(sheet, number, [.. Enumerable.Range(0, Math.Min(reader.FieldCount, MaxColumns)).Select(column => reader.GetString(column).Trim())]);
        openQuoteRow = brokenRow;
        return sheet;
    }

    private static bool Add(Sheet sheet, int number, string[] cells)
    {
        bool hasValue = cells.Any(cell => cell.Length > 0);
        if (hasValue)
            sheet.Rows.Add((number, cells));
        return hasValue;
    }
}
