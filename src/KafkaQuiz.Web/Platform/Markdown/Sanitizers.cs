using System.Text.RegularExpressions;
using AngleSharp.Dom;
using Ganss.Xss;

namespace KafkaQuiz.Web.Platform.Markdown;

/// <summary>The tags, attributes and addresses that authors' texts may bring into a page.</summary>
internal static partial class Sanitizers
{
    private const int HighestHeading = 3;
    private const int LowestHeading = 5;

    /// <summary>For what Markdig renders with raw HTML turned off.</summary>
    public static HtmlSanitizer ForMarkdown { get; } = Create();

    /// <summary>For instructors' notes, which may contain any HTML.</summary>
    public static HtmlSanitizer ForNotes { get; } = CreateForNotes();

    /// <summary>Pages have their own first and second headings: an author's <c>#</c> becomes the third, and the others follow.</summary>
    public static int LowerHeading(int level, int highest) => Math.Min(level + Math.Max(0, HighestHeading - highest), LowestHeading);

    private static HtmlSanitizer Create()
    {
        var sanitizer = new HtmlSanitizer { AllowDataAttributes = false };
        sanitizer.AllowedTags.Clear();
        sanitizer.AllowedTags.UnionWith(
            "p br em strong del sub sup code pre blockquote ul ol li a table thead tbody tr th td hr h3 h4 h5 kbd".Split(' '));
        sanitizer.AllowedAttributes.Clear();
        sanitizer.AllowedAttributes.UnionWith(["href", "start", "class"]);
        sanitizer.AllowedClasses.Clear();
        sanitizer.AllowedClasses.UnionWith(["columns", "wide", "number"]);
        sanitizer.AllowedClasses.UnionWith(
            "bash sh java python csharp javascript js properties yaml json text".Split(' ').Select(name => "language-" + name));
        sanitizer.AllowedSchemes.Clear();
        sanitizer.AllowedSchemes.UnionWith(["https", "http"]);
        sanitizer.AllowedCssProperties.Clear();
        return sanitizer;
    }

    private static HtmlSanitizer CreateForNotes()
    {
        var sanitizer = Create();
        sanitizer.KeepChildNodes = true;
        sanitizer.AllowedTags.UnionWith("b i u s strike ins mark details summary dl dt dd caption tfoot h1 h2 h6".Split(' '));
        sanitizer.AllowedAttributes.UnionWith(["colspan", "rowspan", "open"]);
        sanitizer.AllowedSchemes.Add("mailto");
        sanitizer.RemovingAttribute += (_, found) => found.Cancel = found.Attribute.Name == "id" && Anchor().IsMatch(found.Attribute.Value);
        sanitizer.PostProcessDom += (_, found) => FitIntoPage(found.Document);
        return sanitizer;
    }

    private static void FitIntoPage(IDocument document)
    {
        // Highlighting and line breaking rewrite what is within code, and rely on its being only text.
        foreach (var lineBreak in document.QuerySelectorAll("pre br, code br")) lineBreak.Replace(document.CreateTextNode("\n"));
        foreach (var code in document.QuerySelectorAll("code:has(*)")) code.TextContent = code.TextContent;
        foreach (var link in document.QuerySelectorAll("a:not([href], [id])")) link.Replace([.. link.ChildNodes]);

        var headings = document.QuerySelectorAll("h1, h2, h3, h4, h5, h6");
        int highest = headings.Min(heading => (int?)GetLevel(heading)) ?? 0;
        foreach (var heading in headings)
        {
            var lowered = document.CreateElement($"h{LowerHeading(GetLevel(heading), highest)}");
            if (heading.GetAttribute("id") is { } id) lowered.Id = id;
            lowered.Append([.. heading.ChildNodes]);
            heading.Replace(lowered);
        }

        static int GetLevel(IElement heading) => heading.LocalName[1] - '0';
    }

    /// <summary>The ids that reading a note gives to the targets of its links. Nothing else on a page is named so.</summary>
    [GeneratedRegex(@"\Apart-0-[0-9]+\z")]
    private static partial Regex Anchor();
}
