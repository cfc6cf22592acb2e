using KafkaQuiz.Content.Questions;
using KafkaQuiz.Content.Yaml;

namespace KafkaQuiz.Content.Labs.Incidents;

/// <summary>
/// How the <c>service</c> and the <c>causes</c> of an incident are written, and how they are read once variables are filled in.
/// </summary>
internal static class IncidentForms
{
    public const int DefaultHistoryMinutes = 45;

    /// <summary>The step of an attempt that stands for the first correct attempt of the cause.</summary>
    private const string FixStep = "fix";

    private static readonly Shape commands = new OneOrManyShape(TextShape.Any, 20);
    private static readonly Shape settings = new DictionaryShape(@"^[a-z0-9.]+$", new("설정 이름", "a setting name"), TextShape.Any, 1, 16);
    private static readonly Shape perMinute = NumberShape.Template(1, 600);

    private static readonly MapShape application = new(
        Key.Required("name", QuestionShapes.Slug),
        Key.Required("role", new EnumShape("producer", "consumer", "tracer")),
        Key.Optional("instances", NumberShape.Template(1, 12)),
        Key.Optional("per-minute", perMinute),
        Key.Optional("processing-ms", NumberShape.Template(1, 60_000)),
        Key.Required("settings", settings))
    { ExactlyOne = ["per-minute", "processing-ms"] };

    private static readonly MapShape traffic = new(
        Key.Required("application", QuestionShapes.Slug),
        Key.Required("per-minute", perMinute),
        Key.Optional("hot-key", TextShape.Any),
        Key.Optional("hot-percent", NumberShape.Template(1, 100)),
        Key.Optional("large-every", NumberShape.Template(50, 10_000)),
        Key.Optional("large-bytes", NumberShape.Template(200, 20_000)));

    private static readonly MapShape timelineEvent = new(
        Key.Required("minutes-before", NumberShape.Template(1, 120)),
        Key.Optional("run", commands),
        Key.Optional("kill", new OneOrManyShape(LabShapes.Node, 5)),
        Key.Optional("traffic", traffic),
        Key.Optional("poison", QuestionShapes.Slug))
    { AtLeastOne = ["run", "kill", "traffic", "poison"] };

    private static readonly Shape right = new ListShape(
        new MapShape(Key.Required("name", QuestionShapes.Slug), Key.Required("does", commands)), 1, 20);

    private static readonly Shape wrong = new ListShape(
        new MapShape(
            Key.Required("name", QuestionShapes.Slug),
            Key.Required("does", commands),
            Key.Optional("diagnosis", new EnumShape("correct", "none", "wrong-cause", "wrong-evidence")),
            Key.Optional("watch-minutes", NumberShape.Whole(0, 100)),
            Key.Optional("healthy-minutes", NumberShape.Whole(1, 60)),
            ScoreRange.Key,
            Key.Required(
                "fails", new OneOrManyShape(new EnumShape(IncidentTasks.Recover, IncidentTasks.NoDamage, IncidentTasks.Diagnose), 3))),
        1,
        20);

    private static readonly MapShape evidence = new(
        Key.Optional("values", new OneOrManyShape(TextShape.Any, 5)),
        Key.Optional("fact", new EnumShape("poison-record", "under-min-isr", "idle-consumers", "down-nodes")))
    { ExactlyOne = ["values", "fact"] };

    private static readonly MapShape cause = new(
        Key.Required("cause", new EnumShape([.. IncidentCauses.All.Select(choice => choice.Value)])),
        Key.Required("timeline", new ListShape(timelineEvent, 1, 12)),
        Key.Required("evidence", evidence),
        Key.Required("happened", LocalizedShape.Any),
        Key.Required("signal", LocalizedShape.Any),
        Key.Required("remedy", LocalizedShape.Any),
        Key.Required("right", right),
        Key.Optional("wrong", wrong));

    private static readonly MapShape service = new(
        Key.Required("topic", TextShape.Any),
        Key.Required("setup", commands),
        Key.Required("applications", new ListShape(application, 2, 5)),
        Key.Optional("history-minutes", NumberShape.Whole(10, 120)),
        Key.Optional("max-delay-minutes", NumberShape.Whole(1, 60)),
        Key.Optional("hold-minutes", NumberShape.Whole(5, 60)),
        Key.Optional("ordered", TruthShape.Any),
        Key.Optional("idempotent", TruthShape.Any),
        Key.Optional("customers", NumberShape.Whole(1, 9_000)),
        Key.Optional("broker-per-minute", perMinute),
        Key.Optional("disk-bytes", NumberShape.Whole(100_000, 10_000_000)),
        Key.Optional("broker-settings", settings));

    /// <summary>The keys that an incident has in place of a standard lab's setup, tasks and attempts.</summary>
    public static Key[] Keys { get; } =
    [
        Key.Optional("guide", Incidents.IncidentGuide.Shape),
        IncidentScheme.Key,
        Key.Required("service", service),
        Key.Required("causes", new ListShape(cause, 2, 6)),
        Key.Optional("shared", new MapShape(Key.Optional("right", right), Key.Optional("wrong", wrong))),
    ];

    public static Incident Read(YamlNode lab, int causeIndex) =>
        new(ReadService(lab["service"]!), ReadCause(lab["causes"]!.Items[causeIndex], lab["shared"]))
        {
            Guide = Incidents.IncidentGuide.Read(lab["guide"]),
            Scheme = IncidentScheme.Read(lab),
        };

    private static IncidentService ReadService(YamlNode node) => new(
        node["topic"]!.Text,
        [.. node["applications"]!.Items.Select(ReadApplication)],
        LabShapes.Words(node["setup"]),
        Minutes(node["history-minutes"], DefaultHistoryMinutes),
        Minutes(node["max-delay-minutes"], 2),
        Minutes(node["hold-minutes"], 10))
    {
        BrokerSettings = LabShapes.Texts(node["broker-settings"]),
        IsOrdered = LabShapes.Truth(node["ordered"]),
        IsIdempotent = LabShapes.Truth(node["idempotent"]),
        Customers = LabShapes.Int(node["customers"]) ?? 300,
        BrokerCapacity = LabShapes.Int(node["broker-per-minute"]) ?? 0,
        DiskBytes = LabShapes.Long(node["disk-bytes"]) ?? 0,
    };

    private static IncidentApplication ReadApplication(YamlNode node) => new(
        node["name"]!.Text,
        node["role"]!.Text,
        LabShapes.Int(node["instances"]) ?? 1,
        LabShapes.Texts(node["settings"]),
        LabShapes.Int(node["per-minute"]) ?? 0,
        LabShapes.Int(node["processing-ms"]) ?? 0);

    private static IncidentCause ReadCause(YamlNode node, YamlNode? shared)
    {
        var fix = LabShapes.Words(node["right"]!.Items[0]["does"]);
        YamlNode?[] lists = [node["right"], shared?["right"], node["wrong"], shared?["wrong"]];
        return new IncidentCause(
            node["cause"]!.Text,
            [.. node["timeline"]!.Items.Select(ReadEvent).OrderByDescending(timed => timed.Before)],
            new IncidentEvidence(LabShapes.Words(node["evidence"]!["values"]), node["evidence"]!["fact"]?.Text),
            new IncidentReview(LabReader.Text(node["happened"]!), LabReader.Text(node["signal"]!), LabReader.Text(node["remedy"]!)))
        {
            Attempts = [.. lists.SelectMany(list => list?.Items ?? []).Select(attempt => ReadAttempt(attempt, fix))],
        };
    }

    private static IncidentAttempt ReadAttempt(YamlNode node, IReadOnlyList<string> fix) => new(
        node["name"]!.Text,
        [.. LabShapes.Words(node["does"]).SelectMany(step => step == FixStep ? fix : [step])],
        LabShapes.Words(node["fails"]))
    {
        Score = ScoreRange.Read(node),
        Diagnosis = ItemReader.Word(node["diagnosis"], AttemptDiagnosis.Correct),
        WatchTime = node["watch-minutes"] is { } watched ? Minutes(watched, 0) : null,
        HealthyTime = node["healthy-minutes"] is { } healthy ? Minutes(healthy, 0) : null,
    };

    private static IncidentEvent ReadEvent(YamlNode node) => new(
        Minutes(node["minutes-before"], 0),
        LabShapes.Words(node["run"]),
        LabShapes.Ints(node["kill"]),
        node["traffic"] is { } changed ? ReadTraffic(changed) : null,
        node["poison"]?.Text);

    private static IncidentTraffic ReadTraffic(YamlNode node) => new(
        node["application"]!.Text,
        LabShapes.Int(node["per-minute"]) ?? 0,
        node["hot-key"]?.Text ?? "",
        LabShapes.Int(node["hot-percent"]) ?? 0,
        LabShapes.Int(node["large-every"]) ?? 0,
        LabShapes.Int(node["large-bytes"]) ?? 0);

    private static TimeSpan Minutes(YamlNode? node, int fallback) => TimeSpan.FromMinutes(LabShapes.Int(node) ?? fallback);
}
