using System.Text.RegularExpressions;
using KafkaQuiz.Assessment.Texts;

namespace KafkaQuiz.Assessment.Numbers;

/// <summary>Finds the units and quantities in the text of a question.</summary>
internal static partial class QuestionUnits
{
    private const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.IgnorePatternWhitespace;
    private const string Unit = "(?<unit>[a-z]+(/s)?|[가-힣]+|%)";

    private static readonly (string Words, string Amount, string Unit)[] durations =
    [
        ("하루", "1", "d"), ("이틀", "2", "d"), ("사흘", "3", "d"), ("나흘", "4", "d"), ("열흘", "10", "d"), ("보름", "15", "d"),
        ("일주일", "1", "week"), ("a week", "1", "week"), ("a day", "1", "d"), ("an hour", "1", "h"), ("a minute", "1", "min"),
    ];

    /// <summary>The unit of a question that declares none: 달러 in "몇 달러", the unit after a blank, or that of a setting.</summary>
    public static string? FindAsked(QuestionContext context)
    {
        string request = context.Request.Replace("며칠", "몇 일", StringComparison.Ordinal);
        if (context.IsBlank)
            return GetMeasures(AtBlank().Matches(request)).MaxBy(unit => unit.Contains('/', StringComparison.Ordinal));
        if (HowMany().Matches(request) is { Count: > 0 } counted) return GetMeasures(counted).FirstOrDefault();
        if (GetMeasures(InUnit().Matches(request)).FirstOrDefault() is { } named) return named;
        if (SettingName().Matches(request.Split('\n')[0]) is [.., var setting]) return GetMeasures([setting]).FirstOrDefault();

        var given = FindQuantities(context.Text).Select(quantity => UnitSpellings.GetSymbol(quantity.Unit)).Where(unit => unit.Length > 0);
        return AsksForAmount().IsMatch(request) && given.Distinct().ToList() is [var only] ? only : null;
    }

    /// <summary>Every number of a text, with its unit or an empty one. <c>retention.ms=5000</c> is 5000 ms.</summary>
    public static IEnumerable<(string Amount, string Unit)> FindQuantities(string text, IEnumerable<string>? ownUnits = null)
    {
        foreach (Match quantity in Quantity().Matches(text))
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
    public static Dictionary<string, decimal> FindStated(QuestionContext context, string? asked)
    {
        var factors = new Dictionary<string, decimal>();
        if (asked is null) return factors;
        foreach (Match equation in Equation().Matches(context.Text))
        {
            if (FindQuantities(equation.Value).ToList() is not [(_, { Length: > 0 } larger), (var amount, { Length: > 0 } smaller)])
                continue;
            if (NumberReader.Read(amount).Value is not (> 0 and var factor)) continue;
            if (UnitSpellings.GetSymbol(larger) == UnitSpellings.GetSymbol(asked)) factors[smaller] = 1 / factor;
            if (UnitSpellings.GetSymbol(smaller) == UnitSpellings.GetSymbol(asked)) factors[larger] = factor;
        }

        return factors;
    }

    /// <summary>"이틀" as "2 d"; any other text as it is.</summary>
    public static string ExpandDuration(string text) =>
        Array.Find(durations, duration => duration.Words == text) is { Words: not null } found ? $"{found.Amount} {found.Unit}" : text;

    private static IEnumerable<string> GetMeasures(IEnumerable<Match> matches) =>
        matches.Select(match => UnitSpellings.FindMeasure(match.Groups["unit"].Value)).OfType<string>();

    [GeneratedRegex($@"\b1[ ]?{Unit}[ ]?=[ ]?[0-9,]+[천만억]?[ ]?{Unit}", Options)]
    private static partial Regex Equation();

    [GeneratedRegex($@"□[ ]?{Unit} | \.(?<unit>[a-z]+)(=|[은는][ ]|[ ]is[ ])□", Options)]
    private static partial Regex AtBlank();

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
    private static partial Regex Quantity();
}
