using KafkaQuiz.Web.Features.Accounts.Privacy.Accesses;
using KafkaQuiz.Web.Features.Grades.Regrades.Requests;
using KafkaQuiz.Web.Features.Quizzes.Json;

namespace KafkaQuiz.Web.Features.Grades.Regrades.Json;

/// <summary>Requests of learners under <c>/api/v1/regrades/requests</c>: the same use cases as the pages.</summary>
internal static class RequestApi
{
    public static void Map(IEndpointRouteBuilder regrades)
    {
        regrades.MapGet("/requests", ListAsync)
            .WithSummary("List a class's regrade requests (class staff only), or your own if no class is given");
        regrades.MapPost("/requests", AskAsync).WithSummary("Request a regrade of one answer in a submitted assignment");
        regrades.MapGet("/requests/{id:guid}", GetAsync)
            .WithSummary("Get a regrade request with the answer it refers to (class staff only)");
        regrades.MapPut("/requests/{id:guid}", AnswerAsync)
            .WithSummary("Respond to a regrade request by awarding new points or explaining why they are unchanged");
    }

    /// <summary>A regrade request.</summary>
    /// <param name="Id">Its id.</param>
    /// <param name="Learner">The learner who made the request.</param>
    /// <param name="Assignment">Id of the assignment.</param>
    /// <param name="Attempt">Id of the attempt.</param>
    /// <param name="Position">Position of the question in the attempt, starting at 1.</param>
    /// <param name="AskedAt">UTC.</param>
    /// <param name="Why">The learner's reason.</param>
    /// <param name="AnsweredAt">UTC; null while it is open.</param>
    /// <param name="Granted">Whether the answer's points were changed.</param>
    /// <param name="Answer">The reply to the learner.</param>
    internal sealed record RequestJson(
        Guid Id, string Learner, Guid Assignment, Guid Attempt, int Position, DateTimeOffset AskedAt, string Why, DateTimeOffset? AnsweredAt, bool Granted, string Answer)
    {
        public static RequestJson Of(RequestEntry entry) => new(
            entry.Request.Id, entry.Learner, entry.Assignment.Id, entry.Request.AttemptId, entry.Request.Position, entry.Request.AskedAt, entry.Request.Why, entry.Request.AnsweredAt,
            entry.Request.Granted, entry.Request.Answer);
    }

    /// <param name="Request">The request.</param>
    /// <param name="Response">The answer that the request refers to.</param>
    /// <param name="Outcome">The outcome of that answer.</param>
    internal sealed record RequestDetailJson(RequestJson Request, IReadOnlyDictionary<string, IReadOnlyList<string>> Response, OutcomeJson Outcome);

    private static async Task<Results<Ok<IReadOnlyList<RequestJson>>, NotFound>> ListAsync(HttpContext http, Guid? @class, ReadRequests requests, CancellationToken cancellationToken)
    {
        var list = @class is { } id ? await requests.OfClassAsync(http.User, id, cancellationToken) : await requests.OwnAsync(http.User, cancellationToken);
        if (list?.Seat is { } seat) http.Shows(seat.Class.Id);
        return list is null ? TypedResults.NotFound() : TypedResults.Ok<IReadOnlyList<RequestJson>>([.. list.Entries.Select(RequestJson.Of)]);
    }

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> AskAsync(HttpContext http, RequestForm body, AskForRegrade ask, CancellationToken cancellationToken) =>
        (await ask.HandleAsync(http.User, body, cancellationToken)).ToApi();

    private static async Task<Results<Ok<RequestDetailJson>, NotFound>> GetAsync(HttpContext http, Guid id, ReadRequests requests, CancellationToken cancellationToken)
    {
        if (await requests.FindAsync(http.User, id, cancellationToken) is not { } view) return TypedResults.NotFound();
        http.Shows(view.Seat.Class.Id, view.Assigned.MemberId);
        return TypedResults.Ok(new RequestDetailJson(RequestJson.Of(view.Entry), ItemJson.Fields(view.Item.Response), OutcomeJson.Of(view.Item)));
    }

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> AnswerAsync(
        HttpContext http, Guid id, RequestAnswerForm body, AnswerRequest answer, CancellationToken cancellationToken) =>
        (await answer.HandleAsync(http.User, id, body, cancellationToken)).ToApi();
}
