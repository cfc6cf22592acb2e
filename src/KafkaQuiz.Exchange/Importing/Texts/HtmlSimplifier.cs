using System.Text.RegularExpressions;
using AngleSharp.Dom;

namespace KafkaQuiz.Exchange.Importing.Texts;

/// <summary>Removes or rewrites what Markdown cannot express, and reports each such change as a loss.</summary>
/// <param name="builder">Takes the losses and the image.</param>
/// <param name="isQuestionText">Whether this is what the question asks, whose first image becomes the figure.</param>
internal sealed partial class HtmlSimplifier(QuestionBuilder builder, bool isQuestionText)
{
    public void Simplify(IElement parent)
    {
        foreach (var element in parent.Children.ToList())
        {
            if (ReportIfLeftOut(element))
            {
                element.Remove();
                continue;
            }

            DecodeSymbols(element);
            Simplify(element);
            Rewrite(element);
            ReportStyles(element);
        }
    }

    public static bool IsUnderlined(IElement element) => element.LocalName is "u" or "ins" || HasDecoration(element, "underline");

    public static bool HasDecoration(IElement element, string line) =>
        (element.Style("text-decoration") + element.Style("text-decoration-line")).Contains(line, StringComparison.Ordinal);

    private static bool IsHidden(IElement element) =>
        element.HasAttribute("hidden")
        || (element.LocalName == "details" && !element.HasAttribute("open"))
        || element.ClassList.Any(name => name is "hidden" or "d-none" or "accesshide" or "sr-only" or "screenreader-only")
        || element.Style("display") == "none"
        || element.Style("visibility") == "hidden"
        || element.Style("opacity") == "0"
        || element.Style("font-size") is "0" or "0px" or "0pt"
        || (White().IsMatch(Colour(element)) && element.Closest("[style*=background], [bgcolor], [class]") is null);

    private static string Colour(IElement element) => element.GetAttribute("color")?.ToLowerInvariant() ?? element.Style("color");

    private static void Surround(IElement element, string before, string after)
    {
        element.Prepend(element.Owner!.CreateTextNode(before));
        element.Append(element.Owner.CreateTextNode(after));
    }

    private static bool IsCodeBlock(IElement element)
    {
        bool keepsSpaces = element.Style("white-space") is "pre" or "pre-wrap" or "pre-line" or "break-spaces";
        if (element.LocalName == "pre" || !(element.IsCode() || keepsSpaces) || element.Closest("pre") is not null)
            return false;
        bool isMonospaced = element.IsCode() || element.Style("white-space") == "pre";
        bool hasOwnLines = IsLineEnd(element.PreviousSibling) && IsLineEnd(element.NextSibling);
        return element.TextContent.Trim().Contains('\n', StringComparison.Ordinal)
            || (isMonospaced && hasOwnLines && element.QuerySelector("br, div, p") is not null);
    }

    private static bool IsLineEnd(INode? node) =>
        node is IElement element ? element.IsBlock() || element.LocalName == "br" : string.IsNullOrWhiteSpace(node?.TextContent);

    private bool ReportIfLeftOut(IElement element)
    {
        string name = element.LocalName;
        bool isMedia = name is "iframe" or "object" or "embed" or "video" or "audio" or "svg" or "canvas";
        if (isMedia || name is "script" or "style" or "form" or "template" or "noscript" or "title" or "input" or "select" or "textarea")
        {
            builder.Lose($"<{name}> 요소는 제외했습니다.", $"A <{name}> element is left out.");
            builder.IsIncomplete |= isMedia && isQuestionText;
            return true;
        }

        if (!IsHidden(element))
            return false;
        if (QuestionBuilder.Shorten(element.TextContent) is { Length: > 0 } text)
            builder.Lose($"숨겨진 텍스트는 제외했습니다: {text}", $"Hidden text is left out: {text}");
        return true;
    }

    // Text that was pasted from Word keeps its font.
    private static void DecodeSymbols(IElement element)
    {
        static string GetFont(IElement styled) =>
            (styled.GetAttribute("face") ?? styled.Style("font-family")).Split(',')[0].Trim(' ', '"', '\'');
        if (!SymbolFonts.IsSymbol(GetFont(element)))
            return;
        foreach (var text in element.Descendants<IText>().ToList())
        {
            if (text.Ancestors<IElement>().First(ancestor => GetFont(ancestor).Length > 0) == element)
                text.Data = SymbolFonts.Decode(text.Data, GetFont(element));
        }
    }

    private void Rewrite(IElement element)
    {
        if (element.LocalName == "sup" || element.Style("vertical-align") == "super")
        {
            Surround(element, "^(", ")");
            builder.Lose("위 첨자는 ^( )로 바꿨습니다.", "Superscripts are written as ^( ).");
        }
        else if (element.LocalName == "sub" || element.Style("vertical-align") == "sub")
        {
            Surround(element, "_(", ")");
            builder.Lose("아래 첨자는 _( )로 바꿨습니다.", "Subscripts are written as _( ).");
        }
        else if (IsCodeBlock(element))
        {
            var block = element.Owner!.CreateElement("pre");
            block.Append([.. element.ChildNodes]);
            element.Append(block);
        }

        switch (element.LocalName)
        {
            case "q":
                Surround(element, "“", "”");
                break;
            case "math":
                builder.Lose("MathML 수식은 일반 텍스트로 바꿨습니다.", "MathML formulas were converted to plain text.");
                break;
            case "table" when element.QuerySelector("[colspan], [rowspan], table") is not null:
                builder.Lose("표의 병합된 셀과 중첩된 표는 유지되지 않습니다.", "Merged cells and nested tables are not kept.");
                break;
            case "ol" or "ul":
                ListLabels.WriteOut(element, builder);
                break;
            case "a" when element.GetAttribute("href") is { } href:
                RewriteLink(element, href);
                break;
            case "img":
                RewriteImage(element);
                break;
        }
    }

    private void ReportStyles(IElement element)
    {
        bool isUnderlined = IsUnderlined(element) && element.LocalName != "a";
        if (isUnderlined && element.TextContent.Length > 1 && string.IsNullOrWhiteSpace(element.TextContent))
            element.TextContent = QuestionBuilder.Gap;
        else if ((isUnderlined || element.LocalName is "b" or "strong" or "mark") && element.Closest("pre") is not null)
            builder.Lose("코드 블록 안의 강조 표시는 유지되지 않습니다.", "Emphasis within a code block is not kept.");
        else if (isUnderlined)
            builder.Lose("밑줄은 굵은 글씨로 바꿨습니다.", "Underlined text was converted to bold.");

        // Editors give whole paragraphs a colour. Only a colour on a part of one can carry meaning.
        bool isColoured = element.LocalName == "mark" || Colour(element).Length > 0 || element.Style("background-color").Length > 0;
        if (isColoured && (element.PreviousSibling ?? element.NextSibling) is not null && !element.IsBlock())
            builder.Lose("글자 색과 형광펜 표시는 유지되지 않습니다.", "Text colours and highlighting are not kept.");
    }

    private void RewriteLink(IElement link, string href)
    {
        if (Uri.TryCreate(href, UriKind.Absolute, out var address) && address.Scheme is "https" or "http")
        {
            link.SetAttribute("href", address.AbsoluteUri);
            return;
        }

        link.RemoveAttribute("href");
        builder.Lose("웹 주소가 아닌 링크는 글자만 남겼습니다.", "Links that are not web addresses are converted to plain text.");
    }

    private void RewriteImage(IElement image)
    {
        string address = image.GetAttribute("src") ?? "";
        string description = image.GetAttribute("alt") ?? "";
        if (isQuestionText && builder.TryKeepImage(address, description))
            return;
        builder.LoseImage(address);
        builder.IsIncomplete |= isQuestionText;
        image.Replace(image.Owner!.CreateTextNode(description));
    }

    [GeneratedRegex(@"\A(white|transparent|#fff|#ffffff|rgb\(255, ?255, ?255\))\z")]
    private static partial Regex White();
}
