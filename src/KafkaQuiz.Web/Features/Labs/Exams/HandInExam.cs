using KafkaQuiz.Data;
using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Writing;

namespace KafkaQuiz.Web.Features.Labs.Exams;

/// <summary>Ends a learner's practical exam before its time is up. For an exam that is already over it changes nothing.</summary>
internal sealed class HandInExam(KafkaQuizDbContext database, LabExams exams, EvaluateLab evaluate, ResultWriter results, TimeProvider time)
{
    /// <summary>For the grade's history, which stores the server's reasons in both languages.</summary>
    public const string Reason = "학습자가 실기 시험을 미리 제출했습니다. · The learner handed in the practical exam early.";

    /// <returns>False if the learner has no such session, or it is no exam.</returns>
    public async Task<bool> HandleAsync(Guid learner, Guid session, CancellationToken cancellationToken)
    {
        if (await exams.FindAsync(learner, session, cancellationToken) is not var (_, exam)) return false;
        if (!exam.IsRunning) return true;

        // Without JavaScript, work since the last press of the button has not been graded yet.
        await evaluate.HandleAsync(learner, session, cancellationToken);
        await database.InOneTransactionAsync(
            async () => await results.HandInPracticalExamAsync(
                new ContextStatements(database), exam.AssignmentId, exam.MemberId, Reason, time.GetUtcNow()),
            cancellationToken);
        return true;
    }
}
