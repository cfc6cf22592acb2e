using System.Data.Common;
using KafkaQuiz.Data.Reading;

namespace KafkaQuiz.Data.Analysis;

/// <summary>An answer to a question, as it was given and graded.</summary>
/// <param name="Attempt">The attempt, which is finished.</param>
/// <param name="ContentHash">The version of the question; with <paramref name="Seed"/> it names what was shown.</param>
/// <param name="Seed">The variant's seed.</param>
/// <param name="Revision">Of several grades of one answer the highest is in force.</param>
/// <param name="Value">Canonical JSON of the answer that was graded; null where none was given.</param>
public sealed record AnswerToQuestion(Guid Attempt, string ContentHash, long Seed, int Revision, string? Value);

/// <summary>The answers to one question. SQL that every engine reads.</summary>
public static class QuestionReads
{
    // CROSS JOIN keeps SQLite at this order, as in AnswerReads.
    private static readonly string InAttempts =
        $"""
        SELECT item."AttemptId", item."ContentHash", item."Seed", grade."Revision", answer."Value"
        FROM "AttemptItems" AS item CROSS JOIN "Grades" AS grade
        LEFT JOIN "Responses" AS answer ON answer."AttemptId" = grade."AttemptId" AND answer."Position" = grade."Position" AND answer."Sequence" = grade."Sequence"
        WHERE item."AttemptId" IN ({ManyIds.Places}) AND item."QuestionId" = @p{ManyIds.Most + 1} AND grade."AttemptId" = item."AttemptId" AND grade."Position" = item."Position"
        """;

    /// <summary>The answers in force to a question, by attempt. What was chosen is known with the marks; what was typed, or graded again, is read.</summary>
    public static async ValueTask<Dictionary<Guid, AnswerToQuestion>> InForceAsync(IReadTransaction database, string questionId, IReadOnlyCollection<CountedAttempt> attempts)
    {
        var answers = new Dictionary<Guid, AnswerToQuestion>();
        var unread = new List<Guid>();
        foreach (var attempt in attempts)
        {
            foreach (var mark in attempt.Marks)
            {
                if (mark.Asked.QuestionId != questionId) continue;
                if (mark.Chosen is null) unread.Add(attempt.Id);
                else answers[attempt.Id] = new(attempt.Id, mark.Asked.ContentHash, mark.Seed, 1, mark.Chosen);
            }
        }

        foreach (var grades in (await InAsync(database, questionId, unread)).GroupBy(answer => answer.Attempt)) answers[grades.Key] = grades.MaxBy(answer => answer.Revision)!;
        return answers;
    }

    /// <summary>The answers of finished attempts, in no order. By the attempts, however many answers others gave: <see cref="CountedAnswers"/> tells which of them asked the question.</summary>
    public static async ValueTask<List<AnswerToQuestion>> InAsync(IReadTransaction database, string questionId, IEnumerable<Guid> attempts)
    {
        var answers = new List<AnswerToQuestion>();
        foreach (var some in attempts.Chunk(ManyIds.Most)) answers.AddRange(await database.QueryAsync(InAttempts, Read, [.. ManyIds.Filled(some), questionId]));
        return answers;
    }

    private static AnswerToQuestion Read(DbDataReader row) => new(row.GetGuid(0), row.GetString(1), row.GetInt64(2), row.GetInt32(3), row.GetStringOrNull(4));
}
