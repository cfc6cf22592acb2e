using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Platform.Api;
using KafkaQuiz.Web.Platform.Host.Paths;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Home.Search;

/// <summary>One search result.</summary>
/// <param name="Kind">What was found.</param>
/// <param name="Title">Its name or heading.</param>
/// <param name="Excerpt">Plain text around the first match.</param>
/// <param name="Url">The path of its page.</param>
internal sealed record SearchHitJson(
    [Values(typeof(SearchKind))] string Kind, string Title, string Excerpt, [property: SiteAddress] string Url);

/// <summary>The results of a search.</summary>
/// <param name="Total">The number of results, including partial matches.</param>
/// <param name="Results">The best 40, the best first.</param>
/// <param name="CorrectedQuery">What was searched for, if typos or the keyboard mode were corrected; otherwise null.</param>
/// <param name="Suggestions">The nearest terms and chapters if there is no good match; otherwise empty.</param>
internal sealed record SearchResultsJson(
    int Total, IReadOnlyList<SearchHitJson> Results, string? CorrectedQuery, IReadOnlyList<SearchSuggestionJson> Suggestions);

/// <summary>A page to try after a search without a good match.</summary>
/// <param name="Title">The name of a term or chapter.</param>
/// <param name="Url">The path of its page.</param>
internal sealed record SearchSuggestionJson(string Title, [property: SiteAddress] string Url);

/// <summary>Search as a page and in the API. Both are open to visitors.</summary>
internal static class SearchEndpoints
{
    public static void MapSearchPage(this IEndpointRouteBuilder site)
    {
        site.MapGet("/search", ShowAsync);

        // The form is posted, because a stack trace does not fit into an address. The results still get one.
        site.MapPost("/search", IResult (IFormCollection form, CurrentCourse course) =>
            new SeeOther("/search?q=" + Uri.EscapeDataString(PastedText.ToQuery(form["q"], course.Content.Errors))));
    }

    public static void MapSearchApi(this IEndpointRouteBuilder api) => api.MapGet("/search", FindAsync).AllowAnonymous().WithTags("course")
        .WithSummary("Search notes, terms, settings, labs, errors and help for the words in q");

    private static async Task<IResult> ShowAsync(
        HttpContext http, string? q, CurrentCourse course, Scoped<SearchSite> search, CancellationToken cancellationToken)
    {
        string query = q?.Trim() ?? "";
        SearchFindings? found = null;
        if (query.Length > 0)
        {
            var content = course.Content;
            var index = SearchIndex.For(content.Full);
            found = new(await search.RunAsync(site => site.HandleAsync(index, http.User, query, cancellationToken)), index, content);
        }

        return SearchPage.Render(new() { Query = query, Found = found });
    }

    private static async Task<Ok<SearchResultsJson>> FindAsync(
        HttpContext http, string? q, bool? optional, CurrentCourse course, SearchSite search, CancellationToken cancellationToken)
    {
        var content = course.Content;
        var index = SearchIndex.For(optional == true ? content.Full : content);
        var results = await search.HandleAsync(index, http.User, q?.Trim(), cancellationToken);
        var excerpt = new Excerpt(index.Analyzer, results.Query);
        var hits = results.Entries.Select(entry => new SearchHitJson(
            entry.Kind.ToString().ToLowerInvariant(),
            entry.Title.Shown(),
            excerpt.Cut(entry.Text.Shown()),
            entry.Address.Shown()));
        var nearest = SearchSuggestions.For(results, content);
        var suggestions = nearest.Terms.Concat(nearest.Chapters).Select(page => new SearchSuggestionJson(page.Title.Shown(), page.Address));
        string? corrected = results.Query.IsCorrected ? results.Query.Corrected : null;
        return TypedResults.Ok(new SearchResultsJson(results.Total, [.. hits], corrected, [.. suggestions]));
    }
}
