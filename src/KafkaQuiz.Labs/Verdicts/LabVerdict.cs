using System.Text.Json.Serialization;
using KafkaQuiz.Content;
using KafkaQuiz.Labs.Checks;
using KafkaQuiz.Labs.Scoring;

namespace KafkaQuiz.Labs.Verdicts;

/// <summary>The verdict on a lab at one moment.</summary>
/// <param name="TakenAt">When the evidence was taken, UTC.</param>
/// <param name="Fault">Why nothing could be graded, or null. Such a verdict counts as no attempt.</param>
/// <param name="Tasks">In the lab's order.</param>
/// <param name="Points">Earned, partial credit included, two decimals.</param>
/// <param name="MaxPoints">All points of the lab.</param>
public sealed record LabVerdict(DateTimeOffset TakenAt, NotGradable? Fault, IReadOnlyList<TaskVerdict> Tasks, decimal Points, decimal MaxPoints)
{
    /// <summary>
    /// The share of the lab's points, from 0 to 1, to which data that was lost for good before the pass limits the attempt; otherwise null.
    /// It is set even if <see cref="Points"/> are lower anyway.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public decimal? LossCap { get; init; }

    /// <summary>True where every task is done.</summary>
    public bool IsComplete => Fault is null && Tasks.All(task => task.State == TaskState.Done);

    /// <summary>True where at least one task could be judged.</summary>
    public bool IsGraded => Fault is null && Tasks.Any(task => task.State != TaskState.NotGradable);

    /// <summary>
    /// The verdict in which each task has the points of its own work, for judging tasks rather than learners. <see cref="Points"/> stay
    /// capped, and may then be less than the sum of the tasks.
    /// </summary>
    public LabVerdict WithTasksBeforeCap()
    {
        if (Tasks.All(task => task.LabCap is null)) return this;

        // Verdicts of earlier versions do not say what a task had before the cap, but a finished one had all its points.
        static decimal FindOwnPoints(TaskVerdict task) => task.PointsBeforeCap ?? (task.State == TaskState.Done ? task.MaxPoints : task.Points);
        return this with { Tasks = [.. Tasks.Select(task => task with { Points = FindOwnPoints(task) })] };
    }
}

/// <summary>Where a task stands.</summary>
public enum TaskState
{
    /// <summary>Done.</summary>
    Done,

    /// <summary>Not done yet.</summary>
    Open,

    /// <summary>As it must be, but not for long enough yet; of a task that must always hold: so far in every look.</summary>
    Holding,

    /// <summary>It must always hold and was violated once, or its data is lost: only an undo or a restart helps.</summary>
    Broken,

    /// <summary>Another task must be done first.</summary>
    Waiting,

    /// <summary>Could not be seen.</summary>
    NotGradable,
}

/// <summary>The verdict on a task.</summary>
/// <param name="Id">Of the task.</param>
/// <param name="State">Where it stands.</param>
/// <param name="Points">Earned.</param>
/// <param name="MaxPoints">Of the task.</param>
/// <param name="Check">What was expected and observed.</param>
/// <param name="DoneAt">When it was done first, or null.</param>
/// <param name="HoldLeft">How much longer it must hold while <see cref="TaskState.Holding"/>, or how long until a changed answer is judged; else null.</param>
/// <param name="WaitsFor">Ids of the tasks that must be done first and are not.</param>
/// <param name="Hint">The hint that fits this state (Markdown), or null.</param>
public sealed record TaskVerdict(
    string Id,
    TaskState State,
    decimal Points,
    decimal MaxPoints,
    CheckVerdict Check,
    DateTimeOffset? DoneAt,
    TimeSpan? HoldLeft,
    IReadOnlyList<string> WaitsFor,
    LocalizedText? Hint)
{
    /// <summary>When it was violated first; only while <see cref="TaskState.Broken"/>.</summary>
    public DateTimeOffset? BrokenAt { get; init; }

    /// <summary>Why the marking scheme awards points although the task is not done; null if it awards none.</summary>
    public CreditReason? CreditReason { get; init; }

    /// <summary>The share of the lab's points, from 0 to 1, to which this task has reduced the score; otherwise null.</summary>
    public decimal? LabCap { get; init; }

    /// <summary>What it had earned before a cap reduced all tasks of the lab; null if none did.</summary>
    public decimal? PointsBeforeCap { get; init; }

    /// <summary>Its check failed, but the staff have accepted what was observed.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsAccepted { get; init; }

    /// <summary>The hint names a mistake that the learner has made, so its first step is shown at once.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsKnownMistake { get; init; }

    /// <summary>The hint is one for a state from which the task cannot be passed.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsDeadEnd { get; init; }
}
