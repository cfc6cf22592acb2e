using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Classes.Announcements;
using KafkaQuiz.Web.Features.Classes.Enrolment;
using KafkaQuiz.Web.Features.Classes.Pages;
using KafkaQuiz.Web.Features.Completion.OfClasses;
using KafkaQuiz.Web.Features.Completion.Plans;
using KafkaQuiz.Web.Features.Grades.Appeals;

namespace KafkaQuiz.Web.Features.Home;

/// <summary>
/// Shows the staff the class's page as one of its learners sees it.
/// It only reads: nothing is marked as seen, and no completion is recorded.
/// </summary>
internal static class LearnerView
{
    public static void Map(IEndpointRouteBuilder site)
    {
        var classes = ClassPages.MapGroup(site);
        classes.MapGet("{id:guid}/as-learner", ShowAsync);
        classes.MapGet("{id:guid}/as-learner/{member:guid}", ShowAsync);
    }

    private static async Task<IResult> ShowAsync(
        HttpContext http,
        Guid id,
        ClassAccess access,
        ClassMembers members,
        ReadClass read,
        ReadAnnouncements announcements,
        OwnAppeals appeals,
        OwnClassCompletion completion,
        ReadOwnPlan plans,
        ReadOwnDetails details,
        TimeProvider time,
        CancellationToken cancellationToken)
    {
        if (await access.FindAsync(http.User, id, ClassAct.Oversee, cancellationToken) is not { } staff) return TypedResults.NotFound();

        // The access log takes the learner from the path, and a form can only send a query.
        if (Guid.TryParse(http.Request.Query["member"], out var picked))
            return new SeeOther($"{ClassPages.Address(id)}/as-learner/{picked}");

        var learners = (await members.OfAsync(id, cancellationToken))
            .Where(entry => entry.Member.IsEnrolledLearner() && entry.Member.UserId is not null)
            .ToList();
        var member = Guid.TryParse(http.Request.RouteValues["member"]?.ToString(), out var chosen)
            ? learners.Find(entry => entry.Member.Id == chosen)?.Member
            : new ClassMember { ClassId = id, UserId = Guid.Empty, Role = ClassRole.Learner, AddedAt = time.GetUtcNow() };
        if (member is null) return TypedResults.NotFound();

        var seat = new ClassSeat(staff.Class, member, ClassRole.Learner);
        var view = await read.ReadAsync(seat, cancellationToken);
        var ownCompletion = await completion.PreviewAsync(seat, cancellationToken);
        var plan = await plans.HandleAsync(view, ownCompletion, cancellationToken);
        return LearnerViewPage.Render(new()
        {
            Learners = learners,
            Page = new()
            {
                View = view,
                Announcements = await announcements.OfAsync(seat, cancellationToken),
                Appeals = seat.Class.AppealsUntil is null ? null : await appeals.ReadAsync(seat, cancellationToken),
                Completion = ownCompletion,
                Plan = plan,
                Details = await details.HandleAsync(http.User, view, ownCompletion, plan, cancellationToken),
            },
        });
    }
}
