using KafkaQuiz.Content;
using Markdig;
using Markdig.Extensions.EmphasisExtras;

namespace KafkaQuiz.Exchange;

/// <summary>The Markdown dialect of questions. Pages, exports and the import's check of its own result all render with it.</summary>
public static class QuestionMarkdown
{
    /// <summary>Renders raw HTML as text.</summary>
    private static readonly MarkdownPipeline withTables = CreateBuilder().DisableHtml().Build();

    private static readonly MarkdownPipeline withoutTables = new MarkdownPipelineBuilder().DisableHtml().Build();

    /// <summary>
    /// The pipeline for a text. One that exceeds <see cref="MarkdownTables"/>, stored or in a preview, shows its tables as text.
    /// </summary>
    public static MarkdownPipeline GetPipeline(string markdown) => MarkdownTables.FindExcess(markdown) is null ? withTables : withoutTables;

    public static string ToHtml(string markdown) => Markdown.ToHtml(markdown, GetPipeline(markdown));

    public static string ToPlainText(string markdown) => Markdown.ToPlainText(markdown, GetPipeline(markdown));

    /// <summary>A drop-down cannot show formatting, so the backquotes around code are left out.</summary>
    public static string ToMenuText(string text) => text.Replace("`", "", StringComparison.Ordinal);

    // Subscripts are off, because a sentence may have two ranges (0~2, 3~4). Plain CommonMark would not end the bold text
    // in **리더(leader)**가, where a particle follows the parenthesis.
    internal static MarkdownPipelineBuilder CreateBuilder() => new MarkdownPipelineBuilder()
        .UsePipeTables().UseEmphasisExtras(EmphasisExtraOptions.Strikethrough).UseCjkFriendlyEmphasis().UseAutoLinks();
}
