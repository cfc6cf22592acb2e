using System.Text.RegularExpressions;

namespace KafkaQuiz.Content.Quantities;

/// <summary>A unit taken apart: <c>Gbps</c>, <c>Gbit/s</c> and <c>Gbit per second</c> are all <c>Gbit</c> per <c>s</c>.</summary>
/// <param name="Amount">The text before the period; empty in <c>/s</c>.</param>
/// <param name="Period">The symbol of a unit of time, or null if this is no rate.</param>
internal readonly partial record struct Rate(string Amount, string? Period)
{
    private const string Second = "s";
    private const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture;

    /// <summary>Abbreviations for a number of things per second.</summary>
    public static IReadOnlyDictionary<string, string> Abbreviations { get; } = new Dictionary<string, string>(
        StringComparer.OrdinalIgnoreCase)
    {
        ["pps"] = "packet",
        ["IOPS"] = "operation",
        ["rps"] = "request",
        ["qps"] = "request",
        ["eps"] = "record",
    };

    public static Rate Parse(string unit)
    {
        if (Abbreviations.TryGetValue(unit, out string? thing))
            return new(thing, Second);
        if (DataPerSecond().Match(unit) is { Success: true } data)
            return new(data.Groups["prefix"].Value + (data.Groups["b"].Value == "B" ? "B" : "bit"), Second);
        return WithPeriod().Match(unit) is { Success: true } rate && UnitTables.Time.Find(rate.Groups["period"].Value) is { } period
            ? new(rate.Groups["amount"].Value, period.Symbol)
            : new(unit, null);
    }

    [GeneratedRegex(@"\A(?<prefix>([kmgt]i?)?)(?<b>b)ps\z", Options)]
    private static partial Regex DataPerSecond();

    [GeneratedRegex(@"\A(?<amount>.*?) ?(/ ?|\b(per|an?|each|every) )(?<period>\p{L}+)\z", Options)]
    private static partial Regex WithPeriod();
}
