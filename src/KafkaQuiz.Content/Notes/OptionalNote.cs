namespace KafkaQuiz.Content.Notes;

/// <summary>A note on an idea that labs use but no section teaches. No question asks about it, and it does not count as progress.</summary>
/// <param name="Id">The name of its files: <c>questions/optional/ID.note.ko.md</c> and <c>.en.md</c>.</param>
/// <param name="Title">Its name.</param>
/// <param name="Labs">The ids of the labs that link to it.</param>
/// <param name="Text">Its paragraphs in both languages.</param>
public sealed record OptionalNote(string Id, LocalizedText Title, IReadOnlyList<string> Labs, SectionNote Text);
