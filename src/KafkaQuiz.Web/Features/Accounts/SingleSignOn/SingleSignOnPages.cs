using KafkaQuiz.Web.Features.Accounts.Consent;
using KafkaQuiz.Web.Features.Accounts.Passwords;
using KafkaQuiz.Web.Features.Accounts.Sessions;
using KafkaQuiz.Web.Features.Accounts.SigningIn;
using KafkaQuiz.Web.Features.Accounts.SignInMethods;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Identity;
using Microsoft.IdentityModel.Protocols.OpenIdConnect;

namespace KafkaQuiz.Web.Features.Accounts.SingleSignOn;

/// <summary>The way to the provider and back. These routes exist only where a provider is set.</summary>
internal sealed class SingleSignOnPages(ExternalLogins logins, FirstExternalSignIn first, UserSessions sessions, OidcSettings oidc)
{
    public const string StartPath = "/sign-in/sso";

    /// <summary>Where the handler sends the browser once it has checked the provider's answer, or failed to.</summary>
    public const string ContinuePath = "/sign-in/sso/continue";

    public static void Map(IEndpointRouteBuilder site)
    {
        site.MapGet(StartPath, StartAsync);
        site.MapGet(ContinuePath, (HttpContext http, string? returnUrl, SingleSignOnPages pages) => pages.ContinueAsync(http, returnUrl));
        // No sign-up limit: a lecture hall shares one IP address, and each identity at the provider creates only one account.
        site.MapPost("/sign-in/sso/create", (HttpContext http, IFormCollection form, SingleSignOnPages pages) =>
            pages.CreateAsync(http, form));
        site.MapPost("/sign-in/sso/link", (HttpContext http, IFormCollection form, SingleSignOnPages pages) => pages.LinkAsync(http, form))
            .RequireRateLimiting(RateLimits.SignIn).QueuedForHashing();
    }

    private static async Task<IResult> StartAsync(HttpContext http, string? returnUrl, ILogger<ExternalLogins> log)
    {
        string back = ContinueAddress(returnUrl);
        try
        {
            // On a shared computer the previous person may have stopped halfway.
            await http.SignOutAsync(IdentityConstants.ExternalScheme);
            await http.ChallengeAsync(SingleSignOnSetup.Scheme, new AuthenticationProperties { RedirectUri = back });
            return TypedResults.Empty;
        }
        catch (Exception error) when (IsProviderFailure(error) && !http.RequestAborted.IsCancellationRequested)
        {
            log.LogError("The sign-in provider cannot be used: {Reason}", error.GetBaseException().Message);
            string message = T(
                "통합 로그인 서버에 연결할 수 없습니다. 잠시 뒤에 다시 시도하고, 계속 안 되면 관리자에게 알려 주세요.",
                "The sign-in provider cannot be reached. Try again shortly, and tell the administrator if the problem persists.");
            return Refuse(message, returnUrl, StatusCodes.Status503ServiceUnavailable);
        }
    }

    /// <summary>What the handler throws when discovery or a pushed authorization request is refused, unreadable or times out.</summary>
    private static bool IsProviderFailure(Exception error) => error
        is InvalidOperationException or HttpRequestException or OpenIdConnectProtocolException
        or OperationCanceledException or ArgumentException;

    private Task<IResult> ContinueAsync(HttpContext http, string? returnUrl) =>
        WithUnlinkedIdentityAsync(http, returnUrl, identity => FirstPageAsync(http, identity, returnUrl, form: null, []));

    private static string ContinueAddress(string? returnUrl) => $"{ContinuePath}?returnUrl={Uri.EscapeDataString(returnUrl ?? "/")}";

    private Task<IResult> CreateAsync(HttpContext http, IFormCollection form)
    {
        string? returnUrl = form["returnUrl"];
        return WithUnlinkedIdentityAsync(http, returnUrl, async identity =>
        {
            var errors = await first.CreateAsync(identity, form["name"], form[Agreement.Field], returnUrl, http.RequestAborted);
            return await TrySignInAsync(http, identity, returnUrl) ?? await FirstPageAsync(http, identity, returnUrl, form, errors);
        });
    }

    private Task<IResult> LinkAsync(HttpContext http, IFormCollection form)
    {
        string? returnUrl = form["returnUrl"];
        return WithUnlinkedIdentityAsync(http, returnUrl, async identity =>
        {
            var (outcome, errors) = await logins.LinkByPasswordAsync(http, ExternalLogin.From(identity), form["email"], form["password"]);
            if (errors.Count == 0) return await FinishAsync(http, outcome, returnUrl);
            return await TrySignInAsync(http, identity, returnUrl) ?? await FirstPageAsync(http, identity, returnUrl, form, errors);
        });
    }

    /// <summary>Refuses whoever may not come in, signs in whoever is linked, and leaves the others to <paramref name="unlinked"/>.</summary>
    private async Task<IResult> WithUnlinkedIdentityAsync(
        HttpContext http, string? returnUrl, Func<ExternalIdentity, Task<IResult>> unlinked)
    {
        if (await ExternalIdentity.FindAsync(http) is not { } identity)
        {
            // The form may have been sent twice.
            if (http.User.HasAccount()) return LocalUrl.Redirect(returnUrl);
            string message = T(
                "통합 로그인을 마치지 못했습니다. 취소했거나 시간이 지났을 수 있습니다. 다시 시도해 주세요.",
                "Single sign-on was not completed. It may have been cancelled or timed out. Please try again.");
            return Refuse(message, returnUrl, StatusCodes.Status401Unauthorized);
        }

        var account = await logins.FindAccountAsync(ExternalLogin.From(identity));
        if (await SignOut.EndOtherUsersSessionAsync(http, sessions, account?.Id)) return new SeeOther(ContinueAddress(returnUrl));

        if (!identity.IsAllowedBy(oidc))
        {
            string domains = string.Join(", ", oidc.Domains);
            string message = T(
                $"다음 도메인의 인증된 이메일 계정만 로그인할 수 있습니다: {domains}",
                $"Only accounts with a verified e-mail address at {domains} can sign in here.");
            return Refuse(message, returnUrl, StatusCodes.Status403Forbidden);
        }

        return await TrySignInAsync(http, identity, returnUrl) ?? await unlinked(identity);
    }

    private async Task<IResult?> TrySignInAsync(HttpContext http, ExternalIdentity identity, string? returnUrl)
    {
        var login = ExternalLogin.From(identity);
        if (await logins.FindAccountAsync(login) is not { } account) return null;
        return await FinishAsync(http, await logins.SignInAsync(http, account, login), returnUrl);
    }

    private static async Task<IResult> FinishAsync(HttpContext http, SignIn.Outcome outcome, string? returnUrl)
    {
        await http.SignOutAsync(IdentityConstants.ExternalScheme);
        return outcome switch
        {
            SignIn.Outcome.Done => LocalUrl.Redirect(returnUrl),
            SignIn.Outcome.SecondFactor => LocalUrl.Redirect($"/sign-in/second-factor?returnUrl={Uri.EscapeDataString(returnUrl ?? "/")}"),
            _ => Refuse(SignInTexts.Locked, returnUrl, StatusCodes.Status403Forbidden),
        };
    }

    private async Task<IResult> FirstPageAsync(
        HttpContext http, ExternalIdentity identity, string? returnUrl, IFormCollection? form, FormErrors errors)
    {
        return FirstSignInPage.Render(new()
        {
            Offer = await first.OfferAsync(identity, returnUrl, http.RequestAborted),
            Email = identity.Email,
            Name = (string?)form?["name"] ?? identity.Name,
            AccountEmail = (string?)form?["email"],
            Consent = (string?)form?[Agreement.Field],
            ReturnUrl = returnUrl,
            Errors = errors,
        }).WithStatus(errors);
    }

    private static RazorComponentResult<SignInPage> Refuse(string message, string? returnUrl, int status) =>
        SignInPage.Render(new() { Form = new SignInForm(null, null, false, returnUrl), Errors = new FormErrors("", message) }, status);
}
