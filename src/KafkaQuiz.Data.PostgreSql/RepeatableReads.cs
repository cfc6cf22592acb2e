using System.Diagnostics;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Data.Writing;
using Npgsql;

namespace KafkaQuiz.Data.PostgreSql;

/// <summary>Reads on PostgreSQL. None keeps anybody from writing.</summary>
/// <param name="pool">For work in a transaction of its own, which sees the state of its first statement throughout.</param>
/// <param name="shared">For work that needs none.</param>
internal sealed class RepeatableReads(ConnectionPool pool, SharedRoundTrips shared) : IDatabaseReader, IDisposable
{
    private volatile bool _disposed;

    public ValueTask<T> ReadAsync<T>(Func<IReadTransaction, T> work, CancellationToken cancellationToken) =>
        ReadAsync(state => ValueTask.FromResult(work(state)), cancellationToken);

    public ValueTask<T> ReadAsync<T>(Func<IReadTransaction, ValueTask<T>> work, CancellationToken cancellationToken) =>
        new(Detached.RunAsync(() => RepeatAsync(work, mayShare: false, cancellationToken)));

    public ValueTask<T> ReadLatestAsync<T>(Func<IReadTransaction, ValueTask<T>> work, CancellationToken cancellationToken) =>
        new(Detached.RunAsync(() => RepeatAsync(work, mayShare: true, cancellationToken)));

    private async Task<T> RepeatAsync<T>(Func<IReadTransaction, ValueTask<T>> work, bool mayShare, CancellationToken cancellationToken)
    {
        ObjectDisposedException.ThrowIf(_disposed, this);
        cancellationToken.ThrowIfCancellationRequested();
        var began = Stopwatch.GetTimestamp();
        while (true)
        {
            try
            {
                return mayShare
                    ? await work(new ServerReads((statements, _) => shared.SendAsync(statements, began)))
                    : await ReadAloneAsync(work, pool.MaxWait - Stopwatch.GetElapsedTime(began), cancellationToken);
            }
            catch (SharedRoundTripException)
            {
                mayShare = false;
            }
            // A connection that broke while it lay idle, or a server that is restarted: a read may always begin again.
            catch (NpgsqlException fault) when (PostgreSqlFaults.Of(fault) == StorageFault.Unreachable && SerializableWrites.HasTimeLeft(began))
            {
                await Task.Delay(50, cancellationToken);
            }
        }
    }

    private async Task<T> ReadAloneAsync<T>(
        Func<IReadTransaction, ValueTask<T>> work, TimeSpan timeLeft, CancellationToken cancellationToken)
    {
        await using var connection = await pool.OpenAsync(timeLeft, cancellationToken);
        await using var transaction = new ServerTransaction(connection, pool, RoundTrip.BeginSnapshot);
        var result = await work(transaction);
        await transaction.CommitAsync();
        return result;
    }

    public void Dispose()
    {
        _disposed = true;
        pool.Dispose();
        shared.Dispose();
    }
}
