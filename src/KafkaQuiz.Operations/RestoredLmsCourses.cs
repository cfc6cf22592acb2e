using KafkaQuiz.Data;
using KafkaQuiz.Data.Lti;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Operations;

/// <summary>An LMS may hold newer grades than a backup, for work that the restored site takes for missing.</summary>
internal static class RestoredLmsCourses
{
    /// <summary>Has every course compared with its LMS before anything is sent to it.</summary>
    public static async Task MarkAsync(KafkaQuizDbContext database, CancellationToken cancellationToken)
    {
        await database.Set<LtiCourse>()
            .ExecuteUpdateAsync(set => set.SetProperty(course => course.GradeProblem, LtiCourse.Restored), cancellationToken);
        await database.Set<LtiLineItem>()
            .ExecuteUpdateAsync(set => set.SetProperty(column => column.ResultsReadAt, (DateTimeOffset?)null), cancellationToken);
    }
}
