using System.Data;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Storage;

namespace KafkaQuiz.Data.Writing;

/// <summary>Several statements of EF Core that stand or fall together.</summary>
public static class Transactions
{
    /// <summary>
    /// Runs <paramref name="work"/> in one transaction in which nobody else changes what it reads (serializable, on every engine), and commits it. Within such work it is a part
    /// of that transaction, which commits it.
    /// </summary>
    /// <param name="work">
    /// It may run again, if another transaction got in its way or the server was away for a moment; so it adds and changes rows that it
    /// makes or reads itself, and what it does beside the database comes after.
    /// </param>
    /// <param name="cancellationToken">Ends it without a trace.</param>
    public static Task<T> InOneTransactionAsync<T>(
        this KafkaQuizDbContext database, Func<Task<T>> work, CancellationToken cancellationToken) =>
        database.Database.CurrentTransaction is null ? RunAndCommitAsync(database, work, cancellationToken) : work();

    /// <inheritdoc cref="InOneTransactionAsync{T}"/>
    public static Task InOneTransactionAsync(this KafkaQuizDbContext database, Func<Task> work, CancellationToken cancellationToken) =>
        database.InOneTransactionAsync(
            async () =>
            {
                await work();
                return true;
            },
            cancellationToken);

    /// <summary>
    /// Runs an effect outside the database once the outermost transaction has committed, or now if none is open. It is dropped if
    /// that transaction fails, but not by a rollback to a savepoint.
    /// </summary>
    internal static Task AfterCommitAsync(this KafkaQuizDbContext database, Func<Task> action)
    {
        if (database.CommitActions is not { } waiting) return action();
        waiting.Add(action);
        return Task.CompletedTask;
    }

    private static async Task<T> RunAndCommitAsync<T>(KafkaQuizDbContext database, Func<Task<T>> work, CancellationToken cancellationToken)
    {
        bool again = false;
        var (result, actions) = await database.Database.CreateExecutionStrategy().ExecuteAsync(TryAsync, cancellationToken);
        foreach (var action in actions) await action();
        return result;

        async Task<(T, List<Func<Task>>)> TryAsync(CancellationToken cancel)
        {
            // What the first run read or added is no longer true.
            if (again) database.ChangeTracker.Clear();
            again = true;
            await using var transaction = await BeginAsync(database, cancel);
            if (database.FindInterceptor<ISerializableSetup>() is { } setup)
                await new ContextStatements(database).ExecuteAsync(setup.FirstStatement);
            var waiting = database.CommitActions = [];
            try
            {
                var value = await work();
                await transaction.CommitAsync(cancel);
                return (value, waiting);
            }
            finally
            {
                database.CommitActions = null;
            }
        }
    }

    private static async Task<IDbContextTransaction> BeginAsync(KafkaQuizDbContext database, CancellationToken cancellationToken)
    {
        try
        {
            return await database.Database.BeginTransactionAsync(IsolationLevel.Serializable, cancellationToken);
        }
        catch
        {
            // EF Core still counts the connection as opened, even once the context is back in its pool. Every later user of the
            // context would then keep its connection until the end of the request.
            await database.Database.CloseConnectionAsync();
            throw;
        }
    }
}
