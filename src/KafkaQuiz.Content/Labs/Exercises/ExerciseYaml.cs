using System.Text.Json.Nodes;
using KafkaQuiz.Content.Labs.Programs;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Content.Yaml;

namespace KafkaQuiz.Content.Labs.Exercises;

/// <summary>Reads and writes <c>program.exercise</c>.</summary>
public static class ExerciseYaml
{
    /// <summary>The most results of one input.</summary>
    public const int MaxResults = 200;

    /// <summary>The most characters in the records of one input, and the most in its results.</summary>
    public const int MaxCharacters = 150_000;

    /// <summary>The most parts that can be free. Each word of a text is a part.</summary>
    public const int MaxParts = 5_000;

    private static readonly Key[] recordKeys =
        [Key.Optional("key", TextShape.OrEmpty), Key.Optional("value", TextShape.OrEmpty), LabShapes.Headers];

    private static readonly Key results = Key.Optional(
        "results",
        new ListShape(new MapShape([LabShapes.Topic, Key.Optional("partition", NumberShape.Whole(0, 11)), .. recordKeys]), 1, MaxResults));

    private static readonly MapShape input = new(
        Key.Optional("records", new ListShape(new MapShape([.. recordKeys, results]), 1, 50)), results);

    internal static MapShape CreateShape(Shape topic) => new(
        Key.Required("compare", new EnumShape("each", "last", "all")),
        Key.Optional("samples", TextShape.Any),
        Key.Optional("more-outputs", new ListShape(topic, 1, 5)),
        Key.Optional("any-group", TruthShape.Any),
        Key.Optional("any-start", TruthShape.Any),
        Key.Optional("text-keys", TruthShape.Any),
        Key.Optional("free", new ListShape(TextShape.Any, 1, MaxParts)),
        Key.Optional("varying", new ListShape(TextShape.Any, 1, MaxParts)),
        Key.Optional("observed", ClientTrait.Shape),
        Key.Optional("required", ClientTrait.Shape),
        Key.Optional("inputs", new ListShape(input, 1, 10)));

    /// <summary>The value of <c>inputs</c>.</summary>
    public static JsonArray Write(IEnumerable<ExerciseInput> inputs) => [.. inputs.Select(WriteInput)];

    /// <summary>Whether records are more than <see cref="MaxCharacters"/> long.</summary>
    public static bool AreTooLong(IEnumerable<ExerciseRecord> records) => records.Sum(record => record.Describe().Length) > MaxCharacters;

    internal static Exercise Read(YamlNode node) => new(
        ItemReader.Word(node["compare"], ResultComparison.Each), node["samples"]?.Text ?? "")
    {
        MoreOutputs = [.. (node["more-outputs"]?.Items ?? []).Select(ProgramScript.ReadTopic)],
        AcceptsAnyGroup = LabShapes.Truth(node["any-group"]),
        AcceptsAnyStart = LabShapes.Truth(node["any-start"]),
        HasTextKeys = LabShapes.Truth(node["text-keys"]),
        Free = LabShapes.Words(node["free"]),
        Varying = LabShapes.Words(node["varying"]),
        Observed = ReadTraits(node["observed"]),
        Required = ReadTraits(node["required"]),
        Inputs = [.. (node["inputs"]?.Items ?? []).Select(ReadInput)],
    };

    private static List<ClientTrait> ReadTraits(YamlNode? node) =>
        [.. LabShapes.Texts(node).Select(trait => new ClientTrait(trait.Key, trait.Value)).OrderBy(trait => trait.Rank)];

    private static ExerciseInput ReadInput(YamlNode node) =>
        new([.. (node["records"]?.Items ?? []).Select(item => new ExerciseCase(ReadRecord(item), ReadResults(item)))], ReadResults(node));

    private static List<ExerciseRecord> ReadResults(YamlNode node) => [.. (node["results"]?.Items ?? []).Select(ReadRecord)];

    private static ExerciseRecord ReadRecord(YamlNode node) => new(node["key"]?.Text, node["value"]?.Text)
    {
        Topic = node["topic"]?.Text,
        Partition = LabShapes.Int(node["partition"]),
        Headers = LabShapes.Texts(node["headers"]),
    };

    private static JsonObject WriteInput(ExerciseInput written)
    {
        var node = new JsonObject();
        if (written.Cases.Count > 0)
            node["records"] = new JsonArray([.. written.Cases.Select(entry => WithResults(WriteRecord(entry.Input), entry.Results))]);
        return WithResults(node, written.Results);
    }

    private static JsonObject WithResults(JsonObject node, IReadOnlyList<ExerciseRecord> records)
    {
        if (records.Count > 0) node["results"] = new JsonArray([.. records.Select(WriteRecord)]);
        return node;
    }

    private static JsonObject WriteRecord(ExerciseRecord record)
    {
        var node = new JsonObject();
        if (record.Topic is not null) node["topic"] = record.Topic;
        if (record.Partition is not null) node["partition"] = record.Partition;
        if (record.Key is not null) node["key"] = record.Key;
        if (record.Value is not null) node["value"] = record.Value;
        if (record.Headers.Count > 0)
            node["headers"] = new JsonObject(record.Headers.Select(header => KeyValuePair.Create(header.Key, (JsonNode?)header.Value)));
        return node;
    }
}
