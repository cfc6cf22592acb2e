using System.Security.Claims;
using KafkaQuiz.Data.Regrades;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Accounts.Privacy.Accesses;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Grades.Regrades.Checks;
using KafkaQuiz.Web.Features.Grades.Regrades.ContentUpdates;
using KafkaQuiz.Web.Features.Grades.Regrades.Rejected;
using KafkaQuiz.Web.Features.Grades.Regrades.Stuck;
using KafkaQuiz.Web.Features.Grades.Totals;
using KafkaQuiz.Web.Platform.Api;
using KafkaQuiz.Web.Platform.Host.Repeats;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Grades.Regrades.Json;

/// <summary>Regrades under <c>/api/v1/regrades</c>: the same use cases as the pages.</summary>
internal static class RegradeApi
{
    public static void Map(IEndpointRouteBuilder api)
    {
        var regrades = api.MapGroup("/regrades").RequireAuthorization(AccountPolicies.Account).WithTags("regrades")
            .AddEndpointFilter(GradeLockFilter.RunAsync);
        regrades.MapGet("", ListAsync).WithSummary("List regrades for one class, or all that you can access, newest first");
        regrades.MapPost("", StartAsync).RequireRateLimiting(RateLimits.Costly)
            .WithSummary("Regrade a question or a lab; reusing an id has no effect");
        regrades.MapPost("/preview", PreviewAsync).RequireRateLimiting(RateLimits.Costly)
            .WithSummary("Preview how a regrade would affect each learner, 100 per page, without saving");
        regrades.MapGet("/{id:guid}", GetAsync).WithSummary("Get a regrade with its progress and point changes");
        regrades.MapPost("/{id:guid}/undo", UndoAsync).WithSummary("Undo a regrade, restoring every answer's previous points");
        RejectedAnswerApi.Map(regrades);
        StuckApi.Map(regrades);
        ContentUpdateEndpoints.MapApi(regrades);
        RequestApi.Map(regrades);
        AnswerPointsApi.Map(regrades);
        GradeCheckApi.Map(regrades);
    }

    /// <summary>A regrade.</summary>
    /// <param name="Id">Its id.</param>
    /// <param name="Kind">What is regraded.</param>
    /// <param name="Subject">Id of the question or the lab.</param>
    /// <param name="Class">The class whose work is regraded; null for all learners.</param>
    /// <param name="Mode">How it is regraded.</param>
    /// <param name="NeverLower">Whether the regrade never lowers anyone's points.</param>
    /// <param name="Why">The reason.</param>
    /// <param name="By">The user who started it; empty if that account was deleted.</param>
    /// <param name="At">UTC.</param>
    /// <param name="Total">Number of submissions to check.</param>
    /// <param name="Left">Number of submissions remaining.</param>
    /// <param name="Unlike">Number of submissions left unchanged because the new version cannot grade them.</param>
    /// <param name="FinishedAt">UTC; null while in progress.</param>
    /// <param name="UndoneAt">UTC; null unless it was undone.</param>
    internal sealed record RegradeJson(
        Guid Id,
        [Values(typeof(RegradeKind))] string Kind,
        string Subject,
        Guid? Class,
        [Values(typeof(RegradeMode))] string Mode,
        bool NeverLower,
        string Why,
        string By,
        DateTimeOffset At,
        int Total,
        int Left,
        int Unlike,
        DateTimeOffset? FinishedAt,
        DateTimeOffset? UndoneAt)
    {
        public static RegradeJson Of(RegradeEntry entry) => new(
            entry.Run.Id, entry.Run.Kind == RegradeKind.Lab ? "lab" : "question", entry.Run.Subject, entry.Run.ClassId, RegradeTexts.Key(entry.Run.Mode), entry.Run.NeverLower,
            entry.Run.Why, entry.By, entry.Run.At, entry.Run.Total, entry.Left, entry.Run.Unlike, entry.Run.FinishedAt, entry.Run.UndoneAt);
    }

    /// <param name="Regrade">The regrade.</param>
    /// <param name="Changed">Number of answers whose points changed.</param>
    /// <param name="Page">Page number, starting at 1; 100 entries per page.</param>
    /// <param name="Marks">The entries on this page, oldest submission first.</param>
    internal sealed record RegradeDetailJson(RegradeJson Regrade, int Changed, int Page, IReadOnlyList<MarkJson> Marks);

    /// <param name="Learner">Name of the learner.</param>
    /// <param name="At">UTC.</param>
    /// <param name="Was">Points before the regrade.</param>
    /// <param name="Is">Points after the regrade.</param>
    /// <param name="Max">Maximum points.</param>
    internal sealed record MarkJson(string Learner, DateTimeOffset At, decimal Was, decimal Is, decimal Max);

    /// <param name="Raised">Number of answers that would gain points.</param>
    /// <param name="Lowered">Number of answers that would lose points.</param>
    /// <param name="Same">Number of answers whose points would not change.</param>
    /// <param name="Unlike">Number of answers left unchanged because the new version cannot grade them.</param>
    /// <param name="Page">Page number, starting at 1.</param>
    /// <param name="Pages">Number of pages.</param>
    /// <param name="Changes">The changes on this page.</param>
    internal sealed record PreviewJson(int Raised, int Lowered, int Same, int Unlike, int Page, int Pages, IReadOnlyList<ChangeJson> Changes);

    /// <param name="Learner">Name of the learner.</param>
    /// <param name="Work">Id of the attempt or the lab's evaluation.</param>
    /// <param name="At">UTC.</param>
    /// <param name="Was">Current points.</param>
    /// <param name="Is">Points after the regrade.</param>
    /// <param name="Max">Maximum points.</param>
    /// <param name="Unlike">Why it is skipped; null if it is regraded.</param>
    /// <param name="ResultWas">The current assignment result, 0 to 100; null if there is none.</param>
    /// <param name="ResultIs">The assignment result after the regrade.</param>
    /// <param name="StudentNumber">The learner's student number on the class roster; may be empty.</param>
    internal sealed record ChangeJson(
        string Learner, Guid Work, DateTimeOffset At, decimal Was, decimal Is, decimal Max, string? Unlike, decimal? ResultWas, decimal? ResultIs, string StudentNumber);

    private static async Task<Results<Ok<IReadOnlyList<RegradeJson>>, NotFound>> ListAsync(HttpContext http, Guid? @class, ReadRegrades regrades, CancellationToken cancellationToken) =>
        await regrades.ListAsync(http.User, @class, cancellationToken) is { } list
            ? TypedResults.Ok<IReadOnlyList<RegradeJson>>([.. list.Entries.Select(RegradeJson.Of)])
            : TypedResults.NotFound();

    private static async Task<Results<Ok<PreviewJson>, NotFound, ValidationProblem>> PreviewAsync(
        HttpContext http, RegradeForm body, int? page, PreviewRegrade preview, CancellationToken cancellationToken)
    {
        var answer = await preview.HandleAsync(http.User, body, page, cancellationToken);
        if (answer is RegradePreview { Run: var run }) http.Shows(run.ClassId, subject: run.Subject);
        return answer.ToApi(dry => new PreviewJson(dry.Raised, dry.Lowered, dry.Same, dry.Unlike, dry.Page, dry.Pages, [.. dry.Shown.Select(change => Of(change, dry))]));
    }

    private static async Task<Results<Ok<RegradeJson>, NotFound, ValidationProblem>> StartAsync(
        HttpContext http, RegradeForm body, StartRegrade start, ReadRegrades regrades, CancellationToken cancellationToken) =>
        await AnswerAsync(http.User, await start.HandleAsync(http.User, body with { Id = body.Id ?? SentId.ForNew(http) }, cancellationToken), regrades, cancellationToken);

    private static async Task<Results<Ok<RegradeDetailJson>, NotFound>> GetAsync(HttpContext http, Guid id, int? page, ReadRegrades regrades, CancellationToken cancellationToken)
    {
        if (await regrades.FindAsync(http.User, id, page, cancellationToken) is not { Entry.Run: var run } view) return TypedResults.NotFound();
        http.Shows(run.ClassId, subject: run.Subject);
        return TypedResults.Ok(new RegradeDetailJson(
            RegradeJson.Of(view.Entry), view.Changed, view.Page,
            [.. view.Marks.Select(mark => new MarkJson(mark.Learner, mark.At, mark.Was.ToDecimal(), mark.Is.ToDecimal(), mark.Max.ToDecimal()))]));
    }

    private static async Task<Results<Ok<RegradeJson>, NotFound, ValidationProblem>> UndoAsync(
        HttpContext http, Guid id, UndoRegrade undo, ReadRegrades regrades, CancellationToken cancellationToken) =>
        await AnswerAsync(http.User, await undo.HandleAsync(http.User, id, cancellationToken), regrades, cancellationToken);

    internal static async Task<Results<Ok<RegradeJson>, NotFound, ValidationProblem>> AnswerAsync(
        ClaimsPrincipal user, ClassAnswer<RegradeRun> answer, ReadRegrades regrades, CancellationToken cancellationToken)
    {
        if (answer is FormErrors errors) return errors.ToProblem();
        return answer is RegradeRun run && await regrades.FindAsync(user, run.Id, null, cancellationToken) is { } view ? TypedResults.Ok(RegradeJson.Of(view.Entry)) : TypedResults.NotFound();
    }

    private static ChangeJson Of(RegradeChange change, RegradePreview dry)
    {
        var result = dry.Results.GetValueOrDefault(change.Work);
        return new(
            dry.Names.GetValueOrDefault(change.Learner, ""), change.Work, change.At, change.Was.ToDecimal(), change.Is.ToDecimal(), change.Max.ToDecimal(), change.Unlike?.Shown(),
            AssignmentTexts.Exact(result.Was), AssignmentTexts.Exact(result.Is), dry.Numbers.GetValueOrDefault(change.Learner, ""));
    }
}
