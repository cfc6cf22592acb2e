using System.Globalization;
using AngleSharp.Dom;

namespace KafkaQuiz.Exchange.Importing.Texts;

/// <summary>The labels of an HTML list, by which the choices of a question may refer to its items.</summary>
internal static class ListLabels
{
    private static readonly string[] romanUnits = ["", "i", "ii", "iii", "iv", "v", "vi", "vii", "viii", "ix"];

    public static int Start(IElement list) => ReadNumber(list, "start") ?? (list.HasAttribute("reversed") ? list.ChildElementCount : 1);

    /// <summary>Markdown only counts upwards in digits. Any other list becomes paragraphs that begin with their labels.</summary>
    public static void WriteOut(IElement list, QuestionBuilder builder)
    {
        string style = FindStyle(list.FirstElementChild) ?? FindStyle(list) ?? (list.LocalName == "ol" ? "decimal" : "disc");
        int step = list.HasAttribute("reversed") ? -1 : 1;
        bool countsUp = list.LocalName == "ol" && step == 1 && !list.Children.Any(item => item.HasAttribute("value"));
        if (style is "disc" or "circle" or "square" || (style is "decimal" or "1" && countsUp))
            return;

        int number = Start(list) - step;
        foreach (var item in list.Children.Where(child => child.LocalName == "li" && style != "none"))
        {
            number = ReadNumber(item, "value") ?? number + step;
            string? label = Format(number, style);
            if (label is null)
                builder.Lose($"목록 기호({style})는 숫자로 바꿨습니다.", $"The list's labels ({style}) were converted to numbers.");
            var first = item.ChildNodes.FirstOrDefault(child => !string.IsNullOrWhiteSpace(child.TextContent));
            var paragraph = first is IElement { LocalName: "p" or "div" } inner ? inner : item;
            paragraph.Prepend(list.Owner!.CreateTextNode((label ?? Format(number, "decimal")) + ". "));
        }

        var paragraphs = list.Owner!.CreateElement("div");
        paragraphs.Append([.. list.ChildNodes]);
        list.Replace(paragraphs);
    }

    private static string? FindStyle(IElement? element)
    {
        string?[] styles = [element?.Style("list-style-type"), element?.Style("list-style").Split(' ')[0], element?.GetAttribute("type")];
        return styles.FirstOrDefault(style => !string.IsNullOrEmpty(style));
    }

    private static int? ReadNumber(IElement element, string attribute) =>
        ushort.TryParse(element.GetAttribute(attribute), CultureInfo.InvariantCulture, out ushort number) ? number : null;

    private static string? Format(int number, string style) => style switch
    {
        "1" or "decimal" => number.ToString(CultureInfo.InvariantCulture),
        "a" or "lower-alpha" or "lower-latin" => Pick("abcdefghijklmnopqrstuvwxyz", number),
        "A" or "upper-alpha" or "upper-latin" => Format(number, "a")?.ToUpperInvariant(),
        "i" or "lower-roman" when number is > 0 and < 40 => new string('x', number / 10) + romanUnits[number % 10],
        "I" or "upper-roman" => Format(number, "i")?.ToUpperInvariant(),
        "hangul" => Pick("가나다라마바사아자차카타파하", number),
        "hangul-consonant" => Pick("ㄱㄴㄷㄹㅁㅂㅅㅇㅈㅊㅋㅌㅍㅎ", number),
        _ => null,
    };

    private static string? Pick(string alphabet, int number) =>
        number >= 1 && number <= alphabet.Length ? alphabet.Substring(number - 1, 1) : null;
}
