namespace KafkaQuiz.Web.Features.Exams.ExtraTime;

/// <summary>The grants of extra minutes, as the live view lists them.</summary>
internal static class TimeGrantApi
{
    public static void Map(IEndpointRouteBuilder classes)
    {
        classes.MapGet("{id:guid}/assignments/{assignment:guid}/time/grants", ListAsync)
            .WithSummary("List the grants of extra minutes that are in force");
        classes.MapPost("{id:guid}/assignments/{assignment:guid}/time/undo", UndoAsync)
            .WithSummary("Undo one grant of extra minutes; learners keep the minutes that they have already used");
    }

    /// <summary>The extra minutes that the staff gave at an assignment.</summary>
    /// <param name="Grants">Newest first.</param>
    internal sealed record TimeGrantsJson(IReadOnlyList<ListedTimeGrant> Grants);

    private static async Task<Results<Ok<TimeGrantsJson>, NotFound>> ListAsync(
        HttpContext http, Guid id, Guid assignment, ListTimeGrants list, CancellationToken cancellationToken) =>
        await list.HandleAsync(http.User, id, assignment, cancellationToken) is { } grants
            ? TypedResults.Ok(new TimeGrantsJson(grants))
            : TypedResults.NotFound();

    private static async Task<Results<Ok<UndoneTime>, NotFound, ValidationProblem>> UndoAsync(
        HttpContext http, Guid id, Guid assignment, UndoTimeForm body, UndoTimeGrant undo, CancellationToken cancellationToken) =>
        (await undo.HandleAsync(http.User, id, assignment, body, cancellationToken)).ToApi(undone => undone);
}
