using KafkaQuiz.Data.Completion;
using KafkaQuiz.Data.Engines;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Completion.Issuing;
using KafkaQuiz.Web.Features.Completion.Recording;
using KafkaQuiz.Web.Features.Course;

namespace KafkaQuiz.Web.Features.Completion;

/// <summary>A learner's completion of the course, and its certificate. If the worker has yet to record it, this waits for that.</summary>
internal sealed class OwnCourseCompletion(
    KafkaQuizDbContext database,
    IDatabaseEngine engine,
    ProgressReader progress,
    CurrentCourse course,
    RecordDueCompletions worker,
    IssueCertificate issue,
    ILogger<OwnCourseCompletion> log)
{
    /// <summary>For a page that shows the completion, and must not fail while the database cannot be written.</summary>
    /// <returns>Null if the course is not complete, or that cannot be recorded now.</returns>
    public async Task<CompletedCourse?> TryFindAsync(Guid learner, CancellationToken cancellationToken)
    {
        try
        {
            return await FindAsync(learner, cancellationToken);
        }
        catch (Exception error) when (engine.FaultOf(error) is not null)
        {
            log.LogWarning("The completion of {Learner} could not be written and is looked for again", learner);
            return null;
        }
    }

    /// <returns>What is wrong; nothing if the learner has a certificate now.</returns>
    public async Task<FormErrors> IssueAsync(Guid learner, string? name, CancellationToken cancellationToken) =>
        await FindAsync(learner, cancellationToken) is { } completed
            ? await issue.HandleAsync(completed, name, cancellationToken)
            : new("", T(
                "아직 코스를 완료하지 않았습니다. 진도 화면에서 남은 장과 실습을 확인하세요.",
                "You have not completed the course yet. Your progress page shows what is left."));

    private async Task<CompletedCourse?> FindAsync(Guid learner, CancellationToken cancellationToken)
    {
        var stored = database.Set<CompletedCourse>().AsNoTracking().Where(row => row.LearnerId == learner && row.ClassId == null);
        if (await stored.SingleOrDefaultAsync(cancellationToken) is { } known) return known;
        if (!(await progress.OfAsync(course.Content, learner, cancellationToken)).Course.Complete) return null;

        // A mark of its own, because the course may have come to ask for less since the learner's last result.
        var mark = new DueCompletion { Id = Guid.NewGuid(), LearnerId = learner };
        await database.InsertIfAbsentAsync(mark, cancellationToken);
        await worker.SettleAsync([mark], cancellationToken);
        return await stored.SingleOrDefaultAsync(cancellationToken);
    }
}
