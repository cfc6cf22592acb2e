using System.Buffers;
using System.Globalization;
using System.Numerics;
using System.Text;
using System.Text.Json;
using System.Text.Unicode;
using Avro;
using Avro.IO;

namespace KafkaQuiz.Labs.Decoding;

/// <summary>
/// Decodes an Avro value to plain JSON. Apache.Avro's generic reader trusts the lengths, counts and depth in the data, so this walks the
/// schema over the library's binary decoder and bounds all three.
/// </summary>
internal sealed class AvroReader
{
    public const int MaxValueBytes = 1024 * 1024;

    private const int MaxDecimalBytes = 32;
    private const int MaxDecimalScale = 255;

    // Nulls and empty records take no bytes. Limiting the output by the input keeps the work proportional to what was fetched.
    private const int MinOutputLimit = 512;
    private const int MaxOutputPerByte = 64;
    private const int MaxOutputBytes = 4 * MaxValueBytes;

    private readonly Stream _input;
    private readonly BinaryDecoder _decoder;
    private readonly Utf8JsonWriter _json;
    private readonly long _outputLimit;
    private bool _isTooComplex;

    private AvroReader(Stream input, Utf8JsonWriter json)
    {
        (_input, _decoder, _json) = (input, new BinaryDecoder(input), json);
        _outputLimit = Math.Min(MaxOutputBytes, MinOutputLimit + (MaxOutputPerByte * input.Length));
    }

    /// <param name="data">A value in the <see cref="WireFormat"/>.</param>
    /// <param name="schema">The writer's schema.</param>
    /// <returns>JSON, or the text of a lone string. Null unless the body is exactly one value of the schema, within the limits.</returns>
    public static string? Read(ReadOnlyMemory<byte> data, Schema schema) => Read(data, schema, out _);

    /// <param name="data">A value in the <see cref="WireFormat"/>.</param>
    /// <param name="schema">The writer's schema.</param>
    /// <param name="isTooComplex">Whether it was given up for its depth, the size of its JSON or the digits of a decimal.</param>
    /// <returns>JSON, or the text of a lone string. Null unless the body is exactly one value of the schema, within the limits.</returns>
    public static string? Read(ReadOnlyMemory<byte> data, Schema schema, out bool isTooComplex)
    {
        isTooComplex = false;
        if (data.Length > MaxValueBytes) return null;
        using var input = new MemoryStream(data[WireFormat.HeaderLength..].ToArray());
        var output = new ArrayBufferWriter<byte>();
        using var json = new Utf8JsonWriter(output, new JsonWriterOptions { Encoder = EvidenceJson.Options.Encoder });
        var reader = new AvroReader(input, json);
        try
        {
            if (WireFormat.HasRawBody(schema)) reader.CopyBytes(input.Length, schema);
            else reader.ReadValue(schema, depth: 0);
            json.Flush();
        }
        catch (Exception error) when (error is AvroException or IOException)
        {
            isTooComplex = reader._isTooComplex;
            return null;
        }

        if (input.Position < input.Length) return null;
        var written = output.WrittenSpan;
        return written[0] == '"' ? JsonSerializer.Deserialize<string>(written) : Encoding.UTF8.GetString(written);
    }

    private static void Require(bool condition)
    {
        if (!condition) throw new AvroException("The value does not fit its schema, or exceeds a limit.");
    }

    private void RequireWithinLimit(bool condition)
    {
        _isTooComplex = !condition;
        Require(condition);
    }

    private void ReadValue(Schema schema, int depth)
    {
        RequireWithinLimit(depth < AvroSchemas.MaxDepth && _json.BytesCommitted + _json.BytesPending <= _outputLimit);
        switch (AvroSchemas.GetBaseType(schema))
        {
            case RecordSchema record:
                _json.WriteStartObject();
                foreach (var field in record.Fields)
                {
                    _json.WritePropertyName(field.Name);
                    ReadValue(field.Schema, depth + 1);
                }

                _json.WriteEndObject();
                break;
            case ArraySchema array:
                _json.WriteStartArray();
                ReadBlocks(array.ItemSchema, hasKeys: false, depth);
                _json.WriteEndArray();
                break;
            case MapSchema map:
                _json.WriteStartObject();
                ReadBlocks(map.ValueSchema, hasKeys: true, depth);
                _json.WriteEndObject();
                break;
            case UnionSchema union:
                ReadValue(union[ReadIndex(union.Count)], depth + 1);
                break;
            case EnumSchema symbols:
                _json.WriteStringValue(symbols[ReadIndex(symbols.Count)]);
                break;
            case FixedSchema sized:
                CopyBytes(sized.Size, schema);
                break;
            case { Tag: Schema.Type.Bytes }:
                CopyBytes(_decoder.ReadLong(), schema);
                break;
            case var primitive:
                ReadPrimitive(primitive);
                break;
        }
    }

    private void ReadPrimitive(Schema schema)
    {
        switch (schema.Tag)
        {
            case Schema.Type.Null: _json.WriteNullValue(); break;
            case Schema.Type.Boolean: _json.WriteBooleanValue(_decoder.ReadBoolean()); break;
            case Schema.Type.Int or Schema.Type.Long: _json.WriteNumberValue(_decoder.ReadLong()); break;
            case Schema.Type.Float: WriteFloatingPoint(_decoder.ReadFloat()); break;
            case Schema.Type.Double: WriteFloatingPoint(_decoder.ReadDouble()); break;
            default: _json.WriteStringValue(ReadUtf8()); break;
        }
    }

    private void ReadBlocks(Schema item, bool hasKeys, int depth)
    {
        // Arrays and maps have the same block headers.
        for (long count = _decoder.ReadArrayStart(); count != 0; count = _decoder.ReadArrayNext())
        {
            for (long index = 0; index < count; index++)
            {
                if (hasKeys) _json.WritePropertyName(ReadUtf8());
                ReadValue(item, depth + 1);
            }
        }
    }

    private void CopyBytes(long length, Schema schema)
    {
        byte[] bytes = ReadBytes(length);
        if (AvroSchemas.FindDecimalScale(schema) is { } scale) WriteDecimal(bytes, scale);
        else if (AvroSchemas.IsFixedUuid(schema)) _json.WriteStringValue(new Guid(bytes, bigEndian: true));
        else _json.WriteStringValue(Encoding.Latin1.GetString(bytes));
    }

    private void WriteDecimal(byte[] bytes, int scale)
    {
        RequireWithinLimit(bytes.Length <= MaxDecimalBytes && scale <= MaxDecimalScale);
        var unscaled = new BigInteger(bytes, isBigEndian: true);
        string digits = BigInteger.Abs(unscaled).ToString(CultureInfo.InvariantCulture).PadLeft(scale + 1, '0');
        _json.WriteRawValue((unscaled.Sign < 0 ? "-" : "") + (scale == 0 ? digits : digits.Insert(digits.Length - scale, ".")));
    }

    private void WriteFloatingPoint<T>(T number)
        where T : INumberBase<T>
    {
        string text = number.ToString(null, CultureInfo.InvariantCulture);
        if (T.IsFinite(number)) _json.WriteRawValue(text);
        else _json.WriteStringValue(text);
    }

    private int ReadIndex(int count)
    {
        long index = _decoder.ReadLong();
        Require(index >= 0 && index < count);
        return (int)index;
    }

    private byte[] ReadUtf8()
    {
        byte[] bytes = ReadBytes(_decoder.ReadLong());
        Require(Utf8.IsValid(bytes));
        return bytes;
    }

    private byte[] ReadBytes(long length)
    {
        Require(length >= 0 && length <= _input.Length - _input.Position);
        byte[] bytes = new byte[length];
        _decoder.ReadFixed(bytes);
        return bytes;
    }
}
