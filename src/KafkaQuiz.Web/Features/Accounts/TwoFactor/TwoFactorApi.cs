using System.ComponentModel.DataAnnotations;
using KafkaQuiz.Web.Platform.Api;

namespace KafkaQuiz.Web.Features.Accounts.TwoFactor;

internal static class TwoFactorApi
{
    /// <param name="Password">The current password.</param>
    internal sealed record PasswordJson(string? Password);

    /// <param name="Password">The current password.</param>
    /// <param name="Code">The code that the authenticator app shows for the key.</param>
    internal sealed record TurnOnJson(string? Password, [property: Required] string? Code);

    /// <param name="RecoveryCodes">Returned only once. Each code is valid for one sign-in.</param>
    internal sealed record CodesJson(IReadOnlyList<string> RecoveryCodes);

    public static void MapApi(IEndpointRouteBuilder api)
    {
        var own = api.MapGroup("/me/two-factor").RequireAuthorization(AccountPolicies.Account)
            .WithMetadata(TokenScope.BrowserOnly).WithTags("second factor");
        own.MapGet("", async (HttpContext http, AuthenticatorApp app) => TypedResults.Ok(await app.ShowAsync(http)))
            .WithSummary("Get the two-factor authentication status and, if it is off, the key for an authenticator app");
        own.MapPost("", TurnOnAsync).WithSummary("Turn on two-factor authentication; returns the recovery codes");
        own.MapPost("/off", TurnOffAsync).WithSummary("Turn off two-factor authentication");
        own.MapPost("/recovery-codes", RenewCodesAsync).WithSummary("Generate new recovery codes, invalidating the old ones");
    }

    private static async Task<Results<Ok<CodesJson>, ValidationProblem>> TurnOnAsync(
        HttpContext http, TurnOnJson body, AuthenticatorApp app, CancellationToken cancellationToken) =>
        Answer(await app.TurnOnAsync(http, body.Password, body.Code, cancellationToken));

    private static async Task<Results<NoContent, ValidationProblem>> TurnOffAsync(
        HttpContext http, PasswordJson body, AuthenticatorApp app, CancellationToken cancellationToken)
    {
        var errors = await app.TurnOffAsync(http, body.Password, cancellationToken);
        return errors.Count == 0 ? TypedResults.NoContent() : errors.ToProblem();
    }

    private static async Task<Results<Ok<CodesJson>, ValidationProblem>> RenewCodesAsync(
        HttpContext http, PasswordJson body, AuthenticatorApp app, CancellationToken cancellationToken) =>
        Answer(await app.RenewCodesAsync(http, body.Password, cancellationToken));

    private static Results<Ok<CodesJson>, ValidationProblem> Answer((IReadOnlyList<string>? Codes, FormErrors Errors) outcome) =>
        outcome.Errors.Count == 0 ? TypedResults.Ok(new CodesJson(outcome.Codes ?? [])) : outcome.Errors.ToProblem();
}
