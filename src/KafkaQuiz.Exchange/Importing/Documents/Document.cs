using KafkaQuiz.Content;
using KafkaQuiz.Exchange.Importing.Texts;

namespace KafkaQuiz.Exchange.Importing.Documents;

/// <summary>What a Word, Hangul or PDF file contains. <see cref="DocumentWriter"/> decides what of it is read, and how.</summary>
/// <param name="Blocks">In reading order.</param>
internal sealed record Document(List<Block> Blocks)
{
    public IReadOnlyList<UnreadPage> UnreadPages { get; init; } = [];
}

/// <param name="Number">From 1.</param>
/// <param name="Reason">Why nothing of it is among the blocks.</param>
internal sealed record UnreadPage(int Number, LocalizedText Reason);

internal closed record Block;

/// <param name="Inlines">An automatic number or bullet is its first run.</param>
internal sealed record Paragraph(List<Inline> Inlines) : Block;

internal sealed record Table(List<List<Cell>> Rows) : Block;

/// <param name="Blocks">Its content.</param>
/// <param name="Column">Its first column, from 0.</param>
internal sealed record Cell(List<Block> Blocks, int Column)
{
    public int ColumnSpan { get; init; } = 1;

    public int RowSpan { get; set; } = 1;
}

internal closed record Inline;

internal sealed record Run(string Text, RunFormat Format = default) : Inline;

internal readonly record struct RunFormat(Emphasis Emphasis, TextPosition Position, Visibility Visibility);

internal enum TextPosition : byte
{
    Baseline,
    Superscript,
    Subscript,
}

internal enum Visibility : byte
{
    Shown,
    Struck,

    /// <summary>Not printed, and takes no room.</summary>
    Hidden,

    /// <summary>In the colour of its background, so that it leaves a gap.</summary>
    Invisible,
}

/// <summary>A picture, or a drawing or formula that cannot be written as text.</summary>
/// <param name="File">Null if the document has no image file for it.</param>
internal sealed record Picture(byte[]? File = null) : Inline, ILineMark
{
    /// <summary>The name of its file, for messages.</summary>
    public string Name { get; init; } = "";

    public string Description { get; init; } = "";

    /// <summary>Whether the file is surely what is printed at this place: it is neither cropped nor turned, and does not float.</summary>
    public bool IsAsPrinted { get; init; }
}

/// <summary>A footnote or an endnote, at the place of its mark.</summary>
internal sealed record Note(bool IsEndnote, string Number, List<Block> Blocks) : Inline;

/// <summary>A text box, a table or a floating picture. It is read after the paragraph to which it is anchored.</summary>
internal sealed record Anchored(List<Block> Blocks) : Inline
{
    /// <summary>Whether it is set like a letter, so that it is read before the rest of its paragraph.</summary>
    public bool IsInText { get; init; }
}

/// <summary>Something at this place was left out or may be misread, so its question waits for confirmation.</summary>
internal sealed record Warning(LocalizedText Doubt) : Inline, ILineMark;

/// <summary>The page on which a paragraph begins, where the file says so. It helps the user to find a question in the original.</summary>
internal sealed record PageMark(int Number) : Inline, ILineMark;
