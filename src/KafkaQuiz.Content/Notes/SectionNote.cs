namespace KafkaQuiz.Content.Notes;

/// <summary>What a learner reads before the questions of a section: <c>questions/chNN/SECTION.note.ko.md</c> and <c>.en.md</c>.</summary>
/// <param name="Section">The section: <c>4.3</c>.</param>
/// <param name="Ko">The note in Korean.</param>
/// <param name="En">The same in English: its paragraphs have the same anchors in the same order.</param>
public sealed record SectionNote(string Section, NoteText Ko, NoteText En)
{
    /// <summary>The note in a language.</summary>
    public NoteText In(Language language) => language == Language.Ko ? Ko : En;
}

/// <summary>A note in one language.</summary>
/// <param name="Intro">Markdown above the first heading; may be empty.</param>
/// <param name="Paragraphs">What follows each heading.</param>
public sealed record NoteText(string Intro, IReadOnlyList<NoteParagraph> Paragraphs)
{
    /// <summary>The cluster on which <see cref="Commands"/> run.</summary>
    public NoteSetup Setup { get; init; } = NoteSetup.Default;

    /// <summary>The examples that a reader can run, in order. Each may rely on those before it.</summary>
    public IReadOnlyList<NoteCommand> Commands { get; init; } = [];

    /// <summary>The paragraph of an anchor, or null.</summary>
    public NoteParagraph? Paragraph(string anchor) => Paragraphs.FirstOrDefault(paragraph => paragraph.Anchor == anchor);
}

/// <summary>A heading of a note and what it says: <c>## One reader for each partition {#one-owner}</c>.</summary>
/// <param name="Anchor">The id of the objective that it teaches, or a name of its own; links end here.</param>
/// <param name="Title">The heading, Markdown without blocks.</param>
/// <param name="Body">Markdown, with figures as fenced blocks.</param>
/// <param name="Line">Line of the heading in the file, from 1.</param>
public sealed record NoteParagraph(string Anchor, string Title, string Body, int Line);
