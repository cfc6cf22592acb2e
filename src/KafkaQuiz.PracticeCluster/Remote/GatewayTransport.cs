using System.Net.Security;
using System.Net.Sockets;

namespace KafkaQuiz.Practice.Remote;

/// <summary>The connection below a gateway's <see cref="SslStream"/>, which reads and writes only through these overloads.</summary>
internal sealed class GatewayTransport(Socket socket) : NetworkStream(socket, ownsSocket: true)
{
    private readonly Lock _gate = new();
    private byte[] _held = [];
    private bool _holdsNextWrite;

    public DecryptionLock Decryption { get; } = new();

    /// <summary>Reading fails once the client has sent more than this.</summary>
    public long RemainingBytes { get; set; }

    /// <summary>Whether anything is held back.</summary>
    public bool IsHolding
    {
        get { lock (_gate) return _held.Length > 0; }
    }

    /// <summary>Holds back the next write, until <see cref="Release"/> or any other read or write.</summary>
    public void HoldNextWrite() => _holdsNextWrite = true;

    /// <summary>Sends what is held back in one piece. Safe on any thread.</summary>
    public void Release()
    {
        lock (_gate)
        {
            try
            {
                // Only the handshakes precede these few bytes, so they fit into the socket's buffer and this does not wait.
                if (_held.Length > 0)
                    Socket.Send(_held);
            }
            catch (Exception exception) when (StreamRelay.IsDisconnect(exception))
            {
                // The next read or write fails too.
            }

            _held = [];
        }
    }

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        Release();
        var length = await Decryption.WaitForSocketAsync(base.ReadAsync(buffer, cancellationToken));
        RemainingBytes -= length;
        return RemainingBytes >= 0 ? length : throw new IOException("The client sent too much before it authenticated.");
    }

    public override ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default)
    {
        if (!_holdsNextWrite)
        {
            Release();
            return base.WriteAsync(buffer, cancellationToken);
        }

        _holdsNextWrite = false;
        lock (_gate)
            _held = [.. _held, .. buffer.Span];
        return ValueTask.CompletedTask;
    }
}
