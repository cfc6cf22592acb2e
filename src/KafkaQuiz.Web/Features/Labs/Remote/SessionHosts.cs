using System.Security.Cryptography;
using System.Text;
using KafkaQuiz.Data.Labs;

namespace KafkaQuiz.Web.Features.Labs.Remote;

/// <summary>
/// The host names of lab sessions under the gateway's wildcard. The first label is the session's id and a signature, because ids appear
/// in URLs and those of exams can be computed. The key is the owner's security stamp: every node can read it, and it outlives the
/// session's passwords. A name reveals only which brokers are stopped, and opens nothing.
/// </summary>
internal sealed class SessionHosts(Scoped<KafkaQuizDbContext> databases)
{
    private const int IdLength = 32;

    public static string LabelOf(Guid session, string securityStamp)
    {
        string id = LabCredentials.UserName(session);
        var signature = HMACSHA256.HashData(Encoding.UTF8.GetBytes(securityStamp), Encoding.UTF8.GetBytes($"KafkaQuiz.Labs.Host.v1 {id}"));
        return (id + Convert.ToHexStringLower(signature))[..GatewaySettings.LabelLength];
    }

    /// <returns>Null unless the name is that of an open session. It costs one read by primary key at most.</returns>
    public async Task<Guid?> FindSessionAsync(string host, CancellationToken cancellationToken)
    {
        if (host.IndexOf('.', StringComparison.Ordinal) != GatewaySettings.LabelLength) return null;
        if (!Guid.TryParseExact(host.AsSpan(0, IdLength), "N", out var session)) return null;

        string? stamp = await databases.RunAsync(database => database.Set<LabSession>()
            .Where(row => row.Id == session && row.EndedAt == null)
            .Join(database.Users, row => row.LearnerId, owner => owner.Id, (_, owner) => owner.SecurityStamp)
            .SingleOrDefaultAsync(cancellationToken));
        if (string.IsNullOrEmpty(stamp)) return null;

        // Host names ignore case.
        var expected = Encoding.UTF8.GetBytes(LabelOf(session, stamp).ToUpperInvariant());
        var given = Encoding.UTF8.GetBytes(host[..GatewaySettings.LabelLength].ToUpperInvariant());
        return CryptographicOperations.FixedTimeEquals(expected, given) ? session : null;
    }
}
