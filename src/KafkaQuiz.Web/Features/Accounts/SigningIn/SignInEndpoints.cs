using System.Globalization;
using KafkaQuiz.Web.Features.Accounts.Passwords;
using Microsoft.AspNetCore.Mvc;

namespace KafkaQuiz.Web.Features.Accounts.SigningIn;

internal static class SignInEndpoints
{
    public static void Map(IEndpointRouteBuilder site)
    {
        site.MapGet("/sign-in", Show);
        // The allowance may be used up on arrival, or by those ahead in the queue.
        site.MapPost("/sign-in", Submit).AddEndpointFilter(CheckAllowanceAsync).QueuedUntilHashed().AddEndpointFilter(CheckAllowanceAsync);
        site.MapGet("/sign-in/second-factor", ShowSecondFactor);
        site.MapPost("/sign-in/second-factor", SubmitSecondFactor).RequireRateLimiting(RateLimits.SignIn);
        site.MapPost("/sign-out", (Delegate)SignOutAsync);
    }

    /// <param name="http">The request.</param>
    /// <param name="returnUrl">Where to go on.</param>
    /// <param name="saved">Whether the visitor has just set a password by a link.</param>
    /// <param name="deleted">Whether the visitor has just deleted their account.</param>
    private static Results<RazorComponentResult, RedirectHttpResult> Show(
        HttpContext http, string? returnUrl, bool? saved, bool? deleted) => http.User.HasAccount()
        ? LocalUrl.Redirect(returnUrl)
        : SignInPage.Render(
            new() { Form = new(null, null, false, returnUrl), Errors = [], HasNewPassword = saved ?? false, IsDeleted = deleted ?? false });

    private static ValueTask<object?> CheckAllowanceAsync(EndpointFilterInvocationContext context, EndpointFilterDelegate next)
    {
        var http = context.HttpContext;
        if (!context.Arguments.OfType<SignInAllowance>().Single().IsUsedUp(http)) return next(context);
        http.Response.Headers.RetryAfter = SignInAllowance.Window.TotalSeconds.ToString(CultureInfo.InvariantCulture);
        return new(TypedResults.StatusCode(StatusCodes.Status429TooManyRequests));
    }

    private static async Task<Results<RazorComponentResult, RedirectHttpResult>> Submit(
        HttpContext http, SignIn signIn, SignInAllowance allowance, [FromForm] string? email, [FromForm] string? password,
        [FromForm] string? remember, [FromForm] string? returnUrl, CancellationToken cancellationToken)
    {
        var form = new SignInForm(email, password, remember is not null, returnUrl);
        Guid? signedIn = null;
        SignIn.Outcome outcome;
        try
        {
            outcome = await signIn.HandleAsync(http, form, cancellationToken);
            if (outcome == SignIn.Outcome.Done) signedIn = http.User.FindUserId();
        }
        finally
        {
            // Also if the visitor has hung up meanwhile, as the hash was computed.
            allowance.Spend(http, signedIn);
        }

        return outcome switch
        {
            SignIn.Outcome.Done => LocalUrl.Redirect(returnUrl),
            SignIn.Outcome.SecondFactor => TypedResults.LocalRedirect(
                $"/sign-in/second-factor?remember={form.Remember}&returnUrl={Uri.EscapeDataString(returnUrl ?? "/")}"),
            SignIn.Outcome.Locked => Page(form, new("", SignInTexts.Locked)),
            SignIn.Outcome.TurnedOff => Page(form, new("", SignInTexts.SingleSignOnOnly)),
            _ => Page(form, new("", SignInTexts.WrongPassword)),
        };
    }

    private static async Task<Results<RazorComponentResult, RedirectHttpResult>> ShowSecondFactor(
        SecondFactor secondFactor, bool? remember, string? returnUrl) =>
        await secondFactor.IsExpectedAsync() ? SecondFactorView(remember ?? false, returnUrl, []) : LocalUrl.Redirect("/sign-in");

    private static async Task<Results<RazorComponentResult, RedirectHttpResult>> SubmitSecondFactor(
        HttpContext http, SecondFactor secondFactor, [FromForm] string? code, [FromForm] bool? remember, [FromForm] string? returnUrl,
        CancellationToken cancellationToken)
    {
        if (!await secondFactor.IsExpectedAsync()) return LocalUrl.Redirect("/sign-in");
        return await secondFactor.HandleAsync(http, code, remember ?? false, cancellationToken) switch
        {
            SignIn.Outcome.Done => LocalUrl.Redirect(returnUrl),
            SignIn.Outcome.Locked => SecondFactorView(remember ?? false, returnUrl, new("", SignInTexts.Locked)),
            _ => SecondFactorView(remember ?? false, returnUrl, new("code", SignInTexts.WrongCode)),
        };
    }

    private static async Task<RedirectHttpResult> SignOutAsync(HttpContext http)
    {
        await SignOut.HandleAsync(http);
        return TypedResults.LocalRedirect("/");
    }

    private static RazorComponentResult Page(SignInForm form, FormErrors errors) =>
        SignInPage.Render(new() { Form = form, Errors = errors }).WithStatus(errors);

    private static RazorComponentResult SecondFactorView(bool remember, string? returnUrl, FormErrors errors) =>
        SecondFactorPage.Render(new(remember, returnUrl, errors)).WithStatus(errors);
}
