using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Accounts.Consent;
using KafkaQuiz.Web.Features.Accounts.Passwords;
using KafkaQuiz.Web.Features.Accounts.SigningUp;

namespace KafkaQuiz.Web.Features.Classes.Enrolment.Pages;

/// <summary>The sign-up half of the one form with which a visitor creates an account and joins a class.</summary>
internal static class JoinWithNewAccount
{
    /// <summary>The form has its own address below the invitation's, because it is limited and queued as a sign-up.</summary>
    public const string Suffix = "/sign-up";

    public static RouteHandlerBuilder LimitedLikeSignUp(this RouteHandlerBuilder endpoint) =>
        endpoint.RequireRateLimiting(RateLimits.ClassSignUp).QueuedForHashing();

    public static SignUpForm Read(IFormCollection form) => new(form["email"], form["name"], form["password"], ReturnUrl: null)
    {
        Agreement = new(form[Agreement.Field], IsAsked: true),
    };

    /// <returns>What is wrong. If nothing is, the request's user has an account.</returns>
    public static async Task<FormErrors> SignUpAsync(
        HttpContext http, IFormCollection form, SignUp signUp, CancellationToken cancellationToken)
    {
        if (http.User.HasAccount()) return [];

        // Checked first, so that a form which comes back with an error has created nothing.
        if (MemberForm.ReadNumber(form["studentNumber"], out var error) is null) return new("studentNumber", error);
        return await signUp.HandleAsync(http, Read(form), cancellationToken);
    }
}
