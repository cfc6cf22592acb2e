using System.Runtime.CompilerServices;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Errors;
using KafkaQuiz.Web.Features.Course;

namespace KafkaQuiz.Web.Features.Home.Search;

/// <summary>The best entries for a query.</summary>
/// <param name="Query">The query as it was understood.</param>
/// <param name="Entries">The best first.</param>
/// <param name="Total">How many entries match at least a part of it.</param>
/// <param name="HasGoodMatch">False if no entry for this reader contains much of what was asked.</param>
internal sealed record SearchResults(SearchQuery Query, IReadOnlyList<SearchEntry> Entries, int Total, bool HasGoodMatch);

/// <summary>Ranks the public content for a query. See <c>docs/reference/progress.md#search</c>.</summary>
internal sealed class SearchIndex
{
    public const int MaxResults = 40;

    // How often a token counts in each field. The text is indexed in both languages, so most of its concepts count twice.
    private const double TitleWeight = 2;
    private const double KeywordWeight = 1;
    private const double ContextWeight = 0.7;
    private const double TextWeight = 0.5;

    private const double PhraseBonus = 1;
    private const double ExactTitleBonus = 100;
    private const double ExactKeywordBonus = 50;
    private const double ErrorMessageBonus = 1000;

    /// <summary>What each further result from the same page keeps of its score, so that the first results are different pages.</summary>
    private const double RepeatedPageFactor = 0.6;

    /// <summary>The required course answers a general question better than an optional chapter that uses the same words.</summary>
    private const double OptionalChapterFactor = 0.75;

    private const double MinCoverage = 0.1;
    private const double GoodCoverage = 0.4;

    /// <summary>How much more of the query a guide must contain than any course material to come first.</summary>
    private const double GuideLead = 0.2;

    // Built by the first search, and again when the course is replaced.
    private static readonly ConditionalWeakTable<CourseContent, Lazy<SearchIndex>> Indexes = [];

    private readonly IReadOnlyList<ExplainedError> _errors;
    private readonly List<Document> _documents;
    private readonly Bm25Index _index;
    private readonly QueryParser _parser;
    private readonly ChapterNames _chapters;

    public SearchIndex(CourseContent content, List<SearchEntry> entries)
        : this(new TextAnalyzer(content), content.Errors, new ChapterNames(content), entries)
    {
    }

    private SearchIndex(TextAnalyzer analyzer, IReadOnlyList<ExplainedError> errors, ChapterNames chapters, List<SearchEntry> entries)
    {
        (Analyzer, _errors, _chapters) = (analyzer, errors, chapters);
        _documents = entries.ConvertAll(ToDocument);
        _index = new Bm25Index(entries.ConvertAll(CountTokens));
        var vocabulary = Analyzer.Synonyms.Phrases.Concat(entries.SelectMany(entry => new[] { entry.Title.En, entry.Keywords }));
        var texts = entries.SelectMany(entry => new[] { entry.Title.Ko, entry.Text.Ko, entry.Text.En });
        _parser = new QueryParser(Analyzer, new SpellingCorrector(vocabulary, texts), _index.Contains);
    }

    public TextAnalyzer Analyzer { get; }

    /// <summary>An entry with the subjects of its titles and keywords.</summary>
    private sealed record Document(SearchEntry Entry, List<HashSet<string>> Titles, List<HashSet<string>> Keywords);

    private sealed record Match(SearchEntry Entry, double Score, double Coverage);

    public static SearchIndex For(CourseContent content) =>
        Indexes.GetValue(content, key => new(() => new SearchIndex(key, SearchSources.Collect(key)))).Value;

    /// <summary>An index of other entries only, which understands words as this one does.</summary>
    public SearchIndex CreateFor(List<SearchEntry> entries) => new(Analyzer, _errors, _chapters, entries);

    /// <summary>Only the entries that contain much of what was asked, and of each page only the best.</summary>
    public SearchResults FindGoodMatches(string? text)
    {
        var query = _parser.Parse(PastedText.ToQuery(text, _errors));
        var entries = _documents.Zip(_index.Score(query), (document, found) => Rate(document, query, found.Score, found.Coverage))
            .Where(match => match.Coverage >= GoodCoverage)
            .OrderByDescending(match => match.Score)
            .Select(match => match.Entry)
            .DistinctBy(entry => entry.Address.En.Split('#')[0])
            .ToList();
        return new(query, entries, entries.Count, entries.Count > 0);
    }

    /// <summary>Searches both languages, and returns the entries that exist in the reader's.</summary>
    /// <param name="text">The query as typed.</param>
    /// <param name="language">The reader's language.</param>
    /// <param name="isStaff">Whether the instructors' manual is as good an answer as a learner's page.</param>
    public SearchResults Search(string? text, Language language, bool isStaff = false)
    {
        var query = _parser.Parse(PastedText.ToQuery(text, _errors));
        string? errorAddress = ExplainedError.FindInPasted(_errors, query.Typed) is { } error ? ErrorPages.Address(error) : null;
        var matches = _documents.Zip(_index.Score(query), (document, found) => document.Entry.Address.En == errorAddress
                ? new Match(document.Entry, ErrorMessageBonus, Coverage: 1)
                : Rate(document, query, found.Score, found.Coverage))
            .Where(match => match.Coverage >= MinCoverage && match.Entry.Address.In(language).Length > 0)
            .OrderByDescending(match => match.Score)
            .DistinctBy(match => match.Entry.Address)
            .ToList();

        var forReader = matches.FindAll(match => isStaff || !match.Entry.IsForStaff);
        var forOthers = matches.FindAll(match => !isStaff && match.Entry.IsForStaff);
        SearchEntry[] named = _chapters.Find(query) is { } chapter ? [chapter] : [];
        List<SearchEntry> entries = [.. named, .. Arrange(forReader, language), .. Arrange(forOthers, language)];
        bool hasGoodMatch = named.Length > 0 || forReader.Exists(match => match.Coverage >= GoodCoverage);
        return new(query, [.. entries.Take(MaxResults)], entries.Count, hasGoodMatch);
    }

    private Match Rate(Document document, SearchQuery query, double score, double coverage)
    {
        if (coverage == 0) return new(document.Entry, 0, 0);
        double bestPhrase = document.Keywords.Concat(document.Titles).Where(query.Subject.IsSupersetOf)
            .Select(phrase => phrase.Sum(token => query.Weights[token] * _index.Rarity(token)))
            .DefaultIfEmpty().Max();

        // A page of the site is found only by one of its names: "isolation level" does not ask for the level check.
        if (document.Entry.Kind == SearchKind.Page && bestPhrase == 0) return new(document.Entry, 0, 0);
        score = (score + (PhraseBonus * bestPhrase)) * KindFactor(document.Entry.Kind);
        if (document.Entry.IsOptional) score *= OptionalChapterFactor;
        if (document.Titles.Exists(query.Subject.SetEquals)) score += ExactTitleBonus * KindFactor(document.Entry.Kind);
        else if (document.Keywords.Exists(query.Subject.SetEquals)) score += ExactKeywordBonus;
        return new(document.Entry, score, coverage);
    }

    /// <summary>A note answers most questions best. Errors and settings are for those who name them.</summary>
    private static double KindFactor(SearchKind kind) => kind switch
    {
        SearchKind.Setting or SearchKind.Error => 0.75,
        SearchKind.Lab => 0.85,
        _ => 1,
    };

    /// <summary>
    /// Puts course material before the guides and the site's pages unless those fit better, and spreads the results of one page. The
    /// matches come sorted by score.
    /// </summary>
    private static IEnumerable<SearchEntry> Arrange(List<Match> matches, Language language)
    {
        double courseCoverage = matches.Where(match => match.Entry.Kind is not (SearchKind.Help or SearchKind.Page))
            .Select(match => match.Coverage).DefaultIfEmpty().Max();
        int Tier(Match match) => match.Entry.Kind switch
        {
            SearchKind.Page => match.Coverage >= Math.Max(courseCoverage, GoodCoverage) ? 0 : 3,
            SearchKind.Help => match.Coverage >= courseCoverage + GuideLead ? 1 : 3,
            _ => 2,
        };

        return matches.GroupBy(match => match.Entry.Address.In(language).Split('#')[0])
            .SelectMany(page => page.Select((match, rank) => match with { Score = match.Score * Math.Pow(RepeatedPageFactor, rank) }))
            .OrderBy(Tier).ThenByDescending(match => match.Score)
            .Select(match => match.Entry);
    }

    private Document ToDocument(SearchEntry entry)
    {
        List<HashSet<string>> Subjects(params string[] phrases) =>
            [.. phrases.Select(Analyzer.Subject).Where(subject => subject.Count > 0)];

        return new(entry, Subjects(entry.Title.Ko, entry.Title.En), Subjects(entry.Keywords.Split('\n')));
    }

    private Dictionary<string, double> CountTokens(SearchEntry entry)
    {
        var counts = new Dictionary<string, double>();
        Add(entry.Title.Ko + "\n" + entry.Title.En, TitleWeight);
        Add(entry.Keywords, KeywordWeight);

        // A setting is found by its name. Its paragraph is an entry of its own.
        if (entry.Kind == SearchKind.Setting) return counts;
        Add(entry.Context.Ko + "\n" + entry.Context.En, ContextWeight);
        Add(entry.Text.Ko + "\n" + entry.Text.En, TextWeight);
        return counts;

        void Add(string text, double weight)
        {
            foreach (var token in Analyzer.Analyze(text)) counts[token.Text] = counts.GetValueOrDefault(token.Text) + weight;
        }
    }
}
