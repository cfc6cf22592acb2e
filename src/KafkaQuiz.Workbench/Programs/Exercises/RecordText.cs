using System.Buffers.Binary;
using System.Globalization;
using System.Text;
using System.Text.Unicode;
using KafkaQuiz.Content.Labs.Exercises;
using KafkaQuiz.Protocol;

namespace KafkaQuiz.Bench.Programs.Exercises;

/// <summary>Converts between Kafka's records and the text in which an exercise keeps them.</summary>
internal static class RecordText
{
    /// <summary>Frameworks and tracing agents add these. A program in another language could not know them.</summary>
    private static readonly string[] frameworkHeaders = ["__", "spring_", "kafka_", "traceparent", "tracestate"];

    public static ExerciseRecord Read(Record record, string topic, int partition) => new(Decode(record.Key), Decode(record.Value))
    {
        Topic = topic,
        Partition = partition,
        Headers = record.Headers
            .Where(header => !frameworkHeaders.Any(prefix => header.Key.StartsWith(prefix, StringComparison.Ordinal)))
            .GroupBy(header => Decode(Encode(header.Key))!)
            .ToDictionary(headers => headers.Key, headers => Decode(headers.Last().Value) ?? ""),
    };

    public static Record Write(ExerciseRecord record, long timestamp) => new()
    {
        Timestamp = timestamp,
        Key = Encode(record.Key),
        Value = Encode(record.Value),
        Headers = [.. record.Headers.Select(header => new RecordHeader(header.Key, Encode(header.Value)))],
    };

    /// <summary>Kafka's binary numbers become decimal text, so that a count of Kafka Streams equals one written as a string.</summary>
    public static string? Decode(ReadOnlyMemory<byte>? data)
    {
        if (data is not { Span: var bytes }) return null;
        string text = Encoding.UTF8.GetString(bytes);
        bool isText = Utf8.IsValid(bytes) && !text.Any(character => char.IsControl(character) && character is not ('\t' or '\n' or '\r'));

        // A double such as 12.1 happens to be printable: "@(333333".
        if (isText && !IsPrintableDouble(bytes)) return text;
        return bytes.Length switch
        {
            4 => BinaryPrimitives.ReadInt32BigEndian(bytes).ToString(CultureInfo.InvariantCulture),
            8 when bytes[0] is 0x00 or 0xFF => BinaryPrimitives.ReadInt64BigEndian(bytes).ToString(CultureInfo.InvariantCulture),
            8 => BinaryPrimitives.ReadDoubleBigEndian(bytes).ToString(CultureInfo.InvariantCulture),
            _ => "0x" + Convert.ToHexString(bytes),
        };
    }

    private static bool IsPrintableDouble(ReadOnlySpan<byte> bytes)
    {
        if (bytes is not [(byte)'@', _, _, _, _, _, _, _]) return false;
        double number = BinaryPrimitives.ReadDoubleBigEndian(bytes);
        return Math.Abs(number - Math.Round(number, 4)) < 1e-11;
    }

    private static ReadOnlyMemory<byte>? Encode(string? text)
    {
        if (text is null) return null;
        return Encoding.UTF8.GetBytes(text);
    }
}
