using System.Text.RegularExpressions;
using KafkaQuiz.Content.Faults;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Content.Lint;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Content.Yaml;

namespace KafkaQuiz.Content.Scenes;

/// <summary>Reads a file of <c>labs/scenes</c>.</summary>
internal static class SceneReader
{
    private static readonly WordShape idShape = new(
        "^(?=.{1,64}$)[a-z0-9]+(-[a-z0-9]+)*$",
        new("64자 이하의 이름(소문자와 숫자를 '-'로 이은 것)", "a name of up to 64 characters (lower-case letters and digits joined by '-')"));

    private static readonly WordShape nameShape = new(
        SceneAction.NamePattern, new("20자 이하의 이름(글자, 숫자, '-', '_')", "a name of up to 20 letters, digits, '-' and '_'"));

    private static readonly NumberShape brokerShape = NumberShape.Whole(1, SceneAction.Brokers);

    private static readonly Key[] actionKeys =
    [
        Key.Optional("run", TextShape.Any),
        Key.Optional("send", new MapShape(
            Key.Required("records", NumberShape.Whole(1, SceneAction.MaxRecords)),
            Key.Optional("key", nameShape))),
        Key.Optional("add-consumer", nameShape),
        Key.Optional("remove-consumer", nameShape),
        Key.Optional("stop-broker", brokerShape),
        Key.Optional("start-broker", brokerShape),
        Key.Optional("advance", LabShapes.Span),
    ];

    private static readonly MapShape topicShape = new(
        Key.Required("partitions", NumberShape.Whole(1, 12)),
        Key.Optional("config", new DictionaryShape("^[a-z0-9.]+$", new("설정 이름", "a config name"), TextShape.Any, 1, 16)));

    private static readonly MapShape choiceShape = new(
        Key.Required("text", LocalizedShape.Any),
        Key.Optional("right", TruthShape.Any),
        Key.Optional("output", TextShape.Any));

    private static readonly MapShape stepShape = ActionShape(
        Key.Required("say", LocalizedShape.Any),
        Key.Optional("parts", LevelReader.PartsShape),
        Key.Optional("check", CheckForms.Shape));

    /// <summary>The shape of the file.</summary>
    public static MapShape Shape { get; } = new(
        Key.Required("id", idShape),
        Key.Required("section", QuestionShapes.Section),
        Key.Required("title", LocalizedShape.Any),
        Key.Optional("level", LevelReader.Shape),
        Key.Required("story", LocalizedShape.Any),
        Key.Required("topic", topicShape),
        Key.Optional("setup", new ListShape(ActionShape(), 1, 12)),
        Key.Required("question", LocalizedShape.Any),
        Key.Required("choices", new ListShape(choiceShape, 2, 5)),
        Key.Required("steps", new ListShape(stepShape, 1, 8)),
        Key.Required("explanation", LocalizedShape.Any));

    /// <summary>The paths of the scenes below the content's root, in ordinal order.</summary>
    public static IReadOnlyList<string> Files(string root)
    {
        string folder = Path.Combine(root, "labs", "scenes");
        return Directory.Exists(folder) ? [.. Directory.EnumerateFiles(folder, "*.yaml").Order(StringComparer.Ordinal)] : [];
    }

    /// <returns>Null if the file has an error.</returns>
    public static PlaygroundScene? Read(string text, IReadOnlyCollection<string> sections, FaultList faults)
    {
        if (YamlFile.Read(text, faults) is not { } node) return null;
        Shape.Check(node, faults);
        if (faults.Errors > 0) return null;

        var section = node["section"]!;
        if (!sections.Contains(section.Text))
        {
            faults.Error(section, "unknown-section", $"course.yaml에 {section.Text}절이 없습니다.", $"course.yaml has no section {section.Text}.");
        }

        CheckChoices(node["choices"]!, faults);
        if (node["level"] is null) CheckOutputs(node, faults);
        else CheckLevelSteps(node["steps"]!, faults);

        var topic = node["topic"]!;
        var setup = (node["setup"]?.Items ?? []).Select(ReadAction);
        var scene = new PlaygroundScene(
            node["id"]!.Text,
            section.Text,
            ReadText(node["title"]!, faults),
            ReadText(node["story"]!, faults),
            new SceneSetup(Whole(topic["partitions"]!), LabShapes.Texts(topic["config"]), [.. setup]),
            ReadText(node["question"]!, faults),
            [.. node["choices"]!.Items.Select(choice => ReadChoice(choice, faults))],
            [.. node["steps"]!.Items.Select(step => ReadStep(step, faults))],
            ReadText(node["explanation"]!, faults))
        {
            Level = node["level"] is { } level ? LevelReader.Read(level, faults) : null,
        };
        return faults.Errors > 0 ? null : scene;
    }

    private static MapShape ActionShape(params Key[] otherKeys) =>
        new([.. otherKeys, .. actionKeys]) { ExactlyOne = [.. actionKeys.Select(key => key.Name)] };

    /// <summary>The output of a scene's last step is what proves its right choice.</summary>
    private static void CheckOutputs(YamlNode scene, FaultList faults)
    {
        foreach (var choice in scene["choices"]!.Items.Where(choice => choice["output"] is null))
            faults.Error(choice, "missing-key", "선택지에 output이 없습니다.", "The choice has no output.");

        var lastStep = scene["steps"]!.Items[^1];
        if (lastStep["run"] is null)
        {
            faults.Error(
                lastStep, "missing-key", "마지막 단계가 명령이 아닙니다.", "The last step is not a command.",
                new("질문의 답이 출력되는 run 단계로 끝내세요.", "End with a run step whose output answers the question."));
        }
    }

    /// <summary>A level shows a command, and only the grader can tell whether a typed one did its job.</summary>
    private static void CheckLevelSteps(YamlNode steps, FaultList faults)
    {
        if (steps.Items.All(step => step["parts"] is null))
            faults.Error(steps, "missing-key", "레벨에는 parts가 있는 단계가 필요합니다.", "A level needs a step with parts.");
        foreach (var step in steps.Items.Where(step => step["parts"] is not null && step["check"] is null))
            faults.Error(step, "missing-key", "parts가 있는 단계에는 check가 필요합니다.", "A step with parts needs a check.");
    }

    private static void CheckChoices(YamlNode choices, FaultList faults)
    {
        if (choices.Items.Count(choice => LabShapes.Truth(choice["right"])) != 1)
        {
            faults.Error(
                choices, "correct-count", "맞는 예측은 하나여야 합니다.", "Exactly one choice must be right.",
                new("선택지 하나에만 right: true를 쓰세요.", "Write right: true on one choice."));
        }

        foreach (var output in choices.Items.Select(choice => choice["output"]).OfType<YamlNode>())
        {
            try
            {
                _ = new Regex(output.Text, RegexOptions.CultureInvariant);
            }
            catch (RegexParseException error)
            {
                faults.Error(output, "bad-pattern", $"정규식이 올바르지 않습니다: {error.Message}", $"This is no regular expression: {error.Message}");
            }
        }
    }

    private static SceneChoice ReadChoice(YamlNode node, FaultList faults) =>
        new(ReadText(node["text"]!, faults), LabShapes.Truth(node["right"]), node["output"]?.Text ?? "");

    private static SceneStep ReadStep(YamlNode node, FaultList faults) => new(ReadText(node["say"]!, faults), ReadAction(node))
    {
        Parts = LevelReader.ReadParts(node, faults),
        Check = node["check"] is { } check ? CheckForms.Read(check) : null,
    };

    private static SceneAction ReadAction(YamlNode node)
    {
        var (key, value) = node.Entries.Single(entry => actionKeys.Any(action => action.Name == entry.Key.Text));
        return key.Text switch
        {
            "send" => new SceneAction.Send(Whole(value["records"]!), value["key"]?.Text),
            "add-consumer" => new SceneAction.AddConsumer(value.Text),
            "remove-consumer" => new SceneAction.RemoveConsumer(value.Text),
            "stop-broker" => new SceneAction.StopBroker(Whole(value)),
            "start-broker" => new SceneAction.StartBroker(Whole(value)),
            "advance" => new SceneAction.Advance(LabShapes.ReadSpan(value.Text)),
            _ => new SceneAction.Run(value.Text.Trim()),
        };
    }

    public static LocalizedText ReadText(YamlNode node, FaultList faults)
    {
        var text = ItemReader.Localized(node);
        TextLint.Check(node, text, faults);
        return text;
    }

    private static int Whole(YamlNode node) => (int)ItemReader.Number(node, 0);
}
