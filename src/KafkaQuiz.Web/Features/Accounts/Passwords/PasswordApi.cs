using System.ComponentModel.DataAnnotations;
using KafkaQuiz.Web.Platform.Api;
using KafkaQuiz.Web.Platform.Host.Repeats;

namespace KafkaQuiz.Web.Features.Accounts.Passwords;

internal static class PasswordApi
{
    internal sealed record ForgotJson(string? Email);

    /// <param name="Current">The current password.</param>
    /// <param name="New">8 to 256 characters; common passwords are rejected.</param>
    internal sealed record ChangeJson(string? Current, [property: Required] string? New);

    public static void MapApi(IEndpointRouteBuilder api)
    {
        var passwords = api.MapGroup("").WithMetadata(TokenScope.BrowserOnly).WithTags("passwords");
        passwords.MapPost("/password/forgot", ForgotAsync).TakeOnce().AllowAnonymous().RequireRateLimiting(RateLimits.SignIn)
            .WithSummary("Send a password reset link; the response does not reveal whether the address has an account")
            .ProducesProblem(StatusCodes.Status503ServiceUnavailable);
        passwords.MapPost("/password/reset", ResetAsync).AllowAnonymous().RequireRateLimiting(RateLimits.SignIn).QueuedForHashing()
            .WithSummary("Reset a password with the user and code from the reset link; ends all sessions");
        passwords.MapPut("/me/password", ChangeAsync).RequireAuthorization(AccountPolicies.Account)
            .WithSummary("Change your password; ends all other sessions");
    }

    private static async Task<Results<Accepted, ProblemHttpResult>> ForgotAsync(HttpContext http, ForgotJson body, ForgotPassword forgot) =>
        await forgot.HandleAsync(http, body.Email)
            ? TypedResults.Accepted((string?)null)
            : TypedResults.Problem(ForgotPassword.NoAddress, statusCode: StatusCodes.Status503ServiceUnavailable);

    private static async Task<Results<NoContent, ValidationProblem>> ResetAsync(
        ResetPasswordForm body, ResetPassword reset, CancellationToken cancellationToken)
    {
        var errors = await reset.HandleAsync(body, cancellationToken);
        return errors.Count == 0 ? TypedResults.NoContent() : errors.ToProblem();
    }

    private static async Task<Results<NoContent, ValidationProblem>> ChangeAsync(
        HttpContext http, ChangeJson body, ChangePassword change, CancellationToken cancellationToken)
    {
        var errors = await change.HandleAsync(http, body.Current, body.New, cancellationToken);
        return errors.Count == 0 ? TypedResults.NoContent() : errors.ToProblem();
    }
}
