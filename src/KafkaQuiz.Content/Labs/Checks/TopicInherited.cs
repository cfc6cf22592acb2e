namespace KafkaQuiz.Content.Labs.Checks;

/// <summary>
/// <c>topic-inherited: { topic }</c>: the request that created the topic gave neither a partition count nor a replication factor.
/// Only a practice cluster's journal can tell.
/// </summary>
/// <param name="IfKnown"><see cref="JournalCheck.IfKnown"/>.</param>
public sealed record TopicInherited(string Topic, bool IfKnown = false) : JournalCheck(IfKnown)
{
    internal static CheckForm Form { get; } = new(
        "topic-inherited",
        new MapShape(LabShapes.Topic, LabShapes.IfKnown),
        node => new TopicInherited(node["topic"]!.Text, LabShapes.Truth(node["if-known"])));
}
