using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Regrades;
using KafkaQuiz.Data.Writing;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Data.Privacy;

/// <summary>
/// A regrade reaches later candidates only in assignments that had begun before it. One learner's erasure must not change another's
/// grade, so the start of each assignment's first attempt outlives that attempt.
/// </summary>
public static class FirstAttempts
{
    /// <summary>Call it in the erasing transaction, while the members' attempts still exist.</summary>
    public static async Task KeepStartsAsync(KafkaQuizDbContext database, List<Guid> members, CancellationToken cancellationToken)
    {
        var starts = await (
            from assigned in database.Set<AssignedAttempt>()
            where members.Contains(assigned.MemberId)
            join member in database.Set<ClassMember>() on assigned.MemberId equals member.Id
            where member.Role == ClassRole.Learner
            join attempt in database.Set<Attempt>() on assigned.AttemptId equals attempt.Id
            select new { assigned.AssignmentId, attempt.StartedAt }).ToListAsync(cancellationToken);

        var statements = new ContextStatements(database);
        foreach (var first in starts.OrderBy(start => start.StartedAt).DistinctBy(start => start.AssignmentId))
        {
            if (await DecisionReads.WasBegunBeforeAsync(statements, first.AssignmentId, first.StartedAt)) continue;
            await database.Set<Assignment>().Where(assignment => assignment.Id == first.AssignmentId).ExecuteUpdateAsync(
                set => set.SetProperty(assignment => assignment.ErasedAttemptStartedAt, first.StartedAt), cancellationToken);
        }
    }
}
