using System.Buffers.Text;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using KafkaQuiz.Data.Labs;

namespace KafkaQuiz.Web.Features.Labs.Relay;

/// <summary>
/// What a downloaded relay shows when it connects, and again after every interruption. It opens the relay's WebSocket and nothing else.
/// It is signed with the relay's id and the account's security stamp, so disconnecting the relay or changing the password ends it.
/// </summary>
internal sealed record RelayToken(Guid Learner, DateTimeOffset DownloadedAt, string Signature)
{
    public static readonly TimeSpan Lifetime = TimeSpan.FromHours(12);

    public static RelayToken Create(Guid learner, DateTimeOffset now, RelayState state)
    {
        var downloadedAt = DateTimeOffset.FromUnixTimeMilliseconds(now.ToUnixTimeMilliseconds());
        return new RelayToken(learner, downloadedAt, Sign(learner, downloadedAt, state));
    }

    /// <returns>Null if the text does not have a token's form.</returns>
    public static RelayToken? Parse(string text) =>
        text.Split('.') is [var learner, { Length: <= 14 } time, var signature]
        && Guid.TryParseExact(learner, "N", out var id)
        && long.TryParse(time, NumberStyles.None, CultureInfo.InvariantCulture, out long milliseconds)
            ? new RelayToken(id, DateTimeOffset.FromUnixTimeMilliseconds(milliseconds), signature)
            : null;

    public bool IsValid(RelayState state, DateTimeOffset now) =>
        now < DownloadedAt + Lifetime
        && CryptographicOperations.FixedTimeEquals(
            Encoding.UTF8.GetBytes(Signature), Encoding.UTF8.GetBytes(Sign(Learner, DownloadedAt, state)));

    public string Format() => $"{Content(Learner, DownloadedAt)}.{Signature}";

    /// <summary>Never shows the signature.</summary>
    public override string ToString() => Learner.ToString();

    private static string Content(Guid learner, DateTimeOffset downloadedAt) =>
        FormattableString.Invariant($"{learner:N}.{downloadedAt.ToUnixTimeMilliseconds()}");

    private static string Sign(Guid learner, DateTimeOffset downloadedAt, RelayState state)
    {
        byte[] key = [.. state.Id.ToByteArray(), .. Encoding.UTF8.GetBytes(state.SecurityStamp)];
        return Base64Url.EncodeToString(HMACSHA256.HashData(key, Encoding.UTF8.GetBytes(Content(learner, downloadedAt))));
    }
}
