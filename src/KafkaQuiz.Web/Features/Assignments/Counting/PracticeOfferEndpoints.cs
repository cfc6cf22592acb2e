using KafkaQuiz.Web.Features.Labs.Pages;

namespace KafkaQuiz.Web.Features.Assignments.Counting;

/// <summary>The form and the API route of <see cref="OfferPractice"/>.</summary>
internal static class PracticeOfferEndpoints
{
    private const string Route = "{id:guid}/assignments/{assignment:guid}/practice-offer";

    public static void MapPages(IEndpointRouteBuilder classes) => classes.MapPost(Route, SubmitAsync);

    public static void MapApi(IEndpointRouteBuilder classes) => classes.MapPut(Route, PutAsync)
        .WithSummary("Offer a practice quiz or an earlier term's lab result for its assignment, which shows it to the staff; or withdraw it");

    /// <param name="Attempt">The id of your submitted attempt, or of your lab evaluation; null withdraws the offer.</param>
    internal sealed record PracticeOfferRequest(Guid? Attempt);

    private static async Task<IResult> SubmitAsync(
        HttpContext http, Guid id, Guid assignment, IFormCollection form, OfferPractice offer, CancellationToken cancellationToken)
    {
        if (!Guid.TryParse(form["attempt"], out var attempt)) return TypedResults.NotFound();
        var answer = await offer.HandleAsync(http.User, id, assignment, form.ContainsKey("withdraw") ? null : attempt, cancellationToken);

        // Only an outdated page sends an offer that is refused. The new page says that the attempt does not count, and offers nothing.
        if (answer is Missing) return TypedResults.NotFound();
        string lab = form["lab"].ToString();
        return new SeeOther(lab.Length > 0 ? LabPages.Address(Uri.EscapeDataString(lab)) : $"/attempts/{attempt}");
    }

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> PutAsync(
        HttpContext http, Guid id, Guid assignment, PracticeOfferRequest request, OfferPractice offer, CancellationToken cancellationToken) =>
        (await offer.HandleAsync(http.User, id, assignment, request.Attempt, cancellationToken)).ToApi();
}
