using System.Runtime.CompilerServices;
using KafkaQuiz.Content;
using KafkaQuiz.Web.Languages;

namespace KafkaQuiz.Web.Features.Search;

/// <summary>The best entries for a query, and the terms that they matched.</summary>
internal sealed record SearchResults(IReadOnlyList<SearchTerm> Terms, IReadOnlyList<SearchEntry> Entries, int Total);

/// <summary>Searches the public content. The course is small enough to scan, which also finds the parts of Korean compounds.</summary>
internal sealed class SearchIndex
{
    private const int MaxResults = 40;
    private const double TitleWeight = 4;
    private const double SectionWeight = 5;
    private const double WholeTitleWeight = 12;

    // Built by the first search, and again when the course is replaced.
    private static readonly ConditionalWeakTable<CourseContent, Lazy<SearchIndex>> Indexes = [];

    private readonly QueryParser _parser;
    private readonly List<Document> _documents;

    private SearchIndex(CourseContent content)
    {
        _parser = new QueryParser(content.Glossary);
        _documents = SearchSources.Collect(content).ConvertAll(entry => ToDocument(entry, content));
    }

    /// <summary>An entry in lower case: its titles, its text in both languages, and the terms that its section teaches.</summary>
    private sealed record Document(SearchEntry Entry, string[] Titles, string Text, string[] Teaches);

    public static SearchIndex For(CourseContent content) => Indexes.GetValue(content, key => new(() => new SearchIndex(key))).Value;

    /// <summary>The entries that contain every term in either language and exist in the reader's, the best first.</summary>
    public SearchResults Search(string? query)
    {
        var terms = _parser.Parse(query ?? "");
        var found = _documents.Where(document => document.Entry.Address.Shown().Length > 0)
            .Select(document => (document.Entry, Score: Score(document, terms)))
            .Where(match => match.Score > 0)
            .OrderByDescending(match => match.Score)
            .Select(match => match.Entry).DistinctBy(entry => entry.Address).ToList();
        return new(terms, [.. found.Take(MaxResults)], found.Count);
    }

    private static Document ToDocument(SearchEntry entry, CourseContent content)
    {
        // A setting is found by its name. Its paragraph is an entry of its own.
        string text = entry.Kind == SearchKind.Setting ? "" : $"{entry.Context.Ko} {entry.Context.En} {entry.Text.Ko} {entry.Text.En}";
        var teaches = content.Glossary
            .Where(term => entry.Kind == SearchKind.Note && entry.Address.En.Split('#')[0] == "/sections/" + term.Section)
            .Select(term => term.Name.En.Trim('`').ToLowerInvariant());
        return new(entry, [entry.Title.Ko.ToLowerInvariant(), entry.Title.En.ToLowerInvariant()], text.ToLowerInvariant(), [.. teaches]);
    }

    private static double Score(Document document, List<SearchTerm> terms)
    {
        double score = 0;
        foreach (var term in terms)
        {
            bool isInTitle = document.Titles.Any(title => term.FindIn(title).Any());
            int occurrences = term.FindIn(document.Text).Count();
            if (!isInTitle && occurrences == 0) return 0;

            score += Math.Log(1 + occurrences);
            if (isInTitle) score += TitleWeight;
            if (document.Teaches.Intersect(term.Spellings).Any()) score += SectionWeight;
            if (document.Titles.Intersect(term.Spellings).Any()) score += WholeTitleWeight;
        }

        return score;
    }
}
