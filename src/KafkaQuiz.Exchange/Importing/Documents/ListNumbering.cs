using System.Globalization;
using System.Text.RegularExpressions;

namespace KafkaQuiz.Exchange.Importing.Documents;

/// <summary>One level of an automatic list.</summary>
/// <param name="Format">The name of its numerals in Word or Hangul.</param>
/// <param name="Pattern">Its label, in which <c>%1</c> or <c>^1</c> is the number of the first level.</param>
/// <param name="Start">Its first number.</param>
internal sealed record ListLevel(string Format, string Pattern, int Start);

/// <summary>Counts the paragraphs of one automatic list. Documents store how a list is numbered, but not its numbers.</summary>
internal sealed partial class ListNumbering
{
    private const int MaxLevels = 10;
    private const int MaxPatternLength = 50;
    private const string Latin = "ABCDEFGHIJKLMNOPQRSTUVWXYZ";

    private static readonly string[] romanOnes = ["", "I", "II", "III", "IV", "V", "VI", "VII", "VIII", "IX"];

    private readonly int?[] numbers = new int?[MaxLevels];

    public void Restart(int level) => numbers[Math.Clamp(level, 0, MaxLevels - 1)] = null;

    /// <summary>The label of the next paragraph at a level, counted from 0, with a space after it. Deeper levels start again.</summary>
    public string Next(int level, Func<int, ListLevel?> findLevel)
    {
        if (level is < 0 or >= MaxLevels || findLevel(level) is not { Pattern.Length: <= MaxPatternLength } own) return "";
        numbers[level] = numbers[level] + 1 ?? own.Start;
        Array.Clear(numbers, level + 1, MaxLevels - level - 1);
        if (own.Format == "bullet") return "• ";

        string label = Placeholder().Replace(own.Pattern, placeholder =>
        {
            int index = placeholder.Value[1] - '1';
            return findLevel(index) is { } named ? Write(index <= level ? numbers[index] ??= named.Start : named.Start, named.Format) : "";
        });

        // Without its indent, a bare number would not be recognised as a label.
        return label.Length == 0 ? "" : label.All(char.IsAsciiLetterOrDigit) ? label + ". " : label + " ";
    }

    private static string Write(int number, string format)
    {
        string digits = number.ToString(CultureInfo.InvariantCulture);
        string Pick(string numerals) => number >= 1 && number <= numerals.Length ? numerals[number - 1].ToString() : digits;
        string Roman() => number is >= 1 and < 40 ? new string('X', number / 10) + romanOnes[number % 10] : digits;
        return format switch
        {
            "none" => "",
            "decimalEnclosedCircle" or "decimalEnclosedCircleChinese" or "CIRCLED_DIGIT" => Pick("①②③④⑤⑥⑦⑧⑨⑩⑪⑫⑬⑭⑮⑯⑰⑱⑲⑳"),
            "decimalEnclosedParen" => $"({digits})",
            "upperLetter" or "LATIN_CAPITAL" => Pick(Latin),
            "lowerLetter" or "LATIN_SMALL" => Pick(Latin).ToLowerInvariant(),
            "upperRoman" or "ROMAN_CAPITAL" => Roman(),
            "lowerRoman" or "ROMAN_SMALL" => Roman().ToLowerInvariant(),
            "ganada" or "HANGUL_SYLLABLE" => Pick("가나다라마바사아자차카타파하"),
            "chosung" or "HANGUL_JAMO" => Pick("ㄱㄴㄷㄹㅁㅂㅅㅇㅈㅊㅋㅌㅍㅎ"),
            "CIRCLED_HANGUL_SYLLABLE" => Pick("㉮㉯㉰㉱㉲㉳㉴㉵㉶㉷"),
            "CIRCLED_HANGUL_JAMO" => Pick("㉠㉡㉢㉣㉤㉥㉦㉧㉨㉩"),
            "CIRCLED_LATIN_SMALL" => Pick("ⓐⓑⓒⓓⓔⓕⓖⓗⓘⓙ"),
            _ => digits,
        };
    }

    [GeneratedRegex("[%^][1-9]")]
    private static partial Regex Placeholder();
}
