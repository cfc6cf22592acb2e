using System.Security.Cryptography;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Engines;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.AspNetCore.Identity;
using Microsoft.AspNetCore.Identity.EntityFrameworkCore;

namespace KafkaQuiz.Web.Features.Accounts.TwoFactor;

/// <summary>
/// Identity's store, except that recovery codes are kept as slow, salted hashes and the keys of authenticator apps encrypted:
/// Identity keeps both readable. OWASP ASVS 5.0 asks for the former of secrets of less than 112 bits (6.5.2).
/// </summary>
internal sealed class AccountStore(
    KafkaQuizDbContext database, IDatabaseEngine engine, IDataProtectionProvider protection, RecoveryCodeHasher recoveryHasher)
    : UserStore<User, Role, KafkaQuizDbContext, Guid>(database)
{
    // Where Identity keeps the recovery codes, separated by semicolons. Its own constants are private.
    private const string TokenProvider = "[AspNetUserStore]";
    private const string RecoveryCodesToken = "RecoveryCodes";

    private readonly IDataProtector _keys = protection.CreateProtector("KafkaQuiz.Accounts.AuthenticatorKey.v1");

    public override Task<IdentityResult> CreateAsync(User user, CancellationToken cancellationToken = default) =>
        SaveAsync(user, () => base.CreateAsync(user, cancellationToken));

    public override Task<IdentityResult> UpdateAsync(User user, CancellationToken cancellationToken = default) =>
        SaveAsync(user, () => base.UpdateAsync(user, cancellationToken));

    public override Task ReplaceCodesAsync(User user, IEnumerable<string> recoveryCodes, CancellationToken cancellationToken) =>
        base.ReplaceCodesAsync(user, recoveryCodes.Select(code => recoveryHasher.Hash(user.Id, code)), cancellationToken);

    /// <remarks>
    /// Identity's own method would pass the remaining hashes to <see cref="ReplaceCodesAsync"/>, which hashes them again.
    /// </remarks>
    public override async Task<bool> RedeemCodeAsync(User user, string code, CancellationToken cancellationToken)
    {
        string[] stored = (await GetTokenAsync(user, TokenProvider, RecoveryCodesToken, cancellationToken) ?? "").Split(';');
        if (recoveryHasher.Find(user.Id, code, stored) is not { } used) return false;

        await base.ReplaceCodesAsync(user, stored.Where(hash => hash != used), cancellationToken);
        return true;
    }

    public override Task SetAuthenticatorKeyAsync(User user, string key, CancellationToken cancellationToken) =>
        base.SetAuthenticatorKeyAsync(user, _keys.Protect(key), cancellationToken);

    /// <returns>Null where there is none, and where what protected it is gone: then a recovery code still signs in.</returns>
    public override async Task<string?> GetAuthenticatorKeyAsync(User user, CancellationToken cancellationToken)
    {
        try
        {
            return await base.GetAuthenticatorKeyAsync(user, cancellationToken) is { Length: > 0 } stored ? _keys.Unprotect(stored) : null;
        }
        catch (CryptographicException)
        {
            return null;
        }
    }

    // Of two who take a name at the same moment, Identity's look finds it free for both; the database gives it to one.
    private async Task<IdentityResult> SaveAsync(User user, Func<Task<IdentityResult>> save)
    {
        try
        {
            return await save();
        }
        catch (DbUpdateException fault) when (engine.IsDuplicate(fault))
        {
            return IdentityResult.Failed(ErrorDescriber.DuplicateUserName(user.UserName ?? ""));
        }
    }
}
