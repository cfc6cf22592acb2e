using KafkaQuiz.Content.Scenes;

namespace KafkaQuiz.Assessment.Progress.Queue;

/// <summary>Why something is in the <see cref="StudyQueue"/>.</summary>
internal enum QueueKind
{
    /// <summary>The next step in the plans of the learner's classes.</summary>
    ClassWork,

    /// <summary>An attempt that is not submitted.</summary>
    Unfinished,

    /// <summary>The starter level that follows the one that the learner has just finished.</summary>
    StarterLevel,

    /// <summary>The weakest idea of a weak section.</summary>
    Idea,

    /// <summary>The questions that are due.</summary>
    Review,

    /// <summary>A section, lab or quiz.</summary>
    Course,
}

/// <summary>One thing to do.</summary>
/// <param name="Kind">Why it is in the queue.</param>
/// <param name="Minutes">As <see cref="StudyMinutes"/> estimates it; 0 for class work and levels, which have no estimate.</param>
internal sealed record QueueItem(QueueKind Kind, double Minutes)
{
    /// <summary>For a step of the course; for an idea, the practice of its section.</summary>
    public NextStep? Step { get; init; }

    public IdeaProgress? Idea { get; init; }

    public PlaygroundScene? StarterLevel { get; init; }

    /// <summary>Whether it is in the section in which the mock exam that the learner has just taken lost most.</summary>
    public bool MendsMockExam { get; init; }

    /// <summary>Whether it puts a mistake right, which waits neither for tomorrow nor for the review.</summary>
    public bool IsRemedy => Kind == QueueKind.Idea || MendsMockExam;

    /// <summary>How many questions the practice of an idea or the review asks.</summary>
    public int Questions { get; init; }

    /// <summary>The number of the chapter that <see cref="Step"/> belongs to.</summary>
    public int? Chapter { get; init; }

    /// <summary>Whether it lies on the way to the certificate, and so counts towards the plan for a target date.</summary>
    public bool IsRequired { get; init; }
}
