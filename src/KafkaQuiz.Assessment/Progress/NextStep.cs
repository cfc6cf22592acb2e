using KafkaQuiz.Assessment.Progress.Queue;

namespace KafkaQuiz.Assessment.Progress;

/// <summary>What to do next.</summary>
public enum NextKind
{
    /// <summary>Practise a section: scope is its id (<c>4.3</c>).</summary>
    PractiseSection,

    /// <summary>Do a lab: scope is its id.</summary>
    DoLab,

    /// <summary>Take the chapter's quiz: scope is the chapter's number.</summary>
    TakeChapterQuiz,

    /// <summary>Everything is done; practise the section that was left alone for the longest: scope is its id.</summary>
    Refresh,
}

/// <summary>A recommendation with its reason.</summary>
/// <param name="Kind">What to do.</param>
/// <param name="Scope">On what, as <see cref="NextKind"/> says.</param>
/// <param name="Reason">Why, in one sentence for the learner.</param>
public sealed record NextStep(NextKind Kind, string Scope, LocalizedText Reason)
{
    /// <summary>With a lab, while chapters are open: how to go on for whoever leaves it for later. Else null.</summary>
    public NextStep? Otherwise { get; internal init; }

    /// <summary>
    /// The first step of the course in the learner's queue (docs/reference/progress.md). For a weak idea, it is the practice of its
    /// section. Null where there are no questions.
    /// </summary>
    /// <param name="progress">The learner's, over the same content.</param>
    /// <param name="passedLabs">Ids of the labs that the learner passed.</param>
    public static NextStep? Of(CourseContent content, CourseProgress progress, IReadOnlyCollection<string> passedLabs) =>
        CourseWalk.List(content, progress, passedLabs).FirstOrDefault()?.Step;
}
