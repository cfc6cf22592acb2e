using KafkaQuiz.Content.Faults;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Content.Yaml;

namespace KafkaQuiz.Content.Figures;

/// <summary>Reads the YAML of a fenced block <c>figure</c>.</summary>
internal static class FigureReader
{
    private const int MostColumns = 5;
    private static readonly Shape text = TextShape.Any;

    private static readonly Dictionary<string, MapShape> pictures = new(StringComparer.Ordinal)
    {
        ["log"] = Figure("log", Key.Required("rows", new ListShape(
            new MapShape(
                Key.Required("name", text),
                Key.Optional("from", NumberShape.Whole(0, 1_000_000_000)),
                Key.Required("to", NumberShape.Whole(0, 1_000_000_000)),
                Key.Optional("gone", new OneOrManyShape(NumberShape.Whole(0, 1_000_000_000), 12)),
                Key.Optional("marks", new DictionaryShape("^[0-9]+$", new("오프셋", "an offset"), text, 1, 6))),
            1, 8))),
        ["boxes"] = Figure("boxes", Key.Required("boxes", new ListShape(
            new MapShape(
                Key.Required("name", text),
                Key.Optional("group", text),
                Key.Optional("down", TruthShape.Any),
                Key.Optional("items", new ListShape(
                    AnyOfShape.ScalarOr(text, new MapShape(Key.Optional("leader", text), Key.Optional("follower", text), Key.Optional("behind", text)) { ExactlyOne = ["leader", "follower", "behind"] }), 1, 12))),
            1, 9))),
        ["flow"] = Figure("flow",
            Key.Required("columns", new ListShape(new OneOrManyShape(text, 6), 2, MostColumns)),
            Key.Required("arrows", new ListShape(new ListShape(text, 2, 3), 1, 20))),
        ["bars"] = Figure("bars", Key.Optional("unit", text), Key.Required("bars", new DictionaryShape(@"\S", new("이름", "a name"), new NumberShape(0, 1e12m), 2, 10))),
    };

    private static readonly MapShape step = new(Key.Required("say", text), Key.Required("figure", new KindShape("type", pictures)));

    private static readonly KindShape shape = new("type", new Dictionary<string, MapShape>(pictures, StringComparer.Ordinal)
    {
        ["steps"] = Figure("steps", Key.Required("steps", new ListShape(step, 2, 8))),
    });

    /// <summary>The figure, or null with what is wrong in <paramref name="problem"/>.</summary>
    public static Figure? Read(string yaml, out LocalizedText? problem)
    {
        var faults = new FaultList("figure");
        var node = YamlFile.Read(yaml, faults);
        if (node is not null)
            shape.Check(node, faults);
        var figure = node is null || faults.Errors > 0 ? null : Make(node, faults);
        problem = faults.All.FirstOrDefault(fault => fault.Severity == FaultSeverity.Error) is not { } first
            ? null
            : new($"그림 {first.Place.Line}번째 줄: {first.Message.Ko}", $"Line {first.Place.Line} of the figure: {first.Message.En}");
        return problem is null ? figure : null;
    }

    private static MapShape Figure(string type, params Key[] keys) => new MapShape(Key.Required("type", new EnumShape(type)), Key.Required("alt", text)).And(keys);

    private static Figure Make(YamlNode node, FaultList faults)
    {
        string alt = node["alt"]!.Text.Trim();
        return node["type"]!.Text switch
        {
            "log" => new LogFigure(alt, [.. node["rows"]!.Items.Select(row => Row(row, faults))]),
            "boxes" => new BoxesFigure(alt, [.. node["boxes"]!.Items.Select(Box)]),
            "flow" => Flow(alt, node, faults),
            "steps" => new StepsFigure(alt, [.. node["steps"]!.Items.Select(item => new FigureStep(item["say"]!.Text.Trim(), Make(item["figure"]!, faults)))]),
            _ => new BarsFigure(alt, node["unit"]?.Text ?? "", [.. node["bars"]!.Entries.Select(bar => (bar.Key.Text, ItemReader.Number(bar.Value, 0)))]),
        };
    }

    private static LogRow Row(YamlNode node, FaultList faults)
    {
        int from = (int)ItemReader.Number(node["from"], 0);
        int to = (int)ItemReader.Number(node["to"], 0);
        if (to < from || to - from > 11)
            faults.Error(node["to"]!, "out-of-range", "`from`부터 `to`까지 레코드는 1–12개여야 합니다.", "There must be 1 to 12 records from `from` to `to`.");
        var marks = (node["marks"]?.Entries ?? []).Select(mark => (Offset: int.Parse(mark.Key.Text, System.Globalization.CultureInfo.InvariantCulture), Label: mark.Value.Text)).ToList();
        foreach (var (offset, _) in marks.Where(mark => mark.Offset < from || mark.Offset > to + 1))
            faults.Error(node["marks"]!, "out-of-range", $"그림에 없는 오프셋입니다: {offset}", $"Offset {offset} is not drawn.");
        return new(node["name"]!.Text, from, to, LabShapes.Ints(node["gone"]), marks);
    }

    private static FigureBox Box(YamlNode node) => new(node["name"]!.Text, LabShapes.Truth(node["down"]), [.. (node["items"]?.Items ?? []).Select(Item)])
    {
        Group = node["group"]?.Text ?? "",
    };

    private static BoxItem Item(YamlNode node) => node is YamlScalar
        ? new(node.Text, ItemRole.Plain)
        : new(node.Entries[0].Value.Text, ItemReader.Word(node.Entries[0].Key, ItemRole.Plain));

    private static FlowFigure Flow(string alt, YamlNode node, FaultList faults)
    {
        var columns = node["columns"]!.Items.Select(LabShapes.Words).ToList();
        var names = columns.SelectMany(column => column).ToHashSet(StringComparer.Ordinal);
        foreach (var end in node["arrows"]!.Items.SelectMany(arrow => arrow.Items.Take(2)).Where(end => !names.Contains(end.Text)))
            faults.Error(end, "unknown-item", $"`columns`에 없는 이름입니다: '{end.Text}'", $"'{end.Text}' is not in `columns`.", DidYouMean.Fix(end.Text, names));
        return new(alt, columns, [.. node["arrows"]!.Items.Select(arrow => new FlowArrow(arrow.Items[0].Text, arrow.Items[1].Text, arrow.Items.Count > 2 ? arrow.Items[2].Text : ""))]);
    }
}
