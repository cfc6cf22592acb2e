namespace KafkaQuiz.Data;

/// <summary>Times that decide the order of rows.</summary>
public static class StoredTime
{
    /// <summary>
    /// The time for a row that must sort after the latest one, even if the clock was set back or another node's is ahead. The database
    /// keeps whole microseconds (<see cref="UtcInstantConverter"/>), so a time that is later by less would be stored as the same.
    /// </summary>
    /// <param name="latest">The stored time of the latest row; null if there is none.</param>
    /// <param name="now">This node's time.</param>
    public static DateTimeOffset After(DateTimeOffset? latest, DateTimeOffset now) =>
        latest?.AddMicroseconds(1) is { } earliest && earliest > now ? earliest : now;
}
