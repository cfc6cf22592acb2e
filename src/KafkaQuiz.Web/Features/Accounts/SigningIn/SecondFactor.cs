using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Web.Features.Accounts.SignInMethods;
using KafkaQuiz.Web.Features.Accounts.TwoFactor;
using Microsoft.AspNetCore.Identity;

namespace KafkaQuiz.Web.Features.Accounts.SigningIn;

/// <summary>Finishes a sign-in with a code of the authenticator app, or with one of the recovery codes. Each code works once.</summary>
internal sealed class SecondFactor(
    UserManager<User> users,
    SignInManager<User> signIn,
    TimeCodes codes,
    ExternalLogins externalLogins,
    GuestHandOver guests,
    AccountMail mail,
    ILogger<SecondFactor> log)
{
    /// <summary>A password was right a moment ago, and this browser is the one that knew it.</summary>
    public async Task<bool> IsExpectedAsync() => await signIn.GetTwoFactorAuthenticationUserAsync() is not null;

    public async Task<SignIn.Outcome> HandleAsync(HttpContext http, string? code, bool remember, CancellationToken cancellationToken)
    {
        if (await signIn.GetTwoFactorAuthenticationUserAsync() is not { } user) return SignIn.Outcome.Wrong;
        var guest = http.User.IsGuest() ? http.User.FindUserId() : null;
        var typed = Visible.Code(code);
        var result = typed.Length == 6 && typed.All(char.IsAsciiDigit)
            ? await WithAppAsync(user, typed, remember)
            : await WithRecoveryCodeAsync(user, typed);
        if (!result.Succeeded)
        {
            log.LogInformation("Second factor of {User} failed (locked: {Locked})", user.Id, result.IsLockedOut);
            return result.IsLockedOut ? SignIn.Outcome.Locked : SignIn.Outcome.Wrong;
        }

        log.LogInformation("{User} signed in with a second factor", user.Id);
        await externalLogins.CompleteAfterSecondFactorAsync(http, user);
        await guests.MoveAsync(guest, user.Id, cancellationToken);
        return SignIn.Outcome.Done;
    }

    // Identity accepts a code as often as it is sent; OWASP ASVS 5.0 (6.5.1) wants it used once.
    private async Task<SignInResult> WithAppAsync(User user, string code, bool remember)
    {
        var isRight = !await users.IsLockedOutAsync(user) && await users.VerifyTwoFactorTokenAsync(user, users.Options.Tokens.AuthenticatorTokenProvider, code);
        // Taken before it signs in: of two that send it at once one gets in.
        if (isRight && !await codes.TakeAsync(users, user, code)) return SignInResult.Failed;
        return await signIn.TwoFactorAuthenticatorSignInAsync(code, remember, rememberClient: false);
    }

    private async Task<SignInResult> WithRecoveryCodeAsync(User user, string code)
    {
        if (await users.IsLockedOutAsync(user)) return SignInResult.LockedOut;
        // Written as the code is crossed out.
        mail.Changed(user, "복구 코드로 로그인했습니다.", "A recovery code was used to sign in.");
        var result = await signIn.TwoFactorRecoveryCodeSignInAsync(code);
        if (!result.Succeeded)
        {
            mail.TakeBack();
            await users.AccessFailedAsync(user);
        }

        return result;
    }
}
