namespace KafkaQuiz.Content.Labs.Checks;

/// <summary>
/// <c>records-sent: { topic, partition, since-start, acks, key, value, recompressed, refused, at-least }</c>: records that producers sent with such <c>acks</c> and the topic took, of any key and value or of those;
/// with <c>refused</c> how often it refused some, whatever the error or with that one. Only a practice cluster's journal tells.
/// </summary>
/// <param name="Partition">The partition, or null for all.</param>
/// <param name="Since">Only what was sent since then, or null for all.</param>
/// <param name="Acks">0, 1 or -1 for all; null for any.</param>
/// <param name="Refused">Whether refusals are counted.</param>
/// <param name="Error">The error, as Kafka names it: <c>NotEnoughReplicas</c>; null for any.</param>
/// <param name="Count">How many.</param>
public sealed record RecordsSent(string Topic, int? Partition, Since? Since, int? Acks, bool Refused, string? Error, NumberCondition Count) : JournalCheck()
{
    private static readonly Shape refused = new AnyOfShape(
        node => node.Text is "true" or "false" ? 0 : 1, TruthShape.Any, new WordShape("^[A-Z][A-Za-z_]+$", new("오류 이름(NOT_ENOUGH_REPLICAS)", "the name of an error (NOT_ENOUGH_REPLICAS)")));

    /// <summary><c>key</c>: only records with such a key; null for any. Not of refusals, of which nothing is kept.</summary>
    public TextCondition? Key { get; init; }

    /// <summary><c>value</c>: only records with such a value; null for any. Not of refusals, of which nothing is kept.</summary>
    public TextCondition? Value { get; init; }

    /// <summary><c>recompressed: true</c>: only records that the broker put into another codec than they came in.</summary>
    public bool Recompressed { get; init; }

    /// <summary><c>client-id</c>: only what this client sent; null for any.</summary>
    internal string? ClientId { get; init; }

    /// <summary><c>user</c>: only what clients sent that logged in as this user; null for any.</summary>
    internal string? User { get; init; }

    public override IReadOnlyList<string> Marks => Labs.Since.Marks(Since);

    internal static CheckForm Form { get; } = new(
        "records-sent",
        LabShapes.Counting(
        [
            LabShapes.Topic,
            LabShapes.OptionalPartition,
            .. LabShapes.Since,
            Shapes.Key.Optional("acks", new EnumShape("0", "1", "all")),
            Shapes.Key.Optional("client-id", TextShape.Any),
            Shapes.Key.Optional("user", TextShape.Any),
            Shapes.Key.Optional("key", LabShapes.Text),
            Shapes.Key.Optional("value", LabShapes.Text),
            Shapes.Key.Optional("recompressed", TruthShape.Any),
            Shapes.Key.Optional("refused", refused),
            LabShapes.IfKnown,
        ]),
        node => new RecordsSent(
            node["topic"]!.Text,
            LabShapes.Int(node["partition"]),
            LabShapes.ReadSince(node),
            node["acks"]?.Text switch { null => null, "all" => -1, var acks => acks[0] - '0' },
            node["refused"]?.Text is not (null or "false"),
            node["refused"]?.Text is { } error and not ("true" or "false") ? error.Replace("_", "", StringComparison.Ordinal) : null,
            LabShapes.NumberCondition(node))
        {
            ClientId = node["client-id"]?.Text,
            User = node["user"]?.Text,
            Key = LabShapes.TextCondition(node["key"]),
            Value = LabShapes.TextCondition(node["value"]),
            Recompressed = LabShapes.Truth(node["recompressed"]),
            IfKnown = LabShapes.Truth(node["if-known"]),
        });
}
