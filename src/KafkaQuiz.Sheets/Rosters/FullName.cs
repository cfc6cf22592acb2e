using System.Text.RegularExpressions;

namespace KafkaQuiz.Sheets.Rosters;

/// <summary>Joins a family name and a given name in the order that their script uses.</summary>
public static partial class FullName
{
    /// <summary>김하나 and 山田太郎, but Amy Lee. If one part is missing, the other is the name.</summary>
    public static string? Join(string? family, string? given)
    {
        if (family is null || given is null) return family ?? given;
        return IsEastAsian(family) && IsEastAsian(given) ? family + given : $"{given} {family}";
    }

    internal static bool IsEastAsian(string text) => EastAsianLetters().IsMatch(text);

    // Hangul, kana, the marks 々 and 〆, and Han characters, including those beyond the basic plane such as 𠮷.
    [GeneratedRegex(@"^(?:[가-힣\u3005\u3006\u3040-\u30FF\u3400-\u9FFF\uF900-\uFAFF]|[\uD840-\uD8BF][\uDC00-\uDFFF])+\z")]
    private static partial Regex EastAsianLetters();
}
