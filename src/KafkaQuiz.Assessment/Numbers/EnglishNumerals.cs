using System.Globalization;
using System.Text.RegularExpressions;

namespace KafkaQuiz.Assessment.Numbers;

/// <summary>English numbers below a million, in words: <c>twenty-four</c>, <c>a hundred and ten</c>, <c>twice</c>.</summary>
internal static partial class EnglishNumerals
{
    private const string Ones = "one|two|three|four|five|six|seven|eight|nine";
    private const string Teens = "ten|eleven|twelve|thirteen|fourteen|fifteen|sixteen|seventeen|eighteen|nineteen";
    private const string Tens = "twenty|thirty|forty|fifty|sixty|seventy|eighty|ninety";
    private const string BelowHundred = $@"(({Tens})([ -]({Ones}))?|{Teens}|{Ones})\b";
    private const string BelowThousand = $"((a|{BelowHundred}) hundred( (and )?{BelowHundred})?|{BelowHundred})";

    private static readonly string[] belowTwenty = $"zero|{Ones}|{Teens}".Split('|');
    private static readonly string[] tens = Tens.Split('|');

    /// <summary>The text with its leading number in digits; null if it begins with none.</summary>
    public static string? ToDigits(string text)
    {
        if (Number().Match(text) is not { Success: true } number) return null;
        int thousands = 0, rest = 0;
        foreach (string word in number.Value.ToLowerInvariant().Split(' ', '-'))
        {
            if (word == "thousand") (thousands, rest) = (rest, 0);
            else if (word == "hundred") rest *= 100;
            else rest += GetValue(word);
        }

        return ((thousands * 1000) + rest).ToString(CultureInfo.InvariantCulture) + text[number.Length..];
    }

    public static decimal? GetScale(string word) => word.ToLowerInvariant() switch
    {
        "hundred" => 100,
        "thousand" => 1_000,
        "million" => 1_000_000,
        "billion" => 1_000_000_000,
        _ => null,
    };

    private static int GetValue(string word) => word switch
    {
        "and" => 0,
        "a" or "once" => 1,
        "twice" => 2,
        _ => tens.Contains(word) ? (Array.IndexOf(tens, word) + 2) * 10 : Array.IndexOf(belowTwenty, word),
    };

    [GeneratedRegex(
        $@"\A(zero|once|twice|(a|{BelowThousand}) thousand( (and )?{BelowThousand})?|{BelowThousand})\b",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture)]
    private static partial Regex Number();
}
