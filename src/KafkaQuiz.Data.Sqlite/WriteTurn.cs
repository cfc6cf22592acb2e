using System.Data.Common;
using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore.Diagnostics;
using SQLitePCL;

namespace KafkaQuiz.Data.Sqlite;

/// <summary>
/// Lets EF Core's asynchronous writes wait for another writer without holding a thread. SQLite itself waits inside the call; with a few
/// dozen requests that do so, the server would have no thread left for those that only read.
/// </summary>
/// <param name="maxWait">A write fails as busy once nobody has committed for this long.</param>
/// <param name="priority">Of the saves that are waiting already.</param>
/// <param name="time">For the waiting.</param>
internal sealed class WriteTurn(TimeSpan maxWait, WritePriority priority, TimeProvider time)
    : IDbTransactionInterceptor, IDbCommandInterceptor
{
    /// <summary>
    /// While others commit, a write waits this many times as long. When a class presses the same button on a laptop, each write is
    /// short, but the last one is reached only after several seconds.
    /// </summary>
    private const int WaitsInMovingLine = 6;

    private static readonly TimeSpan LongestPause = TimeSpan.FromMilliseconds(100);

    public async ValueTask<InterceptionResult<DbTransaction>> TransactionStartingAsync(
        DbConnection connection, TransactionStartingEventData eventData, InterceptionResult<DbTransaction> result, CancellationToken cancellationToken = default)
    {
        await WaitAsync(connection, cancellationToken);
        return result;
    }

    public async ValueTask<InterceptionResult<int>> NonQueryExecutingAsync(
        DbCommand command, CommandEventData eventData, InterceptionResult<int> result, CancellationToken cancellationToken = default)
    {
        if (Writes(eventData)) await WaitAsync(command.Connection!, cancellationToken);
        return result;
    }

    public async ValueTask<InterceptionResult<DbDataReader>> ReaderExecutingAsync(
        DbCommand command, CommandEventData eventData, InterceptionResult<DbDataReader> result, CancellationToken cancellationToken = default)
    {
        if (Writes(eventData)) await WaitAsync(command.Connection!, cancellationToken);
        return result;
    }

    private static bool Writes(CommandEventData command) => command.CommandSource
        is CommandSource.SaveChanges or CommandSource.ExecuteUpdate or CommandSource.ExecuteDelete or CommandSource.ExecuteSqlRaw;

    /// <summary>Changes whenever another connection commits, of this process or another.</summary>
    private static long ReadDataVersion(sqlite3 handle)
    {
        // As with the probe for the lock, a fault is left to the command.
        if (raw.sqlite3_prepare_v2(handle, "PRAGMA data_version", out var statement) != raw.SQLITE_OK) return 0;
        using (statement) return raw.sqlite3_step(statement) == raw.SQLITE_ROW ? raw.sqlite3_column_int64(statement, 0) : 0;
    }

    /// <summary>Returns when nobody else writes. If another writer is quicker then, the command itself waits for it.</summary>
    private async ValueTask WaitAsync(DbConnection connection, CancellationToken cancellationToken)
    {
        var handle = ((SqliteConnection)connection).Handle!;
        // Inside a transaction the turn is taken already.
        if (raw.sqlite3_get_autocommit(handle) == 0) return;
        long began = time.GetTimestamp();
        (long? seenVersion, long movedAt) = (null, began);
        var pause = TimeSpan.FromMilliseconds(1);
        try
        {
            // If this wait ends early because the database stays locked, the loop reports it.
            await priority.Released.WaitAsync(maxWait, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            raw.sqlite3_busy_timeout(handle, 0);
            // Any other fault is met, and told, by the command itself.
            while ((raw.sqlite3_exec(handle, "BEGIN IMMEDIATE; ROLLBACK") & 0xFF) == raw.SQLITE_BUSY)
            {
                long version = ReadDataVersion(handle);
                if (version != (seenVersion ?? version)) movedAt = time.GetTimestamp();
                seenVersion = version;
                bool isStuck = time.GetElapsedTime(movedAt) >= maxWait;
                if (isStuck || time.GetElapsedTime(began) >= WaitsInMovingLine * maxWait) throw DurableConnection.Busy();

                await Task.Delay(pause, time, cancellationToken);
                pause = pause * 2 < LongestPause ? pause * 2 : LongestPause;
            }
        }
        finally
        {
            raw.sqlite3_busy_timeout(handle, (int)maxWait.TotalMilliseconds);
        }
    }
}
