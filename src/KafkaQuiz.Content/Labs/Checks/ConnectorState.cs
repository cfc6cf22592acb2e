namespace KafkaQuiz.Content.Labs.Checks;

/// <summary><c>connector-state: { connector, status-topic, is, tasks, cause }</c>: what Kafka Connect last reported.</summary>
/// <param name="Topic">The workers' <c>status.storage.topic</c>.</param>
/// <param name="Connector">Its name.</param>
/// <param name="Is">Accepted states, in lower case. One failed task makes it <c>failed</c>; any other state is that of all tasks.</param>
public sealed record ConnectorState(string Topic, string Connector, IReadOnlyList<string> Is) : Check
{
    /// <summary>The state of a connector that was deleted, or never created.</summary>
    public const string Absent = "absent";

    /// <summary>The number of its tasks; null for any.</summary>
    public NumberCondition? Tasks { get; init; }

    /// <summary>Part of an exception's name or message in the trace of a failure; null for any.</summary>
    public string? Cause { get; init; }

    internal static CheckForm Form { get; } = new(
        "connector-state",
        new MapShape(
            Key.Required("connector", TextShape.Any),
            Key.Optional("status-topic", TextShape.Any),
            Key.Required("is", new OneOrManyShape(new EnumShape("running", "paused", "stopped", "failed", "unassigned", Absent), 6)),
            Key.Optional("tasks", LabShapes.NumberOrCondition),
            Key.Optional("cause", TextShape.Any)),
        node => new ConnectorState(node["status-topic"]?.Text ?? "connect-status", node["connector"]!.Text, LabShapes.Words(node["is"]))
        {
            Tasks = node["tasks"] is { } tasks ? LabShapes.NumberCondition(tasks) : null,
            Cause = node["cause"]?.Text,
        });
}
