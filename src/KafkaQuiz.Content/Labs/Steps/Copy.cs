using KafkaQuiz.Content.Questions;

namespace KafkaQuiz.Content.Labs.Steps;

/// <summary>When a <see cref="Copy"/> commits what it has read.</summary>
public enum CopyCommit
{
    /// <summary><c>after</c>: once the copies are acknowledged.</summary>
    After,

    /// <summary><c>before</c>: before anything is written.</summary>
    Before,

    /// <summary><c>transaction</c>: together with the copies, in one transaction for each hundred records.</summary>
    Transaction,

    /// <summary><c>aborted</c>: as <c>transaction</c>, and every transaction is aborted; the offsets are committed apart.</summary>
    Aborted,

    /// <summary><c>none</c>: never.</summary>
    None,
}

/// <summary>
/// <c>copy: { from, to, group, records, commit, config }</c>: an application that reads one topic as a member of a group and writes the same keys and values to another one.
/// </summary>
/// <param name="From">The topic that is read.</param>
/// <param name="To">The topic that is written.</param>
/// <param name="Records">How many, or null for all there are.</param>
/// <param name="Commit">Default <c>after</c>.</param>
/// <param name="Config">Further settings of the producer, as librdkafka names them.</param>
public sealed record Copy(string From, string To, string Group, int? Records, CopyCommit Commit, IReadOnlyDictionary<string, string> Config) : LabStep
{
    internal static StepForm Form { get; } = new(
        "copy",
        new MapShape(
            Key.Required("from", TextShape.Any),
            Key.Required("to", TextShape.Any),
            LabShapes.Group,
            Key.Optional("records", NumberShape.Template(1, 1_000_000)),
            Key.Optional("commit", new EnumShape("after", "before", "transaction", "aborted", "none")),
            LabShapes.ClientConfig),
        node => new Copy(
            node["from"]!.Text, node["to"]!.Text, node["group"]!.Text, LabShapes.Int(node["records"]), ItemReader.Word(node["commit"], CopyCommit.After), LabShapes.Texts(node["config"])));
}
