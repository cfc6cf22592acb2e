using KafkaQuiz.Data.Attempts;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Data.Classes;

/// <summary>How much of a quiz attempt its release shows to the learner. Each level includes those below. The numbers are stored.</summary>
public enum ReleaseLevel
{
    /// <summary>Only the attempt's total. The questions stay hidden.</summary>
    Score = 1,

    /// <summary>The questions, the learner's answers and the points of each.</summary>
    Answers = 2,

    /// <summary>The correct answers, explanations and the marks of essays. A stored null means this.</summary>
    Keys = 3,
}

/// <summary>The <see cref="ReleaseLevel"/> of attempts, for queries.</summary>
public static class ReleaseLevels
{
    /// <summary>The ids of the attempts that show their learner less than <paramref name="level"/>.</summary>
    public static IQueryable<Guid> AttemptsBelow(KafkaQuizDbContext database, Guid learner, ReleaseLevel level)
    {
        var links = database.Set<AssignedAttempt>();
        var limited =
            from assigned in links
            join assignment in database.Set<Assignment>() on assigned.AssignmentId equals assignment.Id
            join member in database.Set<ClassMember>() on assigned.MemberId equals member.Id
            where assignment.ReleaseLevel < level && member.Role == ClassRole.Learner
            select assigned.AttemptId;
        return database.Set<Attempt>()
            .Where(attempt => attempt.LearnerId == learner)
            .Where(attempt => limited.Contains(attempt.Id)
                || (attempt.ReleaseLevel < level && !links.Any(assigned => assigned.AttemptId == attempt.Id)))
            .Select(attempt => attempt.Id);
    }

    /// <summary>Copies the level to attempts that are about to be detached, so that leaving a class reveals no key.</summary>
    internal static async Task KeepAsync(
        KafkaQuizDbContext database, IQueryable<AssignedAttempt> detached, CancellationToken cancellationToken)
    {
        foreach (var level in (ReleaseLevel[])[ReleaseLevel.Score, ReleaseLevel.Answers])
        {
            var attempts =
                from assigned in detached
                join assignment in database.Set<Assignment>() on assigned.AssignmentId equals assignment.Id
                where assignment.ReleaseLevel == level
                select assigned.AttemptId;
            await database.Set<Attempt>().Where(attempt => attempts.Contains(attempt.Id))
                .ExecuteUpdateAsync(set => set.SetProperty(attempt => attempt.ReleaseLevel, level), cancellationToken);
        }
    }
}
