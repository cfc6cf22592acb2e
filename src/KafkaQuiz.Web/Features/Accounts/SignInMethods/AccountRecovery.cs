using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Accounts.Sessions;

namespace KafkaQuiz.Web.Features.Accounts.SignInMethods;

/// <summary>
/// Decides which sign-in methods survive a recovery. Anybody can create an account under any address, so nothing that was added
/// before the address was proved is known to belong to its owner.
/// </summary>
internal sealed class AccountRecovery(
    KafkaQuizDbContext database, UserSessions sessions, AccountMail mail, TimeProvider time, ILogger<AccountRecovery> log)
{
    /// <summary>Whether the account's user is known to own its address.</summary>
    public static bool IsAddressProved(User user) => user is { EmailConfirmed: true, ConfirmedWithoutSignIn: false };

    /// <summary>
    /// Hands the account to somebody who has proved its address, and ends all sessions and mailed links. The caller adds their
    /// sign-in method in the same transaction.
    /// </summary>
    /// <param name="user">Tracked by the request's context.</param>
    /// <param name="cancellationToken">Cancels the transaction.</param>
    public async Task RecoverAsync(User user, CancellationToken cancellationToken)
    {
        if (!IsAddressProved(user))
        {
            var now = time.GetUtcNow();
            user.PasswordHash = null;
            await RemoveFactorsAsync(user, cancellationToken);
            await database.UserLogins.Where(login => login.UserId == user.Id).ExecuteDeleteAsync(cancellationToken);
            await database.UserClaims.Where(claim => claim.UserId == user.Id).ExecuteDeleteAsync(cancellationToken);
            await database.Set<PersonalAccessToken>().Where(token => token.UserId == user.Id && token.RevokedAt == null)
                .ExecuteUpdateAsync(set => set.SetProperty(token => token.RevokedAt, now), cancellationToken);
            log.LogInformation("The address of {User} was proved, and all earlier sign-in methods were removed", user.Id);
        }

        user.EmailConfirmed = true;
        user.ConfirmedWithoutSignIn = false;
        await UnlockAndSignOutAsync(user, cancellationToken);
    }

    /// <summary>
    /// Records that a confirmation link was opened. In a browser that is signed in to the account, it shows that the account's methods
    /// are those of the address's owner. Anywhere else it shows only that mail arrives, and a recovery still removes them.
    /// </summary>
    public async Task ConfirmAddressAsync(Guid userId, bool isSignedIn, CancellationToken cancellationToken)
    {
        string stamp = Guid.NewGuid().ToString();
        await database.Users.Where(user => user.Id == userId && (isSignedIn || !user.EmailConfirmed)).ExecuteUpdateAsync(
            set => set
                .SetProperty(user => user.EmailConfirmed, true)
                .SetProperty(user => user.ConfirmedWithoutSignIn, !isSignedIn)
                .SetProperty(user => user.ConcurrencyStamp, stamp),
            cancellationToken);
        log.LogInformation("{User} confirmed the address of the account (signed in: {SignedIn})", userId, isSignedIn);
    }

    /// <summary>Removes the authenticator app, the recovery codes and the passkeys of a user who has lost them.</summary>
    /// <returns>False if there is no such account, or if it is the administrator's own, where a change needs the password.</returns>
    public async Task<bool> ResetFactorsAsync(Guid administrator, Guid userId, CancellationToken cancellationToken)
    {
        if (administrator == userId) return false;
        bool isReset = await database.InOneTransactionAsync(
            async () =>
            {
                var user = await database.Users.SingleOrDefaultAsync(row => row.Id == userId && !row.IsGuest, cancellationToken);
                if (user is null) return false;
                mail.FactorsReset(user);
                await RemoveFactorsAsync(user, cancellationToken);
                await UnlockAndSignOutAsync(user, cancellationToken);
                return true;
            },
            cancellationToken);
        if (isReset) log.LogWarning("{Administrator} reset the second factor and the passkeys of {User}", administrator, userId);
        return isReset;
    }

    /// <summary>The caller saves the user in the same transaction.</summary>
    public async Task RemoveFactorsAsync(User user, CancellationToken cancellationToken)
    {
        user.TwoFactorEnabled = false;
        // The authenticator key goes even if it was never turned on, because the setup page would offer the same key again.
        await database.UserTokens.Where(token => token.UserId == user.Id && token.LoginProvider != UserPreferences.Provider)
            .Where(token => token.LoginProvider != VouchedAddresses.Provider)
            .ExecuteDeleteAsync(cancellationToken);
        await database.UserPasskeys.Where(passkey => passkey.UserId == user.Id).ExecuteDeleteAsync(cancellationToken);
    }

    private async Task UnlockAndSignOutAsync(User user, CancellationToken cancellationToken)
    {
        user.LockoutEnd = null;
        user.AccessFailedCount = 0;
        user.SecurityStamp = Secret.Create();
        user.ConcurrencyStamp = Guid.NewGuid().ToString();
        await database.SaveChangesAsync(cancellationToken);
        await sessions.EndAllAsync(user.Id, except: null, cancellationToken);
    }
}
