using KafkaQuiz.Exchange.Importing.Written;

namespace KafkaQuiz.Exchange.Importing.Pasted;

/// <summary>The lines of one question of a pasted exam, sorted into its parts.</summary>
/// <param name="isNumbered">Whether that line has the question's number.</param>
internal sealed class PastedItem(PastedLine first, bool isNumbered)
{
    private bool followsAnswerLine;

    public PastedLine First => first;

    public bool IsNumbered => isNumbered;

    /// <summary>The question with its choices. The <see cref="PastedLine.Value"/> of each line is its text.</summary>
    public List<PastedLine> Body { get; } =
        [isNumbered || first.Kind is LineKind.Heading or LineKind.Passage ? first : first with { Value = first.Text }];

    /// <summary>All lines after the first, as they were added.</summary>
    public List<PastedLine> FurtherLines { get; } = [];

    public string BodyText => string.Join('\n', Body.Select(line => line.Value));

    public AnswerNotes Notes { get; } = new(isListed: false);

    /// <summary>Lines that belong to no part, such as the title of the exam.</summary>
    public List<PastedLine> LeftOut { get; } = [];

    /// <summary>The passage that it shares with other questions, if any.</summary>
    public PastedItem? Passage { get; init; }

    public ExamSection Section { get; init; } = ExamSection.None;

    public bool HasChoices { get; private set; }

    public bool HasMarkedChoice { get; private set; }

    public bool IsAnswered => Notes.Answers.Count > 0 || HasMarkedChoice;

    public bool IsInExplanation => Notes.IsInExplanation;

    // The answer may stand between the question and its choices.
    private bool AwaitsChoices =>
        followsAnswerLine && !HasChoices && Notes.Answers is [{ Lines: [var answer] }] && CellText.ParseLabels(answer.Value).Length > 0
        && ChoiceList.Find(BodyText) is null;

    public void Add(PastedLine line)
    {
        FurtherLines.Add(line);
        if (line.Kind is LineKind.Choice or LineKind.Numbered && !line.IsFolded && AwaitsChoices)
        {
            Notes.Close();
            HasChoices = true;
        }

        if (!Notes.TryAdd(line))
        {
            HasChoices |= line.Kind == LineKind.Choice;
            HasMarkedChoice |= line.IsMarked;
            Body.Add(line with { Value = line.Text });
        }

        followsAnswerLine = line.Kind == LineKind.Answer || (followsAnswerLine && line.Kind == LineKind.Blank);
    }
}
