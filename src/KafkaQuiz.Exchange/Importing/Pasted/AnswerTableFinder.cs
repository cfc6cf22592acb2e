using System.Text.RegularExpressions;

namespace KafkaQuiz.Exchange.Importing.Pasted;

/// <summary>Finds where the answer tables of an exam begin and end. Each of its sections may have one.</summary>
internal sealed partial class AnswerTableFinder
{
    private const int MaxSubheadings = 4;
    private const int MaxHeadingLength = 60;
    private const int MaxLinesOfQuestion = 30;

    private readonly List<PastedLine> lines;
    private readonly bool hasOneAnswerLine;

    // What was seen since the last table.
    private readonly HashSet<int> numbers = [];
    private readonly HashSet<string> stems = [];
    private int answerLines;

    private AnswerTableFinder(List<PastedLine> all)
    {
        var written = all.FindAll(line => line.Kind != LineKind.Blank && !line.IsFooter && !Rule().IsMatch(line.Text));
        lines = [.. written.Where((line, index) => index == 0 || !IsSectionTitle(line, written.ElementAtOrDefault(index + 1)))];
        hasOneAnswerLine = all.Count(line => line.Kind == LineKind.Answer) == 1;
    }

    /// <summary>Reads the tables, and removes their lines from <paramref name="all"/>.</summary>
    public static List<AnswerTable> Take(List<PastedLine> all)
    {
        var tables = new AnswerTableFinder(all).Find();
        var taken = tables.SelectMany(table => Enumerable.Range(table.Start, table.End - table.Start + 1)).ToHashSet();
        all.RemoveAll(line => taken.Contains(line.Position));
        return tables;
    }

    // A table may repeat the titles of the exam's sections. They are neither answers nor explanations.
    private static bool IsSectionTitle(PastedLine line, PastedLine? next) =>
        next is not null && (next.Kind == LineKind.Numbered || AnswerTable.HasNumberHeader(next.Text))
        && ExamSection.Read(line.Text).NamesKind;

    private static bool IsOnlyKeyword(PastedLine line) => line is { Kind: LineKind.Answer or LineKind.Explanation, Value: "" };

    private static string Letters(string text) => string.Concat(text.Where(char.IsLetterOrDigit));

    private List<AnswerTable> Find()
    {
        var tables = new List<AnswerTable>();
        for (int index = 0; index < lines.Count; index++)
        {
            if (index == 0 || !StartsAt(index))
            {
                Remember(index);
                continue;
            }

            int end = FindEnd(index);
            tables.Add(new(lines[index..end], IsRepeatedStem, numbers.Contains));
            numbers.Clear();
            stems.Clear();
            answerLines = 0;
            index = end - 1;
        }

        return tables;
    }

    private void Remember(int index)
    {
        var line = lines[index];
        if (line.Kind == LineKind.Numbered)
            numbers.Add(line.Number);
        if (line.Asks || (line.Kind == LineKind.Numbered && !ChoiceKey.StartsWithLabel(line.Value) && line.Style == PastedLine.Named))
            stems.Add(Letters(line.Value));
        if (line is { Kind: LineKind.Answer, Value.Length: > 0 })
            answerLines++;
    }

    private bool IsRepeatedStem(string text) => Letters(text) is { Length: > 0 } letters && stems.Contains(letters);

    private string TextAt(int index) => lines.ElementAtOrDefault(index)?.Text.Trim() ?? "";

    private bool StartsAt(int index)
    {
        var line = lines[index];
        if (line is { Kind: LineKind.Answer, Value.Length: > 0 })
        {
            return (AnswerTable.ReadPairs(line.Value) is [var first, var second, ..] && second.Number == first.Number + 1)
                || AnswersSeveral(ListEntry.Parse(line with { Kind = LineKind.Text, Text = line.Value }));
        }

        if (line.Kind is not (LineKind.Answer or LineKind.Code) && AnswerTable.IsHeader(line.Text, TextAt(index + 1)))
            return true;
        if (line.Kind != LineKind.Code && numbers.Count > 1 && AnswerTable.IsGrid(line.Text, TextAt(index + 1)))
            return true;
        if (line.Kind != LineKind.Answer && !MayBeHeading(index))
            return false;

        int next = index + 1;
        while (next < lines.Count && next - index <= MaxSubheadings && IsSubheading(lines[next]))
            next++;
        if (AnswerTable.IsHeader(TextAt(next), TextAt(next + 1)))
            return true;
        return (line.Kind == LineKind.Answer && TextAt(next) == "1" && TextAt(next + 1).Length == 1) || StartsList(index, next);
    }

    // "1. leader 2. follower" may as well answer the parts of one question, so it needs a label or as many questions.
    private bool AnswersSeveral(ListEntry? entry) =>
        answerLines == 0 && numbers.Count > 1 && entry?.Number == numbers.Min()
        && entry.Split(numbers.Contains).ToList() is [_, _, ..] parts
        && (parts.Exists(part => part.HasLabel) || (hasOneAnswerLine && parts.Count == stems.Count));

    // A heading in other words than "Answers" counts only below several questions that have no answers of their own.
    private bool MayBeHeading(int index)
    {
        var line = lines[index];
        bool isBold = line.Text.StartsWith("**", StringComparison.Ordinal);
        bool standsApart = line.IsHeading || isBold || lines[index - 1].Kind == LineKind.Choice;
        return answerLines == 0 && numbers.Count > 1 && standsApart && !line.Asks && line.Text.Length <= MaxHeadingLength
            && line.Kind is LineKind.Text or LineKind.Heading or LineKind.Explanation && AnswerWord().IsMatch(line.Text);
    }

    private static bool IsSubheading(PastedLine line) =>
        IsOnlyKeyword(line) || (line.Kind == LineKind.Heading && ListEntry.Parse(line) is null);

    // "Answer" may also stand above the answer to one question, which may be a numbered choice or a model answer in steps.
    private bool StartsList(int heading, int index)
    {
        if (ListEntry.Parse(lines.ElementAtOrDefault(index)) is not { } entry || StartsQuestion(index, lastEntry: 0))
            return false;
        if (entry.Prominence < Prominence.Heading && RepeatsChoice(heading, index) && !HasNextEntry(index, entry))
            return false;
        if (entry.HasLabel || AnswersSeveral(entry))
            return true;

        var below = lines.ElementAtOrDefault(index + 1);
        bool hasKeyBelow = below is not null && (below.Kind == LineKind.Answer || ChoiceKey.StartsWithLabel(below.Text));
        bool isFirst = numbers.Count > 0 && entry.Number == numbers.Min();
        if (isFirst && answerLines == 0 && hasKeyBelow && (entry.Prominence > Prominence.Plain || below!.Kind == LineKind.Answer))
            return true;

        // Below the only question, a list of several items is its model answer.
        if (numbers.Count == 1 && ListEntry.Parse(below)?.Number == entry.Number + 1)
            return false;
        return hasOneAnswerLine && lines[heading].Kind == LineKind.Answer && entry.Number == 1;
    }

    private bool RepeatsChoice(int heading, int index)
    {
        string letters = Letters(lines[index].Text);
        var above = lines[Math.Max(0, heading - MaxLinesOfQuestion)..heading];
        return !IsRepeatedStem(lines[index].Value) && above.Exists(line => line.Style != PastedLine.Named && Letters(line.Text) == letters);
    }

    private bool HasNextEntry(int index, ListEntry entry)
    {
        var next = lines.Skip(index + 1).Take(MaxLinesOfQuestion).Select(ListEntry.Parse).FirstOrDefault(other => other is not null);
        return entry.HasLabel && next is { HasLabel: true } && next.Number == entry.Number + 1;
    }

    private int FindEnd(int heading)
    {
        int lastEntry = 0;
        for (int index = heading + 1; index < lines.Count; index++)
        {
            if (StartsQuestion(index, lastEntry))
                return index;
            if (ListEntry.Parse(lines[index]) is { } entry && (entry.HasLabel || entry.Prominence > Prominence.Plain))
                lastEntry = entry.Split(_ => false).Last().Number;
        }

        return lines.Count;
    }

    private bool StartsQuestion(int index, int lastEntry)
    {
        var line = lines[index];
        if (line.Kind != LineKind.Numbered || line.IsFolded || ChoiceKey.StartsWithLabel(line.Value))
            return line.Kind == LineKind.Passage;

        // An entry may repeat its question, and may explain each choice.
        bool awaitsAnswer = line.Number > lastEntry && numbers.Contains(line.Number);
        if (line.Asks)
            return !(awaitsAnswer && IsRepeatedStem(line.Value));
        var below = lines.Skip(index + 1).Take(MaxLinesOfQuestion)
            .TakeWhile(other => other.Kind is LineKind.Text or LineKind.Choice or LineKind.Code).ToList();
        if (line.Value.Length == 0 && below is [{ Asks: true } stem, ..])
            return !(awaitsAnswer && IsRepeatedStem(stem.Value));
        bool hasStem = line.Value.Length > 0 || below is [{ Kind: not LineKind.Choice }, ..];
        return !awaitsAnswer && hasStem && below.Count(other => other.Kind == LineKind.Choice) > 1;
    }

    [GeneratedRegex(@"\A[ |:]*-[ |:-]*\z")]
    private static partial Regex Rule();

    [GeneratedRegex(@"정답|해답|답안|해설|\b(answers?|solutions?|key)\b", RegexOptions.IgnoreCase)]
    private static partial Regex AnswerWord();
}
