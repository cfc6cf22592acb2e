using KafkaQuiz.Web.Platform.Host.Repeats;

namespace KafkaQuiz.Web.Features.Exams.Sittings;

/// <summary>The sittings of an exam under <c>/api/v1/classes/{id}</c>.</summary>
internal static class SittingApi
{
    public static void Map(IEndpointRouteBuilder classes)
    {
        const string One = SittingPages.Route + "/{sitting:guid}";
        classes.MapGet(SittingPages.Route, ListAsync)
            .WithSummary("List an exam's sittings after the first, which has the exam's own times");
        classes.MapPost(SittingPages.Route, CreateAsync).TakeOnce().WithSummary("Add a sitting for sections, or a make-up for learners");
        classes.MapPut(One, ChangeAsync).WithSummary("Update a sitting; omitted fields are unchanged");
        classes.MapDelete(One, DeleteAsync).WithSummary("Delete a sitting in which nobody has started");
    }

    /// <param name="Id">Its id.</param>
    /// <param name="OpensAt">UTC.</param>
    /// <param name="ClosesAt">UTC.</param>
    /// <param name="AccessCode">Empty if the exam's code applies; returned only to instructors.</param>
    /// <param name="Groups">Its sections.</param>
    /// <param name="Members">Ids of the members who take it whatever their section is.</param>
    internal sealed record SittingJson(
        Guid Id, DateTimeOffset OpensAt, DateTimeOffset ClosesAt, string? AccessCode, IReadOnlyList<string> Groups,
        IReadOnlyList<Guid> Members)
    {
        public static SittingJson From(ExamSitting sitting) =>
            new(sitting.Id, sitting.OpensAt, sitting.EndsAt, sitting.AccessCode, sitting.Groups, sitting.Members);
    }

    private static async Task<Results<Ok<List<SittingJson>>, NotFound>> ListAsync(
        HttpContext http, Guid id, Guid assignment, EditSittings edit, CancellationToken cancellationToken)
    {
        if (await edit.ListAsync(http.User, id, assignment, cancellationToken) is not { } list) return TypedResults.NotFound();
        var sittings = list.Exam.GetSittings().ConvertAll(SittingJson.From);
        return TypedResults.Ok(list.Seat.Manages ? sittings : sittings.ConvertAll(sitting => sitting with { AccessCode = null }));
    }

    private static async Task<Results<Ok<SittingJson>, NotFound, ValidationProblem>> CreateAsync(
        HttpContext http, Guid id, Guid assignment, SittingForm body, EditSittings edit, CancellationToken cancellationToken) =>
        (await edit.SaveAsync(http.User, id, assignment, null, body, cancellationToken)).ToApi(SittingJson.From);

    private static async Task<Results<Ok<SittingJson>, NotFound, ValidationProblem>> ChangeAsync(
        HttpContext http, Guid id, Guid assignment, Guid sitting, SittingForm body, EditSittings edit,
        CancellationToken cancellationToken) =>
        (await edit.SaveAsync(http.User, id, assignment, sitting, body, cancellationToken)).ToApi(SittingJson.From);

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> DeleteAsync(
        HttpContext http, Guid id, Guid assignment, Guid sitting, EditSittings edit, CancellationToken cancellationToken) =>
        (await edit.DeleteAsync(http.User, id, assignment, sitting, cancellationToken)).ToApi();
}
