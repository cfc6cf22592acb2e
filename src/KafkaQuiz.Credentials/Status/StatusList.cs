using System.Buffers.Text;
using System.IO.Compression;
using System.Text.Json.Nodes;
using KafkaQuiz.Credentials.Proofs;

namespace KafkaQuiz.Credentials.Status;

/// <summary>
/// Which badges were revoked, as one bit for each in a long list: who fetches it does not tell whose badge is looked at (Bitstring Status List 1.0).
/// </summary>
public static class StatusList
{
    /// <summary>Badges of one list: the least that the specification allows, so that one is hidden among many.</summary>
    public const int Length = 131_072;

    internal const string Purpose = "revocation";

    /// <summary>The list as a credential without a proof.</summary>
    /// <param name="did">The issuer.</param>
    /// <param name="address">Where it stands.</param>
    /// <param name="revoked">Places of revoked badges, from 0 to <see cref="Length"/> - 1.</param>
    /// <param name="at">When it was like this.</param>
    public static JsonObject Of(string did, string address, IEnumerable<int> revoked, DateTimeOffset at)
    {
        var bits = new byte[Length / 8];
        // The first bit is the leftmost one.
        foreach (var index in revoked) bits[index / 8] |= (byte)(0x80 >> (index % 8));
        return new JsonObject
        {
            ["@context"] = Contexts.Of(Contexts.Credentials),
            ["id"] = address,
            ["type"] = new JsonArray("VerifiableCredential", "BitstringStatusListCredential"),
            ["issuer"] = did,
            ["validFrom"] = Instant.Text(at),
            ["credentialSubject"] = new JsonObject
            {
                ["id"] = address + "#list",
                ["type"] = "BitstringStatusList",
                ["statusPurpose"] = Purpose,
                ["encodedList"] = "u" + Base64Url.EncodeToString(Pack(bits)),
            },
        };
    }

    /// <summary>Whether the badge at a place was revoked. A list that cannot be read, or does not reach so far, vouches for nobody.</summary>
    internal static bool Holds(JsonObject list, int index)
    {
        var text = (list["credentialSubject"] as JsonObject)?["encodedList"].Text();
        if (text is not ['u', .. var packed] || !Base64Url.IsValid(packed) || index is < 0 or >= Length) return true;
        try
        {
            var bits = new byte[Length / 8];
            using var unpacked = new GZipStream(new MemoryStream(Base64Url.DecodeFromChars(packed)), CompressionMode.Decompress);
            unpacked.ReadExactly(bits);
            return (bits[index / 8] & (0x80 >> (index % 8))) != 0;
        }
        catch (Exception fault) when (fault is InvalidDataException or EndOfStreamException)
        {
            return true;
        }
    }

    private static byte[] Pack(byte[] bits)
    {
        using var packed = new MemoryStream();
        using (var packer = new GZipStream(packed, CompressionLevel.SmallestSize, leaveOpen: true)) packer.Write(bits);
        return packed.ToArray();
    }
}
