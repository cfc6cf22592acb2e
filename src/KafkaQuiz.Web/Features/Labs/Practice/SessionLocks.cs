using System.Collections.Concurrent;

namespace KafkaQuiz.Web.Features.Labs.Practice;

/// <summary>One asynchronous lock for each lab session. A lock takes memory only while it is held.</summary>
internal sealed class SessionLocks(TimeProvider time)
{
    private readonly ConcurrentDictionary<Guid, Holder> _held = new();

    public ICollection<Guid> Sessions => _held.Keys;

    public int CountHeldLongerThan(TimeSpan span) => _held.Count(entry => time.GetElapsedTime(entry.Value.Since) > span);

    /// <returns>Releases the lock when it is disposed of.</returns>
    public async Task<IDisposable> AcquireAsync(Guid session, CancellationToken cancellationToken)
    {
        while (true)
        {
            var own = new Holder(this, session, time.GetTimestamp());
            var holder = _held.GetOrAdd(session, own);
            if (holder == own) return own;
            await holder.Released.Task.WaitAsync(cancellationToken);
        }
    }

    private sealed class Holder(SessionLocks locks, Guid session, long since) : IDisposable
    {
        public long Since => since;

        public TaskCompletionSource Released { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public void Dispose()
        {
            locks._held.TryRemove(new(session, this));
            Released.TrySetResult();
        }
    }
}
