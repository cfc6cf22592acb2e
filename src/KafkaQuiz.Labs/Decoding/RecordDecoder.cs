using System.Buffers.Binary;
using System.Globalization;
using System.Text;
using System.Text.Unicode;
using Avro;
using KafkaQuiz.Protocol;

namespace KafkaQuiz.Labs.Decoding;

/// <summary>Turns keys and values into the text that checks and exercises compare, and that pages show.</summary>
internal static class RecordDecoder
{
    /// <summary>The year 2100. Eight bytes with a larger number are not taken for the start of a window.</summary>
    private const long MaxTimestamp = 4_102_444_800_000;

    /// <summary>A record for tallies. Bytes of no known format are read as UTF-8, so that a check still finds text among them.</summary>
    public static RecordSeen Read(int partition, Record record)
    {
        Dictionary<string, string>? headers = null;
        foreach (var header in record.Headers)
        {
            headers ??= new(StringComparer.Ordinal);
            headers[header.Key] = ReadStart(header.Value, isKey: false) ?? "";
        }

        return new RecordSeen(partition, record.Offset, ReadStart(record.Key, isKey: true), ReadStart(record.Value, isKey: false))
        {
            ValueBytes = record.Value?.Length ?? 0,
            Headers = headers,
            RawKey = record.Key,
            RawValue = record.Value,
            Timestamp = record.Timestamp,
        };
    }

    /// <summary>Text stays as it is, Kafka's binary numbers become decimal, and Avro becomes JSON if its schema is registered.</summary>
    /// <param name="data">A key, a value or a header's value.</param>
    /// <param name="isKey">Whether it may be a windowed key.</param>
    /// <param name="findSchema">Looks up a schema by its id.</param>
    /// <returns>Null for bytes of no known format.</returns>
    public static string? Decode(ReadOnlyMemory<byte> data, bool isKey, Func<int, Schema?>? findSchema = null) =>
        DecodeText(data, findSchema) ?? BinaryNumbers.Read(data.Span) ?? (isKey ? DecodeWindowedKey(data, findSchema) : null);

    /// <summary>The reading of exercises. It must not change, because their expected results are stored in it.</summary>
    /// <returns>Null for bytes of no known format.</returns>
    public static string? Decode(ReadOnlyMemory<byte> data) => DecodeText(data, null) ?? BinaryNumbers.ReadAsExercisesDo(data.Span);

    /// <returns>Null unless it is Avro with a registered schema.</returns>
    public static string? DecodeAvro(ReadOnlyMemory<byte> data, Func<int, Schema?>? findSchema) =>
        WireFormat.ReadSchemaId(data.Span) is { } id && findSchema?.Invoke(id) is { } schema ? AvroReader.Read(data, schema) : null;

    private static string? DecodeText(ReadOnlyMemory<byte> data, Func<int, Schema?>? findSchema)
    {
        var bytes = data.Span;

        // A double such as 12.1 happens to be printable: "@(333333".
        if (IsText(bytes) && !IsPrintableDouble(bytes)) return Encoding.UTF8.GetString(bytes);
        if (DecodeAvro(data, findSchema) is { } avro) return avro;
        var json = WireFormat.SkipHeaderOfJson(data);
        return json.Length < data.Length && IsText(json.Span) ? Encoding.UTF8.GetString(json.Span) : null;
    }

    private static string? ReadStart(ReadOnlyMemory<byte>? data, bool isKey)
    {
        if (data is not { } bytes) return null;
        if (bytes.Length > EvidenceLimits.TextBytes) return Encoding.UTF8.GetString(bytes.Span[..EvidenceLimits.TextBytes]);
        return Decode(bytes, isKey) ?? Encoding.UTF8.GetString(bytes.Span);
    }

    private static bool IsText(ReadOnlySpan<byte> bytes)
    {
        if (!bytes.ContainsAnyExceptInRange((byte)' ', (byte)'~')) return true;
        return Utf8.IsValid(bytes)
            && !Encoding.UTF8.GetString(bytes).Any(character => char.IsControl(character) && character is not ('\t' or '\n' or '\r'));
    }

    private static bool IsPrintableDouble(ReadOnlySpan<byte> bytes)
    {
        if (bytes is not [(byte)'@', _, _, _, _, _, _, _]) return false;
        double number = BinaryPrimitives.ReadDoubleBigEndian(bytes);
        return Math.Abs(number - Math.Round(number, 4)) < 1e-11;
    }

    /// <summary>
    /// Kafka Streams appends a session's end and start to the key (SessionKeySchema), or a window's start, which in a changelog is
    /// followed by a sequence number (WindowKeySchema).
    /// </summary>
    private static string? DecodeWindowedKey(ReadOnlyMemory<byte> data, Func<int, Schema?>? findSchema)
    {
        if (Split(16) is var (sessionKey, end) && ReadTimestamp(8) is { } sessionStart && sessionStart <= end)
            return string.Create(CultureInfo.InvariantCulture, $"{sessionKey}@{sessionStart}/{end}");

        // The zeros of a timestamp can make a short text key look like a number, so a reading with a text key comes first.
        var window = data.Length > 12 && IsText(data.Span[..^12]) ? Split(12) ?? Split(8) : Split(8) ?? Split(12);
        return window is var (key, start) ? string.Create(CultureInfo.InvariantCulture, $"{key}@{start}") : null;

        (string Key, long Time)? Split(int suffix) =>
            ReadTimestamp(suffix) is { } time && Decode(data[..^suffix], isKey: false, findSchema) is { } inner ? (inner, time) : null;

        long? ReadTimestamp(int fromEnd) =>
            data.Length > fromEnd && BinaryPrimitives.ReadInt64BigEndian(data.Span[^fromEnd..]) is >= 0 and < MaxTimestamp and var time
                ? time
                : null;
    }
}
