using System.Diagnostics;
using Npgsql;

namespace KafkaQuiz.Data.PostgreSql;

/// <summary>
/// Sends the reads of many requests over a few connections. A read goes at once if a connection is free, and otherwise with all others
/// that wait for the next one. A round trip costs both sides more than a lookup by key, so a read gets cheaper as a node gets busier.
/// </summary>
/// <remarks>A read never joins a round trip that has begun, so it sees everything that was committed before it was asked for.</remarks>
/// <param name="pool">Has <paramref name="connections"/> connections, which nothing else uses.</param>
/// <param name="connections">How many round trips run at once.</param>
internal sealed class SharedRoundTrips(ConnectionPool pool, int connections) : IDisposable
{
    /// <summary>With more, reads would rarely meet. With one, a slow read would hold up all others.</summary>
    public const int MaxConnections = 2;

    /// <summary>Limits how many requests wait for each other's rows.</summary>
    private const int MaxReadsPerRoundTrip = 64;

    /// <summary>However long a read has waited for its turn, the server gets this long to answer it.</summary>
    private static readonly TimeSpan MinStatementTimeout = TimeSpan.FromSeconds(1);

    private readonly Lock _gate = new();
    private readonly List<Read> _waiting = [];
    private int _running;

    /// <param name="statements">Queries, which all see one state.</param>
    /// <param name="began">The timestamp from which its time limits count.</param>
    /// <exception cref="SharedRoundTripException">The round trip failed, perhaps for a statement of another request.</exception>
    public Task SendAsync(List<Statement> statements, long began)
    {
        var read = new Read(statements, began);
        lock (_gate)
        {
            if (_running == connections)
            {
                _waiting.Add(read);
                var timeLeft = pool.MaxWait - Stopwatch.GetElapsedTime(began);
                read.Deadline = new Timer(_ => GiveUp(read), null, Max(timeLeft, TimeSpan.Zero), Timeout.InfiniteTimeSpan);
                return read.Task;
            }

            _running++;
        }

        // It does not throw: errors go to those who await the reads.
        _ = RunAsync([read]);
        return read.Task;
    }

    public void Dispose() => pool.Dispose();

    private async Task RunAsync(List<Read> reads)
    {
        Exception? error = null;
        try
        {
            // The oldest read sets the limits. If its time runs out, the others try again with their own.
            var waited = Stopwatch.GetElapsedTime(reads.Min(read => read.Began));
            var timeout = pool.StatementTimeout == TimeSpan.Zero ? TimeSpan.Zero : Max(pool.StatementTimeout - waited, MinStatementTimeout);
            await using var connection = await pool.OpenAsync(pool.MaxWait - waited, CancellationToken.None);
            var statements = RoundTrip.InOneSnapshot([.. reads.SelectMany(read => read.Statements)]);
            await RoundTrip.RunAsync(connection, timeout, statements, holdsThread: false);
        }
#pragma warning disable CA1031 // Every error is passed on to those who await the reads.
        catch (Exception fault)
#pragma warning restore CA1031
        {
            // What keeps the server from answering concerns all of them alike.
            error = reads.Count > 1 && PostgreSqlFaults.Of(fault) is null ? new SharedRoundTripException(fault) : fault;
        }

        // A finished read runs the rest of its request on this thread, so everything else is handed to other threads first.
        if (TakeWaiting() is { } next) ThreadPool.UnsafeQueueUserWorkItem(waiting => _ = RunAsync(waiting), next, preferLocal: false);
        foreach (var other in reads.Skip(1)) ThreadPool.UnsafeQueueUserWorkItem(other.Finish, error, preferLocal: false);
        reads[0].Finish(error);
    }

    /// <returns>The reads for the next round trip; null if none waits, and then the connection is free.</returns>
    private List<Read>? TakeWaiting()
    {
        lock (_gate)
        {
            if (_waiting.Count == 0)
            {
                _running--;
                return null;
            }

            var reads = _waiting[..Math.Min(_waiting.Count, MaxReadsPerRoundTrip)];
            _waiting.RemoveRange(0, reads.Count);
            foreach (var read in reads) read.Deadline?.Dispose();
            return reads;
        }
    }

    private void GiveUp(Read read)
    {
        lock (_gate)
        {
            if (!_waiting.Remove(read)) return;
            read.Deadline?.Dispose();
        }

        read.Finish(new NpgsqlException("Other reads take all connections."));
    }

    private static TimeSpan Max(TimeSpan first, TimeSpan second) => first > second ? first : second;

    private sealed class Read(List<Statement> statements, long began) : TaskCompletionSource
    {
        public List<Statement> Statements => statements;

        public long Began => began;

        /// <summary>Ends its wait for a connection.</summary>
        public Timer? Deadline { get; set; }

        public void Finish(Exception? error)
        {
            if (error is null) SetResult();
            else SetException(error);
        }
    }
}

/// <summary>A round trip of several requests failed for one of their statements. Each has to read again alone to find out whose.</summary>
internal sealed class SharedRoundTripException(Exception fault) : Exception("A shared round trip failed.", fault);
