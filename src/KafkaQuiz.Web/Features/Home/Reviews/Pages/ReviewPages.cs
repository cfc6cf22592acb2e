using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Assessment.Progress.Queue;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Quizzes;
using KafkaQuiz.Web.Features.Quizzes.Pages;

namespace KafkaQuiz.Web.Features.Home.Reviews.Pages;

/// <summary>What to review, open to every visitor; beginning a review takes somebody who was asked something.</summary>
internal static class ReviewPages
{
    public static void Map(IEndpointRouteBuilder site)
    {
        var pages = site.MapGroup("/review").ExcludeFromDescription();
        pages.MapGet("", ShowAsync);
        pages.MapPost("", StartAsync).RequireAuthorization();
    }

    private static async Task<IResult> ShowAsync(
        HttpContext http, ProgressReader reader, IPlanSteps plans, ReadQueue queue, ReadExamOffers offers, CurrentCourse course,
        CancellationToken cancellationToken)
    {
        var learner = http.User.FindUserId();
        var progress = await reader.OfAsync(course.Content, learner, cancellationToken);
        var (classStep, _) = http.User.HasAccount() ? await plans.FindAsync(http.User.UserId(), progress, null, cancellationToken) : default;
        var (steps, _, schedule) = await queue.HandleAsync(learner, progress, classStep, cancellationToken);
        return ReviewPage.Render(new()
        {
            Schedule = schedule,
            Next = steps.Count > 0 ? steps[0] : null,
            WeakestIdeas = WeakSpots.ListAll(progress.Course).ToList(),
            Ideas = IdeaProgress.List(course.Content, progress.Grades),
            Offers = await offers.OfAsync(http.User, cancellationToken),
        });
    }

    private static async Task<IResult> StartAsync(HttpContext http, IFormCollection form, StartReview start, TimeProvider time, CancellationToken cancellationToken)
    {
        var id = Guid.TryParse(form["id"], out var given) ? given : Guid.CreateVersion7(time.GetUtcNow());
        int? length = QuestionDraw.ReadLength(form["questions"].ToString());
        var started = await start.HandleAsync(http.User.UserId(), id, form["objective"], length, form["short"] == "true", cancellationToken);
        return AttemptPages.Begun(started, attempt => AttemptPages.Address(attempt));
    }
}
