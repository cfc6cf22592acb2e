using System.Diagnostics;
using System.Globalization;
using KafkaQuiz.Data.Writing;
using Npgsql;

namespace KafkaQuiz.Data.PostgreSql;

/// <summary>
/// The writer of small durable writes on PostgreSQL: a transaction each, on as many connections as write at once, whose commits the server itself
/// gathers into one sync of its log. Of two that get in each other's way the server lets one pass; the other begins again
/// (serializable snapshot isolation: https://www.postgresql.org/docs/current/transaction-iso.html#XACT-SERIALIZABLE).
/// Learners' starts, saves and submissions are READ COMMITTED with explicit locks instead (<see cref="WriteGate"/>).
/// </summary>
internal sealed class SerializableWrites(ConnectionPool pool) : IDurableWriter, IAsyncDisposable
{
    /// <summary>How long work tries to reach a server that is away before its caller is told to come again.</summary>
    internal static readonly TimeSpan LongestWait = TimeSpan.FromSeconds(5);

    /// <summary>More at once would mostly get in each other's way and take the connections of those who read.</summary>
    internal const int AtOnce = 8;

    /// <summary>So many tries are made beside others.</summary>
    private const int Together = 3;

    private const string BeginSerializable = "BEGIN ISOLATION LEVEL SERIALIZABLE";

    private const string BeginReadCommitted = "BEGIN ISOLATION LEVEL READ COMMITTED";

    /// <summary>After a learner's transaction has waited in vain, those that follow do not try for this long.</summary>
    private static readonly TimeSpan GateBypass = TimeSpan.FromSeconds(1);

    private readonly Places _places = new(AtOnce, pool.MaxWait);

    /// <summary>A learner's transaction waits for a lock for 250 ms by default: enough for other short writes, not for an import.</summary>
    private readonly string _setLearnerLockTimeout =
        string.Create(CultureInfo.InvariantCulture, $"SET LOCAL lock_timeout = {pool.MaxWait.TotalMilliseconds / 20:0}");

    private long _lockTimedOutAt;
    private int _running;
    private TaskCompletionSource? _stopped;

    public Task<T> WriteAsync<T>(Func<IWriteTransaction, T> work, CancellationToken cancellationToken) =>
        WriteAsync(database => ValueTask.FromResult(work(database)), cancellationToken);

    public Task<T> WriteAsync<T>(Func<IWriteTransaction, ValueTask<T>> work, CancellationToken cancellationToken) =>
        RunAsync(work, new Isolation(BeginSerializable, [WriteGate.EnterAsSerializable]), cancellationToken);

    public Task<T> WriteReadCommittedAsync<T>(Func<IWriteTransaction, ValueTask<T>> work, CancellationToken cancellationToken) =>
        RunAsync(work, new Isolation(BeginReadCommitted, []), cancellationToken);

    public async Task<T> WriteForLearnerAsync<T>(
        Guid learner, Func<IWriteTransaction, ValueTask<T>> work, CancellationToken cancellationToken)
    {
        if (Stopwatch.GetElapsedTime(Volatile.Read(ref _lockTimedOutAt)) > GateBypass)
        {
            try
            {
                var isolation = new Isolation(BeginReadCommitted, [_setLearnerLockTimeout, WriteGate.EnterAsLearner], learner);
                return await RunAsync(work, isolation, cancellationToken);
            }
            catch (PostgresException error) when (error.SqlState == PostgresErrorCodes.LockNotAvailable)
            {
                // A long serializable transaction holds the gate. Another serializable one can run beside it.
                Volatile.Write(ref _lockTimedOutAt, Stopwatch.GetTimestamp());
            }
        }

        return await WriteAsync(work, cancellationToken);
    }

    /// <summary>
    /// Whether work that began then may try again. Timers may end a wait a little before a stopwatch says that it is over.
    /// </summary>
    internal static bool HasTimeLeft(long began) => Stopwatch.GetElapsedTime(began) < LongestWait - TimeSpan.FromMilliseconds(100);

    /// <summary>A random pause of up to 200 ms, so that transactions that collided do not come back at the same moment.</summary>
    internal static TimeSpan Backoff(int tries) => TimeSpan.FromMilliseconds(RandomNumber(Math.Min(200, 2 << Math.Min(tries, 7))));

    private async Task<T> RunAsync<T>(Func<IWriteTransaction, ValueTask<T>> work, Isolation isolation, CancellationToken cancellationToken)
    {
        Interlocked.Increment(ref _running);
        try
        {
            ObjectDisposedException.ThrowIf(_stopped is not null, this);
            return await Detached.RunAsync(() => RepeatAsync(work, isolation, cancellationToken));
        }
        finally
        {
            if (Interlocked.Decrement(ref _running) == 0) _stopped?.TrySetResult();
        }
    }

    /// <summary>Waits for the writes that have begun.</summary>
    public ValueTask DisposeAsync() => new(Detached.RunAsync(EndAsync));

    private async Task EndAsync()
    {
        _stopped ??= new(TaskCreationOptions.RunContinuationsAsynchronously);
        if (Volatile.Read(ref _running) > 0) await _stopped.Task;
        pool.Dispose();
    }

    private async Task<T> RepeatAsync<T>(
        Func<IWriteTransaction, ValueTask<T>> work, Isolation isolation, CancellationToken cancellationToken)
    {
        var began = Stopwatch.GetTimestamp();
        for (int tries = 1; ; tries++)
        {
            // Who collided again and again comes back alone, and meets nobody of this node. Sooner would be worse: everybody else waits meanwhile.
            using (tries <= Together ? await _places.OneAsync(cancellationToken) : await _places.AllAsync(cancellationToken))
            {
                try
                {
                    return await OnceAsync(work, isolation, pool.MaxWait - Stopwatch.GetElapsedTime(began), cancellationToken);
                }
                catch (NpgsqlException fault) when (MayPassAgain(fault) && MayTryAgain(fault, began))
                {
                    // Again below.
                }
            }

            await Task.Delay(Backoff(tries), cancellationToken);
        }
    }

    private async Task<T> OnceAsync<T>(
        Func<IWriteTransaction, ValueTask<T>> work, Isolation isolation, TimeSpan timeLeft, CancellationToken cancellationToken)
    {
        await using var connection = await pool.OpenAsync(timeLeft, cancellationToken);
        // Work that has begun is finished: from here on nothing is withdrawn.
        await using var transaction = new ServerTransaction(connection, pool, isolation.Begin) { IsForLearner = isolation.Learner is not null };
        foreach (var statement in isolation.Setup) await transaction.QueueAsync(statement);
        if (isolation.Learner is { } learner) await transaction.LockAsync(learner);
        var result = await work(transaction);
        try
        {
            await transaction.CommitAsync();
        }
        // A server that reports an error and stays has rolled back.
        catch (NpgsqlException fault) when (fault is not PostgresException { InvariantSeverity: "ERROR" })
        {
            throw new UncertainCommitException(fault);
        }

        return result;
    }

    private bool MayTryAgain(NpgsqlException fault, long began) =>
        PostgreSqlFaults.IsConflict(fault) ? Stopwatch.GetElapsedTime(began) < pool.MaxWait : HasTimeLeft(began);

    // A server that went away before the commit has forgotten the transaction.
    private static bool MayPassAgain(NpgsqlException fault) =>
        fault is not UncertainCommitException && (PostgreSqlFaults.IsConflict(fault) || PostgreSqlFaults.Of(fault) == StorageFault.Unreachable);

    private static int RandomNumber(int below) => System.Security.Cryptography.RandomNumberGenerator.GetInt32(1, below + 1);

    /// <summary>How a transaction begins: its BEGIN, the statements that follow, and the learner whom it locks.</summary>
    private sealed record Isolation(string Begin, string[] Setup, Guid? Learner = null);

    /// <summary>The server went away while it committed: whether it did is known to who sends the same thing again.</summary>
    private sealed class UncertainCommitException(Exception fault) : NpgsqlException("The server went away while it committed.", fault);
}
