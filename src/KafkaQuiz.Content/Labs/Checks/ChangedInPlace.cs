namespace KafkaQuiz.Content.Labs.Checks;

/// <summary>
/// <c>changed-in-place: { topic, what }</c>: recreating the topic did not stand in for a change. Either it was never deleted, or the
/// present one was changed after its creation. Unlike <see cref="SameTopic"/>, this lets learners start over with a topic of their own.
/// </summary>
/// <param name="What"><c>partitions</c>, <c>configs</c> or <c>reassigned</c>.</param>
/// <param name="IfKnown"><see cref="JournalCheck.IfKnown"/>.</param>
public sealed record ChangedInPlace(string Topic, string What, bool IfKnown = false) : JournalCheck(IfKnown)
{
    internal static CheckForm Form { get; } = new(
        "changed-in-place",
        new MapShape(LabShapes.Topic, Key.Required("what", new EnumShape("partitions", "configs", "reassigned")), LabShapes.IfKnown),
        node => new ChangedInPlace(node["topic"]!.Text, node["what"]!.Text, LabShapes.Truth(node["if-known"])));
}
