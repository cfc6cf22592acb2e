using KafkaQuiz.Content.Questions;

namespace KafkaQuiz.Content.Labs.Checks;

/// <summary><c>topic-config: { topic, key, equals, source }</c>: the value in force, and where it comes from.</summary>
/// <param name="Key">For example <c>min.insync.replicas</c>.</param>
/// <param name="Value">What the value must be, or null for any.</param>
/// <param name="Source">Where it must come from, or null for anywhere.</param>
public sealed record TopicConfig(string Topic, string Key, TextCondition? Value, ConfigSource? Source) : Check
{
    /// <summary><c>at-least</c> and <c>at-most</c>: the bounds of a number; null for none.</summary>
    public NumberCondition? Range { get; init; }

    internal static CheckForm Form { get; } = new(
        "topic-config",
        new MapShape(
            [
                LabShapes.Topic,
                LabShapes.ConfigKey,
                Shapes.Key.Optional("source", LabShapes.ConfigSources),
                .. LabShapes.TextKeys,
                .. LabShapes.RangeKeys,
            ])
        { AtLeastOne = ["equals", "one-of", "contains", "not", "at-least", "at-most", "source"] },
        node => new TopicConfig(
            node["topic"]!.Text,
            node["key"]!.Text,
            LabShapes.TextCondition(node),
            node["source"] is { } source ? ItemReader.Word(source, ConfigSource.Topic) : null)
        { Range = LabShapes.OptionalRange(node) });
}
