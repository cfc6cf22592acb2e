using Microsoft.AspNetCore.Mvc;

namespace KafkaQuiz.Web.Features.Accounts.TwoFactor;

internal static class TwoFactorEndpoints
{
    public const string RevisionField = "revision";

    public static void Map(IEndpointRouteBuilder site)
    {
        var pages = site.MapGroup("/account/two-factor").RequireAuthorization(AccountPolicies.Account);
        pages.MapGet("", async (HttpContext http, AuthenticatorApp app) => await Page(http, app, null, []));
        pages.MapPost("", TurnOn);
        pages.MapPost("/off", TurnOff);
        pages.MapPost("/recovery-codes", RenewCodes);
    }

    private static async Task<RazorComponentResult> TurnOn(
        HttpContext http, AuthenticatorApp app, [FromForm] string? password, [FromForm] string? code, CancellationToken cancellationToken)
    {
        if (await FindRepeatAsync(http, app) is { } repeat) return await Page(http, app, null, repeat);
        var (codes, errors) = await app.TurnOnAsync(http, password, code, cancellationToken);
        return await Page(http, app, codes, errors);
    }

    private static async Task<RazorComponentResult> TurnOff(
        HttpContext http, AuthenticatorApp app, [FromForm] string? password, CancellationToken cancellationToken) =>
        await Page(http, app, null, await app.TurnOffAsync(http, password, cancellationToken));

    private static async Task<RazorComponentResult> RenewCodes(
        HttpContext http, AuthenticatorApp app, [FromForm] string? password, CancellationToken cancellationToken)
    {
        if (await FindRepeatAsync(http, app) is { } repeat) return await Page(http, app, null, repeat);
        var (codes, errors) = await app.RenewCodesAsync(http, password, cancellationToken);
        return await Page(http, app, codes, errors);
    }

    /// <summary>Reloading the page that shows new codes posts its form again, which must not void the codes that were just saved.</summary>
    /// <remarks><c>TakeOnce</c> would store a quick hash of the form, and so of the password.</remarks>
    private static async Task<FormErrors?> FindRepeatAsync(HttpContext http, AuthenticatorApp app) =>
        http.Request.Form.TryGetValue(RevisionField, out var revision) && revision != await app.GetRevisionAsync(http)
            ? new("", T(
                "이미 보낸 양식이거나 그사이 계정이 바뀌어서 아무것도 바꾸지 않았습니다. 마지막으로 받은 복구 코드는 그대로입니다.",
                "Nothing was changed: this form was sent before, or your account has changed since. "
                + "Your latest recovery codes are as they were."))
            : null;

    private static async Task<RazorComponentResult> Page(
        HttpContext http, AuthenticatorApp app, IReadOnlyList<string>? codes, FormErrors errors)
    {
        var (hasPassword, needsSignIn) = await app.GetProofAsync(http);
        return TwoFactorPage.Render(new()
        {
            Authenticator = await app.ShowAsync(http),
            Codes = codes,
            Errors = errors,
            HasPassword = hasPassword,
            NeedsSignIn = needsSignIn,
            Revision = await app.GetRevisionAsync(http),
        }).WithStatus(errors);
    }
}
