using System.Diagnostics;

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

    private readonly Lock _gate = new();
    private readonly Queue<Read> _waiting = new();
    private int _running;

    /// <param name="statements">Queries, which all see one state.</param>
    /// <param name="began">The timestamp from which the wait for a connection counts.</param>
    /// <exception cref="SharedRoundTripException">The round trip failed, perhaps for a statement of another request.</exception>
    public Task SendAsync(List<Statement> statements, long began)
    {
        var read = new Read(statements, began);
        lock (_gate)
        {
            if (_running == connections)
            {
                _waiting.Enqueue(read);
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
            // The first has waited longest. If its time runs out, the others try again with their own.
            var timeLeft = pool.MaxWait - Stopwatch.GetElapsedTime(reads[0].Began);
            await using var connection = await pool.OpenAsync(timeLeft, CancellationToken.None);
            var statements = RoundTrip.InOneSnapshot([.. reads.SelectMany(read => read.Statements)]);
            await RoundTrip.RunAsync(connection, pool.StatementTimeout, statements, holdsThread: false);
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

            List<Read> reads = [];
            while (reads.Count < MaxReadsPerRoundTrip && _waiting.TryDequeue(out var read)) reads.Add(read);
            return reads;
        }
    }

    private sealed class Read(List<Statement> statements, long began) : TaskCompletionSource
    {
        public List<Statement> Statements => statements;

        public long Began => began;

        public void Finish(Exception? error)
        {
            if (error is null) SetResult();
            else SetException(error);
        }
    }
}

/// <summary>A round trip of several requests failed for one of their statements. Each has to read again alone to find out whose.</summary>
internal sealed class SharedRoundTripException(Exception fault) : Exception("A shared round trip failed.", fault);
