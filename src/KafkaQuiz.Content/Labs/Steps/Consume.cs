using KafkaQuiz.Content.Questions;

namespace KafkaQuiz.Content.Labs.Steps;

/// <summary>How a <see cref="Consume"/> commits.</summary>
public enum CommitMode
{
    /// <summary><c>auto</c>: <c>enable.auto.commit=true</c>; what was handed to the application is committed when it closes.</summary>
    Auto,

    /// <summary><c>manual</c>: one synchronous commit of the position after the last record.</summary>
    Manual,

    /// <summary><c>none</c>: nothing is committed.</summary>
    None,

    /// <summary><c>each</c>: a synchronous commit after every record.</summary>
    Each,
}

/// <summary>
/// <c>consume: { topic, group, records, commit, from, partitions, metadata, config }</c>: a member of the group reads from the committed
/// offset, or from the start, and leaves. One partition's records are read in order; of several partitions the order is the broker's.
/// </summary>
/// <param name="Records">How many to read, or null for all there are.</param>
/// <param name="Commit">Default <c>manual</c>.</param>
public sealed record Consume(string Topic, string Group, int? Records, CommitMode Commit) : LabStep
{
    /// <summary>True where a group without a commit begins at the end: the default of clients, and the usual mistake.</summary>
    public bool FromEnd { get; init; }

    /// <summary>Partitions that the consumer takes by itself, without being a member; empty where the group shares them out.</summary>
    public IReadOnlyList<int> Partitions { get; init; } = [];

    /// <summary>The metadata of the manual commit of a consumer with <see cref="Partitions"/>; null for none.</summary>
    public string? Metadata { get; init; }

    /// <summary>Further settings of the client, as librdkafka names them.</summary>
    public IReadOnlyDictionary<string, string> Config { get; init; } = new Dictionary<string, string>();

    internal static StepForm Form { get; } = new(
        "consume",
        new MapShape(
            LabShapes.Topic,
            LabShapes.Group,
            Key.Optional("records", NumberShape.Template(1, 1_000_000)),
            Key.Optional("commit", new EnumShape("auto", "manual", "none", "each")),
            Key.Optional("from", new EnumShape("earliest", "latest")),
            Key.Optional("partitions", new OneOrManyShape(LabShapes.Partition, 100)),
            Key.Optional("metadata", TextShape.Any),
            LabShapes.ClientConfig),
        node => new Consume(
            node["topic"]!.Text,
            node["group"]!.Text,
            LabShapes.Int(node["records"]),
            ItemReader.Word(node["commit"], CommitMode.Manual))
        {
            FromEnd = node["from"]?.Text == "latest",
            Partitions = LabShapes.Ints(node["partitions"]),
            Metadata = node["metadata"]?.Text,
            Config = LabShapes.Texts(node["config"]),
        });
}
