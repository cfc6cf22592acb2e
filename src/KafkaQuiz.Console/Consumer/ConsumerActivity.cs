using System.Collections.Concurrent;
using System.Diagnostics;

namespace KafkaQuiz.Console.Consumer;

/// <summary>Whether a session's console consumers have read all there is, so that a replay knows when to press Ctrl+C.</summary>
public sealed class ConsumerActivity
{
    private readonly ConcurrentDictionary<Polls, bool> _running = new();
    private int _started;

    /// <summary>How many consumers the session has started so far.</summary>
    public int Started => Volatile.Read(ref _started);

    /// <summary>Whether every running consumer has found nothing to read in a poll that began after a moment.</summary>
    /// <param name="timestamp">Of <see cref="Stopwatch"/>.</param>
    public bool IsIdleSince(long timestamp) => _running.Keys.All(consumer => consumer.IdleAt >= timestamp);

    internal Polls Register()
    {
        var polls = new Polls(this);
        _running[polls] = true;
        Interlocked.Increment(ref _started);
        return polls;
    }

    /// <summary>The polls of one consumer, until it is disposed of.</summary>
    internal sealed class Polls(ConsumerActivity activity) : IDisposable
    {
        private bool _wasEmpty;
        private long _idleAt;

        public long IdleAt => Volatile.Read(ref _idleAt);

        public async Task<ConsumedRecord?> NextAsync(RecordSource source, CancellationToken cancel)
        {
            long began = Stopwatch.GetTimestamp();
            bool wasEmpty = _wasEmpty;

            // A poll that fails and is repeated says nothing about what is left to read.
            _wasEmpty = false;
            var record = await source.NextAsync(cancel);

            // One empty poll proves little: it may only have created the topic, or found a new leader.
            Volatile.Write(ref _idleAt, record is null && wasEmpty ? began : 0);
            _wasEmpty = record is null;
            return record;
        }

        public void Dispose() => activity._running.TryRemove(this, out _);
    }
}
