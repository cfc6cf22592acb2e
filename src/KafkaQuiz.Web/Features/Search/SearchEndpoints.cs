using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Host.Paths;
using KafkaQuiz.Web.Languages;
using Microsoft.AspNetCore.Http.HttpResults;

namespace KafkaQuiz.Web.Features.Search;

/// <summary>One search result.</summary>
/// <param name="Kind"><c>term</c>, <c>setting</c>, <c>note</c>, <c>lab</c> or <c>help</c>.</param>
/// <param name="Title">Its name or heading.</param>
/// <param name="Excerpt">Plain text around the first match.</param>
/// <param name="Url">The path of its page.</param>
internal sealed record SearchHitJson(string Kind, string Title, string Excerpt, [property: SiteAddress] string Url);

/// <summary>The results of a search.</summary>
/// <param name="Total">The number of matches.</param>
/// <param name="Results">The best 40, the best first.</param>
internal sealed record SearchResultsJson(int Total, IReadOnlyList<SearchHitJson> Results);

/// <summary>Search as a page and in the API. Both are open to visitors.</summary>
internal static class SearchEndpoints
{
    public static void MapSearchPage(this IEndpointRouteBuilder site) =>
        site.MapGet("/search", IResult (string? q) => new RazorComponentResult<SearchPage>(new { Query = q?.Trim() ?? "" }));

    public static void MapSearchApi(this IEndpointRouteBuilder api) => api.MapGet("/search", Find).AllowAnonymous().WithTags("course")
        .WithSummary("Search notes, terms, settings, labs and help for the words in q");

    private static Ok<SearchResultsJson> Find(string? q, CurrentCourse course)
    {
        var results = SearchIndex.For(course.Content).Search(q);
        var hits = results.Entries.Select(entry => new SearchHitJson(
            entry.Kind.ToString().ToLowerInvariant(),
            entry.Title.Shown(),
            Excerpt.Cut(entry.Text.Shown(), results.Terms),
            entry.Address.Shown()));
        return TypedResults.Ok(new SearchResultsJson(results.Total, [.. hits]));
    }
}
