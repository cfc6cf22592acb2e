using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Web.Features.Accounts.Sessions;
using Microsoft.AspNetCore.Identity;

namespace KafkaQuiz.Web.Features.Accounts.Passwords;

/// <summary>
/// Asks for the password once more before something that decides who can sign in (OWASP ASVS 5.0, 7.5.1). Wrong ones count
/// towards the lockout like those of the sign-in page.
/// </summary>
internal sealed class CurrentPassword(UserManager<User> users, UserSessions sessions)
{
    public static string Fault => T("현재 비밀번호가 맞지 않습니다.", "The current password is incorrect.");

    public static string SignInAgain => T(
        "비밀번호가 없는 계정은 로그인한 뒤 10분 안에만 이 작업을 할 수 있습니다. 다시 로그인해 주세요. LMS에서 접속했다면 LMS에서 다시 열어 주세요.",
        "An account without a password can do this only within 10 minutes of signing in. Sign in again, or open the site again from your LMS.");

    /// <summary>Checks that the owner is present: by the password or, for an account that has none, by a recent sign-in.</summary>
    /// <param name="http">The request.</param>
    /// <param name="user">Whose account it is.</param>
    /// <param name="password">As typed.</param>
    /// <param name="field">The form's field for the password.</param>
    /// <returns>Null if the owner is present, else the error.</returns>
    public async Task<FormErrors?> CheckOwnerAsync(HttpContext http, User user, string? password, string field)
    {
        if (user.PasswordHash is null) return await NeedsSignInAsync(http, user) ? new("", SignInAgain) : null;
        return await IsRightAsync(user, password) ? null : new(field, Fault);
    }

    /// <summary>True if the account has no password and signing in was a while ago.</summary>
    public async Task<bool> NeedsSignInAsync(HttpContext http, User user) =>
        user.PasswordHash is null && !await sessions.IsRecentAsync(http.User, http.RequestAborted);

    public async Task<bool> IsRightAsync(User user, string? password)
    {
        if (await users.IsLockedOutAsync(user)) return false;
        if (await users.CheckPasswordAsync(user, password ?? "")) return true;
        await users.AccessFailedAsync(user);
        return false;
    }

    /// <summary>The same, except that whoever signed in a moment ago need not say it again: that was with everything that signing in asks for.</summary>
    public async Task<bool> IsRightOrRecentAsync(HttpContext http, User user, string? password, CancellationToken cancellationToken) =>
        (string.IsNullOrEmpty(password) && await sessions.IsRecentAsync(http.User, cancellationToken)) || await IsRightAsync(user, password);
}
