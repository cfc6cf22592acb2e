using System.Threading.Channels;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Web.Platform.Operations;

namespace KafkaQuiz.Web.Platform.Messages;

/// <summary>
/// Notices which learners' clocks have changed, whichever node changed them. A node makes one round trip for all of its listeners, and
/// none while it has none. It does not use PostgreSQL's LISTEN, which SQLite lacks and PgBouncer's transaction mode breaks.
/// </summary>
internal sealed class ClockWatch(IDatabaseReader reader, TimerServices services)
    : RecurringWork("exam-clocks", Interval, services)
{
    public static readonly TimeSpan Interval = TimeSpan.FromSeconds(2);

    private readonly Lock _gate = new();
    private readonly Dictionary<Guid, WatchedAssignment> _assignments = [];
    private int _checks;

    /// <summary>How often this node has compared its listeners' clocks with the database.</summary>
    public int Checks => Volatile.Read(ref _checks);

    /// <summary>Listen first and read the clock afterwards, so that no change falls between the two.</summary>
    public Listener Listen(Guid assignment, Guid member)
    {
        lock (_gate)
        {
            if (!_assignments.TryGetValue(assignment, out var watched)) _assignments[assignment] = watched = new();
            var listener = new Listener(this, assignment, member) { Fingerprint = watched.Latest?.Get(member) };
            watched.Listeners.Add(listener);
            return listener;
        }
    }

    protected override async Task TurnAsync(CancellationToken cancellationToken)
    {
        KeyValuePair<Guid, WatchedAssignment>[] assignments;
        lock (_gate) assignments = [.. _assignments];
        if (assignments.Length == 0) return;

        var read = await reader.ReadLatestAsync(state => ReadAsync(state, [.. assignments.Select(pair => pair.Key)]), cancellationToken);
        lock (_gate)
        {
            foreach (var ((_, watched), fingerprints) in assignments.Zip(read))
            {
                watched.Latest = fingerprints;
                foreach (var listener in watched.Listeners) listener.Compare(fingerprints);
            }
        }

        Interlocked.Increment(ref _checks);
    }

    private static async ValueTask<ClockFingerprints[]> ReadAsync(IReadTransaction state, Guid[] assignments)
    {
        var read = new ClockFingerprints[assignments.Length];
        await state.RunBatchAsync([.. Enumerable.Range(0, assignments.Length).Select(ReadOne)]);
        return read;

        Func<ValueTask> ReadOne(int index) => async () => read[index] = await ClockFingerprints.ReadAsync(state, assignments[index]);
    }

    private void Remove(Guid assignment, Listener listener)
    {
        lock (_gate)
        {
            if (!_assignments.TryGetValue(assignment, out var watched)) return;
            watched.Listeners.Remove(listener);
            if (watched.Listeners.Count == 0) _assignments.Remove(assignment);
        }
    }

    /// <summary>One open page.</summary>
    internal sealed class Listener(ClockWatch watch, Guid assignment, Guid member) : IDisposable
    {
        private readonly Channel<bool> _changes =
            Channel.CreateBounded<bool>(new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite });

        /// <summary>Null until the assignment was read once. The first comparison then reports a change, to be safe.</summary>
        public long? Fingerprint { get; set; }

        /// <summary>Completes when the clock may have changed since the last call completed.</summary>
        public Task WaitAsync() => _changes.Reader.ReadAsync().AsTask();

        public void Compare(ClockFingerprints fingerprints)
        {
            long current = fingerprints.Get(member);
            if (current == Fingerprint) return;
            Fingerprint = current;
            _changes.Writer.TryWrite(true);
        }

        public void Dispose() => watch.Remove(assignment, this);
    }

    private sealed class WatchedAssignment
    {
        public HashSet<Listener> Listeners { get; } = [];

        public ClockFingerprints? Latest { get; set; }
    }
}
