using Markdig;
using Markdig.Extensions.EmphasisExtras;

namespace KafkaQuiz.Exchange;

/// <summary>The Markdown dialect of questions. Pages, exports and the import's check of its own result all render with it.</summary>
public static class QuestionMarkdown
{
    /// <summary>Renders raw HTML as text.</summary>
    public static MarkdownPipeline Pipeline { get; } = CreateBuilder().DisableHtml().Build();

    /// <summary>A drop-down cannot show formatting, so the backquotes around code are left out.</summary>
    public static string ToMenuText(string text) => text.Replace("`", "", StringComparison.Ordinal);

    // Subscripts are off, because a sentence may have two ranges (0~2, 3~4). Plain CommonMark would not end the bold text
    // in **리더(leader)**가, where a particle follows the parenthesis.
    internal static MarkdownPipelineBuilder CreateBuilder() => new MarkdownPipelineBuilder()
        .UsePipeTables().UseEmphasisExtras(EmphasisExtraOptions.Strikethrough).UseCjkFriendlyEmphasis().UseAutoLinks();
}
