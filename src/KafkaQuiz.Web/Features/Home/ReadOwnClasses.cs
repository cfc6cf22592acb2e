using System.Security.Claims;
using KafkaQuiz.Content;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Completion.Plans;
using KafkaQuiz.Web.Features.Course;

namespace KafkaQuiz.Web.Features.Home;

/// <summary>A user's classes, as the pages of the course show them.</summary>
/// <param name="Seats">In the classes that are not archived.</param>
/// <param name="Plans">Of the classes in which the user learns.</param>
/// <param name="HasTaught">Whether the user is on the staff of an archived class.</param>
internal sealed record OwnClasses(List<ClassSeat> Seats, List<OwnPlan> Plans, bool HasTaught)
{
    public PlanStep? FindStep(CourseContent content, LearnerProgress progress) =>
        PlanSteps.Choose(Plans, content, progress, finishedLab: null).Step;
}

internal sealed class ReadOwnClasses(ClassAccess access, ReadOwnPlan plans)
{
    public async Task<OwnClasses> HandleAsync(ClaimsPrincipal user, CancellationToken cancellationToken)
    {
        if (!user.HasAccount()) return new([], [], HasTaught: false);
        var all = await access.OfAsync(user, all: false, cancellationToken);
        return new(
            [.. all.Where(seat => seat.Class.ArchivedAt is null)],
            await plans.ListAsync(all, cancellationToken),
            all.Any(seat => seat.IsStaff && seat.Class.ArchivedAt is not null));
    }
}
