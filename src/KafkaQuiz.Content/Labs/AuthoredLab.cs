using System.Globalization;
using KafkaQuiz.Content.Expressions;
using KafkaQuiz.Content.Faults;
using KafkaQuiz.Content.Labs.Exercises;
using KafkaQuiz.Content.Labs.Programs;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Content.Yaml;

namespace KafkaQuiz.Content.Labs;

/// <summary>A lab that keeps its file as read and reads it again for each learner, once the variables are filled in everywhere.</summary>
internal sealed record AuthoredLab(YamlNode Node, Draws Draws, LocalizedText Page) : LabDefinition
{
    /// <summary>Marks that each record of a <c>produce</c> fills in by itself; a variable of the same name comes first.</summary>
    internal static readonly IReadOnlyList<string> RecordMarks = ["i", "piece", "amount"];

    private readonly HashSet<string> secrets = Draws.Parameters.Where(parameter => parameter.IsSecret).Select(parameter => parameter.Name).ToHashSet(StringComparer.Ordinal);
    private readonly Lazy<HashSet<string>> told = new(() => Told(Node, Page));
    private readonly YamlMap lesson = Part(Node, ofAttempts: false);
    private readonly YamlMap attempts = Part(Node, ofAttempts: true);
    private bool? isPracticeOnly;
    private bool? isLooserElsewhere;

    public override LocalizedText PageTemplate => Page;

    /// <summary>It is a session's copy, with <see cref="Rules.AttachedRules"/>.</summary>
    public bool HasAttachedRules { get; init; }

    public override bool IsPracticeOnly =>
        HasAttachedRules || (isPracticeOnly ??= Kind != LabKind.Standard || OwnClusterRules.FindObstacle(this) is not null);

    public override bool IsLooserElsewhere =>
        !IsPracticeOnly && (isLooserElsewhere ??= For(0).Tasks.Any(task => task.Check.IsLooserElsewhere));

    private bool IsOwn => OwnLab.IsOwn(Id);

    public override Lab For(ulong seed) => For(seed, seed);

    public override Lab ForElsewhere(ulong seed) => For(seed, Draws.HasSecrets ? Random.Seed.From("elsewhere", seed.ToString(CultureInfo.InvariantCulture)) : seed);

    public override ulong OpenSeed(ulong seed) => Draws.OpenSeed(seed);

    /// <summary>The lab of a seed, or null with faults where a variable breaks it.</summary>
    /// <param name="faults">Where faults go.</param>
    /// <param name="withAttempts">Whether its attempts are read, too; else what breaks them is found by who looks at them.</param>
    public Lab? TryFor(ulong seed, FaultList faults, bool withAttempts) => TryFor(seed, seed, faults, withAttempts);

    /// <summary>The setup of a seed as canonical JSON; empty if there is none.</summary>
    public string WriteSetup(ulong seed) =>
        Node["setup"] is { } setup ? CanonicalJson.Write(Fill(setup, Values(Draws.Draw(seed, Id)))) : "";

    private Lab For(ulong seed, ulong secretSeed)
    {
        var faults = new FaultList(Id) { IsRelaxed = IsOwn };
        return TryFor(seed, secretSeed, faults, withAttempts: false) ?? throw Broken(seed, faults);
    }

    private InvalidOperationException Broken(ulong seed, FaultList faults) => new($"Lab {Id} breaks under seed {seed}: {faults.All[0].In(Language.En)}");

    private Lab? TryFor(ulong seed, ulong secretSeed, FaultList faults, bool withAttempts)
    {
        try
        {
            var drawn = Draws.Draw(secretSeed, OpenSeed(seed), Id);
            if (IsOwn && !OwnLabLimits.CheckValues(drawn, Node, faults)) return null;
            var values = Values(drawn);
            var node = Fill(lesson, values);
            LabReader.Lesson.Check(node, faults);
            if (faults.Errors > 0) return null;
            var lab = Read(node, seed, drawn, Page.Select(side => Template.Fill(side, values, raw: true)), new(() => ReadAttempts(seed, values)));
            TaskRules.Check(lab, node, faults);
            StepRules.CheckSetup(lab, node["setup"], faults);
            ProgramScriptRules.Check(lab, node, faults);
            UserRules.Check(lab, node, faults);
            if (IsOwn) OwnLabLimits.CheckLesson(lab, node, faults);
            if (withAttempts && faults.Errors == 0) TryAttempts(values, lab, faults);
            return faults.Errors > 0 ? null : lab;
        }
        catch (ExpressionException fault)
        {
            faults.Add(FaultSeverity.Error, Node.Line, Node.Column, "draw-fails", fault.Problem);
            return null;
        }
    }

    private void TryAttempts(Dictionary<string, Value> values, Lab lab, FaultList faults)
    {
        // An instructor's programming lab has none, nor has a lab with `runs-with`.
        if (attempts.Entries.Count == 0) return;
        var node = Fill(attempts, values);
        LabReader.Attempts.Check(node, faults);
        if (faults.Errors > 0) return;
        var read = Read(node);
        TaskRules.CheckAttempts(lab, read, node, faults);
        ProgramScriptRules.CheckAttempts(lab, read, node, faults);

        var others = (node["right"]?.Items ?? []).Concat(node["wrong"]?.Items ?? []).Select(attempt => attempt["does"]!);
        var otherSteps = read.Right.Select(attempt => attempt.Does).Concat(read.Wrong.Select(attempt => attempt.Does));
        foreach (var (steps, place) in otherSteps.Zip(others).Prepend((read.Solution, node["solution"]!)))
        {
            StepRules.Check(lab, steps, place, faults);
            if (IsOwn) OwnLabLimits.CheckSteps(steps, place, faults);
        }
    }

    private LabAttempts ReadAttempts(ulong seed, Dictionary<string, Value> values)
    {
        if (attempts.Entries.Count == 0) return new([], [], []);
        var faults = new FaultList(Id) { IsRelaxed = IsOwn };
        var node = Fill(attempts, values);
        LabReader.Attempts.Check(node, faults);
        return faults.Errors > 0 ? throw Broken(seed, faults) : Read(node);
    }

    private static LabAttempts Read(YamlNode node) => new(
        Steps(node["solution"]),
        [.. (node["right"]?.Items ?? []).Select(item => new RightAttempt(item["name"]!.Text, Steps(item["does"]))
        {
            OnlyPractice = item["only"] is not null,
            IsEarly = LabShapes.Truth(item["early"]),
        })],
        [.. (node["wrong"]?.Items ?? []).Select(item => new WrongAttempt(item["name"]!.Text, Steps(item["does"]), LabShapes.Words(item["fails"]))
        {
            OnlyPractice = item["only"] is not null,
            Score = ScoreRange.Read(item),
        })]);

    /// <summary>
    /// A learner's lab as a collector on their own machine needs it: what to look at, and what the setup writes there. What they are to find out is sealed.
    /// </summary>
    public override string Collecting(Lab lab)
    {
        var node = Fill(lesson, Values(lab.Vars.ToDictionary(value => value.Key, value => ValueOf(value.Value), StringComparer.Ordinal)));
        return CanonicalJson.Write(new YamlMap(
            [.. node.Entries.Where(entry => entry.Key.Text is "cluster" or "setup" or "tasks" or "answers")
                .Select(entry => new YamlEntry(entry.Key, entry.Key.Text == "tasks" ? Seal(entry.Value, isText: false) : entry.Value))], 0, 0));
    }

    /// <summary>A learner's tasks, with checks that look at other topics and groups.</summary>
    /// <param name="lab">Made from this definition.</param>
    /// <param name="names">The name to look at, by the name in the lab.</param>
    public IReadOnlyList<LabTask> ReadTasksWithNames(Lab lab, IReadOnlyDictionary<string, string> names)
    {
        var values = Values(lab.Vars.ToDictionary(value => value.Key, value => ValueOf(value.Value), StringComparer.Ordinal));
        var tasks = Rename(Fill(lesson["tasks"]!, values), isName: false);
        return [.. tasks.Items.Select(item => MarkingForms.AddScheme(Task(item, lab.Setup), item, lab.Setup))];

        YamlNode Rename(YamlNode node, bool isName) => node switch
        {
            YamlScalar when isName && names.TryGetValue(node.Text, out string? name) => new YamlScalar(name, true, node.Line, node.Column),
            YamlScalar => node,
            YamlList => new YamlList([.. node.Items.Select(item => Rename(item, isName))], node.Line, node.Column),
            _ => new YamlMap(
                [.. node.Entries.Select(entry => entry with { Value = Rename(entry.Value, entry.Key.Text is "topic" or "results" or "group") })],
                node.Line,
                node.Column),
        };
    }

    public override Lab ReadCollecting(string collecting) =>
        Read(CanonicalJson.Read(collecting), 0, new Dictionary<string, Value>(), Page, new(new LabAttempts([], [], [])));

    // A number is only compared where the evidence is graded; a text must be found in records.
    private static YamlNode Seal(YamlNode node, bool isText) => node switch
    {
        YamlScalar { IsSecret: true } scalar => new YamlScalar(isText || scalar.Type != ScalarType.Number ? SealedText.Of(scalar.Text) : "0", isText, 0, 0),
        YamlScalar => node,
        YamlList list => new YamlList([.. list.Items.Select(item => Seal(item, isText))], 0, 0),
        _ => new YamlMap([.. node.Entries.Select(entry => new YamlEntry(entry.Key, Seal(entry.Value, isText || entry.Key.Text is "key" or "value" or "json" or "key-json" or "headers")))], 0, 0),
    };

    /// <summary>A variable as it was drawn: numbers are printed without grouping.</summary>
    private static Value ValueOf(string text) => new YamlScalar(text, false, 0, 0).TryNumber(out decimal number) ? new Value.Number(number) : new Value.Text(text);

    private static Dictionary<string, Value> Values(IReadOnlyDictionary<string, Value> drawn)
    {
        var values = RecordMarks.ToDictionary(mark => mark, mark => (Value)new Value.Text("{" + mark + "}"), StringComparer.Ordinal);
        foreach (var (name, value) in drawn) values[name] = value;
        return values;
    }

    private Lab Read(YamlNode node, ulong seed, IReadOnlyDictionary<string, Value> drawn, LocalizedText page, Lazy<LabAttempts> given)
    {
        var setup = Steps(node["setup"]);
        var program = node["program"] is { } script ? ProgramScript.Read(script) : null;
        if (program?.Exercise is not null)
        {
            var contract = ExerciseContract.Write(program);
            page = new($"{page.Ko}\n\n{contract.Ko}", $"{page.En}\n\n{contract.En}");
        }

        return new(
            this,
            seed,
            drawn.ToDictionary(value => value.Key, value => value.Value.ToString(), StringComparer.Ordinal),
            page,
            setup,
            [.. node["tasks"]!.Items.Select(item =>
                ExerciseTasks.Complete(MarkingForms.AddScheme(Task(item, setup), item, setup), program?.Exercise))],
            new LateList<LabStep>(() => given.Value.Solution),
            new LateList<WrongAttempt>(() => given.Value.Wrong))
        {
            OpenVars = drawn.Where(value => !secrets.Contains(value.Key) && told.Value.Contains(value.Key)).ToDictionary(value => value.Key, value => value.Value.ToString(), StringComparer.Ordinal),
            Program = program,
            Users = LabUser.ReadAll(node["users"]),
            Download = node["download"] is { } download ? LabDownload.Read(download) : null,
            Right = new LateList<RightAttempt>(() => given.Value.Right),
            Servers = LabShapes.Words(node["cluster"]!["servers"]),
            Answers = [.. (node["answers"]?.Items ?? []).Select(AnswerForms.Read)],
        };
    }

    private static LabTask Task(YamlNode node, IReadOnlyList<LabStep> setup) => new(
        node["id"]!.Text,
        ItemReader.Number(node["points"], 1),
        LabReader.Text(node["ask"]!),
        CheckForms.Read(node["check"]!).After(setup),
        node["hold"] is { Text: [.. var seconds, 's'] } ? TimeSpan.FromSeconds(int.Parse(seconds, CultureInfo.InvariantCulture)) : TimeSpan.Zero,
        ItemReader.Word(node["mode"], TaskMode.Level),
        LabShapes.Words(node["after"]),
        [.. (node["hints"]?.Items ?? []).Select(item => ReadHint(item, setup))])
    {
        Since = node["since"]?.Text,
        Until = node["until"]?.Text,
        Commands = TaskCommand.ReadAll(node["command"]),
        Expects = node["expects"] is { } expects ? LabReader.Text(expects) : null,
        Shows = node["shows"] is { } shows ? LabReader.Text(shows) : null,
        AnswersLater = LabShapes.Truth(node["answers-later"]),
        ShowsNumbers = LabShapes.Truth(node["shows-numbers"]),
        ShowsRequirements = LabShapes.Truth(node["shows-requirements"]),
    };

    private static LabHint ReadHint(YamlNode node, IReadOnlyList<LabStep> setup) =>
        new(node["when"] is { } when ? CheckForms.Read(when).After(setup) : null, LabReader.Text(node["say"]!))
        {
            Clients = ClientHint.ReadAll(node["clients"]),
            IsDeadEnd = LabShapes.Truth(node["dead-end"]),
        };

    private static IReadOnlyList<LabStep> Steps(YamlNode? node) => [.. (node?.Items ?? []).Select(StepForms.Read)];

    /// <summary>A lab's file without its variables, which are drawn from it by themselves: either its attempts or all the rest.</summary>
    private static YamlMap Part(YamlNode node, bool ofAttempts) => new(
        [.. node.Entries.Where(entry => entry.Key.Text != "vars" && IsAttempt(entry.Key.Text) == ofAttempts)], node.Line, node.Column);

    /// <summary>Whether a key of a lab holds its attempts.</summary>
    internal static bool IsAttempt(string key) => key is "solution" or "right" or "wrong";

    /// <summary>Whether an entry is taken as written, without variables, so that a schema or a program can be pasted in.</summary>
    internal static bool IsVerbatim(YamlNode lab, YamlEntry entry) =>
        entry.Key.Text == AvroFormat.SchemaKey.Name || ProgramScript.IsVerbatim(lab, entry);

    // A scalar with a mark becomes what it stands for once filled in: "{poison}" a number, "{topic}" a text.
    private YamlNode Fill(YamlNode node, IReadOnlyDictionary<string, Value> values)
    {
        switch (node)
        {
            case YamlScalar scalar:
                return scalar.Text.Contains('{', StringComparison.Ordinal)
                    ? new YamlScalar(Template.Fill(scalar.Text, values, raw: true), false, scalar.Line, scalar.Column) { IsSecret = HoldsSecret(scalar.Text) }
                    : scalar;
            case YamlList list:
                var items = new List<YamlNode>(list.Items.Count);
                foreach (var item in list.Items) items.Add(Fill(item, values));
                return new YamlList(items, list.Line, list.Column);
            default:
                var entries = new List<YamlEntry>(node.Entries.Count);
                foreach (var entry in node.Entries)
                {
                    var value = IsVerbatim(Node, entry) ? entry.Value : Fill(entry.Value, values);
                    entries.Add(value == entry.Value ? entry : new(entry.Key, value));
                }
                return new YamlMap(entries, node.Line, node.Column);
        }
    }

    private bool HoldsSecret(string text) => secrets.Count > 0 && Template.Marks(text).Any(mark => mark.Names.Any(secrets.Contains));

    /// <summary>Names, and variables that the learner can read in the page, a task or a question: these are no answers.</summary>
    private static HashSet<string> Told(YamlNode node, LocalizedText page)
    {
        string[] texts = [page.Ko, page.En, .. node["tasks"]!.Items.Concat(node["answers"]?.Items ?? []).SelectMany(item => Sides(item["ask"]!))];
        return texts.SelectMany(Template.Marks).Where(mark => mark.Names.Count == 1 && mark.Names.Contains(mark.Source.Trim())).Select(mark => mark.Source.Trim())
            .Concat((node["vars"]?.Entries ?? []).Where(entry => entry.Value["name"] is not null).Select(entry => entry.Key.Text)).ToHashSet(StringComparer.Ordinal);
    }

    private static IEnumerable<string> Sides(YamlNode text) => text is YamlScalar ? [text.Text] : [text["ko"]!.Text, text["en"]!.Text];
}
