using System.Text.Json.Serialization;
using KafkaQuiz.Content;
using KafkaQuiz.Labs.Checks;
using KafkaQuiz.Labs.Scoring.OwnWork;

namespace KafkaQuiz.Labs.Verdicts;

/// <summary>
/// What grading must remember from one look to the next: since when a task's check holds, what happened once, what was violated. It is stored with
/// every evaluation as it was before it, so that each evaluation can be graded again by itself.
/// </summary>
/// <param name="Tasks">By task id; a task of which there is nothing to remember is not in it.</param>
public sealed record LabMemory(IReadOnlyDictionary<string, TaskMemory> Tasks)
{
    /// <summary>At the lab's start.</summary>
    public static readonly LabMemory Empty = new(new Dictionary<string, TaskMemory>());

    /// <summary>Of the looks in which tasks were first done, what other checks count from; by task id.</summary>
    public IReadOnlyDictionary<string, ClusterEvidence> Marks { get; init; } = new Dictionary<string, ClusterEvidence>();

    /// <summary>The ids of topics that were seen before a controller election that they had to follow; null if there are none.</summary>
    public IReadOnlyList<string>? EarlyTopics { get; init; }

    /// <summary>The values that still answer each question with <c>answers-later</c>; null if there are none.</summary>
    [JsonInclude]
    internal IReadOnlyDictionary<string, IReadOnlyList<FactSeen>>? EarlierFacts { get; init; }

    /// <summary>
    /// True while every task has been done at some time, but never all at once; else null. The exception is stored rather than the pass,
    /// so that a lab that an earlier version saw passed counts as passed too.
    /// </summary>
    [JsonInclude]
    internal bool? NeverAllDone { get; init; }

    /// <summary>The memory of the work on topics with nearly the right names; null while there are none.</summary>
    [JsonInclude]
    internal LabMemory? Misnamed { get; init; }

    /// <summary>Where the journal stood at the marks, and at those that stand in for the marks of unfinished tasks.</summary>
    internal IEnumerable<long> ListJournalPositions() => Tasks.Values.Select(task => task.Work?.Mark).Concat(Marks.Values)
        .Select(then => then?.Journal?.Value?.Position).OfType<long>();
}

/// <summary>What is remembered of a task.</summary>
/// <param name="HoldsSince">Since when every look found the check to hold; null where the last one did not.</param>
/// <param name="DoneAt">When it was done first; null while it never was.</param>
public sealed record TaskMemory(DateTimeOffset? HoldsSince, DateTimeOffset? DoneAt)
{
    /// <summary>True while its check holds anew, after the task had come undone, and not yet for long enough; else null.</summary>
    public bool? Again { get; init; }

    /// <summary>True once the work of an edge task with <c>answers-later</c> was seen; else null.</summary>
    public bool? WasWorkSeen { get; init; }

    /// <summary>The highest share of its points that a credit rule with <c>keep</c> has awarded; null for none.</summary>
    public decimal? KeptShare { get; init; }

    /// <summary>How far its rows have come, in a lab with <c>marking: own-work</c>; otherwise null.</summary>
    [JsonInclude]
    internal WorkMemory? Work { get; init; }

    /// <summary>The keys of the accepted findings that it is done by, separated by spaces; null if it needs none.</summary>
    public string? AcceptedAs { get; init; }

    /// <summary>The first violation of a task that must always hold; null while there was none.</summary>
    public Violation? Violation { get; init; }

    /// <summary>The first sighting, before the pass, of the loss that the task's cap describes; null if there was none.</summary>
    [JsonInclude]
    internal Violation? Loss { get; init; }
}

/// <summary>A look in which something did not hold that always must.</summary>
/// <param name="At">When, UTC.</param>
/// <param name="Observed">What was seen, without any value that a learner may have to find.</param>
/// <param name="Source">Where it was read.</param>
public sealed record Violation(DateTimeOffset At, LocalizedText Observed, Source? Source)
{
    /// <summary>What was seen, for any reader; null if an earlier release stored the violation.</summary>
    [JsonInclude]
    internal Phrase? Report { get; init; }

    /// <summary>A hash of what was measured, by which the staff can accept it; null for a loss, and from earlier releases.</summary>
    [JsonInclude]
    internal string? Result { get; init; }

    /// <summary>Of a loss, the highest <see cref="Scoring.LossSeverity"/> that was seen; null for a total one.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal decimal? Severity { get; init; }

    internal static Violation From(CheckVerdict verdict, DateTimeOffset at) =>
        new(at, TemplateReader.Stranger.Render(verdict.Report), verdict.Source) { Report = verdict.Report };

    internal Phrase ReadReport() => Report ?? StoredTemplate.Read(Observed);

    /// <summary>The verdict that stands for a check once this has been seen, whatever it says now.</summary>
    internal CheckVerdict Override(CheckVerdict now) =>
        CheckVerdict.Create(CheckOutcome.Fails, 0, now.Expectation, ReadReport(), Source);
}
