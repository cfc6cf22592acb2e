using System.Text.Json;
using KafkaQuiz.Data;
using KafkaQuiz.Data.Accounts;
using Microsoft.AspNetCore.Identity;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Operations.Withdrawals;

/// <summary>An account with all its ways to sign in.</summary>
/// <param name="User">Holds the address, the password and the consent.</param>
/// <param name="Logins">Its links to single sign-on and to an LMS.</param>
/// <param name="Claims">What the sign-in provider said about it.</param>
/// <param name="Secrets">The authenticator key, recovery codes and one-time codes.</param>
/// <param name="LastSession">The session that was seen last, by which the newer of two states is told.</param>
internal sealed record SignInState(
    User User,
    List<IdentityUserPasskey<Guid>> Passkeys,
    List<IdentityUserLogin<Guid>> Logins,
    List<IdentityUserClaim<Guid>> Claims,
    List<IdentityUserToken<Guid>> Secrets,
    UserSession? LastSession)
{
    public DateTimeOffset LastSeenAt => LastSession?.LastSeenAt ?? DateTimeOffset.MinValue;

    public static async Task<Dictionary<Guid, SignInState>> ReadAllAsync(KafkaQuizDbContext database, CancellationToken cancel)
    {
        var users = await database.Users.AsNoTracking().ToListAsync(cancel);
        var passkeys = (await database.UserPasskeys.AsNoTracking().ToListAsync(cancel)).ToLookup(row => row.UserId);
        var logins = (await database.UserLogins.AsNoTracking().ToListAsync(cancel)).ToLookup(row => row.UserId);
        var claims = (await database.UserClaims.AsNoTracking().ToListAsync(cancel)).ToLookup(row => row.UserId);
        var secrets = (await SecretsIn(database).AsNoTracking().ToListAsync(cancel)).ToLookup(row => row.UserId);
        var lastSessions = new Dictionary<Guid, UserSession>();
        var sessions = database.Set<UserSession>().AsNoTracking().OrderBy(row => row.LastSeenAt).AsAsyncEnumerable();
        await foreach (var session in sessions.WithCancellation(cancel)) lastSessions[session.UserId] = session;

        return users.ToDictionary(user => user.Id, user => new SignInState(
            user,
            [.. passkeys[user.Id]],
            [.. logins[user.Id]],
            [.. claims[user.Id]],
            [.. secrets[user.Id]],
            lastSessions.GetValueOrDefault(user.Id)));
    }

    public static IQueryable<IdentityUserToken<Guid>> SecretsIn(KafkaQuizDbContext database) =>
        database.UserTokens.Where(token => token.LoginProvider != UserPreferences.Provider);

    public bool IsSameAs(SignInState other) => Describe().SetEquals(other.Describe());

    private HashSet<string> Describe() =>
    [
        JsonSerializer.Serialize(new
        {
            User.Email,
            User.EmailConfirmed,
            User.ConfirmedWithoutSignIn,
            User.PasswordHash,
            User.SecurityStamp,
            User.TwoFactorEnabled,
            User.IsGuest,
            User.NoClassMail,
        }),
        .. Passkeys.Select(passkey => $"passkey {Convert.ToHexString(passkey.CredentialId)}"),
        .. Logins.Select(login => $"login {login.LoginProvider} {login.ProviderKey}"),
        .. Claims.Select(claim => $"claim {claim.ClaimType} {claim.ClaimValue}"),
        .. Secrets.Select(secret => $"secret {secret.LoginProvider} {secret.Name} {secret.Value}"),
    ];
}
