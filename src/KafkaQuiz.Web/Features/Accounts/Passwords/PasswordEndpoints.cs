using KafkaQuiz.Web.Platform.Host.Repeats;
using Microsoft.AspNetCore.Mvc;

namespace KafkaQuiz.Web.Features.Accounts.Passwords;

internal static class PasswordEndpoints
{
    public static void Map(IEndpointRouteBuilder site)
    {
        site.MapGet("/password/forgot", RazorComponentResult (bool? sent) => ForgotPasswordPage.Render(
            new(sent ?? false, new FormErrors())));
        site.MapPost("/password/forgot", Forgot).TakeOnce().RequireRateLimiting(RateLimits.SignIn);
        site.MapGet("/password/reset", async (ResetPassword reset, string? user, string? code) => await Page(reset, new(user, code, null), []));
        site.MapPost("/password/reset", Reset).RequireRateLimiting(RateLimits.SignIn).QueuedForHashing();
    }

    private static async Task<Results<RazorComponentResult, RedirectHttpResult>> Forgot(
        HttpContext http, ForgotPassword forgot, [FromForm] string? email) =>
        await forgot.HandleAsync(http, email)
            ? TypedResults.LocalRedirect("/password/forgot?sent=true")
            : ForgotPasswordPage.Render(
                new(Sent: false, new FormErrors("", ForgotPassword.NoAddress)), StatusCodes.Status503ServiceUnavailable);

    private static async Task<Results<RazorComponentResult, RedirectHttpResult>> Reset(
        ResetPassword reset, [FromForm] string? user, [FromForm] string? code, [FromForm] string? password,
        CancellationToken cancellationToken)
    {
        var form = new ResetPasswordForm(user, code, password);
        var errors = await reset.HandleAsync(form, cancellationToken);
        return errors.Count == 0 ? TypedResults.LocalRedirect("/sign-in?saved=true") : await Page(reset, form, errors);
    }

    private static async Task<RazorComponentResult> Page(ResetPassword reset, ResetPasswordForm form, FormErrors errors) =>
        ResetPasswordPage.Render(new() { Form = form, Invited = await reset.FindInvitedAsync(form), Errors = errors }).WithStatus(errors);
}
