namespace KafkaQuiz.Exchange.Importing.Pasted;

/// <summary>Splits the lines of an exam into questions: at their numbers or, as in Aiken, after each answer.</summary>
/// <param name="lines">All lines but those of answer tables.</param>
/// <param name="style">How the questions are numbered, as a line's style or exact style; null if they are not.</param>
internal sealed class QuestionSplitter(List<PastedLine> lines, string? style)
{
    private const int MaxLinesBelowTitle = 8;
    private const int MaxLinesOfPassage = 300;

    private readonly List<PastedItem> items = [];
    private readonly List<PastedLine> leftOut = [];
    private PastedItem? current;
    private PastedItem? passage;
    private ExamSection section = ExamSection.None;
    private bool hasSeenQuestion;

    // The last item of a list within the current question that is numbered in the same style as the questions.
    private PastedLine? innerItem;

    private bool IsNumbered => style is not null;

    private bool IsNamed => style?.StartsWith(PastedLine.Named, StringComparison.Ordinal) == true;

    /// <summary>Stops one item past the limit.</summary>
    public List<PastedItem> Split()
    {
        var remarks = IsNumbered ? [] : FindRemarksBelowAnswers();
        for (int index = 0; index < lines.Count && items.Count <= ImportLimits.MaxItems; index++)
        {
            var line = lines[index];
            bool followsBlank = index == 0 || lines[index - 1].Kind == LineKind.Blank;
            if (FindPassage(index) is { } numbered)
                current = passage = new(numbered, isNumbered: false);
            else if (IsTitle(index))
                (current, section) = (null, ExamSection.Read(line.Text));
            else if (IsNumbered && line.IsFooter)
                (items.LastOrDefault()?.LeftOut ?? leftOut).Add(line);
            else if (FindSection(index) is { } next)
                StartSection(next, line);
            else if (remarks.Contains(index) && current is not null && StartsUnnumbered(line, followsBlank))
                current.LeftOut.Add(line);
            else if (IsNumbered ? StartsNumbered(line, followsBlank) : StartsUnnumbered(line, followsBlank))
                Start(line);
            else
                Continue(line);
        }

        items.LastOrDefault()?.LeftOut.AddRange(leftOut);
        return items;
    }

    /// <summary>How the questions are most likely numbered; null if they are not.</summary>
    public static string? FindStyle(List<PastedLine> lines)
    {
        int answers = lines.Count(line => line is { Kind: LineKind.Answer, IsSentence: false } and not { IsFolded: true, Value: "" });
        if (lines.Count(line => line.Style == PastedLine.Named) * 2 > answers)
            return PastedLine.Named;

        // Numbers that first appear below a question are those of its statements or choices.
        var first = lines.Find(line => line.Kind switch
        {
            LineKind.Numbered => line.CanStartNumbering,
            LineKind.Text => line.Text.AsSpan().TrimEnd() is [.., '?' or ':'] && answers > 0,
            _ => line.Kind is LineKind.Answer or LineKind.Passage || line.IsMarked,
        });
        if (first?.Kind is not (LineKind.Numbered or LineKind.Passage) && !CountsAcrossAnswers(lines))
            return null;
        return lines.Find(line => line.CanStartNumbering)?.Style;
    }

    private static bool CountsAcrossAnswers(List<PastedLine> lines) =>
        lines.SkipWhile(line => line.Kind != LineKind.Answer).FirstOrDefault(line => line.Kind == LineKind.Numbered)?.Number > 1;

    /// <summary>
    /// The indexes of the author's remarks, which lie between an answer and the next empty line. Such lines usually begin the next
    /// question, so they are remarks only if every answer has them, including the last one.
    /// </summary>
    private HashSet<int> FindRemarksBelowAnswers()
    {
        var remarks = new HashSet<int>();
        var answers = Enumerable.Range(0, lines.Count).Where(index => lines[index].Kind == LineKind.Answer).ToList();
        foreach (int answer in answers)
        {
            int count = lines.Skip(answer + 1).TakeWhile(line => line is { Kind: LineKind.Text, Asks: false }).Count();
            if (count == 0 || lines.ElementAtOrDefault(answer + count + 1) is { Kind: not LineKind.Blank })
                return [];
            remarks.UnionWith(Enumerable.Range(answer + 1, count));
        }

        return answers.Count > 1 ? remarks : [];
    }

    /// <summary>The line with the numbers of its questions; null unless it begins a passage for questions that are still to come.</summary>
    private PastedLine? FindPassage(int index)
    {
        if (!IsNumbered || lines[index].Kind != LineKind.Passage)
            return null;
        int last = items.LastOrDefault()?.First.Number ?? 0;
        var line = lines[index].NumberPassage(last + 1);

        // An elective part uses the numbers of another again.
        bool IsNext() => lines.Skip(index + 1).Take(MaxLinesOfPassage).FirstOrDefault(HasStyle)?.Number == line.Number;
        return line.Number > last || (current is { HasChoices: true, IsInExplanation: false } && IsNext()) ? line : null;
    }

    private bool HasStyle(PastedLine line) => line.Style == style || line.ExactStyle == style;

    // A Markdown heading directly above a question is the title of the quiz or of a section.
    private bool IsTitle(int index)
    {
        var line = lines[index];
        bool isNumberedTitle = IsNumbered && line is { Kind: LineKind.Numbered, IsHeading: true } && !HasStyle(line);
        bool isHeading = line.Kind == LineKind.Heading || isNumberedTitle;
        if (!isHeading || current is { IsAnswered: false, HasChoices: false, Body: not [.., { Kind: LineKind.Blank }] })
            return false;
        var next = lines.Skip(index + 1).FirstOrDefault(other => other.Kind != LineKind.Blank);
        if (current is { IsAnswered: false, HasChoices: false })
            return next is not null && IsNamed && HasStyle(next);
        return next is null || next.Kind == LineKind.Heading || HasStyle(next) || (!IsNumbered && next.HasQuestionLabel);
    }

    /// <summary>The section of which a line is the title; null if the line may be a part of the current question.</summary>
    private ExamSection? FindSection(int index)
    {
        var line = lines[index];
        bool isInPassage = current is not null && current == passage;
        if (!IsNumbered || isInPassage || line.Kind is not (LineKind.Text or LineKind.Heading or LineKind.Choice))
            return null;
        var title = ExamSection.Read(line.Text);
        bool hasPoints = title.Points.Length > 0;
        if (!title.NamesKind && !title.IsNumbered && !hasPoints)
            return null;

        // The points may stand on a line of their own below the title.
        if (current is null)
            return title.NamesKind || title.IsNumbered ? title : title with { Kind = section.Kind };

        var below = lines.Skip(index + 1).Take(MaxLinesBelowTitle).Where(other => other.Kind != LineKind.Blank).ToList();
        int distance = below.FindIndex(other => other.Kind != LineKind.Text);
        if (distance < 0 || (below[distance].Kind != LineKind.Passage && !HasStyle(below[distance])))
            return null;
        if (title.NamesKind)
            return distance == 0 || title.IsNumbered || current.HasChoices || current.IsAnswered ? title : null;

        // Roman numerals and "각 5점" also occur in the parts of an essay question, and "I." may be the ninth choice.
        bool followsChoices = current is { HasChoices: true, IsInExplanation: false } && line.Kind != LineKind.Choice;
        bool continuesTitles = title.IsNumbered && section.IsNumbered && distance == 0 && !ExamSection.Read(TextAbove(index)).IsNumbered;
        return followsChoices || continuesTitles ? title : null;
    }

    private string TextAbove(int index) => lines[lines.FindLastIndex(index - 1, line => line.Kind != LineKind.Blank)].Text;

    private void StartSection(ExamSection next, PastedLine title)
    {
        section = next;
        current = null;
        leftOut.Add(title);
    }

    private bool StartsNumbered(PastedLine line, bool followsBlank)
    {
        if (line.Kind != LineKind.Numbered || !HasStyle(line))
            return false;
        if (current is null || IsNamed)
            return true;
        if (line.IsFolded && !line.Asks)
            return false;
        if (current == passage)
            return line.Number == passage.First.Number;
        bool asks = line.Asks;
        bool isNext = line.Number == current.First.Number + 1;

        // Numbers that are typed by hand are indented unevenly.
        if (line.Indentation > current.First.Indentation + 1)
            return isNext && asks && innerItem is null && current is { HasChoices: true, IsAnswered: true, IsInExplanation: false };
        if (innerItem is not null && line.Number == innerItem.Number + 1)
            return isNext && (asks || followsBlank || line.Indentation < innerItem.Indentation);

        // The instructions above an exam may be numbered too.
        if (line.Number == 1 && asks && !hasSeenQuestion && items.Count > 1)
            return true;
        if (line.Number == 1)
            return current.IsInExplanation ? asks : current.IsAnswered || (asks && (followsBlank || current.HasChoices));
        if (current.IsInExplanation && line.Number < current.First.Number && !asks)
            return false;
        return isNext || asks || current.IsAnswered || current.HasChoices;
    }

    private bool StartsUnnumbered(PastedLine line, bool followsBlank)
    {
        if (line.Kind is LineKind.Blank or LineKind.Answer or LineKind.Explanation or LineKind.Points)
            return false;
        if (current is null)
            return true;
        if (line.Kind is LineKind.Choice or LineKind.Code || (line.IsFolded && !line.Asks))
            return false;
        if (!current.IsAnswered && current.First.IsHeading && line.HeadingLevel > current.First.HeadingLevel)
            return false;
        if (!current.IsAnswered)
            return current.HasChoices && followsBlank && (line.Kind == LineKind.Heading || line.Asks);
        if (!followsBlank && line.IsBullet && !line.Asks && current.FurtherLines is [.., { IsBullet: true }] && !current.HasMarkedChoice)
            return false;
        if (current.First.Kind == LineKind.Heading)
            return line.Kind == LineKind.Heading || (followsBlank && line.Asks);
        return followsBlank || line.Asks || !(current.IsInExplanation || current.HasMarkedChoice);
    }

    private void Start(PastedLine line)
    {
        if (passage is not null && (line.Number < passage.First.Number || line.Number > passage.First.LastNumber))
            passage = null;
        current = new(line, IsNumbered) { Passage = passage, Section = section.Includes(line.Number) ? section : ExamSection.None };
        current.LeftOut.AddRange(leftOut);
        leftOut.Clear();
        innerItem = null;
        items.Add(current);
    }

    private void Continue(PastedLine line)
    {
        hasSeenQuestion |= line.Kind is LineKind.Answer or LineKind.Choice;
        if (HasStyle(line) && !line.IsFolded)
            innerItem = line;
        else if (line.Kind is LineKind.Answer or LineKind.Choice)
            innerItem = null;
        if (current is null)
            leftOut.Add(line);
        else
            current.Add(line);
    }
}
