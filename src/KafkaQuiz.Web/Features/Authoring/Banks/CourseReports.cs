using KafkaQuiz.Data.Banks;
using KafkaQuiz.Data.Writing;

namespace KafkaQuiz.Web.Features.Authoring.Banks;

/// <summary>An open report about a course question, without its author.</summary>
/// <param name="Id">The id used to resolve the report.</param>
/// <param name="Question">The question's full id.</param>
/// <param name="Text">The text of the learner's report.</param>
/// <param name="ReportedAt">When.</param>
public sealed record OpenCourseReport(Guid Id, string Question, string Text, DateTimeOffset ReportedAt);

/// <summary>
/// Learners' reports of problems with the course's questions. Administrators read them, since they can change the course.
/// </summary>
internal sealed class CourseReports(KafkaQuizDbContext database, TimeProvider time)
{
    /// <summary>Maximum number of reports that are listed at a time.</summary>
    public const int MaxListed = 200;

    /// <summary>Stores a report in place of the learner's earlier one. <see cref="QuestionReports"/> has checked it.</summary>
    public Task AddAsync(Guid learner, string questionId, string text, CancellationToken cancellationToken) =>
        database.InOneTransactionAsync(
        async () =>
        {
            await database.Set<CourseQuestionReport>().Where(report => report.ReporterId == learner && report.QuestionId == questionId)
                .ExecuteDeleteAsync(cancellationToken);
            var now = time.GetUtcNow();
            database.Add(new CourseQuestionReport
            {
                Id = Guid.CreateVersion7(now),
                QuestionId = questionId,
                ReporterId = learner,
                Text = text,
                ReportedAt = now,
            });
            await database.SaveChangesAsync(cancellationToken);
        },
        cancellationToken);

    /// <summary>The oldest open reports.</summary>
    public Task<List<OpenCourseReport>> ListOpenAsync(CancellationToken cancellationToken) =>
        database.Set<CourseQuestionReport>().Where(report => report.ResolvedAt == null).OrderBy(report => report.ReportedAt).Take(MaxListed)
            .Select(report => new OpenCourseReport(report.Id, report.QuestionId, report.Text, report.ReportedAt))
            .ToListAsync(cancellationToken);

    /// <returns>Whether there is such a report.</returns>
    public async Task<bool> ResolveAsync(Guid id, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        return await database.Set<CourseQuestionReport>().Where(report => report.Id == id)
            .ExecuteUpdateAsync(set => set.SetProperty(report => report.ResolvedAt, now), cancellationToken) == 1;
    }
}
