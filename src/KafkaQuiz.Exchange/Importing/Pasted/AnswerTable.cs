using System.Globalization;
using System.Text.RegularExpressions;

namespace KafkaQuiz.Exchange.Importing.Pasted;

/// <summary>The answers at the end of an exam, as a list ("1. ② 2. ④") or as a table with the numbers in a row or in a column.</summary>
internal sealed partial class AnswerTable
{
    private readonly Dictionary<int, Entry> entries = [];
    private Entry? last;

    /// <summary>What the table says about one question.</summary>
    public sealed record Entry(string Answer)
    {
        public List<string> Explanation { get; } = [];

        public string Points { get; set; } = "";

        public bool IsRepeated { get; init; }
    }

    public IReadOnlyCollection<int> Numbers => entries.Keys;

    /// <summary>Reads the tables, of which each section of an exam may have one, and removes their lines.</summary>
    public static AnswerTable Take(List<PastedLine> lines)
    {
        var table = new AnswerTable();
        var written = lines.FindAll(line => line.Kind != LineKind.Blank && !line.IsFooter && !Rule().IsMatch(line.Text));
        var filled = written.Where((line, index) => index == 0 || !IsSectionTitle(line, written.ElementAtOrDefault(index + 1))).ToList();
        bool hasOneHeading = lines.Count(line => line.Kind == LineKind.Answer) == 1;
        var taken = new HashSet<int>();
        for (int index = 1; index < filled.Count; index++)
        {
            if (!StartsAt(filled, index, hasOneHeading))
                continue;
            var heading = filled[index];
            var body = filled.Skip(index + 1).TakeWhile(line => !StartsQuestion(line));
            List<string> rows = [heading.Kind == LineKind.Answer ? heading.Value : heading.Text, .. body.Select(line => line.Text)];
            table.Read(rows.FindAll(row => row.Length > 0));
            index += rows.Count - 1;
            taken.UnionWith(Enumerable.Range(heading.Position, filled[index].Position - heading.Position + 1));
        }

        lines.RemoveAll(line => taken.Contains(line.Position));
        return table;
    }

    public Entry? Find(int number) => entries.GetValueOrDefault(number);

    // A table may repeat the titles of the exam's sections. They are neither answers nor explanations.
    private static bool IsSectionTitle(PastedLine line, PastedLine? next) =>
        next is not null && (next.Kind == LineKind.Numbered || (NumberHeader().IsMatch(next.Text) && Cells(next.Text).Length > 1))
        && ExamSection.Read(line.Text).NamesKind;

    private static bool StartsQuestion(PastedLine line) =>
        line.Kind == LineKind.Passage || (line is { Kind: LineKind.Numbered, Asks: true } && !Label().IsMatch(line.Value));

    private static bool StartsAt(List<PastedLine> lines, int index, bool hasOneHeading)
    {
        var line = lines[index];
        string next = lines.ElementAtOrDefault(index + 1)?.Text.Trim() ?? "";
        string afterNext = lines.ElementAtOrDefault(index + 2)?.Text.Trim() ?? "";
        if (line.Kind != LineKind.Answer)
            return line.Kind != LineKind.Code && IsHeader(line.Text, next);
        if (line.Value.Length > 0)
            return ReadPairs(line.Value) is [var first, var second, ..] && second.Number == first.Number + 1;
        if (IsHeader(next, afterNext) || (next == "1" && afterNext.Length == 1))
            return true;

        // "Answer" may also stand above the answer to one question, and a model answer may be a numbered list.
        var entry = ListEntry().Match(next);
        bool isFirst = ParseNumber(entry.Groups["number"].Value) == 1;
        return entry.Success && !StartsQuestion(lines[index + 1]) && (Label().IsMatch(next[entry.Length..]) || (hasOneHeading && isFirst));
    }

    private static bool IsHeader(string row, string next)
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

    private static string[] Cells(string row) => row.AsSpan().ContainsAny('|', '\t')
        ? row.Trim(' ').Trim('|').Split(['|', '\t'], StringSplitOptions.TrimEntries)
        : CellGap().Split(row.Trim());

    private static int? ParseNumber(string cell) =>
        int.TryParse(cell.TrimEnd('.', '번'), NumberStyles.None, CultureInfo.InvariantCulture, out int number) ? number : null;

    private static List<(int Number, string Answer)> ReadPairs(string row)
    {
        var pairs = Pairs().Match(row);
        var numbers = pairs.Groups["number"].Captures.Select(number => ParseNumber(number.Value)!.Value);
        return [.. numbers.Zip(pairs.Groups["answer"].Captures.Select(answer => answer.Value))];
    }

    private static bool CountsUp(string[] cells) =>
        cells.Length > 0 && ParseNumber(cells[0]) is { } first && cells.Index().All(cell => ParseNumber(cell.Item) == first + cell.Index);

    private static string[] WithoutHeader(string[] cells) =>
        NumberHeader().IsMatch(cells[0]) || AnswerHeader().IsMatch(cells[0]) ? cells[1..] : cells;

    private void Read(List<string> rows)
    {
        if (rows.Exists(row => row.Trim() == "1") && !rows.Exists(ListEntry().IsMatch))
        {
            ReadCellPerLine([.. rows.SelectMany(row => WithoutHeader([row.Trim()]))]);
            return;
        }

        string[] header = [];
        for (int index = 0; index < rows.Count; index++)
        {
            string[] cells = Cells(rows[index]);
            string[] numbers = [.. WithoutHeader(cells).Where(cell => cell.Length > 0)];

            // Without a header, "1 2" is a question and its answer.
            bool isAboveLabels = rows.ElementAtOrDefault(index + 1) is { } below && Label().IsMatch(below) && !below.Any(char.IsDigit);
            bool isRowOfNumbers = CountsUp(numbers) && (numbers.Length > 2 || isAboveLabels || NumberHeader().IsMatch(cells[0]));
            if (NumberHeader().IsMatch(cells[0]) && cells.Any(AnswerHeader().IsMatch))
                header = cells;
            else if (header.Length > 0)
                ReadUnderHeader(header, cells);
            else if (isRowOfNumbers && index + 1 < rows.Count)
                index += ReadBelowNumbers(numbers, Cells(rows[index + 1]), Cells(rows.ElementAtOrDefault(index + 2) ?? ""));
            else
                ReadListRow(rows[index]);
        }
    }

    /// <returns>The number of rows that were read.</returns>
    private int ReadBelowNumbers(string[] numbers, string[] answerRow, string[] pointsRow)
    {
        string[] answers = WithoutHeader(answerRow);
        bool hasPoints = PointsHeader().IsMatch(pointsRow[0]);

        // With a cell too few or too many, every later answer would go to the wrong question.
        bool isAligned = answers.Length >= numbers.Length && answers.Skip(numbers.Length).All(cell => cell.Length == 0);
        for (int column = 0; isAligned && column < numbers.Length; column++)
        {
            var entry = Add(ParseNumber(numbers[column])!.Value, answers[column]);
            entry.Points = hasPoints ? pointsRow.ElementAtOrDefault(column + 1) ?? "" : "";
        }

        last = null;
        return hasPoints ? 2 : 1;
    }

    private void ReadUnderHeader(string[] header, string[] cells)
    {
        int? number = null;
        string points = "";
        Entry? entry = null;
        foreach (var (column, cell) in cells.Take(header.Length).Index())
        {
            string text = column == header.Length - 1 ? string.Join(' ', cells[column..]).Trim() : cell;
            if (NumberHeader().IsMatch(header[column]))
                (number, points, entry) = (ParseNumber(text), "", null);
            else if (AnswerHeader().IsMatch(header[column]) && number is not null)
                entry = Add(number.Value, text);
            else if (PointsHeader().IsMatch(header[column]))
                points = text;
            else if (ExplanationLabel().IsMatch(header[column]))
                entry?.Explanation.Add(text);
            entry?.Points = points;
        }
    }

    private void ReadListRow(string row)
    {
        var single = ListEntry().Match(row);
        if (ReadPairs(row) is { Count: > 1 } pairs)
            pairs.ForEach(pair => Add(pair.Number, pair.Answer));
        else if (single.Success)
            Add(ParseNumber(single.Groups["number"].Value)!.Value, row[single.Length..].Trim(' ', '\t', '|'));
        else
            last?.Explanation.Add(ExplanationLabel().Replace(row, ""));
    }

    // Hangul copies a table with each cell on a line of its own. The rows are found by trying each width; one alone must fit.
    private void ReadCellPerLine(string[] cells)
    {
        const int maxWidth = 50;
        var layouts = Enumerable.Range(1, Math.Min(maxWidth, cells.Length / 2))
            .Select(width => cells.Chunk(width * 2).SelectMany(rows => rows.Zip(rows.Skip(rows.Length / 2))).ToList())
            .Where(pairs => pairs.Count * 2 == cells.Length && CountsUp([.. pairs.Select(pair => pair.First)]))
            .ToList();
        if (layouts.Count > 0 && layouts.TrueForAll(pairs => pairs.SequenceEqual(layouts[0])))
            layouts[0].ForEach(pair => Add(ParseNumber(pair.First)!.Value, pair.Second));
    }

    private Entry Add(int number, string answer) => entries[number] = last = new(answer) { IsRepeated = entries.ContainsKey(number) };

    [GeneratedRegex(@"\A[\s|]*(번호|문항( ?번호)?|문제( ?번호)?|No\.?|Question|Q|#(?= ?[|\t]|\z))(?=[\s|]|\z)", RegexOptions.IgnoreCase)]
    private static partial Regex NumberHeader();

    [GeneratedRegex(@"\A(정답|답|(Correct )?Answers?)\z", RegexOptions.IgnoreCase)]
    private static partial Regex AnswerHeader();

    [GeneratedRegex(@"\A(배점|점수|Points)\z", RegexOptions.IgnoreCase)]
    private static partial Regex PointsHeader();

    [GeneratedRegex(@"\A\s*\[?(해설|풀이|Explanation)( ?[:\])]\s*|\z)", RegexOptions.IgnoreCase)]
    private static partial Regex ExplanationLabel();

    [GeneratedRegex(@"\A[ |:]*-[ |:-]*\z")]
    private static partial Regex Rule();

    [GeneratedRegex(@"(?<![,\s])\s+")]
    private static partial Regex CellGap();

    [GeneratedRegex("""
        \A[\s|]* (문제?\s?|Q)? (?<number>[0-9]{1,5}) (?!\.[0-9]) (?>번?[\s.):|-]+|번?(?=[①-⑩]))
        (\[?(정답|Answer)[\s:\]]+)? (?=\S)
        """, RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex ListEntry();

    [GeneratedRegex("""
        \A(?> [\s|,/;]* (?<number>[0-9]{1,5}) 번? ([\s.):|-]+|(?=[①-⑩]))
              (?<answer>[①-⑩]([ ,]{0,2}[①-⑩])* | [A-Ja-jOXT○×](,[ ]?[A-Ja-j])* | [1-9](,[1-9](?![.):-]))*) (?=[\s|,/;]|\z) )+ [\s|]*\z
        """, RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex Pairs();

    [GeneratedRegex(@"\A([①-⑩]|[A-Ja-jOXT1-9]번?(\s*\z|[.,)\t]|\s+[0-9|(–-]))")]
    private static partial Regex Label();
}
