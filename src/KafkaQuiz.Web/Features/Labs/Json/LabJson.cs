using KafkaQuiz.Content.Labs;
using KafkaQuiz.Labs.Checks;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Labs.Scoring;
using KafkaQuiz.Labs.Setup;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Platform.Api;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Labs.Json;

/// <summary>A lab in the list.</summary>
/// <param name="Id">Id of the lab.</param>
/// <param name="Section">The course section that it belongs to.</param>
/// <param name="Title">In the request's language.</param>
/// <param name="Minutes">Estimated duration.</param>
/// <param name="Brokers">Number of brokers required; 0 if the lab needs no cluster.</param>
/// <param name="Points">Maximum points.</param>
/// <param name="Passed">Whether the learner has completed it.</param>
/// <param name="PracticeOnly">Whether the lab cannot be done on the learner's own cluster.</param>
/// <param name="Elsewhere">What is graded differently on the learner's own cluster; null if nothing is.</param>
internal sealed record LabSummaryJson(string Id, string Section, string Title, int Minutes, int Brokers, decimal Points, bool Passed, bool PracticeOnly, string? Elsewhere)
{
    /// <summary>Only standard labs count towards the course.</summary>
    [Values(typeof(LabKind))]
    public required string Kind { get; init; }

    public static LabSummaryJson Of(LabDefinition lab, bool passed) =>
        new(lab.Id, lab.Section, lab.Title.Shown(), lab.Minutes, lab.Cluster.Brokers, lab.Points, passed,
            lab.IsPracticeOnly, lab.Elsewhere?.Shown())
        {
            Kind = lab.Kind.ToString().ToLowerInvariant(),
        };
}

/// <summary>A session: the lab with the learner's variables.</summary>
/// <param name="Id">Id of the session.</param>
/// <param name="Lab">The lab's id.</param>
/// <param name="StartedAt">UTC.</param>
/// <param name="Vars">The learner's names and numbers, excluding values that they must find out.</param>
/// <param name="Page">Markdown.</param>
/// <param name="Tasks">In order.</param>
/// <param name="Cluster">Bootstrap servers, <c>practice</c>, <c>relay</c>, or null before a cluster is connected.</param>
/// <param name="NeedsSetup">Whether the cluster must be prepared first.</param>
/// <param name="SetupCommands">
/// The equivalent setup commands using Kafka's own tools, for manual setup; empty if the lab needs no setup.
/// </param>
/// <param name="Answers">The lab's questions, with the learner's answers.</param>
internal sealed record LabSessionJson(
    Guid Id, string Lab, DateTimeOffset StartedAt, IReadOnlyDictionary<string, string> Vars, string Page, IReadOnlyList<LabTaskJson> Tasks, string? Cluster, bool NeedsSetup,
    IReadOnlyList<string> SetupCommands, IReadOnlyList<LabAnswerJson> Answers)
{
    /// <summary>
    /// Whether the server grades every change by itself. If not, a learner's own cluster is graded only on request, and while its page,
    /// its event stream or its relay is open.
    /// </summary>
    public bool IsAlwaysWatched { get; init; }

    public static LabSessionJson Of(LabRun run, Settings settings, HttpRequest request) => new(
        run.Session.Id,
        run.Session.LabId,
        run.Session.StartedAt,
        run.Lab.OpenVars,
        ComposeAddress.Fill(run.Told(run.Lab.Page), settings, request),
        [.. run.Lab.Tasks.Select(task => LabTaskJson.From(task, run))],
        run.Session.Servers,
        run.NeedsSetup,
        LabSetup.Commands(run.Lab, run.Servers),
        [.. run.Asked.Select(answer => LabAnswerJson.Of(answer, run.Answers.GetValueOrDefault(answer.Id)))])
    {
        IsAlwaysWatched = run.IsAlwaysWatched,
    };
}

/// <summary>
/// The data that a collector needs on the learner's own machine. It contains no answer keys, and nothing about a cluster that the server
/// inspects directly, since that needs no collector.
/// </summary>
/// <param name="Lab">The lab's id.</param>
/// <param name="LabHash">
/// Content hash of the lab version that the session started with. A collector with a different version would collect for different checks.
/// </param>
/// <param name="Seed">Determines the learner's names and numbers, but not the values that they must find out.</param>
/// <param name="Baseline">Evidence of the initial state (JSON), or null before the first collection.</param>
/// <param name="Memory">State kept between evaluations (JSON); empty if there is none.</param>
/// <param name="Answers">The saved answers (JSON); empty if there are none.</param>
/// <param name="Filled">
/// The lab with the learner's variables filled in (JSON): its setup and what its checks inspect. Empty if a cluster is connected.
/// </param>
internal sealed record CollectingJson(string Lab, string LabHash, ulong Seed, string? Baseline, string Memory, string Answers, string Filled)
{
    /// <summary>
    /// Content hash of the server's current version of the lab. A collector with that version can also read an older one from
    /// <c>filled</c>.
    /// </summary>
    public string? CurrentHash { get; init; }

    public static CollectingJson Of(LabRun run)
    {
        var (session, definition) = (run.Session, run.Lab.Definition);
        var seed = definition.OpenSeed(unchecked((ulong)session.Seed));
        return !run.Cluster.CanCollect && !OwnLab.IsOwn(session.LabId)
            ? new(session.LabId, session.LabHash, seed, session.Baseline, session.Memory, session.Answers, definition.Collecting(run.Elsewhere))
            : new(session.LabId, session.LabHash, seed, null, "", session.Answers, "");
    }
}

/// <summary>A question that the learner answers on the lab's page.</summary>
/// <param name="Id">Id of the answer.</param>
/// <param name="Kind">How it is answered.</param>
/// <param name="Ask">Markdown.</param>
/// <param name="Unit">The unit of a numeric answer, or null.</param>
/// <param name="Choices">The choices' values and labels; empty for other answer kinds.</param>
/// <param name="Answer">The answer as typed, or null if there is none yet.</param>
/// <param name="SavedAt">UTC, or null.</param>
internal sealed record LabAnswerJson(
    string Id,
    [Values(typeof(AnswerKind))] string Kind,
    string Ask,
    string? Unit,
    IReadOnlyList<AnswerChoiceJson> Choices,
    string? Answer,
    DateTimeOffset? SavedAt)
{
    public static LabAnswerJson Of(LabAnswer asked, AnswerSeen? given) => new(
        asked.Id, Names.Kebab(asked.Kind), asked.Ask.Shown(), asked.Unit, [.. asked.Choices.Select(choice => new AnswerChoiceJson(choice.Value, choice.Text.Shown()))],
        given is { Text.Length: > 0 } ? given.Text : null, given is { Text.Length: > 0 } ? given.At : null);
}

/// <summary>One choice for an answer.</summary>
internal sealed record AnswerChoiceJson(string Value, string Text);

/// <summary>A task, with the requirements that its author shows to learners.</summary>
internal sealed record LabTaskJson(string Id, decimal Points, string Ask, IReadOnlyList<string> Requirements)
{
    public static LabTaskJson From(LabTask task, LabRun run) =>
        new(task.Id, task.Points, run.Told(task.Ask), [.. run.ListRequirements(task).Select(sentence => sentence.Shown())]);
}

/// <summary>A verdict.</summary>
/// <param name="TakenAt">When the evidence was collected, UTC.</param>
/// <param name="NotGradable">Why the lab could not be graded, or null.</param>
/// <param name="Complete">Whether every task is done.</param>
/// <param name="Points">Points earned.</param>
/// <param name="MaxPoints">Maximum points for the lab.</param>
/// <param name="Tasks">In the lab's order.</param>
internal sealed record LabVerdictJson(
    DateTimeOffset TakenAt, NotGradableJson? NotGradable, bool Complete, decimal Points, decimal MaxPoints, IReadOnlyList<TaskVerdictJson> Tasks)
{
    /// <summary>The share of the points, from 0 to 1, to which lost data limits this attempt and its earlier scores; otherwise null.</summary>
    public decimal? LossCap { get; init; }

    /// <summary>Unfinished tasks show 0 points, because the results of this practical exam are not released yet.</summary>
    public bool PartialPointsWithheld { get; init; }

    public static LabVerdictJson Of(ShownVerdict shown) =>
        Of(shown.Run, shown.Verdict) with { LossCap = shown.Verdict.LossCap, PartialPointsWithheld = shown.Run.Exam is { IsRestricted: true } };

    private static LabVerdictJson Of(LabRun run, LabVerdict verdict) => new(
        verdict.TakenAt,
        verdict.Fault is { } fault ? new NotGradableJson(Names.Kebab(fault.Cause), fault.Message.Shown()) : null,
        verdict.IsComplete,
        verdict.Points,
        verdict.MaxPoints,
        [.. verdict.Tasks.Select(task => TaskVerdictJson.Of(task, run))]);
}

/// <summary>Why grading was not possible, and what to do.</summary>
internal sealed record NotGradableJson(string Cause, string Message);

/// <summary>A task's verdict with its evidence.</summary>
/// <param name="Id">Id of the task.</param>
/// <param name="State">The state of the task.</param>
/// <param name="Points">Points earned.</param>
/// <param name="MaxPoints">Maximum points for the task.</param>
/// <param name="Expected">The expected state.</param>
/// <param name="Observed">The observed state.</param>
/// <param name="Source">Where the observation was read from; null if nothing was read.</param>
/// <param name="Hint">
/// Markdown, or null. Each paragraph is a step, from a general idea to the exact command; reveal them one at a time.
/// </param>
/// <param name="BrokenAt">When an invariant was first violated, UTC; null if it never was.</param>
/// <param name="Shows">
/// For a completed task: what it demonstrates and where to see it, in Markdown. Null until then, or if the lab has no such text.
/// </param>
internal sealed record TaskVerdictJson(
    string Id,
    [Values(typeof(TaskState))] string State,
    decimal Points,
    decimal MaxPoints,
    string Expected,
    string Observed,
    SourceJson? Source,
    string? Hint,
    DateTimeOffset? BrokenAt,
    string? Shows)
{
    /// <summary>Where the latest run of a programming lab breaks this task's rule; otherwise null.</summary>
    public Programs.CounterExampleJson? CounterExample { get; init; }

    /// <summary>Why the marking scheme awards points although the task is not done; otherwise null.</summary>
    [Values(typeof(CreditReason))]
    public string? CreditReason { get; init; }

    /// <summary>The share of the lab's points, from 0 to 1, to which this task has reduced the score; otherwise null.</summary>
    public decimal? LabCap { get; init; }

    /// <summary>The hint names a mistake that the learner has made; show its first paragraph at once.</summary>
    public bool IsKnownMistake { get; init; }

    public static TaskVerdictJson Of(TaskVerdict task, LabRun run) => new(
        task.Id, Names.Kebab(task.State), task.Points, task.MaxPoints, task.Check.Expected.Shown(), task.Check.Observed.Shown(), SourceJson.Of(task.Check),
        task.Hint is { } hint ? run.Told(hint) : null,
        task.BrokenAt,
        task.State == TaskState.Done && run.Lab.Tasks.FirstOrDefault(one => one.Id == task.Id)?.Shows is { } shows ? run.Told(shows) : null)
    {
        CounterExample = Programs.CounterExampleJson.From(task.Check.CounterExample),
        CreditReason = task.CreditReason is { } reason ? Names.Kebab(reason) : null,
        LabCap = task.LabCap,
        IsKnownMistake = task.IsKnownMistake,
    };
}

/// <summary>The source of a fact.</summary>
internal sealed record SourceJson(string Api, string Broker, DateTimeOffset At)
{
    public static SourceJson? Of(CheckVerdict check) => check.Source is { } source ? new SourceJson(source.Api, source.Broker, source.At) : null;
}

/// <summary>Names of enumerations as the API writes them.</summary>
internal static class Names
{
    public static string Kebab<T>(T value)
        where T : struct, Enum => System.Text.Json.JsonNamingPolicy.KebabCaseLower.ConvertName(value.ToString());
}
