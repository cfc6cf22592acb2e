using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Home.Reviews;
using KafkaQuiz.Web.Features.Home.Visitors;

namespace KafkaQuiz.Web.Features.Home;

/// <summary>Home, chapters, sections, progress: open to every visitor.</summary>
internal static class CoursePages
{
    public const string GoalAddress = "/progress/goal";
    public const string TargetAddress = "/review/exam";

    public static void MapCoursePages(this IEndpointRouteBuilder site)
    {
        var pages = site.MapGroup("").ExcludeFromDescription();
        pages.MapGet("/", HomeAsync);
        pages.MapGet("/chapters/{number:int}", (HttpContext http, int number, ReadChapterPage page, CancellationToken cancellationToken) =>
            page.HandleAsync(http.User, number, cancellationToken));
        pages.MapPost("/chapters/{number:int}/choice", ChooseChapterAsync);
        pages.MapGet("/sections/{id}", (HttpContext http, string id, ReadSectionPage page, CancellationToken cancellationToken) =>
            page.HandleAsync(http.User, id, cancellationToken));
        pages.MapGet("/progress", (HttpContext http, ReadProgressPage page, CancellationToken cancellationToken) =>
            page.HandleAsync(http.User, [], cancellationToken));
        pages.MapPost(TargetAddress, SetTargetAsync);
        pages.MapPost(GoalAddress, ChooseGoalAsync).RequireAuthorization();
        pages.MapGet("/glossary", RazorComponentResult (CurrentCourse course) =>
            GlossaryPage.Render(new(course.Content.Glossary)));
    }

    /// <summary>A visitor's page reads nothing, so the use case is created only for a user.</summary>
    private static async Task<IResult> HomeAsync(
        HttpContext http, CurrentCourse course, Scoped<ReadHomePage> home, CancellationToken cancellationToken) =>
        http.User.FindUserId() is null
            ? VisitorHome.Render(new() { Content = course.Content, Frames = await HomeScene.RenderAsync(http.RequestServices) })
            : await home.RunAsync(page => page.HandleAsync(http.User, cancellationToken));

    private static async Task<IResult> ChooseGoalAsync(
        HttpContext http, IFormCollection form, ChooseGoal choose, CancellationToken cancellationToken) =>
        await choose.HandleAsync(http.User.UserId(), form["goal"], cancellationToken) is { Count: > 0 }
            ? TypedResults.BadRequest()
            : new SeeOther("/");

    /// <summary>A visitor becomes a guest, so that the choice is kept.</summary>
    private static async Task<IResult> ChooseChapterAsync(
        HttpContext http, int number, IFormCollection form, Guests guests, ChooseChapter choose, CancellationToken cancellationToken)
    {
        if (!choose.IsOffered(number)) return TypedResults.NotFound();
        if (!bool.TryParse(form["chosen"], out bool isChosen)) return TypedResults.BadRequest();
        string page = $"/chapters/{number}";
        if (await guests.EnsureUserAsync(http) is not { } learner) return TypedResults.LocalRedirect($"/sign-in?returnUrl={page}");
        await choose.HandleAsync(learner, number, isChosen, cancellationToken);
        return new SeeOther(page);
    }

    /// <summary>A visitor becomes a guest, so that the date is kept.</summary>
    private static async Task<IResult> SetTargetAsync(
        HttpContext http, IFormCollection form, Guests guests, SetExamDay set, ReadProgressPage page, CancellationToken cancellationToken)
    {
        if (await guests.EnsureUserAsync(http) is not { } learner) return TypedResults.LocalRedirect("/sign-in?returnUrl=/progress");
        string? minutes = form["minutesPerDay"];
        var errors = await set.HandleAsync(learner, form["day"], minutes, cancellationToken);
        if (errors.Count > 0) return await page.HandleAsync(http.User, errors, cancellationToken);

        // The review page offers the due dates of classes, and sends only a date.
        return new SeeOther(minutes is null ? "/review" : "/progress#pace");
    }
}
