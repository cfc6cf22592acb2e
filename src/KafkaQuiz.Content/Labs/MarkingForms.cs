using KafkaQuiz.Content.Questions;
using KafkaQuiz.Content.Yaml;

namespace KafkaQuiz.Content.Labs;

/// <summary>How a task's <see cref="MarkingScheme"/> is written, and how it is read once variables are filled in.</summary>
internal static class MarkingForms
{
    private static readonly Key when = Key.Optional("when", CheckForms.Shape);
    private static readonly Key done = Key.Optional("done", new OneOrManyShape(QuestionShapes.Slug, 12));
    private static readonly Key earned = Key.Optional("earned", new OneOrManyShape(QuestionShapes.Slug, 12));

    private static readonly MapShape followThrough = new(
        Key.Required("answer", QuestionShapes.Slug),
        Key.Required("formula", TextShape.Any),
        Key.Optional("tolerance", QuestionShapes.Tolerance));

    private static readonly MapShape cutShort = new(
        Key.Required("round", NumberShape.Whole(1, 100)),
        Key.Optional("unviolated", TruthShape.Any),
        Key.Optional("committed", TruthShape.Any));

    private static readonly MapShape rule = new(
        Key.Required("share", Share),
        when,
        done,
        earned,
        Key.Optional("holds", TruthShape.Any),
        Key.Optional("follows", new ListShape(followThrough, 1, 4)),
        Key.Optional("cut-short", cutShort),
        Key.Optional("keep", TruthShape.Any));

    public const string OwnWork = "own-work";

    /// <summary>A lab's choice of the scheme for the tasks that have no <c>credit</c>.</summary>
    public static Key Marking { get; } = Key.Optional("marking", new EnumShape("in-order", OwnWork));

    /// <summary>
    /// Writes the default into a lab that names no marking. Stored versions without the key are from when <c>in-order</c> was the
    /// default, and keep it.
    /// </summary>
    public static YamlNode WithDefaultMarking(YamlNode lab)
    {
        if (lab[Marking.Name] is not null || lab["kind"] is not null) return lab;
        var marking = new YamlEntry(new(Marking.Name, true, lab.Line, lab.Column), new YamlScalar(OwnWork, true, lab.Line, lab.Column));
        return new YamlMap([.. lab.Entries, marking], lab.Line, lab.Column);
    }

    public static NumberShape Share => new(0, 1);

    public static Key Independent { get; } = Key.Optional(
        "independent", AnyOfShape.ScalarOr(TruthShape.Any, new MapShape(when, done, earned) { AtLeastOne = ["when", "done", "earned"] }));

    public static Key Credit { get; } = Key.Optional("credit", new ListShape(rule, 1, 12));

    public static Key Cap { get; } = Key.Optional(
        "cap", new MapShape(Key.Required("share", Share), when, Key.Optional("loss", TruthShape.Any)));

    /// <summary>The task with the scheme that its node states, if any.</summary>
    public static LabTask AddScheme(LabTask task, YamlNode node, IReadOnlyList<LabStep> setup)
    {
        var hintShares = ReadHintShares(task, node);
        if (hintShares.Count == 0 && (node["independent"] ?? node["credit"] ?? node["cap"]) is null) return task;

        var rules = (node["credit"]?.Items ?? [])
            .Select(item => new CreditRule(ReadShare(item) ?? 0, ReadCondition(item, setup), LabShapes.Truth(item["keep"])));
        var scheme = new MarkingScheme
        {
            Independent = node["independent"] switch
            {
                YamlMap condition => ReadCondition(condition, setup),
                { IsTrue: true } => new CreditCondition(),
                _ => null,
            },
            Rules = [.. rules.OrderByDescending(item => item.Share)],
            HintShares = hintShares,
            Cap = node["cap"] is { } cap ? new ScoreCap(ReadShare(cap) ?? 0, ReadWhen(cap, setup), LabShapes.Truth(cap["loss"])) : null,
        };
        return task with { Scheme = scheme };
    }

    /// <summary>The nodes of the checks in a task's scheme, apart from those of its hints.</summary>
    public static IEnumerable<YamlNode> FindChecks(YamlNode task) => new[] { task["independent"], task["cap"] }
        .Concat(task["credit"]?.Items ?? [])
        .OfType<YamlMap>()
        .Select(part => part["when"])
        .OfType<YamlNode>();

    private static List<HintShare> ReadHintShares(LabTask task, YamlNode node)
    {
        var reachable = task.Hints.TakeWhile(hint => hint.When is not null)
            .Zip(node["hints"]?.Items ?? [], (hint, item) => new HintShare(hint.When!, ReadShare(item)))
            .ToList();
        return reachable[..(reachable.FindLastIndex(hint => hint.Share is not null) + 1)];
    }

    private static CreditCondition ReadCondition(YamlNode node, IReadOnlyList<LabStep> setup) => new()
    {
        When = ReadWhen(node, setup),
        NeedsOwnCheck = LabShapes.Truth(node["holds"]),
        Done = LabShapes.Words(node["done"]),
        Earned = LabShapes.Words(node["earned"]),
        Follows = [.. (node["follows"]?.Items ?? []).Select(ReadFollowThrough)],
        CutShort = node["cut-short"] is { } run
            ? new CutShortRun(LabShapes.Int(run["round"]) ?? 1, LabShapes.Truth(run["unviolated"]), LabShapes.Truth(run["committed"]))
            : null,
    };

    private static FollowThrough ReadFollowThrough(YamlNode node) =>
        new(node["answer"]!.Text, node["formula"]!.Text, ItemReader.Tolerance(node["tolerance"]));

    private static Check? ReadWhen(YamlNode node, IReadOnlyList<LabStep> setup) =>
        node["when"] is { } check ? CheckForms.Read(check).After(setup) : null;

    private static decimal? ReadShare(YamlNode node) => node["share"] is { } share ? ItemReader.Number(share, 0) : null;
}
