using System.Net.ServerSentEvents;
using System.Runtime.CompilerServices;
using KafkaQuiz.Content.Labs.Programs;
using KafkaQuiz.Labs.Programs;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Labs.Pages;
using KafkaQuiz.Web.Features.Labs.Practice;
using KafkaQuiz.Web.Features.Labs.Practice.Sharing;
using KafkaQuiz.Web.Features.Labs.Watching;
using KafkaQuiz.Web.Platform.Api;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Labs.Programs;

/// <summary>The runs and starter projects of programming labs, for the page and under <c>/api/v1</c>.</summary>
internal static class ProgramEndpoints
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(500);

    public static void MapProgramRoutes(this IEndpointRouteBuilder site)
    {
        var pages = site.MapGroup("/labs/{lab}/sessions/{session:guid}").ExcludeFromDescription().RequireAuthorization();
        pages.MapPost("run", PrepareFromPageAsync).RequireRateLimiting(RateLimits.Costly);
        pages.MapGet("starter", DownloadFromPageAsync);
        pages.MapGet("starter/credential", RenewFromPageAsync);
    }

    public static void MapProgramApi(this RouteGroupBuilder sessions)
    {
        sessions.MapDraftApi();
        var routes = sessions.MapGroup("").WithMetadata(AtBench.Here);
        routes.MapPut("run", PrepareAsync).RequireRateLimiting(RateLimits.Costly)
            .WithSummary("Prepare a programming lab run with empty topics, no consumer group and the first orders");
        routes.MapGet("run", ReadAsync).WithSummary("Get the latest run of a programming lab, including its history once it has finished");
        routes.MapGet("starter", DownloadAsync).Produces<Stream>(contentType: DownloadStarter.MediaType)
            .WithSummary("Download a lab's starter project as a ZIP file; a programming lab's language is java, python, csharp or node");
    }

    /// <summary>Events <c>run</c>: the run as HTML, whenever its state, round or notice changes.</summary>
    public static async IAsyncEnumerable<SseItem<string>> StreamRunAsync(
        PracticeBench bench, IServiceProvider services, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        object? shown = null;
        while (true)
        {
            var activity = bench.Bench.Machine.WhenActive;
            var run = await bench.Bench.ProgramRuns.ReadAsync();
            var current = (run.State, run.Round, run.Events.Count, run.Notice);
            if (!current.Equals(shown))
                yield return new SseItem<string>(await Fragment.RenderAsync(services, RunStatus.Of(run)), "run");
            shown = current;
            await Task.Delay(PollInterval, cancellationToken);
            await activity.WaitAsync(cancellationToken);
        }
    }

    /// <summary>The event <c>run-suspended</c>: the HTML that replaces a run which the page still shows as unfinished.</summary>
    public static async Task<SseItem<string>> RenderSuspensionAsync(IServiceProvider services) =>
        new(await Fragment.RenderAsync(services, RunStatus.Of(new ProgramRun(RunState.Slept))), "run-suspended");

    private static async Task<IResult> PrepareFromPageAsync(
        HttpContext http, string lab, Guid session, PrepareRun prepare, LabView view, CancellationToken cancellationToken) =>
        await prepare.HandleAsync(http.User.UserId(), session, cancellationToken) switch
        {
            null => TypedResults.NotFound(),
            { Problem: { } problem } => await LabPages.ViewAsync(http, lab, view, problem.Shown(), null, cancellationToken),
            _ => new SeeOther(LabPages.Address(lab) + "#run"),
        };

    private static async Task<IResult> DownloadFromPageAsync(
        HttpContext http,
        Guid session,
        [Values(typeof(StarterProject), From = nameof(StarterProject.Languages))] string? language,
        DownloadStarter download,
        CancellationToken cancellationToken) =>
        await download.HandleAsync(http, session, language, cancellationToken) is var (name, zip)
            ? TypedResults.File(zip, DownloadStarter.MediaType, name)
            : TypedResults.NotFound();

    private static async Task<IResult> RenewFromPageAsync(
        HttpContext http, Guid session, DownloadStarter download, CancellationToken cancellationToken) =>
        await download.RenewAsync(http, session, cancellationToken) is { } file
            ? TypedResults.File(file.Bytes, "application/octet-stream", file.Name)
            : TypedResults.NotFound();

    private static async Task<Results<NoContent, ProblemHttpResult>> PrepareAsync(
        HttpContext http, Guid session, PrepareRun prepare, CancellationToken cancellationToken) =>
        await prepare.HandleAsync(http.User.UserId(), session, cancellationToken) switch
        {
            null => NoProgrammingLab(),
            { Problem: { } problem } => TypedResults.Problem(problem.Shown(), statusCode: StatusCodes.Status422UnprocessableEntity),
            _ => TypedResults.NoContent(),
        };

    private static async Task<Results<Ok<ProgramRunJson>, ProblemHttpResult>> ReadAsync(
        HttpContext http, Guid session, LabSessions sessions, PracticeBenches benches, CancellationToken cancellationToken)
    {
        if (await sessions.FindAsync(http.User.UserId(), session, cancellationToken) is not { Lab.Program: not null }
            || await benches.FindAsync(session, makesRoom: true, cancellationToken) is not { } bench)
        {
            return NoProgrammingLab();
        }
        return TypedResults.Ok(ProgramRunJson.From(await bench.Bench.ProgramRuns.ReadAsync()));
    }

    private static async Task<Results<FileContentHttpResult, ProblemHttpResult>> DownloadAsync(
        HttpContext http,
        Guid session,
        [Values(typeof(StarterProject), From = nameof(StarterProject.Languages))] string? language,
        DownloadStarter download,
        CancellationToken cancellationToken)
    {
        if (await download.HandleAsync(http, session, language, cancellationToken) is var (name, zip))
            return TypedResults.File(zip, DownloadStarter.MediaType, name);
        string problem = T(
            "시작 프로젝트가 없습니다. 프로그래밍 실습의 세션과 language(java, python, csharp, node)를 지정하세요.",
            "There is no such starter project. Specify a programming lab session and a language: java, python, csharp or node.");
        return TypedResults.Problem(problem, statusCode: StatusCodes.Status404NotFound);
    }

    public static ProblemHttpResult NoProgrammingLab() => TypedResults.Problem(
        T("연습 클러스터에서 진행 중인 프로그래밍 실습의 세션이 아닙니다.", "This is not a programming lab session on a practice cluster."),
        statusCode: StatusCodes.Status404NotFound);
}
