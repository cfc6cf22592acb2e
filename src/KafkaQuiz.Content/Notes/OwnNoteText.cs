namespace KafkaQuiz.Content.Notes;

/// <summary>An instructor's own note, cut into what a page shows. <c>docs/reference/own-questions.md#notes</c> describes the format.</summary>
/// <param name="Parts">In the order of the text.</param>
/// <param name="Setup">The cluster on which its examples run.</param>
/// <param name="Problems">What is wrong with the text itself. Whether its pictures, questions and labs exist is not checked.</param>
public sealed record OwnNoteText(IReadOnlyList<NotePart> Parts, NoteSetup Setup, IReadOnlyList<NoteProblem> Problems)
{
    /// <summary>Maximum number of characters of a published note: some 25 printed pages.</summary>
    public const int MaxLength = 50_000;

    /// <summary>Maximum number of pictures, questions and labs in one note.</summary>
    public const int MaxEmbeds = 100;

    /// <summary>What a line that shows a question begins with. The question's id within the bank follows.</summary>
    public const string QuestionMark = "::question ";

    /// <summary>What a line that leads to a lab begins with. The lab's id follows.</summary>
    public const string LabMark = "::lab ";

    /// <summary>The examples that a reader can run, in order.</summary>
    public IReadOnlyList<NoteCommand> Commands => [.. Parts.Select(part => part.Command).OfType<NoteCommand>()];

    /// <summary>Its source as readers may have it: without front matter, comments and hidden elements.</summary>
    public string Markdown { get; init; } = "";

    /// <summary>Its links to addresses of this site, which may just as well be those of the wiki that it came from.</summary>
    public IReadOnlyList<NoteSiteLink> SiteLinks { get; init; } = [];

    /// <summary>The anchor of the heading that <see cref="WithoutTitle"/> has left out, to which links may lead.</summary>
    public string? TitleAnchor { get; init; }

    /// <summary>The note without a first heading that only repeats its title, which its page shows already.</summary>
    public OwnNoteText WithoutTitle(string title) =>
        Parts is [{ Title: { } first }, ..] && ToPlainText(first).Equals(ToPlainText(title), StringComparison.OrdinalIgnoreCase)
            ? this with { Parts = [.. Parts.Skip(1)], TitleAnchor = Parts[0].Target }
            : this;

    /// <summary>The hashes of its pictures, the names of its questions or the ids of its labs, each once.</summary>
    public IReadOnlyList<string> ListTargets(NotePartKind kind) =>
        [.. Parts.Where(part => part.Kind == kind).Select(part => part.Target).Distinct()];

    /// <summary>A heading without its bold and code marks, and without the number signs that may close it.</summary>
    private static string ToPlainText(string heading)
    {
        string text = heading.Replace("**", "", StringComparison.Ordinal).Replace("`", "", StringComparison.Ordinal);
        var words = text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries);
        return string.Join(' ', words is [.., var last] && last.Trim('#').Length == 0 ? words[..^1] : words);
    }
}

/// <summary>What a part of an own note is.</summary>
public enum NotePartKind
{
    /// <summary>Running text, with lower headings, tables and code. It is not sanitized yet.</summary>
    Html,

    /// <summary>Figures, and examples in several programming languages.</summary>
    Markdown,

    /// <summary>A heading of the first or second level.</summary>
    Heading,

    /// <summary>An example that can be run.</summary>
    Example,

    /// <summary>An image of the note's bank.</summary>
    Picture,

    /// <summary>A question of the note's bank.</summary>
    Question,

    /// <summary>A lab of the course, or an instructor's.</summary>
    Lab,
}

/// <summary>A part of an own note.</summary>
/// <param name="Kind">What it is.</param>
/// <param name="Text">The Markdown, the HTML of text or of a heading, or the picture's description; otherwise empty.</param>
/// <param name="Target">The heading's anchor, the picture's hash, the question's name or the lab's id; otherwise empty.</param>
/// <param name="Line">From 1, for an example, a picture, a question or a lab.</param>
public sealed record NotePart(NotePartKind Kind, string Text, string Target, int Line)
{
    /// <summary>Null unless it is an example.</summary>
    public NoteCommand? Command { get; init; }

    /// <summary>A heading as plain text; null for other parts.</summary>
    public string? Title { get; init; }

    /// <summary>Whether it is a heading of the first level.</summary>
    public bool IsTopHeading { get; init; }
}

/// <summary>A link of a note whose address begins with a slash.</summary>
/// <param name="Line">From 1.</param>
/// <param name="Address">As it is written.</param>
public sealed record NoteSiteLink(int Line, string Address);

/// <summary>Something for the author to correct.</summary>
/// <param name="Line">From 1; 0 for the whole note.</param>
/// <param name="Message">What is wrong, and what to do.</param>
/// <param name="IsError">Whether it keeps the note from being published.</param>
public sealed record NoteProblem(int Line, LocalizedText Message, bool IsError = true);
