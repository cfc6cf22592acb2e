using KafkaQuiz.Content;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Labs.Pages;
using KafkaQuiz.Web.Features.Labs.Watching;
using KafkaQuiz.Web.Platform.Host.Repeats;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Labs.Practice;

/// <summary>The forms of a practice cluster. A script that sends them with <c>X-Quiet</c> gets an empty answer: what follows comes over the live stream.</summary>
internal static class PracticePages
{
    public static void MapPracticeRoutes(this IEndpointRouteBuilder site)
    {
        var pages = site.MapGroup("/labs/{lab}/sessions/{session:guid}").ExcludeFromDescription().RequireAuthorization();
        pages.MapPost("practice", StartAsync).RequireRateLimiting(RateLimits.Costly);
        pages.MapPost("brokers", ActAsync);
        pages.MapPost("time", AdvanceAsync);
        pages.MapPost("undo", UndoAsync).RequireRateLimiting(RateLimits.Costly);
        pages.MapPost("terminal", EnterAsync);
        pages.MapPost("interrupt", InterruptAsync);
        pages.MapPost("end-input", EndInputAsync);
        // For a script: it must not take the sign-in page for the files.
        pages.MapGet("files", FilesAsync).AllowAnonymous();
        pages.MapPost("files", SaveFileAsync).WithMetadata(WorkPractice.FileLimit);
    }

    private static async Task<IResult> StartAsync(
        HttpContext http, string lab, Guid session, bool? recover, StartPractice start, RecoverPractice recovery, LabView view,
        CancellationToken cancellationToken)
    {
        if (http.User.FindUserId() is not { } learner) return TypedResults.NotFound();
        var result = recover == true
            ? await recovery.HandleAsync(learner, session, cancellationToken)
            : await start.HandleAsync(learner, session, cancellationToken);
        return result switch
        {
            null => TypedResults.NotFound(),
            { Ready: true } => new SeeOther(LabPages.Address(lab)),
            var refused => await LabPages.ViewAsync(http, lab, view, refused.Problem!.Shown(), null, cancellationToken),
        };
    }

    private static Task<IResult> ActAsync(HttpContext http, string lab, Guid session, IFormCollection form, WorkPractice work, LabView view, CancellationToken cancellationToken) =>
        DoAsync(http, lab, session, work, view, "#cluster", learner => work.ActAsync(learner, session, form["action"], int.TryParse(form["node"], out var node) ? node : -1, cancellationToken), cancellationToken);

    private static async Task<IResult> AdvanceAsync(
        HttpContext http, string lab, Guid session, IFormCollection form, WorkPractice work, LabView view,
        CancellationToken cancellationToken)
    {
        if (http.User.FindUserId() is not { } learner) return TypedResults.NotFound();
        int seconds = int.TryParse(form["seconds"], out int typed) ? typed : 0;
        bool expiresRecords = form["expire-records"] == "1";
        var result = await work.AdvanceAsync(learner, session, seconds, expiresRecords, SentId.ForNew(http), cancellationToken);
        if (!result.NeedsConfirmation)
            return await DoAsync(http, lab, session, work, view, "#cluster", _ => Task.FromResult(result.Problem), cancellationToken);

        string question = result.Problem!.Shown();
        return IsQuiet(http)
            ? TypedResults.Problem(question, statusCode: StatusCodes.Status409Conflict)
            : FastForwardPage.Render(new() { Lab = lab, Session = session, Seconds = seconds, Question = question });
    }

    private static Task<IResult> UndoAsync(
        HttpContext http, string lab, Guid session, UndoTask undo, WorkPractice work, LabView view, CancellationToken cancellationToken) =>
        DoAsync(http, lab, session, work, view, "#tasks", learner => undo.HandleAsync(learner, session, cancellationToken), cancellationToken);

    private static Task<IResult> EnterAsync(
        HttpContext http,
        string lab,
        Guid session,
        int? terminal,
        IFormCollection form,
        WorkPractice work,
        LabView view,
        CancellationToken cancellationToken)
    {
        return TypeAsync(http, lab, session, terminal, work, view, SendAsync, cancellationToken);

        Task<LocalizedText?> SendAsync(Guid learner) =>
            work.EnterAsync(learner, session, terminal, form["line"], SentId.ForNew(http), cancellationToken);
    }

    private static Task<IResult> InterruptAsync(
        HttpContext http, string lab, Guid session, int? terminal, WorkPractice work, LabView view, CancellationToken cancellationToken)
    {
        return DoAsync(http, lab, session, work, view, TerminalAnchor(terminal), SendAsync, cancellationToken);

        Task<LocalizedText?> SendAsync(Guid learner) => work.InterruptAsync(learner, session, terminal, cancellationToken);
    }

    private static Task<IResult> EndInputAsync(
        HttpContext http, string lab, Guid session, int? terminal, WorkPractice work, LabView view, CancellationToken cancellationToken)
    {
        return TypeAsync(http, lab, session, terminal, work, view, SendAsync, cancellationToken);

        Task<LocalizedText?> SendAsync(Guid learner) => work.EndInputAsync(learner, session, terminal, cancellationToken);
    }

    /// <summary>Without a script the next page is all that the learner sees, so it waits a moment for the command's output.</summary>
    private static Task<IResult> TypeAsync(
        HttpContext http,
        string lab,
        Guid session,
        int? terminal,
        WorkPractice work,
        LabView view,
        Func<Guid, Task<LocalizedText?>> type,
        CancellationToken cancellationToken)
    {
        return DoAsync(http, lab, session, work, view, TerminalAnchor(terminal), TypeAndWaitAsync, cancellationToken);

        async Task<LocalizedText?> TypeAndWaitAsync(Guid learner)
        {
            var problem = await type(learner);
            if (problem is null && !IsQuiet(http) && await work.FindTerminalsAsync(learner, session, cancellationToken) is { } bench)
            {
                var idle = WorkPractice.FindTerminal(bench, terminal)!.WhenIdle;
                await Task.WhenAny(idle, Task.Delay(TimeSpan.FromSeconds(3), cancellationToken));
            }
            return problem;
        }
    }

    private static string TerminalAnchor(int? terminal) => terminal == 2 ? "#terminal-2" : "#terminal";

    /// <summary>The files as they are now, for a page whose terminal may have changed them.</summary>
    private static async Task<IResult> FilesAsync(HttpContext http, string lab, Guid session, WorkPractice work, CancellationToken cancellationToken) =>
        http.User.FindUserId() is { } learner && await work.FindTerminalsAsync(learner, session, cancellationToken) is { } bench
            ? await Fragment.ToResultAsync(
                http.RequestServices, FilesPanel.Of(bench.Terminals[0].Session.Files, $"{LabPages.Address(lab)}/sessions/{session}", live: true, bench.Asked))
            : TypedResults.NotFound();

    private static Task<IResult> SaveFileAsync(
        HttpContext http, string lab, Guid session, IFormCollection form, WorkPractice work, LabView view, CancellationToken cancellationToken)
    {
        return DoAsync(http, lab, session, work, view, "#files", SaveAsync, cancellationToken);

        async Task<LocalizedText?> SaveAsync(Guid learner)
        {
            var files = (await work.FindTerminalsAsync(learner, session, cancellationToken))?.Terminals[0].Session.Files;
            return FileOverwrite.FindRefusal(files, form)
                ?? await work.SaveFileAsync(learner, session, form["path"], form["text"], cancellationToken);
        }
    }

    private static bool IsQuiet(HttpContext http) => http.Request.Headers.ContainsKey("X-Quiet");

    internal static async Task<IResult> DoAsync(
        HttpContext http, string lab, Guid session, WorkPractice work, LabView view, string place, Func<Guid, Task<LocalizedText?>> act, CancellationToken cancellationToken)
    {
        if (http.User.FindUserId() is not { } learner || !await work.OwnsAsync(learner, session, cancellationToken)) return TypedResults.NotFound();
        var problem = await act(learner);
        if (IsQuiet(http)) return problem is null ? TypedResults.NoContent() : TypedResults.Problem(problem.Shown(), statusCode: StatusCodes.Status422UnprocessableEntity);
        return problem is null ? new SeeOther(LabPages.Address(lab) + place) : await LabPages.ViewAsync(http, lab, view, problem.Shown(), null, cancellationToken);
    }
}
