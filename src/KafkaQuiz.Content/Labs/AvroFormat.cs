using System.Text.Json;
using System.Text.Json.Nodes;
using KafkaQuiz.Content.Faults;
using KafkaQuiz.Content.Labs.Checks;
using KafkaQuiz.Content.Yaml;

namespace KafkaQuiz.Content.Labs;

/// <summary>Which Avro values a <see cref="RecordCount"/> counts, and where their schemas come from.</summary>
public sealed record AvroFormat
{
    /// <summary>The topic in which schema registries keep their state by default.</summary>
    public const string DefaultSchemasTopic = "_schemas";

    /// <summary><c>avro-schema</c>: the writer's schema; null to look it up by the id in each value.</summary>
    public string? Schema { get; init; }

    /// <summary><c>schemas-topic</c>: the registry's topic.</summary>
    public string SchemasTopic { get; init; } = DefaultSchemasTopic;

    /// <summary><c>subject</c>: the subject under which the schema must be registered; null for any.</summary>
    public string? Subject { get; init; }

    /// <summary><c>schema-version</c>: the version that it must have there; null for any.</summary>
    public NumberCondition? Version { get; init; }

    /// <summary><c>schema-id</c>: null for any.</summary>
    public int? SchemaId { get; init; }

    /// <summary>Whether the registry's topic has to be read.</summary>
    public bool NeedsRegistry => Schema is null || Subject is not null || Version is not null;

    internal static Key SchemaKey { get; } = Key.Optional("avro-schema", new JsonTextShape());

    internal static Key IdKey { get; } = Key.Optional("schema-id", NumberShape.Template(0, int.MaxValue));

    internal static Key TopicKey { get; } = Key.Optional("schemas-topic", TextShape.Any);

    internal static Key[] Keys { get; } =
    [
        Key.Optional("avro", TruthShape.Any),
        SchemaKey,
        IdKey,
        TopicKey,
        Key.Optional("subject", TextShape.Any),
        Key.Optional("schema-version", LabShapes.NumberOrCondition),
    ];

    internal static string ReadTopic(YamlNode node) => node[TopicKey.Name]?.Text ?? DefaultSchemasTopic;

    internal static AvroFormat? Read(YamlNode node)
    {
        bool isAvro = LabShapes.OptionalTruth(node["avro"]) ?? Array.Exists(Keys, key => node[key.Name] is not null);
        if (!isAvro) return null;
        return new()
        {
            Schema = node[SchemaKey.Name]?.Text,
            SchemasTopic = ReadTopic(node),
            Subject = node["subject"]?.Text,
            Version = node["schema-version"] is { } version ? LabShapes.NumberCondition(version) : null,
            SchemaId = LabShapes.Int(node[IdKey.Name]),
        };
    }

    private sealed class JsonTextShape : Shape
    {
        public override LocalizedText Called => new("작은따옴표로 감싼 JSON", "JSON in single quotes");

        public override void Check(YamlNode node, FaultList faults)
        {
            if (node is not YamlScalar)
            {
                Wrong(node, faults);
                return;
            }

            try
            {
                JsonDocument.Parse(node.Text).Dispose();
            }
            catch (JsonException error)
            {
                faults.Error(node, "bad-form", $"스키마가 올바른 JSON이 아닙니다: {error.Message}", $"The schema is not JSON: {error.Message}");
            }
        }

        public override JsonObject Schema(SchemaDefinitions definitions) => new() { ["type"] = "string" };
    }
}
