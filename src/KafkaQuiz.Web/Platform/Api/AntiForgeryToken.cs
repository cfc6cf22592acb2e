using Microsoft.AspNetCore.Antiforgery;

namespace KafkaQuiz.Web.Platform.Api;

/// <summary><c>GET /api/v1/anti-forgery-token</c>: what a script of this site sends back with calls that change something.</summary>
internal static class AntiForgeryToken
{
    /// <param name="Header">Name of the request header.</param>
    /// <param name="Token">The header's value.</param>
    internal sealed record Answer(string Header, string Token);

    public static void Map(IEndpointRouteBuilder api) => api.MapGet("/anti-forgery-token", Handle).AllowAnonymous().WithTags("session")
        .WithSummary("Get the anti-forgery header required for cookie-authenticated writes; it changes on sign-in and sign-out");

    private static Ok<Answer> Handle(HttpContext http, IAntiforgery antiforgery)
    {
        var tokens = antiforgery.GetAndStoreTokens(http);
        return TypedResults.Ok(new Answer(tokens.HeaderName!, tokens.RequestToken!));
    }
}
