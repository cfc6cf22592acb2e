using System.Security.Claims;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Quizzes;

namespace KafkaQuiz.Web.Features.Assignments;

/// <summary>
/// Lets an instructor take a quiz or an exam as learners get it: while it is a draft, before it opens and after it has closed. The attempt is the instructor's own and has no clock. It
/// belongs to no assignment, so that it tells its result at once, uses up no attempt and counts nowhere (<see cref="AttemptKind.Trial"/>).
/// </summary>
internal sealed class TryAssignment(ClassAccess access, AssignedWorks works, StartAttempt start, ExamineeKeys keys)
{
    /// <param name="user">Who tries it: whoever may read the questions with their answers.</param>
    /// <param name="classId">The class.</param>
    /// <param name="attempt">Id of the new attempt; sent twice, it starts one.</param>
    /// <param name="cancellationToken">Ends the waiting.</param>
    public async Task<ClassAnswer<BegunWork>> HandleAsync(ClaimsPrincipal user, Guid classId, Guid assignmentId, Guid attempt, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Manage, cancellationToken) is not { } seat) return new Missing();
        if (await works.FindAsync(seat, assignmentId, cancellationToken) is not { } assignment) return new Missing();
        if (StartAssignment.Elsewhere(assignment) is { } elsewhere) return elsewhere;
        if (await keys.WithholdsBankOfAsync(user, QuizPlan.Read(assignment.Questions), cancellationToken))
            return new FormErrors("", ExamineeKeys.Refusal);
        var request = StartAssignment.Request(assignment, attempt, AttemptKind.Trial);
        return StartAssignment.Answer(await start.HandleAsync(user.UserId(), assignment, request, cancellationToken));
    }
}
