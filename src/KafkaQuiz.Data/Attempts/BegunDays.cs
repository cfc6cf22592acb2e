using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.Reading;

namespace KafkaQuiz.Data.Attempts;

/// <summary>On which days of a week a learner began a practice, a quiz or a lab, without what staff only tried: a look into an index for each day, however much was begun. SQL that every engine reads.</summary>
public static class BegunDays
{
    private const int Days = 7;

    // @p1 is the learner, @p2 the first midnight.
    private static readonly string OfWeek = string.Join("\nUNION ALL ", Enumerable.Range(0, Days).Select(day =>
        $"""
        SELECT {day} WHERE EXISTS (SELECT 1 FROM "Attempts" WHERE "LearnerId" = @p1 AND "StartedAt" >= @p{day + 2} AND "StartedAt" < @p{day + 3} AND "Kind" <> {(int)AttemptKind.Trial})
            OR EXISTS (SELECT 1 FROM "LabSessions" WHERE "LearnerId" = @p1 AND "StartedAt" >= @p{day + 2} AND "StartedAt" < @p{day + 3}
                AND "LabId" <> '{LabSession.PlaygroundId}')
        """));

    /// <param name="database">Where.</param>
    /// <param name="learner">Whose.</param>
    /// <param name="midnights">Eight: where each day of the week begins, and where the last one ends.</param>
    /// <returns>0 for the first day.</returns>
    public static ValueTask<List<int>> OfAsync(IReadTransaction database, Guid learner, IReadOnlyList<DateTimeOffset> midnights)
    {
        object?[] values = [learner, .. midnights];
        return database.QueryAsync(OfWeek, row => row.GetInt32(0), values);
    }
}
