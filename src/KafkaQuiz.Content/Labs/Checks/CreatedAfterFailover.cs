namespace KafkaQuiz.Content.Labs.Checks;

/// <summary>
/// <c>created-after-failover: { topic }</c>: a node went down, a new active controller was elected, and the topic was created before that
/// node returned. Only a practice cluster's journal can tell.
/// </summary>
/// <param name="IfKnown"><see cref="JournalCheck.IfKnown"/>.</param>
public sealed record CreatedAfterFailover(string Topic, bool IfKnown = false) : JournalCheck(IfKnown)
{
    internal static CheckForm Form { get; } = new(
        "created-after-failover",
        new MapShape(LabShapes.Topic, LabShapes.IfKnown),
        node => new CreatedAfterFailover(node["topic"]!.Text, LabShapes.Truth(node["if-known"])));
}
