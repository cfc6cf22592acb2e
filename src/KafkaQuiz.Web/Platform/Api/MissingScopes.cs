using KafkaQuiz.Web.Features.Accounts.Tokens;

namespace KafkaQuiz.Web.Platform.Api;

/// <summary>The 403 for a personal access token that lacks a scope. Its owner can fix that alone, so it says how.</summary>
internal static class MissingScopes
{
    /// <summary>
    /// A token does no more than its scopes say: <c>read</c> for GET, <c>write</c> for the rest, and for endpoints marked with
    /// <see cref="TokenScope"/> that scope as well. A cookie has no scopes and is not limited here.
    /// </summary>
    /// <returns>Null if the call may go on.</returns>
    public static ProblemHttpResult? Check(HttpContext http, Settings settings)
    {
        if (http.User.Identity?.AuthenticationType != TokenAuthentication.SchemeName) return null;

        bool reads = HttpMethods.IsGet(http.Request.Method) || HttpMethods.IsHead(http.Request.Method);
        var wanted = http.GetEndpoint()!.Metadata.GetOrderedMetadata<TokenScope>().Select(scope => scope.Name)
            .Append(reads ? TokenScope.Read : TokenScope.Write);
        var missing = wanted.Where(scope => !http.User.HasClaim(TokenAuthentication.ScopeClaim, scope)).Distinct().ToList();
        return missing.Count == 0 ? null : ToProblem(http, settings, missing);
    }

    public static ProblemHttpResult ToProblem(HttpContext http, Settings settings, IReadOnlyList<string> missing)
    {
        const int Status = StatusCodes.Status403Forbidden;
        if (missing.Contains(TokenScope.BrowserOnly.Name))
        {
            string browserOnly = T(
                "토큰으로는 할 수 없는 작업입니다. 브라우저에서 로그인해 진행하세요.",
                "No token may do this. Sign in with a browser instead.");
            return TypedResults.Problem(browserOnly, statusCode: Status, title: FaultTexts.Title(Status));
        }

        string names = string.Join(", ", missing);
        string page = PublicAddress.Of(settings, http.Request, "/account/tokens");
        string detail = T(
            $"이 토큰에는 {names} 권한이 없습니다. 이 권한을 포함한 토큰을 새로 만드세요: {page}",
            missing.Count == 1
                ? $"This token lacks the scope {names}. Create a token that includes it: {page}"
                : $"This token lacks the scopes {names}. Create a token that includes them: {page}");
        return TypedResults.Problem(
            detail,
            statusCode: Status,
            title: FaultTexts.Title(Status),
            extensions: new Dictionary<string, object?> { ["missingScopes"] = missing });
    }
}
