using KafkaQuiz.Authoring.Mistakes;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Platform.Api;
using KafkaQuiz.Web.Platform.Host.Repeats;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Authoring.OwnLabs.Testing;

/// <summary>A mistake with which a lab was tried, or an <c>untold</c> value that one of its checks requires.</summary>
/// <param name="Id">List it under <c>fine</c> in the lab to accept that it passes.</param>
/// <param name="Outcome">What the lab's checks make of it.</param>
/// <param name="Message">The mistake in plain words.</param>
/// <param name="Task">The task that catches it, or should.</param>
/// <param name="Step">The step of the solution that was changed.</param>
/// <param name="Note">Why it is undecided, why it passes, or what learners are not told.</param>
/// <param name="Suggestion">A check that would catch it, as a sentence.</param>
/// <param name="SuggestedCheck">That check as YAML.</param>
/// <param name="Hint">The hint that a learner gets after this mistake.</param>
internal sealed record LabMistakeJson(
    string Id,
    [Values(typeof(MistakeOutcome))] string Outcome,
    string Message,
    string? Task,
    string? Step,
    string? Note,
    string? Suggestion,
    string? SuggestedCheck,
    string? Hint)
{
    /// <summary>What the author has called it; null if they have not answered.</summary>
    [Values("right", "wrong")]
    public string? Answer { get; init; }

    /// <summary>For a near miss that is caught: how the action <c>right</c> would change the task.</summary>
    public IReadOnlyList<string> IfRight { get; init; } = [];
}

/// <summary>The test of a lab's working copy.</summary>
/// <param name="State">The state of the latest test.</param>
/// <param name="Finished">Attempts replayed so far, while it runs.</param>
/// <param name="Total">Attempts to replay; 0 while it waits for its turn.</param>
/// <param name="Failures">Why correct work does not pass. The lab cannot be published while there is a reason.</param>
/// <param name="Mistakes">Every mistake that was tried.</param>
/// <param name="NotTried">Attempts that did not fit into the limits.</param>
internal sealed record LabTestJson(
    [Values("none", "running", "interrupted", "finished")] string State,
    int Finished,
    int Total,
    IReadOnlyList<string> Failures,
    IReadOnlyList<LabMistakeJson> Mistakes,
    int NotTried);

/// <summary>The tests of instructors' labs under <c>/api/v1</c>.</summary>
internal static class LabTestApi
{
    public static void Map(IEndpointRouteBuilder labs)
    {
        labs.MapGet("/{lab}/test", FindAsync).WithSummary("Get the progress or the result of trying the saved draft with mistakes");
        labs.MapPost("/{lab}/test", StartAsync).RequireRateLimiting(RateLimits.Costly).ProducesProblem(StatusCodes.Status409Conflict)
            .WithSummary("Start trying the saved draft with mistakes, without publishing it");
        labs.MapDelete("/{lab}/test", CancelAsync).WithSummary("Cancel a running test");
        labs.MapPost("/{lab}/test/mistakes/{mistake}", ResolveAsync).TakeOnce().ProducesProblem(StatusCodes.Status409Conflict)
            .WithSummary("Call a mistake right or wrong, add a check or a hint for it, or show, say, widen or drop an untold value");
    }

    /// <summary>What the author would have been shown before publishing.</summary>
    public static List<LabMistakeJson> ListWarnings(InstructorLab lab)
    {
        if (StoredTest.Find(lab)?.Report is not { } report) return [];
        List<LabMistakeJson> warnings = [.. report.Mistakes.Where(TestLab.IsWarning).Select(ToJson)];
        foreach (var (id, message) in DescribeNotTried(report))
            warnings.Add(new(id, "undecided", message, null, null, null, null, null, null));
        foreach (var (task, row) in RecordedDrafts.Read(lab)?.Rows.Where(row => row.IsOpen) ?? [])
        {
            string note = T("할 일에 적힌 것보다 엄격할 수 있습니다. 다른 풀이도 정답인가요?", "This may be stricter than the text. Are other ways right too?");
            warnings.Add(new($"{task.Id}-{row.Proposed.Id}", "untold", row.Adjusted.Sentence.Shown(), task.Id, null, note, null, null, null));
        }

        return warnings;
    }

    /// <summary>An unfinished seed has a warning of its own: unlike an untried mistake, it may mean that correct work fails.</summary>
    public static IEnumerable<(string Id, string Message)> DescribeNotTried(MistakeReport report)
    {
        if (MistakeTest.DescribeUnfinishedSeeds(report) is { } seeds) yield return ("seeds-not-finished", seeds.Shown());

        int others = report.NotTried - MistakeTest.CountUnfinishedSeeds(report);
        if (others <= 0) yield break;
        yield return (
            "not-tried",
            T($"테스트 한도를 넘어 실행하지 못한 시도가 {others}개 있습니다.", $"Attempts that did not fit into the limits of a test: {others}."));
    }

    public static IEnumerable<string> DescribeWidenings(Mistake mistake) =>
        from widening in mistake.Widenings ?? []
        let effect =
            widening.Check is null ? T("정답이면 빼는 조건", "If right, no longer required") : T("정답이면 바뀌는 조건", "If right, required instead")
        select $"{effect}: {widening.Sentence.Shown()}";

    private static async Task<Results<Ok<LabTestJson>, NotFound>> FindAsync(
        HttpContext http, string lab, ManageLabs labs, TimeProvider time, CancellationToken cancellationToken)
    {
        if (await labs.FindAsync(http.User.UserId(), lab, cancellationToken) is not { } stored) return TypedResults.NotFound();

        var test = StoredTest.Find(stored);
        string state = test switch
        {
            null => "none",
            { Report: not null } => "finished",
            _ => test.IsRunning(time.GetUtcNow()) ? "running" : "interrupted",
        };
        var report = test?.Report ?? new MistakeReport();
        return TypedResults.Ok(new LabTestJson(
            state,
            test?.Finished ?? 0,
            test?.Total ?? 0,
            [.. report.Failures.Select(failure => failure.Shown())],
            [.. report.Mistakes.Select(ToJson)],
            report.NotTried));
    }

    private static async Task<Results<NoContent, NotFound, ValidationProblem, ProblemHttpResult>> StartAsync(
        HttpContext http, string lab, ManageLabs labs, TestLab tests, CancellationToken cancellationToken)
    {
        var user = http.User.UserId();
        if (await labs.FindAsync(user, lab, cancellationToken) is not { } stored) return TypedResults.NotFound();
        return Respond("yaml", await tests.StartAsync(user, lab, stored.Yaml, publish: false, cancellationToken));
    }

    private static async Task<Results<NoContent, NotFound>> CancelAsync(
        HttpContext http, string lab, ManageLabs labs, TestLab tests, CancellationToken cancellationToken)
    {
        if (await labs.FindAsync(http.User.UserId(), lab, cancellationToken) is not { } stored) return TypedResults.NotFound();
        await tests.CancelAsync(stored, cancellationToken);
        return TypedResults.NoContent();
    }

    private static async Task<Results<NoContent, NotFound, ValidationProblem, ProblemHttpResult>> ResolveAsync(
        HttpContext http,
        string lab,
        string mistake,
        MistakeResolution body,
        ManageLabs labs,
        ResolveMistake resolve,
        CancellationToken cancellationToken)
    {
        var user = http.User.UserId();
        if (await labs.FindAsync(user, lab, cancellationToken) is not { } stored) return TypedResults.NotFound();
        return Respond("action", await resolve.HandleAsync(user, stored, mistake, body, cancellationToken));
    }

    private static Results<NoContent, NotFound, ValidationProblem, ProblemHttpResult> Respond(string field, LabRefusal? refusal)
    {
        if (refusal is null) return TypedResults.NoContent();
        if (refusal.IsConflict) return TypedResults.Problem(refusal.Reasons[0], statusCode: StatusCodes.Status409Conflict);
        return new FormErrors(field, string.Join('\n', refusal.Reasons)).ToProblem();
    }

    private static LabMistakeJson ToJson(Mistake mistake) => new(
        mistake.Id,
        mistake.Outcome.ToString().ToLowerInvariant(),
        mistake.Description.Shown(),
        mistake.Task,
        mistake.Step,
        mistake.Note?.Shown(),
        mistake.Suggestion?.Sentence.Shown(),
        mistake.Suggestion?.Check.ToYaml(),
        mistake.Hint?.Shown())
    {
        Answer = mistake switch { { Outcome: MistakeOutcome.Fine } => "right", { MustFail: true } => "wrong", _ => null },
        IfRight = [.. DescribeWidenings(mistake)],
    };
}
