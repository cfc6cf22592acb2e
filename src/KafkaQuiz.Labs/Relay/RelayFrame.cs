using System.Buffers.Binary;

namespace KafkaQuiz.Labs.Relay;

/// <summary>What a frame means. <c>relay.py</c> has the same list.</summary>
internal enum RelayFrameKind : byte
{
    /// <summary>To the relay: connect to the <c>host:port</c> in the payload.</summary>
    Open = 1,

    Opened,

    /// <summary>From the relay: the payload says why it could not connect.</summary>
    Failed,

    Data,

    Close,

    Ping,

    Pong,

    /// <summary>To the relay: print the payload.</summary>
    Print,

    /// <summary>To the relay: print the payload and end, instead of reconnecting.</summary>
    Exit,

    /// <summary>To the relay: the payload lists the addresses at which the learner builds a lab's cluster.</summary>
    Lab,
}

/// <summary>
/// The unit of a relay's stream: one byte for the kind, four for the number, four for the payload's length, and the payload.
/// </summary>
/// <param name="Kind">What it means.</param>
/// <param name="Number">The Kafka connection or the ping that it belongs to.</param>
/// <param name="Payload">At most <see cref="MaxPayload"/> bytes.</param>
internal readonly record struct RelayFrame(RelayFrameKind Kind, uint Number, ReadOnlyMemory<byte> Payload = default)
{
    public const int HeaderLength = 9;

    public const int MaxPayload = 32 * 1024;

    /// <exception cref="InvalidDataException">The peer is not a relay.</exception>
    public static async ValueTask<RelayFrame> ReadAsync(Stream stream, CancellationToken cancel)
    {
        var header = new byte[HeaderLength];
        await stream.ReadExactlyAsync(header, cancel);
        uint length = BinaryPrimitives.ReadUInt32BigEndian(header.AsSpan(5));
        if (length > MaxPayload) throw new InvalidDataException($"A frame of {length} bytes.");
        var payload = new byte[length];
        await stream.ReadExactlyAsync(payload, cancel);
        return new RelayFrame((RelayFrameKind)header[0], BinaryPrimitives.ReadUInt32BigEndian(header.AsSpan(1)), payload);
    }

    public void WriteTo(Stream buffer)
    {
        Span<byte> header = stackalloc byte[HeaderLength];
        header[0] = (byte)Kind;
        BinaryPrimitives.WriteUInt32BigEndian(header[1..], Number);
        BinaryPrimitives.WriteInt32BigEndian(header[5..], Payload.Length);
        buffer.Write(header);
        buffer.Write(Payload.Span);
    }
}
