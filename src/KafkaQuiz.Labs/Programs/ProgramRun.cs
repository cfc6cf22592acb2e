using System.Text.Json.Serialization;
using KafkaQuiz.Content;
using KafkaQuiz.Labs.Programs.Exercises;

namespace KafkaQuiz.Labs.Programs;

/// <summary>The latest run of a programming lab. A finished run is evidence: its verdict needs nothing else.</summary>
/// <param name="State">How far it is.</param>
public sealed record ProgramRun(RunState State)
{
    /// <summary>The round that is being played, or in which the run ended, from 1. It is 0 before the program connects.</summary>
    public int Round { get; init; }

    /// <summary>The number of rounds in the lab.</summary>
    public int Rounds { get; init; }

    /// <summary>Whether the program has to commit offsets.</summary>
    public bool HasGroup { get; init; }

    /// <summary>The language of the program's client: java, python, csharp or node. Null if it is another client, or not known.</summary>
    public string? Language { get; init; }

    /// <summary>Why a finished run ended; otherwise null.</summary>
    public RunEnding? Ending { get; init; }

    /// <summary>Where the program first left a round unfinished, if the lab went on to measure the rest; otherwise null.</summary>
    public RunStall? Stall { get; init; }

    /// <summary>The error with which the program exited; null if none was reported.</summary>
    public ProgramCrash? Crash { get; init; }

    /// <summary>The history, oldest first. It is empty until the run is finished.</summary>
    public IReadOnlyList<RunEvent> Events { get; init; } = [];

    /// <summary>How the results compare with the model's; null unless the lab is an exercise. Empty until the run ends.</summary>
    public ExerciseOutcome? Exercise { get; init; }

    /// <summary>What a run of a model solution has led to, for its author.</summary>
    public LocalizedText? Note { get; init; }

    /// <summary>What the user should know right now, such as that the program uses another group. It is not evidence.</summary>
    [JsonIgnore]
    public LocalizedText? Notice { get; init; }
}

/// <summary>The point from which a run could no longer pass. It ends with <see cref="RunEnding.NoProgress"/>, whatever follows.</summary>
/// <param name="Round">Counted from 1.</param>
/// <param name="Events">The length of the history at that point.</param>
public sealed record RunStall(int Round, int Events);

/// <summary>How far a run is. Only a finished run is judged.</summary>
public enum RunState
{
    /// <summary>No run has been started since the practice cluster started or woke.</summary>
    NotStarted,

    /// <summary>The topics are ready, and the program has not joined the group, written or committed yet.</summary>
    Waiting,

    /// <summary>The rounds are being played.</summary>
    Running,

    /// <summary>The history is complete.</summary>
    Finished,

    /// <summary>The practice cluster was suspended during the run.</summary>
    Slept,

    /// <summary>Somebody advanced the time, deleted a topic or stopped a broker during the run.</summary>
    Disturbed,

    /// <summary>The simulated member could not take part in a group with the program's partition assignor.</summary>
    UnsupportedAssignor,

    /// <summary>The server refused a connection for a reason of its own: it was short of open files, or its database was down.</summary>
    ConnectionRefused,

    /// <summary>The server had an outage during the run, which may have changed its result.</summary>
    Outage,

    /// <summary>
    /// The page or the starter that ran the program went away without reporting its exit, as on a reload, or its client library hung.
    /// </summary>
    Interrupted,

    /// <summary>The lab has no expected results yet, so the run was taken for one of its model solution.</summary>
    Recorded,
}

/// <summary>Why a run ended.</summary>
public enum RunEnding
{
    /// <summary>The program finished every round.</summary>
    Completed,

    /// <summary>It neither wrote nor committed anything new for <see cref="RunContract.MaxSilence"/>.</summary>
    NoProgress,

    /// <summary>It took longer than its <see cref="RunContract.TimeLimit"/>.</summary>
    Deadline,

    /// <summary>It sent more than a history holds.</summary>
    TooMuch,

    /// <summary>The round needs a member of the group, and the program is none.</summary>
    NoMember,

    /// <summary>It did not hand over a partition in a rebalance, or did not take it back.</summary>
    NoHandover,

    /// <summary>Its starter project reported that it had exited.</summary>
    Exited,
}
