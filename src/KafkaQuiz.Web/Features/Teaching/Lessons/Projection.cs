using KafkaQuiz.Content.Questions;
using KafkaQuiz.Content.Scenes;
using KafkaQuiz.Data.Lessons;
using KafkaQuiz.Web.Features.Labs.Practice;

namespace KafkaQuiz.Web.Features.Teaching.Lessons;

/// <summary>Everything that the projector page and the presenter view can show. It holds no learner's name and no grade.</summary>
/// <param name="Class">The class.</param>
/// <param name="Lesson">Its lesson; at the join stage while none is open.</param>
/// <param name="IsOpen">Whether a lesson is under way.</param>
/// <param name="Present">The learners who have a page open.</param>
/// <param name="Enrolled">The learners who have joined the class.</param>
public sealed record Projection(Classroom Class, Lesson Lesson, bool IsOpen, int Present, int Enrolled)
{
    public ProjectedPoll? Poll { get; init; }

    public LabProgress? Lab { get; init; }

    /// <summary>The lab's assignment, if it has closed so that the room's work does not count.</summary>
    internal Assignment? ClosedLab { get; init; }

    /// <summary>Whether the presenter may change an assignment's times.</summary>
    internal bool MayReopen { get; init; }

    public ExamBoard? Exam { get; init; }

    /// <summary>The quiz that the room is called to; null once it has closed.</summary>
    internal Assignment? Quiz { get; init; }

    /// <summary>The cluster of a scene or of a learner; null if this node cannot show it.</summary>
    public PracticePicture? Picture { get; init; }

    /// <summary>A scene's last command with its output.</summary>
    public string Output { get; init; } = "";

    /// <summary>How many learners are waiting for help in a lab. Only the presenter view shows it.</summary>
    internal int WaitingForHelp { get; init; }
}

/// <summary>A poll with its answers. Its phase decides how much of them the projector shows.</summary>
/// <param name="Round">The stored poll.</param>
/// <param name="Variant">The question.</param>
/// <param name="Bars">The distribution.</param>
/// <param name="Answered">How many have answered.</param>
/// <param name="AnsweredBefore">The same in the round before; null if there was none.</param>
/// <param name="Scene">Null unless it is a prediction.</param>
public sealed record ProjectedPoll(
    LessonPoll Round, QuestionVariant Variant, IReadOnlyList<PollBar> Bars, int Answered, int? AnsweredBefore, PlaygroundScene? Scene)
{
    internal bool IsTyped => PollTally.IsTyped(Variant);

    /// <summary>The picture makes room for the output of a scene's last step, which answers the question.</summary>
    internal bool ShowsPicture => Round.Phase < PollPhase.Key && Round.StepsDone < Scene?.Steps.Count;

    internal bool IsApproved(PollBar bar) => !IsTyped || Round.ApprovedAnswers.Contains(bar.Id, StringComparison.Ordinal);
}
