namespace KafkaQuiz.Content.Labs.Checks;

/// <summary>
/// <c>offset-reset: { group, topic, partition, offset }</c>: a client outside the group has set its offset. This stays true when the
/// group reads on from there.
/// </summary>
internal sealed record OffsetReset(string Group, string Topic, int? Partition, long Offset, Since? Since, bool IfKnown = false)
    : JournalCheck(IfKnown)
{
    public override IReadOnlyList<string> Marks => Labs.Since.Marks(Since);

    internal static CheckForm Form { get; } = new(
        "offset-reset",
        new MapShape(
        [
            LabShapes.Group,
            LabShapes.Topic,
            LabShapes.OptionalPartition,
            Key.Required("offset", LabShapes.Number),
            LabShapes.IfKnown,
            .. LabShapes.Since,
        ]),
        node => new OffsetReset(
            node["group"]!.Text,
            node["topic"]!.Text,
            LabShapes.Int(node["partition"]),
            LabShapes.Long(node["offset"]) ?? 0,
            LabShapes.ReadSince(node),
            LabShapes.Truth(node["if-known"])));
}
