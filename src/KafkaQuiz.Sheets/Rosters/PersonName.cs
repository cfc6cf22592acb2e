using System.Text.RegularExpressions;

namespace KafkaQuiz.Sheets.Rosters;

/// <summary>Names as rosters write them.</summary>
internal static partial class PersonName
{
    // At least four digits, with letters or hyphens; no telephone number.
    private const string Number = @"(?<number>(?!0[0-9]{1,2}-[0-9]{3,4}-[0-9]{4})(?=([A-Za-z-]*[0-9]){4})[A-Za-z]{0,4}[0-9][A-Za-z0-9-]{2,18})";

    /// <summary>Korean lists spread names to one width: 홍 길 동. They are put together again.</summary>
    public static string? Joined(string? name) => name is not null && Spread().IsMatch(name) ? name.Replace(" ", "", StringComparison.Ordinal) : name;

    /// <summary>A whole name from its parts, where the column of given names may already hold it.</summary>
    public static string? Of(string? family, string? given)
    {
        if (family is null || given is null) return family ?? given;
        // 김 and 김하나 repeat the family name; 서 and 서연 do not, because a given name has two syllables as a rule.
        bool isWholeName = FullName.IsEastAsian(family)
            && given.StartsWith(family, StringComparison.Ordinal) && given.Length >= family.Length + 2;
        return isWholeName ? given : FullName.Join(family, given);
    }

    /// <summary>Whether a name has the family name already: "Ada Kim", "Kim, Ada", and 김하나 beside its romanised "Kim".</summary>
    public static bool Includes(string name, string family)
    {
        if (FullName.IsEastAsian(name)) return name.Length > 2 && family.All(char.IsAscii);
        return name.Length > family.Length && $" {name.Replace(',', ' ')} ".Contains($" {family} ", StringComparison.OrdinalIgnoreCase);
    }

    /// <summary>Whether a name is one word that lacks the given name beside it, in the same script.</summary>
    public static bool MayBeFamilyName(string name, string given) =>
        given.Length > 0 && !name.Contains(' ', StringComparison.Ordinal) && !name.Contains(given, StringComparison.OrdinalIgnoreCase)
        && FullName.IsEastAsian(name) == FullName.IsEastAsian(given);

    /// <summary>Takes apart a name and a student number in one cell.</summary>
    /// <param name="text">The cell.</param>
    /// <param name="isBoth">Whether the column's title says that both stand there. Then they need no brackets.</param>
    public static bool TrySplit(string text, bool isBoth, out string name, out string number)
    {
        var match = InBrackets().Match(text);
        if (!match.Success) match = BeforeBrackets().Match(text);
        if (!match.Success && isBoth) match = NumberFirst().Match(text);
        if (!match.Success && isBoth) match = NumberLast().Match(text);
        (name, number) = (match.Groups["name"].Value.Trim(), match.Groups["number"].Value);
        return match.Success;
    }

    [GeneratedRegex("^[가-힣]( [가-힣]){1,4}$")]
    private static partial Regex Spread();

    [GeneratedRegex(@"^(?<name>[^()\[\]]+)[(\[] ?" + Number + @" ?[)\]]$")]
    private static partial Regex InBrackets();

    [GeneratedRegex("^" + Number + @" ?[(\[](?<name>[^()\[\]]+)[)\]]$")]
    private static partial Regex BeforeBrackets();

    [GeneratedRegex("^" + Number + @"[ /_,:·|-]+(?<name>[^0-9 ][^0-9]*)$")]
    private static partial Regex NumberFirst();

    [GeneratedRegex(@"^(?<name>[^0-9/_,:·|]+)[ /_,:·|-]+" + Number + "$")]
    private static partial Regex NumberLast();
}
