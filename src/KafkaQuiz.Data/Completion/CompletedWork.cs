using System.Data.Common;
using System.Globalization;
using KafkaQuiz.Assessment;
using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Data.Reading;

namespace KafkaQuiz.Data.Completion;

/// <summary>
/// The quizzes and labs that count towards a completion. Every learner who opens a class page reads their own, so these are prepared
/// statements, and each method is a single batch.
/// </summary>
public static class CompletedWork
{
    private const string BestQuizzes =
        """
        SELECT standing."LearnerId", quiz."Scope", quiz."Points", quiz."MaxPoints", quiz."SubmittedAt" FROM "QuizStandings" AS standing
        JOIN "Attempts" AS quiz ON quiz."Id" = standing."BestAttemptId"
        WHERE standing."LearnerId"
        """;

    private const string FirstLabs =
        """
        SELECT completion."LearnerId", completion."LabId", evaluation."VerifiedBy", completion."CompletedAt"
        FROM "LabCompletions" AS completion
        LEFT JOIN "LabEvaluations" AS evaluation ON evaluation."Id" = completion."EvaluationId"
        WHERE completion."LearnerId"
        """;

    /// <summary>The best quiz of each chapter, by learner.</summary>
    public static ValueTask<ILookup<Guid, QuizResult>> BestQuizzesAsync(IReadTransaction database, IReadOnlyCollection<Guid> learners) =>
        ByLearnerAsync(database, BestQuizzes, learners, row => new QuizResult(
            int.Parse(row.GetString(1), CultureInfo.InvariantCulture),
            Fraction.Parse(row.GetString(2)) / Fraction.Parse(row.GetString(3)),
            row.GetInstant(4)));

    /// <summary>The first completion of each lab, by learner.</summary>
    public static ValueTask<ILookup<Guid, CompletedLab>> FirstLabsAsync(IReadTransaction database, IReadOnlyCollection<Guid> learners) =>
        ByLearnerAsync(database, FirstLabs, learners, row => new CompletedLab(
            row.GetString(1),
            row.IsDBNull(2) ? LabEvidence.OwnCluster : (LabEvidence)row.GetInt32(2),
            row.GetInstant(3)));

    // The statement returns the learner first, and ends with the column that is compared with the learners.
    private static async ValueTask<ILookup<Guid, T>> ByLearnerAsync<T>(
        IReadTransaction database, string statement, IReadOnlyCollection<Guid> learners, Func<DbDataReader, T> read)
    {
        var chunks = learners.Distinct().Chunk(ManyIds.Most).ToList();
        var rows = new List<(Guid Learner, T Value)>[chunks.Count];
        await database.RunBatchAsync([.. chunks.Select(ReadChunk)]);
        return rows.SelectMany(chunk => chunk).ToLookup(row => row.Learner, row => row.Value);

        Func<ValueTask> ReadChunk(Guid[] ids, int index) => async () => rows[index] = ids is [var single]
            ? await database.QueryAsync($"{statement} = @p1", ReadRow, single)
            : await database.QueryAsync($"{statement} IN ({ManyIds.Places})", ReadRow, ManyIds.Filled(ids));

        (Guid, T) ReadRow(DbDataReader row) => (row.GetGuid(0), read(row));
    }
}
