namespace KafkaQuiz.Content.Labs.Checks;

/// <summary>
/// <c>subject-compatibility: { subject, schemas-topic, is }</c>: the configured level. It is the subject's own, or else the global one, or
/// else <c>backward</c>.
/// </summary>
public sealed record SubjectCompatibility(string Topic, string Subject, IReadOnlyList<string> Is) : Check
{
    /// <summary>The levels besides <c>none</c>, as labs write them.</summary>
    public static IReadOnlyList<string> Levels { get; } =
        ["backward", "backward-transitive", "forward", "forward-transitive", "full", "full-transitive"];

    internal static CheckForm Form { get; } = new(
        "subject-compatibility",
        new MapShape(
            Key.Required("subject", TextShape.Any),
            AvroFormat.TopicKey,
            Key.Required("is", new OneOrManyShape(new EnumShape([.. Levels, "none"]), 7))),
        node => new SubjectCompatibility(AvroFormat.ReadTopic(node), node["subject"]!.Text, LabShapes.Words(node["is"])));
}
