using KafkaQuiz.Data.Banks;
using KafkaQuiz.Web.Features.Authoring.Banks;

namespace KafkaQuiz.Web.Features.Authoring.Notes;

/// <summary>A note in the list of its bank.</summary>
/// <param name="Id">The bank's key, a slash and the note's name. A class's list of work refers to it as <c>note:ID</c>.</param>
/// <param name="Title">What lists call it.</param>
/// <param name="IsPublished">Whether classes can have it.</param>
/// <param name="HasDraft">Whether it has unpublished changes.</param>
public sealed record BankNoteEntry(string Id, string Title, bool IsPublished, bool HasDraft);

/// <summary>Reads the notes of a bank, with their drafts, for those who may open it.</summary>
internal sealed class ReadBankNotes(KafkaQuizDbContext database)
{
    public static string GetId(OpenBank bank, string name) => $"{bank.Key}/{name}";

    public static string GetName(string id) => id.Split('/')[1];

    public static string EditorAddress(OpenBank bank, string name) => $"{bank.Address}/notes/{name}";

    public IQueryable<BankNote> Query(OpenBank bank) => database.Set<BankNote>().AsNoTracking().Where(note => note.BankKey == bank.Key);

    public Task<List<BankNoteEntry>> ListAsync(OpenBank bank, CancellationToken cancellationToken) => Query(bank)
        .OrderBy(note => note.Title).ThenBy(note => note.Id)
        .Select(note => new BankNoteEntry(
            note.Id,
            note.Title,
            note.Published != null,
            note.Draft != note.Published || note.Title != note.PublishedTitle || note.Section != note.PublishedSection))
        .ToListAsync(cancellationToken);

    public Task<BankNote?> FindAsync(OpenBank bank, string name, CancellationToken cancellationToken)
    {
        string id = GetId(bank, name);
        return Query(bank).SingleOrDefaultAsync(note => note.Id == id, cancellationToken);
    }
}
