using System.Text.RegularExpressions;

namespace KafkaQuiz.Assessment.Numbers;

/// <summary>
/// Which units may follow a number. What the question names counts first, as written, then in any case where only one of its units
/// fits (<c>gb</c> for GB; Gb and GB both named: neither). Beside these, the common Korean and English words for the question's own
/// unit are understood, and units of time convert among each other; bytes do not, because 1 GB is 1000 or 1024 MB.
/// </summary>
internal static partial class UnitSpellings
{
    private static readonly string[][] sameUnit =
    [
        ["ms", "msec", "millisecond", "milliseconds", "millis", "밀리초", "밀리세컨드"],
        ["s", "sec", "secs", "second", "seconds", "초"],
        ["min", "mins", "minute", "minutes", "분"],
        ["h", "hr", "hrs", "hour", "hours", "시간"],
        ["d", "day", "days", "일"],
        ["week", "weeks", "주", "주일"],
        ["B", "byte", "bytes", "바이트"],
        ["KB", "kilobyte", "kilobytes", "킬로바이트", "킬로"],
        ["MB", "megabyte", "megabytes", "메가바이트", "메가"],
        ["GB", "gigabyte", "gigabytes", "gigs", "기가바이트", "기가"],
        ["TB", "terabyte", "terabytes", "테라바이트", "테라"],
        ["개", "건", "ea", "record", "records", "message", "messages", "레코드", "메시지"],
        ["개", "partition", "partitions", "파티션"],
        ["대", "개", "broker", "brokers", "브로커"],
        ["명", "개", "consumer", "consumers", "컨슈머"],
        ["번", "회", "time", "times"],
        ["%", "percent", "per cent", "percentage", "퍼센트", "프로"],
        ["USD", "$", "dollar", "dollars", "달러", "불"],
        ["원", "KRW", "₩", "won"],
    ];

    private static readonly string[] perSecond = ["/s", "/sec", "/second", "/초", "per second", "per sec", "a second"];

    // Like the Korean counters below, for a question that asks how many there are.
    private static readonly string[] countedNouns = ["broker", "partition", "record", "message", "consumer", "replica", "node"];

    // Korean counts with a word after the number; it says nothing that the question did not.
    private static readonly string[] counters = ["개", "건", "대", "명", "번", "회"];

    private static readonly Dictionary<string, decimal> milliseconds = new(StringComparer.OrdinalIgnoreCase)
    {
        ["ms"] = 1,
        ["s"] = 1_000,
        ["min"] = 60_000,
        ["h"] = 3_600_000,
        ["d"] = 86_400_000,
        ["week"] = 604_800_000,
    };

    /// <summary>
    /// What a number in the unit <paramref name="typed"/> is multiplied with, then divided by, to be in the answer's unit (two numbers, so that
    /// hours become days exactly); null where the unit may not stand here.
    /// </summary>
    public static (decimal Times, decimal Over)? Factor(string typed, string? unit, IReadOnlyDictionary<string, decimal>? units)
    {
        if (typed.Length == 0) return (1, 1);
        if (unit is null && counters.Contains(typed)) return (1, 1);
        if (unit is null && countedNouns.Contains(typed.TrimEnd('s'), StringComparer.OrdinalIgnoreCase)) return (1, 1);
        if (units is not null && units.TryGetValue(typed, out decimal named)) return (named, 1);
        if (typed == unit) return (1, 1);
        decimal[] inAnyCase = [.. (units ?? new Dictionary<string, decimal>())
            .Where(known => string.Equals(known.Key, typed, StringComparison.OrdinalIgnoreCase) && !MixesBitsAndBytes(typed, known.Key))
            .Select(known => known.Value).Distinct()];
        if (inAnyCase.Length > 0) return inAnyCase.Length == 1 ? (inAnyCase[0], 1) : null;
        if (unit is null || MixesBitsAndBytes(typed, unit)) return null;
        if (typed.Equals(unit, StringComparison.OrdinalIgnoreCase)) return (1, 1);
        if (units?.Keys.FirstOrDefault(known => IsSameMeasure(typed, known)) is { } synonym) return (units[synonym], 1);

        // The question has said "per second" already, so 876 MB is as good as 876 MB per second.
        if (WithoutPerSecond(unit) is { } amount) return Factor(WithoutPerSecond(typed) ?? typed, amount, null);
        if (sameUnit.Any(words => words.Contains(typed, StringComparer.OrdinalIgnoreCase) && words.Contains(unit, StringComparer.OrdinalIgnoreCase))) return (1, 1);
        return Time(typed) is { } from && Time(unit) is { } to ? (from, to) : null;
    }

    /// <summary>The same for a unit after an English word for a power of ten: <c>2.5 million records</c>, <c>25k</c>.</summary>
    public static (decimal Times, decimal Over)? ScaledFactor(string typed, string? unit, IReadOnlyDictionary<string, decimal>? units)
    {
        string[] words = [.. typed.Split(' ', 2), ""];

        // Where bytes are asked for, 16k may be 16 KB.
        decimal? scale = words[0] is "k" or "K" && unit is null ? 1000 : EnglishNumerals.GetScale(words[0]);
        return scale is not null && Factor(words[1], unit, units) is var (times, over) ? (times * scale.Value, over) : null;
    }

    /// <summary>The unit of time, size, money or share with which a word begins: 분 in 분이, but not in 분산. Null if there is none.</summary>
    public static string? FindMeasure(string word) => Measure().Match(word) is { Success: true } measure ? measure.Value : null;

    public static bool StartsWithMeasure(string word) => Measure().IsMatch(word);

    /// <summary>One spelling for all words for a unit.</summary>
    public static string GetSymbol(string unit) =>
        Array.Find(sameUnit, words => words.Contains(unit, StringComparer.OrdinalIgnoreCase))?[0] ?? unit;

    private static bool IsSameMeasure(string typed, string known) =>
        StartsWithMeasure(known) && !Bits().IsMatch(known) && !Bits().IsMatch(typed) && GetSymbol(typed) == GetSymbol(known);

    // Only the case tells Mb from MB. All in lower case, mb may be either, but mbps is always bits.
    private static bool MixesBitsAndBytes(string typed, string known) =>
        Bits().IsMatch(typed) ? !Bits().IsMatch(known) : Bits().IsMatch(known) && Bytes().IsMatch(typed);

    private static string? WithoutPerSecond(string unit) =>
        perSecond.FirstOrDefault(suffix => unit.EndsWith(suffix, StringComparison.OrdinalIgnoreCase)) is { } found
            ? unit[..^found.Length].TrimEnd()
            : unit.EndsWith("Bps", StringComparison.Ordinal) ? unit[..^2] : null;

    private static decimal? Time(string unit)
    {
        string? common = sameUnit.Take(milliseconds.Count).FirstOrDefault(words => words.Contains(unit, StringComparer.OrdinalIgnoreCase))?[0];
        return common is null ? null : milliseconds[common];
    }

    [GeneratedRegex(@"\A([KMGT]i?b\b|[KMGTkmgt]?bps)|(?i:bits?\b)|비트")]
    private static partial Regex Bits();

    [GeneratedRegex(@"\A[KMGTk]?i?B(\b|ps)|(?i:byte)|바이트")]
    private static partial Regex Bytes();

    [GeneratedRegex("""
        \A( ( [kmgt]i?b(ps|its?)? | (kilo|mega|giga|tera)?(byte|bit)s? | [mnu]?s | [hd] | % | percent(age)? | usd | krw | won | [kc]?m | k?g
            | (m?sec|(milli|micro|nano)?second|min|minute|hr|hour|day|week|month|year|dollar|cent|euro)s? ) (/s)? \z
          | ( (킬로|메가|기가|테라)?(바이트|비트) | 킬로|메가|기가|테라 | (밀리|마이크로|나노)?초 | 분|시간|일|주일?|개월|달러|달|년|원|퍼센트 )
            (?=\z|[은는이가을를의에로으인입일간씩치만]|마다|동안|까지|부터|짜리) )
        """, RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture)]
    private static partial Regex Measure();
}
