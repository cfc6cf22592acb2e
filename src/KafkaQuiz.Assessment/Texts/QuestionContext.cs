using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;
using KafkaQuiz.Content.Quantities;
using KafkaQuiz.Content.Questions.Kinds;

namespace KafkaQuiz.Assessment.Texts;

/// <summary>
/// The words of a question, in both languages, by which a typed answer is read. It is built only from what the learner sees and
/// the stated quantity, so that no reading or notice can reveal the key.
/// </summary>
internal sealed partial class QuestionContext
{
    /// <summary>Stands for the blank that is being read.</summary>
    public const string Blank = "□";

    private const string Things = "브로커|파티션|오프셋|포트|broker|partition|offset|port";
    private const int MaxLength = 8000;
    private const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.IgnorePatternWhitespace;

    private static readonly ConditionalWeakTable<LocalizedText, QuestionContext> byQuestion = [];
    private static readonly ConditionalWeakTable<LocalizedText, ConcurrentDictionary<(LocalizedText Ask, string Blank), QuestionContext>>
        byClozeText = [];

    private readonly HashSet<string> words;
    private readonly HashSet<string> askedNouns;

    private QuestionContext(string korean, string english, Quantity? quantity = null)
    {
        Quantity = quantity;
        string[] texts = [.. new[] { korean, english }.Distinct().Select(Simplify)];
        string[] prose = Array.ConvertAll(texts, text => CodeBlock().Replace(text, "\n\n").Replace("`", "", StringComparison.Ordinal));
        Text = string.Join('\n', texts);
        Request = string.Join('\n', prose.SelectMany(FindRequest));
        Instruction = string.Join('\n', prose.SelectMany(SplitSentences).Where(sentence => Asks().IsMatch(sentence)));
        words = GetWords(string.Join('\n', prose));
        words.UnionWith(LabelInCode().Matches(Text).Select(label => Vocabulary.Stem(label.Value)));
        askedNouns = GetWords(string.Join(' ', AskedNoun().Matches(Request).Select(match => match.Groups["noun"].Value)));

        // The candidates that a question offers are answers, never wording.
        Candidates = GetWords(string.Join(' ', Alternatives().Matches(Request).Select(match => match.Value)));
        askedNouns.ExceptWith(Candidates);
        Vocabulary.AddSynonyms(askedNouns);

        // A learner may know the term for what the question only calls a number.
        if (AsksFor("number") || Request.Contains("번호", StringComparison.Ordinal)) words.UnionWith(["offset", "index", "인덱스"]);
        if (quantity?.Thing is { } thing) words.UnionWith(GetWords(string.Join(' ', thing.Spellings)));
        Vocabulary.AddSynonyms(words);
    }

    /// <summary>What the question states its number to be, or null.</summary>
    public Quantity? Quantity { get; }

    /// <summary>The whole question, with its code.</summary>
    public string Text { get; }

    /// <summary>The sentences that say what to enter, or those that hold the blank.</summary>
    public string Request { get; }

    /// <summary>The sentences that say what to enter, also if there is a blank.</summary>
    public string Instruction { get; }

    /// <summary>The words among which the question lets the learner choose.</summary>
    public IReadOnlySet<string> Candidates { get; }

    public bool IsBlank => Request.Contains(Blank, StringComparison.Ordinal);

    public static QuestionContext For(LocalizedText ask, Quantity? quantity = null)
    {
        var cached = byQuestion.GetValue(ask, text => new QuestionContext(text.Ko, text.En, quantity));
        return cached.Quantity == quantity ? cached : new QuestionContext(ask.Ko, ask.En, quantity);
    }

    public static QuestionContext For(ClozeVariant question, VariantBlank blank) =>
        byClozeText.GetOrCreateValue(question.Text).GetOrAdd((question.Ask, blank.Name), _ =>
        {
            var text = question.Text.Select(text => BlankMark().Replace(text, mark => mark.Value == $"[[{blank.Name}]]" ? Blank : "…"));
            return new QuestionContext($"{question.Ask.Ko}\n\n{text.Ko}", $"{question.Ask.En}\n\n{text.En}");
        });

    /// <summary>Whether the question uses this word, another form of it, or a synonym.</summary>
    public bool Uses(string word) => words.Contains(Vocabulary.Stem(word));

    /// <summary>Whether this is the kind of thing that is asked for: "topic" in "Which topic …?".</summary>
    public bool AsksFor(string noun) => askedNouns.Contains(Vocabulary.Stem(noun));

    /// <summary>Whether an answer such as "3번 파티션" is given to a question for a broker.</summary>
    public bool NamesOtherThing(string answer)
    {
        if (NumberedThing().Match(Request) is not { Success: true } asked || Thing().Matches(answer) is not { Count: > 0 } named)
            return false;
        HashSet<string> wanted = [Vocabulary.Stem(asked.Value)];
        Vocabulary.AddSynonyms(wanted);
        return !wanted.Overlaps(named.Select(noun => Vocabulary.Stem(noun.Value)));
    }

    private static string Simplify(string markdown)
    {
        string end = markdown.Length > MaxLength ? markdown[^MaxLength..] : markdown;
        return Emphasis().Replace(TypedText.Plain(end), "");
    }

    private static IEnumerable<string> FindRequest(string prose)
    {
        string[] sentences = SplitSentences(prose);
        string[] withBlank = Array.FindAll(sentences, sentence => sentence.Contains(Blank, StringComparison.Ordinal));
        string[] asking = withBlank.Length > 0 ? withBlank : Array.FindAll(sentences, Asks().IsMatch);
        return asking.Length > 0 ? asking : sentences.TakeLast(1);
    }

    private static string[] SplitSentences(string prose) =>
        [.. SentenceBreak().Split(prose).Select(text => TextMatching.Tidy(text)).Where(text => text.Length > 0)];

    private static HashSet<string> GetWords(string text) =>
    [
        .. from match in Word().Matches(text)
           from form in new[] { match.Value, Particle().Replace(match.Value, ""), VerbEnding().Replace(match.Value, "") }
           select Vocabulary.Stem(form),
    ];

    [GeneratedRegex(@"[가-힣]+|[A-Za-z][A-Za-z0-9]*([._][A-Za-z0-9]+)*")]
    private static partial Regex Word();

    [GeneratedRegex("(?<=.)(인가요?|입니까|입니다|일까요|이고|이며|이?라고|(에서|에게|으로|까지|부터|마다|에|로)[는도의]?|[은는이가을를의와과도씩])$")]
    private static partial Regex Particle();

    [GeneratedRegex("(?<=..)[하합한할해했되됩된될돼].*$")]
    private static partial Regex VerbEnding();

    [GeneratedRegex(@"\*\*|\\(?=\p{P})")]
    private static partial Regex Emphasis();

    [GeneratedRegex(@"\b[A-Za-z][A-Za-z._]{1,80}(?==|: )")]
    private static partial Regex LabelInCode();

    [GeneratedRegex(Things, Options)]
    private static partial Regex Thing();

    [GeneratedRegex($"(?<=(몇[ ]번|어느|which)[ ])({Things})", Options)]
    private static partial Regex NumberedThing();

    [GeneratedRegex("```[^□]*?```")]
    private static partial Regex CodeBlock();

    [GeneratedRegex(@"\[\[[\w-]+\]\]")]
    private static partial Regex BlankMark();

    [GeneratedRegex(@"(?<=[.?!]\)?)\s+|\n\s*\n|\n(?=[-|])")]
    private static partial Regex SentenceBreak();

    [GeneratedRegex(@"\?|(세요|시오|하라)\.?$|^(enter|write|name|give|calculate|convert)\b", Options)]
    private static partial Regex Asks();

    [GeneratedRegex("""
        (어떤|어느|무슨)[ ](?<noun>[가-힣]+)
        | \b(?<noun>[가-힣]+?)(의?[ ](이름|명칭) | [은는]\? | [은는을를][ ](무엇|뭐|어디|쓰[세시]|적으))
        | \b(which|what|name[ ](of[ ])?the)[ ]((kind|type)[ ]of[ ])?(?!(is|are|was|does|do|of|one)\b)(?<noun>[a-z]+)
        | □[ ](?<noun>[가-힣]+)
        """, Options)]
    private static partial Regex AskedNoun();

    [GeneratedRegex("""
        \b([\w.-]{1,40}(,[ ]?|/|[ ]또는[ ]|(?<=[와과나])[ ])){1,9}[\w.-]{1,40}(?=[ ](중|가운데))
        | \b([\w.-]{1,40},[ ]){0,9}[\w.-]{1,40},?[ ]or[ ]((an?|the)[ ])?[\w.-]+
        """, Options)]
    private static partial Regex Alternatives();
}
