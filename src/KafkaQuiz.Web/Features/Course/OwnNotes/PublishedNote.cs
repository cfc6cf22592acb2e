using KafkaQuiz.Content.Notes;
using KafkaQuiz.Content.Questions.Own;
using KafkaQuiz.Exchange.Notes;

namespace KafkaQuiz.Web.Features.Course.OwnNotes;

/// <summary>An instructor's published note, as lists name it.</summary>
/// <param name="Id">The bank's key, a slash and the note's name.</param>
/// <param name="Title">In the language that its author chose.</param>
/// <param name="Section">The section of the course beside which it stands; empty for none.</param>
/// <param name="Revision">Changes whenever the note does.</param>
public sealed record NoteEntry(string Id, string Title, string Section, int Revision)
{
    public string Title { get; } = HiddenText.RemoveFromTitle(Title);

    public string Address => NoteAddress.FromId(Id);

    public string BankKey => OwnQuestion.GetBankKey(Id);
}

/// <summary>The same with its text.</summary>
public sealed class PublishedNote(NoteEntry entry, string markdown)
{
    public NoteEntry Entry { get; } = entry;

    public OwnNoteText Text { get; } = OwnNoteReader.Read(markdown).WithoutTitle(entry.Title);

    /// <summary>Its examples as the playground runs them; null if it has none.</summary>
    internal SectionNote? ToExamples()
    {
        var text = new NoteText("", []) { Setup = Text.Setup, Commands = Text.Commands };
        return text.Commands.Count == 0 ? null : new(Entry.Id, text, text);
    }
}

internal static class NoteAddress
{
    /// <param name="id">That of a section, or of an instructor's note.</param>
    public static string FromId(string id) => OwnQuestion.IsOwn(id) ? $"/notes/{id}" : $"/sections/{id}";
}
