namespace KafkaQuiz.Content.Labs;

/// <summary>
/// <c>record-count: { topic, partition, since-start, key, value, value-bytes, at-least }</c>: number of readable records whose key and value, and the size of the value,
/// satisfy the conditions; with <c>since-start: true</c> or <c>since: task</c> only records written since then.
/// </summary>
public sealed record RecordCount(
    string Topic,
    int? Partition,
    Since? Since,
    TextCondition? Key,
    TextCondition? Value,
    NumberCondition Count) : Check
{
    /// <summary><c>value-bytes</c>: what the size of the value must be; null for any.</summary>
    public NumberCondition? ValueBytes { get; init; }

    /// <summary><c>idempotent: true</c>: only records with a producer id, which idempotent and transactional producers write.</summary>
    public bool IsIdempotent { get; init; }

    public override IReadOnlyList<string> Marks => Labs.Since.Marks(Since);

    internal static CheckForm Form { get; } = new(
        "record-count",
        LabShapes.Counting(
        [
            LabShapes.Topic,
            LabShapes.OptionalPartition,
            .. LabShapes.Since,
            Shapes.Key.Optional("key", LabShapes.Text),
            Shapes.Key.Optional("value", LabShapes.Text),
            Shapes.Key.Optional("value-bytes", LabShapes.NumberOrCondition),
            Shapes.Key.Optional("idempotent", Shapes.TruthShape.Any),
        ]),
        node => new RecordCount(
            node["topic"]!.Text,
            LabShapes.Int(node["partition"]),
            LabShapes.ReadSince(node),
            LabShapes.TextCondition(node["key"]),
            LabShapes.TextCondition(node["value"]),
            LabShapes.NumberCondition(node))
        {
            ValueBytes = node["value-bytes"] is { } bytes ? LabShapes.NumberCondition(bytes) : null,
            IsIdempotent = LabShapes.Truth(node["idempotent"]),
        });
}
