using System.Threading.Channels;

namespace KafkaQuiz.Labs.Relay;

/// <summary>One Kafka connection inside a <see cref="RelayLink"/>. It supports asynchronous calls only.</summary>
internal sealed class RelayStream(RelayLink link, uint number, RelayBudget budget) : Stream
{
    /// <summary>Kafka clients read without pause, so the queue fills only if the relay sends what nobody has asked for.</summary>
    private readonly Channel<ReadOnlyMemory<byte>> _received = Channel.CreateBounded<ReadOnlyMemory<byte>>(8);

    private readonly TaskCompletionSource<string?> _opened = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly Lock _lock = new();
    private ReadOnlyMemory<byte> _unread;
    private long _responseLength;
    private long _responseBytes;
    private bool _isEnded;

    /// <summary>Null once the relay has connected, or its reason for failing.</summary>
    public Task<string?> Opened => _opened.Task;

    public override bool CanRead => true;

    public override bool CanWrite => true;

    public override bool CanSeek => false;

    public override long Length => throw new NotSupportedException();

    public override long Position { get => throw new NotSupportedException(); set => throw new NotSupportedException(); }

    public void CompleteOpening(string? failure) => _opened.TrySetResult(failure);

    /// <returns>False if the connection has to be closed, because of the budget or because the relay has not opened it.</returns>
    public async ValueTask<bool> ReceiveAsync(ReadOnlyMemory<byte> data, CancellationToken cancel)
    {
        if (!Opened.IsCompleted || !CountResponseBytes(data.Span)) return false;
        return data.IsEmpty || (await _received.Writer.WaitToWriteAsync(cancel) && _received.Writer.TryWrite(data));
    }

    /// <summary>No more data arrives. What has arrived can still be read.</summary>
    public void End(string reason)
    {
        _opened.TrySetResult(reason);
        _received.Writer.TryComplete();
        lock (_lock)
        {
            if (_isEnded) return;
            _isEnded = true;
            budget.AddBufferedBytes(-_responseBytes);
            budget.AddConnections(-1);
        }
    }

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        while (_unread.IsEmpty && !_received.Reader.TryRead(out _unread))
        {
            if (!await _received.Reader.WaitToReadAsync(cancellationToken)) return 0;
        }

        int count = Math.Min(buffer.Length, _unread.Length);
        _unread[..count].CopyTo(buffer);
        _unread = _unread[count..];
        return count;
    }

    public override async ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default)
    {
        for (int start = 0; start < buffer.Length; start += RelayFrame.MaxPayload)
        {
            if (Volatile.Read(ref _isEnded)) throw new IOException("The relayed connection is closed.");
            int count = Math.Min(RelayFrame.MaxPayload, buffer.Length - start);
            await link.SendDataAsync(number, buffer.Slice(start, count).ToArray(), cancellationToken);
        }
    }

    public override Task<int> ReadAsync(byte[] buffer, int offset, int count, CancellationToken cancellationToken) =>
        ReadAsync(buffer.AsMemory(offset, count), cancellationToken).AsTask();

    public override Task WriteAsync(byte[] buffer, int offset, int count, CancellationToken cancellationToken) =>
        WriteAsync(buffer.AsMemory(offset, count), cancellationToken).AsTask();

    public override void Flush()
    {
    }

    public override int Read(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();

    protected override void Dispose(bool disposing)
    {
        if (disposing) link.Close(number);
        base.Dispose(disposing);
    }

    /// <summary>
    /// A Kafka client holds a response in memory until it is complete. Following the length prefixes shows how much that is, so that
    /// many half-sent responses cannot fill the server's memory.
    /// </summary>
    private bool CountResponseBytes(ReadOnlySpan<byte> data)
    {
        const int PrefixLength = sizeof(int);
        lock (_lock)
        {
            if (_isEnded) return false;
            long before = _responseBytes;
            while (!data.IsEmpty)
            {
                bool isPrefix = _responseBytes < PrefixLength;
                if (isPrefix) _responseLength = (_responseLength << 8) | data[0];
                int count = isPrefix ? 1 : (int)Math.Min(data.Length, PrefixLength + _responseLength - _responseBytes);
                _responseBytes += count;
                data = data[count..];
                if (_responseBytes == PrefixLength + _responseLength) (_responseBytes, _responseLength) = (0, 0);
            }

            return budget.AddBufferedBytes(_responseBytes - before) || _responseBytes == 0;
        }
    }
}
