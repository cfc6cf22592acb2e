using System.Security.Cryptography;
using System.Text;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Platform.Languages;
using Microsoft.AspNetCore.DataProtection;

namespace KafkaQuiz.Web.Features.Labs.Relay;

/// <summary>The secret part of a relay's command.</summary>
internal sealed record RelayCode(string Value, DateTimeOffset ExpiresAt)
{
    public override string ToString() => nameof(RelayCode);
}

/// <summary>
/// Issues and redeems the codes with which the relay is downloaded. A code can be used again until it expires, because learners repeat the
/// command with another option. It is encrypted under the account's security stamp, so a new password ends it.
/// </summary>
internal sealed class RelayCodes(KafkaQuizDbContext database, IDataProtectionProvider protection, TimeProvider time)
{
    public static readonly TimeSpan Lifetime = TimeSpan.FromMinutes(30);

    /// <summary>Without letters and digits that look alike: a code may have to be typed into a virtual machine's console.</summary>
    private const string Alphabet = "abcdefghjkmnpqrstuvwxyz23456789";

    private const int Length = 20;

    /// <summary>Makes a lab the one that the learner's relay grades. A relay that is running stays connected.</summary>
    public Task<RelayCode> IssueAsync(Guid learner, string lab, CancellationToken cancellationToken) => database.InOneTransactionAsync(
        async () =>
        {
            var relay = await database.Set<LabRelay>().SingleOrDefaultAsync(row => row.LearnerId == learner, cancellationToken)
                ?? database.Add(new LabRelay { LearnerId = learner, Id = Guid.NewGuid() }).Entity;
            relay.LabId = lab;
            relay.IsEnglish = Language.Current == Language.English;

            var protector = await CreateProtectorAsync(learner, cancellationToken);
            string? code = Reveal(relay, protector);
            if (code is null || relay.CodeExpiresAt < time.GetUtcNow() + (Lifetime / 2))
            {
                code = RandomNumberGenerator.GetString(Alphabet, Length);
                relay.CodeHash = Hash(code);
                relay.ProtectedCode = protector.Protect(code);
                relay.CodeExpiresAt = time.GetUtcNow() + Lifetime;
            }

            await database.SaveChangesAsync(cancellationToken);
            return new RelayCode(code, relay.CodeExpiresAt);
        },
        cancellationToken);

    /// <returns>Null if the learner has no valid code.</returns>
    public async Task<RelayCode?> FindAsync(Guid learner, CancellationToken cancellationToken)
    {
        var relay = await database.Set<LabRelay>().AsNoTracking().SingleOrDefaultAsync(row => row.LearnerId == learner, cancellationToken);
        if (relay is null) return null;
        string? code = Reveal(relay, await CreateProtectorAsync(learner, cancellationToken));
        return code is null ? null : new RelayCode(code, relay.CodeExpiresAt);
    }

    /// <returns>Null if the code is unknown or has expired.</returns>
    public async Task<LabRelay?> RedeemAsync(string code, CancellationToken cancellationToken)
    {
        string hash = Hash(code.ToLowerInvariant());
        var relay = await database.Set<LabRelay>().AsNoTracking().SingleOrDefaultAsync(row => row.CodeHash == hash, cancellationToken);
        if (relay is null) return null;
        return Reveal(relay, await CreateProtectorAsync(relay.LearnerId, cancellationToken)) is null ? null : relay;
    }

    private static string Hash(string code) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(code)));

    private async Task<IDataProtector> CreateProtectorAsync(Guid learner, CancellationToken cancellationToken)
    {
        string? stamp = await database.Users.Where(user => user.Id == learner).Select(user => user.SecurityStamp)
            .SingleOrDefaultAsync(cancellationToken);
        return protection.CreateProtector("KafkaQuiz.Labs.RelayCode.v1", stamp ?? "");
    }

    private string? Reveal(LabRelay relay, IDataProtector protector)
    {
        if (relay.CodeExpiresAt <= time.GetUtcNow()) return null;
        try
        {
            return protector.Unprotect(relay.ProtectedCode);
        }
        catch (CryptographicException)
        {
            return null;
        }
    }
}
