using System.Buffers.Text;

namespace KafkaQuiz.Basics;

/// <summary>Kafka's text of an id: its 16 bytes in URL-safe Base64 without padding (Uuid.java).</summary>
public static class KafkaId
{
    /// <summary>Uuid.toString.</summary>
    public static string Text(Guid id) => Base64Url.EncodeToString(id.ToByteArray(bigEndian: true));

    /// <summary>Uuid.fromString; null where the text is none, see <see cref="Fault"/>.</summary>
    public static Guid? Read(string text)
    {
        var digits = text.TrimEnd('=');
        if (digits.Length != 22 || text.Length == 23 || !digits.All(IsDigit)) return null;

        // The last digit has four bits to spare. Java ignores them, and .NET refuses them unless they belong to a further byte.
        return new Guid(Base64Url.DecodeFromChars(digits + "AA").AsSpan(0, 16), bigEndian: true);
    }

    /// <summary>What Uuid.fromString says of a text that is no id.</summary>
    public static string Fault(string text)
    {
        if (text.Length > 24) return $"Input string with prefix `{text[..24]}` is too long to be decoded as a base64 UUID";
        var digits = text.TrimEnd('=');
        if (digits.FirstOrDefault(c => !IsDigit(c)) is not '\0' and var strange) return $"Illegal base64 character {(int)strange:x}";
        return digits.Length % 4 == 1
            ? "Last unit does not have enough valid bits"
            : $"Input string `{text}` decoded as {digits.Length * 3 / 4} bytes, which is not equal to the expected 16 bytes of a base64-encoded UUID";
    }

    private static bool IsDigit(char c) => char.IsAsciiLetterOrDigit(c) || c is '-' or '_';
}
