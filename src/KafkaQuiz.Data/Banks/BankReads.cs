using KafkaQuiz.Data.Reading;

namespace KafkaQuiz.Data.Banks;

/// <summary>The published version of a question, in the form that <c>QuestionArchive</c> reads.</summary>
public sealed record PublishedQuestion(int Position, bool IsRetired, string Canonical, string ContentHash, string Annotations);

/// <summary>What the start of an attempt reads of an instructor's bank.</summary>
public static class BankReads
{
    /// <summary>The bank's <see cref="QuestionBank.Revision"/>; null if there is no such bank.</summary>
    public static async ValueTask<long?> RevisionAsync(IReadTransaction database, string key)
    {
        var revisions = await database.QueryAsync(
            """SELECT "Revision" FROM "QuestionBanks" WHERE "Key" = @p1""", row => row.GetInt64(0), key);
        return revisions.Count == 0 ? null : revisions[0];
    }

    /// <summary>The names of the questions that have a published version, including retired ones.</summary>
    public static ValueTask<List<string>> PublishedNamesAsync(IReadTransaction database, string key) => database.QueryAsync(
        """SELECT "Name" FROM "BankQuestions" WHERE "BankKey" = @p1 AND "PublishedVersion" > 0""", row => row.GetString(0), key);

    /// <summary>The questions published, retired or reactivated after a revision of the bank; all published ones for null.</summary>
    public static ValueTask<List<PublishedQuestion>> ChangedSinceAsync(IReadTransaction database, string key, long? revision) =>
        database.QueryAsync(
            // CROSS JOIN keeps SQLite at this order, which begins with the few changed questions.
            """
            SELECT question."Position", question."IsRetired", published."Canonical", published."ContentHash", published."Annotations"
            FROM "BankQuestions" AS question CROSS JOIN "BankQuestionVersions" AS published
            WHERE question."BankKey" = @p1 AND question."BankRevision" > @p2
                AND published."BankKey" = question."BankKey" AND published."Name" = question."Name"
                AND published."Number" = question."PublishedVersion"
            """,
            row => new PublishedQuestion(row.GetInt32(0), row.GetBoolean(1), row.GetString(2), row.GetString(3), row.GetString(4)),
            key,
            revision ?? -1L);
}
