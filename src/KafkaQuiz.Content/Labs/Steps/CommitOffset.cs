namespace KafkaQuiz.Content.Labs.Steps;

/// <summary><c>commit: { group, topic, partition, offset }</c>: an application commits an offset without having read anything.</summary>
/// <param name="Group">The group; it must have no members.</param>
/// <param name="Partition">The partition. Default 0.</param>
/// <param name="Offset">What is committed.</param>
public sealed record CommitOffset(string Group, string Topic, int Partition, long Offset) : LabStep
{
    /// <summary><c>offsets</c>: those of the partitions 0, 1 and so on, in place of <see cref="Offset"/>; empty if not given.</summary>
    public IReadOnlyList<long> Offsets { get; init; } = [];

    internal static StepForm Form { get; } = new(
        "commit",
        new MapShape(
            LabShapes.Group,
            LabShapes.Topic,
            LabShapes.OptionalPartition,
            Key.Optional("offset", LabShapes.Number),
            Key.Optional("offsets", new ListShape(LabShapes.Number, 1, 100)))
        { ExactlyOne = ["offset", "offsets"] },
        node => new CommitOffset(
            node["group"]!.Text, node["topic"]!.Text, LabShapes.Int(node["partition"]) ?? 0, LabShapes.Long(node["offset"]) ?? 0)
        {
            Offsets = (node["offsets"]?.Items ?? []).Select(item => LabShapes.Long(item) ?? 0).ToArray(),
        });

    /// <summary>Each partition with the offset to commit for it.</summary>
    public IEnumerable<(int Partition, long Offset)> ListCommits() => Offsets.Count > 0 ? Offsets.Index() : [(Partition, Offset)];
}
