using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Web.Features.Accounts.Sessions;
using Microsoft.AspNetCore.Identity;

namespace KafkaQuiz.Web.Features.Accounts.Passwords;

/// <summary>Changes the password of someone who knows the current one. All other sessions end.</summary>
internal sealed class ChangePassword(
    UserManager<User> users, SignInManager<User> signIn, UserSessions sessions, CurrentPassword current, AccountMail mail,
    ILogger<ChangePassword> log)
{
    public async Task<FormErrors> HandleAsync(
        HttpContext http, string? currentPassword, string? newPassword, CancellationToken cancellationToken)
    {
        var user = (await users.FindByIdAsync(http.User.UserId().ToString()))!;
        if (!await current.IsRightAsync(user, currentPassword)) return new("current", CurrentPassword.Fault);
        if (PasswordRules.Fault(newPassword ?? "", user.Email, user.DisplayName) is { } fault) return new("new", fault);
        if (NormalPasswords.Normal(newPassword!) == NormalPasswords.Normal(currentPassword!)) return new("new", T("현재 비밀번호와 다른 비밀번호를 입력하세요.", "The new password must differ from the current one."));

        user.PasswordHash = users.PasswordHasher.HashPassword(user, newPassword!);
        mail.Changed(user, "비밀번호를 바꿨습니다.", "The password was changed.");
        var result = await users.UpdateSecurityStampAsync(user);
        if (!result.Succeeded)
        {
            mail.TakeBack();
            return new("", string.Join(" ", result.Errors.Select(error => error.Description)));
        }

        await sessions.EndAllAsync(user.Id, except: null, cancellationToken);
        await signIn.SignInAsync(user, isPersistent: false);
        log.LogInformation("{User} changed the password", user.Id);
        return [];
    }
}
