using System.Data.Common;
using System.Diagnostics;
using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore.Diagnostics;
using SQLitePCL;

namespace KafkaQuiz.Data.Sqlite;

/// <summary>
/// Lets EF Core's asynchronous writes wait for another writer without holding a thread. SQLite itself waits inside the call; with a few
/// dozen requests that do so, the server would have no thread left for those that only read.
/// </summary>
/// <param name="maxWait">After this long a write fails as busy.</param>
/// <param name="priority">Of the saves that are waiting already.</param>
internal sealed class WriteTurn(TimeSpan maxWait, WritePriority priority) : IDbTransactionInterceptor, IDbCommandInterceptor
{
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

    /// <summary>Returns when nobody else writes. Who is quicker then has its turn: the command itself waits for what is left of the time.</summary>
    private async ValueTask WaitAsync(DbConnection connection, CancellationToken cancellationToken)
    {
        var handle = ((SqliteConnection)connection).Handle!;
        // Inside a transaction the turn is taken already.
        if (raw.sqlite3_get_autocommit(handle) == 0) return;
        var began = Stopwatch.GetTimestamp();
        var pause = TimeSpan.FromMilliseconds(1);
        try
        {
            // If this wait ends early because the database stays locked, the loop reports it.
            await priority.Released.WaitAsync(maxWait, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            while (true)
            {
                raw.sqlite3_busy_timeout(handle, 0);
                // Any other fault is met, and told, by the command itself.
                if ((raw.sqlite3_exec(handle, "BEGIN IMMEDIATE; ROLLBACK") & 0xFF) != raw.SQLITE_BUSY) return;
                if (Stopwatch.GetElapsedTime(began) >= maxWait) throw DurableConnection.Busy();
                await Task.Delay(pause, cancellationToken);
                pause = pause * 2 < LongestPause ? pause * 2 : LongestPause;
            }
        }
        finally
        {
            var left = maxWait - Stopwatch.GetElapsedTime(began);
            raw.sqlite3_busy_timeout(handle, Math.Max(1, (int)left.TotalMilliseconds));
        }
    }
}
