using System.Buffers.Binary;
using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;

namespace KafkaQuiz.Web.Features.Labs.Remote;

/// <summary>
/// The secret part of the line that opens a tunnel. It stands in a URL, and so in logs and shell histories, which is why it is not the
/// password and expires soon. It is signed with the account's security stamp and not stored, so showing a page writes nothing.
/// </summary>
/// <param name="Session">The lab session.</param>
/// <param name="Issuer">The id of the sign-in or the personal access token that asked for it.</param>
/// <param name="ExpiresAt">Until when the program can be downloaded.</param>
/// <param name="IsEnglish">The language of the program's messages.</param>
internal sealed record TunnelCode(Guid Session, Guid Issuer, DateTimeOffset ExpiresAt, bool IsEnglish)
{
    private const int IssuerOffset = 16;
    private const int ExpiryOffset = 32;
    private const int LanguageOffset = 36;
    private const int ContentLength = 37;

    /// <summary>Makes the total a multiple of three, so that a code has only one spelling in Base64.</summary>
    private const int SignatureLength = 17;

    /// <summary>Does not check the signature, for which the caller needs the session: see <see cref="Matches"/>.</summary>
    /// <returns>Null if the text does not have a code's form.</returns>
    public static TunnelCode? Parse(string text)
    {
        if (!Base64Url.IsValid(text, out int length) || length != ContentLength + SignatureLength) return null;
        ReadOnlySpan<byte> content = Base64Url.DecodeFromChars(text);
        return new TunnelCode(
            new Guid(content[..IssuerOffset]),
            new Guid(content[IssuerOffset..ExpiryOffset]),
            DateTimeOffset.FromUnixTimeSeconds(BinaryPrimitives.ReadUInt32BigEndian(content[ExpiryOffset..])),
            IsEnglish: content[LanguageOffset] == 1);
    }

    public string Sign(string securityStamp)
    {
        var expiry = new byte[sizeof(uint)];
        BinaryPrimitives.WriteUInt32BigEndian(expiry, (uint)ExpiresAt.ToUnixTimeSeconds());
        byte[] content = [.. Session.ToByteArray(), .. Issuer.ToByteArray(), .. expiry, Convert.ToByte(IsEnglish)];
        byte[] signature = HMACSHA256.HashData(Encoding.UTF8.GetBytes($"KafkaQuiz.Labs.TunnelCode.v1 {securityStamp}"), content);
        return Base64Url.EncodeToString([.. content, .. signature.AsSpan(0, SignatureLength)]);
    }

    /// <summary>Whether the text is this code, signed with that stamp.</summary>
    public bool Matches(string text, string securityStamp) =>
        securityStamp.Length > 0
        && CryptographicOperations.FixedTimeEquals(Encoding.UTF8.GetBytes(text), Encoding.UTF8.GetBytes(Sign(securityStamp)));
}
