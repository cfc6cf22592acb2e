using KafkaQuiz.Content;

namespace KafkaQuiz.Exchange.Importing.Tables;

/// <summary>Finds the sheets of a file that hold questions, and applies the user's mapping of columns.</summary>
internal static class TableReader
{
    public static SourceFile Read(List<Sheet> sheets, ImportOptions options)
    {
        var tables = sheets.Where(sheet => sheet.Rows.Count > 0).Select(sheet => (Sheet: sheet, Header: TableColumns.Find(sheet))).ToList();
        if (tables.Count == 0)
            return new("spreadsheet", []);
        var main = tables.MinBy(table => (table.Sheet.IsHidden, !table.Header.IsComplete, !table.Header.IsRecognised));
        var mapped = main.Header.Map(options);
        return new("spreadsheet", ReadItems()) { Columns = Describe(main.Sheet, mapped) };

        IEnumerable<SourceItem> ReadItems()
        {
            if (mapped.FindProblem() is { } problem)
                throw problem;
            foreach (var (sheet, header) in tables)
            {
                var columns = header.Titles.SequenceEqual(main.Header.Titles) ? header.Map(options) : header;
                foreach (var item in ReadSheet(sheet, columns, options))
                    yield return item;
            }
        }
    }

    private static IEnumerable<SourceItem> ReadSheet(Sheet sheet, TableColumns columns, ImportOptions options)
    {
        var problem = sheet.IsHidden
            ? new ImportException("숨겨진 시트입니다. 가져오려면 숨기기를 취소하세요.", "This sheet is hidden. Unhide it to import it.")
            : columns.FindProblem();
        return problem is null
            ? new SheetReader(sheet, columns, options).Read()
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
