using KafkaQuiz.Content.Errors;
using KafkaQuiz.Web.Platform.Host.Paths;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Course;

/// <summary>An entry of the catalogue of common errors.</summary>
/// <param name="Id">Its name.</param>
/// <param name="Title">The problem in one line.</param>
/// <param name="Messages">Examples of what Kafka prints.</param>
/// <param name="Patterns">Parts of a line that identify it; <c>*</c> stands for any text. The first matching entry counts.</param>
/// <param name="Url">The path of its explanation.</param>
internal sealed record ExplainedErrorJson(
    string Id, string Title, IReadOnlyList<string> Messages, IReadOnlyList<string> Patterns, [property: SiteAddress] string Url);

/// <summary>The catalogue of common errors, as pages and in the API. Both are open to visitors.</summary>
internal static class ErrorPages
{
    public static string Address(ExplainedError error) => "/errors/" + error.Id;

    public static void MapErrorPages(this IEndpointRouteBuilder site)
    {
        site.MapGet("/errors", IResult () => new RazorComponentResult<ErrorListPage>());
        site.MapGet("/errors/{id}", Show);
    }

    public static void MapErrorApi(this IEndpointRouteBuilder api) =>
        api.MapGet("/errors", ListErrors).AllowAnonymous().WithTags("course")
            .WithSummary("List the common errors that the course explains");

    private static IResult Show(string id, CurrentCourse course) =>
        course.Content.Errors.FirstOrDefault(error => error.Id == id) is { } found
            ? ExplainedErrorPage.Render(found)
            : TypedResults.NotFound();

    private static Ok<IReadOnlyList<ExplainedErrorJson>> ListErrors(CurrentCourse course)
    {
        var errors = course.Content.Errors.Select(
            error => new ExplainedErrorJson(error.Id, error.Title.Shown(), error.Messages, error.Patterns, Address(error)));
        return TypedResults.Ok<IReadOnlyList<ExplainedErrorJson>>([.. errors]);
    }
}
