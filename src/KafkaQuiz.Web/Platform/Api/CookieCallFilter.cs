using KafkaQuiz.Web.Features.Accounts.Tokens;
using Microsoft.AspNetCore.Antiforgery;

namespace KafkaQuiz.Web.Platform.Api;

/// <summary>
/// A call that changes something and is authenticated by the browser's cookie must carry an anti-forgery token, in the header
/// <c>RequestVerificationToken</c>; a call with a personal access token need not, for no browser adds that by itself.
/// </summary>
internal sealed class CookieCallFilter(IAntiforgery antiforgery) : IEndpointFilter
{
    public async ValueTask<object?> InvokeAsync(EndpointFilterInvocationContext context, EndpointFilterDelegate next)
    {
        var http = context.HttpContext;
        var changes = !HttpMethods.IsGet(http.Request.Method) && !HttpMethods.IsHead(http.Request.Method);
        if (changes && http.User.Identity?.AuthenticationType != TokenAuthentication.SchemeName && !await antiforgery.IsRequestValidAsync(http))
            return Refuse();
        return await next(context);
    }

    private static ProblemHttpResult Refuse()
    {
        const int Status = StatusCodes.Status400BadRequest;
        string detail = T(
            "RequestVerificationToken 헤더가 없거나 만료되었습니다. GET /api/v1/anti-forgery-token으로 새로 받거나 개인 액세스 토큰을 사용하세요.",
            "The RequestVerificationToken header is missing or has expired. "
            + "Get a new one from GET /api/v1/anti-forgery-token, or use a personal access token.");
        return TypedResults.Problem(detail, statusCode: Status, title: FaultTexts.Title(Status));
    }
}
