namespace KafkaQuiz.Exchange.Importing.Tables;

/// <summary>The column of a choice and that of its feedback (-1 for none), with the number by which the answer names it.</summary>
internal readonly record struct ChoiceColumn(int Number, int Column, int FeedbackColumn);

/// <summary>The header of a sheet, and the role of each column.</summary>
/// <param name="HeaderIndex">Among the rows that have a value; -1 if there is no header.</param>
/// <param name="Titles">The cells of the header.</param>
/// <param name="Roles">One for each title.</param>
internal sealed record TableColumns(int HeaderIndex, string[] Titles, ColumnRole[] Roles)
{
    /// <summary>The header is looked for in this many rows, since a title may stand above it.</summary>
    public const int MaxHeaderRow = 10;

    /// <summary>Whether the user has chosen the roles, and so knows which columns are left out.</summary>
    public bool IsMapped { get; private init; }

    /// <summary>A sheet of essays needs no answers.</summary>
    public bool IsComplete => Has(ColumnRole.Question) && (Has(ColumnRole.Answer) || (Has(ColumnRole.Kind) && !Has(ColumnRole.Choice)));

    /// <summary>Whether the header is surely one of questions, even if a column is missing.</summary>
    public bool IsRecognised => Roles.Distinct().Count(role => role != ColumnRole.Ignore) > 1;

    /// <summary>The first column with a role; -1 if there is none.</summary>
    public int this[ColumnRole role] => Array.IndexOf(Roles, role);

    /// <summary>The most likely header: a complete one, a recognised one, or else the first row that is more than a title.</summary>
    public static TableColumns Find(Sheet sheet)
    {
        var headers = sheet.Rows.Take(MaxHeaderRow)
            .Select((row, index) => new TableColumns(index, row.Cells, ColumnTitles.FindRoles(row.Cells))).ToList();
        return headers.Find(header => header.IsComplete)
            ?? headers.Find(header => header.IsRecognised)
            ?? headers.MaxBy(header => Math.Min(header.Titles.Count(title => title.Length > 0), 3))
            ?? new(-1, [], []);
    }

    /// <summary>Whether a row further down is the header of another table: all its cells are known headers.</summary>
    public static bool IsHeader(SheetRow row)
    {
        var header = new TableColumns(0, row.Cells, ColumnTitles.FindRoles(row.Cells));
        var unknown = header.FindAll(ColumnRole.Ignore).Select(column => row[column]).Where(title => title.Length > 0);
        return header.Has(ColumnRole.Question) && header.Has(ColumnRole.Answer)
            && unknown.All(title => ColumnTitles.IsIrrelevant(title) || ColumnTitles.IsMetadata(title));
    }

    /// <summary>Whether a row repeats this header, as it does at the top of each printed page.</summary>
    public bool IsRepeatedBy(SheetRow row) =>
        HeaderIndex >= 0 && Titles.Index().All(title => row[title.Index].Equals(title.Item, StringComparison.OrdinalIgnoreCase));

    public bool Has(ColumnRole role) => this[role] >= 0;

    public int[] FindAll(ColumnRole role) => [.. Enumerable.Range(0, Roles.Length).Where(column => Roles[column] == role)];

    public TableColumns Map(ImportOptions options)
    {
        if (options.Columns.Count == 0)
            return this;
        ColumnRole[] roles = [.. Titles.Select((_, column) => options.Columns.ElementAtOrDefault(column))];
        var mapped = this with { Roles = roles, IsMapped = true };
        return options.HasNoHeader ? mapped with { HeaderIndex = -1, Titles = [.. Titles.Select(_ => "")] } : mapped;
    }

    public ChoiceColumn[] FindChoices()
    {
        var feedback = NumberColumns(ColumnRole.Feedback);
        var choices = NumberColumns(ColumnRole.Choice).OrderBy(choice => choice.Key);
        return [.. choices.Select(choice => new ChoiceColumn(choice.Key, choice.Value, feedback.GetValueOrDefault(choice.Key, -1)))];
    }

    /// <summary>Why no question can be read with these roles; null if they will do.</summary>
    public ImportException? FindProblem()
    {
        if (Has(ColumnRole.Distractor) && (Has(ColumnRole.Choice) || Has(ColumnRole.Choices)))
            return new("선택지 열과 오답 열은 함께 지정할 수 없습니다.", "A sheet has either columns of choices or columns of wrong answers.");
        var single = Roles.Except([ColumnRole.Ignore, ColumnRole.Passage, ColumnRole.Choice, ColumnRole.Feedback, ColumnRole.Distractor]);
        if (single.Any(role => FindAll(role).Length > 1))
            return new("지문, 선택지, 선택지 해설 외에는 열을 하나씩만 지정할 수 있습니다.", "Only passages, choices and their feedback can have several columns.");
        if (IsComplete)
            return null;
        if (Has(ColumnRole.Question))
        {
            return new(
                "'문제' 열은 있지만 '정답' 열이 없습니다. 정답이 있는 열을 지정하거나 그 열의 제목을 '정답'으로 바꾸세요.",
                "There is a column for the question, but none is called 'Answer'. Map or rename the column that contains the answers.");
        }

        return Has(ColumnRole.Answer)
            ? new(
                "'정답' 열은 있지만 '문제' 열이 없습니다. 문제가 있는 열을 지정하거나 그 열의 제목을 '문제'로 바꾸세요.",
                "There is a column for the answer, but none is called 'Question'. Map or rename the column that contains the questions.")
            : new("'문제'와 '정답' 열 제목을 찾지 못했습니다.", "The column headers 'Question' and 'Answer' were not found.");
    }

    // The answer 2 means the column 보기2, wherever it stands. Only if a number is missing or repeated does the order of columns decide.
    private Dictionary<int, int> NumberColumns(ColumnRole role)
    {
        int[] columns = FindAll(role);
        var numbers = columns.Select(column => ColumnTitles.FindNumber(Titles[column])).OfType<int>().Distinct().ToList();
        return (numbers.Count == columns.Length ? numbers : Enumerable.Range(1, columns.Length)).Zip(columns).ToDictionary();
    }
}
