using System.Data.Common;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Storage;

namespace KafkaQuiz.Data.Writing;

/// <summary>Runs the statements of <see cref="IWriteTransaction"/> in the transaction that a context has begun, so that both write all or nothing.</summary>
public sealed class ContextStatements(KafkaQuizDbContext database) : IWriteTransaction
{
    private readonly ICommandDeadline? _deadline = database.FindInterceptor<ICommandDeadline>();
    private readonly IPreparedStatements? _prepared = database.FindInterceptor<IPreparedStatements>();

    internal KafkaQuizDbContext Context => database;

    /// <inheritdoc/>
    public ValueTask<int> ExecuteAsync(string sql, params ReadOnlySpan<object?> values) =>
        FindRunner(sql, values) is { } runner ? runner.ExecuteAsync(sql, values) : RunAsync(Command(sql, values));

    /// <inheritdoc/>
    public ValueTask<List<T>> QueryAsync<T>(string sql, Func<DbDataReader, T> read, params ReadOnlySpan<object?> values) =>
        FindRunner(sql, values) is { } runner ? runner.QueryAsync(sql, read, values) : ReadAsync(Command(sql, values), read);

    /// <inheritdoc/>
    public int Execute(string sql, params ReadOnlySpan<object?> values)
    {
        using var command = Command(sql, values);
        return command.ExecuteNonQuery();
    }

    /// <inheritdoc/>
    public List<T> Query<T>(string sql, Func<DbDataReader, T> read, params ReadOnlySpan<object?> values)
    {
        using var command = Command(sql, values);
        using var reader = command.ExecuteReader();
        var rows = new List<T>();
        while (reader.Read()) rows.Add(read(reader));
        return rows;
    }

    private IWriteTransaction? FindRunner(string sql, ReadOnlySpan<object?> values) =>
        _prepared?.FindRunner(database.Database.GetDbConnection(), sql, values);

    // Those with spans for parameters cannot wait by themselves.
    private async ValueTask<int> RunAsync(DbCommand command)
    {
        using var deadline = _deadline?.Start(command);
        await using (command) return await command.ExecuteNonQueryAsync();
    }

    private async ValueTask<List<T>> ReadAsync<T>(DbCommand command, Func<DbDataReader, T> read)
    {
        using var deadline = _deadline?.Start(command);
        await using (command)
        {
            await using var reader = await command.ExecuteReaderAsync();
            var rows = new List<T>();
            while (await reader.ReadAsync()) rows.Add(read(reader));
            return rows;
        }
    }

    private DbCommand Command(string sql, ReadOnlySpan<object?> values)
    {
        var transaction = database.Database.CurrentTransaction ?? throw new InvalidOperationException("Begin a transaction first.");
        var command = database.Database.GetDbConnection().CreateCommand();
        (command.CommandText, command.Transaction) = (sql, transaction.GetDbTransaction());
        for (int i = 0; i < values.Length; i++)
        {
            var parameter = command.CreateParameter();
            parameter.ParameterName = $"@p{i + 1}";
            // As EF Core stores the same values.
            parameter.Value = values[i] switch
            {
                null => DBNull.Value,
                string text => StoredText.From(text),
                DateTimeOffset instant => UtcInstantConverter.ToStored(instant),
                var value => value,
            };
            command.Parameters.Add(parameter);
        }

        return command;
    }
}
