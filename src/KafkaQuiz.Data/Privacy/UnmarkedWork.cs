using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Regrades;
using KafkaQuiz.Data.Writing;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Data.Privacy;

/// <summary>
/// A class that keeps records needs a grade, and unmarked work has none yet. So such work outlives its author's account: it belongs to
/// a user who cannot sign in until it is marked, and is deleted then. Each method is part of its caller's transaction.
/// </summary>
public static class UnmarkedWork
{
    /// <summary>Deletes the kept work that no longer waits for a marker. Its result stays as the member's grade.</summary>
    public static async Task DeleteMarkedAsync(KafkaQuizDbContext database, CancellationToken cancellationToken)
    {
        var marked = await (
            from assigned in Kept(database)
            join standing in database.Set<AssignmentStanding>()
                on new { assigned.AssignmentId, assigned.MemberId } equals new { standing.AssignmentId, standing.MemberId }
            where !standing.AwaitsMarking || standing.Given != null || standing.Excused
            select assigned).AsNoTracking().ToListAsync(cancellationToken);
        foreach (var assigned in marked)
            await ResultWriter.KeepEarnedAsync(new ContextStatements(database), assigned.MemberId, assigned.AssignmentId);
        await DeleteAsync(database, marked.ConvertAll(assigned => assigned.AttemptId), cancellationToken);
    }

    /// <summary>Takes the submitted attempts of the members' waiting results out of their account.</summary>
    /// <returns>The assignments whose attempts are kept.</returns>
    internal static async Task<List<Guid>> KeepAsync(KafkaQuizDbContext database, List<Guid> members, CancellationToken cancellationToken)
    {
        var waiting = await (
            from standing in database.Set<AssignmentStanding>()
            where members.Contains(standing.MemberId) && standing.AwaitsMarking && standing.Given == null && !standing.Excused
            join assigned in database.Set<AssignedAttempt>()
                on new { standing.AssignmentId, standing.MemberId } equals new { assigned.AssignmentId, assigned.MemberId }
            where assigned.HandedInAt != null
            select assigned).AsNoTracking().ToListAsync(cancellationToken);
        foreach (var attempt in waiting.Select(assigned => assigned.AttemptId))
        {
            // A user for each attempt, because attempts are deleted with their user.
            var nobody = new User { Id = Guid.NewGuid(), CreatedAt = DateTimeOffset.UnixEpoch };
            database.Add(nobody);
            await database.SaveChangesAsync(cancellationToken);
            await database.Set<Attempt>().Where(row => row.Id == attempt)
                .ExecuteUpdateAsync(set => set.SetProperty(row => row.LearnerId, nobody.Id), cancellationToken);
            await database.Set<RegradeRequest>().Where(request => request.AttemptId == attempt).ExecuteDeleteAsync(cancellationToken);
            await database.Set<AttemptDevice>().Where(device => device.AttemptId == attempt).ExecuteDeleteAsync(cancellationToken);
        }

        return [.. waiting.Select(assigned => assigned.AssignmentId).Distinct()];
    }

    /// <summary>Deletes those of some attempts that were kept without an account.</summary>
    internal static async Task DeleteAmongAsync(
        KafkaQuizDbContext database, IQueryable<AssignedAttempt> attempts, CancellationToken cancellationToken)
    {
        var kept = await Kept(database).Select(assigned => assigned.AttemptId)
            .Where(id => attempts.Any(assigned => assigned.AttemptId == id))
            .ToListAsync(cancellationToken);
        await DeleteAsync(database, kept, cancellationToken);
    }

    private static IQueryable<AssignedAttempt> Kept(KafkaQuizDbContext database)
    {
        var never = DateTimeOffset.UnixEpoch;
        return
            from user in database.Users
            where user.CreatedAt == never && !database.Set<ClassMember>().Any(member => member.UserId == user.Id)
            join attempt in database.Set<Attempt>() on user.Id equals attempt.LearnerId
            join assigned in database.Set<AssignedAttempt>() on attempt.Id equals assigned.AttemptId
            select assigned;
    }

    private static async Task DeleteAsync(KafkaQuizDbContext database, List<Guid> attempts, CancellationToken cancellationToken)
    {
        if (attempts.Count == 0) return;
        var owners = await database.Set<Attempt>().Where(attempt => attempts.Contains(attempt.Id))
            .Select(attempt => attempt.LearnerId).ToListAsync(cancellationToken);
        await database.Users.Where(user => owners.Contains(user.Id)).ExecuteDeleteAsync(cancellationToken);
    }
}
