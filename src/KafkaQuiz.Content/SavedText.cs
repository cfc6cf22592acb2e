using System.Text;

namespace KafkaQuiz.Content;

/// <summary>
/// Text as people save it: UTF-8 and UTF-16 with or without a mark, the code page of Korean Windows, and Hangul that a Mac stored in single letters.
/// </summary>
public static class SavedText
{
    private static readonly UTF8Encoding utf8 = new(false, throwOnInvalidBytes: true);
    private static readonly Encoding utf16 = Encoding.GetEncoding("utf-16LE", EncoderFallback.ExceptionFallback, DecoderFallback.ExceptionFallback);
    private static readonly Encoding utf16BigEndian = Encoding.GetEncoding("utf-16BE", EncoderFallback.ExceptionFallback, DecoderFallback.ExceptionFallback);
    private static readonly Lazy<Encoding> cp949 = new(() => CodePagesEncodingProvider.Instance.GetEncoding(949, EncoderFallback.ExceptionFallback, DecoderFallback.ExceptionFallback)!);

    /// <summary>The text of a file, without its mark.</summary>
    /// <param name="bytes">The whole file.</param>
    /// <param name="fromCodePage">Whether it was read as CP949 (EUC-KR), because it is no Unicode.</param>
    /// <returns>The text, or null where it is in none of these encodings.</returns>
    public static string? Read(byte[] bytes, out bool fromCodePage)
    {
        fromCodePage = false;
        var encoding = EncodingOf(bytes);
        try
        {
            return Composed(encoding.GetString(bytes).TrimStart('\uFEFF'));
        }
        catch (DecoderFallbackException)
        {
            fromCodePage = encoding == utf8;
            return fromCodePage ? ReadCodePage(bytes) : null;
        }
    }

    private static string? ReadCodePage(byte[] bytes)
    {
        try
        {
            string text = Composed(cp949.Value.GetString(bytes));
            // The code page gives a sign to every byte that it has no letter for.
            return text.Any(letter => letter is '\0' or (>= '\uE000' and <= '\uF8FF')) ? null : text;
        }
        catch (DecoderFallbackException)
        {
            return null;
        }
    }

    private static Encoding EncodingOf(byte[] bytes) => bytes switch
    {
        [0xFF, 0xFE, ..] => utf16,
        [0xFE, 0xFF, ..] => utf16BigEndian,
        // Without a mark, every other byte of a file that begins with Latin letters is zero. No text in UTF-8 has a zero byte.
        [not 0, 0, not 0, 0, ..] => utf16,
        [0, not 0, 0, not 0, ..] => utf16BigEndian,
        _ => utf8,
    };

    // Only Hangul is composed: other letters stay as they are written, so that the hash of a file that reads well today does not change.
    private static string Composed(string text) => text.AsSpan().IndexOfAnyInRange('\u1100', '\u11FF') < 0 ? text : text.Replace("\uFFFE", "", StringComparison.Ordinal).Normalize(NormalizationForm.FormC);
}
