using System.Data.Common;
using System.Runtime.CompilerServices;

namespace KafkaQuiz.Data.Reading;

/// <summary>
/// Reads that every request or every answer needs. They go past EF Core, over connections that stay open with their statements prepared:
/// what EF Core adds to such a read (opening, parsing, materialising) costs many times the read itself. All else is read with EF Core.
/// </summary>
public interface IDatabaseReader
{
    /// <summary>Runs <paramref name="work"/> on one consistent state of the database: everything that was committed before, nothing that comes after.</summary>
    /// <param name="work">Short, and over when it returns: it keeps no transaction and no rows, and awaits nothing but its statements.</param>
    /// <param name="cancellationToken">Withdraws work that has not begun.</param>
    [OverloadResolutionPriority(1)]
    ValueTask<T> ReadAsync<T>(Func<IReadTransaction, ValueTask<T>> work, CancellationToken cancellationToken) =>
        ReadAsync<T>(state => work(state).AtOnce(), cancellationToken);

    /// <summary>
    /// Runs work whose statements need not all see the same state: a single statement, a single batch
    /// (<see cref="IReadTransaction.RunBatchAsync"/>), or rows that never change. Each statement or batch sees one state with
    /// everything that was committed before it. On a database server it needs no transaction of its own, and may share its round trip
    /// with other requests, which then wait for its rows too.
    /// </summary>
    ValueTask<T> ReadLatestAsync<T>(Func<IReadTransaction, ValueTask<T>> work, CancellationToken cancellationToken) =>
        ReadAsync<T>(work, cancellationToken);

    /// <summary>Like the first, for work that holds its thread while a database server answers: for tools and tests.</summary>
    ValueTask<T> ReadAsync<T>(Func<IReadTransaction, T> work, CancellationToken cancellationToken);
}

/// <summary>The statements of one piece of work. SQL is portable; values are <c>@p1</c>, <c>@p2</c>, … in order; a statement is prepared once.</summary>
public interface IReadTransaction
{
    /// <returns>The rows, read by <paramref name="read"/>.</returns>
    ValueTask<List<T>> QueryAsync<T>(string sql, Func<DbDataReader, T> read, params ReadOnlySpan<object?> values) => new(Query(sql, read, values));

    /// <summary>The same; holds the thread while a database server answers.</summary>
    List<T> Query<T>(string sql, Func<DbDataReader, T> read, params ReadOnlySpan<object?> values);

    /// <summary>
    /// Runs parts that do not depend on each other. A database server gets their first statements in one round trip, in the order of the
    /// parts, then their second statements, and so on. Elsewhere one part runs after the other.
    /// </summary>
    /// <param name="parts">They await nothing but their statements, and do not hold the thread.</param>
    async ValueTask RunBatchAsync(IReadOnlyList<Func<ValueTask>> parts)
    {
        foreach (var part in parts) await part();
    }

    /// <summary>
    /// A number that is another one once a restored backup has taken the place of what was there. Whoever keeps in memory what never changes asks for it: after a restore the same ids may come with
    /// something else. <see cref="IDatabaseReader"/> has it; elsewhere it may always be 0.
    /// </summary>
    ValueTask<long> HistoryAsync() => new(0L);
}
