using System.Globalization;
using System.Text.RegularExpressions;

namespace KafkaQuiz.Authoring.Recording.Texts;

/// <summary>What a number in a text counts.</summary>
internal enum Noun
{
    /// <summary>The text does not say, as in "increase it to 6".</summary>
    Unknown,
    Partitions,
    Replicas,
    Records,
    Keys,
    Consumers,

    /// <summary>A time or a size.</summary>
    Unit,

    /// <summary>Brokers, topics and the like, or nothing at all, as in "partition 1".</summary>
    Other,
}

/// <summary>A number that a Korean or English text states, in digits or in a word.</summary>
/// <param name="Noun">What it counts.</param>
/// <param name="IsMinimum">Whether the text allows more, as "at least" does.</param>
internal sealed partial record StatedNumber(long Value, Noun Noun, bool IsMinimum)
{
    private const int ContextLength = 60;
    private const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture;

    private static readonly Dictionary<string, long> wordValues = new (long Value, string Words)[]
        {
            (1, "one single 한 하나"), (2, "two 두 둘"), (3, "three 세 셋"), (4, "four 네 넷"), (5, "five 다섯"), (6, "six 여섯"),
            (7, "seven 일곱"), (8, "eight 여덟"), (9, "nine 아홉"), (10, "ten 열"), (11, "eleven"), (12, "twelve dozen"), (15, "fifteen"),
            (20, "twenty 스무"), (30, "thirty"), (50, "fifty"), (100, "hundred 백"), (1_000, "thousand 천"), (1_000_000, "million"),
        }
        .SelectMany(entry => entry.Words.Split(' '), (entry, word) => (word, entry.Value))
        .ToDictionary(entry => entry.word, entry => entry.Value, StringComparer.OrdinalIgnoreCase);

    public static List<StatedNumber> ListIn(string markdown)
    {
        string text = Markup().Replace(markdown, "");
        List<StatedNumber> numbers = [];
        foreach (Match match in Number().Matches(text))
        {
            if (!wordValues.TryGetValue(match.Value, out long value)
                && !long.TryParse(match.Value, NumberStyles.AllowThousands, CultureInfo.InvariantCulture, out value))
                continue;

            int end = match.Index + match.Length;
            string before = text[Math.Max(0, match.Index - ContextLength)..match.Index];
            string after = text[end..Math.Min(text.Length, end + ContextLength)];
            bool isExcluded = MoreThan().IsMatch(before);
            bool isMinimum = isExcluded || AtLeast().IsMatch(before) || OrMore().IsMatch(after);

            // "One of them" picks a thing, and does not count the work.
            bool isPick = value == 1
                && (after.StartsWith(" of ", StringComparison.Ordinal) || before.EndsWith("중 ", StringComparison.Ordinal));
            numbers.Add(new(isExcluded ? value + 1 : value, isPick ? Noun.Other : FindNoun(before, after), isMinimum));
        }

        return numbers;
    }

    private static Noun FindNoun(string before, string after)
    {
        // "파티션 3개" counts partitions, whereas "파티션 3" and "partition 3" name one.
        Match[] candidates =
        [
            UnitAfter().Match(after),
            KoreanCounter().IsMatch(after) ? KoreanNounBefore().Match(before) : Match.Empty,
            SettingBefore().Match(before),
            NounAfter().Match(after),
        ];
        var found = Array.Find(candidates, match => match.Success);
        return Enum.GetValues<Noun>().FirstOrDefault(noun => found?.Groups[noun.ToString()].Success == true);
    }

    // Emphasis, code marks, and the numbers of a list.
    [GeneratedRegex(@"[`*]|^\s*[0-9]+[.)](?=\s)", RegexOptions.Multiline)]
    private static partial Regex Markup();

    [GeneratedRegex("""
        (?<![a-z0-9_.:/-]) ([0-9]{1,3}(,[0-9]{3}){1,4}|[0-9]{1,15}) ( (?![a-z0-9_:]|[.,-][0-9]) | (?=(ms|[smhdk]|[kmg]i?b)(?![a-z])) )
        | (?<![a-z0-9_.-]) (one|single|two|three|four|five|six|seven|eight|nine|ten|eleven|twelve|dozen|fifteen|twenty|thirty|fifty
            |hundred|thousand|million) (?![a-z0-9_])
        | (?<![가-힣]) ( 하나|둘|셋|넷 | (한|두|세|네|다섯|여섯|일곱|여덟|아홉|열|스무|백|천) (?=\ ?(개|건|줄|대|시간|달)) )
        """, Options)]
    private static partial Regex Number();

    [GeneratedRegex("""
        \A[\ -]? (?<Unit> (ms|[smhd]|[kmg]i?b|(milli)?seconds?|secs?|minutes?|mins?|hours?|days?|weeks?|months?|(kilo|mega|giga)?bytes?)
            (?![a-z.]\w|[a-z]) | 밀리초|초|분|시간|일|주|개월|달|바이트|메가|기가 )
        """, Options)]
    private static partial Regex UnitAfter();

    [GeneratedRegex(@"\A\ ?(개|건|줄|대)", Options)]
    private static partial Regex KoreanCounter();

    [GeneratedRegex("""
        ( (?<Partitions>파티션) | (?<Replicas>복제본|레플리카) | (?<Records>메시지|메세지|레코드|이벤트|데이터) | (?<Keys>(?<![가-힣])키)
            | (?<Consumers>컨슈머) | (?<Other>브로커|토픽|그룹|터미널|ISR) )
        \ ?(수|개수)?[을를이가은는도]?\ ? ((최소|적어도|각각|총|모두|더)\ )? \z
        """, Options)]
    private static partial Regex KoreanNounBefore();

    [GeneratedRegex("""
        ( (?<Replicas> replication[\ -]factor | \brf | 복제\ ?(계수|팩터|수)[을를이가은는]? | \breplicas(?=:|\ to) )
            | (?<Partitions> --partitions | partition\ count | number\ of\ partitions | partitions(?=:|\ to) | 파티션\ ?(수|개수)[을를이가은는]? ) )
            (\ (of|to|is|at\ least)|[:=])*\ ? \z
        | (?<Other> \b(partitions?|brokers?|node|task|step|terminal|offset|message|record) | 파티션|브로커|오프셋[을를이]? )\ \z
        """, Options)]
    private static partial Regex SettingBefore();

    [GeneratedRegex("""
        \A ( (\ or\ more)? (\ (?!(and|or|with|without|to|of|per|for|in|on|into|from|each|the|a|an|then)\b)[a-z-]+){0,2}? [\ -]
                ( (?<Other>in-sync|insync|brokers?|nodes?|topics?|(consumer\ )?groups?|terminals?|producers?)
                | (?<Consumers>consumers?|members?)
                | (?<Partitions>partitions?) | (?<Replicas>replicas?|copies)
                | (?<Records>messages?|records?|events?|lines?|values?|orders?|updates?|entries) | (?<Keys>keys?) ) \b
            | \ ?개(\ 이상)?의?\ ? (서로\ 다른\ )?
                ( (?<Partitions>파티션) | (?<Replicas>복제본|레플리카) | (?<Records>메시지|메세지|레코드|이벤트|데이터) | (?<Keys>키)
                | (?<Consumers>컨슈머) | (?<Other>브로커|토픽|그룹|터미널) )
            | \ ?( (?<Records>건|줄) | (?<Other>번|대|단계) ) )
        """, Options)]
    private static partial Regex NounAfter();

    [GeneratedRegex(@"more\ than\ \z", Options)]
    private static partial Regex MoreThan();

    [GeneratedRegex(@"(at\ least|minimum\ of|최소|적어도)\ ?\z", Options)]
    private static partial Regex AtLeast();

    [GeneratedRegex(@"\A((\ [a-z]+)?\ or\ more|\ ?(개|건|줄)?\ ?이상)", Options)]
    private static partial Regex OrMore();
}
