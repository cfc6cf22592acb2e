using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Quizzes;

/// <summary>A learner's attempts, newest first.</summary>
internal sealed class ListAttempts(KafkaQuizDbContext database, CurrentCourse course, TimeProvider time)
{
    public const int PageSize = 30;

    /// <param name="learner">Whose.</param>
    /// <param name="before">Only those that started before; null for the newest.</param>
    /// <param name="cancellationToken">Ends the reading.</param>
    /// <returns>At most <see cref="PageSize"/>, and whether there are older ones. Points that are held back are left out.</returns>
    public async Task<(IReadOnlyList<Attempt> Attempts, bool More)> HandleAsync(
        Guid learner, DateTimeOffset? before, CancellationToken cancellationToken)
    {
        var query = database.Set<Attempt>().AsNoTracking().Where(attempt => attempt.LearnerId == learner);
        if (before is { } limit) query = query.Where(attempt => attempt.StartedAt < limit);
        var attempts = await query.OrderByDescending(attempt => attempt.StartedAt).Take(PageSize + 1).ToListAsync(cancellationToken);
        var quizzes = attempts.Where(attempt => attempt.Kind.IsQuiz()).Select(attempt => attempt.Id).ToList();
        if (quizzes.Count > 0)
        {
            var held = await HeldResults.AttemptsOf(database, time.GetUtcNow()).Where(id => quizzes.Contains(id)).ToListAsync(cancellationToken);
            foreach (var attempt in attempts.Where(attempt => held.Contains(attempt.Id))) attempt.Points = null;
        }

        return (attempts.Take(PageSize).ToList(), attempts.Count > PageSize);
    }

    /// <summary>By attempt, the titles that its row does not tell: that of its assignment or mock exam, or the idea that it practises.</summary>
    public async Task<IReadOnlyDictionary<Guid, string>> TitlesAsync(IReadOnlyList<Attempt> attempts, CancellationToken cancellationToken)
    {
        var titles = await ReadAssignedTitlesAsync(attempts, cancellationToken);
        foreach (var attempt in attempts.Where(attempt => attempt.Kind == AttemptKind.MockExam))
        {
            if (course.Content.FindMockExam(attempt.Scope) is { } exam) titles[attempt.Id] = exam.Title.Shown();
        }

        var reviews = attempts.Where(attempt => attempt is { Kind: AttemptKind.Review, RetryOf: null }).Select(one => one.Id).ToList();
        if (reviews.Count == 0) return titles;

        var items = await database.Set<AttemptItem>().Where(item => reviews.Contains(item.AttemptId))
            .OrderBy(item => item.Position)
            .Select(item => new { item.AttemptId, item.QuestionId })
            .ToListAsync(cancellationToken);
        foreach (var review in items.GroupBy(item => item.AttemptId, item => item.QuestionId))
        {
            if (IdeaTitles.FindPracticeTitle(course.Content, review) is { } title) titles[review.Key] = title;
        }

        return titles;
    }

    private async Task<Dictionary<Guid, string>> ReadAssignedTitlesAsync(IEnumerable<Attempt> attempts, CancellationToken cancellationToken)
    {
        var quizzes = attempts.Where(attempt => attempt.Kind.IsQuiz()).Select(attempt => attempt.Id).ToList();
        if (quizzes.Count == 0) return [];
        return await (
            from assigned in database.Set<AssignedAttempt>()
            where quizzes.Contains(assigned.AttemptId)
            join assignment in database.Set<Assignment>() on assigned.AssignmentId equals assignment.Id
            where assignment.Title != ""
            select new { assigned.AttemptId, assignment.Title }).ToDictionaryAsync(one => one.AttemptId, one => one.Title, cancellationToken);
    }
}
