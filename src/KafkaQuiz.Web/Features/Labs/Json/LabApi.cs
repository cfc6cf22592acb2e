using System.Net.ServerSentEvents;
using System.Text.Json;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Labs.CleanUp;
using KafkaQuiz.Web.Features.Labs.Clusters;
using KafkaQuiz.Web.Features.Labs.Exams;
using KafkaQuiz.Web.Features.Labs.Incidents;
using KafkaQuiz.Web.Features.Labs.Practice;
using KafkaQuiz.Web.Features.Labs.Practice.Sharing;
using KafkaQuiz.Web.Features.Labs.Programs;
using KafkaQuiz.Web.Features.Labs.Relay;
using KafkaQuiz.Web.Features.Labs.Remote;
using KafkaQuiz.Web.Features.Labs.Watching;
using KafkaQuiz.Web.Platform.Host.Repeats;
using KafkaQuiz.Web.Platform.Languages;
using Microsoft.AspNetCore.Http.Json;
using Microsoft.Extensions.Options;

namespace KafkaQuiz.Web.Features.Labs.Json;

/// <summary>Labs under <c>/api/v1</c>: the same use cases as the pages.</summary>
internal static class LabApi
{
    public static void MapLabApi(this IEndpointRouteBuilder api)
    {
        var labs = api.MapGroup("/labs").WithTags("labs");
        labs.MapGet("", ListAsync).WithSummary("List the labs; with optional=true, also those of optional chapters");
        labs.MapGet("{lab}/session", CurrentAsync).WithName("getCurrentLabSession")
            .WithSummary("Get your current session for a lab without starting one");
        labs.MapPost("{lab}/sessions", StartAsync).WithMetadata(AtBench.Here)
            .WithSummary("Start or resume a lab; restart=true generates new variables, or changes nothing if no practice cluster is free")
            .ProducesProblem(StatusCodes.Status422UnprocessableEntity);
        var sessions = api.MapGroup("/lab-sessions/{session:guid}").WithTags("labs").NotifyWatches();
        sessions.MapGet("", GetAsync).WithSummary("Get one of your lab sessions");
        sessions.MapPut("cluster", ConnectAsync).RequireRateLimiting(RateLimits.Costly)
            .WithSummary("Connect your cluster; the password is write-only");
        sessions.MapDelete("cluster", DisconnectAsync).WithMetadata(AtBench.Here)
            .WithSummary("Disconnect your cluster and delete the stored password");
        sessions.MapRelayApi();
        sessions.MapCleanUpApi();
        sessions.MapPost("setup", PrepareAsync).WithMetadata(AtBench.Here).RequireRateLimiting(RateLimits.Costly)
            .WithSummary("Prepare your cluster for the lab from the server, or again after it was reset");
        sessions.MapPut("answers", AnswerAsync).WithMetadata(AtBench.Here).WithSummary("Save answers; omitted answers are unchanged");
        sessions.MapPost("evaluations", EvaluateAsync).WithMetadata(AtBench.Here).RequireRateLimiting(RateLimits.Costly)
            .WithSummary("Grade the lab now");
        sessions.MapConnectionApi();
        sessions.MapGet("collecting", CollectingAsync)
            .WithSummary("Get the data that ./kafkaquiz lab check needs to collect evidence on your own machine");
        sessions.MapPost("evidence", SubmitAsync).WithMetadata(SubmitEvidence.Limit).RequireRateLimiting(RateLimits.Costly)
            .WithSummary("Submit evidence collected on your own machine; the server grades it again and marks it as self-reported");
        sessions.MapProgramApi();
        sessions.MapExamApi();
        sessions.MapGet("evaluations", HistoryAsync).WithSummary("List your evaluations, newest first");
        sessions.MapGet("verdict", VerdictAsync).WithSummary("Get the verdict of the latest evaluation");
        sessions.MapGroup("").WithMetadata(AtBench.Here).MapPracticeApi();
        sessions.MapGroup("").WithMetadata(AtBench.Here).MapIncidentApi();
        sessions.MapGet("events", EventsAsync).WithMetadata(AtBench.Streaming).WithSummary("Stream verdict changes as server-sent events");
    }

    /// <param name="Restart">End the current session and generate new variables.</param>
    internal sealed record StartJson(bool Restart);

    /// <param name="Answers">Keyed by answer id; an empty string clears the answer.</param>
    internal sealed record AnswersJson(IReadOnlyDictionary<string, string?> Answers);

    /// <param name="Labs">In course order.</param>
    internal sealed record LabsJson(IReadOnlyList<LabSummaryJson> Labs);

    /// <param name="Evaluations">At most 50.</param>
    internal sealed record EvaluationsJson(IReadOnlyList<EvaluationEntry> Evaluations);

    private static async Task<Ok<LabsJson>> ListAsync(
        HttpContext http, bool? optional, CurrentCourse course, LabRecords records, CancellationToken cancellationToken)
    {
        var passed = await records.OfAsync(http.User.UserId(), cancellationToken);
        var content = optional == true ? course.Content.Full : course.Content;
        return TypedResults.Ok(new LabsJson([.. content.Labs.Select(lab => LabSummaryJson.Of(lab, passed.Contains(lab.Id)))]));
    }

    private static async Task<Results<Ok<LabSessionJson>, ProblemHttpResult>> StartAsync(
        HttpContext http, string lab, StartJson? body, StartLab start, Settings settings, CancellationToken cancellationToken) =>
        await start.HandleAsync(http.User.UserId(), lab, body?.Restart == true, SentId.ForNew(http), cancellationToken) switch
        {
            null => Problem(404, T("해당 실습을 찾을 수 없습니다.", "There is no such lab.")),
            { Refusal.Problem: { } problem } => Problem(422, problem.Shown()),
            var started => TypedResults.Ok(LabSessionJson.Of(started.Run, settings, http.Request)),
        };

    private static async Task<Results<Ok<LabSessionJson>, ProblemHttpResult>> CurrentAsync(
        HttpContext http, string lab, LabSessions sessions, Settings settings, CancellationToken cancellationToken) =>
        await sessions.CurrentAsync(http.User.UserId(), lab, cancellationToken) is { } run
            ? TypedResults.Ok(LabSessionJson.Of(run, settings, http.Request))
            : NoSession();

    private static async Task<Results<Ok<LabSessionJson>, ProblemHttpResult>> GetAsync(
        HttpContext http, Guid session, LabSessions sessions, Settings settings, CancellationToken cancellationToken) =>
        await sessions.FindAsync(http.User.UserId(), session, cancellationToken) is { } run
            ? TypedResults.Ok(LabSessionJson.Of(run, settings, http.Request))
            : NoSession();

    private static async Task<Results<NoContent, ProblemHttpResult>> ConnectAsync(
        HttpContext http, Guid session, ClusterForm body, ConnectCluster connect, CancellationToken cancellationToken) =>
        await connect.HandleAsync(http.User.UserId(), session, body, cancellationToken) switch
        {
            null => NoSession(),
            { Connected: true } => TypedResults.NoContent(),
            var refused => Problem(422, refused.Problem!.Shown()),
        };

    private static async Task<Results<NoContent, ProblemHttpResult>> DisconnectAsync(
        HttpContext http, Guid session, DisconnectCluster disconnect, CancellationToken cancellationToken) =>
        await disconnect.HandleAsync(http.User.UserId(), session, cancellationToken) ? TypedResults.NoContent() : NoSession();

    private static async Task<Results<NoContent, ProblemHttpResult>> PrepareAsync(
        HttpContext http, Guid session, RequestPreparation prepare, CancellationToken cancellationToken) =>
        await prepare.HandleAsync(http.User.UserId(), session, cancellationToken) switch
        {
            null => NoSession(),
            { Ready: true } => TypedResults.NoContent(),
            var refused => Problem(422, refused.Problem!.Shown()),
        };

    private static async Task<Results<Ok<LabSessionJson>, ProblemHttpResult>> AnswerAsync(
        HttpContext http, Guid session, AnswersJson body, SaveAnswers save, LabSessions sessions, Settings settings,
        CancellationToken cancellationToken)
    {
        // A body may leave out what its type promises.
        if (body.Answers is not { } answers) return Problem(400, T("answers에 답을 id별로 넣으세요.", "answers must map each id to its answer."));
        if (await save.HandleAsync(http.User.UserId(), session, answers, cancellationToken) is not { } result) return NoSession();
        if (result.Problems.Count > 0)
        {
            return TypedResults.Problem(
                T("일부 답을 저장하지 못했습니다.", "Some answers were not saved."),
                statusCode: 422,
                extensions: [KeyValuePair.Create("errors", (object?)result.Problems.ToDictionary(problem => problem.Key, problem => problem.Value.Shown(), StringComparer.Ordinal))]);
        }
        return await sessions.FindAsync(http.User.UserId(), session, cancellationToken) is { } run
            ? TypedResults.Ok(LabSessionJson.Of(run, settings, http.Request))
            : NoSession();
    }

    private static async Task<Results<Ok<LabVerdictJson>, ProblemHttpResult>> EvaluateAsync(
        HttpContext http, Guid session, LabSessions sessions, EvaluateLab evaluate, LearnerVerdicts verdicts,
        CancellationToken cancellationToken) =>
        await sessions.FindAsync(http.User.UserId(), session, cancellationToken) is { } run && await evaluate.HandleAsync(http.User.UserId(), session, cancellationToken) is { } verdict
            ? TypedResults.Ok(LabVerdictJson.Of(await verdicts.ShowAsync(run, verdict, cancellationToken)))
            : NoSession();

    private static async Task<Results<Ok<CollectingJson>, ProblemHttpResult>> CollectingAsync(
        HttpContext http, Guid session, LabSessions sessions, CurrentCourse course, CancellationToken cancellationToken) =>
        await sessions.FindAsync(http.User.UserId(), session, cancellationToken) is { } run
            ? TypedResults.Ok(CollectingJson.Of(run) with { CurrentHash = course.Content.Lab(run.Session.LabId)?.ContentHash })
            : NoSession();

    private static async Task<Results<Ok<LabVerdictJson>, ProblemHttpResult>> SubmitAsync(
        HttpContext http, Guid session, LabSessions sessions, SubmitEvidence submit, LearnerVerdicts verdicts,
        CancellationToken cancellationToken)
    {
        if (await sessions.FindAsync(http.User.UserId(), session, cancellationToken) is not { } run) return NoSession();
        return await submit.HandleAsync(http.User.UserId(), session, http.Request.Body, cancellationToken) switch
        {
            LabVerdict verdict => TypedResults.Ok(LabVerdictJson.Of(await verdicts.ShowAsync(run, verdict, cancellationToken))),
            Refusal refusal => Problem(refusal.Status, refusal.Why.Shown()),
            Missing => NoSession(),
        };
    }

    private static async Task<Results<Ok<EvaluationsJson>, ProblemHttpResult>> HistoryAsync(
        HttpContext http, Guid session, LabSessions sessions, LearnerVerdicts verdicts, CancellationToken cancellationToken) =>
        await sessions.FindAsync(http.User.UserId(), session, cancellationToken) is { } run
            ? TypedResults.Ok(new EvaluationsJson(await verdicts.ListHistoryAsync(run, cancellationToken)))
            : NoSession();

    private static async Task<Results<Ok<LabVerdictJson>, ProblemHttpResult>> VerdictAsync(
        HttpContext http, Guid session, LabSessions sessions, ListEvaluations list, LabWatches watches, LearnerVerdicts verdicts,
        CancellationToken cancellationToken)
    {
        if (await sessions.FindAsync(http.User.UserId(), session, cancellationToken) is not { } run) return NoSession();
        await watches.CatchUpAsync(session, cancellationToken);
        return await list.LatestVerdictAsync(session, cancellationToken) is { } latest
            ? TypedResults.Ok(LabVerdictJson.Of(await verdicts.ShowAsync(run, latest, cancellationToken)))
            : Problem(404, T("아직 채점한 적이 없습니다.", "Nothing has been graded yet."));
    }

    private static async Task<IResult> EventsAsync(
        HttpContext http,
        Guid session,
        // EventStream reads it. Declaring it puts it into the OpenAPI document.
        [Microsoft.AspNetCore.Mvc.FromQuery(Name = "poll")] string? _,
        LabSessions sessions,
        LabWatches watches,
        LearnerVerdicts verdicts,
        IOptions<JsonOptions> json,
        TimeProvider time,
        CancellationToken cancellationToken)
    {
        if (await sessions.FindAsync(http.User.UserId(), session, cancellationToken) is not { } run) return NoSession();
        return new EventStream(watches.WatchAsync(session, cancellationToken).Select(ToEventAsync), time);

        async ValueTask<SseItem<string>> ToEventAsync(LabVerdict verdict, CancellationToken cancel)
        {
            var shown = LabVerdictJson.Of(await verdicts.ShowAsync(run, verdict, cancel));
            return new(JsonSerializer.Serialize(shown, json.Value.SerializerOptions), "verdict");
        }
    }

    private static ProblemHttpResult NoSession() => Problem(404, T("해당 실습 세션을 찾을 수 없습니다.", "There is no such lab session."));

    private static ProblemHttpResult Problem(int status, string detail) => TypedResults.Problem(detail, statusCode: status);
}
