using static System.FormattableString;

namespace KafkaQuiz.Load.Labs;

/// <summary>A standard lab, and commands of which each changes what its first task shows.</summary>
/// <param name="Lab">Its id.</param>
/// <param name="Command">Makes a command from the names that the first task gives in code type, and the number of earlier commands.</param>
internal sealed record LabScript(string Lab, Func<IReadOnlyList<string>, int, string> Command)
{
    private const string Server = "--bootstrap-server localhost:9092";

    /// <summary>One each for the grader's main kinds of evidence: metadata, configs, records and groups.</summary>
    public static IReadOnlyList<LabScript> All { get; } =
    [
        new("six-partitions", (names, turn) => turn % 2 == 0
            ? $"kafka-topics.sh {Server} --create --topic {names[0]} --partitions 6 --replication-factor 3"
            : $"kafka-topics.sh {Server} --delete --topic {names[0]}"),
        new("not-enough-replicas", (names, turn) => Invariant(
            $"kafka-configs.sh {Server} --alter --topic {names[0]} --add-config min.insync.replicas={2 - (turn % 2)}")),
        new("same-key-same-partition", (names, turn) =>
            $"echo {names[turn % 4]}:paid | kafka-console-producer.sh {Server} --topic {names[4]} "
            + "--property parse.key=true --property key.separator=:"),
        new("two-readers", (names, turn) =>
            $"kafka-consumer-groups.sh {Server} --group {names[0]} --topic {names[1]} "
            + Invariant($"--reset-offsets --to-offset {1 + (turn % 2)} --execute")),
    ];
}
