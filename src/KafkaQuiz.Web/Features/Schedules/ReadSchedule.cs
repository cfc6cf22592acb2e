using System.Security.Claims;
using KafkaQuiz.Data;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Web.Features.Classes;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Web.Features.Schedules;

/// <summary>The schedule of a class, for its instructors.</summary>
/// <param name="Seat">Who looks.</param>
/// <param name="Assignments">By due date, drafts included.</param>
public sealed record ClassSchedule(ClassSeat Seat, IReadOnlyList<Assignment> Assignments);

internal sealed class ReadSchedule(ClassAccess access, KafkaQuizDbContext database)
{
    /// <returns>Null if the user may not manage the class.</returns>
    public async Task<ClassSchedule?> HandleAsync(ClaimsPrincipal user, Guid classId, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Manage, cancellationToken) is not { } seat) return null;
        var assignments = await database.Set<Assignment>().AsNoTracking()
            .Where(assignment => assignment.ClassId == classId)
            .OrderBy(assignment => assignment.CreatedAt)
            .ToListAsync(cancellationToken);
        return new(seat, [.. assignments.OrderBy(assignment => assignment.DueAt ?? DateTimeOffset.MaxValue)]);
    }
}
