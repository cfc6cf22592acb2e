using KafkaQuiz.Data;
using KafkaQuiz.Data.Classes;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Web.Features.Rehearsal;

/// <summary>Finds a quiz that a large class is about to start together.</summary>
internal static class UpcomingExams
{
    /// <summary>A smaller class does not saturate a server, even while it compiles.</summary>
    public const int MinLearners = 100;

    /// <summary>Early enough to be done before the class signs in.</summary>
    public static readonly TimeSpan Lead = TimeSpan.FromMinutes(30);

    /// <summary>
    /// A quiz that opens soon, or a timed one that is open. Once somebody has started it, the real requests compile the code, and a
    /// rehearsal would only compete with them.
    /// </summary>
    public static Task<Assignment?> FindAsync(KafkaQuizDbContext database, DateTimeOffset now, CancellationToken cancellationToken)
    {
        var soon = now + Lead;
        var learners = database.EnrolledLearners();
        var attempts = database.Set<AssignedAttempt>();
        return database.Published().AsNoTracking()
            .Where(quiz => quiz.Kind == AssignmentKind.ChapterQuiz || quiz.Kind == AssignmentKind.Quiz)
            .Where(quiz => (quiz.OpensAt == null || quiz.OpensAt <= soon) && (quiz.ClosesAt == null || quiz.ClosesAt > now))
            .Where(quiz => quiz.Minutes > 0 || quiz.OpensAt > now)
            .Where(quiz => !attempts.Any(attempt => attempt.AssignmentId == quiz.Id))
            .Where(quiz => learners.Count(learner => learner.ClassId == quiz.ClassId) >= MinLearners)
            .OrderBy(quiz => quiz.Id)
            .FirstOrDefaultAsync(cancellationToken);
    }
}
