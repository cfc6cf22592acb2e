using System.Text;
using System.Text.Unicode;

namespace KafkaQuiz.Content;

/// <summary>
/// Text as people save it: UTF-8, Unicode with a byte-order mark, the code page of Korean Windows, and Hangul that a Mac stored in
/// single letters.
/// </summary>
public static class SavedText
{
    /// <summary>CP949, which includes EUC-KR.</summary>
    public const int KoreanCodePage = 949;

    /// <summary>The text of a file, without its mark; null if it is in none of these encodings.</summary>
    /// <param name="fromCodePage">Whether it was read in <paramref name="codePage"/>, because it has no mark and is not UTF-8.</param>
    public static string? Read(byte[] bytes, out bool fromCodePage, int codePage = KoreanCodePage)
    {
        var legacy = CodePagesEncodingProvider.Instance.GetEncoding(codePage);
        using var reader = new StreamReader(new MemoryStream(bytes), Utf8.IsValid(bytes) ? Encoding.UTF8 : legacy);
        string text = reader.ReadToEnd().TrimStart('\uFEFF');
        fromCodePage = reader.CurrentEncoding == legacy;

        // Decoders replace what they cannot read, and a code page gives a private sign to bytes that it has no letter for.
        bool isMisread = !bytes.AsSpan().EndsWith(reader.CurrentEncoding.GetBytes(text))
            || (fromCodePage && text.Any(letter => letter is '\0' or (>= '\uE000' and <= '\uF8FF')));
        bool isUtf16WithoutMark = text is [_, '\0', _, '\0', ..] or ['\0', _, '\0', ..];
        return isMisread || isUtf16WithoutMark ? null : Composed(text);
    }

    // Only Hangul is composed: other letters stay as they are written, so that the hash of a file that reads well today does not change.
    private static string Composed(string text) => text.AsSpan().IndexOfAnyInRange('\u1100', '\u11FF') < 0 ? text : text.Replace("\uFFFE", "", StringComparison.Ordinal).Normalize(NormalizationForm.FormC);
}
