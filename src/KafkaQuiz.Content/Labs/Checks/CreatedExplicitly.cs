namespace KafkaQuiz.Content.Labs.Checks;

/// <summary><c>created-explicitly: { topic }</c>: the topic exists, and was not auto-created for a producer or consumer.</summary>
/// <param name="IfKnown"><see cref="JournalCheck.IfKnown"/>.</param>
public sealed record CreatedExplicitly(string Topic, bool IfKnown = false) : JournalCheck(IfKnown)
{
    internal static CheckForm Form { get; } = new(
        "created-explicitly",
        new MapShape(LabShapes.Topic, LabShapes.IfKnown),
        node => new CreatedExplicitly(node["topic"]!.Text, LabShapes.Truth(node["if-known"])));
}
