namespace KafkaQuiz.Content.Labs.Checks;

/// <summary><c>topic-created: { topic }</c>: the topic is there, and was not at the lab's start (or was another one of the same name).</summary>
public sealed record TopicCreated(string Topic) : Check
{
    /// <summary><c>after-election: true</c>: no snapshot showed this topic while the controller quorum was in its initial epoch.</summary>
    public bool AfterElection { get; init; }

    internal static CheckForm Form { get; } = new(
        "topic-created",
        new MapShape(LabShapes.Topic, Key.Optional("after-election", TruthShape.Any)),
        node => new TopicCreated(node["topic"]!.Text) { AfterElection = LabShapes.Truth(node["after-election"]) });
}
