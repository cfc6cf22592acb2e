using System.Text.RegularExpressions;
using KafkaQuiz.Content;
using Markdig;
using Markdig.Parsers;
using Markdig.Syntax;

namespace KafkaQuiz.Exchange.Notes;

/// <summary>Markdig as it reads an instructor's note: the dialect of questions, with HTML and what wikis add.</summary>
internal static partial class WikiMarkdown
{
    public static MarkdownPipeline Pipeline { get; } = CreatePipeline();

    /// <exception cref="ArgumentException">The text is nested too deeply, or its tables are too large.</exception>
    public static MarkdownDocument Parse(string text) => MarkdownTables.FindExcess(text) is null
        ? Markdown.Parse(text, Pipeline)
        : throw new ArgumentException("The tables are too large.", nameof(text));

    private static MarkdownPipeline CreatePipeline()
    {
        var builder = QuestionMarkdown.CreateBuilder()
            .UseFootnotes().UseDefinitionLists().UseEmojiAndSmiley(enableSmileys: false).UsePreciseSourceLocation();
        builder.BlockParsers.Replace<HtmlBlockParser>(new PureHtmlParser());
        builder.BlockParsers.Insert(0, new AdmonitionParser());
        return builder.Build();
    }

    [GeneratedRegex(@"^<!|<(table|t[rdh]|pre|script|style|svg|[uo]l|li|p|h[1-6])[\s>]", RegexOptions.IgnoreCase)]
    private static partial Regex PureHtml();

    [GeneratedRegex(@"</(table|p|[uo]l|h[1-6]|div)>\s*$", RegexOptions.IgnoreCase)]
    private static partial Regex HtmlEnd();

    [GeneratedRegex("""^((?<mark>!!!|\?\?\?\+?) *(?<kind>[A-Za-z][\w-]*)( inline( end)?)?|===[+!]* +(?="))(?<title>.*)""")]
    private static partial Regex AdmonitionStart();

    /// <summary>CommonMark reads no Markdown up to the next empty line after any tag, but Notion writes it right after its aside.</summary>
    private sealed class PureHtmlParser : HtmlBlockParser
    {
        public override BlockState TryOpen(BlockProcessor processor) =>
            PureHtml().IsMatch(processor.Line.AsSpan()) ? base.TryOpen(processor) : BlockState.None;

        public override BlockState TryContinue(BlockProcessor processor, Block block) =>
            block is HtmlBlock { Type: HtmlBlockType.InterruptingBlock, Lines: { Count: > 0 } lines }
            && processor is { Indent: 0, CurrentChar: not '<' } && HtmlEnd().IsMatch(lines.Lines[lines.Count - 1].Slice.AsSpan())
                ? BlockState.None
                : base.TryContinue(processor, block);
    }

    /// <summary>MkDocs' <c>!!! note</c>, <c>??? note</c> and <c>=== "Tab"</c>, which hold the indented lines below them.</summary>
    private sealed class AdmonitionParser : BlockParser
    {
        private const int Indent = 4;

        public AdmonitionParser() => OpeningCharacters = ['!', '?', '='];

        public override BlockState TryOpen(BlockProcessor processor)
        {
            if (processor.IsCodeIndent || AdmonitionStart().Match(processor.Line.ToString()) is not { Success: true } start)
                return BlockState.None;
            string title = start.Groups["title"].Value.Trim().Trim('"');
            string label = WikiSyntax.Label(start.Groups["kind"].Value, title, isFolded: start.Groups["mark"].Value == "???");
            var span = new SourceSpan(processor.Start, processor.Line.End);
            processor.NewBlocks.Push(new Admonition(this, label) { Column = processor.Column, Span = span });
            return BlockState.ContinueDiscard;
        }

        public override BlockState TryContinue(BlockProcessor processor, Block block)
        {
            if (processor.IsBlankLine) return BlockState.Continue;
            if (!processor.IsCodeIndent) return BlockState.None;
            processor.GoToColumn(processor.ColumnBeforeIndent + Indent);
            return BlockState.Continue;
        }
    }
}

/// <summary>A callout of MkDocs, with the Markdown of its first line.</summary>
internal sealed class Admonition(BlockParser parser, string label) : QuoteBlock(parser)
{
    public string Label => label;
}
