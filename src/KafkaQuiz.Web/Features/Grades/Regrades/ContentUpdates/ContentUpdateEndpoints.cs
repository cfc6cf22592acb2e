using KafkaQuiz.Web.Features.Grades.Regrades.Pages;
using KafkaQuiz.Web.Features.Grades.Totals.Pages;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Grades.Regrades.ContentUpdates;

/// <summary>The page and the API with which an instructor decides about newer course content.</summary>
internal static class ContentUpdateEndpoints
{
    private const string Route = "/content/{id:guid}/{assignment:guid}";

    public static string Address(Assignment assignment) => $"{RegradePages.Address}/content/{assignment.ClassId}/{assignment.Id}";

    public static void MapPages(IEndpointRouteBuilder regrades)
    {
        regrades.MapGet(Route, ShowAsync);
        regrades.MapPost(Route, SubmitAsync);
    }

    public static void MapApi(IEndpointRouteBuilder regrades)
    {
        regrades.MapGet(Route, GetAsync).WithSummary("Compare the questions or the lab of a started assignment with the current course");
        regrades.MapPost(Route, DecideAsync).WithSummary("Switch an assignment to the current course content, or keep its own");
    }

    /// <summary>How the course differs from an assignment.</summary>
    /// <param name="NewerVersion">Identifies the current content; null if the assignment has it.</param>
    /// <param name="Changes">The questions or tasks that differ.</param>
    /// <param name="ChangedByUpgrade">Whether learners got different versions because it was started before version 0.3.0.</param>
    /// <param name="NeedsDecision">False if nothing differs, or an instructor has decided.</param>
    internal sealed record ContentUpdateJson(
        string? NewerVersion, IReadOnlyList<ContentChangeJson> Changes, bool ChangedByUpgrade, bool NeedsDecision);

    /// <summary>A question or task that differs.</summary>
    /// <param name="Id">Its id.</param>
    /// <param name="Before">Its text in the assignment; null if it is new.</param>
    /// <param name="After">Its text in the course; null if it was removed.</param>
    internal sealed record ContentChangeJson(string Id, string? Before, string? After);

    private static Task<IResult> ShowAsync(HttpContext http, Guid id, Guid assignment, ReadContentUpdate read) =>
        RenderAsync(http, id, assignment, read, []);

    private static async Task<IResult> SubmitAsync(
        HttpContext http, Guid id, Guid assignment, IFormCollection form, UpdateContent update, ReadContentUpdate read)
    {
        var decision = new ContentDecision(form["version"], form["switch"] == "1");
        var answer = await update.HandleAsync(http.User, id, assignment, decision, http.RequestAborted);
        return answer is Assignment decided
            ? new SeeOther(TotalsPages.OverviewAddress(decided))
            : await RenderAsync(http, id, assignment, read, answer.Errors ?? []);
    }

    private static async Task<IResult> RenderAsync(HttpContext http, Guid id, Guid assignment, ReadContentUpdate read, FormErrors errors) =>
        await read.HandleAsync(http.User, id, assignment, http.RequestAborted) is var (seat, update)
            ? ContentUpdatePage.Render(new(seat, update, errors)).WithStatus(errors)
            : TypedResults.NotFound();

    private static async Task<Results<Ok<ContentUpdateJson>, NotFound>> GetAsync(
        HttpContext http, Guid id, Guid assignment, ReadContentUpdate read, CancellationToken cancellationToken)
    {
        if (await read.HandleAsync(http.User, id, assignment, cancellationToken) is not var (_, update)) return TypedResults.NotFound();
        var changes = update.Changes.Select(change => new ContentChangeJson(change.Id, change.Before?.Shown(), change.After?.Shown()));
        return TypedResults.Ok(new ContentUpdateJson(update.NewerHash, [.. changes], update.WasChangedByUpgrade, update.NeedsDecision));
    }

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> DecideAsync(
        HttpContext http, Guid id, Guid assignment, ContentDecision body, UpdateContent update, CancellationToken cancellationToken) =>
        (await update.HandleAsync(http.User, id, assignment, body, cancellationToken)).ToApi();
}
