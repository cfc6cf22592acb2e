using System.Globalization;
using System.Text.RegularExpressions;

namespace KafkaQuiz.Exchange.Importing.Pasted;

/// <summary>The answers at the end of an exam, as a list ("1. ② 2. ④") or as a table with the numbers in a row or in a column.</summary>
internal sealed partial class AnswerTable
{
    private const int MinGridColumns = 5;

    private readonly Dictionary<int, AnswerNotes> entries = [];
    private readonly Func<string, bool> isRepeatedStem;
    private readonly Func<int, bool> isQuestion;

    // The list that is being read: its first line, its last entry, and what that entry's further lines go to.
    private (PastedLine Line, Prominence Prominence)? listStart;
    private int lastNumber;
    private AnswerNotes? open;
    private bool hasAllKeys;

    /// <param name="lines">The heading and the rows, without empty lines.</param>
    /// <param name="isRepeatedStem">Whether a text is that of a question above.</param>
    /// <param name="isQuestion">Whether a number is that of a question above.</param>
    public AnswerTable(List<PastedLine> lines, Func<string, bool> isRepeatedStem, Func<int, bool> isQuestion)
    {
        (this.isRepeatedStem, this.isQuestion) = (isRepeatedStem, isQuestion);
        (Start, End) = (lines[0].Position, lines[^1].Position);
        IsMarkdown = lines.Exists(line => line.IsHeading || line.Text.Contains("**", StringComparison.Ordinal));
        var heading = lines[0].Kind == LineKind.Answer ? lines[0] with { Kind = LineKind.Text, Text = lines[0].Value } : lines[0];
        List<PastedLine> rows = [.. lines.Skip(1).Prepend(heading).Where(row => row.Text.Length > 0)];
        bool isList = rows.Skip(1).Any(row => row.IsHeading) || rows.Exists(row => ListEntry.Parse(row) is { Value.Length: > 0 });
        if (!isList && rows.Exists(row => row.Text.Trim() == "1"))
            ReadCellPerLine([.. rows.Where(row => WithoutHeader([row.Text.Trim()]).Length > 0)]);
        else
            Read(rows);
    }

    /// <summary>The position of its first line.</summary>
    public int Start { get; }

    public int End { get; }

    public bool IsMarkdown { get; }

    /// <summary>What the table says about each question, by its number.</summary>
    public IReadOnlyDictionary<int, AnswerNotes> Entries => entries;

    public static bool HasNumberHeader(string row) => NumberHeader().IsMatch(row) && Cells(row).Length > 1;

    public static bool IsHeader(string row, string next)
    {
        if (!NumberHeader().IsMatch(row))
            return false;
        string[] cells = Cells(row);
        if (cells.Length == 1)
            return next == "1" || AnswerHeader().IsMatch(next);
        if (cells.Length > 2 && CountsUp(cells[1..3]))
            return AnswerHeader().IsMatch(Cells(next)[0]);
        return !row.Any(char.IsDigit) && cells.Take(4).Any(AnswerHeader().IsMatch);
    }

    /// <summary>Whether a row of numbers stands above as many circled digits, which needs no heading to be an answer table.</summary>
    public static bool IsGrid(string row, string next) =>
        Words(row) is { Length: >= MinGridColumns } numbers && CountsUp(numbers) && IsCircled(Words(next), numbers.Length);

    public static List<(int Number, string Answer)> ReadPairs(string row)
    {
        var pairs = Pairs().Match(row.Replace("**", "", StringComparison.Ordinal));
        var numbers = pairs.Groups["number"].Captures.Select(number => ParseNumber(number.Value)!.Value);
        return [.. numbers.Zip(pairs.Groups["answer"].Captures.Select(answer => answer.Value))];
    }

    private static string[] Words(string row) => row.Split([' ', '\t'], StringSplitOptions.RemoveEmptyEntries);

    private static PastedLine WithTabs(PastedLine row) => row with { Text = string.Join('\t', Words(row.Text)) };

    private static bool IsCircled(string[] cells, int count) => cells.Length == count && cells.All(cell => cell is [>= '①' and <= '⑩']);

    private static bool HasSeparator(string row) => row.AsSpan().ContainsAny('|', '\t');

    private static string[] Cells(string row)
    {
        string text = row.Replace("**", "", StringComparison.Ordinal);
        return HasSeparator(text)
            ? text.Trim(' ').Trim('|').Split(['|', '\t'], StringSplitOptions.TrimEntries)
            : CellGap().Split(text.Trim());
    }

    private static int? ParseNumber(string cell) =>
        int.TryParse(cell.TrimStart('Q').TrimEnd('.', '번'), NumberStyles.None, CultureInfo.InvariantCulture, out int value) ? value : null;

    private static bool CountsUp(string[] cells) =>
        cells.Length > 0 && ParseNumber(cells[0]) is { } first && cells.Index().All(cell => ParseNumber(cell.Item) == first + cell.Index);

    private static string[] WithoutHeader(string[] cells) =>
        NumberHeader().IsMatch(cells[0]) || AnswerHeader().IsMatch(cells[0]) ? cells[1..] : cells;

    private void Read(List<PastedLine> rows)
    {
        PastedLine? header = null;
        for (int index = 0; index < rows.Count; index++)
        {
            var row = rows[index];
            if (StartsClosingText(rows, index))
                return;
            var below = rows.ElementAtOrDefault(index + 1);

            // In a PDF, only some of the gaps between narrow columns are tabs.
            if (below is not null && IsGrid(row.Text, below.Text))
                (row, below) = (WithTabs(row), WithTabs(below));
            string[] cells = Cells(row.Text);
            string[] numbers = [.. WithoutHeader(cells).Where(cell => cell.Length > 0)];

            // Without a header, "1 2" is a question and its answer.
            bool isAboveLabels = below is not null && ChoiceKey.StartsWithLabel(below.Text) && !below.Text.Any(char.IsDigit);
            bool hasHeaderCell = NumberHeader().IsMatch(cells[0]);
            bool isRowOfNumbers = CountsUp(numbers) && (numbers.Length > 2 || (numbers.Length > 1 && (isAboveLabels || hasHeaderCell)));
            if (hasHeaderCell && cells.Any(AnswerHeader().IsMatch) && !row.Text.Any(char.IsDigit))
                header = row;
            else if (header is not null && !row.IsHeading && (HasSeparator(row.Text) || !HasSeparator(header.Text)))
                ReadUnderHeader(Cells(header.Text), row);
            else if (isRowOfNumbers && below is not null && row.Kind != LineKind.Code)
                index += ReadBelowNumbers(numbers, below, rows.ElementAtOrDefault(index + 2));
            else
                ReadListRow(row, rows.Skip(index + 1), followsBlank: index > 0 && row.Position > rows[index - 1].Position + 1);
            header = row.IsHeading ? null : header;
        }
    }

    /// <summary>Whether a row is a heading such as "How did you do?", below which no more keys or explanations follow.</summary>
    private bool StartsClosingText(List<PastedLine> rows, int index)
    {
        var row = rows[index];
        if (row.Kind != LineKind.Heading || entries.Count == 0 || ListEntry.Parse(row) is not null || NotesWord().IsMatch(row.Text))
            return false;
        if (open is { Answers: [] } || (listStart is { Line.IsHeading: true } start && row.HeadingLevel > start.Line.HeadingLevel))
            return false;

        // A scale such as "- **2 right**: go on" begins with numbers too.
        int highest = entries.Keys.Max();
        bool MayBeEntry(PastedLine line) => line.Kind is LineKind.Answer or LineKind.Explanation || NumberHeader().IsMatch(line.Text)
            || (ListEntry.Parse(line) is { } entry && (entry.HasLabel || entry.Number > highest || !line.IsBullet));
        return !rows.Skip(index + 1).Any(MayBeEntry);
    }

    /// <returns>The number of rows that were read.</returns>
    private int ReadBelowNumbers(string[] numbers, PastedLine answerRow, PastedLine? nextRow)
    {
        string[] answers = WithoutHeader(Cells(answerRow.Text));
        string[] points = Cells(nextRow?.Text ?? "");
        bool hasPoints = PointsHeader().IsMatch(points[0]);

        // With a cell too few or too many, every later answer would go to the wrong question.
        bool isAligned = answers.Length >= numbers.Length && answers.Skip(numbers.Length).All(cell => cell.Length == 0);
        for (int column = 0; isAligned && column < numbers.Length; column++)
        {
            var entry = AddCell(ParseNumber(numbers[column])!.Value, answerRow, answers[column]);
            entry.Points = hasPoints ? nextRow! with { Value = points.ElementAtOrDefault(column + 1) ?? "" } : null;
        }

        return hasPoints ? 2 : 1;
    }

    private void ReadUnderHeader(string[] header, PastedLine row)
    {
        string[] cells = Cells(row.Text);
        int? number = null;
        PastedLine? points = null;
        AnswerNotes? entry = null;
        foreach (var (column, cell) in cells.Take(header.Length).Index())
        {
            string text = column == header.Length - 1 ? string.Join(' ', cells[column..]).Trim() : cell;
            if (NumberHeader().IsMatch(header[column]))
                (number, points, entry) = (ParseNumber(text), null, null);
            else if (AnswerHeader().IsMatch(header[column]) && number is not null)
                entry = AddCell(number.Value, row, text);
            else if (PointsHeader().IsMatch(header[column]))
                points = row with { Value = text };
            else if (ExplanationHeader().IsMatch(header[column]))
                entry?.Explanation.Add(row with { Value = text });
            entry?.Points = points;
        }
    }

    private void ReadListRow(PastedLine row, IEnumerable<PastedLine> rest, bool followsBlank)
    {
        if (row.Kind != LineKind.Code && open is not { Answers: [] } && ReadPairs(row.Text) is { Count: > 1 } pairs
            && (listStart is null || pairs[0].Number > lastNumber))
        {
            pairs.ForEach(pair => AddCell(pair.Number, row, pair.Answer));
            return;
        }

        var entry = ListEntry.Parse(row);
        if (entry is not null && StartsEntry(entry, row, rest.FirstOrDefault()))
        {
            listStart ??= (row, entry.Prominence);

            // A number within the line starts no entry if the list gets to it on a later line.
            var later = rest.TakeWhile(other => other is not { Kind: LineKind.Explanation, Value: "" }).Select(ListEntry.Parse)
                .FirstOrDefault(other => other?.Number > entry.Number || other?.Number == 1);
            var parts = entry.Split(number => isQuestion(number) && !(later?.Number > entry.Number && later.Number <= number)).ToList();
            parts.ForEach(part => StartEntry(part, row));

            // Below a line of several keys, "해설" is the heading of another list.
            if (parts.Count > 1 && rest.FirstOrDefault() is { Kind: LineKind.Explanation, Value: "" })
            {
                EndList();
                hasAllKeys = true;
            }

            return;
        }

        // A heading ends a list whose entries are not headings. Another list may follow, with the explanations.
        if (row.IsHeading && listStart is not { Prominence: Prominence.Heading })
            EndList();
        if (followsBlank)
            open?.TryAdd(row with { Kind = LineKind.Blank, Text = "", Value = "" });

        // Below "### Answer 2", the key may repeat that number: "2. B) leader".
        if (open is { Answers: [] } && entry is { HasLabel: true } && entry.Number == lastNumber && !char.IsDigit(entry.Value[0]))
            open.AddAnswer(row with { Value = entry.Value }, hasKeyword: false);
        else if (open is { Answers: [] } && isRepeatedStem(row.Text))
            open.Headings.Add(row);
        else
            open?.TryAdd(row);
    }

    private bool StartsEntry(ListEntry entry, PastedLine row, PastedLine? below)
    {
        if (entry is { Prominence: Prominence.Plain, Value: "" } && below?.Kind != LineKind.Answer)
            return false;

        // A row of numbers is a table within an explanation, if the question that it seems to name has its answer.
        bool isData = HasSeparator(row.Text) && Cells(row.Text) is { Length: > 2 } cells && cells.All(cell => !cell.Any(char.IsLetter))
            && cells.Skip(1).All(cell => cell.Any(char.IsAsciiDigit));
        if (isData && entries.GetValueOrDefault(entry.Number) is { Answers.Count: > 0 })
            return false;
        if (listStart is not var (firstLine, prominence))
            return true;
        if (row.Indentation > firstLine.Indentation + 1)
            return false;
        if (entry.Prominence < prominence)
            return entry.HasLabel && entry.Number == lastNumber + 1 && open is { Answers.Count: > 0 };
        return entry.HasLabel || entry.Number > lastNumber || entry.Prominence > Prominence.Plain;
    }

    private void StartEntry(ListEntry entry, PastedLine row)
    {
        lastNumber = entry.Number;
        open = GetNotes(entry.Number);
        var line = row with { Value = isRepeatedStem(entry.Value) ? "" : entry.Value };

        // A list of explanations may follow the keys.
        if (open.Answers is [var first, ..] && (hasAllKeys || ChoiceKey.StartsWithLabel(first.FirstLine)) && !entry.HasLabel)
            open.TryAdd(line with { Kind = LineKind.Explanation });
        else
            open.AddAnswer(line, hasKeyword: false);
    }

    private void EndList() => (listStart, lastNumber, open) = (null, 0, null);

    // Hangul copies a table with each cell on a line of its own. The rows are found by trying each width; one alone must fit.
    private void ReadCellPerLine(PastedLine[] cells)
    {
        const int maxWidth = 50;
        var layouts = Enumerable.Range(1, Math.Min(maxWidth, cells.Length / 2))
            .Select(width => cells.Chunk(width * 2).SelectMany(rows => rows.Zip(rows.Skip(rows.Length / 2))).ToList())
            .Where(pairs => pairs.Count * 2 == cells.Length && CountsUp([.. pairs.Select(pair => pair.First.Text.Trim())]))
            .ToList();
        if (layouts.Count == 0 || !layouts.TrueForAll(pairs => pairs.SequenceEqual(layouts[0])))
            return;
        foreach (var (number, answer) in layouts[0])
            AddCell(ParseNumber(number.Text.Trim())!.Value, answer, answer.Text.Trim()).Headings.Add(number);
    }

    private AnswerNotes AddCell(int number, PastedLine row, string answer)
    {
        EndList();
        var notes = GetNotes(number);
        notes.AddAnswer(row with { Value = answer }, hasKeyword: true);
        return notes;
    }

    private AnswerNotes GetNotes(int number) => entries.TryGetValue(number, out var notes) ? notes : entries[number] = new(isListed: true);

    [GeneratedRegex(@"\A[\s|*]*(번호|문항( ?번호)?|문제( ?번호)?|No\.?|Question|Q#?|#(?= *[|\t]|\z))(?=[\s|*]|\z)", RegexOptions.IgnoreCase)]
    private static partial Regex NumberHeader();

    [GeneratedRegex(@"\A(정답|답|(Correct )?Answers?)\z", RegexOptions.IgnoreCase)]
    private static partial Regex AnswerHeader();

    [GeneratedRegex(@"\A(배점|점수|Points)\z", RegexOptions.IgnoreCase)]
    private static partial Regex PointsHeader();

    [GeneratedRegex(@"\A(해설|풀이|설명|Explanation)\z", RegexOptions.IgnoreCase)]
    private static partial Regex ExplanationHeader();

    [GeneratedRegex(@"정답|해설|풀이|설명|answer|explanation|solution|rationale|why", RegexOptions.IgnoreCase)]
    private static partial Regex NotesWord();

    [GeneratedRegex(@"(?<![,\s])\s+")]
    private static partial Regex CellGap();

    [GeneratedRegex("""
        \A(?> [\s|,/;]* Q?(?<number>[0-9]{1,5}) 번? ([\s.):|-]+|(?=[①-⑩]))
              (?<answer>[①-⑩]([ ,]{0,2}[①-⑩])* | [A-Ja-jOXT○×](,[ ]?[A-Ja-j])* | [1-9](,[1-9](?![.):-]))*) (?=[\s|,/;]|\z) )+ [\s|]*\z
        """, RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex Pairs();
}
