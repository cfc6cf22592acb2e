using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Lti;
using KafkaQuiz.Web.Features.Accounts.Administration;
using KafkaQuiz.Web.Features.Accounts.Sessions;
using Microsoft.AspNetCore.Identity;
using static KafkaQuiz.Web.Languages.Language;

namespace KafkaQuiz.Web.Features.Accounts.Passwords;

/// <summary>Sets a password by the link of a mail: a new one, or the first of an invited person. All sessions end; a second factor stays asked for.</summary>
internal sealed class ResetPassword(UserManager<User> users, UserSessions sessions, AccountMail mail, ILogger<ResetPassword> log)
{
    public async Task<FormErrors> HandleAsync(ResetPasswordForm form, CancellationToken cancellationToken)
    {
        var expired = T("링크가 만료되었거나 이미 사용되었습니다. 새 링크를 요청하세요.", "The link has expired or has already been used. Request a new one.");
        if (await FindAsync(form) is not { } user) return new("", expired);
        if (PasswordRules.Fault(form.Password ?? "", user.Email, user.DisplayName) is { } fault) return new("password", fault);

        var token = PasswordLink.Token(form.Code);
        var isInvited = await IsInvitedAsync(user, token);
        // An administrator's language was taken for that of the invited person, who is here now: the address that they were invited by is theirs.
        if (isInvited) (user.Language, user.EmailConfirmed) = (Current, true);
        else mail.Changed(user, "비밀번호를 재설정했습니다.", "A new password was set.");
        var result = await users.ResetPasswordAsync(user, isInvited ? await users.GeneratePasswordResetTokenAsync(user) : token, form.Password!);
        if (!result.Succeeded)
        {
            mail.TakeBack();
            return new("", expired);
        }

        await users.SetLockoutEndDateAsync(user, null);
        await users.ResetAccessFailedCountAsync(user);
        await UnlinkLmsUsersAsync(user);
        await sessions.EndAllAsync(user.Id, except: null, cancellationToken);
        log.LogInformation("{User} set a password by a link (invited: {Invited})", user.Id, isInvited);
        return [];
    }

    /// <summary>Whom a link invited, for the page that greets them; null for any other link.</summary>
    public async Task<User?> FindInvitedAsync(ResetPasswordForm form) =>
        await FindAsync(form) is { } user && await IsInvitedAsync(user, PasswordLink.Token(form.Code)) ? user : null;

    /// <summary>A launch does not prove the address: whoever made the account from an LMS may not be the one who has just proved it.</summary>
    private async Task UnlinkLmsUsersAsync(User user)
    {
        foreach (var login in await users.GetLoginsAsync(user))
        {
            if (login.LoginProvider.StartsWith(LtiRegistration.LoginProviderPrefix, StringComparison.Ordinal))
                await users.RemoveLoginAsync(user, login.LoginProvider, login.ProviderKey);
        }
    }

    private async Task<User?> FindAsync(ResetPasswordForm form) =>
        Guid.TryParse(form.User, out var id) && await users.FindByIdAsync(id.ToString()) is { IsGuest: false } user ? user : null;

    private Task<bool> IsInvitedAsync(User user, string token) => users.VerifyUserTokenAsync(user, InvitationTokens.Name, InvitationTokens.Name, token);
}
