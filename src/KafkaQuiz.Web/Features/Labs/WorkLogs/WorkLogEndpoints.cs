using System.ComponentModel.DataAnnotations;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Labs.Pages;

namespace KafkaQuiz.Web.Features.Labs.WorkLogs;

/// <summary>A learner's own work log: its page and its API. Neither needs the session's cluster.</summary>
internal static class WorkLogEndpoints
{
    public static string Withheld => T(
        "실기 시험 중에는 그 실습의 작업 기록을 볼 수 없습니다. 시험의 작업 기록은 결과와 함께 공개됩니다.",
        "A lab's work logs are closed while you sit an exam on it. The exam's own log is shown with its results.");

    public static string Address(string lab, Guid session) => $"{LabPages.Address(lab)}/sessions/{session}/log";

    public static void MapWorkLogPages(this IEndpointRouteBuilder site)
    {
        var pages = site.MapGroup("/labs/{lab}/sessions/{session:guid}").ExcludeFromDescription().RequireAuthorization();
        pages.MapGet("log", ShowAsync);
        pages.MapPost("hints", ReportHintAsync);
    }

    public static void MapWorkLogApi(this IEndpointRouteBuilder api)
    {
        var sessions = api.MapGroup("/lab-sessions/{session:guid}").WithTags("labs");
        sessions.MapGet("log", GetAsync).WithName("getOwnWorkLog").ProducesProblem(StatusCodes.Status403Forbidden)
            .WithSummary("Get a page of your work log, with the cluster after one step; an exam's log is withheld until its release");
        sessions.MapPost("hints", AddHintAsync).WithName("postOpenedHint")
            .WithSummary("Record in your work log that you opened a task's hint");
    }

    /// <param name="Task">The task's id.</param>
    internal sealed record OpenedHintJson([property: Required] string? Task);

    private static async Task<IResult> ShowAsync(
        HttpContext http, string lab, Guid session, int? step, int? page, ReadOwnLog logs, CancellationToken cancellationToken)
    {
        var own = await logs.HandleAsync(http.User.UserId(), session, new(step, page), cancellationToken);
        return own?.LabId == lab ? OwnLogPage.Render(own) : TypedResults.NotFound();
    }

    private static async Task<Results<Ok<WorkLogJson>, NotFound, ProblemHttpResult>> GetAsync(
        HttpContext http, Guid session, int? step, int? page, ReadOwnLog logs, CancellationToken cancellationToken)
    {
        if (await logs.HandleAsync(http.User.UserId(), session, new(step, page), cancellationToken) is not { } own)
            return TypedResults.NotFound();
        if (own.Log is null) return TypedResults.Problem(Withheld, statusCode: StatusCodes.Status403Forbidden);
        return TypedResults.Ok(WorkLogJson.From(own.Log, own.Attempts));
    }

    private static Task<Results<NoContent, NotFound>> ReportHintAsync(
        HttpContext http, Guid session, IFormCollection form, LabSessions sessions, RecordWork record,
        CancellationToken cancellationToken) =>
        AddHintAsync(http, session, new OpenedHintJson(form["task"]), sessions, record, cancellationToken);

    private static async Task<Results<NoContent, NotFound>> AddHintAsync(
        HttpContext http, Guid session, OpenedHintJson body, LabSessions sessions, RecordWork record, CancellationToken cancellationToken)
    {
        var run = await sessions.FindAsync(http.User.UserId(), session, cancellationToken);
        return run is not null && await record.HintOpenedAsync(run, body.Task) ? TypedResults.NoContent() : TypedResults.NotFound();
    }
}
