using System.Security.Claims;
using System.Text.Json;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Web.Features.Accounts.Passwords;
using KafkaQuiz.Web.Features.Accounts.Sessions;
using KafkaQuiz.Web.Features.Accounts.SigningIn;
using KafkaQuiz.Web.Features.Accounts.SingleSignOn;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Identity;

namespace KafkaQuiz.Web.Features.Accounts.SignInMethods;

/// <summary>
/// Links and signs in the users of single sign-on and of an LMS, by one rule: an account changes only after a complete sign-in,
/// which includes its second factor.
/// </summary>
internal sealed class ExternalLogins(
    KafkaQuizDbContext database,
    UserManager<User> users,
    SignInManager<User> signIn,
    UserSessions sessions,
    CurrentPassword password,
    NormalPasswords passwords,
    GuestHandOver guests,
    AccountMail mail,
    ILogger<ExternalLogins> log,
    ApplyExternalProfile? applyProfile = null)
{
    private const string PendingClaim = "external-login";

    private static string TryAgain => T("계정을 연결하지 못했습니다. 다시 시도해 주세요.", "The account could not be linked. Please try again.");

    // Identity's FindByLoginAsync takes two queries, and a launch from an LMS asks three times.
    public Task<User?> FindAccountAsync(ExternalLogin login) => (
        from link in database.UserLogins
        where link.LoginProvider == login.Provider && link.ProviderKey == login.Subject
        join user in database.Users on link.UserId equals user.Id
        select user).SingleOrDefaultAsync();

    /// <summary>Signs in to an account that the login is linked to, or whose password was just checked.</summary>
    public async Task<SignIn.Outcome> SignInAsync(HttpContext http, User user, ExternalLogin login)
    {
        if (await users.IsLockedOutAsync(user))
        {
            log.LogInformation("Sign-in of {User} through {Provider} failed: the account is locked", user.Id, login.Provider);
            return SignIn.Outcome.Locked;
        }

        if (user.TwoFactorEnabled)
        {
            await AskForSecondFactorAsync(http, user, login);
            return SignIn.Outcome.SecondFactor;
        }

        var guest = http.User.IsGuest() ? http.User.FindUserId() : null;
        if (!await AcceptAsync(http, user, login)) return SignIn.Outcome.Wrong;
        await signIn.SignInAsync(user, isPersistent: false, login.Provider);
        await guests.MoveAsync(guest, user.Id, http.RequestAborted);
        return SignIn.Outcome.Done;
    }

    /// <summary>Signs in to an existing account and links the login. Wrong passwords count towards the account's lockout.</summary>
    /// <returns>No errors if the user is signed in or has to give the second factor.</returns>
    public async Task<(SignIn.Outcome Outcome, FormErrors Errors)> LinkByPasswordAsync(
        HttpContext http, ExternalLogin login, string? email, string? typedPassword)
    {
        var user = await users.FindByAddressAsync(email);
        if (user?.PasswordHash is null)
        {
            // Takes as long as a wrong password, so that the time does not reveal which addresses have accounts.
            passwords.VerifyNobodys(typedPassword ?? "");
            log.LogInformation("Linking {Provider} failed: no such account", login.Provider);
            return (SignIn.Outcome.Wrong, new("password", SignInTexts.WrongPassword));
        }

        if (!await password.IsRightAsync(user, typedPassword))
        {
            bool isLocked = await users.IsLockedOutAsync(user);
            log.LogInformation("Linking {Provider} to {User} failed (locked: {Locked})", login.Provider, user.Id, isLocked);
            return (SignIn.Outcome.Wrong, new("password", isLocked ? SignInTexts.Locked : SignInTexts.WrongPassword));
        }

        if (await HasOtherLmsUserAsync(user.Id, login, http.RequestAborted))
        {
            return (SignIn.Outcome.Wrong, new("", T(
                "이 계정은 이 LMS의 다른 사용자와 연결되어 있습니다. 먼저 ‘내 계정’에서 그 연결을 삭제하세요.",
                "This account is linked to another user of this LMS. Remove that link under “My account” first.")));
        }

        var outcome = await SignInAsync(http, user, login);
        FormErrors errors = outcome is SignIn.Outcome.Done or SignIn.Outcome.SecondFactor ? [] : new("", TryAgain);
        return (outcome, errors);
    }

    /// <summary>Whether the browser's session is recent enough to prove its account, and that account can take the login.</summary>
    public async Task<bool> MayLinkSessionAsync(HttpContext http, ExternalLogin login) =>
        http.User.HasAccount()
        && await sessions.IsRecentAsync(http.User, http.RequestAborted)
        && !await HasOtherLmsUserAsync(http.User.UserId(), login, http.RequestAborted);

    public async Task<FormErrors> LinkSessionAsync(HttpContext http, ExternalLogin login)
    {
        if (!await MayLinkSessionAsync(http, login) || await users.GetUserAsync(http.User) is not { } user)
            return new("", T("계정을 연결하려면 다시 로그인해 주세요.", "Sign in again to link your account."));
        return await LinkAsync(user, login, http.RequestAborted) ? [] : new("", TryAgain);
    }

    /// <summary>Links a login as the only sign-in method of a new account, in the transaction that creates it.</summary>
    public async Task<bool> AddFirstAsync(User user, ExternalLogin login)
    {
        if (!(await users.AddLoginAsync(user, login.ToLoginInfo())).Succeeded) return false;
        log.LogInformation("Account {User} signed up through {Provider}", user.Id, login.Provider);
        return true;
    }

    /// <summary>Accepts the login that was waiting for the second factor, if there is one.</summary>
    public async Task CompleteAfterSecondFactorAsync(HttpContext http, User user)
    {
        var ticket = await http.AuthenticateAsync(IdentityConstants.TwoFactorUserIdScheme);
        if (ticket.Principal?.FindFirstValue(PendingClaim) is not { } json) return;
        var pending = JsonSerializer.Deserialize<PendingLogin>(json)!;

        // The password may have been changed, or the login removed, since the first step.
        if (pending.SecurityStamp != user.SecurityStamp) return;
        if (await AcceptAsync(http, user, pending.Login)) await sessions.RefreshAsync(user.Id, http.RequestAborted);
    }

    /// <summary>The login travels in Identity's own cookie for the second step, so that it cannot outlive this sign-in.</summary>
    private Task AskForSecondFactorAsync(HttpContext http, User user, ExternalLogin login)
    {
        Claim[] claims =
        [
            new(ClaimTypes.Name, user.Id.ToString()),
            new(ClaimTypes.AuthenticationMethod, login.Provider),
            // Without it, Identity takes the cookie as outdated.
            new(users.Options.ClaimsIdentity.SecurityStampClaimType, user.SecurityStamp ?? ""),
            new(PendingClaim, JsonSerializer.Serialize(new PendingLogin(login, user.SecurityStamp))),
        ];
        string scheme = IdentityConstants.TwoFactorUserIdScheme;
        return http.SignInAsync(scheme, new ClaimsPrincipal(new ClaimsIdentity(claims, scheme)));
    }

    private async Task<bool> AcceptAsync(HttpContext http, User user, ExternalLogin login)
    {
        if (!await LinkAsync(user, login, http.RequestAborted)) return false;
        // The service exists only while a provider is configured.
        if (login.Profile is { } profile && applyProfile is not null)
            await applyProfile.HandleAsync(user, profile, http.RequestAborted);

        if (login.LmsName is null) log.LogInformation("{User} signed in by single sign-on", user.Id);
        else log.LogInformation("{User} signed in from the LMS {Provider}", user.Id, login.Provider);
        return true;
    }

    private async Task<bool> LinkAsync(User user, ExternalLogin login, CancellationToken cancellationToken)
    {
        if (await FindAccountAsync(login) is { } linked) return linked.Id == user.Id;
        if (await HasOtherLmsUserAsync(user.Id, login, cancellationToken)) return false;

        if (login.LmsName is { } lms)
            mail.Changed(user, $"LMS({lms}) 계정을 이 계정에 연결했습니다.", $"Your {lms} account was linked to this account.");
        else
            mail.Changed(user, "통합 로그인을 이 계정에 연결했습니다.", "Single sign-on was linked to this account.");
        if (!(await users.AddLoginAsync(user, login.ToLoginInfo())).Succeeded)
        {
            database.ChangeTracker.Clear();
            return false;
        }

        log.LogInformation("{User} linked a login of {Provider}", user.Id, login.Provider);
        return true;
    }

    /// <summary>Two users of an LMS who shared an account would get each other's grades.</summary>
    private async Task<bool> HasOtherLmsUserAsync(Guid userId, ExternalLogin login, CancellationToken cancellationToken) =>
        login.LmsName is not null
        && await database.UserLogins.AnyAsync(
            row => row.UserId == userId && row.LoginProvider == login.Provider && row.ProviderKey != login.Subject, cancellationToken);

    private sealed record PendingLogin(ExternalLogin Login, string? SecurityStamp);
}
