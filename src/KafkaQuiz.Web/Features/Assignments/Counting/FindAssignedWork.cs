using System.Security.Claims;
using KafkaQuiz.Web.Features.Classes;

namespace KafkaQuiz.Web.Features.Assignments.Counting;

/// <summary>Finds the assignments that a page of the course is about, in the classes of the learner who reads it.</summary>
internal sealed class FindAssignedWork(ClassAccess access, AssignedWorks assigned)
{
    /// <summary>The reader's assignments of a lab or a chapter's quiz; none for visitors, guests and staff.</summary>
    public async Task<List<AssignedWork>> HandleAsync(
        ClaimsPrincipal user, AssignmentKind kind, string scope, CancellationToken cancellationToken)
    {
        var works = await assigned.OfLearnerAsync(await access.OfAsync(user, all: false, cancellationToken), cancellationToken);
        return [.. works.Where(work => work.Assignment.Kind == kind && (work.Assignment.Scope == scope || work.Assignment.HasLab(scope)))];
    }

    /// <summary>One assignment of the reader; none if they are no learner of its class.</summary>
    public async Task<List<AssignedWork>> HandleAsync(ClaimsPrincipal user, AssignedPlace place, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, place.ClassId, ClassAct.See, cancellationToken) is not { } seat) return [];
        var works = await assigned.OfLearnerAsync([seat], cancellationToken);
        return [.. works.Where(work => work.Assignment.Id == place.AssignmentId)];
    }
}
