using System.Data.Common;

namespace KafkaQuiz.Data.Writing;

/// <summary>An engine's interceptor that runs the statements of <see cref="ContextStatements"/> faster than its ADO.NET commands do.</summary>
internal interface IPreparedStatements
{
    /// <returns>What runs the statement in the connection's transaction; null if it needs an ordinary command.</returns>
    IWriteTransaction? FindRunner(DbConnection connection, string sql, ReadOnlySpan<object?> values);
}
