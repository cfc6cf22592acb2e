using System.Net;
using System.Text.RegularExpressions;
using AngleSharp.Dom;
using Markdig;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace KafkaQuiz.Exchange.Importing.Texts;

/// <summary>
/// The one conversion for the texts of all formats: source, HTML, Markdown. It checks itself by rendering the result as a learner's page
/// does, and reports a loss if the visible text differs from that of the source.
/// </summary>
internal static partial class TextConversion
{
    private static readonly MarkdownPipeline withHtml = QuestionMarkdown.CreateBuilder().Build();

    public static string ToMarkdown(SourceText source, QuestionBuilder builder, bool isQuestionText)
    {
        var text = Normalize(source, builder);
        if (OnlyWords().IsMatch(text.Text))
            return text.Text;
        if (text.Text.Contains(@"\(", StringComparison.Ordinal) || text.Text.Contains("$$", StringComparison.Ordinal))
            builder.Lose("TeX 수식은 원문 그대로 표시됩니다.", "TeX formulas are shown as their source.");

        string html = text.Format == TextFormat.Plain ? PlainText.ToHtml(text.Text) : text.Text;
        if (text.Format == TextFormat.Markdown)
        {
            // The check of the question refuses it, and says why.
            if (Content.MarkdownTables.FindExcess(text.Text) is not null)
                return text.Text;
            html = Render(text.Text, withHtml);
            if (!Markdown.Parse(text.Text, withHtml).Descendants().Any(IsHtmlOrImage))
                return text.Text;
        }

        var body = HtmlFragment.Parse(html);
        new HtmlSimplifier(builder, isQuestionText).Simplify(body);
        return ConvertAndCheck(body, builder);
    }

    /// <summary>The text without formatting, for drop-downs and for answers that are compared.</summary>
    /// <param name="builder">Takes the losses; null to ignore them.</param>
    public static string ToPlain(SourceText source, QuestionBuilder? builder)
    {
        if (OnlyWords().IsMatch(source.Text))
            return source.Text;
        builder ??= new();
        var text = Normalize(source, builder);
        if (text.Format != TextFormat.Html)
            return text.Text.Trim();
        var body = HtmlFragment.Parse(text.Text);
        new HtmlSimplifier(builder, isQuestionText: false).Simplify(body);
        return string.Join(' ', VisibleText.ReadLines(body).Select(line => line.Trim()));
    }

    private static bool IsHtmlOrImage(MarkdownObject node) => node is HtmlBlock or HtmlInline or LinkInline { IsImage: true };

    private static SourceText Normalize(SourceText source, QuestionBuilder builder)
    {
        // An embedded image is far longer than a text may be, so it is taken out first.
        string text = source.Format == TextFormat.Plain
            ? source.Text
            : EmbeddedImage().Replace(source.Text, image => builder.EmbedFile(image.Groups["data"].Value));
        HtmlFragment.CheckLength(text);
        if (LanguageVariant().Count(text) > 1)
            builder.LoseLanguages();

        // Word copies a line break within a paragraph as a vertical tab.
        text = PlainText.Trim(text.ReplaceLineEndings("\n").Replace('\v', '\n'));
        if (source.Format != TextFormat.Moodle)
            return source with { Text = text };
        if (!HtmlFragment.HasTags(text))
            return SourceText.Plain(WebUtility.HtmlDecode(text));
        return new(KeepLineBreaks(text), TextFormat.Html);
    }

    private static string KeepLineBreaks(string html) =>
        TagOrLineBreak().Replace(html, found => found.Value[0] == '\n' ? "<br>" + PlainText.KeepSpaces(found.Value[1..]) : found.Value);

    private static string ConvertAndCheck(IElement body, QuestionBuilder builder)
    {
        var expected = VisibleText.ReadLines(body);
        string readable = HtmlToMarkdown.Convert(body, isStrict: false);
        if (FindDifference(expected, readable) is null)
            return readable;

        string strict = HtmlToMarkdown.Convert(body, isStrict: true);
        if (FindDifference(expected, strict) is var (written, shown))
        {
            builder.Lose(
                $"원본과 다르게 표시되는 부분이 있습니다. 원본: '{written}', 표시: '{shown}'",
                $"The text differs from the source: '{written}' is shown as '{shown}'.");
        }

        return strict;
    }

    private static (string Written, string Shown)? FindDifference(List<string> expected, string markdown)
    {
        var actual = OnlyWords().IsMatch(markdown) && markdown.Length > 0
            ? [markdown]
            : VisibleText.ReadLines(HtmlFragment.Parse(Render(markdown, QuestionMarkdown.GetPipeline(markdown))));
        if (expected.SequenceEqual(actual))
            return null;
        int index = expected.Zip(actual).TakeWhile(pair => pair.First == pair.Second).Count();
        string Excerpt(List<string> lines) => QuestionBuilder.Shorten(lines.ElementAtOrDefault(index) ?? "");
        return (Excerpt(expected), Excerpt(actual));
    }

    private static string Render(string markdown, MarkdownPipeline pipeline)
    {
        try
        {
            return Markdown.ToHtml(markdown, pipeline);
        }
        catch (ArgumentException)
        {
            // This is how Markdig reports its own limit on nesting.
            throw SafeXml.TooDeep();
        }
    }

    // Most texts are one line that reads the same in every format, and need not be parsed.
    [GeneratedRegex(@"\A(?![0-9]+[.)]( |\z))([\p{L}0-9]( ?[\p{L}0-9,.?()=%'-]){0,500})?\z")]
    private static partial Regex OnlyWords();

    [GeneratedRegex(@"(?<=src=[""']|\]\()data:image/[a-z+]+;base64,(?<data>[A-Za-z0-9+/=\s]+)")]
    private static partial Regex EmbeddedImage();

    // Moodle's multi-language filters.
    [GeneratedRegex(@"class=[""']?multilang\b|\{mlang [a-z_, ]+\}|<lang lang=")]
    private static partial Regex LanguageVariant();

    // Line breaks within a tag, and those that only lay out the tags of a list or table, are not shown.
    [GeneratedRegex(@"<[a-z]+\s+[\w-]+=[^<>]*>|\n[ \t]*(?![ \t]|</?(li|ul|ol|table|t[rdh]|tbody|thead|p|div)\b)", RegexOptions.IgnoreCase)]
    private static partial Regex TagOrLineBreak();
}
