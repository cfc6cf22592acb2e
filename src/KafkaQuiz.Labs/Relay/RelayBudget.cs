namespace KafkaQuiz.Labs.Relay;

/// <summary>What one relay, or all relays of a web node, may use. Safe for concurrent use.</summary>
/// <param name="maxConnections">Kafka connections at a time. A further one fails.</param>
/// <param name="bytesPerSecond">In both directions together, before compression. Faster traffic is slowed down.</param>
/// <param name="maxBufferedBytes">Of responses that have arrived in part. The connection that exceeds it is closed.</param>
/// <param name="parent">A budget that is charged too, or null.</param>
public sealed class RelayBudget(int maxConnections, long bytesPerSecond, long maxBufferedBytes, RelayBudget? parent = null)
{
    private const long MiB = 1024 * 1024;

    /// <summary>Traffic may run this far ahead of the rate before it is slowed down.</summary>
    private static readonly TimeSpan Burst = TimeSpan.FromSeconds(1);

    private readonly Lock _lock = new();
    private readonly long _createdAt = TimeProvider.System.GetTimestamp();
    private TimeSpan _paidUntil;
    private int _connections;
    private long _bufferedBytes;

    /// <summary>The default for a web node: 10,000 connections, 64 MiB a second and 512 MiB of partial responses.</summary>
    public static RelayBudget ForNode() => new(10_000, 64 * MiB, 512 * MiB);

    /// <summary>The default for one relay of this node: 100 connections, 8 MiB a second and 32 MiB of partial responses.</summary>
    public RelayBudget ForRelay() => new(100, 8 * MiB, 32 * MiB, this);

    /// <returns>False if that exceeds the limit. The connection is counted either way, until it is added again with -1.</returns>
    internal bool AddConnections(int count) =>
        (Interlocked.Add(ref _connections, count) <= maxConnections) & (parent?.AddConnections(count) ?? true);

    /// <returns>
    /// False if that exceeds the limit. The bytes are counted either way, until they are added again as a negative number.
    /// </returns>
    internal bool AddBufferedBytes(long count) =>
        (Interlocked.Add(ref _bufferedBytes, count) <= maxBufferedBytes) & (parent?.AddBufferedBytes(count) ?? true);

    /// <returns>How long to pause after transferring these bytes.</returns>
    internal TimeSpan Charge(int bytes)
    {
        TimeSpan pause;
        lock (_lock)
        {
            var now = TimeProvider.System.GetElapsedTime(_createdAt);
            _paidUntil = (_paidUntil > now ? _paidUntil : now) + TimeSpan.FromSeconds((double)bytes / bytesPerSecond);
            pause = _paidUntil - now - Burst;
        }

        var parentPause = parent?.Charge(bytes) ?? TimeSpan.Zero;
        return pause > parentPause ? pause : parentPause;
    }
}
