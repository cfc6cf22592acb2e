using System.Text.RegularExpressions;
using KafkaQuiz.Assessment.Numbers;
using KafkaQuiz.Content.Quantities;

namespace KafkaQuiz.Assessment.Texts;

/// <summary>What surrounds an answer. The more of it there is, the more clearly the answer itself has to stand out.</summary>
internal enum WordingLevel
{
    /// <summary>Quotes, a full stop, "the answer is", 입니다.</summary>
    Punctuation,

    /// <summary>An article, a particle, or the noun that is asked for. Allowed around any answer.</summary>
    Noun,

    /// <summary>Common verbs and prepositions. Allowed around a Latin term in a Korean sentence.</summary>
    Sentence,

    /// <summary>Other nouns of the question. Allowed around a name that cannot be mistaken for one, such as <c>group.id</c>.</summary>
    AroundName,

    /// <summary>Any word of the question, and counters. Allowed around a number.</summary>
    AroundNumber,

    /// <summary>It says something, and so belongs to the answer.</summary>
    Content,
}

/// <summary>
/// Separates a typed answer from its wording, for short texts, numbers and blanks alike. Only known words are set aside, so whatever the
/// reader does not understand stays in the answer and makes it wrong or unreadable.
/// </summary>
internal static partial class AnswerWording
{
    /// <summary>A longer text is taken as it is.</summary>
    public const int MaxLength = 160;

    private const int MaxCuts = 24;
    private const int MaxSyllables = 8;
    private const string Quotes = "\"'`「」『』《》〈〉";

    /// <summary>Every part of a tidied text that has only wording around it, longest first. The first is the text itself.</summary>
    public static List<(string Core, WordingLevel Level)> Split(string text, Lazy<QuestionContext> context)
    {
        if (text.Length is 0 or > MaxLength) return [(text, WordingLevel.Punctuation)];
        var starts = Start().Matches(text).Take(MaxCuts)
            .Select(cut => (cut.Index, Level: ClassifyPrefix(text[..cut.Index], context)))
            .Where(cut => cut.Level != WordingLevel.Content).ToList();
        var ends = End().Matches(text).TakeLast(MaxCuts)
            .Select(cut => (cut.Index, Level: ClassifySuffix(text[cut.Index..], context)))
            .Where(cut => cut.Level != WordingLevel.Content).ToList();
        return
        [
            .. from start in starts
               from end in ends
               where start.Index < end.Index && ArePaired(text[..start.Index] + text[end.Index..])
               orderby start.Index - end.Index
               select (text[start.Index..end.Index], Max(start.Level, end.Level)),
        ];
    }

    public static bool IsHangul(char letter) => letter is >= '가' and <= '힣';

    private static WordingLevel Max(WordingLevel first, WordingLevel second) => first > second ? first : second;

    private static bool ArePaired(string wording) =>
        wording.AsSpan().Count('(') == wording.AsSpan().Count(')') && Apostrophe().Replace(wording, "").Count(Quotes.Contains) % 2 == 0;

    private static WordingLevel ClassifyPrefix(string prefix, Lazy<QuestionContext> context)
    {
        string rest = Vocabulary.Introduction().Replace(prefix, "");
        if (Label().Match(rest) is { Success: true } label && IsLabel(label.Groups["name"].Value, context.Value)) return WordingLevel.Noun;
        if (Article().Match(rest) is { Success: true } article) return Max(WordingLevel.Noun, Classify(rest[article.Length..], context));

        // No particle begins a phrase: the 이 of 이중화 belongs to the word.
        var level = Classify(NumberSign().Replace(rest, " number "), context);
        return Vocabulary.Particle().IsMatch(rest) ? WordingLevel.Content : level;
    }

    private static WordingLevel ClassifySuffix(string suffix, Lazy<QuestionContext> context) =>
        Classify(FullStop().Replace(Vocabulary.Ending().Replace(suffix, ""), ""), context);

    private static bool IsLabel(string name, QuestionContext context) =>
        context.Uses(name) && context.Request.Contains(name, StringComparison.OrdinalIgnoreCase)
        && !context.Candidates.Contains(Vocabulary.Stem(name)) && !Vocabulary.ChangesMeaning().IsMatch(name);

    private static WordingLevel Classify(string wording, Lazy<QuestionContext> context)
    {
        if (wording.All(letter => letter == ' ' || Quotes.Contains(letter, StringComparison.Ordinal))) return WordingLevel.Punctuation;

        // The min of min.insync.replicas is no bound.
        string plain = SettingName().Replace(wording, name => context.Value.Uses(name.Value) ? " " : name.Value);
        plain = CompoundTerm().Replace(plain, term => IsTermOfQuestion(term.Value, context.Value) ? " " : term.Value);
        if (Qualifiers.Remove(plain, context.Value) is not { } rest || Vocabulary.ChangesMeaning().IsMatch(rest))
            return WordingLevel.Content;

        var level = rest == wording ? WordingLevel.Punctuation : WordingLevel.AroundNumber;
        foreach (string token in Token().Matches(rest).Select(match => match.Value))
        {
            level = Max(level, IsHangul(token[0]) ? ClassifyHangul(token, context.Value) : ClassifyWord(token, context.Value));
            if (level == WordingLevel.Content) break;
        }

        return level;
    }

    private static bool IsTermOfQuestion(string term, QuestionContext context) =>
        context.Request.Contains(term, StringComparison.OrdinalIgnoreCase) && Rate.Parse(term).Period is null
        && !Vocabulary.ChangesMeaning().IsMatch(term);

    /// <summary>Korean joins nouns, counters and particles without spaces, so this finds the best way to divide a run.</summary>
    private static WordingLevel ClassifyHangul(string run, QuestionContext context)
    {
        var bestUpTo = new WordingLevel[run.Length + 1];
        for (int end = 1; end <= run.Length; end++)
        {
            bestUpTo[end] = WordingLevel.Content;
            for (int start = Math.Max(0, end - MaxSyllables); start < end; start++)
            {
                if (bestUpTo[start] >= bestUpTo[end]) continue;
                var level = Max(bestUpTo[start], ClassifyWord(run[start..end], context));
                if (level < bestUpTo[end]) bestUpTo[end] = level;
            }
        }

        return bestUpTo[^1];
    }

    private static WordingLevel ClassifyWord(string word, QuestionContext context)
    {
        if (Quotes.Contains(word, StringComparison.Ordinal) || word == "**") return WordingLevel.Punctuation;
        if (word is "(" or ")" or ":" or "=" || Vocabulary.Particle().IsMatch(word)) return WordingLevel.Noun;
        if (word == "," || Vocabulary.Counter().IsMatch(word)) return WordingLevel.AroundNumber;
        if (UnitSpellings.StartsWithMeasure(word)) return WordingLevel.Content;

        bool isCandidate = context.Candidates.Contains(Vocabulary.Stem(word));
        if (!isCandidate && (context.AsksFor(word) || Vocabulary.Category().IsMatch(word))) return WordingLevel.Noun;
        if (Vocabulary.Filler().IsMatch(word) || word == "'s") return WordingLevel.Sentence;
        if (Vocabulary.NumberFiller().IsMatch(word)) return WordingLevel.AroundNumber;
        if (!context.Uses(word) || word.Any(char.IsDigit)) return WordingLevel.Content;
        if (!isCandidate && Vocabulary.IsCommonNoun(word)) return WordingLevel.AroundName;
        if (NumberWords.IsNumber(word)) return WordingLevel.Content;

        // Beside lz4, an English word of the question may be a second answer, such as gzip.
        return IsHangul(word[0]) && !isCandidate ? WordingLevel.AroundName : WordingLevel.AroundNumber;
    }

    // An answer never begins or ends inside a name or a number, except as in broker23, rb4096, broker-2 and 5brokers.
    [GeneratedRegex($@"\A|(?<=[ (:=#*{Quotes}])(?=\S)|(?<=[가-힣])(?=[^\s.-])|(?<=[A-Za-z]{{2}}|[A-Za-z]{{3}}-|[Nn]o\.)(?=[0-9])")]
    private static partial Regex Start();

    [GeneratedRegex($@"(?<=\S)(?=[ ()/*가-힣{Quotes}]|[.。!,;:~]+(\z|[ {Quotes}]))|(?<=[0-9])(?=[A-Za-z]{{3}})|\z")]
    private static partial Regex End();

    // A tilde after a number begins a range, and a dot after a space is a folder.
    [GeneratedRegex($@"(?<! )([.。!,;]+|(?<=[가-힣])~+)(?=[{Quotes}]*\z)")]
    private static partial Regex FullStop();

    [GeneratedRegex(@"[가-힣]+|[A-Za-z][A-Za-z0-9]*|'s\b|\*\*|\S")]
    private static partial Regex Token();

    [GeneratedRegex(@"[A-Za-z]+([._][A-Za-z]+)+(\(\))?")]
    private static partial Regex SettingName();

    // I/O and Send-Q.
    [GeneratedRegex(@"\b[A-Za-z]+[/-][A-Za-z]+\b")]
    private static partial Regex CompoundTerm();

    [GeneratedRegex(@"\A`?(?<name>[A-Za-z][\w.]*) ?[=:] ?[""']?\z")]
    private static partial Regex Label();

    [GeneratedRegex(@"\A\s*((in |on |to )?the|an?|run|use) ", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Article();

    [GeneratedRegex(@"(#|\b[Nn]o\. ?|(?<=[A-Za-z])-)\z")]
    private static partial Regex NumberSign();

    [GeneratedRegex(@"'(?=s\b)")]
    private static partial Regex Apostrophe();
}
