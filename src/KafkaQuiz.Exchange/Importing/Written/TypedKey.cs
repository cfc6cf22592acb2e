using System.Text.RegularExpressions;
using KafkaQuiz.Content;

namespace KafkaQuiz.Exchange.Importing.Written;

/// <summary>A key as a teacher writes it for a human marker, turned into the answers that learners would type.</summary>
internal sealed partial class TypedKey
{
    private const int MaxLength = 300;

    private readonly List<string> answers = [];

    /// <param name="key">One accepted answer on each line.</param>
    public TypedKey(string key)
    {
        foreach (string line in key.Split('\n'))
        {
            bool hasLink = line.Contains("](http", StringComparison.Ordinal);
            if (line.Length > MaxLength || hasLink) Doubt = Doubts.TypedAnswerHasRemark;
            else ReadAlternatives(Clean(line));

            // Whoever types the key just as it is written is right too.
            answers.Add(line);
        }
    }

    public IEnumerable<string> Answers => answers.Distinct();

    /// <summary>Why the teacher should check the answers; null if they are certain.</summary>
    public LocalizedText? Doubt { get; private set; }

    /// <summary>Reads 12개, 총 3대 and 500 ms; null for any other key, such as 2PC.</summary>
    public static (decimal Number, string Unit)? ParseQuantity(string key) =>
        key.Length <= MaxLength && Quantity().Match(Clean(key)) is { Success: true } match
        && CellText.ParseNumber(match.Groups["number"].Value) is { } number
            ? (number, match.Groups["unit"].Value)
            : null;

    /// <summary>The parts of "a 또는 b", without their quotes and the end of the sentence.</summary>
    public static IEnumerable<string> SplitAlternatives(string line) =>
        line.Length > MaxLength ? [line] : Or().Split(Clean(line)).Select(Clean);

    private static string Clean(string text) =>
        Quoted().Replace(SentenceEnd().Replace(TypedText.Plain(text).Trim(), ""), "${text}");

    private static bool HasHangul(string text) => text.Any(letter => letter is >= '가' and <= '힣');

    /// <summary>Whether the letters of ISR are found in this order in "In-Sync Replicas", from its first letter.</summary>
    private static bool IsAbbreviation(string letters, string words)
    {
        if (!Abbreviation().IsMatch(letters) || !EnglishWords().IsMatch(words)) return false;
        if (!words.StartsWith(letters[..1], StringComparison.OrdinalIgnoreCase)) return false;
        int found = 0;
        foreach (char letter in words.ToUpperInvariant())
        {
            if (found < letters.Length && letter == char.ToUpperInvariant(letters[found])) found++;
        }

        return found == letters.Length && words.Skip(1).Any(letter => letter is ' ' or '-' || char.IsUpper(letter));
    }

    private static bool IsSameTerm(string term, string gloss) =>
        (HasHangul(term) && EnglishWords().IsMatch(gloss)) || IsAbbreviation(term, gloss) || IsAbbreviation(gloss, term);

    private void ReadAlternatives(string text)
    {
        // "All or nothing" is one answer, and "gzip, lz4" may ask for both.
        string[] alternatives = Or().Split(text);
        if (alternatives.Length > 1 && text.Contains(" or ", StringComparison.Ordinal)) Doubt = Doubts.KeyWasSplit(text);
        foreach (string alternative in alternatives.Select(Clean))
        {
            var glossed = Glossed().Match(alternative);
            if (glossed.Success) ReadGlossed(alternative, Clean(glossed.Groups["term"].Value), glossed.Groups["gloss"].Value);
            else Add(alternative);
        }
    }

    private void ReadGlossed(string whole, string term, string inBrackets)
    {
        string stated = AlsoAccepted().Replace(inBrackets, "");
        string[] glosses = [.. stated.Split(',').SelectMany(part => Or().Split(part)).Select(Clean)];
        bool areSynonyms = stated != inBrackets || glosses.All(gloss => IsSameTerm(term, gloss));
        if (!areSynonyms && Call().IsMatch(whole))
        {
            answers.Add(whole);
            return;
        }

        // In "Offset(오프셋)" the brackets hold a translation, but in "delete(기본값)" a remark.
        bool mayBeTranslation = EnglishWords().IsMatch(term) && glosses.All(gloss => HasHangul(gloss) || IsSameTerm(term, gloss));
        Add(term);
        if (areSynonyms || mayBeTranslation) Array.ForEach(glosses, Add);
        if (!areSynonyms) Doubt = Doubts.KeyWasSplit(whole);
    }

    private void Add(string answer)
    {
        answers.Add(answer);
        if (Remark().IsMatch(answer)) Doubt ??= Doubts.TypedAnswerHasRemark;
        else if (List().IsMatch(answer)) Doubt ??= Doubts.KeyMayBeList(answer);
    }

    [GeneratedRegex("""
        \A((총|모두|약|최소|최대)[ ]?)? (?<number>-?[0-9][0-9,.]*) [ ]?
        (?<unit>개월|개|건|대|명|번|회|가지|배|줄|장|곳|원|달러|밀리초|초|분|시간|일|주|년|(킬로|메가|기가|테라)?바이트|비트|%|ms|s|sec|min|h
          |[KkMGT]i?B(/s)?|[KkMG]bps|(byte|bit|millisecond|second|minute|hour|day|week|year|dollar)s?|(?<=[ ])[a-z]{3,}s)\z
        """, RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex Quantity();

    [GeneratedRegex(@"(?<=\S)(입니다|이다)\.?\z|(?<=[가-힣)`]|[a-z]{3})\.\z")]
    private static partial Regex SentenceEnd();

    // Straight quotes around Latin text may be a part of the code that is asked for.
    [GeneratedRegex("""\A(`(?<text>[^`]+)`|["'「](?<text>[가-힣 ]+)["'」])\z""")]
    private static partial Regex Quoted();

    [GeneratedRegex(@",? (?:또는|혹은|or) (?![^()]*\))")]
    private static partial Regex Or();

    [GeneratedRegex(@"\A(?<term>[^()]+)\((?<gloss>[^()]+)\)\z")]
    private static partial Regex Glossed();

    [GeneratedRegex(@"\A(또는 |혹은 |or |= ?|also accept:? )|도 (정답|인정|가능|허용)(으로 인정| 처리| 인정)?\z| (is )?also (accepted|correct)\z")]
    private static partial Regex AlsoAccepted();

    // Code such as poll(timeout) and O(n log n), unlike "Consumer Group(Java Client)".
    [GeneratedRegex(@"\A[ -~]*[!-~]\((?![A-Z][a-z]+[ -][A-Z])[ -~]*\z")]
    private static partial Regex Call();

    [GeneratedRegex(@"\A(?=.+[A-Z])[A-Za-z]{2,8}\z")]
    private static partial Regex Abbreviation();

    [GeneratedRegex(@"\A[A-Za-z][A-Za-z '-]+\z")]
    private static partial Regex EnglishWords();

    [GeneratedRegex("""
        \S[ ](=>|->|[–—→-])[ ]\S | \S[ ]\(.*\) | [\w)]\.[ ]\S | \A(\S+[ ]){6} | \A([\w.]*[가-힣][ ]){3} | [→※`]
        | [가-힣][(:] | \([^()]*[가-힣] | \)[ ]?[가-힣] | [ ]등\z
        """, RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex Remark();

    [GeneratedRegex(@"[\w)]( (/|및|and) |[,;] | ?[|·] ?)\w|[가-힣] ?[/,]\w|\w[/,][가-힣]|\w{2}[와과] \w|[0-9] ?~ ?[0-9]")]
    private static partial Regex List();
}
