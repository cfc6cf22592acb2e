namespace KafkaQuiz.Content.Labs.Checks;

/// <summary><c>subject-schema: { subject, schemas-topic, version, fields, defaults, compatible }</c>: a registered Avro schema.</summary>
public sealed record SubjectSchema(string Topic, string Subject) : Check
{
    /// <summary>Null for the latest.</summary>
    public int? Version { get; init; }

    /// <summary>Conditions on the types of its fields, such as <c>int</c> or <c>null|string</c>.</summary>
    public IReadOnlyList<FieldCondition> Fields { get; init; } = [];

    /// <summary>Conditions on the defaults of its fields.</summary>
    public IReadOnlyList<FieldCondition> Defaults { get; init; } = [];

    /// <summary>One of <see cref="SubjectCompatibility.Levels"/> that it must meet, whatever is configured; null for none.</summary>
    public string? Compatible { get; init; }

    /// <summary><c>avro-schema</c>: what it must be compatible with; null for the subject's earlier versions.</summary>
    public string? EarlierSchema { get; init; }

    internal static CheckForm Form { get; } = new(
        "subject-schema",
        new MapShape(
            Key.Required("subject", TextShape.Any),
            AvroFormat.TopicKey,
            Key.Optional("version", NumberShape.Template(1, int.MaxValue)),
            Key.Optional("fields", FieldCondition.ByPath),
            Key.Optional("defaults", FieldCondition.ByPath),
            Key.Optional("compatible", new EnumShape([.. SubjectCompatibility.Levels])),
            AvroFormat.SchemaKey)
        { AtLeastOne = ["fields", "defaults", "compatible"] },
        node => new SubjectSchema(AvroFormat.ReadTopic(node), node["subject"]!.Text)
        {
            Version = LabShapes.Int(node["version"]),
            Fields = FieldCondition.ReadAll(node["fields"]),
            Defaults = FieldCondition.ReadAll(node["defaults"]),
            Compatible = node["compatible"]?.Text ?? (node[AvroFormat.SchemaKey.Name] is null ? null : "backward"),
            EarlierSchema = node[AvroFormat.SchemaKey.Name]?.Text,
        });
}
