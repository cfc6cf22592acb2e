using System.Data.Common;
using KafkaQuiz.Data.Reading;

namespace KafkaQuiz.Data.PostgreSql;

/// <summary>The queries of one piece of work on a server. By themselves they are in no transaction.</summary>
internal class ServerReads(StatementSender send) : IReadTransaction
{
    protected StatementPipeline Pipeline { get; } = new(send);

    public ValueTask<List<T>> QueryAsync<T>(string sql, Func<DbDataReader, T> read, params ReadOnlySpan<object?> values) =>
        SendAsync(new QueryStatement<T>(sql, read, values));

    public List<T> Query<T>(string sql, Func<DbDataReader, T> read, params ReadOnlySpan<object?> values) =>
        Pipeline.SendNow(new QueryStatement<T>(sql, read, values));

    public ValueTask RunBatchAsync(IReadOnlyList<Func<ValueTask>> parts)
    {
        Pipeline.Hold();
        var running = parts.Select(async part => await part()).ToList();
        Pipeline.Release();
        return new ValueTask(Task.WhenAll(running));
    }

    // A restore puts other tables in the place of these (SchemaBeside.ExchangeAsync).
    public async ValueTask<long> HistoryAsync() =>
        (await QueryAsync("""SELECT to_regclass('"Attempts"')::oid::bigint""", row => row.GetInt64(0)))[0];

    protected ValueTask<T> SendAsync<T>(Statement<T> statement)
    {
        Pipeline.Add(statement);
        return new ValueTask<T>(statement.Task);
    }
}
