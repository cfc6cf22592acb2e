namespace KafkaQuiz.Data.Lessons;

/// <summary>What the projector shows. The numbers are stored.</summary>
public enum LessonStage
{
    Join = 0,
    Poll = 1,
    Note = 2,
    Lab = 3,
    Exam = 4,
    Quiz = 5,
}

/// <summary>The state of a class's projector page. A class has one row, which each of its lessons reuses.</summary>
public sealed class Lesson
{
    public Guid ClassId { get; set; }

    /// <summary>Grows with every change of the lesson or its poll. Answers do not change it.</summary>
    public long Revision { get; set; }

    /// <summary>Each command extends it, so that a lesson which nobody ends stops by itself.</summary>
    public DateTimeOffset OpenUntil { get; set; }

    public LessonStage Stage { get; set; }

    public DateTimeOffset StageStartedAt { get; set; }

    /// <summary>The section whose questions are offered; empty until one is chosen.</summary>
    public string Section { get; set; } = "";

    /// <summary>The id of the stage's note, lab, quiz or exam.</summary>
    public string Target { get; set; } = "";

    /// <summary>The current poll. It goes on while the projector shows the join screen, and is null at all other stages.</summary>
    public Guid? PollId { get; set; }

    /// <summary>The lab session whose cluster is shown: a scene's playground, or a learner's lab.</summary>
    public Guid? SessionId { get; set; }

    /// <summary>For everybody in the room; empty for none.</summary>
    public string Message { get; set; } = "";

    /// <summary>Whether learners' pages follow it. During an exam they have nothing to follow.</summary>
    public bool IsOpenToLearners(DateTimeOffset now) => now < OpenUntil && Stage != LessonStage.Exam;
}
