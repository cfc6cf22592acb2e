using KafkaQuiz.Exchange.Importing.Written;

namespace KafkaQuiz.Exchange.Importing.Pasted;

/// <summary>The lines of one question of a pasted exam, sorted into its parts.</summary>
/// <param name="first">Its first line.</param>
/// <param name="isNumbered">Whether that line has the question's number.</param>
internal sealed class PastedItem(PastedLine first, bool isNumbered)
{
    private List<string>? openPart;
    private bool followsAnswerLine;

    public PastedLine First => first;

    /// <summary>The question with its choices.</summary>
    public List<string> Body { get; } = [isNumbered || first.Kind is LineKind.Heading or LineKind.Passage ? first.Value : first.Text];

    /// <summary>The answer line, and the lines directly below it.</summary>
    public List<string> Answer { get; } = [];

    public List<string> Explanation { get; } = [];

    /// <summary>Lines that belong to no part, such as the title of the exam.</summary>
    public List<string> LeftOut { get; } = [];

    public string Points { get; private set; } = "";

    /// <summary>The passage that it shares with other questions, if any.</summary>
    public PastedItem? Passage { get; init; }

    public ExamSection Section { get; init; } = ExamSection.None;

    /// <summary>More than one means that the start of a question was missed.</summary>
    public int AnswerLines { get; private set; }

    public bool HasChoices { get; private set; }

    public bool HasMarkedChoice { get; private set; }

    public bool IsAnswered => Answer.Count > 0 || HasMarkedChoice;

    public bool IsInExplanation => openPart == Explanation;

    // The answer may stand between the question and its choices.
    private bool AwaitsChoices => followsAnswerLine && !HasChoices && Answer is [var answer] && CellText.ParseLabels(answer).Length > 0;

    public void Add(PastedLine line)
    {
        switch (line.Kind)
        {
            case LineKind.Answer:
                AddAnswer(line.Value);
                break;
            case LineKind.Explanation:
                openPart = Explanation;
                Explanation.Add(line.Value);
                break;
            case LineKind.Points:
                Points = line.Value;
                break;
            case LineKind.Blank when openPart == Answer:
                openPart = Answer.Count == 0 ? Answer : LeftOut;
                break;
            case LineKind.Choice when openPart is null:
            case LineKind.Choice or LineKind.Numbered when AwaitsChoices:
                openPart = null;
                HasChoices = true;
                HasMarkedChoice |= line.IsMarked;
                Body.Add(line.Text);
                break;
            default:
                (openPart ?? Body).Add(line.Text);
                break;
        }

        followsAnswerLine = line.Kind == LineKind.Answer || (followsAnswerLine && line.Kind == LineKind.Blank);
    }

    private void AddAnswer(string value)
    {
        openPart = Answer;

        // On the learners' copy, "답: ______" is the space to write in.
        if (value.Trim('_', ' ', '(', ')').Length == 0)
            return;
        AnswerLines++;
        Answer.Add(value);
    }
}
