using System.ComponentModel.DataAnnotations;
using System.Globalization;
using KafkaQuiz.Web.Features.Accounts.Administration;
using KafkaQuiz.Web.Features.Accounts.Passwords;
using KafkaQuiz.Web.Platform.Api;

namespace KafkaQuiz.Web.Features.Accounts.SigningUp;

internal static class SignUpApi
{
    /// <param name="AdministratorCode">
    /// The code from the administrator link, which allows sign-up while registration is closed; otherwise omit it.
    /// </param>
    /// <param name="Consent">
    /// Version of the privacy notice (<c>GET /api/v1/privacy</c>) that the user accepted. If omitted, the site asks for consent later.
    /// </param>
    internal sealed record SignUpJson(
        [property: Required] string? Email,
        [property: Required] string? Name,
        [property: Required] string? Password,
        string? AdministratorCode,
        int? Consent);

    public static void MapApi(IEndpointRouteBuilder api) => api.MapPost("/sign-up", SignUpAsync).AllowAnonymous()
        .WithMetadata(TokenScope.BrowserOnly).RequireRateLimiting(RateLimits.SignUp).QueuedForHashing().WithTags("session")
        .WithSummary("Create an account and sign in; a guest's work is transferred to the account")
        .ProducesProblem(StatusCodes.Status409Conflict);

    private static async Task<Results<Created, ValidationProblem, ProblemHttpResult>> SignUpAsync(
        HttpContext http, SignUpJson body, SignUp signUp, CancellationToken cancellationToken)
    {
        if (http.User.HasAccount())
            return TypedResults.Problem(T("이미 로그인되어 있습니다. 먼저 로그아웃하세요.", "You are already signed in. Sign out first."), statusCode: StatusCodes.Status409Conflict);
        var from = body.AdministratorCode is { } code ? AdministratorLink.Path + code : null;
        var form = new SignUpForm(body.Email, body.Name, body.Password, from) { Agreement = new(body.Consent?.ToString(CultureInfo.InvariantCulture), IsAsked: false) };
        var errors = await signUp.HandleAsync(http, form, cancellationToken);
        return errors.Count == 0 ? TypedResults.Created("/api/v1/me") : errors.ToProblem();
    }
}
