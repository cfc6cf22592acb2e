using System.Security.Claims;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Course;
using static KafkaQuiz.Web.Features.Assignments.Json.AssignmentApi;

namespace KafkaQuiz.Web.Features.Assignments.Json;

/// <summary>Reads one assignment for the API.</summary>
internal sealed class ReadAssignment(ClassAccess access, AssignedWorks works, KafkaQuizDbContext database, CurrentCourse course)
{
    /// <summary>An instructor gets all its settings. Other members get what their list of assignments shows.</summary>
    public async Task<AssignmentJson?> HandleAsync(ClaimsPrincipal user, Guid classId, Guid id, CancellationToken cancellationToken)
    {
        if (await FindForEditingAsync(user, classId, id, cancellationToken) is { } editable) return editable;
        if (await access.FindAsync(user, classId, ClassAct.See, cancellationToken) is not { } seat) return null;
        var own = await works.OfAsync([seat], cancellationToken);
        return own.FirstOrDefault(work => work.Assignment.Id == id) is { } found ? AssignmentJson.Of(found, course.Content) : null;
    }

    /// <returns>Null if there is no such assignment, or the user may not change it.</returns>
    public async Task<AssignmentJson?> FindForEditingAsync(ClaimsPrincipal user, Guid classId, Guid id, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Manage, cancellationToken) is not { } seat) return null;
        var assignment = await works.FindAsync(seat, id, cancellationToken);
        return assignment is null ? null : AssignmentJson.Of(assignment, course.Content, seat.Class);
    }

    /// <summary>The response to a change, for the instructor who made it.</summary>
    public async Task<Results<Ok<AssignmentJson>, NotFound, ValidationProblem>> ToApiAsync(
        ClassAnswer<Assignment> answer, CancellationToken cancellationToken)
    {
        var classroom = answer is Assignment saved
            ? await database.Set<Classroom>().AsNoTracking().SingleAsync(row => row.Id == saved.ClassId, cancellationToken)
            : null;
        return answer.ToApi(assignment => AssignmentJson.Of(assignment, course.Content, classroom!));
    }
}
