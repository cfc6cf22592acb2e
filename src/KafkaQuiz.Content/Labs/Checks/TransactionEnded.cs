namespace KafkaQuiz.Content.Labs.Checks;

/// <summary>
/// <c>transaction-ended: { id, how, since-start, at-least }</c>: how many transactions ended by <c>commit</c>, <c>abort</c> or <c>timeout</c>, of one transactional id or of all. Only a
/// practice cluster's journal tells.
/// </summary>
public sealed record TransactionEnded(string? Id, IReadOnlyList<string> How, Since? Since, NumberCondition Count) : JournalCheck()
{
    public override IReadOnlyList<string> Marks => Labs.Since.Marks(Since);

    internal static CheckForm Form { get; } = new(
        "transaction-ended",
        LabShapes.Counting([Key.Optional("id", TextShape.Any), Key.Optional("how", new OneOrManyShape(new EnumShape("commit", "abort", "timeout"), 3)), .. LabShapes.Since]),
        node => new TransactionEnded(node["id"]?.Text, LabShapes.Words(node["how"]), LabShapes.ReadSince(node), LabShapes.NumberCondition(node)));
}
