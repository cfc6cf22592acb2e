using System.Data.Common;
using System.Runtime.ExceptionServices;
using KafkaQuiz.Data.Writing;
using Microsoft.Data.Sqlite;
using SQLitePCL;

namespace KafkaQuiz.Data.Sqlite;

/// <summary>A connection that stays open with its prepared statements; used by one thread at a time.</summary>
internal sealed class PreparedConnection : IWriteTransaction, IDisposable
{
    private readonly SqliteConnection _connection;
    private readonly StatementCache _statements;

    public PreparedConnection(string connectionString)
    {
        _connection = new SqliteConnection(connectionString);
        try
        {
            _connection.Open();
            DurableConnection.Instance.Ensure(_connection);
            _statements = new StatementCache(_connection.Handle!);
        }
        catch
        {
            _connection.Dispose();
            throw;
        }
    }

    public bool IsOnlyWriter => true;

    /// <summary>
    /// Begins a transaction that takes the write lock at once, so that a group waits for another process at its beginning and never fails in
    /// its middle.
    /// </summary>
    /// <returns>False where another process has the lock for more than a moment.</returns>
    // A statement, not SqliteTransaction: its commands must be told of every transaction anew.
    public bool TryBeginWriting()
    {
        raw.sqlite3_busy_timeout(_connection.Handle!, 100);
        int code = raw.sqlite3_exec(_connection.Handle!, "BEGIN IMMEDIATE");
        if ((code & 0xFF) == raw.SQLITE_BUSY) return false;
        SqliteException.ThrowExceptionForRC(code, _connection.Handle);
        return true;
    }

    /// <summary>All that is read until <see cref="Commit"/> is one state of the database.</summary>
    public void BeginReading() => Execute("BEGIN");

    public void Commit() => Execute("COMMIT");

    /// <summary>From now on SQLite refuses every statement that writes.</summary>
    public void OnlyRead() => Execute("PRAGMA query_only=ON");

    /// <summary>For the connection that writes as long as the server runs.</summary>
    public void PrepareForWriting() => _connection.Run(WriteMemory.Settings);

    /// <summary>Runs one caller's work; if it fails, what it wrote is undone and the others' stays.</summary>
    public void RunApart(WaitingWork work)
    {
        Execute("SAVEPOINT work");
        if (work.Run(this) is { } fault)
        {
            // A full disk ends the whole transaction: then the fault is everybody's.
            if (raw.sqlite3_get_autocommit(_connection.Handle!) != 0) ExceptionDispatchInfo.Throw(fault);
            Execute("ROLLBACK TO work");
        }

        Execute("RELEASE work");
    }

    public int Execute(string sql, params ReadOnlySpan<object?> values) => _statements.Execute(sql, values);

    public List<T> Query<T>(string sql, Func<DbDataReader, T> read, params ReadOnlySpan<object?> values) => _statements.Query(sql, read, values);

    // A restore raises it (TablesBeside.Exchange). So does whatever else changes tables, which is rare and costs those who ask no more than time.
    public ValueTask<long> HistoryAsync() => new(Query("PRAGMA schema_version", row => row.GetInt64(0))[0]);

    public void Dispose()
    {
        _statements.Dispose();
        // Closing rolls back what was not committed.
        _connection.Dispose();
    }
}
