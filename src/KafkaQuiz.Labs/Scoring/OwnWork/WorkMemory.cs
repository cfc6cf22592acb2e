using System.Text.Json.Serialization;

namespace KafkaQuiz.Labs.Scoring.OwnWork;

/// <summary>What <see cref="OwnWorkMeasure"/> remembers of a task.</summary>
/// <param name="Rows">In the task's order; null for a rule, and for a row that could not be observed yet.</param>
internal sealed record WorkMemory(IReadOnlyList<RowMemory?> Rows)
{
    /// <summary>Stands in for the task's mark until the task is done: the snapshot of the learner's latest work on it.</summary>
    public ClusterEvidence? Mark { get; init; }

    /// <summary>While the task is done by an acceptance, the rows as the learner left them, for an undo; otherwise null.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<RowMemory?>? BeforeAcceptance { get; init; }

    /// <summary>What the learner has done, without what an acceptance adds.</summary>
    [JsonIgnore]
    public IReadOnlyList<RowMemory?> OwnRows => BeforeAcceptance ?? Rows;
}

/// <summary>Where a row stood when its turn began, and how far the learner has brought it since. Shares are from 0 to 1.</summary>
internal sealed record RowMemory
{
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public decimal StartCredit { get; init; }

    /// <summary>Null if the row has no number, or its subject was missing.</summary>
    public decimal? StartNumber { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool LackedTopic { get; init; }

    /// <summary>The furthest that it has come. A change counts as work on the row only if it raises this.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public decimal Best { get; init; }

    /// <summary>By how much its number missed the requirement at <see cref="Best"/>; null if it did not, or has no number.</summary>
    public decimal? Miss { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public decimal Earned { get; init; }

    /// <summary>It has earned its share because its number follows from the learner's own earlier count.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool FollowsThrough { get; init; }

    /// <summary>The learner's work has made it hold at some time.</summary>
    [JsonIgnore]
    public bool WasReached => Best == 1 && Miss is null && !FollowsThrough;

    /// <summary>It held when its turn began, so that its holding shows no work.</summary>
    [JsonIgnore]
    public bool HeldWithoutWork => StartCredit == 1 && Best == 0;
}
