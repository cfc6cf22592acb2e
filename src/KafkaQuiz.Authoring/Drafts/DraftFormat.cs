using System.Globalization;
using System.Text.Json.Nodes;
using KafkaQuiz.Content.Questions.Own;
using static KafkaQuiz.Authoring.Drafts.Nodes;

namespace KafkaQuiz.Authoring.Drafts;

/// <summary>Binds a <see cref="LabDraft"/> to the parse tree of its YAML, in both directions.</summary>
internal static class DraftFormat
{
    private const string Edge = "edge";

    private static readonly string[] gradedLabKeys = ["cluster", "vars", "users", "setup"];
    private static readonly string[] gradedTaskKeys = ["id", "check", "mode", "hold", "after", "since", "until"];

    public static JsonObject? Parse(string yaml) => QuestionYaml.Parse(yaml, out _) as JsonObject;

    public static JsonObject Parse(LabDefinition lab) => JsonNode.Parse(lab.Canonical)!.AsObject();

    public static LabDraft Read(JsonObject lab) => new()
    {
        Title = ReadText(lab["title"]),
        Section = Scalar(lab["section"]),
        Minutes = ReadWhole(lab["minutes"]),
        Brokers = ReadWhole(Child(lab["cluster"], "brokers")),
        RunsWith = Scalar(lab["runs-with"]),
        Variables = [.. (lab["vars"] as JsonObject ?? []).Select(entry =>
            new DraftVariable(entry.Key, Scalar(Child(entry.Value, "name")), ReadWhole(Child(Child(entry.Value, "secret"), "word"))))],
        Users = [.. Maps(lab["users"]).Select(user =>
            new DraftUser($"{user["name"]}", $"{user["password"]}", Scalar(user["client-file"]) != "false"))],
        Page = ReadText(lab["page"]),
        Setup = [.. Maps(lab["setup"]).Select(step => new WrittenStep(step))],
        EarnsForOwnWork = Scalar(lab["marking"]) == MarkingForms.OwnWork,
        Answers = [.. Maps(lab["answers"]).Select(answer =>
            new DraftAnswer($"{answer["id"]}", $"{answer["kind"]}", ReadText(answer["ask"]) ?? LocalizedText.Same("")))],
        Tasks = [.. Maps(lab["tasks"]).Select(ReadTask)],
        Solution = [.. Maps(lab["solution"]).Select(step => new WrittenStep(step))],
        Starters = (Child(lab["program"], "starters") as JsonObject ?? []).ToDictionary(entry => entry.Key, entry => $"{entry.Value}"),
        Model = Scalar(Child(lab["program"], "model")),
        Fine = ReadIds(lab["fine"]),
        MustFail = ReadIds(lab["must-fail"]),
    };

    public static JsonObject Write(LabDraft lab) => Map(
        ("title", Write(lab.Title)),
        ("section", lab.Section),
        ("minutes", lab.Minutes),
        ("cluster", lab.Brokers is null ? null : Map(("brokers", lab.Brokers))),
        ("runs-with", lab.RunsWith),
        ("vars", lab.Variables.Count == 0 ? null : Map([.. lab.Variables.Select(variable => (variable.Name, (JsonNode?)Write(variable)))])),
        ("users", List(lab.Users, user =>
            Map(("name", user.Name), ("password", user.Password), ("client-file", user.HasClientFile ? null : (JsonNode)false)))),
        ("page", Write(lab.Page)),
        ("setup", List(lab.Setup, step => step.ToNode())),
        ("marking", lab.EarnsForOwnWork ? MarkingForms.OwnWork : null),
        ("answers", List(lab.Answers, answer => Map(("id", answer.Id), ("kind", answer.Kind), ("ask", Write(answer.Ask))))),
        ("tasks", List(lab.Tasks, Write)),
        ("solution", List(lab.Solution, step => step.ToNode())),
        ("program", Map(("starters", TextMap(lab.Starters)), ("model", lab.Model)) is { Count: > 0 } program ? program : null),
        ("fine", List(lab.Fine, id => id)),
        ("must-fail", List(lab.MustFail, id => id)));

    /// <summary>Equal for two labs that differ only in texts, hints, points and attempts.</summary>
    public static List<string?> DescribeGrading(LabDefinition lab)
    {
        var tree = Parse(lab);
        var parts = gradedLabKeys.Select(key => tree[key])
            .Concat(Maps(tree["tasks"]).SelectMany(task => gradedTaskKeys.Select(key => task[key])))
            .Concat(Maps(tree["answers"]).SelectMany(answer => answer.Where(entry => entry.Key != "ask").Select(entry => entry.Value)));
        return [.. parts.Select(part => part?.ToJsonString())];
    }

    private static DraftTask ReadTask(JsonObject task) => new($"{task["id"]}")
    {
        Points = ReadNumber(task["points"]),
        Ask = ReadText(task["ask"]),
        After = Scalar(task["after"]),
        StaysDone = Scalar(task["mode"]) == Edge,
        AnswersLater = Scalar(task["answers-later"]) == "true",
        ShowsRequirements = Scalar(task["shows-requirements"]) == "true",
        Check = WrittenCheck.Read(task["check"]),
        IndependentWhen = WrittenCheck.Read(Child(task["independent"], "when")),
        Hints = [.. Maps(task["hints"]).Select(hint =>
            new DraftHint(WrittenCheck.Read(hint["when"]), ReadText(hint["say"]) ?? LocalizedText.Same(""), ReadNumber(hint["share"])))],
    };

    private static JsonObject Write(DraftTask task) => Map(
        ("id", task.Id),
        ("points", task.Points),
        ("ask", Write(task.Ask)),
        ("after", task.After),
        ("mode", task.StaysDone ? Edge : null),
        ("answers-later", Flag(task.AnswersLater)),
        ("shows-requirements", Flag(task.ShowsRequirements)),
        ("check", task.Check?.ToNode()),
        ("independent", task.IndependentWhen is { } condition ? Map(("when", condition.ToNode())) : null),
        ("hints", List(task.Hints, hint => Map(("when", hint.When?.ToNode()), ("share", hint.Share), ("say", Write(hint.Say))))));

    private static JsonObject Write(DraftVariable variable) =>
        Map(("name", variable.Stem), ("secret", variable.SecretLength is { } length ? Map(("word", length)) : null));

    private static JsonNode? Write(LocalizedText? text) =>
        text is null ? null : text.IsSame ? (JsonNode)text.Ko : Map(("ko", text.Ko), ("en", text.En));

    private static LocalizedText? ReadText(JsonNode? node)
    {
        var (ko, en) = (Scalar(node) ?? Scalar(Child(node, "ko")), Scalar(Child(node, "en")));
        return (ko ?? en) is { } any ? new LocalizedText(ko ?? any, en ?? any) : null;
    }

    private static decimal? ReadNumber(JsonNode? node) =>
        decimal.TryParse(Scalar(node), CultureInfo.InvariantCulture, out decimal number) ? number : null;

    private static int? ReadWhole(JsonNode? node) => int.TryParse(Scalar(node), CultureInfo.InvariantCulture, out int whole) ? whole : null;

    private static List<string> ReadIds(JsonNode? list) => [.. (list as JsonArray ?? []).Select(id => $"{id}")];

    private static IEnumerable<JsonObject> Maps(JsonNode? list) => (list as JsonArray ?? []).OfType<JsonObject>();

    private static JsonArray? List<T>(IReadOnlyList<T> items, Func<T, JsonNode> write) =>
        items.Count == 0 ? null : new([.. items.Select(write)]);
}
