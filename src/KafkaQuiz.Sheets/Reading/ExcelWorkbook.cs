using System.Globalization;
using System.Text;
using ExcelDataReader;
using ExcelDataReader.Exceptions;
using KafkaQuiz.Content;
using KafkaQuiz.Sheets.Rosters;

namespace KafkaQuiz.Sheets.Reading;

/// <summary>
/// Reads workbooks (.xlsx, and .xls of Excel 5 to 2003) with ExcelDataReader. A small file can keep it busy for long, so the server calls
/// this only in a process with limits.
/// </summary>
internal static class ExcelWorkbook
{
    // The library looks code pages up by number.
    static ExcelWorkbook() => Encoding.RegisterProvider(CodePagesEncodingProvider.Instance);

    /// <exception cref="RefusedFileException">The file is no workbook, has a password, is damaged or holds too much.</exception>
    public static LoadedWorkbook Read(byte[] file, FileKind kind, RosterOptions limits)
    {
        try
        {
            using var reader = kind == FileKind.Archive ? OpenArchive(file, limits) : OpenBinary(file);
            var workbook = new LoadedWorkbook(limits.MostRows);
            for (bool more = reader.ResultsCount > 0; more; more = reader.NextResult()) ReadSheet(reader, workbook);
            return workbook;
        }
        catch (InvalidPasswordException)
        {
            throw new RefusedFileException(RosterRefusalCause.Password);
        }
        // For a damaged file the library throws whatever its parser runs into.
        catch (Exception damage) when (damage is not (RefusedFileException or OutOfMemoryException))
        {
            throw new RefusedFileException(kind == FileKind.Archive ? RosterRefusalCause.Damaged : RosterRefusalCause.OldExcel);
        }
    }

    private static IExcelDataReader OpenArchive(byte[] file, RosterOptions limits) =>
        ExcelReaderFactory.CreateOpenXmlReader(new MemoryStream(XlsxPackage.Repack(file, limits.MostUnpackedBytes)));

    private static IExcelDataReader OpenBinary(byte[] file) => ExcelReaderFactory.CreateBinaryReader(
        new MemoryStream(new CompoundFile(file).ReadWorkbook()),
        new() { FallbackEncoding = Encoding.GetEncoding(SavedText.KoreanCodePage) });

    private static void ReadSheet(IExcelDataReader reader, LoadedWorkbook workbook)
    {
        bool isHidden = reader.VisibleState is "hidden" or "veryhidden";
        workbook.BeginSheet(reader.Name ?? "", isHidden);
        if (isHidden) return;
        int columns = Math.Min(reader.FieldCount, RawRow.MostColumns + 1);
        for (int number = 1; !workbook.IsSheetFull && reader.Read(); number++)
        {
            var row = new RawRow(number, [], IsHidden: reader.RowHeight == 0);
            for (int column = 0; column < columns; column++) row.Set(column, ReadCell(reader, column));
            workbook.Add(row);
        }

        var merges = (reader.MergeCells ?? []).Where(range => range.ToRow > range.FromRow);
        workbook.FillDown(merges.Select(range => new CellRange(range.FromRow + 1, range.ToRow + 1, range.FromColumn)));
    }

    private static RawCell ReadCell(IExcelDataReader reader, int column) => reader.GetValue(column) switch
    {
        null => RawCell.Empty,
        string text => RawCell.Of(text, CsvRows.IsError(text) ? CellKind.Error : CellKind.Text),
        bool truth => RawCell.Of(truth ? "TRUE" : "FALSE", CellKind.Text),
        DateTime date => WorkbookFormats.Date(date),
        TimeSpan time => RawCell.Of(time.ToString("c", CultureInfo.InvariantCulture), CellKind.Date),
        var number => WorkbookFormats.Number(
            Convert.ToString(number, CultureInfo.InvariantCulture) ?? "", reader.GetNumberFormatString(column, provider: null) ?? ""),
    };
}
