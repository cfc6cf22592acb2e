using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Web.Features.Accounts.Passwords;
using KafkaQuiz.Web.Features.Accounts.Sessions;
using Microsoft.AspNetCore.Identity;

namespace KafkaQuiz.Web.Features.Accounts.TwoFactor;

/// <summary>Turns the second factor (an authenticator app, RFC 6238) on and off, and makes recovery codes.</summary>
internal sealed class AuthenticatorApp(
    UserManager<User> users, SignInManager<User> signIn, TimeCodes codes, UserSessions sessions, CurrentPassword password, AccountMail mail,
    ILogger<AuthenticatorApp> log)
{
    private const int RecoveryCodes = 10;

    public async Task<AuthenticatorState> ShowAsync(HttpContext http)
    {
        var user = await UserAsync(http);
        if (user.TwoFactorEnabled) return new(true, null, null, await users.CountRecoveryCodesAsync(user));
        var key = await users.GetAuthenticatorKeyAsync(user);
        if (string.IsNullOrEmpty(key))
        {
            await users.ResetAuthenticatorKeyAsync(user);
            // A new key changes the security stamp, and with it what this session's cookie must say.
            await signIn.RefreshSignInAsync(user);
            key = (await users.GetAuthenticatorKeyAsync(user))!;
        }

        var label = Uri.EscapeDataString("KafkaQuiz:" + user.Email);
        return new(false, string.Join(' ', key.Chunk(4).Select(part => new string(part))),
            $"otpauth://totp/{label}?secret={key}&issuer=KafkaQuiz&digits=6&period=30", 0);
    }

    /// <summary>It changes whenever the account does, so also with new codes.</summary>
    public async Task<string?> GetRevisionAsync(HttpContext http) => (await UserAsync(http)).ConcurrencyStamp;

    /// <summary>What the forms must ask for before a change.</summary>
    public async Task<(bool HasPassword, bool NeedsSignIn)> GetProofAsync(HttpContext http)
    {
        var user = await UserAsync(http);
        return (user.PasswordHash is not null, await password.NeedsSignInAsync(http, user));
    }

    /// <returns>The recovery codes, shown once, or what is wrong.</returns>
    public async Task<(IReadOnlyList<string>? Codes, FormErrors Errors)> TurnOnAsync(
        HttpContext http, string? currentPassword, string? code, CancellationToken cancellationToken)
    {
        var user = await UserAsync(http);
        if (await password.CheckOwnerAsync(http, user, currentPassword, "password") is { } refusal) return (null, refusal);
        var typed = Visible.Code(code);
        if (!await codes.TakeAsync(users, user, typed))
            return (null, new("code", T("코드가 맞지 않습니다. 휴대전화의 시각이 맞는지 확인하고 새 코드를 입력해 주세요.", "The code is incorrect. Check the time on your phone and enter the current code.")));
        var recovery = await ChangeAsync(
            http, user, "2단계 인증을 켰습니다.", "Two-factor authentication was turned on.",
            async () =>
            {
                await users.SetTwoFactorEnabledAsync(user, true);
                return await NewCodesAsync(user);
            },
            cancellationToken);
        return (recovery, []);
    }

    public async Task<FormErrors> TurnOffAsync(HttpContext http, string? currentPassword, CancellationToken cancellationToken)
    {
        var user = await UserAsync(http);
        if (await password.CheckOwnerAsync(http, user, currentPassword, "password") is { } refusal) return refusal;
        await ChangeAsync(
            http, user, "2단계 인증을 껐습니다.", "Two-factor authentication was turned off.",
            async () =>
            {
                await users.SetTwoFactorEnabledAsync(user, false);
                await users.ResetAuthenticatorKeyAsync(user);
                return await users.GenerateNewTwoFactorRecoveryCodesAsync(user, 0);
            },
            cancellationToken);
        return [];
    }

    /// <summary>Makes ten new codes; the old ones stop working.</summary>
    public async Task<(IReadOnlyList<string>? Codes, FormErrors Errors)> RenewCodesAsync(
        HttpContext http, string? currentPassword, CancellationToken cancellationToken)
    {
        var user = await UserAsync(http);
        if (!user.TwoFactorEnabled) return (null, []);
        if (await password.CheckOwnerAsync(http, user, currentPassword, "password") is { } refusal) return (null, refusal);
        return (await ChangeAsync(http, user, "복구 코드를 새로 만들었습니다.", "New recovery codes were generated.", () => NewCodesAsync(user), cancellationToken), []);
    }

    private async Task<User> UserAsync(HttpContext http) => (await users.FindByIdAsync(http.User.UserId().ToString()))!;

    private async Task<IReadOnlyList<string>> NewCodesAsync(User user) =>
        [.. await users.GenerateNewTwoFactorRecoveryCodesAsync(user, RecoveryCodes) ?? []];

    private async Task<T> ChangeAsync<T>(HttpContext http, User user, string ko, string en, Func<Task<T>> change, CancellationToken cancellationToken)
    {
        mail.Changed(user, ko, en);
        var result = await change();
        await sessions.EndAllAsync(user.Id, except: http.User.FindSessionId(), cancellationToken);
        await signIn.RefreshSignInAsync(user);
        log.LogInformation("{User}: {What}", user.Id, en);
        return result;
    }
}
