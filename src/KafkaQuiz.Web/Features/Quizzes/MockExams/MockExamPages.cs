using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Quizzes.Pages;

namespace KafkaQuiz.Web.Features.Quizzes.MockExams;

/// <summary>Offers and starts mock exams, which then run on the pages of any attempt. A visitor who starts one becomes a guest.</summary>
internal static class MockExamPages
{
    public const string Start = "/mock-exams";

    public static void Map(IEndpointRouteBuilder site)
    {
        var pages = site.MapGroup(Start).ExcludeFromDescription();
        pages.MapGet("", ShowAsync);
        pages.MapPost("", StartAsync);
    }

    private static async Task<IResult> ShowAsync(HttpContext http, ReadMockExams exams, CancellationToken cancellationToken)
    {
        List<Attempt> attempts = http.User.FindUserId() is { } learner ? await exams.HandleAsync(learner, cancellationToken) : [];
        return MockExamStartPage.Render(new() { Attempts = attempts });
    }

    private static async Task<IResult> StartAsync(
        HttpContext http, IFormCollection form, Guests guests, StartMockExam start, TimeProvider time, CancellationToken cancellationToken)
    {
        if (await guests.EnsureUserAsync(http) is not { } learner) return TypedResults.LocalRedirect($"/sign-in?returnUrl={Start}");

        var newId = Guid.TryParse(form["id"], out var given) ? given : Guid.CreateVersion7(time.GetUtcNow());
        var started = await start.HandleAsync(learner, newId, form["exam"], cancellationToken);
        return AttemptPages.Begun(started, id => AttemptPages.Address(id, 1));
    }
}
