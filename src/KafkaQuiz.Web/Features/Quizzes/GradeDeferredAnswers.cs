using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Events;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Platform.Events;

namespace KafkaQuiz.Web.Features.Quizzes;

/// <summary>
/// Grades the answers that were submitted while an exam withheld their keys, once it no longer does. Until then they have no grade at
/// all, so no total, progress or event can reveal whether they were right.
/// </summary>
internal sealed class GradeDeferredAnswers(
    AttemptReader reader,
    IDurableWriter writer,
    ResultWriter results,
    IAnswerDecisions decisions,
    LearnerEvents events,
    TimeProvider time)
{
    /// <summary>The attempts that wait, of all learners.</summary>
    public static IQueryable<Attempt> FindWaiting(KafkaQuizDbContext database) =>
        database.Set<Attempt>().AsNoTracking().Where(attempt => attempt.HasDeferredGrades);

    /// <summary>For attempts that their learners do not open again.</summary>
    public async Task HandleAllAsync(IQueryable<Attempt> waiting, CancellationToken cancellationToken)
    {
        foreach (var attempt in await waiting.ToListAsync(cancellationToken))
        {
            if (await reader.FindAsync(attempt.LearnerId, attempt.Id, cancellationToken) is { } run)
                await HandleAsync(run, cancellationToken);
        }
    }

    /// <returns>The attempt as it is afterwards; null if it has been deleted.</returns>
    public async Task<RunAttempt?> HandleAsync(RunAttempt run, CancellationToken cancellationToken)
    {
        var attempt = run.Attempt;
        var grading = GradeAttempt.ToGrade(run, run.IsDeferred, GradeReasons.Submit, submit: true);
        if (grading is { Grades.Count: 0, HasDeferredGrades: true }) return run;

        await writer.WriteForLearnerAsync(attempt.LearnerId, WriteAsync, cancellationToken);
        return await reader.FindAsync(attempt.LearnerId, attempt.Id, cancellationToken);

        async ValueTask<bool> WriteAsync(IWriteTransaction database)
        {
            var now = time.GetUtcNow();
            var toWrite = grading with { ApplyDecisions = state => decisions.ApplyAsync(state, run, grading) };
            if (!await DeferredGradeWrites.AddAsync(database, results, attempt, toWrite, now)) return false;
            var graded = await AttemptReads.GetAsync(database, attempt.Id);
            await events.PointsChangedAsync(database, graded, attempt.Points, GradeChangeReason.Release, now);
            return true;
        }
    }
}
