using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Course;

/// <summary><c>/api/v1/optional-chapters</c>: the chapters that <c>/course</c> and <c>/progress</c> leave out.</summary>
internal static class OptionalChapterApi
{
    public static void MapOptionalChapterApi(this IEndpointRouteBuilder api)
    {
        var chapters = api.MapGroup("/optional-chapters").WithTags("course");
        chapters.MapGet("", ListAsync).WithSummary("List the optional chapters with your progress in them");
        chapters.MapPut("/{number:int}/choice", AddAsync).WithSummary("Add an optional chapter to your course");
        chapters.MapDelete("/{number:int}/choice", RemoveAsync).WithSummary("Remove an optional chapter from your course");
    }

    /// <param name="Chapters">By number.</param>
    internal sealed record OptionalChaptersJson(IReadOnlyList<OptionalChapterJson> Chapters);

    /// <param name="Number">The chapter, as attempts, assignments and completion rules name it.</param>
    /// <param name="Title">Its name.</param>
    /// <param name="Summary">One sentence about it.</param>
    /// <param name="Sections">In course order.</param>
    /// <param name="Labs">The ids of its labs, in the recommended order.</param>
    /// <param name="Chosen">Whether you have added it to your course.</param>
    /// <param name="Progress">Your results, whether or not you have added it.</param>
    internal sealed record OptionalChapterJson(
        int Number,
        string Title,
        string Summary,
        IReadOnlyList<CourseApi.SectionJson> Sections,
        IReadOnlyList<string> Labs,
        bool Chosen,
        CourseApi.ChapterProgressJson Progress);

    private static async Task<Ok<OptionalChaptersJson>> ListAsync(
        HttpContext http, CurrentCourse course, ProgressReader reader, CancellationToken cancellationToken)
    {
        var progress = (await reader.OfAsync(course.Content, http.User.UserId(), cancellationToken)).Course;
        var chapters = progress.OptionalChapters.Select(chapter => new OptionalChapterJson(
            chapter.Chapter.Number,
            chapter.Chapter.Title.Shown(),
            chapter.Chapter.Summary?.Shown() ?? "",
            [.. chapter.Sections.Select(part => new CourseApi.SectionJson(part.Section.Id, part.Section.Title.Shown(), part.Questions))],
            chapter.Chapter.Labs,
            progress.HasChosen(chapter),
            CourseApi.ToJson(chapter)));
        return TypedResults.Ok(new OptionalChaptersJson([.. chapters]));
    }

    private static async Task<Results<NoContent, NotFound>> AddAsync(
        HttpContext http, int number, ChooseChapter choose, CancellationToken cancellationToken) =>
        ToResult(await choose.HandleAsync(http.User.UserId(), number, isChosen: true, cancellationToken));

    private static async Task<Results<NoContent, NotFound>> RemoveAsync(
        HttpContext http, int number, ChooseChapter choose, CancellationToken cancellationToken) =>
        ToResult(await choose.HandleAsync(http.User.UserId(), number, isChosen: false, cancellationToken));

    private static Results<NoContent, NotFound> ToResult(bool isFound) => isFound ? TypedResults.NoContent() : TypedResults.NotFound();
}
