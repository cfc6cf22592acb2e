using KafkaQuiz.Data.Writing;

namespace KafkaQuiz.Data.Attempts;

/// <summary>A numbered answer, with the variant that it was validated against.</summary>
public sealed record NewAnswer(int Position, int Sequence, string Value, string ContentHash, long Seed);

/// <summary>
/// The usual save in one statement: answers that are newer than all before, to ungraded questions of an attempt that is open. It adds
/// nothing that <see cref="AttemptWrites.SaveAsync"/> would not add, and leaves every other case and every refusal to that. A mock exam is
/// such a case, because no row holds its end.
/// </summary>
public static class NewAnswers
{
    /// <summary>The most answers that <see cref="AppendAsync"/> takes.</summary>
    public const int MaxCount = ManyRows.Most;

    // Both engines name the columns of VALUES column1, column2 and so on. The rows' values follow the three that all rows share.
    private static readonly ManyRows Insert = new(
        """
        INSERT INTO "Responses" ("AttemptId", "Position", "Sequence", "Value", "GivenAt")
        SELECT @p1, given.column1, given.column2, given.column3, @p3 FROM (VALUES
        """,
        first => $" (@p{first + 3}, @p{first + 4}, @p{first + 5}, @p{first + 6}, @p{first + 7})",
        $"""
        ) AS given
        WHERE EXISTS (
                SELECT 1 FROM "Attempts"
                WHERE "Id" = @p1 AND "LearnerId" = @p2 AND "SubmittedAt" IS NULL AND "Kind" <> {(int)AttemptKind.MockExam})
            AND NOT EXISTS (SELECT 1 FROM "AssignedAttempts" WHERE "AttemptId" = @p1 AND "ClosesAt" <= @p3)
            AND EXISTS (
                SELECT 1 FROM "AttemptItems"
                WHERE "AttemptId" = @p1 AND "Position" = given.column1 AND "ContentHash" = given.column4 AND "Seed" = given.column5)
            AND NOT EXISTS (SELECT 1 FROM "Grades" WHERE "AttemptId" = @p1 AND "Position" = given.column1)
            AND NOT EXISTS (
                SELECT 1 FROM "Responses" WHERE "AttemptId" = @p1 AND "Position" = given.column1 AND "Sequence" >= given.column2)
        """,
        columns: 5);

    /// <summary>Appends those of the answers that are such a usual case, and ends the work.</summary>
    /// <param name="database">It locks the attempt first, so it may run by <see cref="IDurableWriter.WriteReadCommittedAsync"/>.</param>
    /// <param name="learner">Whose attempt it must be.</param>
    /// <param name="answers">1 to <see cref="MaxCount"/>, each at another position.</param>
    /// <param name="now">The server's time.</param>
    /// <returns>Whether all were appended. If not, save them all with <see cref="AttemptWrites.SaveAsync"/>, which stores none twice.</returns>
    public static async ValueTask<bool> AppendAsync(
        IWriteTransaction database, Guid learner, Guid attempt, IReadOnlyList<NewAnswer> answers, DateTimeOffset now)
    {
        List<object?> values = [attempt, learner, now];
        foreach (var answer in answers) values.AddRange(answer.Position, answer.Sequence, answer.Value, answer.ContentHash, answer.Seed);
        await AttemptWrites.LockAsync(database, learner, attempt);
        return await database.ExecuteLastAsync(Insert.Of(answers.Count), [.. values]) == answers.Count;
    }
}
