namespace KafkaQuiz.Data.Levels;

/// <summary>When in the course a class checks its learners' level.</summary>
public enum LevelPhase
{
    Before,

    After,
}

/// <summary>A level check that a class assigns. A class has at most one for each phase, and it earns no grade.</summary>
public sealed class LevelRound
{
    public Guid Id { get; set; }

    public Guid ClassId { get; set; }

    public LevelPhase Phase { get; set; }

    public DateTimeOffset OpensAt { get; set; }

    /// <summary>No check starts from this time on; null if it stays open.</summary>
    public DateTimeOffset? ClosesAt { get; set; }

    public bool IsOpen(DateTimeOffset now) => OpensAt <= now && !(ClosesAt <= now);
}
