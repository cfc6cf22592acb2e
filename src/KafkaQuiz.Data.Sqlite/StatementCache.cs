using System.Data.Common;
using KafkaQuiz.Data.Writing;
using SQLitePCL;

namespace KafkaQuiz.Data.Sqlite;

/// <summary>Runs statements on one open connection, and compiles each only once. Dispose of it before the connection closes.</summary>
internal sealed class StatementCache(sqlite3 database) : IWriteTransaction, IDisposable
{
    private readonly Dictionary<string, PreparedStatement> _prepared = new(StringComparer.Ordinal);

    public int Execute(string sql, params ReadOnlySpan<object?> values) => Prepare(sql, values.Length).Execute(values);

    public List<T> Query<T>(string sql, Func<DbDataReader, T> read, params ReadOnlySpan<object?> values) =>
        Prepare(sql, values.Length).Query(read, values);

    public void Dispose()
    {
        foreach (var statement in _prepared.Values) statement.Dispose();
    }

    private PreparedStatement Prepare(string sql, int values)
    {
        if (!_prepared.TryGetValue(sql, out var statement)) _prepared[sql] = statement = new PreparedStatement(database, sql, values);
        return statement;
    }
}
