using KafkaQuiz.Content.Questions;

namespace KafkaQuiz.Content.Labs.Checks;

/// <summary><c>program-rule: safe-commits</c>: the program finished its latest run, and the history never breaks the rule.</summary>
public sealed record ProgramRuleCheck(ProgramRule Rule) : Check
{
    public override bool NeedsJournal => true;

    /// <summary>The free parts of the lab's exercise, with which a regrade compares the wrong results of a run again.</summary>
    public IReadOnlyList<string> Free { get; init; } = [];

    /// <summary>Whether the lab has its author's own input in place of the course's orders.</summary>
    public bool IsOfExercise { get; init; }

    /// <summary>As it is now, which in a regrade is not as it was during the run.</summary>
    internal Exercises.Exercise? Exercise { get; init; }

    public static IReadOnlyList<ProgramRule> ListRules(Lab lab) =>
        [.. lab.Tasks.SelectMany(task => task.Checks).OfType<ProgramRuleCheck>().Select(check => check.Rule).Distinct()];

    internal static EnumShape RuleShape { get; } = new(
        "complete", "in-order", "no-duplicates", "safe-commits", "no-rewind", "stays-in-group", "dead-letters", "atomic",
        "committed-input", "same-results", "clients");

    internal static CheckForm Form { get; } = new(
        "program-rule", RuleShape, node => new ProgramRuleCheck(ItemReader.Word(node, ProgramRule.Complete)));
}

/// <summary>What the history of a run must show.</summary>
public enum ProgramRule
{
    /// <summary>Every order has a result in the agreed format, and its offset is committed if the lab has a group.</summary>
    Complete,

    /// <summary>A customer's results have the customer as their key, and are in one partition in the order of the input.</summary>
    InOrder,

    /// <summary>No order has two results.</summary>
    NoDuplicates,

    /// <summary>No commit covers an order whose result is not stored yet.</summary>
    SafeCommits,

    /// <summary>No commit moves an offset back behind a commit of another member.</summary>
    NoRewind,

    /// <summary>The program joins with the agreed timeouts and stays a member.</summary>
    StaysInGroup,

    /// <summary>The malformed records, and no others, are in the dead-letter topic, unchanged and with a reason.</summary>
    DeadLetters,

    /// <summary>A result becomes visible together with the commit of its order's offset.</summary>
    Atomic,

    /// <summary>No order of an aborted transaction has a result.</summary>
    CommittedInput,

    /// <summary>The results of an exercise equal those of its model solution.</summary>
    SameResults,

    /// <summary>The broker sees of the program's clients what an exercise requires, such as three consumers.</summary>
    Clients,
}
