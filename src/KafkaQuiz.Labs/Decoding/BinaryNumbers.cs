using System.Buffers.Binary;
using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;

namespace KafkaQuiz.Labs.Decoding;

/// <summary>What Kafka's serializers of integers, longs and doubles write. Eight bytes do not say which of the last two they are.</summary>
internal static partial class BinaryNumbers
{
    /// <summary>Only the longs from 4.1e18 to 5.1e18, and some negative ones, look like a double between these two.</summary>
    private const double MinOrdinaryMagnitude = 1e-30;
    private const double MaxOrdinaryMagnitude = 1e30;

    /// <summary>Eight bytes that begin with a small length or tag, as Avro and Protobuf do, would be a double far below this.</summary>
    private const double MinExerciseMagnitude = 1e-100;

    /// <summary>The likeliest reading.</summary>
    /// <returns>Null if the bytes are probably no number.</returns>
    public static string? Read(ReadOnlySpan<byte> bytes)
    {
        if (bytes.Length != sizeof(long)) return ReadInteger(bytes);
        double number = BinaryPrimitives.ReadDoubleBigEndian(bytes);
        if (bytes[0] is 0x00 or 0xFF) return ReadLong(bytes);
        if (Math.Abs(number) is >= MinOrdinaryMagnitude and <= MaxOrdinaryMagnitude || IsConstant(number)) return ReadDouble(bytes);

        // A short Avro or Protobuf value with a word in it. One long in a thousand looks like that.
        return Word().IsMatch(Encoding.Latin1.GetString(bytes)) ? null : ReadLong(bytes);
    }

    /// <summary>Exercises have stored their expected results in this reading, which knows no long above 7.2e16.</summary>
    /// <returns>Null if the bytes are probably no number.</returns>
    public static string? ReadAsExercisesDo(ReadOnlySpan<byte> bytes)
    {
        if (bytes.Length != sizeof(long)) return ReadInteger(bytes);
        if (bytes[0] is 0x00 or 0xFF) return ReadLong(bytes);
        return Math.Abs(BinaryPrimitives.ReadDoubleBigEndian(bytes)) is > 0 and < MinExerciseMagnitude ? null : ReadDouble(bytes);
    }

    /// <summary>A condition that names a reading of eight bytes knows better than <see cref="Read"/> which one is meant.</summary>
    /// <param name="condition">What a check asks of the key or value.</param>
    /// <param name="text">Its likeliest reading.</param>
    /// <param name="raw">Its bytes, if they are at hand.</param>
    public static string? ChooseReading(TextCondition? condition, string? text, ReadOnlyMemory<byte>? raw)
    {
        if (condition is null || raw is not { Length: sizeof(long) } bytes) return text;
        string asLong = ReadLong(bytes.Span);
        string?[] named = [condition.EqualTo, condition.Not, .. condition.OneOf ?? []];
        foreach (string? reading in (string?[])[text, asLong, ReadDouble(bytes.Span)])
        {
            if (named.Any(wanted => wanted is not null && SealedText.Same(wanted, reading))) return reading;
        }

        // What was taken for a large long may be a short value of an unknown format, with text among its bytes.
        string asText = Encoding.UTF8.GetString(bytes.Span);
        bool isLargeLong = text == asLong && bytes.Span[0] is not (0x00 or 0xFF);
        return isLargeLong && condition.Contains is { } part && asText.Contains(part, StringComparison.Ordinal) ? asText : text;
    }

    /// <summary>A literal such as 1e-50, or one of Java's constants. A long that is read as a double has 15 to 17 digits.</summary>
    private static bool IsConstant(double number)
    {
        const long javaNaN = 0x7FF8_0000_0000_0000;
        if (double.IsNaN(number)) return BitConverter.DoubleToInt64Bits(number) == javaNaN;
        double rounded = double.Parse(number.ToString("E9", CultureInfo.InvariantCulture), CultureInfo.InvariantCulture);
        return number == rounded || number == double.MaxValue;
    }

    private static string? ReadInteger(ReadOnlySpan<byte> bytes) =>
        bytes.Length == sizeof(int) ? BinaryPrimitives.ReadInt32BigEndian(bytes).ToString(CultureInfo.InvariantCulture) : null;

    private static string ReadLong(ReadOnlySpan<byte> bytes) =>
        BinaryPrimitives.ReadInt64BigEndian(bytes).ToString(CultureInfo.InvariantCulture);

    private static string ReadDouble(ReadOnlySpan<byte> bytes) =>
        BinaryPrimitives.ReadDoubleBigEndian(bytes).ToString(CultureInfo.InvariantCulture);

    [GeneratedRegex("[A-Za-z]{5}")]
    private static partial Regex Word();
}
