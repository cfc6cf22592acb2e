using System.Text.RegularExpressions;
using KafkaQuiz.Assessment.Texts;
using KafkaQuiz.Content.Quantities;

namespace KafkaQuiz.Assessment.Numbers;

/// <summary>Tells an answer that counts something else than its question does: "21 brokers" for "How many cores?".</summary>
internal static partial class CountedThings
{
    private const RegexOptions Options =
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture;

    private const string Bound = "((최소|최대|모두|총|약)[ ]?)?";

    /// <summary>Things of which people count one by the other, as a lag of records is one of offsets.</summary>
    private static readonly string[][] kin =
    [
        ["broker", "controller"], ["broker", "replica"], ["partition", "replica"], ["record", "replica"], ["record", "offset"],
        ["record", "request", "operation"], ["descriptor", "connection"], ["descriptor", "segment"],
    ];

    /// <returns>What to change; null if the answer counts what is asked for, or either of them does not say what it counts.</returns>
    public static LocalizedText? FindProblem(string answer, QuestionContext question)
    {
        var asked = FindAsked(question).ToList();
        bool IsAsked(string thing) => asked.Contains(thing) || kin.Any(row => row.Contains(thing) && row.Any(asked.Contains));

        string digits = Word().Replace(answer, word => NumberWords.IsNumber(word.Value) ? "1" : word.Value);
        var named = ListNouns(Counted().Matches(digits)).Where(noun => FindThing(noun) is not null && !FitsAnything().IsMatch(noun)).ToList();
        if (asked.Count == 0 || asked.Contains("time") || named.Count == 0 || named.Exists(noun => IsAsked(FindThing(noun)!))) return null;
        return new(
            $"이 질문은 ‘{named[0]}’ 수를 묻지 않습니다. 질문을 다시 확인하고 숫자만 입력해 주세요.",
            $"This question does not count “{named[0]}”. Read it again, and enter the number alone.");
    }

    // The sentence around a blank may count several things.
    private static IEnumerable<string> FindAsked(QuestionContext question) =>
        ListNouns(question.IsBlank ? [] : Asked().Matches(question.Request).DistinctBy(match => char.IsAscii(match.Value[0])))
            .Select(FindThing).Append(question.Quantity?.Thing?.Symbol).OfType<string>();

    private static IEnumerable<string> ListNouns(IEnumerable<Match> matches) =>
        matches.SelectMany(match => match.Groups["noun"].Captures).Select(noun => noun.Value);

    /// <summary>The symbol of the thing, whose Korean noun may have a particle or an ending.</summary>
    private static string? FindThing(string noun) =>
        UnitTables.Things.FirstOrDefault(thing => thing.IsSpelled(noun) || thing.IsSpelled(Ending().Replace(noun, "")))?.Symbol;

    [GeneratedRegex(
        $"""
        \b(how[ ]many|number[ ]of)([ ](more|fewer))?([ ](?<noun>[a-z/]+))([ ](?<noun>[a-z]+))?
        | \b(?<noun>[가-힣]+)[ ]{Bound}몇[ ]?[개대건](?=인가|입니까|일까|가?[ ]필요)
        | 몇[ ]?[개대건]의[ ](?<noun>[가-힣]+)
        """, Options)]
    private static partial Regex Asked();

    /// <summary>The nouns next to the number. "Each broker 21" and 브로커는 21개 say who has them, but 대 counts machines.</summary>
    [GeneratedRegex(
        $$"""
        ( (?<!(each|every|per|각|한)[ ]) \b(?<noun>\p{L}+)(?<![은는이가])([ ]수[는가]?)?[ ]?[:=]?[ ]?{{Bound}}
        | \b(?<noun>[가-힣]+)[ ]{{Bound}}(?=[0-9,]+[ ]?대) )?
        [0-9][0-9,.]* ([ ]?[개대건명]의?)? ([ ]?(?!(per|each|an?|for|on|in|of|at)\b)(?<noun>\p{L}+)){0,2}
        """, Options)]
    private static partial Regex Counted();

    [GeneratedRegex(@"\b\p{L}+")]
    private static partial Regex Word();

    [GeneratedRegex(@"\A(times?|instances?|인스턴스\w*)\z", Options)]
    private static partial Regex FitsAnything();

    [GeneratedRegex(@"([은는이가을를]|입니다|이?에요|예요|이?요)\z", Options)]
    private static partial Regex Ending();
}
