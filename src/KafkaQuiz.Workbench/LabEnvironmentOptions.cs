using KafkaQuiz.Console;
using KafkaQuiz.Console.Budgets;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Practice;
using KafkaQuiz.Workbench.Saving;

namespace KafkaQuiz.Workbench;

/// <summary>What a workbench is like.</summary>
public sealed record LabEnvironmentOptions
{
    /// <summary>Combined nodes (broker and controller) that run at once, 1 to 5. Default 1. With <see cref="Machine"/> none runs.</summary>
    public int Brokers { get; init; } = 1;

    /// <summary>Log directories of each node, 1 to 4. Default 1.</summary>
    public int LogDirs { get; init; } = 1;

    /// <summary><c>metadata.version</c> with which the nodes were once formatted, as <see cref="ClusterNeed.Release"/> has it. Default: the latest, of a fresh cluster.</summary>
    public string? Release { get; init; }

    /// <summary>How long a restarted broker needs to rejoin the ISR. Default zero. Pass it again when the workbench wakes.</summary>
    public TimeSpan CatchUpTime { get; init; }

    /// <summary>Begin with a computer on which nothing runs: the learner formats storage and starts servers.</summary>
    public bool Machine { get; init; }

    /// <summary>Hard cap of record bytes held. Default 64 MiB.</summary>
    public long MemoryLimit { get; init; } = 64L * 1024 * 1024;

    /// <summary>A further cap, of all benches that have the same. Default: none.</summary>
    public PracticeMemory? Shared { get; init; }

    /// <summary>Memory and CPU time of its terminals, which other benches may share. Default: a budget of its own.</summary>
    public ConsoleBudget? Budget { get; init; }

    /// <summary>Language of the console's own messages. Default Korean.</summary>
    public ConsoleLanguage Language { get; init; } = ConsoleLanguage.Korean;

    /// <summary>The clock that virtual time is added to.</summary>
    public TimeProvider Time { get; init; } = TimeProvider.System;

    /// <summary>Further lines for the server.properties of every node.</summary>
    public IReadOnlyDictionary<string, string> BrokerSettings { get; init; } = new Dictionary<string, string>();

    /// <summary>Whether clients must log in with SCRAM, and are subject to ACLs. The lab's setup creates the users.</summary>
    internal bool RequiresLogin { get; init; }

    /// <summary>Seed of the cluster's random choices, such as the placement of replicas. Default: another one each time.</summary>
    internal int? Seed { get; init; }

    /// <summary>A number that rises during an outage of the server through which programs connect. By default there is none.</summary>
    internal Func<long> CountOutages { get; init; } = () => 0;

    /// <summary>Encrypts the files in which it is saved. Default: none. Pass it again when the workbench wakes.</summary>
    internal SaveEncryption? Encryption { get; init; }

    /// <summary>How far its clock starts behind the wall clock. Default zero.</summary>
    public TimeSpan StartsEarlierBy { get; init; }

    /// <summary>
    /// The workbench for a learner's lab. That of an incident starts in the past, and reaches the present with its ticket.
    /// </summary>
    public static LabEnvironmentOptions For(Lab lab)
    {
        var options = For(lab.Definition.Cluster);
        if (lab.Incident?.Service is not { } service)
            return options;

        // Fifty partitions for one group's offsets would be most of what an incident costs.
        var settings = new Dictionary<string, string>(service.BrokerSettings);
        settings.TryAdd("offsets.topic.num.partitions", "5");
        return options with { BrokerSettings = settings, StartsEarlierBy = service.History };
    }

    /// <summary>The workbench that a lab needs.</summary>
    public static LabEnvironmentOptions For(ClusterNeed need) =>
        new()
        {
            Brokers = Math.Max(1, need.Brokers),
            LogDirs = need.LogDirs,
            Machine = need.Machine,
            Release = need.Release,
            RequiresLogin = need.HasUsers,
            CatchUpTime = need.CatchUpTime,
        };
}
