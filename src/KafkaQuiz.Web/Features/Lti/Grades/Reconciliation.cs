using KafkaQuiz.Data.Lti;

namespace KafkaQuiz.Web.Features.Lti.Grades;

/// <summary>When the columns and results of a course are read back from its LMS: after linking, after each roster, and daily.</summary>
internal static class Reconciliation
{
    /// <summary>Longer than a day, so that the nightly roster comes first where it is turned on.</summary>
    private static readonly TimeSpan MaxAge = TimeSpan.FromHours(25);

    /// <summary>An archived class is read only on request, because its course has usually ended in the LMS.</summary>
    public static bool IsDue(GradeRound round, DateTimeOffset? readAt, DateTimeOffset now) =>
        readAt is null || (round.Class.ArchivedAt is null && now - readAt >= MaxAge);

    /// <summary>Makes the course's next round read everything.</summary>
    public static async Task RequestAsync(KafkaQuizDbContext database, Guid courseId, CancellationToken cancellationToken)
    {
        await database.Set<LtiCourse>().Where(course => course.Id == courseId)
            .ExecuteUpdateAsync(set => set.SetProperty(course => course.ColumnsReadAt, (DateTimeOffset?)null), cancellationToken);
        await database.Set<LtiLineItem>().Where(column => column.CourseId == courseId)
            .ExecuteUpdateAsync(set => set.SetProperty(column => column.ResultsReadAt, (DateTimeOffset?)null), cancellationToken);
    }
}
