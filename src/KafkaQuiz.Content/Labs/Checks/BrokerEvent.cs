namespace KafkaQuiz.Content.Labs.Checks;

/// <summary>
/// <c>broker-event: { broker, what, since-start, at-least }</c>: how often something happened to a broker, or to any: <c>stopped</c>, <c>killed</c>, <c>hung</c>, <c>slow</c>,
/// <c>cut-off</c>, <c>started</c>, <c>healed</c>; one or a list. Only a practice cluster's journal tells.
/// </summary>
public sealed record BrokerEvent(int? Broker, IReadOnlyList<string> What, Since? Since, NumberCondition Count, bool IfKnown = false) : JournalCheck(IfKnown)
{
    public override IReadOnlyList<string> Marks => Labs.Since.Marks(Since);

    internal static CheckForm Form { get; } = new(
        "broker-event",
        LabShapes.Counting(
        [
            LabShapes.OptionalBroker,
            Key.Required("what", new OneOrManyShape(new EnumShape("stopped", "killed", "hung", "slow", "cut-off", "started", "healed"), 7)),
            LabShapes.IfKnown,
            .. LabShapes.Since,
        ]),
        node => new BrokerEvent(LabShapes.Int(node["broker"]), LabShapes.Words(node["what"]), LabShapes.ReadSince(node), LabShapes.NumberCondition(node), LabShapes.Truth(node["if-known"])));
}
