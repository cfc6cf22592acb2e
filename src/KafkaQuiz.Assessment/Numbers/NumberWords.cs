using System.Globalization;
using System.Text.RegularExpressions;

namespace KafkaQuiz.Assessment.Numbers;

/// <summary>
/// Numbers written out at the beginning of an answer: <c>세 개</c>, <c>스물한 대</c>, <c>셋</c>, <c>삼백이십</c>, <c>만 오천</c>, <c>three brokers</c>. The forms that only stand
/// before a noun (<c>세</c>, <c>네</c>) are numbers only there: <c>네</c> alone is a yes.
/// </summary>
internal static partial class NumberWords
{
    private const string SinoDigits = "영일이삼사오육칠팔구";

    private static readonly string[] tens = ["열", "스물", "서른", "마흔", "쉰", "예순", "일흔", "여든", "아흔"];

    private static readonly string[] ones = ["하나", "둘", "셋", "넷", "다섯", "여섯", "일곱", "여덟", "아홉"];

    /// <summary>Before a noun some of them are shorter.</summary>
    private static readonly Dictionary<string, string> beforeNoun = new()
    {
        ["스무"] = "스물",
        ["한"] = "하나",
        ["두"] = "둘",
        ["세"] = "셋",
        ["석"] = "셋",
        ["네"] = "넷",
        ["넉"] = "넷",
    };

    /// <summary>The same text with that number in digits; as it is where there is none.</summary>
    public static string ToDigits(string text)
    {
        if (Native().Match(text) is { Success: true, Length: > 0 } native) return Replace(text, native, NativeValue(native));
        if (Sino().Match(text) is { Success: true, Length: > 0 } sino && SinoValue(sino.Value) is { } value) return Replace(text, sino, value);
        if (EnglishNumerals.ToDigits(text) is { } english) return english;
        // 3만 오천: a digit in words before its power.
        return DigitBeforePower().Replace(text, digit => Digit(digit.Value[0]));
    }

    public static bool IsNumber(string word) =>
        beforeNoun.ContainsKey(word) || EnglishNumerals.GetScale(word) is not null || ToDigits(word) != word;

    private static string Replace(string text, Match number, decimal value) =>
        value.ToString(CultureInfo.InvariantCulture) + text[(number.Index + number.Length)..];

    private static decimal NativeValue(Match number) => (10 * Place(tens, number.Groups["ten"].Value)) + Place(ones, number.Groups["one"].Value);

    private static int Place(string[] words, string word) => Array.IndexOf(words, beforeNoun.GetValueOrDefault(word, word)) + 1;

    private static decimal? SinoValue(string text)
    {
        string digits = string.Concat(text.Select(letter => SinoDigits.Contains(letter, StringComparison.Ordinal) ? Digit(letter) : letter.ToString()));
        // 만 is ten thousand without a word for one.
        return KoreanNumerals.Value(digits[0] is '만' or '억' or '조' ? "1" + digits : digits);
    }

    private static string Digit(char word) => SinoDigits.IndexOf(word, StringComparison.Ordinal).ToString(CultureInfo.InvariantCulture);

    [GeneratedRegex(
        """
        ^(?:(?<ten>열|스물|서른|마흔|쉰|예순|일흔|여든|아흔)?(?<one>하나|둘|셋|넷|다섯|여섯|일곱|여덟|아홉)?(?=$|\s*[개건대명번회시])
           |(?<ten>열|스물|서른|마흔|쉰|예순|일흔|여든|아흔)?(?<one>한|두|세|석|네|넉|다섯|여섯|일곱|여덟|아홉)(?=\s+\S|[개건대명번회시])
           |(?<ten>열|스무|서른|마흔|쉰|예순|일흔|여든|아흔)(?=\s+\S|[개건대명번회시]))
        """,
        RegexOptions.IgnorePatternWhitespace | RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture)]
    private static partial Regex Native();

    [GeneratedRegex(@"^(([일이삼사오육칠팔구]?[십백천만억조]\s?)+([일이삼사오육칠팔구]|(?<=[십백천만억조]))(?=$|\s|[개건대명번회%초분원])|[영일이삼사오육칠팔구](?=$|\s?[번%초]|\s[분개]|\s*퍼센트))", RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture)]
    private static partial Regex Sino();

    [GeneratedRegex(@"(?<=^\d.*[만억조천백십]\s?)[일이삼사오육칠팔구](?=[십백천만억조])", RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture)]
    private static partial Regex DigitBeforePower();
}
