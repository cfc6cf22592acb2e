namespace KafkaQuiz.Content.Labs.Checks;

/// <summary>
/// <c>in-order: { topic, first, then }</c>: once both actions have been taken, the second was taken at least once after the first.
/// It requires neither of them, and repeating the second action corrects a wrong order.
/// </summary>
/// <param name="Topic">The topic that the actions concern, except for those on brokers.</param>
/// <param name="First">
/// <c>written</c>, <c>read</c>, <c>partitions</c>, <c>configs</c>, <c>reassigned</c>, <c>broker-down</c> or <c>broker-up</c>.
/// </param>
/// <param name="Then">Another of these.</param>
/// <param name="Since">Only what was done since then, or null for all.</param>
/// <param name="IfKnown"><see cref="JournalCheck.IfKnown"/>.</param>
public sealed record InOrder(string Topic, string First, string Then, Since? Since = null, bool IfKnown = false) : JournalCheck(IfKnown)
{
    private static readonly Shape action =
        new EnumShape("written", "read", "partitions", "configs", "reassigned", "broker-down", "broker-up");

    /// <summary>Whether <see cref="Then"/> counts only while a broker is down, and not after its restart.</summary>
    public bool WhileDown { get; init; }

    public override IReadOnlyList<string> Marks => Labs.Since.Marks(Since);

    internal static CheckForm Form { get; } = new(
        "in-order",
        new MapShape(
        [
            LabShapes.Topic, Key.Required("first", action), Key.Required("then", action), Key.Optional("while-down", TruthShape.Any),
            .. LabShapes.Since, LabShapes.IfKnown,
        ]),
        node => new InOrder(
            node["topic"]!.Text, node["first"]!.Text, node["then"]!.Text, LabShapes.ReadSince(node), LabShapes.Truth(node["if-known"]))
        {
            WhileDown = LabShapes.Truth(node["while-down"]),
        });
}
