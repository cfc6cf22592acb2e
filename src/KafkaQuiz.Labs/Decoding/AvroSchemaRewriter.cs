using System.Buffers;
using System.Globalization;
using System.Text;
using System.Text.Json;
using KafkaQuiz.Labs.Tallies;

namespace KafkaQuiz.Labs.Decoding;

/// <summary>
/// Prepares a schema's JSON for Apache.Avro, whose parser departs from the specification. It refuses a logical type that it should ignore,
/// forgets that of a named type, and turns every string that looks like a time into a date. So logical types become plain properties,
/// defaults become opaque strings, and documentation is left out.
/// </summary>
internal static class AvroSchemaRewriter
{
    /// <summary>The property of a valid decimal that holds its scale.</summary>
    public const string DecimalScale = "kafkaquiz.scale";

    /// <summary>The property that marks 16 fixed bytes as a UUID.</summary>
    public const string Uuid = "kafkaquiz.uuid";

    /// <summary>A field's default becomes a string of this prefix and the default's JSON.</summary>
    public const string DefaultPrefix = "json:";

    public static string Rewrite(JsonElement schema)
    {
        var output = new ArrayBufferWriter<byte>();
        using (var json = new Utf8JsonWriter(output)) WriteType(json, schema);
        return Encoding.UTF8.GetString(output.WrittenSpan);
    }

    private static void WriteType(Utf8JsonWriter json, JsonElement type)
    {
        if (type.ValueKind == JsonValueKind.Array) WriteEach(json, type, WriteType);
        else WriteObject(json, type, isField: false);
    }

    private static void WriteEach(Utf8JsonWriter json, JsonElement array, Action<Utf8JsonWriter, JsonElement> write)
    {
        json.WriteStartArray();
        foreach (var item in array.EnumerateArray()) write(json, item);
        json.WriteEndArray();
    }

    private static void WriteObject(Utf8JsonWriter json, JsonElement element, bool isField)
    {
        if (element.ValueKind != JsonValueKind.Object)
        {
            element.WriteTo(json);
            return;
        }

        json.WriteStartObject();
        foreach (var property in element.EnumerateObject().Where(found => found.Name is not ("logicalType" or "doc")))
        {
            json.WritePropertyName(property.Name);
            if (property.Name == "type" || (!isField && property.Name is "items" or "values"))
                WriteType(json, property.Value);
            else if (property is { Name: "fields", Value.ValueKind: JsonValueKind.Array })
                WriteEach(json, property.Value, (writer, field) => WriteObject(writer, field, isField: true));
            else if (isField && property.Name == "default")
                json.WriteStringValue(DefaultPrefix + property.Value.GetRawText());
            else
                property.Value.WriteTo(json);
        }

        if (!isField && JsonFields.Find(element, "logicalType") is not null) WriteLogicalType(json, element);
        json.WriteEndObject();
    }

    private static void WriteLogicalType(Utf8JsonWriter json, JsonElement type)
    {
        int? size = FindInteger(type, "size") ?? FindInteger(type, "type.size");
        string? logicalType = JsonFields.FindString(type, "logicalType");
        if (logicalType == "decimal" && FindValidScale(type, size) is { } scale) json.WriteNumber(DecimalScale, scale);
        if (logicalType == "uuid" && size == 16) json.WriteBoolean(Uuid, true);

        // Apache.Avro writes a logical type around its base type, and reads such a nested or named type only if it has one.
        bool definesItsType = JsonFields.FindString(type, "type")
            is "null" or "boolean" or "int" or "long" or "float" or "double" or "bytes" or "string"
            or "record" or "error" or "enum" or "array" or "map" or "fixed";
        if (!definesItsType) json.WriteString("logicalType", "wrapper");
    }

    /// <returns>Null if the specification calls this decimal invalid.</returns>
    private static int? FindValidScale(JsonElement type, int? size)
    {
        int? scale = JsonFields.Find(type, "scale") is null ? 0 : FindInteger(type, "scale");
        double maxPrecision = size is { } bytes ? Math.Floor(((8.0 * bytes) - 1) * Math.Log10(2)) : int.MaxValue;
        return FindInteger(type, "precision") is > 0 and var precision && precision <= maxPrecision && scale <= precision ? scale : null;
    }

    /// <summary>Some generators write these numbers as strings.</summary>
    private static int? FindInteger(JsonElement type, string path) =>
        int.TryParse(JsonFields.ToText(JsonFields.Find(type, path)), NumberStyles.None, CultureInfo.InvariantCulture, out int number)
            ? number
            : null;
}
