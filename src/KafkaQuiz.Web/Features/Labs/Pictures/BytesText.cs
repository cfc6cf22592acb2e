using System.Buffers;
using System.Globalization;
using System.Text.Unicode;

namespace KafkaQuiz.Web.Features.Labs.Pictures;

/// <summary>A key, value or header for people to read: as text if it is UTF-8, else in hexadecimal.</summary>
/// <param name="Text">The text, or bytes such as <c>00 ff</c>.</param>
/// <param name="IsBinary">Whether it is in hexadecimal.</param>
/// <param name="IsCut">Whether it is only the start.</param>
internal sealed record BytesText(string Text, bool IsBinary, bool IsCut)
{
    private const int MaxBinaryBytes = 256;

    /// <param name="start">The bytes to show.</param>
    /// <param name="length">The length of the whole, of which they are the start.</param>
    public static BytesText From(ReadOnlySpan<byte> start, int length)
    {
        bool isCut = start.Length < length;
        char[] buffer = new char[start.Length];
        var status = Utf8.ToUtf16(start, buffer, out _, out int written, replaceInvalidSequences: false, isFinalBlock: !isCut);
        string text = new(buffer, 0, written);
        if (status != OperationStatus.InvalidData && !text.Any(letter => char.IsControl(letter) && letter is not ('\t' or '\r' or '\n')))
            return new(text, IsBinary: false, isCut);

        byte[] shown = start[..Math.Min(start.Length, MaxBinaryBytes)].ToArray();
        string hexadecimal = string.Join(' ', shown.Select(part => part.ToString("x2", CultureInfo.InvariantCulture)));
        return new(hexadecimal, IsBinary: true, shown.Length < length);
    }
}
