using KafkaQuiz.Content;
using KafkaQuiz.Exchange.Importing.Written;

namespace KafkaQuiz.Exchange.Importing.Tables;

/// <summary>Finds the sheets of a file that hold questions, and applies the user's mapping of columns.</summary>
internal static class TableReader
{
    public static SourceFile Read(List<Sheet> sheets, ImportOptions options)
    {
        var tables = sheets.Where(sheet => sheet.Rows.Count > 0).SelectMany(SplitAtHeaders).ToList();
        if (tables.Count == 0)
            return new("spreadsheet", []);
        var main = tables.MinBy(table => (table.Sheet.IsHidden, !table.Header.IsComplete, !table.Header.IsRecognised));
        var mapped = main.Header.Map(options);
        var unused = new List<SourceLine>();
        return new("spreadsheet", ReadItems()) { Columns = Describe(main.Sheet, mapped), UnusedLines = unused };

        IEnumerable<SourceItem> ReadItems()
        {
            if (mapped.FindProblem() is { } problem)
                throw problem;
            foreach (var (sheet, header) in tables)
            {
                var columns = header.Titles.SequenceEqual(main.Header.Titles) ? header.Map(options) : header;
                foreach (var item in ReadSheet(sheet, columns, options, unused))
                    yield return item;
            }
        }
    }

    /// <summary>How many characters of a sheet are in rows with an answer and a question that is more than a number.</summary>
    public static long ExplainedLength(Sheet sheet, TableColumns header)
    {
        var rows =
            from row in sheet.Rows.Skip(header.HeaderIndex + 1)
            let question = row[header[ColumnRole.Question]]
            where question.Length > 0 && !WrittenChecks.IsOnlyLabel(question)
            where row[header[ColumnRole.Answer]].Length > 0 || row[header[ColumnRole.Kind]].Length > 0
            select row;
        return rows.SelectMany(row => row.Cells).Sum(cell => cell.Length + 1L);
    }

    // Sheets that were pasted below each other may have their columns in different orders.
    private static IEnumerable<(Sheet Sheet, TableColumns Header)> SplitAtHeaders(Sheet sheet)
    {
        var header = TableColumns.Find(sheet);
        int start = 0;
        for (int index = header.HeaderIndex + 1; index < sheet.Rows.Count && header.IsComplete; index++)
        {
            var row = sheet.Rows[index];
            if (header.IsRepeatedBy(row) || !TableColumns.IsHeader(row))
                continue;
            yield return (sheet with { Rows = sheet.Rows[start..index] }, header);
            (start, header) = (index, new(0, row.Cells, ColumnTitles.FindRoles(row.Cells)));
        }

        yield return (sheet with { Rows = sheet.Rows[start..] }, header);
    }

    private static IEnumerable<SourceItem> ReadSheet(Sheet sheet, TableColumns columns, ImportOptions options, List<SourceLine> unused)
    {
        var problem = sheet.IsHidden
            ? new ImportException("숨겨진 시트입니다. 가져오려면 숨기기를 취소하세요.", "This sheet is hidden. Unhide it to import it.")
            : columns.FindProblem();
        return problem is null
            ? new SheetReader(sheet, columns, options).Read(unused)
            : [new(LocalizedText.Same(sheet.Name), _ => throw problem)];
    }

    private static List<ImportColumn> Describe(Sheet sheet, TableColumns columns)
    {
        static string Shown(string cell) => cell == WorkbookFile.DateCell ? "" : QuestionBuilder.Shorten(cell);
        string Sample(int column) =>
            sheet.Rows.Skip(columns.HeaderIndex + 1).Select(row => row[column]).FirstOrDefault(cell => cell.Length > 0, "");
        return [.. columns.Roles.Select((role, column) => new ImportColumn(Shown(columns.Titles[column]), Shown(Sample(column)), role))];
    }
}
