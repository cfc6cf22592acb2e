using KafkaQuiz.Practice.Nodes;

namespace KafkaQuiz.Practice.Remote;

/// <summary>What a tunnel reads at <see cref="RemotePort.StatusIndex"/>. It ends with the machine.</summary>
internal sealed class PortStatusStream(Machine machine) : Stream
{
    private long _change = -1;
    private int _reported = -1;

    public override bool CanRead => true;

    public override bool CanSeek => false;

    public override bool CanWrite => false;

    public override long Length => throw new NotSupportedException();

    public override long Position
    {
        get => throw new NotSupportedException();
        set => throw new NotSupportedException();
    }

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        while (!buffer.IsEmpty)
        {
            try
            {
                _change = await machine.WaitForChangeAsync(_change, cancellationToken);
            }
            catch (ObjectDisposedException)
            {
                break;
            }

            var stopped = await machine.Loop.RunAsync(() => ValueTask.FromResult(RemoteRouting.StoppedPorts(machine)));
            if (stopped == _reported)
                continue;
            _reported = buffer.Span[0] = stopped;
            return 1;
        }

        return 0;
    }

    public override int Read(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();

    public override void Flush()
    {
    }
}
