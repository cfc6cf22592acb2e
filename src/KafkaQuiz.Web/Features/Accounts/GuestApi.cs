using KafkaQuiz.Web.Platform.Api;

namespace KafkaQuiz.Web.Features.Accounts;

/// <summary><c>POST /api/v1/guest</c>: a client starts without an account, as a visitor of the pages does with the first quiz or lab.</summary>
internal static class GuestApi
{
    /// <param name="Id">Id of the new guest, or of the caller if they already have a session.</param>
    internal sealed record GuestJson(Guid Id);

    public static void MapApi(IEndpointRouteBuilder api) => api.MapPost("/guest", StartAsync).AllowAnonymous()
        .WithMetadata(TokenScope.BrowserOnly).WithTags("session")
        .WithSummary("Start a cookie-based guest session; signing up keeps the guest's work")
        .ProducesProblem(StatusCodes.Status403Forbidden);

    private static async Task<Results<Ok<GuestJson>, ProblemHttpResult>> StartAsync(HttpContext http, Guests guests) =>
        await guests.EnsureUserAsync(http) is { } id
            ? TypedResults.Ok(new GuestJson(id))
            : TypedResults.Problem(
                T("이 서버에서는 로그인해야 풀 수 있습니다. 먼저 로그인하세요.", "This server does not allow guests. Sign in first."), statusCode: StatusCodes.Status403Forbidden);
}
