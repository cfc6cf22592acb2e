using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Reviews;
using KafkaQuiz.Data.Writing;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Data.Attempts;

/// <summary>Moves single attempts between accounts, in the caller's transaction.</summary>
public static class AttemptOwners
{
    /// <summary>Gives attempts to an account, and rebuilds the progress of everybody who gains or loses one.</summary>
    public static async Task MoveAsync(KafkaQuizDbContext database, List<Guid> attempts, Guid owner, CancellationToken cancellationToken)
    {
        var moving = database.Set<Attempt>().Where(attempt => attempts.Contains(attempt.Id) && attempt.LearnerId != owner);
        var formerOwners = await moving.Select(attempt => attempt.LearnerId).Distinct().ToListAsync(cancellationToken);
        if (formerOwners.Count == 0) return;

        await moving.ExecuteUpdateAsync(set => set.SetProperty(attempt => attempt.LearnerId, owner), cancellationToken);
        foreach (var learner in formerOwners.Append(owner)) await RebuildProgressAsync(database, learner, cancellationToken);
    }

    private static async Task RebuildProgressAsync(KafkaQuizDbContext database, Guid learner, CancellationToken cancellationToken)
    {
        await database.Set<NewestGrade>().Where(grade => grade.LearnerId == learner).ExecuteDeleteAsync(cancellationToken);
        await database.Set<QuizStanding>().Where(standing => standing.LearnerId == learner).ExecuteDeleteAsync(cancellationToken);

        var withheld = database.Set<AssignedAttempt>().Where(assigned => assigned.HeldBack).Select(assigned => assigned.AttemptId);
        var visible = await database.Set<Attempt>().AsNoTracking()
            .Where(attempt => attempt.LearnerId == learner && attempt.Kind != AttemptKind.Trial && !withheld.Contains(attempt.Id))
            .ToListAsync(cancellationToken);
        var statements = new ContextStatements(database);
        foreach (var attempt in visible.OrderBy(attempt => attempt.SubmittedAt))
        {
            await ProgressWrites.AllGradedAsync(statements, learner, attempt.Id);
            if (attempt is { Kind: AttemptKind.ChapterQuiz, SubmittedAt: not null })
                await ProgressWrites.SubmittedAsync(statements, learner, attempt.Scope, attempt.Id);
        }

        await MemoryWrites.CountAgainAsync(statements, learner);
    }
}
