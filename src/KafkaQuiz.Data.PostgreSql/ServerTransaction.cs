using System.Data;
using KafkaQuiz.Data.Writing;
using Npgsql;

namespace KafkaQuiz.Data.PostgreSql;

/// <summary>
/// The statements of one piece of work on a server. BEGIN goes with the first of them and COMMIT with those that are still queued, so
/// neither costs a round trip of its own where that can be helped. Disposing it rolls back what was not committed.
/// </summary>
internal sealed class ServerTransaction : ServerReads, IWriteTransaction, IAsyncDisposable
{
    private readonly NpgsqlConnection _connection;
    private readonly TimeSpan _timeout;
    private bool _isOpen = true;

    /// <param name="connection">Of <paramref name="pool"/>.</param>
    /// <param name="pool">Has the settings.</param>
    /// <param name="begin">The BEGIN statement.</param>
    public ServerTransaction(NpgsqlConnection connection, ConnectionPool pool, string begin)
        : base((statements, holdsThread) => RoundTrip.RunAsync(connection, pool.StatementTimeout, statements, holdsThread))
    {
        _connection = connection;
        _timeout = pool.StatementTimeout;
        Pipeline.Add(new Statement(begin));
        foreach (var setting in pool.TransactionSettings) Pipeline.Add(new Statement(setting));
    }

    /// <summary>Whether this is a learner's READ COMMITTED transaction, which has to take its own locks.</summary>
    public bool IsForLearner { get; init; }

    public ValueTask LockAsync(Guid id)
    {
        if (IsForLearner) Pipeline.Add(WriteGate.LockId(id));
        return ValueTask.CompletedTask;
    }

    public ValueTask<int> ExecuteLastAsync(string sql, params ReadOnlySpan<object?> values)
    {
        var last = new Statement(sql, values);
        Pipeline.Add(last);
        return CommitAndCountAsync(last);
    }

    public ValueTask<int> ExecuteAsync(string sql, params ReadOnlySpan<object?> values) => SendAsync(new ChangeStatement(sql, values));

    public int Execute(string sql, params ReadOnlySpan<object?> values) => Pipeline.SendNow(new ChangeStatement(sql, values));

    public ValueTask QueueAsync(string sql, params ReadOnlySpan<object?> values)
    {
        Pipeline.Add(new Statement(sql, values));
        return ValueTask.CompletedTask;
    }

    /// <summary>Sends what is queued, and commits.</summary>
    public async ValueTask CommitAsync()
    {
        if (!_isOpen) return;
        await ExecuteAsync("COMMIT");
        _isOpen = false;
    }

    public async ValueTask DisposeAsync()
    {
        if (!_isOpen || !Pipeline.HasSent || _connection.State != ConnectionState.Open) return;
        try
        {
            // The driver would roll back as it closes the connection, but without a deadline.
            await using var rollback = new NpgsqlCommand("ROLLBACK", _connection);
            using var deadline = StatementDeadline.Start(_connection, _timeout);
            await rollback.ExecuteNonQueryAsync();
        }
        catch (NpgsqlException)
        {
            // The connection broke, which ends its transaction too. The caller is told the error that led here.
        }
    }

    private async ValueTask<int> CommitAndCountAsync(Statement last)
    {
        await CommitAsync();
        return last.Command.RecordsAffected;
    }
}
