using KafkaQuiz.Web.Features.Accounts.Consent;
using KafkaQuiz.Web.Features.Accounts.Passwords;
using Microsoft.AspNetCore.Mvc;

namespace KafkaQuiz.Web.Features.Accounts.SigningUp;

internal static class SignUpEndpoints
{
    public static void Map(IEndpointRouteBuilder site)
    {
        site.MapGet("/sign-up", Show);
        site.MapPost("/sign-up", Submit).RequireRateLimiting(RateLimits.SignUp).QueuedForHashing();
    }

    private static async Task<Results<RazorComponentResult, RedirectHttpResult>> Show(
        HttpContext http, SignUp signUp, Settings settings, string? returnUrl, CancellationToken cancellationToken)
    {
        if (http.User.HasAccount()) return LocalUrl.Redirect(returnUrl);
        if (!settings.HasPasswordSignIn) return LocalUrl.Redirect($"/sign-in?returnUrl={Uri.EscapeDataString(returnUrl ?? "/")}");
        return Page(new(null, null, null, returnUrl), [], await signUp.IsOpenAsync(returnUrl, cancellationToken));
    }

    private static async Task<Results<RazorComponentResult, RedirectHttpResult>> Submit(
        HttpContext http, SignUp signUp, [FromForm] string? email, [FromForm] string? name, [FromForm] string? password,
        [FromForm] string? returnUrl, [FromForm(Name = Agreement.Field)] string? consent, CancellationToken cancellationToken)
    {
        if (http.User.HasAccount()) return LocalUrl.Redirect(returnUrl);
        var form = new SignUpForm(email, name, password, returnUrl) { Agreement = new(consent, IsAsked: true) };
        var errors = await signUp.HandleAsync(http, form, cancellationToken);
        return errors.Count == 0 ? LocalUrl.Redirect(returnUrl) : Page(form, errors, isOpen: true);
    }

    private static RazorComponentResult Page(SignUpForm form, FormErrors errors, bool isOpen) =>
        SignUpPage.Render(new(form, errors, isOpen)).WithStatus(errors);
}
