using System.Buffers.Binary;
using Avro;

namespace KafkaQuiz.Labs.Decoding;

/// <summary>What a schema registry's serializers write: the byte 0, the schema id in four bytes, and the body.</summary>
internal static class WireFormat
{
    public const int HeaderLength = 5;

    /// <returns>Null if the bytes do not start with such a header.</returns>
    public static int? ReadSchemaId(ReadOnlySpan<byte> bytes) =>
        bytes is [0, _, _, _, _, ..] ? BinaryPrimitives.ReadInt32BigEndian(bytes[1..]) : null;

    public static byte[] CreateHeader(int schemaId)
    {
        byte[] header = new byte[HeaderLength];
        BinaryPrimitives.WriteInt32BigEndian(header.AsSpan(1), schemaId);
        return header;
    }

    /// <summary>If the whole schema is <c>bytes</c>, Confluent's serializer writes them without Avro's length.</summary>
    public static bool HasRawBody(Schema schema) => AvroSchemas.GetBaseType(schema).Tag == Schema.Type.Bytes;

    /// <summary>With JSON Schema, the body is plain JSON. Any other value is returned whole.</summary>
    public static ReadOnlyMemory<byte> SkipHeaderOfJson(ReadOnlyMemory<byte> data) =>
        data.Length > sizeof(long) && data.Span is [0, _, _, _, _, (byte)'{', .., (byte)'}'] ? data[HeaderLength..] : data;
}
