using System.Text;
using System.Text.Json;
using Avro;
using Avro.IO;
using KafkaQuiz.Labs.Tallies;

namespace KafkaQuiz.Labs.Decoding;

/// <summary>
/// Encodes plain JSON as Avro. Unlike in Avro's own JSON encoding, a union's value is not wrapped, and a field with a default may be left
/// out. Logical types are written as their base types; a fixed UUID may also be given in its usual form.
/// </summary>
internal sealed class AvroWriter
{
    // Defaults can nest, so a short text could otherwise expand without bound.
    private const int MinBudget = 256;
    private const int BudgetPerCharacter = 8;

    private readonly MemoryStream _output;
    private readonly BinaryEncoder _encoder;
    private readonly int _budget;
    private int _steps;

    private AvroWriter(MemoryStream output, int budget) => (_output, _encoder, _budget) = (output, new BinaryEncoder(output), budget);

    /// <returns>The value in the <see cref="WireFormat"/>; null if it does not fit the schema.</returns>
    public static byte[]? Write(string json, Schema schema, int schemaId)
    {
        if (JsonFields.Parse(Encoding.UTF8.GetBytes(json)) is not { } value) return null;
        using var output = new MemoryStream();
        output.Write(WireFormat.CreateHeader(schemaId));
        if (WireFormat.HasRawBody(schema) && value.ValueKind == JsonValueKind.String)
            return [.. output.ToArray(), .. Encoding.Latin1.GetBytes(value.GetString()!)];

        var writer = new AvroWriter(output, MinBudget + (BudgetPerCharacter * json.Length));
        return writer.TryWrite(value, schema, depth: 0) ? output.ToArray() : null;
    }

    private static bool Encode<T>(Action<T> write, T value)
    {
        write(value);
        return true;
    }

    private bool TryWrite(JsonElement value, Schema schema, int depth)
    {
        if (depth >= AvroSchemas.MaxDepth || ++_steps > _budget || _output.Length > _budget) return false;
        return (AvroSchemas.GetBaseType(schema), value.ValueKind) switch
        {
            (UnionSchema union, _) => TryWriteUnion(value, union, depth),
            (RecordSchema record, JsonValueKind.Object) => TryWriteRecord(value, record, depth),
            (ArraySchema array, JsonValueKind.Array) =>
                TryWriteBlock(value.EnumerateArray().ToList(), item => TryWrite(item, array.ItemSchema, depth + 1)),
            (MapSchema map, JsonValueKind.Object) => TryWriteBlock(
                value.EnumerateObject().ToList(),
                entry => Encode(_encoder.WriteString, entry.Name) && TryWrite(entry.Value, map.ValueSchema, depth + 1)),
            (_, JsonValueKind.String) when AvroSchemas.IsFixedUuid(schema) && value.TryGetGuid(out var uuid) =>
                Encode(_encoder.WriteFixed, uuid.ToByteArray(bigEndian: true)),
            (var type, JsonValueKind.String) => TryWriteText(value.GetString()!, type),
            (var type, JsonValueKind.Number) => TryWriteNumber(value, type),
            ({ Tag: Schema.Type.Boolean }, JsonValueKind.True or JsonValueKind.False) => Encode(_encoder.WriteBoolean, value.GetBoolean()),
            ({ Tag: Schema.Type.Null }, JsonValueKind.Null) => true,
            _ => false,
        };
    }

    private bool TryWriteText(string text, Schema schema) => schema switch
    {
        EnumSchema symbols => symbols.Contains(text) && Encode(_encoder.WriteEnum, symbols.Ordinal(text)),
        FixedSchema sized => text.Length == sized.Size && Encode(_encoder.WriteFixed, Encoding.Latin1.GetBytes(text)),
        { Tag: Schema.Type.Bytes } => Encode(_encoder.WriteBytes, Encoding.Latin1.GetBytes(text)),
        _ => schema.Tag == Schema.Type.String && Encode(_encoder.WriteString, text),
    };

    private bool TryWriteNumber(JsonElement value, Schema schema) => schema.Tag switch
    {
        Schema.Type.Int => value.TryGetInt32(out int number) && Encode(_encoder.WriteInt, number),
        Schema.Type.Long => value.TryGetInt64(out long number) && Encode(_encoder.WriteLong, number),
        Schema.Type.Float => value.TryGetSingle(out float number) && Encode(_encoder.WriteFloat, number),
        Schema.Type.Double => value.TryGetDouble(out double number) && Encode(_encoder.WriteDouble, number),
        _ => false,
    };

    private bool TryWriteRecord(JsonElement value, RecordSchema record, int depth)
    {
        foreach (var field in record.Fields)
        {
            var given = value.TryGetProperty(field.Name, out var property) ? property : AvroSchemas.ReadDefault(field);
            if (given is null || !TryWrite(given.Value, field.Schema, depth + 1)) return false;
        }

        return value.EnumerateObject().All(property => record.Contains(property.Name));
    }

    private bool TryWriteUnion(JsonElement value, UnionSchema union, int depth)
    {
        long start = _output.Length;
        for (int branch = 0; branch < union.Count; branch++)
        {
            _output.SetLength(start);
            _encoder.WriteUnionIndex(branch);
            if (TryWrite(value, union[branch], depth + 1)) return true;
        }

        return false;
    }

    private bool TryWriteBlock<T>(List<T> items, Predicate<T> tryWrite)
    {
        _encoder.SetItemCount(items.Count);
        if (!items.TrueForAll(tryWrite)) return false;
        _encoder.WriteArrayEnd();
        return true;
    }
}
