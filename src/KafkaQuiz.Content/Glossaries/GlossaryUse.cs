using System.Text.RegularExpressions;

namespace KafkaQuiz.Content.Glossaries;

/// <summary>Holds a text to the glossary.</summary>
public static partial class GlossaryUse
{
    /// <summary>What a text says otherwise than the glossary; nothing where it keeps to it. Code is not looked at.</summary>
    public static IEnumerable<LocalizedText> Of(LocalizedText text, IReadOnlyList<GlossaryTerm> terms)
    {
        if (terms.Count == 0 || text.IsSame)
            return [];
        var prose = text.Select(side => Code().Replace(side, " "));
        return terms.SelectMany(term => Avoided(prose, term).Concat(OneSided(prose, term)));
    }

    /// <summary>What one language of a note says otherwise than the glossary.</summary>
    public static IEnumerable<LocalizedText> Of(string text, Language language, IReadOnlyList<GlossaryTerm> terms) =>
        terms.SelectMany(term => Avoided(Code().Replace(text, " "), language, term));

    private static IEnumerable<LocalizedText> Avoided(LocalizedText prose, GlossaryTerm term) =>
        Avoided(prose.Ko, Language.Ko, term).Concat(Avoided(prose.En, Language.En, term));

    private static IEnumerable<LocalizedText> Avoided(string prose, Language language, GlossaryTerm term) =>
        term.Avoid.In(language).Where(word => Begins(prose, word)).Select(word => new LocalizedText(
            $"용어집의 말과 다릅니다: '{word}' → '{term.Name.In(language)}'", $"The {language} text does not use the glossary term for '{term.Name.En}'."));

    private static IEnumerable<LocalizedText> OneSided(LocalizedText prose, GlossaryTerm term)
    {
        if (term.Both is not { } both)
            yield break;
        bool korean = both.Ko.Any(word => Begins(prose.Ko, word));
        bool english = both.En.Any(word => Begins(prose.En, word));
        if (korean != english)
        {
            yield return new($"'{term.Name.Ko}'({term.Name.En})에 해당하는 말이 한 언어에만 있습니다.", $"Only one language mentions '{term.Name.En}'.");
        }
    }

    // A Korean word may follow another without a space (로그컴팩션); an English one begins after a space or a sign.
    private static bool Begins(string prose, string word)
    {
        for (int at = prose.IndexOf(word, StringComparison.OrdinalIgnoreCase); at >= 0; at = prose.IndexOf(word, at + 1, StringComparison.OrdinalIgnoreCase))
        {
            if (at == 0 || !char.IsAsciiLetter(word[0]) || !char.IsAsciiLetter(prose[at - 1]))
                return true;
        }

        return false;
    }

    [GeneratedRegex("```.*?```|`[^`]*`", RegexOptions.Singleline)]
    private static partial Regex Code();
}
