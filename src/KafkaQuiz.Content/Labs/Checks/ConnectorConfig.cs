namespace KafkaQuiz.Content.Labs.Checks;

/// <summary><c>connector-config: { connector, config-topic, settings }</c>: the current settings of a connector.</summary>
/// <param name="Topic">The workers' <c>config.storage.topic</c>.</param>
/// <param name="Connector">Its name.</param>
/// <param name="Settings">In a name, <c>*</c> stands for one segment, such as the alias of a transform.</param>
public sealed record ConnectorConfig(string Topic, string Connector, IReadOnlyList<FieldCondition> Settings) : Check
{
    internal static CheckForm Form { get; } = new(
        "connector-config",
        new MapShape(
            Key.Required("connector", TextShape.Any),
            Key.Optional("config-topic", TextShape.Any),
            Key.Required("settings", FieldCondition.BySetting)),
        node => new ConnectorConfig(
            node["config-topic"]?.Text ?? "connect-configs", node["connector"]!.Text, FieldCondition.ReadAll(node["settings"])));
}
