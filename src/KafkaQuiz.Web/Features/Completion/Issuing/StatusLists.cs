using System.Collections.Concurrent;
using System.Security.Cryptography;
using KafkaQuiz.Credentials.Keys;
using KafkaQuiz.Credentials.Proofs;
using KafkaQuiz.Credentials.Status;
using KafkaQuiz.Data.Completion;
using KafkaQuiz.Data.Writing;

namespace KafkaQuiz.Web.Features.Completion.Issuing;

/// <summary>The signed lists of revoked badges.</summary>
internal sealed class StatusLists(KafkaQuizDbContext database, IssuerKeys keys, StatusLists.Signed signed, Settings settings, TimeProvider time)
{
    /// <summary>Lists as they were signed last, for anybody may ask for one, and signing takes much longer than looking whether it still holds.</summary>
    internal sealed class Signed : ConcurrentDictionary<int, (string Key, int[] Revoked, string List)>;

    /// <returns>The list as JSON, or null where no badge has a place in it.</returns>
    public async Task<string?> FindAsync(int list, CancellationToken cancellationToken)
    {
        if (WebDid.Of(settings.PublicUrl) is not { } did || list < 0 || list > int.MaxValue / StatusList.Length - 1) return null;
        int first = list * StatusList.Length;
        var places = database.Set<CertificatePlace>().Where(place => place.Place >= first && place.Place < first + StatusList.Length);
        if (!await places.AnyAsync(cancellationToken)) return null;
        int[] revoked = await places.Where(place => place.RevokedAt != null).OrderBy(place => place.Place).Select(place => place.Place - first).ToArrayAsync(cancellationToken);
        using var key = await keys.CurrentAsync(cancellationToken);
        if (signed.TryGetValue(list, out var last) && last.Key == key.Public.Multikey && last.Revoked.AsSpan().SequenceEqual(revoked)) return last.List;

        var now = time.GetUtcNow();
        // A verifier whose clock is slow would take a list of this very moment for one that does not hold yet.
        var made = DataIntegrity.Sign(StatusList.Of(did, CertificateAddress.List(settings, list), revoked, now.AddMinutes(-10)), key, did, now).ToJsonString();
        signed[list] = (key.Public.Multikey, revoked, made);
        return made;
    }

    /// <summary>A place for a new badge, at random among so many that the place does not tell when it was made.</summary>
    public async Task<int> TakePlaceAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            // Lists are filled by half: then every second try finds a free place.
            int list = await database.Set<CertificatePlace>().CountAsync(cancellationToken) / (StatusList.Length / 2);
            int place = (list * StatusList.Length) + RandomNumberGenerator.GetInt32(StatusList.Length);
            if (await database.InsertIfAbsentAsync(new CertificatePlace { Place = place }, cancellationToken)) return place;
        }
    }
}
