using System.Text.RegularExpressions;
using AngleSharp.Dom;
using AngleSharp.Html.Parser;
using KafkaQuiz.Content.Questions.Own;

namespace KafkaQuiz.Exchange.Importing.Texts;

/// <summary>Parses the HTML of one text within the import's limits, and tells tags from text in angle brackets.</summary>
internal static partial class HtmlFragment
{
    private const int MaxElements = 5000;

    private static readonly HashSet<string> blocks = Names(
        "p div h1 h2 h3 h4 h5 h6 ul ol li dl dt dd pre blockquote hr table caption tr section article header footer aside main nav "
        + "figure figcaption details summary center address fieldset legend");

    private static readonly HashSet<string> others = Names(
        "a abbr acronym audio b bdi bdo big body br button canvas cite code col colgroup del dfn em embed font form head html i iframe "
        + "img input ins kbd label link mark math meta nobr nolink noscript object option param picture q rp rt ruby s samp script "
        + "select small source span strike strong style sub sup svg tbody td template textarea tfoot th thead time title track tt u "
        + "var video wbr");

    // Any other name needs an attribute or an end tag to be a tag: List<Object> and "--to <time>" are text.
    private static readonly HashSet<string> withoutEndTag = Names("br BR hr HR wbr col p P li LI dt dd tr td th tbody div span b i u");

    public static bool IsBlock(this IElement element) => blocks.Contains(element.LocalName);

    public static bool IsCode(this IElement element) => element.LocalName is "code" or "tt" or "kbd" or "samp";

    /// <summary>The lower-case value of a property in the element's <c>style</c>; empty if it has none.</summary>
    public static string Style(this IElement element, string property)
    {
        string value = "";
        foreach (string declaration in element.GetAttribute("style")?.ToLowerInvariant().Split(';') ?? [])
        {
            if (declaration.Split([':', '!'], StringSplitOptions.TrimEntries) is [var name, var written, ..] && name == property)
                value = written;
        }

        return value;
    }

    public static bool HasTags(string text) => EscapeFalseTags(text).Contains('<', StringComparison.Ordinal);

    public static void CheckLength(string text)
    {
        if (text.Length > OwnQuestion.MaxLength * 4)
            throw new ImportException("문제의 텍스트가 너무 깁니다.", "The text of the question is too long.");
    }

    public static IElement Parse(string html)
    {
        CheckLength(html);

        // The parser takes quadratic time in the number of open elements, so their number is limited while it runs.
        int count = 0;
        var options = new HtmlParserOptions
        {
            OnCreated = (_, _) =>
            {
                if (++count > MaxElements)
                    throw new ImportException($"HTML 요소가 {MaxElements}개를 넘습니다.", $"The HTML has more than {MaxElements} elements.");
            },
        };
        var body = new HtmlParser(options).ParseDocument("<body>" + EscapeFalseTags(html)).Body!;
        CheckDepth(body, 0);
        return body;
    }

    public static string EscapeFalseTags(string html)
    {
        if (!html.Contains('<', StringComparison.Ordinal))
            return html;
        var closed = EndTag().Matches(html).Select(tag => tag.Groups[1].Value).ToHashSet(StringComparer.OrdinalIgnoreCase);
        int lastCommentEnd = html.LastIndexOf("-->", StringComparison.Ordinal);
        bool isForeign = false;
        return TagStart().Replace(html, start =>
        {
            string written = start.Groups["name"].Value;
            string name = written.ToLowerInvariant();
            if (name is "svg" or "math" && closed.Contains(name))
                isForeign = !start.Groups["end"].Success;
            bool isKnown = blocks.Contains(name) || others.Contains(name);
            bool isComplete = closed.Contains(name) || withoutEndTag.Contains(written) || start.Groups["attribute"].Success;
            bool isComment = start.Groups["comment"].Success && start.Index < lastCommentEnd;
            return isForeign || isComment || start.Groups["office"].Success || (isKnown && isComplete) ? "<" : "&lt;";
        });
    }

    private static HashSet<string> Names(string names) => [.. names.Split(' ')];

    private static void CheckDepth(IElement element, int depth)
    {
        if (depth > ImportLimits.MaxDepth)
            throw SafeXml.TooDeep();
        foreach (var child in element.Children)
            CheckDepth(child, depth + 1);
    }

    [GeneratedRegex(@"</([A-Za-z0-9]+)\s*>")]
    private static partial Regex EndTag();

    [GeneratedRegex("""
        <(?=
            (?<comment>!--)
          | (?<office>/?(o|w|v|m|st1):[A-Za-z]|!\[(end)?if)
          | (?<end>/)?(?<name>[A-Za-z0-9]+)(\s*/?>|(?<attribute>\s+((hidden|reversed|open|controls|nowrap)\b|[\w:-]+\s*=(?!=))))
          | )
        """, RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex TagStart();
}
