using KafkaQuiz.Content.Expressions;
using KafkaQuiz.Content.Faults;
using KafkaQuiz.Content.Labs.Incidents;
using KafkaQuiz.Content.Labs.Programs;
using KafkaQuiz.Content.Lint;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Content.Yaml;

namespace KafkaQuiz.Content.Labs;

/// <summary>Reads a lab: <c>lab.yaml</c> and the pages beside it.</summary>
internal static class LabReader
{
    /// <summary>Seeds that a lab is filled in with while it is read, so that a variable that breaks a check is found before a learner finds it.</summary>
    private const int TrialSeeds = 8;

    private const string RunsWithKey = "runs-with";

    private static readonly MapShape hint = new(
        Key.Optional("when", CheckForms.Shape),
        Key.Optional("share", MarkingForms.Share),
        Key.Required("say", LocalizedShape.Any),
        Key.Optional("clients", ClientHint.Shape),
        Key.Optional("dead-end", TruthShape.Any));

    private static readonly MapShape task = new(
        Key.Required("id", QuestionShapes.Slug),
        Key.Required("points", new NumberShape(0.5m, 20)),
        Key.Required("ask", LocalizedShape.Any),
        Key.Optional("command", TaskCommand.Shape),
        Key.Required("check", CheckForms.Shape),
        Key.Optional("hold", new WordShape("^[1-9][0-9]{0,2}s$", new("시간(3s)", "a time (3s)"))),
        Key.Optional("mode", new EnumShape("level", "edge", "each", "always")),
        Key.Optional("since", QuestionShapes.Slug),
        Key.Optional("until", QuestionShapes.Slug),
        Key.Optional("after", new OneOrManyShape(QuestionShapes.Slug, 8)),
        MarkingForms.Independent,
        MarkingForms.Credit,
        MarkingForms.Cap,
        Key.Optional("hints", new ListShape(hint, 1, 12)),
        Key.Optional("expects", LocalizedShape.Any),
        Key.Optional("shows", LocalizedShape.Any),
        Key.Optional("answers-later", TruthShape.Any),
        Key.Optional("shows-numbers", TruthShape.Any),
        Key.Optional("shows-requirements", TruthShape.Any),
        Key.Optional("objective", QuestionShapes.Slug));

    private static readonly Key only = Key.Optional("only", new EnumShape("practice"));

    private static readonly MapShape right = new(
        Key.Required("name", QuestionShapes.Slug),
        only,
        Key.Optional("early", TruthShape.Any),
        Key.Required("does", new ListShape(StepForms.Shape, 1, 100)));

    private static readonly MapShape wrong = new(
        Key.Required("name", QuestionShapes.Slug),
        only,
        Key.Required("does", new ListShape(StepForms.Shape, 1, 100)),
        ScoreRange.Key,
        Key.Required("fails", new OneOrManyShape(QuestionShapes.Slug, 12)));

    private static readonly Key[] attempts =
    [
        Key.Required("solution", new ListShape(StepForms.Shape, 1, 100)) with { Unless = RunsWithKey },
        Key.Optional("right", new ListShape(right, 1, 40)),
        Key.RequiredInCourse("wrong", new ListShape(wrong, 1, 40)) with { Unless = RunsWithKey },
    ];

    /// <summary>The shape of <c>lab.yaml</c>.</summary>
    public static MapShape Shape { get; } = new(
    [
        Key.Required("id", QuestionShapes.Slug),
        Key.Optional("kind", new EnumShape("program", "incident")),
        Key.Required("section", QuestionShapes.Section),
        Key.Required("title", LocalizedShape.Any),
        Key.Required("minutes", NumberShape.Whole(3, 120)),
        Key.Optional("difficulty", new EnumShape("introductory", "intermediate", "advanced")),
        Key.Optional("needs", new ListShape(QuestionShapes.Section, 1, 8)),
        Key.Required("cluster", new MapShape(
            Key.Required("brokers", NumberShape.Whole(0, 5)),
            Key.Optional("log-dirs", NumberShape.Whole(1, 4)),
            Key.Optional("release", new WordShape(@"^[1-9]\.[0-9]{1,2}-IV[0-9]$", new("메타데이터 버전(3.8-IV0)", "a metadata version (3.8-IV0)"))),
            Key.Optional("simple", TruthShape.Any),
            Key.Optional("catch-up", new WordShape("^[1-9][0-9]?s$", new("99초 이하의 시간(20s)", "a time of at most 99 seconds (20s)"))),
            Key.Optional("machine", TruthShape.Any),
            Key.Optional("servers", new ListShape(TextShape.Any, 1, 5)))),
        Key.Optional(RunsWithKey, LocalizedShape.Any),
        Key.RequiredInCourse("proves", new ListShape(LocalizedShape.Any, 1, 4)),
        Key.Optional("elsewhere", LocalizedShape.Any),
        Key.Optional("why-practice-only", LocalizedShape.Any),
        Key.Optional("vars", DrawsReader.Vars),
        Key.Optional("users", LabUser.Shape),
        Key.Optional("answers", new ListShape(AnswerForms.Shape, 1, 12)),
        Key.Optional("setup", new ListShape(StepForms.Shape, 1, 100)),
        Key.Optional("download", LabDownload.Shape),
        Key.Optional("program", ProgramScript.Shape),
        MarkingForms.Marking,
        Key.Required("tasks", new ListShape(task, 1, 12)),
        .. attempts,
        Key.Optional("must-fail", new ListShape(TextShape.Any, 1, 200)),
        Key.Optional("fine", new ListShape(TextShape.Any, 1, 200)),
    ]);

    /// <summary>What learners and graders meet of a lab, with its variables filled in.</summary>
    public static MapShape Lesson { get; } = new([.. Shape.Keys.Where(key => key.Name != "vars" && !attempts.Contains(key))]);

    /// <summary>The ways to do it, right and wrong, that the tests replay, with the variables filled in.</summary>
    public static MapShape Attempts { get; } = new(attempts);

    /// <summary>The lab, or null where it has an error.</summary>
    /// <param name="text">The file.</param>
    /// <param name="page">The lab's page; null where a file is missing.</param>
    /// <param name="sections">The sections of the course.</param>
    /// <param name="faults">Where faults go.</param>
    /// <param name="triesAttempts">Whether the variables are tried on its attempts, too. Learners never meet those.</param>
    public static LabDefinition? Read(string text, LocalizedText? page, IReadOnlyCollection<string> sections, FaultList faults, bool triesAttempts = true)
    {
        if (YamlFile.Read(text, faults) is not { } node)
            return null;
        (IncidentReader.IsIncident(node) ? IncidentReader.Shape : Shape).Check(node, faults);
        return faults.Errors > 0 ? null : Read(node, page, node, sections, faults, triesAttempts);
    }

    /// <summary>The same for a lab whose shape was checked. Errors in the page's placeholders are reported at <c>pagePlace</c>.</summary>
    public static LabDefinition? Read(
        YamlNode node, LocalizedText? page, YamlNode pagePlace, IReadOnlyCollection<string> sections, FaultList faults, bool triesAttempts)
    {
        if (page is null)
            faults.Error(node, "missing-page", "page.ko.md나 page.en.md가 없습니다.", "page.ko.md or page.en.md is missing.", new("lab.yaml 옆에 두 파일을 두세요.", "Put both next to lab.yaml."));
        foreach (var section in Words(node["needs"]).Prepend(node["section"]!).Where(section => !sections.Contains(section.Text)))
            faults.Error(section, "unknown-section", $"course.yaml에 {section.Text}절이 없습니다.", $"course.yaml has no section {section.Text}.");
        LabDownload.Check(node, faults);
        var draws = DrawsReader.Read(node["vars"], null, faults) ?? Draws.None;
        CheckTexts(node, draws, page, pagePlace, faults);
        if (IncidentReader.IsIncident(node))
            return faults.Errors > 0 ? null : ReadIncident(node, draws, page!, faults);
        if (faults.Errors == 0) SecretRules.Check(node, draws, page, faults);
        CheckTasks(node, faults);
        CheckRunsWith(node, faults);
        MarkingRules.CheckLab(node, faults);
        if (faults.Errors > 0)
            return null;
        node = MarkingForms.WithDefaultMarking(node);
        var lab = Make(node, draws, page!, CanonicalJson.Write(node));
        for (ulong seed = 0; seed < TrialSeeds && faults.Errors == 0; seed++)
            lab.TryFor(seed, faults, triesAttempts);
        return faults.Errors > 0 ? null : lab;
    }

    /// <summary>Reads a lab back from its canonical form, as kept with an evaluation.</summary>
    public static LabDefinition ReadArchived(string canonical, LocalizedText page)
    {
        var node = CanonicalJson.Read(canonical);
        return MakeAnyKind(node, page, CanonicalJson.Write(node));
    }

    /// <summary>A lab of the cache, which was checked when it was put there.</summary>
    public static LabDefinition ReadCached(CachedLab cached, LocalizedText page)
    {
        // Attempts are two thirds of a lab, and a server does not replay them.
        var node = CanonicalJson.Read(cached.Canonical, AuthoredLab.IsAttempt);
        return MakeAnyKind(node, page, cached.Canonical, cached.ContentHash);
    }

    private static Draws DrawsOf(YamlNode node) => DrawsReader.Read(node["vars"], null, new FaultList("archive")) ?? Draws.None;

    private static LabDefinition MakeAnyKind(YamlNode node, LocalizedText page, string canonical, string? hash = null) =>
        IncidentReader.IsIncident(node)
            ? MakeIncident(node, DrawsOf(node), page, canonical, hash)
            : Make(node, DrawsOf(node), page, canonical, hash);

    private static AuthoredIncident? ReadIncident(YamlNode node, Draws draws, LocalizedText page, FaultList faults)
    {
        var incident = MakeIncident(node, draws, page, CanonicalJson.Write(node), null);
        IncidentReader.Check(incident, node, faults);
        return faults.Errors > 0 ? null : incident;
    }

    private static AuthoredIncident MakeIncident(YamlNode node, Draws draws, LocalizedText page, string canonical, string? hash) =>
        new(node, draws, page)
        {
            Id = node["id"]!.Text,
            Kind = LabKind.Incident,
            Section = node["section"]!.Text,
            Title = Text(node["title"]!),
            Minutes = (int)ItemReader.Number(node["minutes"], 0),
            Difficulty = ReadDifficulty(node["difficulty"]),
            Needs = LabShapes.Words(node["needs"]),
            Cluster = new((int)ItemReader.Number(node["cluster"]!["brokers"], 1)),
            Proves = [.. node["proves"]!.Items.Select(Text)],
            Tasks = IncidentTasks.Outlines,
            Canonical = canonical,
            ContentHash = hash ?? Hash(canonical, page),
        };

    private static LabDifficulty? ReadDifficulty(YamlNode? node) => node is null ? null : ItemReader.Word(node, default(LabDifficulty));

    private static string Hash(string canonical, LocalizedText page) =>
        Content.ContentHash.Of(canonical, System.Text.Encoding.UTF8.GetBytes(page.Ko), System.Text.Encoding.UTF8.GetBytes(page.En));

    private static AuthoredLab Make(YamlNode node, Draws draws, LocalizedText page, string canonical, string? hash = null) => new(node, draws, page)
    {
        Id = node["id"]!.Text,
        Kind = ItemReader.Word(node["kind"], LabKind.Standard),
        Section = node["section"]!.Text,
        Title = Text(node["title"]!),
        Minutes = (int)ItemReader.Number(node["minutes"], 0),
        Difficulty = ReadDifficulty(node["difficulty"]),
        Needs = LabShapes.Words(node["needs"]),
        Cluster = new(
            (int)ItemReader.Number(node["cluster"]!["brokers"], 1), (int)ItemReader.Number(node["cluster"]!["log-dirs"], 1), LabShapes.Truth(node["cluster"]!["machine"]))
        {
            Release = node["cluster"]!["release"]?.Text,
            HasUsers = node["users"] is not null,
            IsSimple = LabShapes.Truth(node["cluster"]!["simple"]),
            CatchUpTime = node["cluster"]!["catch-up"] is { } catchUp ? LabShapes.ReadSpan(catchUp.Text) : TimeSpan.Zero,
        },
        RunsWith = node[RunsWithKey] is { } program ? Text(program) : null,
        // A lab that was kept before labs said what they prove has none.
        Proves = [.. (node["proves"]?.Items ?? []).Select(Text)],
        Elsewhere = node["elsewhere"] is { } elsewhere ? Text(elsewhere) : null,
        WhyPracticeOnly = node["why-practice-only"] is { } reason ? Text(reason) : null,
        EarnsForOwnWork = node[MarkingForms.Marking.Name]?.Text == MarkingForms.OwnWork,
        Tasks = [.. node["tasks"]!.Items.Select(item => new LabTaskOutline(item["id"]!.Text, ItemReader.Number(item["points"], 1)) { Objective = item["objective"]?.Text })],
        Canonical = canonical,
        ContentHash = hash ?? Hash(canonical, page),
    };

    /// <summary>A text of a lab whose variables are filled in.</summary>
    public static LocalizedText Text(YamlNode node) =>
        node is YamlScalar ? LocalizedText.Same(node.Text.TrimEnd('\n')) : new(node["ko"]!.Text.TrimEnd('\n'), node["en"]!.Text.TrimEnd('\n'));

    private static void CheckTexts(YamlNode node, Draws draws, LocalizedText? page, YamlNode pagePlace, FaultList faults)
    {
        var names = draws.Parameters.Select(parameter => parameter.Name).Concat(AuthoredLab.RecordMarks).ToHashSet(StringComparer.Ordinal);
        foreach (var text in faults.IsRelaxed ? [] : Localized(node))
            TextLint.Check(text, Text(text), faults);
        CheckMarks(node, node, names, faults);
        if (page is null)
            return;
        ExpressionReader.CheckMarks(pagePlace, page.Ko, names, faults);
        ExpressionReader.CheckMarks(pagePlace, page.En, names, faults);
    }

    private static IEnumerable<YamlNode> Localized(YamlNode node) =>
    [
        node["title"]!,
        .. node["proves"]!.Items,
        .. new[] { node["elsewhere"], node["why-practice-only"] }.OfType<YamlNode>(),
        .. (node["causes"]?.Items ?? []).SelectMany(cause => new[] { cause["happened"]!, cause["signal"]!, cause["remedy"]! }),
        .. (node["tasks"]?.Items ?? []).Concat(node["answers"]?.Items ?? []).Select(item => item["ask"]!),
        .. (node["answers"]?.Items ?? []).SelectMany(item => item["choices"]?.Items ?? []).Select(choice => choice["text"]).OfType<YamlNode>(),
        .. (node["tasks"]?.Items ?? []).SelectMany(item => item["hints"]?.Items ?? []).Select(item => item["say"]!),
        .. (node["tasks"]?.Items ?? []).SelectMany(item => new[] { item["expects"], item["shows"] }).OfType<YamlNode>(),
    ];

    private static void CheckMarks(YamlNode lab, YamlNode node, HashSet<string> names, FaultList faults)
    {
        if (node is YamlScalar)
            ExpressionReader.CheckMarks(node, node.Text, names, faults);
        foreach (var item in node.Items)
            CheckMarks(lab, item, names, faults);
        foreach (var entry in node.Entries.Where(entry => !AuthoredLab.IsVerbatim(lab, entry)))
            CheckMarks(lab, entry.Value, names, faults);
    }

    private static void CheckRunsWith(YamlNode node, FaultList faults)
    {
        if (node[RunsWithKey] is null) return;
        foreach (var (key, _) in node.Entries.Where(entry => AuthoredLab.IsAttempt(entry.Key.Text) || entry.Key.Text == "kind"))
        {
            faults.Error(
                key,
                "unknown-key",
                $"`runs-with`가 있는 실습에는 '{key.Text}' 키를 쓸 수 없습니다.",
                $"A lab with `runs-with` cannot have '{key.Text}'.",
                new("이 키를 지우고, 실제 프로그램으로 실습을 직접 풀어 보세요.", "Remove it, and do the lab yourself with the real program."));
        }
    }

    private static void CheckTasks(YamlNode node, FaultList faults)
    {
        var answers = new HashSet<string>(StringComparer.Ordinal);
        foreach (var item in (node["answers"]?.Items ?? []).Where(item => !answers.Add(item["id"]!.Text)))
            faults.Error(item["id"]!, "duplicate-id", $"'{item["id"]!.Text}' 답이 이미 있습니다.", $"There is already an answer '{item["id"]!.Text}'.");
        var ids = new HashSet<string>(StringComparer.Ordinal);
        foreach (var item in node["tasks"]!.Items)
        {
            foreach (var after in Words(item["after"]).Where(word => !ids.Contains(word.Text)))
                faults.Error(after, "unknown-task", $"'{after.Text}' 단계가 이 단계보다 앞에 없습니다.", $"No task '{after.Text}' comes before this one.", DidYouMean.Fix(after.Text, ids));
            if (!ids.Add(item["id"]!.Text))
                faults.Error(item["id"]!, "duplicate-id", $"'{item["id"]!.Text}' 단계가 이미 있습니다.", $"There is already a task '{item["id"]!.Text}'.");
        }

        ScoreRange.Check(node["wrong"], faults);
        var wrongAttempts = node["wrong"]?.Items ?? [];
        foreach (var fails in wrongAttempts.SelectMany(item => Words(item["fails"])).Where(word => !ids.Contains(word.Text)))
            faults.Error(fails, "unknown-task", $"'{fails.Text}' 단계가 없습니다.", $"There is no task '{fails.Text}'.", DidYouMean.Fix(fails.Text, ids));
        var names = new HashSet<string>(StringComparer.Ordinal);
        foreach (var name in (node["right"]?.Items ?? []).Concat(wrongAttempts).Select(item => item["name"]!).Where(name => !names.Add(name.Text)))
            faults.Error(name, "duplicate-id", $"'{name.Text}' 시도가 이미 있습니다.", $"There is already an attempt '{name.Text}'.");
        if (!faults.IsRelaxed && node[RunsWithKey] is null && wrongAttempts.Count < 3)
            faults.Warning(node["wrong"]!, "few-wrong-attempts", "잘못된 시도는 3개 이상이어야 합니다.", "There should be at least three wrong attempts.");
    }

    private static IEnumerable<YamlNode> Words(YamlNode? node) => node is null ? [] : node is YamlScalar ? [node] : node.Items;
}
