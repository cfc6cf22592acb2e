using KafkaQuiz.Content.Faults;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Content.Yaml;

namespace KafkaQuiz.Content.Scenes;

/// <summary>Reads the keys that only a level has: <c>level</c>, and the <c>parts</c> of a step's command.</summary>
internal static class LevelReader
{
    private static readonly ListShape recordsShape = new(TextShape.Any, 1, Sketch.MaxRecords);

    private static readonly MapShape rowShape = new(
        Key.Optional("role", new EnumShape("leader", "copy", "stopped")),
        Key.Optional("records", recordsShape));

    private static readonly MapShape consumerShape = new(Key.Optional("group", TextShape.Any), Key.Required("records", recordsShape));

    private static readonly MapShape partShape = new(
        Key.Required("text", TextShape.Any),
        Key.Required("means", LocalizedShape.Any),
        Key.Optional("typed", TruthShape.Any));

    public static MapShape Shape { get; } = new(
        Key.Required("number", NumberShape.Whole(1, 20)),
        Key.Required("word", LocalizedShape.Any),
        Key.Required("means", LocalizedShape.Any),
        Key.Required("shows", new EnumShape("records", "groups", "keys", "partitions", "brokers")),
        Key.Required("goal", new MapShape(
            Key.Required("say", LocalizedShape.Any),
            Key.Optional("sends", TextShape.Any),
            Key.Required("rows", new ListShape(rowShape, 1, SceneAction.Brokers)),
            Key.Optional("consumers", new ListShape(consumerShape, 1, 3)))));

    public static ListShape PartsShape { get; } = new(partShape, 1, 8);

    public static SceneLevel Read(YamlNode node, FaultList faults)
    {
        var goal = node["goal"]!;
        var shows = ItemReader.Word(node["shows"], SketchDetail.Records);
        int firstNumber = shows == SketchDetail.Brokers ? 1 : 0;
        var rows = goal["rows"]!.Items.Select((row, index) =>
            new SketchRow(firstNumber + index, ItemReader.Word(row["role"], SketchRole.None), ReadRecords(row["records"])));
        var consumers = (goal["consumers"]?.Items ?? []).Select(consumer =>
            new SketchConsumer(consumer["group"]?.Text, new Dictionary<int, long>(), ReadRecords(consumer["records"])));
        return new(
            (int)ItemReader.Number(node["number"], 1),
            SceneReader.ReadText(node["word"]!, faults),
            SceneReader.ReadText(node["means"]!, faults),
            shows,
            SceneReader.ReadText(goal["say"]!, faults),
            new Sketch([.. rows], [.. consumers], goal["sends"] is { } sends ? ReadRecord(sends, 0) : null));
    }

    /// <summary>The parts of a step's command, which must add up to it.</summary>
    public static List<CommandPart> ReadParts(YamlNode step, FaultList faults)
    {
        if (step["parts"] is not { } node) return [];
        List<CommandPart> parts =
        [
            .. node.Items.Select(part =>
                new CommandPart(part["text"]!.Text, SceneReader.ReadText(part["means"]!, faults), LabShapes.Truth(part["typed"]))),
        ];
        if (string.Join(' ', parts.Select(part => part.Text)) != step["run"]?.Text.Trim())
        {
            faults.Error(
                node, "bad-form", "parts를 공백으로 이은 글이 run의 명령과 다릅니다.", "The parts, joined by spaces, differ from the command in run.");
        }

        return parts;
    }

    private static List<SketchRecord> ReadRecords(YamlNode? node) => [.. (node?.Items ?? []).Select(ReadRecord)];

    private static SketchRecord ReadRecord(YamlNode node, int offset) =>
        node.Text.Split(':', 2) is [var key, var value] ? new(offset, key, value) : new(offset, null, node.Text);
}
