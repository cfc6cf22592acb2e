using System.Numerics;
using System.Text.RegularExpressions;
using KafkaQuiz.Assessment.Texts;
using KafkaQuiz.Content.Quantities;

namespace KafkaQuiz.Assessment.Numbers;

/// <summary>Finds the units and quantities in the text of a question.</summary>
internal static partial class QuestionUnits
{
    private const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.IgnorePatternWhitespace;
    private const string Unit = "(?<unit>[a-z]+(/s)?|[가-힣]+|%)";

    private static readonly string[] byteUnits = ["B", "KB", "MB", "GB", "TB", "PB"];

    private static readonly (string Words, string Amount, string Unit)[] durations =
    [
        ("하루", "1", "d"), ("이틀", "2", "d"), ("사흘", "3", "d"), ("나흘", "4", "d"), ("열흘", "10", "d"), ("보름", "15", "d"),
        ("일주일", "1", "week"), ("a week", "1", "week"), ("a day", "1", "d"), ("an hour", "1", "h"), ("a minute", "1", "min"),
    ];

    /// <summary>The unit of a question that declares none: 달러 in "몇 달러", the unit after a blank, or that of a setting.</summary>
    public static string? FindAsked(QuestionContext context)
    {
        string request = SpellOutDays(context.Request);
        if (context.IsBlank) return FindForBlank(request, SpellOutDays(context.Instruction));
        if (HowMany().Matches(request) is { Count: > 0 } counted) return GetMeasures(counted).FirstOrDefault();
        if (GetMeasures(InUnit().Matches(request)).FirstOrDefault() is { } named) return named;
        if (SettingName().Matches(request.Split('\n')[0]) is [.., var setting]) return GetMeasures([setting]).FirstOrDefault();

        var given = FindQuantities(context.Text).Select(quantity => UnitSpellings.GetSymbol(quantity.Unit)).Where(unit => unit.Length > 0);
        return AsksForAmount().IsMatch(request) && given.Distinct().ToList() is [var only] ? only : null;
    }

    /// <summary>Every number of a text, with its unit or an empty one. <c>retention.ms=5000</c> is 5000 ms.</summary>
    public static IEnumerable<(string Amount, string Unit)> FindQuantities(string text, IEnumerable<string>? ownUnits = null)
    {
        foreach (Match quantity in AmountAndUnit().Matches(text))
        {
            string word = quantity.Groups["unit"].Value;
            string? unit = UnitSpellings.FindMeasure(word)
                ?? ownUnits?.Where(own => word.StartsWith(own, StringComparison.Ordinal)).MaxBy(own => own.Length);
            yield return (quantity.Groups["amount"].Value, unit ?? "");
        }

        foreach (var (_, amount, unit) in durations.Where(duration => text.Contains(duration.Words, StringComparison.OrdinalIgnoreCase)))
            yield return (amount, unit);
    }

    /// <summary>The units whose factor to the asked one the question states, as in "1 KB = 1,024바이트".</summary>
    /// <remarks>One such equation also says whether the question counts the other byte units in steps of 1000 or of 1024.</remarks>
    public static Dictionary<string, decimal> FindStated(QuestionContext context, string? asked)
    {
        var factors = new Dictionary<string, decimal>();
        if (asked is null) return factors;
        var byteSteps = new HashSet<int?>();
        foreach (Match equation in Equation().Matches(context.Text))
        {
            if (FindQuantities(equation.Value).ToList() is not [(_, { Length: > 0 } larger), (var amount, { Length: > 0 } smaller)])
                continue;
            if (NumberReader.Read(amount).Value is not (> 0 and var factor)) continue;
            if (UnitSpellings.GetSymbol(larger) == UnitSpellings.GetSymbol(asked)) factors[smaller] = 1 / factor;
            if (UnitSpellings.GetSymbol(smaller) == UnitSpellings.GetSymbol(asked)) factors[larger] = factor;
            if (GetByteRank(larger) - GetByteRank(smaller) is > 0 and var ranks)
                byteSteps.Add(factor == Power(1000, ranks) ? 1000 : factor == Power(1024, ranks) ? 1024 : null);
        }

        if (byteSteps.ToList() is [{ } step] && GetByteRank(Rate.Parse(asked).Amount) is { } askedRank)
        {
            var stated = factors.Keys.Select(UnitSpellings.GetSymbol).ToHashSet();
            foreach (var (rank, unit) in byteUnits.Index().Where(unit => !stated.Contains(unit.Item)))
                factors[unit] = Power(step, rank - askedRank);
        }

        return factors;
    }

    /// <summary>"이틀" as "2 d"; any other text as it is.</summary>
    public static string ExpandDuration(string text) =>
        Array.Find(durations, duration => duration.Words == text) is { Words: not null } found ? $"{found.Amount} {found.Unit}" : text;

    /// <summary>The unit beside the blank, else the one in the label before it, else the one that the instruction asks for.</summary>
    private static string? FindForBlank(string sentences, string instruction)
    {
        string? beside = GetMeasures(AtBlank().Matches(sentences)).MaxBy(unit => unit.Contains('/', StringComparison.Ordinal));
        if (beside is not null || CountAtBlank().IsMatch(sentences)) return beside;
        if (FindMostNamed(InLabel().Matches(sentences)) is { } inLabel) return inLabel;
        if (CountInLabel().IsMatch(sentences)) return null;

        // The instruction may ask for a setting in another unit, as in "segment.ms, in hours", but never for a size in hours.
        string? asked = FindMostNamed(HowMany().Matches(instruction).Concat(InUnit().Matches(instruction)));
        string? ofSetting = FindMostNamed(SettingInLabel().Matches(sentences));
        if (asked is null || ofSetting is null) return asked ?? ofSetting;
        return GetByteRank(asked).HasValue == GetByteRank(ofSetting).HasValue ? asked : ofSetting;
    }

    /// <summary>Both languages name the unit that is asked for, while only Korean says 몇 주 for "a few weeks". Null for a tie.</summary>
    private static string? FindMostNamed(IEnumerable<Match> matches)
    {
        var units = GetMeasures(matches).GroupBy(UnitSpellings.GetSymbol).OrderByDescending(spellings => spellings.Count()).ToList();
        bool isTie = units.Count > 1 && units[0].Count() == units[1].Count();
        return isTie ? null : units.FirstOrDefault()?.First();
    }

    private static string SpellOutDays(string text) => text.Replace("며칠", "몇 일", StringComparison.Ordinal);

    private static int? GetByteRank(string unit) =>
        Array.IndexOf(byteUnits, UnitSpellings.GetSymbol(unit)) is >= 0 and var rank ? rank : null;

    private static decimal Power(int step, int exponent)
    {
        decimal power = (decimal)BigInteger.Pow(step, Math.Abs(exponent));
        return exponent < 0 ? 1 / power : power;
    }

    private static IEnumerable<string> GetMeasures(IEnumerable<Match> matches) =>
        matches.Select(match => UnitSpellings.FindMeasure(match.Groups["unit"].Value)).OfType<string>();

    [GeneratedRegex($@"\b1[ ]?{Unit}[ ]?=[ ]?[0-9,]+[천만억]?[ ]?{Unit}", Options)]
    private static partial Regex Equation();

    [GeneratedRegex($@"□[ ]?{Unit} | \.(?<unit>[a-z]+)(=|[은는][ ]|[ ]is[ ])□", Options)]
    private static partial Regex AtBlank();

    [GeneratedRegex("□[ ]?[개건대명번회]", Options)]
    private static partial Regex CountAtBlank();

    [GeneratedRegex(@"([ ]수|개수|번호|\bid):[ ]?□", Options)]
    private static partial Regex CountInLabel();

    // "크기(MB): □", "Size in MB: □", "Days until it is full: □", "바이트 위치: □"
    [GeneratedRegex($@"(\({Unit}\) | \bin[ ]{Unit} | (?<unit>바이트)[ ](위치|수) | ^(-[ ])?(?<unit>days|hours|minutes|seconds)[ ].*):[ ]?□",
        Options | RegexOptions.Multiline)]
    private static partial Regex InLabel();

    [GeneratedRegex(@"[a-z]\.(?<unit>[a-z]+)(\)|의[ ]값)?:[ ]?□", Options)]
    private static partial Regex SettingInLabel();

    [GeneratedRegex($@"(몇[ ]?|\bhow[ ]many[ ]){Unit}", Options)]
    private static partial Regex HowMany();

    [GeneratedRegex($@"(\b(in|into|to|what)[ ]|단위[:는][ ]?){Unit} | \b{Unit}([ ]단위|(?<=로)\b|로\b) | \({Unit}\)", Options)]
    private static partial Regex InUnit();

    [GeneratedRegex(@"\b[a-z]+(\.(?<unit>[a-z]+))+", Options)]
    private static partial Regex SettingName();

    [GeneratedRegex(@"시간|기간|지연|크기|용량|비용|요금|비율|how[ ](long|much|large)|\b(time|latency|size|cost)\b", Options)]
    private static partial Regex AsksForAmount();

    [GeneratedRegex($$"""
        \.(?<unit>[a-z]+)=(?<amount>[0-9]+)
        | (?<amount>[0-9]+(,[0-9]{3})*(\.[0-9]+)?[천만억]?) ([ -]?{{Unit}})?
        | \b(?<amount>one|two|three|four|five|six|seven|eight|nine|ten|twelve|한|두|세|네|다섯|여섯) [ -]{{Unit}}
        """, Options)]
    private static partial Regex AmountAndUnit();
}
