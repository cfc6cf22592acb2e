using System.Security.Cryptography;
using KafkaQuiz.Credentials.Keys;
using KafkaQuiz.Data.Completion;
using Microsoft.AspNetCore.DataProtection;

namespace KafkaQuiz.Web.Features.Completion.Issuing;

/// <summary>The keys that sign badges. The first is made when it is needed; each is published for ever, so that a new one breaks nothing.</summary>
internal sealed class IssuerKeys(KafkaQuizDbContext database, IDataProtectionProvider protection, TimeProvider time, ILogger<IssuerKeys> log)
{
    private readonly IDataProtector _protector = protection.CreateProtector("KafkaQuiz.Completion.IssuerKey.v1");

    /// <summary>The key that signs now. Where what protected its secret is gone, a new one takes its place.</summary>
    public async Task<IssuerKey> CurrentAsync(CancellationToken cancellationToken)
    {
        var secret = await database.Set<StoredIssuerKey>().Where(key => key.ProtectedSecret != null).OrderByDescending(key => key.CreatedAt)
            .Select(key => key.ProtectedSecret).FirstOrDefaultAsync(cancellationToken);
        return secret is not null && Reveal(secret) is { } key ? key : await CreateAsync(cancellationToken);
    }

    /// <summary>The public halves of all keys, the newest first.</summary>
    public async Task<IReadOnlyList<PublicIssuerKey>> PublishedAsync(CancellationToken cancellationToken) =>
        await database.Set<StoredIssuerKey>().OrderByDescending(key => key.CreatedAt).Select(key => new PublicIssuerKey(key.Multikey, key.Modulus)).ToListAsync(cancellationToken);

    /// <summary>Signs with a new key from now on and deletes the secrets of all others.</summary>
    public async Task ReplaceAsync(Guid by, CancellationToken cancellationToken)
    {
        using var key = await CreateAsync(cancellationToken);
        await database.Set<StoredIssuerKey>().Where(other => other.Multikey != key.Public.Multikey)
            .ExecuteUpdateAsync(set => set.SetProperty(other => other.ProtectedSecret, (string?)null), cancellationToken);
        log.LogWarning("{Administrator} replaced the key that signs badges", by);
    }

    private async Task<IssuerKey> CreateAsync(CancellationToken cancellationToken)
    {
        var key = IssuerKey.Create();
        database.Add(new StoredIssuerKey
        {
            Multikey = key.Public.Multikey,
            Modulus = key.Public.Modulus,
            ProtectedSecret = _protector.Protect(key.Export()),
            CreatedAt = time.GetUtcNow(),
        });
        await database.SaveChangesAsync(cancellationToken);
        return key;
    }

    private IssuerKey? Reveal(string secret)
    {
        try
        {
            return IssuerKey.Import(_protector.Unprotect(secret));
        }
        catch (CryptographicException)
        {
            return null;
        }
    }
}
