using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text.Json;
using KafkaQuiz.Data.Lti;
using KafkaQuiz.Data.Writing;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.IdentityModel.JsonWebTokens;
using Microsoft.IdentityModel.Tokens;

namespace KafkaQuiz.Web.Features.Lti;

/// <summary>
/// The keys that sign what this site sends to an LMS. The oldest key that is not retired signs, and one more is published ahead of its
/// use: an LMS that caches the key set then knows the new key at the moment of a rotation.
/// </summary>
internal sealed class ToolKeys(KafkaQuizDbContext database, IDataProtectionProvider protection, TimeProvider time)
{
    /// <summary>How long a retired key stays published, for messages that it signed just before.</summary>
    public static readonly TimeSpan RetiredKeyLifetime = TimeSpan.FromHours(1);

    private readonly IDataProtector _protector = protection.CreateProtector("KafkaQuiz.Lti.ToolKey.v1");

    /// <returns>A JWT with exactly these claims, signed with RS256.</returns>
    public async Task<string> SignAsync(IReadOnlyDictionary<string, object> claims, CancellationToken cancellationToken)
    {
        var current = (await ActiveAsync(cancellationToken))[0];
        using var rsa = RSA.Create();
        rsa.ImportPkcs8PrivateKey(Reveal(current), out _);
        // A cached provider would outlive the key object.
        var key = new RsaSecurityKey(rsa) { KeyId = current.Id, CryptoProviderFactory = new() { CacheSignatureProviders = false } };
        var handler = new JsonWebTokenHandler { SetDefaultTimesOnTokenCreation = false };
        return handler.CreateToken(JsonSerializer.Serialize(claims), new SigningCredentials(key, SecurityAlgorithms.RsaSha256));
    }

    /// <summary>The signing key, the next one, and those that were retired a short while ago.</summary>
    public async Task<List<LtiKey>> PublishedAsync(CancellationToken cancellationToken)
    {
        var active = await ActiveAsync(cancellationToken);
        var since = time.GetUtcNow() - RetiredKeyLifetime;
        var retired = await database.Set<LtiKey>().AsNoTracking().Where(key => key.RetiredAt > since).ToListAsync(cancellationToken);
        return [.. active, .. retired];
    }

    /// <summary>Retires a key and deletes its secret, so that the next one signs. Doing so twice changes nothing more.</summary>
    public async Task RetireAsync(string id, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        await database.Set<LtiKey>().Where(key => key.Id == id && key.RetiredAt == null).ExecuteUpdateAsync(
            set => set.SetProperty(key => key.RetiredAt, now).SetProperty(key => key.ProtectedSecret, (string?)null),
            cancellationToken);
    }

    /// <summary>The signing key and the next one. They are created when first needed.</summary>
    public async Task<List<LtiKey>> ActiveAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            var keys = await database.Set<LtiKey>().AsNoTracking().OrderBy(key => key.Number).ToListAsync(cancellationToken);
            var active = keys.FindAll(key => key.RetiredAt is null);
            // What protected its secret is gone, as after a restore without the Data Protection keys.
            if (active.Find(key => Reveal(key) is null) is { } unreadable) await RetireAsync(unreadable.Id, cancellationToken);
            else if (active.Count >= 2) return active;
            else await database.InsertIfAbsentAsync(Create(keys.Count == 0 ? 1 : keys[^1].Number + 1), cancellationToken);
        }
    }

    private LtiKey Create(int number)
    {
        using var rsa = RSA.Create(2048);
        var parameters = rsa.ExportParameters(includePrivateParameters: false);
        return new LtiKey
        {
            Id = Base64Url.EncodeToString(new RsaSecurityKey(parameters).ComputeJwkThumbprint()),
            Number = number,
            Modulus = Base64Url.EncodeToString(parameters.Modulus),
            Exponent = Base64Url.EncodeToString(parameters.Exponent),
            ProtectedSecret = Convert.ToBase64String(_protector.Protect(rsa.ExportPkcs8PrivateKey())),
            CreatedAt = time.GetUtcNow(),
        };
    }

    private byte[]? Reveal(LtiKey key)
    {
        try
        {
            return _protector.Unprotect(Convert.FromBase64String(key.ProtectedSecret!));
        }
        catch (CryptographicException)
        {
            return null;
        }
    }
}
