using System.Globalization;
using System.Text;
using System.Text.Json;
using Avro;
using KafkaQuiz.Labs.Tallies;

namespace KafkaQuiz.Labs.Decoding;

/// <summary>Parses and describes Avro schemas, which come from learners and may be anything.</summary>
internal static class AvroSchemas
{
    public const int MaxLength = 32 * 1024;

    /// <summary>The deepest nesting of a schema's JSON, and of a value.</summary>
    public const int MaxDepth = 48;

    /// <returns>Null if it is no valid schema, refers to another one, or exceeds the limits.</returns>
    public static Schema? Parse(string? text)
    {
        if (text is null || text.Length > MaxLength) return null;
        try
        {
            using var document = JsonDocument.Parse(text, new JsonDocumentOptions { MaxDepth = MaxDepth });
            return Schema.Parse(AvroSchemaRewriter.Rewrite(document.RootElement));
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            // Apache.Avro reports a malformed schema with casting, argument and overflow exceptions as well as its own.
            return null;
        }
    }

    public static Schema GetBaseType(Schema schema) => schema is LogicalSchema logical ? GetBaseType(logical.BaseSchema) : schema;

    /// <returns>Null unless it is a valid decimal.</returns>
    public static int? FindDecimalScale(Schema schema) =>
        GetBaseType(schema).Tag is Schema.Type.Bytes or Schema.Type.Fixed
        && FindProperty(schema, AvroSchemaRewriter.DecimalScale) is var text
        && int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out int scale)
            ? scale
            : null;

    public static bool IsFixedUuid(Schema schema) =>
        GetBaseType(schema) is FixedSchema { Size: 16 } && FindProperty(schema, AvroSchemaRewriter.Uuid) is not null;

    /// <summary>A type as labs write it: <c>int</c>, <c>record</c>, <c>null|string</c>.</summary>
    public static string NameType(Schema schema) => GetBaseType(schema) switch
    {
        UnionSchema union => SortUnion(string.Join('|', union.Schemas.Select(NameType))),
        var other => Schema.GetTypeString(other.Tag),
    };

    /// <summary>The order of a union's branches does not matter to a check.</summary>
    public static string SortUnion(string type) => string.Join(
        '|', type.Split('|', StringSplitOptions.TrimEntries).OrderBy(name => name != "null").ThenBy(name => name, StringComparer.Ordinal));

    /// <summary>Follows a path such as <c>address.city</c> through records, also those in unions, arrays and maps.</summary>
    public static Field? FindField(Schema schema, string path)
    {
        Field? field = null;
        foreach (string name in path.Split('.'))
        {
            field = ListRecords(field?.Schema ?? schema).SelectMany(record => record.Fields).FirstOrDefault(found => found.Name == name);
            if (field is null) break;
        }

        return field;
    }

    /// <returns>Null if the field has no default.</returns>
    public static JsonElement? ReadDefault(Field field) =>
        (string?)field.DefaultValue is { } text
            ? JsonFields.Parse(Encoding.UTF8.GetBytes(text[AvroSchemaRewriter.DefaultPrefix.Length..]))
            : null;

    private static string? FindProperty(Schema schema, string name) =>
        schema.GetProperty(name) ?? (schema is LogicalSchema wrapper ? FindProperty(wrapper.BaseSchema, name) : null);

    private static IEnumerable<RecordSchema> ListRecords(Schema schema) => schema switch
    {
        RecordSchema record => [record],
        UnionSchema union => union.Schemas.SelectMany(ListRecords),
        ArraySchema array => ListRecords(array.ItemSchema),
        MapSchema map => ListRecords(map.ValueSchema),
        _ => [],
    };
}
