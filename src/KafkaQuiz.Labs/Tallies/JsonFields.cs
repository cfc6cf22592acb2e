using System.Globalization;
using System.Text;
using System.Text.Json;
using System.Text.Unicode;
using KafkaQuiz.Labs.Decoding;

namespace KafkaQuiz.Labs.Tallies;

/// <summary>Finds and tests the fields of a key or value that is a JSON object or array.</summary>
internal static class JsonFields
{
    public const string WholeValue = "$";

    /// <summary>Any other text matches only conditions on the whole value, such as a range for a count.</summary>
    /// <param name="text">The decoded key or value, which may be cut.</param>
    /// <param name="raw">Its bytes, if they are at hand.</param>
    /// <param name="conditions">All must hold.</param>
    public static bool Match(string? text, ReadOnlyMemory<byte>? raw, IReadOnlyList<FieldCondition> conditions)
    {
        if (conditions.Count == 0) return true;
        if (ParseContainer(text, raw) is { } root) return conditions.All(condition => Holds(condition, Find(root, condition.Name)));
        return text is not null && conditions.All(condition =>
            condition.Name == WholeValue && condition.Holds(BinaryNumbers.ChooseReading(condition.Text, text, raw), isNumber: true));
    }

    /// <returns>Null unless the value is a JSON object or array.</returns>
    public static JsonElement? ParseValue(RecordSeen record) => ParseContainer(record.Value, record.RawValue);

    /// <returns>Null unless the key is a JSON object or array.</returns>
    public static JsonElement? ParseKey(RecordSeen record) => ParseContainer(record.Key, record.RawKey);

    /// <returns>Null unless it is JSON whose strings can all be read.</returns>
    public static JsonElement? Parse(ReadOnlySpan<byte> bytes)
    {
        if (!Utf8.IsValid(bytes)) bytes = Encoding.UTF8.GetBytes(Encoding.UTF8.GetString(bytes));
        try
        {
            // Half of a surrogate pair parses, and throws only when its string is read.
            if (bytes.IndexOf("\\u"u8) >= 0)
            {
                for (var reader = new Utf8JsonReader(bytes); reader.Read();)
                {
                    if (reader.ValueIsEscaped) _ = reader.GetString();
                }
            }

            return JsonElement.Parse(bytes);
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException)
        {
            return null;
        }
    }

    public static bool Holds(FieldCondition condition, JsonElement? field) =>
        condition.Holds(ToText(field), isNumber: field?.ValueKind == JsonValueKind.Number);

    /// <summary>A string without its quotes, and anything else as compact JSON.</summary>
    public static string? ToText(JsonElement? field) => field switch
    {
        null => null,
        { ValueKind: JsonValueKind.String } text => text.GetString(),
        { ValueKind: JsonValueKind.Number } number => number.GetRawText(),
        { } other => JsonSerializer.Serialize(other, EvidenceJson.Options),
    };

    public static string? FindString(JsonElement? root, string path) =>
        Find(root, path) is { ValueKind: JsonValueKind.String } text ? text.GetString() : null;

    public static int? FindInt(JsonElement? root, string path) =>
        Find(root, path) is { ValueKind: JsonValueKind.Number } number && number.TryGetInt32(out int value) ? value : null;

    public static JsonElement? Find(JsonElement? root, string path)
    {
        if (root is not { } parent) return null;
        return Child(parent, path) ?? Descend(parent, path is WholeValue or ['$', '.' or '[', ..] ? path.AsSpan(1) : path);
    }

    private static JsonElement? ParseContainer(string? text, ReadOnlyMemory<byte>? raw)
    {
        if (text is null) return null;
        var bytes = raw is { } uncut ? WireFormat.SkipHeaderOfJson(uncut).Span : Encoding.UTF8.GetBytes(text);

        // Windows editors begin a file with a byte order mark. Plain text is told apart without the cost of an exception.
        if (bytes.StartsWith(Encoding.UTF8.Preamble)) bytes = bytes[Encoding.UTF8.Preamble.Length..];
        return bytes.TrimStart(" \t\r\n"u8) is [(byte)'{' or (byte)'[', ..] ? Parse(bytes) : null;
    }

    /// <summary>A name at any depth may itself contain dots, so the longest name that leads to a field wins.</summary>
    private static JsonElement? Descend(JsonElement parent, ReadOnlySpan<char> path)
    {
        const string separators = ".[]";
        path = path.TrimStart(separators);
        if (path.IsEmpty) return parent;
        for (int end = path.Length; end > 0; end = path[..end].LastIndexOfAny(separators))
        {
            if (Child(parent, path[..end]) is { } child && Descend(child, path[end..]) is { } found) return found;
        }

        return null;
    }

    private static JsonElement? Child(JsonElement parent, ReadOnlySpan<char> name)
    {
        if (parent.ValueKind == JsonValueKind.Object) return parent.TryGetProperty(name, out var property) ? property : null;
        bool isIndex = int.TryParse(name, NumberStyles.None, CultureInfo.InvariantCulture, out int index);
        return parent.ValueKind == JsonValueKind.Array && isIndex && index < parent.GetArrayLength() ? parent[index] : null;
    }
}
