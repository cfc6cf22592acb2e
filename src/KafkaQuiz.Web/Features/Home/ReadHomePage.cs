using System.Security.Claims;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Home.Reviews;
using KafkaQuiz.Web.Features.Insights.Levels;
using KafkaQuiz.Web.Features.Teaching.Today;

namespace KafkaQuiz.Web.Features.Home;

/// <summary>The home page of a guest or a member.</summary>
internal sealed class ReadHomePage(
    CurrentCourse course, ReadOwnClasses ownClasses, ProgressReader reader, ReadQueue queues, ReadWeek week, ReadLevelStatus levels,
    Scoped<ReadTaughtClasses> taught)
{
    public async Task<IResult> HandleAsync(ClaimsPrincipal user, CancellationToken cancellationToken)
    {
        var content = course.Content;
        var learner = user.UserId();
        var classes = await ownClasses.HandleAsync(user, cancellationToken);
        var progress = await reader.OfAsync(content, learner, cancellationToken);
        var queue = classes.FindStep(content, progress) is { } classStep
            ? await queues.ReadWithoutTargetAsync(learner, progress, classStep, cancellationToken)
            : await queues.HandleAsync(learner, progress, null, cancellationToken);
        var staffSeats = classes.Seats.FindAll(seat => seat.IsStaff);
        return CoursePage.Render(new()
        {
            Content = content,
            Progress = progress,
            Week = await week.OfAsync(learner, progress, cancellationToken),
            SignedIn = user.HasAccount(),
            Teaches = user.IsInstructor(),
            HasTaught = classes.HasTaught,
            Classes = classes.Seats,
            Taught = staffSeats.Count == 0 ? [] : await taught.RunAsync(read => read.HandleAsync(staffSeats, cancellationToken)),
            Due = queue.Reviews.Due.Count,
            Plans = classes.Plans,
            Target = queue.Target,
            Steps = queue.Steps,
            Levels = await levels.HandleAsync(learner, classes.Seats, cancellationToken),
        });
    }
}
