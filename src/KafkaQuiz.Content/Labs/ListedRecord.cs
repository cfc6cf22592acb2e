using KafkaQuiz.Content.Labs.Steps;
using KafkaQuiz.Content.Yaml;

namespace KafkaQuiz.Content.Labs;

/// <summary>A record in the list of a <see cref="Produce"/>: a value, or <c>{ key, value, tombstone, partition, headers }</c>.</summary>
/// <param name="Key">Null for the step's key.</param>
/// <param name="Value">Null for the step's value.</param>
public sealed record ListedRecord(string? Key, string? Value)
{
    /// <summary>Null for the step's partition.</summary>
    public int? Partition { get; init; }

    /// <summary>Added to the step's headers; one of the same name replaces the step's.</summary>
    public IReadOnlyDictionary<string, string> Headers { get; init; } = new Dictionary<string, string>();

    /// <summary>Whether the record has a null value.</summary>
    public bool IsTombstone { get; init; }

    internal static Shape ListShape { get; } = new ListShape(
        AnyOfShape.ScalarOr(TextShape.OrEmpty, new MapShape(
            Shapes.Key.Optional("key", TextShape.OrEmpty),
            Shapes.Key.Optional("value", TextShape.OrEmpty),
            Shapes.Key.Optional("tombstone", TruthShape.Any),
            LabShapes.OptionalPartition,
            LabShapes.Headers)),
        min: 1,
        max: 1000);

    internal static ListedRecord Read(YamlNode node) => new(node["key"]?.Text, node is YamlScalar ? node.Text : node["value"]?.Text)
    {
        Partition = LabShapes.Int(node["partition"]),
        Headers = LabShapes.Texts(node["headers"]),
        IsTombstone = LabShapes.Truth(node["tombstone"]),
    };
}
