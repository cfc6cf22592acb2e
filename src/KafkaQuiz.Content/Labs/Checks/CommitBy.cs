namespace KafkaQuiz.Content.Labs.Checks;

/// <summary>Who made a commit.</summary>
public enum Committer
{
    /// <summary><c>reader</c>: a consumer that had been given the records before it.</summary>
    Reader,

    /// <summary><c>other</c>: a tool, or a consumer that was given nothing.</summary>
    Other,
}

/// <summary>
/// <c>commit-by: { group, topic, partition, by }</c>: who made the commit that is in force, for the partition or for every one that has a commit. Only a practice cluster's journal tells.
/// </summary>
public sealed record CommitBy(string Group, string Topic, int? Partition, Committer By) : JournalCheck()
{
    /// <summary><c>from-start: true</c>: a reader's commit counts only if the group read its way there from offset 0.</summary>
    public bool FromStart { get; init; }

    internal static CheckForm Form { get; } = new(
        "commit-by",
        new MapShape(
            LabShapes.Group,
            LabShapes.Topic,
            LabShapes.OptionalPartition,
            Key.Required("by", new EnumShape("reader", "other")),
            Key.Optional("from-start", TruthShape.Any),
            LabShapes.IfKnown),
        node => new CommitBy(node["group"]!.Text, node["topic"]!.Text, LabShapes.Int(node["partition"]), Questions.ItemReader.Word(node["by"], Committer.Reader))
        {
            FromStart = LabShapes.Truth(node["from-start"]),
            IfKnown = LabShapes.Truth(node["if-known"]),
        });
}
