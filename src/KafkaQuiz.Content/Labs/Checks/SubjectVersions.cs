namespace KafkaQuiz.Content.Labs.Checks;

/// <summary><c>subject-versions: { subject, schemas-topic, at-least }</c>: the number of versions that are not deleted.</summary>
public sealed record SubjectVersions(string Topic, string Subject, NumberCondition Count) : Check
{
    internal static CheckForm Form { get; } = new(
        "subject-versions",
        LabShapes.Counting(Key.Required("subject", TextShape.Any), AvroFormat.TopicKey),
        node => new SubjectVersions(AvroFormat.ReadTopic(node), node["subject"]!.Text, LabShapes.NumberCondition(node)));
}
