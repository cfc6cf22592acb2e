using KafkaQuiz.Content;

namespace KafkaQuiz.Web.Features.Home.Search;

/// <summary>The results of a search, with what the page shows beside them.</summary>
public sealed class SearchFindings
{
    internal SearchFindings(SearchResults results, SearchIndex index, CourseContent content) =>
        (Results, Nearest, Excerpt) = (results, SearchSuggestions.For(results, content), new Excerpt(index.Analyzer, results.Query));

    internal SearchResults Results { get; }

    internal SearchSuggestions Nearest { get; }

    internal Excerpt Excerpt { get; }
}
