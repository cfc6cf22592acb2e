using System.Globalization;
using System.Text.RegularExpressions;
using AngleSharp.Dom;
using AngleSharp.Html.Parser;
using KafkaQuiz.Content.Questions;

namespace KafkaQuiz.Exchange.Importing.Texts;

/// <summary>
/// Converts imported HTML to Markdown. No tag or attribute is passed on, so the result is harmless. General converters drop or keep what
/// they do not know; this one reports it as a loss.
/// </summary>
internal sealed partial class HtmlToMarkdown(QuestionBuilder builder, bool mayKeepImage)
{
    private const string Removed = "script, style, iframe, object, embed, video, audio, svg, form, template";

    // Stands for <br> until it is known whether text follows it in the same paragraph.
    private const string Break = "\u2028";

    public static string ToPlain(string html)
    {
        if (!html.AsSpan().ContainsAny('<', '&'))
            return Spaces().Replace(html, " ").Trim();
        var body = Parse(html);
        foreach (var element in body.QuerySelectorAll(Removed))
            element.Remove();
        foreach (var element in body.QuerySelectorAll("p, div, br, li"))
            element.After(body.Owner!.CreateTextNode(" "));
        return Spaces().Replace(body.TextContent, " ").Trim();
    }

    /// <summary>Names what <see cref="ToPlain"/> leaves out of a text, beyond its styles.</summary>
    public static void NameLossesOfPlain(string html, QuestionBuilder builder)
    {
        if (!html.Contains('<', StringComparison.Ordinal))
            return;
        foreach (var element in Parse(html).QuerySelectorAll(Removed + ", img, sup, sub, math"))
        {
            string name = element.LocalName;
            if (name == "img")
                builder.LoseImage(element.GetAttribute("src") ?? "");
            else
                builder.Lose($"서식 없는 글에는 <{name}> 요소를 쓸 수 없습니다.", $"A <{name}> element cannot be kept in plain text.");
        }
    }

    public string Convert(string html) => html.Length == 0 ? "" : Blocks(Parse(html));

    private static IElement Parse(string html)
    {
        if (html.Length > OwnQuestion.MaxLength * 4)
            throw new ImportException("문제의 HTML이 너무 깁니다.", "The HTML of the question is too long.");
        var options = new HtmlParserOptions
        {
            OnCreated = ElementLimit(),
        };
        var body = new HtmlParser(options).ParseDocument("<body>" + html).Body!;
        CheckDepth(body, 0);
        return body;
    }

    // The parser takes quadratic time in the number of open elements, so their number is limited while it runs.
    private static Action<IElement, AngleSharp.Text.TextPosition> ElementLimit()
    {
        const int maxElements = 5000;
        int count = 0;
        return (_, _) =>
        {
            if (++count > maxElements)
                throw new ImportException($"HTML 요소가 {maxElements}개를 넘습니다.", $"The HTML has more than {maxElements} elements.");
        };
    }

    private static void CheckDepth(IElement element, int depth)
    {
        if (depth > ImportLimits.MaxDepth)
            throw SafeXml.TooDeep();
        foreach (var child in element.Children)
            CheckDepth(child, depth + 1);
    }

    private static string Paragraph(string text) => "\n\n" + text + "\n\n";

    private static string Wrap(string text, string mark)
    {
        string inner = text.Trim();
        if (inner.Length == 0 || inner.Contains('\n', StringComparison.Ordinal))
            return text;
        string before = text[..(text.Length - text.TrimStart().Length)];
        return before + mark + inner + mark + text[text.TrimEnd().Length..];
    }

    private static string Fence(string code, int minimum) =>
        new('`', Math.Max(minimum, Backquotes().Matches(code).Select(run => run.Length + 1).DefaultIfEmpty(0).Max()));

    private static string InlineCode(string code)
    {
        string fence = Fence(code, 1);
        string padding = fence.Length > 1 ? " " : "";
        return code.Length == 0 ? "" : fence + padding + code + padding + fence;
    }

    private static string CodeBlock(IElement element)
    {
        foreach (var lineBreak in element.QuerySelectorAll("br"))
            lineBreak.Replace(element.Owner!.CreateTextNode("\n"));
        string code = element.TextContent.Trim('\n');
        string fence = Fence(code, 3);
        return Paragraph($"{fence}\n{code}\n{fence}");
    }

    private string Children(INode node) => string.Concat(node.ChildNodes.Select(Node));

    private string Blocks(INode node)
    {
        string text = BetweenParagraphs().Replace(Children(node), "\n\n").Trim();
        return Breaks().Replace(text, MarkdownText.LineBreak);
    }

    private string Node(INode node)
    {
        if (node is IText text)
            return MarkdownText.Escape(Spaces().Replace(text.Data, " "));
        if (node is not IElement element)
            return "";
        if (element.Matches(Removed))
        {
            builder.Lose($"<{element.LocalName}> 요소는 제외했습니다.", $"A <{element.LocalName}> element is left out.");
            return "";
        }

        return element.LocalName switch
        {
            "br" => Break,
            "p" or "div" or "caption" or "dt" or "dd" or "hr" => Paragraph(Children(element)),
            "h1" or "h2" or "h3" or "h4" or "h5" or "h6" => Paragraph(Wrap(Children(element), "**")),
            "b" or "strong" => Wrap(Children(element), "**"),
            "i" or "em" => Wrap(Children(element), "*"),
            "u" => Changed(Wrap(Children(element), "**"), "밑줄은 굵은 글씨로 바꿨습니다.", "Underlined text was converted to bold."),
            "s" or "del" or "strike" => Wrap(Children(element), "~~"),
            "sup" => Changed($"^({Children(element)})", "위 첨자는 ^( )로 바꿨습니다.", "Superscripts are written as ^( )."),
            "sub" => Changed($"\\_({Children(element)})", "아래 첨자는 _( )로 바꿨습니다.", "Subscripts are written as _( )."),
            "math" => Changed(Children(element), "MathML 수식은 일반 텍스트로 바꿨습니다.", "MathML formulas were converted to plain text."),
            "code" or "tt" or "kbd" => InlineCode(Spaces().Replace(element.TextContent, " ")),
            "pre" => CodeBlock(element),
            "blockquote" => Paragraph("> " + Blocks(element).Replace("\n", "\n> ", StringComparison.Ordinal)),
            "ul" or "ol" => List(element),
            "table" => Table(element),
            "a" => Link(element),
            "img" => Image(element),
            _ => Children(element),
        };
    }

    private string Changed(string markdown, string ko, string en)
    {
        builder.Lose(ko, en);
        return markdown;
    }

    private string List(IElement list)
    {
        var items = list.Children.Select((item, index) =>
        {
            string bullet = list.LocalName == "ol" ? (index + 1).ToString(CultureInfo.InvariantCulture) + ". " : "- ";
            return bullet + Blocks(item).Replace("\n", "\n" + new string(' ', bullet.Length), StringComparison.Ordinal);
        });
        return Paragraph(string.Join('\n', items));
    }

    private string Table(IElement table)
    {
        if (table.QuerySelector("[colspan], [rowspan], table") is not null)
            builder.Lose("표의 병합된 셀과 중첩된 표는 유지되지 않습니다.", "Merged cells and nested tables are not kept.");
        var rows = table.Children.SelectMany(section => section.Children).Where(row => row.LocalName == "tr")
            .Select(row => row.Children.Select(cell => Spaces().Replace(Children(cell), " ").Trim()).ToList()).ToList();
        string caption = string.Concat(table.Children.Where(child => child.LocalName == "caption").Select(Node));
        if (rows.Count == 0)
            return caption;
        int width = rows.Max(row => row.Count);
        rows.Insert(1, [.. Enumerable.Repeat("---", width)]);
        var lines = rows.Select(row => "| " + string.Join(" | ", row.Concat(Enumerable.Repeat("", width - row.Count))) + " |");
        return caption + Paragraph(string.Join('\n', lines));
    }

    private string Link(IElement link)
    {
        string text = Children(link);
        if (link.GetAttribute("href") is not { } href)
            return text;
        if (Uri.TryCreate(href, UriKind.Absolute, out var address) && address.Scheme is "https" or "http")
            return $"[{text}](<{address.AbsoluteUri}>)";
        return Changed(text, "웹 주소가 아닌 링크는 글자만 남겼습니다.", "Links that are not web addresses are converted to plain text.");
    }

    private string Image(IElement image)
    {
        string address = image.GetAttribute("src") ?? "";
        string description = image.GetAttribute("alt") ?? "";
        if (mayKeepImage && builder.TryKeepImage(address, description))
            return "";
        builder.LoseImage(address);
        return MarkdownText.Escape(description);
    }

    [GeneratedRegex(@"\s+")]
    private static partial Regex Spaces();

    [GeneratedRegex("`+")]
    private static partial Regex Backquotes();

    [GeneratedRegex(@"(?<![ \u2028])[ \u2028]*\n\n(\s*\n\n)?(\s*\u2028 *| (?! ))?")]
    private static partial Regex BetweenParagraphs();

    [GeneratedRegex(@" ?\u2028[ \u2028]*")]
    private static partial Regex Breaks();
}
