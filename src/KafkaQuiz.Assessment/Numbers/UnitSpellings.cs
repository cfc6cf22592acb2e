using System.Text.RegularExpressions;
using KafkaQuiz.Content.Quantities;

namespace KafkaQuiz.Assessment.Numbers;

/// <summary>
/// Which units may follow a number. What the question names counts first, as written, then in any case where only one of its units
/// fits (<c>gb</c> for GB; Gb and GB both named: neither). Other spellings and conversions come from <see cref="UnitTables"/>.
/// </summary>
internal static partial class UnitSpellings
{
    // Like the Korean counters below, for a question that asks how many there are.
    private static readonly string[] countedNouns = ["broker", "partition", "record", "message", "consumer", "replica", "node"];

    // Korean counts with a word after the number; it says nothing that the question did not.
    private static readonly string[] counters = ["개", "건", "대", "명", "번", "회"];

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
        if (unit is null) return null;
        if (typed.Equals(unit, StringComparison.OrdinalIgnoreCase) && !MixesBitsAndBytes(typed, unit)) return (1, 1);

        // The question has said "per second" already, so 876 MB is as good as 876 MB per second.
        var (given, asked) = (Rate.Parse(typed), Rate.Parse(unit));
        if ((given.Period ?? asked.Period) == asked.Period && (given.Amount.Length == 0 || IsSpelling(given.Amount, asked.Amount)))
            return (1, 1);
        return FindNamedFactor(given, asked.Period, units) is { } factor ? (factor, 1) : Convert(given, asked);
    }

    /// <summary>The same for a unit after an English word for a power of ten: <c>2.5 million records</c>, <c>25k</c>.</summary>
    public static (decimal Times, decimal Over)? ScaledFactor(string typed, string? unit, IReadOnlyDictionary<string, decimal>? units)
    {
        string[] words = [.. typed.Split(' ', 2), ""];

        // Where bytes are asked for, 16k may be 16 KB.
        decimal? scale = words[0] is "k" or "K" && (unit is null || HasNoPrefixes(unit)) ? 1000 : EnglishNumerals.GetScale(words[0]);
        return scale is not null && Factor(words[1], unit, units) is var (times, over) ? (times * scale.Value, over) : null;
    }

    /// <summary>The unit of time, size, money or share with which a word begins: 분 in 분이, but not in 분산. Null if there is none.</summary>
    public static string? FindMeasure(string word) => Measure().Match(word) is { Success: true } measure ? measure.Value : null;

    public static bool StartsWithMeasure(string word) => Measure().IsMatch(word);

    /// <summary>Whether a word is a unit or begins with one, and so can be no remark.</summary>
    public static bool NamesMeasure(string word) =>
        StartsWithMeasure(word) || UnitTables.Measures.Find(Rate.Parse(word).Amount) is not null;

    /// <summary>One spelling for all words for a unit.</summary>
    public static string GetSymbol(string unit) => UnitTables.Measures.Find(unit)?.Symbol ?? unit;

    private static bool IsSpelling(string typed, string known) => !MixesBitsAndBytes(typed, known)
        && (typed.Equals(known, StringComparison.OrdinalIgnoreCase)
            || FindDefinitions(known).Any(unit => unit.IsSpelled(typed) || unit.IsShortForm(typed)));

    // 개 counts many kinds of things, while a measure is one unit.
    private static IEnumerable<UnitDefinition> FindDefinitions(string unit) =>
        UnitTables.Measures.Find(unit) is { } measure ? [measure] : UnitTables.Things.Where(thing => thing.IsNamedBy(unit));

    /// <summary>The factor of another spelling of one of the question's own units. A bare prefix such as M does not choose one.</summary>
    private static decimal? FindNamedFactor(Rate given, string? askedPeriod, IReadOnlyDictionary<string, decimal>? units)
    {
        if (units is null || given.Amount is [< '가'] and not ("B" or "s" or "h" or "d")) return null;
        var factors =
            from named in units
            let known = Rate.Parse(named.Key)
            let period = known.Period ?? askedPeriod
            where (given.Period ?? askedPeriod) == period && UnitTables.Measures.Find(known.Amount) is not null
            where IsSpelling(given.Amount, known.Amount)
            select named.Value;
        return factors.Distinct().ToList() is [var factor] ? factor : null;
    }

    private static (decimal Times, decimal Over)? Convert(Rate given, Rate asked)
    {
        if ((given.Period ?? asked.Period) != asked.Period) return null;
        var (source, target) = (UnitTables.Measures.Find(given.Amount), UnitTables.Measures.Find(asked.Amount));
        if (source?.Scale is null || target is null) return null;
        return source.Scale == target.Scale && source.IsSpelled(given.Amount) ? (source.Size, target.Size) : null;
    }

    private static bool HasNoPrefixes(string unit) =>
        UnitTables.All.Find(Rate.Parse(unit).Amount) is { } definition && !UnitTables.DataSize.Contains(definition);

    // Only the case tells Mb from MB. All in lower case, mb may be either, but mbps is always bits.
    private static bool MixesBitsAndBytes(string typed, string known) =>
        Bits().IsMatch(typed) ? !Bits().IsMatch(known) : Bits().IsMatch(known) && Bytes().IsMatch(typed);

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
