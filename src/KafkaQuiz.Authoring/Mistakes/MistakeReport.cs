using System.Text.Json.Serialization;
using KafkaQuiz.Authoring.Drafts;
using KafkaQuiz.Authoring.Recording;
using KafkaQuiz.Replays.Replay;

namespace KafkaQuiz.Authoring.Mistakes;

/// <summary>What trying a lab with mistakes showed. The web application stores it as JSON.</summary>
internal sealed record MistakeReport
{
    /// <summary>Why correct work does not pass. If there is a reason, no mistakes are listed.</summary>
    public IReadOnlyList<LocalizedText> Failures { get; init; } = [];

    /// <summary>The number of seeds with which the solution passed.</summary>
    public int Seeds { get; init; }

    /// <summary>A programming lab, or one with a real program, has no solution to replay. Its author runs it instead.</summary>
    public bool IsOfProgram { get; init; }

    /// <summary>The lab's tasks, in order, as the learner of the first seed reads them.</summary>
    public IReadOnlyList<TestedTask> Tasks { get; init; } = [];

    public IReadOnlyList<Mistake> Mistakes { get; init; } = [];

    /// <summary>What the <see cref="DerivedAttempts"/> earned. It is not stored.</summary>
    [JsonIgnore]
    public IEnumerable<DerivedScore> Derived { get; init; } = [];

    /// <summary>Mutants that left the same state as the solution or differ only in free values, or whose command was refused.</summary>
    public int Ignored { get; init; }

    /// <summary>Attempts that did not fit into the limits.</summary>
    public int NotTried { get; init; }

    public int Count(MistakeOutcome outcome) => Mistakes.Count(mistake => mistake.Outcome == outcome);
}

internal sealed record TestedTask(string Id, LocalizedText Ask)
{
    /// <summary>What learners read below its text.</summary>
    public IReadOnlyList<LocalizedText> Requirements { get; init; } = [];
}

/// <summary>How a lab graded a mistake.</summary>
internal enum MistakeOutcome
{
    /// <summary>The lab accepts it.</summary>
    Passes,

    /// <summary>It could not be replayed or graded.</summary>
    Undecided,

    /// <summary>The lab accepts it, and lists it under <c>fine</c>.</summary>
    Fine,

    /// <summary>A task stays open.</summary>
    Caught,

    /// <summary>A mistake of the lab: a check requires a value that learners are not told.</summary>
    Untold,
}

/// <summary>Doing nothing, one of the author's wrong attempts, a mutant, or a check that requires more than its task says.</summary>
/// <param name="Id">What <c>fine</c> calls it.</param>
/// <param name="Task">The task that catches it, or should.</param>
/// <param name="Description">Plain words, with code between backquotes.</param>
/// <param name="Outcome">How it was graded.</param>
internal sealed record Mistake(string Id, string Task, LocalizedText Description, MistakeOutcome Outcome)
{
    /// <summary>The step of the solution that a mutant changes.</summary>
    public string? Step { get; init; }

    /// <summary>The option or setting that a mutant changes in it.</summary>
    public string? Subject { get; init; }

    /// <summary>Why it is undecided, or why no check can catch it.</summary>
    public LocalizedText? Note { get; init; }

    /// <summary>A check with which a replay caught this mistake, and still accepted the solution.</summary>
    public DescribedCheck? Suggestion { get; init; }

    /// <summary>The hint that a learner gets after this mistake.</summary>
    public LocalizedText? Hint { get; init; }

    /// <summary>When a hint for this mistake is to be shown; null if it looks like a task that was not begun.</summary>
    public DescribedCheck? HintCondition { get; init; }

    /// <summary>For a near miss that is caught: the changes with which its task would accept it. Otherwise null.</summary>
    public IReadOnlyList<Widening>? Widenings { get; init; }

    /// <summary>The author has called it wrong, and the lab lists it under <c>must-fail</c>.</summary>
    public bool MustFail { get; init; }

    /// <summary>The check that requires too much; null for an attempt.</summary>
    public UntoldRequirement? Requirement { get; init; }

    /// <summary>What a mutant earns; null for other mistakes. It is not stored.</summary>
    [JsonIgnore]
    public AttemptScore? Score { get; init; }

    /// <summary>The tasks that earn points although the mutant skips their only step. They are not stored.</summary>
    [JsonIgnore]
    public IEnumerable<LeftOutTask> LeftOut { get; init; } = [];
}

/// <summary>A check that requires a value which learners are not told, and what its author can do about it.</summary>
/// <param name="Part">Its index among the parts of its task's check.</param>
/// <param name="CanBeDropped">False for a task's only check.</param>
internal sealed record UntoldRequirement(int Part, bool CanBeDropped)
{
    /// <summary>A sentence that tells the value, with variables in place of names.</summary>
    public LocalizedText? Statement { get; init; }

    /// <summary>The range that the check allows; null if the value is no number.</summary>
    public Amount? Allowed { get; init; }
}

/// <summary>A check as a lab's file has it, with variables in place of names, and as a sentence.</summary>
internal sealed record DescribedCheck(WrittenCheck Check, LocalizedText Sentence)
{
    /// <summary>A later step of the solution makes it false again, so its task needs <c>mode: edge</c>.</summary>
    public bool IsUndoneLater { get; init; }

    public DraftTask AddTo(DraftTask task) => task.WithCheck(Check) with { StaysDone = task.StaysDone || IsUndoneLater };
}
