using System.Text;
using System.Text.RegularExpressions;
using KafkaQuiz.Exchange.Importing.Tables;
using KafkaQuiz.Exchange.Importing.Written;
using KafkaQuiz.Sheets.Reading;

namespace KafkaQuiz.Exchange.Importing.Pasted;

/// <summary>What the user's list or table says about one question. Each part may be empty.</summary>
internal sealed record GivenKey(string Key, string Points = "", string Explanation = "");

/// <summary>A table of keys, which may have a column for each version of the exam, and columns of points and explanations.</summary>
internal sealed partial class KeyTable
{
    private readonly List<KeyColumn> columns = [];

    private KeyTable(IEnumerable<SheetCells> sheets, bool needsHeader)
    {
        foreach (var part in sheets.SelectMany(sheet => KeyGrid.Read(sheet, needsHeader)))
            Add(part);
    }

    /// <summary>A distinct name for each column but that of the numbers.</summary>
    public List<string> Titles => [.. columns.Select(GetName)];

    public List<int> Numbers => [.. columns.SelectMany(column => column.Cells.Keys).Distinct().Order()];

    /// <summary>Null if the file is no spreadsheet, or has no numbered rows.</summary>
    public static KeyTable? FromFile(byte[] file, bool needsHeader = false)
    {
        var sheets = SheetCells.Read(file, sheet => KeyGrid.Read(sheet, needsHeader).Sum(column => column.Cells.Count));
        return new KeyTable(sheets, needsHeader) is { columns.Count: > 0 } table ? table : null;
    }

    /// <summary>The table in a typed text or a document; null if there is none, or if the text has more keys as a list.</summary>
    public static KeyTable? FromText(string text)
    {
        // Typed text is read in the server's own process, so it is never opened as a workbook.
        byte[] bytes = Encoding.UTF8.GetBytes(text);
        if (QuestionImporter.IsContainer(bytes))
            return null;

        // In a typed list, "1,3" is one key.
        var table = FromFile(bytes, needsHeader: !text.Contains('\t', StringComparison.Ordinal)) ?? FromWords(text);
        if (table is null)
            return null;
        var listed = KeyList.ReadTable(text).Where(entry => entry.Value.Answers.Exists(key => ChoiceKey.StartsWithLabel(key.FirstLine)));
        return listed.Count() > table.Numbers.Count ? null : table;
    }

    /// <summary>The table as the user could have typed or pasted it.</summary>
    public string ToText()
    {
        if (columns is [var only] && !IsPoints(only))
            return string.Join('\n', Numbers.Select(number => $"{number}. {only.Cells[number]}"));
        static string Quote(string cell) => cell.StartsWith('"') ? $"\"{cell.Replace("\"", "\"\"", StringComparison.Ordinal)}\"" : cell;
        var rows = Numbers.Select(number => columns.Select(column => column.Cells.GetValueOrDefault(number, "")).Prepend($"{number}"));
        return string.Join('\n', rows.Prepend(Titles.Prepend("No.")).Select(row => string.Join('\t', row.Select(Quote)))).TrimEnd();
    }

    /// <summary>The columns that the user chose, or else the only ones that fit.</summary>
    public KeyColumns Choose(ImportOptions options)
    {
        var titles = Titles;
        string? Pick(string? chosen, List<KeyColumn> fitting) =>
            titles.Find(title => title == chosen) ?? (fitting is [var only] ? titles[columns.IndexOf(only)] : null);

        var keys = columns.FindAll(column => GetRole(column) is not (ColumnRole.Explanation or ColumnRole.Kind or ColumnRole.Question)
            && !IsPoints(column) && !ColumnTitles.IsMetadata(column.Title));
        if (keys.Exists(column => GetRole(column) == ColumnRole.Answer))
            keys.RemoveAll(column => GetRole(column) != ColumnRole.Answer && !column.Cells.Values.Any(IsLabel));
        var points = columns.FindAll(IsPoints);
        string? pointsTitle = options.PointsColumn == KeyColumns.NoPoints ? KeyColumns.NoPoints : Pick(options.PointsColumn, points);
        return new(titles, Pick(options.KeyColumn, keys), pointsTitle ?? (points.Count == 0 ? KeyColumns.NoPoints : null));
    }

    /// <exception cref="ImportException">The user has to choose a column first.</exception>
    public Dictionary<int, GivenKey> Read(KeyColumns chosen)
    {
        var titles = Titles;
        if (chosen.Key is null || chosen.Points is null)
        {
            string list = QuestionBuilder.Shorten(string.Join(", ", titles));
            throw new ImportException(
                $"정답표의 열({list}) 중에서 이 시험지의 정답 열과 배점 열을 선택하세요.",
                $"Choose the columns with this exam's keys and points. The table has: {list}.");
        }

        var keys = columns[titles.IndexOf(chosen.Key)];
        var points = columns.ElementAtOrDefault(titles.IndexOf(chosen.Points));
        var explanations = columns.FindAll(column => GetRole(column) == ColumnRole.Explanation) is [var only] ? only : null;
        static string Get(KeyColumn? column, int number) => column?.Cells.GetValueOrDefault(number) is { } cell and not "-" ? cell : "";
        return Numbers.Where(number => Get(keys, number).Length + Get(points, number).Length > 0)
            .ToDictionary(number => number, number => new GivenKey(Get(keys, number), Get(points, number), Get(explanations, number)));
    }

    // In a PDF, narrow columns are only a space apart. A cell with a space in it leaves a column without a title.
    private static KeyTable? FromWords(string text)
    {
        var rows = text.Split('\n').Select(line => line.Split([' ', '\t'], TextTable.MaxColumns, StringSplitOptions.RemoveEmptyEntries));
        var table = new KeyTable([new("", [.. rows])], needsHeader: true);
        int count = table.Numbers.Count;
        bool IsWhole(KeyColumn column) =>
            column.Title.Length > 0 && column.Cells.Count == count && !column.Cells.Values.Any(cell => cell.EndsWith(','));
        return table.columns.Count > 1 && table.columns.TrueForAll(IsWhole) ? table : null;
    }

    private static ColumnRole GetRole(KeyColumn column) => ColumnTitles.FindRoles([column.Title])[0];

    private static bool IsPoints(KeyColumn column) => PointsTitle().IsMatch(column.Title);

    private static bool IsLabel(string cell) => CellText.ParseLabels(cell).Length > 0 || WrittenKeys.ParseTruth(cell, false) is not null;

    private void Add(KeyColumn part)
    {
        // A key of several choices without quotes, such as 1,3, spills into the next cell of its row.
        bool isSpill = part.Title.Length == 0 && columns.Count > 0 && !IsPoints(columns[^1]) && part.Cells.Values.All(IsLabel)
            && part.Cells.Keys.ToHashSet().IsProperSubsetOf(columns[^1].Cells.Keys) && GetRole(columns[^1]) == ColumnRole.Answer;

        // A long table continues beside or below its first part.
        var target = isSpill
            ? columns[^1]
            : columns.Find(column => column.Title == part.Title && !part.Cells.Keys.Any(column.Cells.ContainsKey));
        if (target is null)
        {
            if (columns.Count == TextTable.MaxColumns)
                throw new ImportException("정답표에 열이 너무 많습니다.", "The table of keys has too many columns.");
            columns.Add(part);
            return;
        }

        foreach (var (number, cell) in part.Cells)
            target.Cells[number] = isSpill ? $"{target.Cells[number]},{cell}" : cell;
    }

    private string GetName(KeyColumn column, int index)
    {
        var namesakes = columns.FindAll(other => other.Title == column.Title);
        if (column.Title.Length == 0)
            return $"열 column {index + 2}";
        if (namesakes.Count == 1)
            return column.Title;
        bool isAloneInSheet = namesakes.Count(other => other.Sheet == column.Sheet) == 1;
        return isAloneInSheet ? $"{column.Title} ({column.Sheet})" : $"{column.Title} (#{namesakes.IndexOf(column) + 1})";
    }

    [GeneratedRegex(@"배 ?점|점수|\b(points?|pts|marks?|score)\b", RegexOptions.IgnoreCase)]
    private static partial Regex PointsTitle();
}
