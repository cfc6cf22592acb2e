using KafkaQuiz.Content.Labs;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Replays.Probes;

namespace KafkaQuiz.Replays.Replay;

/// <summary>What the replay of one lab on one cluster showed.</summary>
/// <param name="Lab">The lab's id.</param>
/// <param name="Cluster"><c>kafka</c> or <c>practice</c>.</param>
/// <param name="SolutionAccepted">True where the reference solution did every task.</param>
/// <param name="Solution">Its verdict; null where it was not run.</param>
/// <param name="Wrong">Every wrong attempt.</param>
/// <param name="NotRun">Why the lab was not replayed here; null where it was.</param>
public sealed record ReplayResult(string Lab, string Cluster, bool SolutionAccepted, LabVerdict? Solution, IReadOnlyList<WrongResult> Wrong, string? NotRun = null)
{
    /// <summary>Why the replay could not be done to its end: a step that failed, a fault of the lab's own; null where it was.</summary>
    public string? Broken { get; init; }

    /// <summary>Every correct attempt by another way.</summary>
    public IReadOnlyList<RightResult> Right { get; init; } = [];

    /// <summary>What came of the commands that the tasks name. Only <c>lab test</c> runs them, on practice clusters.</summary>
    internal IReadOnlyList<CommandResult> Commands { get; init; } = [];

    /// <summary>The verdict where nothing was done for a while: it gives no points. Null where that was not replayed.</summary>
    public LabVerdict? Untouched { get; init; }

    /// <summary>Only on practice clusters, also for a lab with a real program. They are no part of <see cref="IsGood"/>.</summary>
    internal ProbeResults Probes { get; init; } = new();

    /// <summary>The tasks that earn points where the solution stops before their steps. Only on practice clusters.</summary>
    internal IReadOnlyList<LeftOutTask> LeftOut { get; init; } = [];

    /// <summary>The verdict after each step of the solution.</summary>
    internal IReadOnlyList<LabVerdict> SolutionSteps { get; init; } = [];

    /// <summary>The seed of the solution, and so of <see cref="SolutionSteps"/>.</summary>
    internal ulong Seed { get; init; }

    /// <summary>The solution and the other correct attempts were accepted, every wrong attempt rejected for its reason, and nothing was given for nothing. What this kind of cluster cannot do does not count.</summary>
    public bool IsGood => NotRun is null && Broken is null && SolutionAccepted && LeftOut.Count == 0
        && Commands.All(command => command.Problem is null)
        && Wrong.All(wrong => wrong.IsScoredAsDeserved)
        && Untouched is not { Points: > 0 } && Right.All(right => right.Accepted || right.NotRun is not null) && Wrong.All(wrong => wrong.Rejected || wrong.NotRun is not null);
}

/// <summary>What came of a correct attempt.</summary>
/// <param name="Name">Of the attempt.</param>
/// <param name="Accepted">True where every task was done.</param>
/// <param name="Verdict">The verdict; null where it could not be replayed to its end.</param>
public sealed record RightResult(string Name, bool Accepted, LabVerdict? Verdict)
{
    /// <summary>Why this kind of cluster cannot host it; null where it can.</summary>
    public string? NotRun { get; init; }

    /// <summary>The step that failed, and why; null where all were done.</summary>
    public string? Broken { get; init; }
}

/// <summary>What came of a wrong attempt.</summary>
/// <param name="Name">Of the attempt.</param>
/// <param name="Rejected">True where the lab was graded, and every task that must not be done was not.</param>
/// <param name="Task">The first task that was not done; null where all were.</param>
public sealed record WrongResult(string Name, bool Rejected, string? Task, LabVerdict Verdict)
{
    /// <summary>The range that the lab states. Null on real clusters, where credit that needs the journal cannot be earned.</summary>
    internal ScoreRange? Deserves { get; init; }

    /// <summary>True also if there is no range or no score.</summary>
    internal bool IsScoredAsDeserved => Deserves is null || AttemptScore.From(Verdict) is not { } score || Deserves.Contains(score.Percent);

    /// <summary>Why this kind of cluster cannot host it; null where it can.</summary>
    public string? NotRun { get; init; }

    /// <summary>The step that failed, and why; null where all were done.</summary>
    public string? Broken { get; init; }
}
