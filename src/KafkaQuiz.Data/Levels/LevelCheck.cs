namespace KafkaQuiz.Data.Levels;

/// <summary>
/// One run of "Check my level". It is no attempt, so it counts towards no progress, completion, review or item analysis. Its open question
/// is not stored: it follows from the seed and the answers.
/// </summary>
public sealed class LevelCheck
{
    public Guid Id { get; set; }

    /// <summary>The user who takes it; may be a guest.</summary>
    public Guid LearnerId { get; set; }

    /// <summary>The class's check that it was taken for; null for the learner's own.</summary>
    public Guid? RoundId { get; set; }

    /// <summary>Decides between equally useful questions, and their variants; the bits of an unsigned number.</summary>
    public long Seed { get; set; }

    public DateTimeOffset StartedAt { get; set; }

    /// <summary>Null while it runs.</summary>
    public DateTimeOffset? FinishedAt { get; set; }
}

/// <summary>An answer in a <see cref="LevelCheck"/>. It holds all that the result depends on, whatever is edited later.</summary>
public sealed class LevelCheckAnswer
{
    public Guid CheckId { get; set; }

    /// <summary>1 for the first.</summary>
    public int Position { get; set; }

    /// <summary>Full id: <c>4.3/idle-consumer</c>.</summary>
    public string QuestionId { get; set; } = "";

    public int Chapter { get; set; }

    public bool IsHard { get; set; }

    /// <summary>The chance of guessing the answer, 0 to 100.</summary>
    public int GuessPercent { get; set; }

    /// <summary>The response as JSON; an empty one stands for "I don't know".</summary>
    public string Value { get; set; } = "";

    public bool IsRight { get; set; }

    public DateTimeOffset GivenAt { get; set; }
}
