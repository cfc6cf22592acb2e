using System.Text.Encodings.Web;
using System.Text.RegularExpressions;
using KafkaQuiz.Content.Figures;
using KafkaQuiz.Content.Notes;
using KafkaQuiz.Exchange;
using KafkaQuiz.Web.Platform.Languages;
using KafkaQuiz.Web.Platform.Markdown.Figures;
using KafkaQuiz.Web.Platform.Markdown.Highlighting;
using Markdig;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.Caching.Memory;

namespace KafkaQuiz.Web.Platform.Markdown;

/// <summary>
/// Turns authors' Markdown into HTML that is safe to show. Raw HTML is not passed on, and what comes out is cleaned once more, so that
/// neither a mistake in a bank nor one in Markdig puts a script into a page. Results are cached: the same text is shown to many.
/// </summary>
public sealed partial class MarkdownHtml : IDisposable
{
    /// <summary>Characters of HTML that are kept at most: 32 Mi.</summary>
    private const long CacheSize = 32 * 1024 * 1024;

    /// <summary>What a regular expression found, as a piece in which no line breaks.</summary>
    private const string Whole = "<span class=\"nowrap\">$0</span>";

    private const string JointMayBreak = "$0<wbr>";

    /// <summary>Takes no room and allows no break.</summary>
    private const string WordJoiner = "\u2060";

    private readonly MemoryCache _cache = new(new MemoryCacheOptions { SizeLimit = CacheSize });

    /// <summary>Block HTML: paragraphs, lists, code, tables.</summary>
    public MarkupString Block(string markdown) => new(Render(markdown));

    /// <summary>The same without the paragraph round a text of one paragraph: for labels and cells.</summary>
    public MarkupString Inline(string markdown) => new(Unwrap(Render(markdown)));

    /// <summary>A part of an instructor's note, which is HTML already and may hold whatever a wiki has exported.</summary>
    public MarkupString Note(string html)
    {
        var key = (html, nameof(Note));
        if (_cache.TryGetValue(key, out string? shown)) return new(shown!);
        shown = Typeset(Sanitizers.ForNotes.Sanitize(html));
        return new(_cache.Set(key, shown, new MemoryCacheEntryOptions { Size = html.Length + shown.Length }));
    }

    /// <summary>Block HTML for what is written like a mail, such as an announcement: see <see cref="PostedText"/>.</summary>
    public MarkupString Post(string markdown) => new(Render(markdown, isPost: true));

    /// <summary>A message that may repeat what a user typed: `code` between backquotes is marked, all else is text.</summary>
    public static MarkupString Message(string text) => new(string.Concat(
        text.Split('`').Select((part, at) => at % 2 == 0 ? HtmlEncoder.Default.Encode(part) : $"<code>{HtmlEncoder.Default.Encode(part)}</code>")));

    /// <summary>A command line as somebody typed it.</summary>
    public static MarkupString Command(string text) => new(BreakAtJoints(WholeOptions(HtmlEncoder.Default.Encode(text))));

    public void Dispose() => _cache.Dispose();

    private string Render(string markdown, bool isPost = false)
    {
        // A figure has words of the site's own, so it differs between the languages.
        var key = (markdown, Language.Current, isPost);
        if (_cache.TryGetValue(key, out string? html)) return html!;
        html = string.Concat(FigureText.Split(markdown)
            .Select(part => part.Figure is { } figure ? FigureHtml.Of(figure) : ProseAndExamples(part.Markdown, isPost)));
        _cache.Set(key, html, new MemoryCacheEntryOptions { Size = markdown.Length + html.Length });
        return html;
    }

    private static string ProseAndExamples(string markdown, bool isPost) => string.Concat(
        CodeExamples.Split(markdown).Select(part => part.Example is { } example ? Example(example) : Prose(part.Markdown, isPost)));

    private static string Example(CodeExample example)
    {
        var tabs = example.Listings.Select(listing => (TabLabel(listing.Language), Prose($"```{listing.Language}\n{listing.Code}\n```")));
        return TabsHtml.Render(Language.T("예제 언어", "Language of the example"), [.. tabs]);
    }

    private static string TabLabel(string language) => language switch
    {
        "java" => "Java",
        "python" => "Python",
        _ => "C#",
    };

    private static string Prose(string markdown, bool isPost = false)
    {
        try
        {
            var pipeline = QuestionMarkdown.GetPipeline(markdown);
            var document = Markdig.Markdown.Parse(markdown, pipeline);
            if (isPost) PostedText.Adapt(document);
            return ToHtml(document, pipeline);
        }
        catch (ArgumentException)
        {
            // Markdig refuses quotes, lists and emphasis that are nested too deeply.
            return $"<pre tabindex=\"0\"><code>{HtmlEncoder.Default.Encode(markdown)}</code></pre>";
        }
    }

    private static string ToHtml(MarkdownDocument document, MarkdownPipeline pipeline)
    {
        var headings = document.Descendants<HeadingBlock>().ToList();
        int highest = headings.Min(heading => (int?)heading.Level) ?? 0;
        foreach (var heading in headings) heading.Level = Sanitizers.LowerHeading(heading.Level, highest);
        // Of a picture its description is shown: a page loads nothing from elsewhere, and files beside a text are not served.
        foreach (var image in document.Descendants<LinkInline>().Where(link => link.IsImage).ToList()) image.ReplaceBy(new EmphasisInline { DelimiterChar = '*', DelimiterCount = 1 }, copyChildren: true);
        MarkdownLayout.Apply(document);
        return Typeset(Sanitizers.ForMarkdown.Sanitize(document.ToHtml(pipeline)));
    }

    private static string Typeset(string html)
    {
        html = CodeInText().Replace(html.Trim(), code => WholeNames(WholeOptions(code.Value)));
        html = BeforeParticle().Replace(html, WordJoiner);
        html = Cell().Replace(html, cell => CodeInText().Replace(cell.Value, code => NameJoint().Replace(code.Value, JointMayBreak)));
        html = CodeHighlighter.Apply(html);
        html = WrappingCode().Replace(html, code => BreakAtJoints(code.Value));
        // Wide code scrolls sideways: the keyboard must reach it (WCAG 2.1.1).
        return html.Replace("<pre>", "<pre tabindex=\"0\">", StringComparison.Ordinal);
    }

    /// <summary>What stands in a `code` of a sentence; not one with the blank of a cloze, whose mark must stay whole.</summary>
    [GeneratedRegex(@"(?<=(?<!<pre>)<code>)(?:[^<\[]|\[(?!\[)|</?span[^>]*>)+(?=</code>)")]
    private static partial Regex CodeInText();

    private static string WholeOptions(string html) => Option().Replace(html, Whole);

    private static string BreakAtJoints(string html) => LongWord().Replace(html, word => NameJoint().Replace(word.Value, JointMayBreak));

    private static string WholeNames(string html) => ShortName().Replace(html, Whole);

    /// <summary>The start of an option: browsers would break the line behind its two hyphens.</summary>
    [GeneratedRegex(@"(?<![\w-])--[A-Za-z0-9]{1,20}")]
    private static partial Regex Option();

    /// <summary>A short name with hyphens, such as `orders-0`: half of it on the next line reads like another name.</summary>
    [GeneratedRegex(@"(?<![\w./:=-])(?=[\w-]{3,16}(?![\w-]))[A-Za-z][A-Za-z0-9]*(?:-[A-Za-z0-9]+)+(?![\w./:-])")]
    private static partial Regex ShortName();

    /// <summary>Browsers break the line between a bracket, quote or percent sign and the Korean particle behind it: 90%가, `close()`를.</summary>
    [GeneratedRegex(@"(?<=[)”’%]|[^\w\s>]</code>)(?=[가-힣])(?![^<]*</code>)")]
    private static partial Regex BeforeParticle();

    /// <summary>Code whose lines wrap. Browsers heed a &lt;wbr&gt; even among columns, which must not.</summary>
    [GeneratedRegex("<code(?![^>]*columns)[^>]*>.*?</code>", RegexOptions.Singleline)]
    private static partial Regex WrappingCode();

    /// <summary>What a phone has to break somewhere; the marks of a cloze are left whole.</summary>
    [GeneratedRegex(@"[^\s<>""\[\]]{37,}")]
    private static partial Regex LongWord();

    [GeneratedRegex("<t[dh](?: [^>]*)?>.*?</t[dh]>", RegexOptions.Singleline)]
    private static partial Regex Cell();

    /// <summary>Where the long name of a setting may break, in the narrow cell of a table for one.</summary>
    [GeneratedRegex(@"(?<=\w)[._=,](?=\w)")]
    private static partial Regex NameJoint();

    private static string Unwrap(string html) =>
        html.StartsWith("<p>", StringComparison.Ordinal) && html.EndsWith("</p>", StringComparison.Ordinal)
        && html.IndexOf("<p>", 3, StringComparison.Ordinal) < 0
            ? html[3..^4]
            : html;
}
