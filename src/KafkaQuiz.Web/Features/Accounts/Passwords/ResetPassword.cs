using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Operations;
using KafkaQuiz.Web.Features.Accounts.Administration;
using KafkaQuiz.Web.Features.Accounts.SignInMethods;
using Microsoft.AspNetCore.Identity;

namespace KafkaQuiz.Web.Features.Accounts.Passwords;

/// <summary>
/// Sets a password by a link or a reset code: a new one, or the first of an invited person. <see cref="AccountRecovery"/> decides which
/// other sign-in methods stay.
/// </summary>
internal sealed class ResetPassword(
    KafkaQuizDbContext database,
    UserManager<User> users,
    AccountRecovery recovery,
    AccountMail mail,
    TimeProvider time,
    ILogger<ResetPassword> log)
{
    public async Task<FormErrors> HandleAsync(ResetPasswordForm form, CancellationToken cancellationToken)
    {
        string expired = form.IsFromLink
            ? T("링크가 만료되었거나 이미 사용되었습니다. 새 링크를 요청하세요.", "The link has expired or has already been used. Request a new one.")
            : T("이메일과 코드를 확인하세요. 만료되었거나 이미 사용한 코드라면 관리자에게 새 코드를 받으세요.",
                "Check the address and the code. If the code has expired or was used, ask the administrator for a new one.");
        var user = form.IsFromLink ? await FindAsync(form) : await FindByCodeAsync(form, cancellationToken);
        if (user is null) return new("", expired);
        if (PasswordRules.Fault(form.Password ?? "", user.Email, user.DisplayName) is { } fault) return new("password", fault);

        var token = PasswordLink.Token(form.Code);
        bool isInvited = form.IsFromLink ? await IsInvitedAsync(user, token) : user.PasswordHash is null;
        bool isRecovery = await AdministratorRecovery.IsValidAsync(database, user, form.Code ?? "", time.GetUtcNow(), cancellationToken);
        if (form.IsFromLink && !isInvited && !isRecovery && !await IsResetTokenAsync(user, token)) return new("", expired);

        // Hashing is slow, so it stays outside the transaction.
        string hash = users.PasswordHasher.HashPassword(user, form.Password!);
        database.ChangeTracker.Clear();
        if (!await database.InOneTransactionAsync(() => SaveAsync(user, hash, isInvited, isRecovery, cancellationToken), cancellationToken))
            return new("", expired);
        if (isRecovery) log.LogWarning("The administrator {User} recovered the account with a link from recover-admin", user.Id);
        log.LogInformation("{User} set a password by a link (invited: {Invited})", user.Id, isInvited);
        return [];
    }

    /// <summary>Whom a link invited, for the page that greets them; null for any other link.</summary>
    public async Task<User?> FindInvitedAsync(ResetPasswordForm form) =>
        await FindAsync(form) is { } user && await IsInvitedAsync(user, PasswordLink.Token(form.Code)) ? user : null;

    /// <returns>False if the link was used since it was checked.</returns>
    private async Task<bool> SaveAsync(User verified, string passwordHash, bool isInvited, bool isRecovery, CancellationToken cancellationToken)
    {
        var user = await database.Users
            .SingleOrDefaultAsync(row => row.Id == verified.Id && row.SecurityStamp == verified.SecurityStamp, cancellationToken);
        if (user is null) return false;

        // An invited account has had the administrator's language so far.
        if (isInvited) user.Language = Current;
        else mail.Changed(user, "비밀번호를 재설정했습니다.", "A new password was set.");
        if (isRecovery)
        {
            mail.FactorsReset(user);
            await recovery.RemoveFactorsAsync(user, cancellationToken);
        }

        await recovery.RecoverAsync(user, cancellationToken);
        user.PasswordHash = passwordHash;
        await database.SaveChangesAsync(cancellationToken);
        return true;
    }

    private Task<bool> IsResetTokenAsync(User user, string token) => users.VerifyUserTokenAsync(
        user, users.Options.Tokens.PasswordResetTokenProvider, UserManager<User>.ResetPasswordTokenPurpose, token);

    private async Task<User?> FindAsync(ResetPasswordForm form) =>
        Guid.TryParse(form.User, out var id) && await users.FindByIdAsync(id.ToString()) is { IsGuest: false } user ? user : null;

    /// <summary>Null for a wrong code as for an unknown address, so that the answer does not reveal who has an account.</summary>
    private async Task<User?> FindByCodeAsync(ResetPasswordForm form, CancellationToken cancellationToken)
    {
        if (await users.FindByAddressAsync(form.User) is not { IsGuest: false } user) return null;
        return await ResetCode.IsValidAsync(database, user, form.Code, time.GetUtcNow(), cancellationToken) ? user : null;
    }

    private Task<bool> IsInvitedAsync(User user, string token) => users.VerifyUserTokenAsync(user, InvitationTokens.Name, InvitationTokens.Name, token);
}
