using System.Text.Json.Nodes;
using KafkaQuiz.Content.Faults;
using KafkaQuiz.Content.Yaml;

namespace KafkaQuiz.Content.Labs;

/// <summary>The JSON Schema of a lab, with the description from <c>lab-help.yaml</c> on each key. Editors show them as help.</summary>
internal static class LabSchema
{
    private static readonly Dictionary<string, LocalizedText> descriptions = ReadDescriptions();

    public static JsonObject Create(Shape shape, Language language, bool isOwn, string root = "lab")
    {
        var schema = shape.RootSchema("KafkaQuiz lab", new SchemaDefinitions { IsRelaxed = isOwn });
        Describe(schema, root, language);
        foreach (var (name, definition) in schema["$defs"]!.AsObject())
            Describe(definition, name, language);
        return schema;
    }

    private static void Describe(JsonNode? node, string parent, Language language)
    {
        if (node is not JsonObject schema) return;
        foreach (var (key, property) in schema["properties"]?.AsObject() ?? [])
        {
            if ((descriptions.GetValueOrDefault($"{parent}/{key}") ?? descriptions.GetValueOrDefault(key)) is { } description)
                property!["description"] = language == Language.Ko ? description.Ko : description.En;
            Describe(property, key, language);
        }

        Describe(schema["items"], parent, language);
        Describe(schema["additionalProperties"], parent, language);
        foreach (var alternative in schema["anyOf"]?.AsArray() ?? [])
            Describe(alternative, parent, language);
    }

    private static Dictionary<string, LocalizedText> ReadDescriptions()
    {
        const string file = "lab-help.yaml";
        using var reader = new StreamReader(typeof(LabSchema).Assembly.GetManifestResourceStream(file)!);
        var faults = new FaultList(file);
        var help = YamlFile.Read(reader.ReadToEnd(), faults) ?? throw new InvalidOperationException(faults.All[0].In(Language.En));
        return help.Entries
            .SelectMany(entry => entry.Key.Text.Split(", ").Select(key => (key, LabReader.Text(entry.Value))))
            .ToDictionary(StringComparer.Ordinal);
    }
}
