using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Lti;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Accounts.Passwords;
using KafkaQuiz.Web.Features.Accounts.Sessions;
using KafkaQuiz.Web.Platform.Api;
using Microsoft.AspNetCore.Identity;

namespace KafkaQuiz.Web.Features.Accounts.SignInMethods;

/// <summary>The password of an account, or a linked login.</summary>
/// <param name="Id">Identifies it within the account.</param>
/// <param name="Kind">How the user signs in.</param>
/// <param name="Provider">The provider's issuer or the name of the LMS; empty for the password.</param>
/// <param name="Subject">The user's id there; empty for the password.</param>
/// <param name="Removable">False if the account has no other method that works on this server.</param>
internal sealed record SignInMethod(
    string Id,
    [Values(SignInMethod.Password, SignInMethod.SingleSignOn, SignInMethod.Lms)] string Kind,
    string Provider,
    string Subject,
    bool Removable)
{
    public const string Password = "password";
    public const string SingleSignOn = "single-sign-on";
    public const string Lms = "lms";
}

/// <summary>Lists and removes the password and the linked logins of an account.</summary>
internal sealed class ManageSignInMethods(
    KafkaQuizDbContext database,
    SignInManager<User> signIn,
    UserSessions sessions,
    CurrentPassword password,
    AccountMail mail,
    Settings settings,
    ILogger<ManageSignInMethods> log)
{
    public async Task<List<SignInMethod>> ListAsync(Guid userId, CancellationToken cancellationToken)
    {
        List<(SignInMethod Method, bool Works)> found = [];
        if (await database.Users.AnyAsync(user => user.Id == userId && user.PasswordHash != null, cancellationToken))
            found.Add((new(SignInMethod.Password, SignInMethod.Password, "", "", Removable: false), settings.HasPasswordSignIn));

        var logins = await ReadLoginsAsync(userId, cancellationToken);
        var registrations = logins.Count == 0 ? [] : await database.Set<LtiRegistration>().AsNoTracking().ToListAsync(cancellationToken);
        foreach (var login in logins)
        {
            var method = new SignInMethod(
                GetId(login), SignInMethod.SingleSignOn, login.LoginProvider, login.ProviderKey, Removable: false);
            if (registrations.Find(registration => registration.LoginProvider == login.LoginProvider) is { } lms)
                found.Add((method with { Kind = SignInMethod.Lms, Provider = lms.Name }, lms.DisabledAt is null));
            else
                found.Add((method, settings.Oidc is not null));
        }

        return found.ConvertAll(entry => entry.Method with { Removable = found.Exists(other => other != entry && other.Works) });
    }

    /// <summary>Also ends the other sessions, which may have begun with that method.</summary>
    /// <returns>Null if the account has no such method; otherwise the errors, if any.</returns>
    public async Task<FormErrors?> RemoveAsync(HttpContext http, string id, string? currentPassword, CancellationToken cancellationToken)
    {
        var userId = http.User.UserId();
        if (!(await ListAsync(userId, cancellationToken)).Exists(method => method.Id == id)) return null;
        var user = await database.Users.SingleAsync(row => row.Id == userId, cancellationToken);
        if (await password.CheckOwnerAsync(http, user, currentPassword, $"{id}-password") is { } refusal) return refusal;

        var changed = await database.InOneTransactionAsync(() => DeleteAsync(http, id, cancellationToken), cancellationToken);
        if (changed is null) return new("", T("마지막 로그인 수단은 삭제할 수 없습니다.", "You cannot remove your last sign-in method."));
        await signIn.RefreshSignInAsync(changed);
        log.LogInformation("{User} removed the sign-in method {Method}", userId, id);
        return [];
    }

    private static string GetId(IdentityUserLogin<Guid> login) =>
        Convert.ToHexString(Secret.Hash($"{login.LoginProvider} {login.ProviderKey}"), 0, 12);

    /// <returns>The changed account; null if the method has to stay.</returns>
    private async Task<User?> DeleteAsync(HttpContext http, string id, CancellationToken cancellationToken)
    {
        var userId = http.User.UserId();
        var method = (await ListAsync(userId, cancellationToken)).Find(listed => listed.Id == id);
        if (method is not { Removable: true }) return null;

        var user = await database.Users.SingleAsync(row => row.Id == userId, cancellationToken);
        if (method.Kind == SignInMethod.Password)
        {
            user.PasswordHash = null;
            mail.Changed(user, "비밀번호를 삭제했습니다.", "The password was removed.");
        }
        else
        {
            database.Remove((await ReadLoginsAsync(userId, cancellationToken)).Single(login => GetId(login) == id));
            mail.Changed(user, $"연결된 로그인을 삭제했습니다: {method.Provider}", $"A linked login was removed: {method.Provider}");
        }

        // Nobody vouches for the student number and the department any longer.
        if (method.Kind == SignInMethod.SingleSignOn)
            await database.UserClaims.Where(claim => claim.UserId == userId).ExecuteDeleteAsync(cancellationToken);

        // In an older account, only this login shows that its role may have come from an LMS.
        if (method.Kind == SignInMethod.Lms) await database.MarkAddressAsTypedAsync(userId, cancellationToken);

        user.SecurityStamp = Secret.Create();
        user.ConcurrencyStamp = Guid.NewGuid().ToString();
        await database.SaveChangesAsync(cancellationToken);
        await sessions.EndAllAsync(userId, except: http.User.FindSessionId(), cancellationToken);
        return user;
    }

    private Task<List<IdentityUserLogin<Guid>>> ReadLoginsAsync(Guid userId, CancellationToken cancellationToken) => database.UserLogins
        .Where(login => login.UserId == userId)
        .OrderBy(login => login.LoginProvider).ThenBy(login => login.ProviderKey)
        .ToListAsync(cancellationToken);
}
