using KafkaQuiz.Content.Labs.Exercises;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Content.Yaml;

namespace KafkaQuiz.Content.Labs.Programs;

/// <summary><c>program:</c> of a programming lab: the names in the program's contract, and what happens in a run.</summary>
/// <param name="Input">The topic to which the lab sends orders.</param>
/// <param name="Output">The topic to which the program writes one result for each order.</param>
/// <param name="Rounds">In order. A round starts when the program has finished the previous one.</param>
public sealed record ProgramScript(ProgramTopic Input, ProgramTopic Output, IReadOnlyList<ProgramRound> Rounds)
{
    /// <summary>The group in which the program commits its offsets; null in a lab that judges only a producer.</summary>
    public string? Group { get; init; }

    /// <summary>The topic for malformed orders; null if the lab sends none.</summary>
    public string? DeadLetters { get; init; }

    /// <summary>What the lab pays for. Without it, runs are not measured, and a task that is not done earns only its <c>credit</c>.</summary>
    public IReadOnlyList<TaughtRule> Teaches { get; init; } = [];

    /// <summary>The author's own input and expected results; null in a lab with the built-in orders.</summary>
    public Exercise? Exercise { get; init; }

    /// <summary>The starter programs of an instructor's lab, by language. A language without one gets a skeleton.</summary>
    public IReadOnlyDictionary<string, string> Starters { get; init; } = new Dictionary<string, string>();

    /// <summary>The <c>app.js</c> of an instructor's model solution. Learners never see it.</summary>
    public string? Model { get; init; }

    /// <summary>Whether it is an exercise whose program only reads, and perhaps commits.</summary>
    public bool WritesNothing => this is { Exercise.MoreOutputs: [], Output.Name: Exercise.NoOutput, DeadLetters: null };

    /// <summary>The outputs and the dead-letter topic.</summary>
    public IEnumerable<ProgramTopic> WrittenTopics
    {
        get
        {
            var outputs = (Exercise?.MoreOutputs ?? []).Prepend(Output);
            return DeadLetters is null ? outputs : outputs.Append(new ProgramTopic(DeadLetters, 1));
        }
    }

    /// <summary>Records and source code are full of braces, so no variables are filled in below these keys of <c>program</c>.</summary>
    internal static bool IsVerbatim(YamlNode lab, YamlEntry entry) =>
        entry.Key.Text is "exercise" or "starters" or "model" && lab["program"]?[entry.Key.Text] == entry.Value;

    /// <summary>Whether a round can only reveal a broken rule: a program that stops in it, or runs out of time, still passes.</summary>
    public static bool IsExtra(ProgramRound round) =>
        round is ProgramRound.StallTwice or ProgramRound.LongStall or ProgramRound.LateAck or ProgramRound.RefuseRetries;

    private static readonly MapShape topic = new(LabShapes.Topic, Key.Optional("partitions", NumberShape.Whole(1, 12)));

    private static readonly EnumShape round = new(
        "plain", "stall-write", "refuse-write", "lose-request", "lose-ack", "kill-leader", "rebalance", "slow-order", "malformed",
        "previous-crash", "resend", "aborted-orders", "fail-transaction", "burst", "stall-twice", "long-stall", "late-ack",
        "refuse-retries");

    internal static MapShape Shape { get; } = new(
        Key.Required("input", topic),
        Key.Required("output", topic),
        Key.Optional("group", TextShape.Any),
        Key.Optional("dead-letters", TextShape.Any),

        // It has no effect, but the stored versions of the course's labs have it.
        Key.Optional("passed-by-starters", new ListShape(QuestionShapes.Slug, 1, 20)),
        Key.Optional("teaches", new ListShape(TaughtRule.Shape, 1, 4)),
        Key.Required("rounds", new ListShape(round, 2, 16)),
        Key.Optional("exercise", ExerciseYaml.CreateShape(topic)),
        Key.Optional("starters", new MapShape([.. StarterProject.Languages.Keys.Select(name => Key.Optional(name, TextShape.Any))])),
        Key.Optional("model", TextShape.Any));

    internal static ProgramScript Read(YamlNode node)
    {
        var rounds = node["rounds"]!.Items.Select(item => ItemReader.Word(item, ProgramRound.Plain)).ToList();
        var teaches = (node["teaches"]?.Items ?? []).Select(TaughtRule.Read).ToList();
        return new ProgramScript(ReadTopic(node["input"]!), ReadTopic(node["output"]!), rounds)
        {
            Group = node["group"]?.Text,
            Exercise = node["exercise"] is { } exercise ? ExerciseYaml.Read(exercise) with { IsMeasured = teaches.Count > 0 } : null,
            Teaches = teaches,
            Starters = LabShapes.Texts(node["starters"]),
            Model = node["model"]?.Text,
            DeadLetters = node["dead-letters"]?.Text,
        };
    }

    internal static ProgramTopic ReadTopic(YamlNode node) => new(node["topic"]!.Text, LabShapes.Int(node["partitions"]) ?? 1);
}

/// <summary>A topic that every run creates again.</summary>
public sealed record ProgramTopic(string Name, int Partitions);

/// <summary>A few orders, and the failure that comes with them.</summary>
public enum ProgramRound
{
    /// <summary>No failure.</summary>
    Plain,

    /// <summary>One write waits for longer than the program, or an auto-commit, takes to commit.</summary>
    StallWrite,

    /// <summary>One write waits while more orders arrive, and is then refused with a retriable error.</summary>
    RefuseWrite,

    /// <summary>The connection closes before one write is appended.</summary>
    LoseRequest,

    /// <summary>The connection closes after one write is appended, before it is acknowledged.</summary>
    LoseAck,

    /// <summary>The leader is killed after it appended a write that no follower has.</summary>
    KillLeader,

    /// <summary>Another member joins and leaves twice, while the program has uncommitted work or an unacknowledged write.</summary>
    Rebalance,

    /// <summary>Two orders take longer to process than the group's timeouts allow, and others arrive meanwhile.</summary>
    SlowOrder,

    /// <summary>One record cannot be parsed. Its write to the dead-letter topic is stalled.</summary>
    Malformed,

    /// <summary>An earlier instance of the program wrote results, and crashed before it had committed them all.</summary>
    PreviousCrash,

    /// <summary>Old and recent orders arrive again, beside a new order that only looks like a duplicate.</summary>
    Resend,

    /// <summary>Orders of an aborted transaction precede the real ones.</summary>
    AbortedOrders,

    /// <summary>The offsets of one transaction are refused, so that the program has to abort it.</summary>
    FailTransaction,

    /// <summary>Many orders of one customer arrive at once and their first write is refused, until they need several requests.</summary>
    Burst,

    /// <summary>One write waits while more orders arrive. It is then acknowledged, and their write waits.</summary>
    StallTwice,

    /// <summary>One write waits for longer than the usual timeouts of a program, and is then refused with a retriable error.</summary>
    LongStall,

    /// <summary>Writes are stored, but their acknowledgements wait for longer than the usual timeouts of a program.</summary>
    LateAck,

    /// <summary>One write and its next five retries are refused with a retriable error.</summary>
    RefuseRetries,
}
