using System.Security.Claims;
using KafkaQuiz.Content.Notes;
using KafkaQuiz.Data.Banks;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Course.OwnNotes;

namespace KafkaQuiz.Web.Features.Authoring.Notes;

/// <summary>A published note as one reader gets it.</summary>
/// <param name="Embeds">Its questions and labs.</param>
/// <param name="CanRun">False for an administrator who reads it only as such.</param>
public sealed record OpenNote(PublishedNote Note, NoteEmbeds Embeds, bool CanRun)
{
    public string Images => Note.Entry.Address + "/images";

    public NoteQuestion? FindQuestion(string? name) => Embeds.Questions.FirstOrDefault(question => question.Name == name);
}

/// <summary>Opens a published note and its pictures.</summary>
internal sealed class ReadNote(KafkaQuizDbContext database, NoteCatalog catalog, ReadEmbeds embeds)
{
    /// <returns>Null if there is no such note, or the user may not read it.</returns>
    public async Task<OpenNote?> HandleAsync(ClaimsPrincipal user, string key, string name, CancellationToken cancellationToken)
    {
        var (note, isReader) = await FindAsync(user, $"{key}/{name}", cancellationToken);
        return note is null ? null : new(note, await embeds.HandleAsync(user.UserId(), key, note.Text, cancellationToken), isReader);
    }

    /// <summary>Only a picture that the note or one of its questions shows: the bank's others may belong to an exam.</summary>
    public async Task<BankImage?> FindImageAsync(
        ClaimsPrincipal user, string key, string name, string hash, CancellationToken cancellationToken)
    {
        if ((await FindAsync(user, $"{key}/{name}", cancellationToken)).Note is not { } note) return null;
        bool isShown = note.Text.ListTargets(NotePartKind.Picture).Contains(hash)
            || (await embeds.ListQuestionsAsync(key, note.Text, cancellationToken)).Exists(question => question.Picture == hash);
        if (!isShown) return null;
        return await database.Set<BankImage>().AsNoTracking()
            .SingleOrDefaultAsync(image => image.BankKey == key && image.Hash == hash, cancellationToken);
    }

    private async Task<(PublishedNote? Note, bool IsReader)> FindAsync(ClaimsPrincipal user, string id, CancellationToken cancellationToken)
    {
        if (await catalog.FindAsync(user.UserId(), id, cancellationToken) is { } note) return (note, true);
        return (user.IsAdministrator() ? await catalog.FindInAnyClassAsync(id, cancellationToken) : null, false);
    }
}
