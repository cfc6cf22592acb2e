namespace KafkaQuiz.Web.Features.Admin.Rehearsal;

/// <summary>Finds a quiz that a large class is about to start together.</summary>
internal static class UpcomingExams
{
    /// <summary>A smaller class does not saturate a server, even while it compiles.</summary>
    public const int MinLearners = 100;

    /// <summary>Early enough to be done before the class signs in.</summary>
    public static readonly TimeSpan Lead = TimeSpan.FromMinutes(30);

    /// <summary>
    /// A quiz that opens soon, or a timed one that is open. Once somebody has started it, the real requests compile the code, and a
    /// rehearsal would only compete with them. Each later sitting counts like a quiz of its own.
    /// </summary>
    public static async Task<Assignment?> FindAsync(KafkaQuizDbContext database, DateTimeOffset now, CancellationToken cancellationToken) =>
        await FindFirstSittingAsync(database, now, cancellationToken) ?? await FindLaterSittingAsync(database, now, cancellationToken);

    private static IQueryable<Assignment> Quizzes(KafkaQuizDbContext database) =>
        database.Published().AsNoTracking().Where(quiz => quiz.Kind == AssignmentKind.ChapterQuiz || quiz.Kind == AssignmentKind.Quiz);

    private static Task<Assignment?> FindFirstSittingAsync(
        KafkaQuizDbContext database, DateTimeOffset now, CancellationToken cancellationToken)
    {
        var soon = now + Lead;
        var learners = database.EnrolledLearners();
        var attempts = database.Set<AssignedAttempt>();
        return Quizzes(database)
            .Where(quiz => (quiz.OpensAt == null || quiz.OpensAt <= soon) && (quiz.ClosesAt == null || quiz.ClosesAt > now))
            .Where(quiz => quiz.Minutes > 0 || quiz.OpensAt > now)
            .Where(quiz => !attempts.Any(attempt => attempt.AssignmentId == quiz.Id))
            .Where(quiz => learners.Count(learner => learner.ClassId == quiz.ClassId) >= MinLearners)
            .OrderBy(quiz => quiz.Id)
            .FirstOrDefaultAsync(cancellationToken);
    }

    private static async Task<Assignment?> FindLaterSittingAsync(
        KafkaQuizDbContext database, DateTimeOffset now, CancellationToken cancellationToken)
    {
        var quizzes = await Quizzes(database).Where(quiz => quiz.Sittings != "").ToListAsync(cancellationToken);
        var upcoming =
            from quiz in quizzes
            from sitting in quiz.GetSittings()
            where sitting.OpensAt <= now + Lead && sitting.EndsAt > now && (quiz.Minutes > 0 || sitting.OpensAt > now)
            select (quiz, sitting);
        foreach (var (quiz, sitting) in upcoming)
        {
            var members = database.Set<AssignmentStanding>()
                .Where(standing => standing.AssignmentId == quiz.Id && standing.SittingId == sitting.Id)
                .Select(standing => standing.MemberId);
            if (await members.CountAsync(cancellationToken) < MinLearners) continue;
            bool hasStarted = sitting.IsOpen(now) && await database.Set<AssignedAttempt>()
                .AnyAsync(attempt => attempt.AssignmentId == quiz.Id && members.Contains(attempt.MemberId), cancellationToken);
            if (!hasStarted) return quiz;
        }

        return null;
    }
}
