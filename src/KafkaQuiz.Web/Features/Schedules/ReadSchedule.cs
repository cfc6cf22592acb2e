using System.Security.Claims;
using KafkaQuiz.Data;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Web.Features.Classes;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Web.Features.Schedules;

/// <summary>The schedule of a class, for its instructors.</summary>
/// <param name="Seat">Who looks.</param>
/// <param name="Assignments">By due date, drafts included.</param>
public sealed record ClassSchedule(ClassSeat Seat, IReadOnlyList<Assignment> Assignments)
{
    /// <summary>The ids of the assignments that are open now, if only for a learner with an extension.</summary>
    internal IReadOnlySet<Guid> Open { get; init; } = new HashSet<Guid>();
}

internal sealed class ReadSchedule(ClassAccess access, KafkaQuizDbContext database, TimeProvider time)
{
    /// <returns>Null if the user may not manage the class.</returns>
    public async Task<ClassSchedule?> HandleAsync(ClaimsPrincipal user, Guid classId, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Manage, cancellationToken) is not { } seat) return null;
        var assignments = await database.Set<Assignment>().AsNoTracking()
            .Where(assignment => assignment.ClassId == classId)
            .OrderBy(assignment => assignment.CreatedAt)
            .ToListAsync(cancellationToken);
        return new(seat, [.. assignments.OrderBy(assignment => assignment.DueAt ?? DateTimeOffset.MaxValue)])
        {
            Open = await FindOpenAsync(classId, assignments, cancellationToken),
        };
    }

    private async Task<HashSet<Guid>> FindOpenAsync(Guid classId, List<Assignment> assignments, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        var extensions = await (
            from standing in database.Set<AssignmentStanding>().AsNoTracking()
            join assignment in database.Set<Assignment>() on standing.AssignmentId equals assignment.Id
            where assignment.ClassId == classId && (standing.ClosesAt > now || standing.MoreMinutes > 0)
            select standing).ToListAsync(cancellationToken);
        var byAssignment = extensions.ToLookup(standing => standing.AssignmentId);
        bool IsOpen(Assignment assignment) =>
            byAssignment[assignment.Id].Append(null).Any(standing => AssignmentTimes.Of(assignment, standing).IsOpen(now));
        return [.. assignments.Where(assignment => !assignment.IsDraft && IsOpen(assignment)).Select(assignment => assignment.Id)];
    }
}
