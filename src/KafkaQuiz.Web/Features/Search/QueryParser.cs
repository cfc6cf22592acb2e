using System.Text;
using System.Text.RegularExpressions;
using KafkaQuiz.Content.Glossaries;
using KafkaQuiz.Web.Languages;

namespace KafkaQuiz.Web.Features.Search;

/// <summary>Splits a query into terms. It removes word endings, and takes translations and variant spellings from the glossary.</summary>
internal sealed partial class QueryParser(IEnumerable<GlossaryTerm> glossary)
{
    public const int MaxLength = 100;

    private const int MaxTerms = 8;

    private static readonly HashSet<string> QuestionWords =
    [
        "a", "an", "the", "is", "are", "do", "does", "i", "to", "of", "what", "how", "why",
        "왜", "어떻게", "무엇", "무엇인가요", "뭔가요", "뭐야", "뜻", "방법",
    ];

    // Keys have no spaces, because Korean compounds are written both ways.
    private readonly ILookup<string, string> _synonyms = (
        from term in glossary
        let names = term.Avoid.Ko.Concat(term.Avoid.En).Append(term.Name.Ko).Append(term.Name.En)
            .Select(name => name.Trim('`').ToLowerInvariant())
        from name in names
        from synonym in names
        select (Key: name.Replace(" ", "", StringComparison.Ordinal), Synonym: synonym)).ToLookup(pair => pair.Key, pair => pair.Synonym);

    public List<SearchTerm> Parse(string query)
    {
        var words = Word().Matches(query[..Math.Min(query.Length, MaxLength)])
            .Select(word => word.Value.Normalize(NormalizationForm.FormKC).ToLowerInvariant()).ToList();
        if (!words.TrueForAll(QuestionWords.Contains)) words.RemoveAll(QuestionWords.Contains);

        var terms = new List<SearchTerm>();
        for (int i = 0; i < words.Count && terms.Count < MaxTerms; i++)
        {
            string word = words[i];
            bool startsCompound = i + 1 < words.Count
                && Forms(word + words[i + 1]).Exists(form => form != word && _synonyms.Contains(form));
            if (startsCompound) word += words[++i];
            var forms = Forms(word);
            terms.Add(new([.. forms.Concat(forms.SelectMany(form => _synonyms[form])).Distinct()]));
        }

        return terms;
    }

    /// <summary>The word as typed, and without its ending.</summary>
    private List<string> Forms(string word)
    {
        List<string> forms = [word];
        if (EnglishStem().Match(word) is { Success: true } english) forms.AddRange([english.Value, english.Value + "e"]);
        for (int length = 1; length < word.Length; length++)
        {
            // A stem of one syllable must be a known term: 키를 is 키, but 결과 is not 결.
            string stem = word[..length];
            if ((length > 1 || _synonyms.Contains(stem)) && KoreanEnding().IsMatch(word.AsSpan(length))) forms.Add(stem);
        }

        return forms;
    }

    [GeneratedRegex(@"[\p{L}\p{N}]+(?:[._-][\p{L}\p{N}]+)*")]
    private static partial Regex Word();

    [GeneratedRegex("^(?:[a-z]{4,}?(?=(?:ing|ies|ed|es|s)$)|[a-z]{2}[a-rt-z](?=s$))")]
    private static partial Regex EnglishStem();

    [GeneratedRegex("^" + KoreanEndings.Pattern + "$|^(?:기|면|려면)$")]
    private static partial Regex KoreanEnding();
}
