namespace KafkaQuiz.Content.Labs.Checks;

/// <summary>
/// <c>records-deleted: { topic, partition, by, since-start, at-least }</c>: how often records at the start of a log were deleted: by its <c>retention</c>, or because somebody asked for it
/// (<c>request</c>). Only a practice cluster's journal tells.
/// </summary>
public sealed record RecordsDeleted(string Topic, int? Partition, string? By, Since? Since, NumberCondition Count) : JournalCheck()
{
    public override IReadOnlyList<string> Marks => Labs.Since.Marks(Since);

    internal static CheckForm Form { get; } = new(
        "records-deleted",
        LabShapes.Counting(
        [
            LabShapes.Topic, LabShapes.OptionalPartition, Key.Optional("by", new EnumShape("retention", "request")), .. LabShapes.Since,
            LabShapes.IfKnown,
        ]),
        node => new RecordsDeleted(
            node["topic"]!.Text, LabShapes.Int(node["partition"]), node["by"]?.Text, LabShapes.ReadSince(node), LabShapes.NumberCondition(node))
        {
            IfKnown = LabShapes.Truth(node["if-known"]),
        });
}
