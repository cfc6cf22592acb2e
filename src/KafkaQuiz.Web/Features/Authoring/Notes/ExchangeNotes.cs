using KafkaQuiz.Content.Labs;
using KafkaQuiz.Content.Notes;
using KafkaQuiz.Data.Banks;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Exchange;
using KafkaQuiz.Exchange.Notes;
using KafkaQuiz.Web.Features.Authoring.Banks;
using KafkaQuiz.Web.Features.Authoring.OwnLabs;
using KafkaQuiz.Web.Features.Course;

namespace KafkaQuiz.Web.Features.Authoring.Notes;

/// <summary>The notes' part of a bank's export and import, with their pictures and the instructors' labs that they lead to.</summary>
internal sealed class ExchangeNotes(
    KafkaQuizDbContext database, ReadBankNotes read, SaveNote save, BankWrites writes, ManageLabs labs, CurrentCourse course)
{
    /// <summary>The published notes, and the published versions of those of their labs that the user may read.</summary>
    /// <param name="images">All of the bank's, by their path.</param>
    /// <param name="cancellationToken">Ends the reading.</param>
    public async Task<BankNotes> CollectAsync(OpenBank bank, Dictionary<string, QuestionImage> images, CancellationToken cancellationToken)
    {
        var rows = await read.Query(bank).Where(note => note.Published != null).OrderBy(note => note.Id).ToListAsync(cancellationToken);
        var notes = rows.ConvertAll(
            row => new ArchivedText(ReadBankNotes.GetName(row.Id), row.PublishedTitle, row.Published!, row.PublishedSection));
        var labIds = ListTargets(notes, NotePartKind.Lab);
        var ownLabs = await (
            from lab in database.LabsReadableBy(bank.UserId)
            join version in database.Set<InstructorLabVersion>() on lab.Id equals version.LabId
            where labIds.Contains(lab.Id) && version.Number == lab.PublishedVersion
            orderby lab.Id
            select new ArchivedText(lab.Id, lab.Title, version.Yaml, "")).ToListAsync(cancellationToken);
        var pictures = ListTargets(notes, NotePartKind.Picture).Select(hash => images.GetValueOrDefault(QuestionImage.PathPrefix + hash));
        return new(notes, ownLabs, [.. pictures.OfType<QuestionImage>()]);
    }

    /// <summary>Without the notes that the bank has, so that importing again changes nothing; null if none is left.</summary>
    public async Task<BankNotes?> SkipKnownAsync(OpenBank bank, BankNotes? archived, CancellationToken cancellationToken)
    {
        if (archived is null) return null;
        var known = await read.Query(bank).Select(note => note.Id).ToListAsync(cancellationToken);
        var notes = archived.Notes.Where(note => !known.Contains(ReadBankNotes.GetId(bank, note.Id))).ToList();
        var readable = await database.LabsReadableBy(bank.UserId).Select(lab => lab.Id).ToListAsync(cancellationToken);
        var missing = ListTargets(notes, NotePartKind.Lab).Except(readable).Where(OwnLab.IsOwn).ToList();
        return notes.Count == 0 ? null : new(notes, [.. archived.Labs.Where(lab => missing.Contains(lab.Id))], archived.Images);
    }

    /// <returns>Why the notes do not fit; null if they do.</returns>
    public async Task<FormErrors?> CheckRoomAsync(OpenBank bank, BankNotes archived, CancellationToken cancellationToken) =>
        await read.Query(bank).CountAsync(cancellationToken) + archived.Notes.Count > BankArchive.MaxNotes ? SaveNote.BankIsFull : null;

    /// <summary>In the import's transaction, after its questions. A note with an error stays a draft, and so does every lab.</summary>
    public async Task ImportAsync(OpenBank bank, BankNotes archived, bool publish, CancellationToken cancellationToken)
    {
        foreach (var image in archived.Images) await writes.AddImageAsync(bank, image, cancellationToken);
        await writes.CommitAsync(bank, changesPublished: false, cancellationToken);

        var newIds = new Dictionary<string, string>();
        foreach (var lab in archived.Labs) newIds[lab.Id] = await AddLabAsync(bank.UserId, lab, cancellationToken) ?? lab.Id;
        foreach (var note in archived.Notes)
        {
            string text = string.Join('\n', note.Text.Split('\n').Select(line => Relink(line, newIds)));
            string section = course.Content.FindSection(note.Section) is null ? "" : note.Section;
            var form = new NoteBody(ReadTitle(note), section, text, 0, publish);
            if ((await save.HandleAsync(bank, note.Id, form, cancellationToken)).Status != SaveStatus.Saved)
                await save.HandleAsync(bank, note.Id, form with { Publish = false }, cancellationToken);
        }
    }

    private static List<string> ListTargets(List<ArchivedText> notes, NotePartKind kind) =>
        [.. notes.SelectMany(note => OwnNoteReader.Read(note.Text).ListTargets(kind)).Distinct()];

    private static string Relink(string line, Dictionary<string, string> newIds) =>
        line.StartsWith(OwnNoteText.LabMark, StringComparison.Ordinal)
        && newIds.TryGetValue(line[OwnNoteText.LabMark.Length..].TrimEnd(), out string? id)
            ? OwnNoteText.LabMark + id
            : line;

    private static string ReadTitle(ArchivedText text) => Remark.Read(text.Title).ReplaceLineEndings(" ") is { Length: > 0 } title
        ? QuestionTexts.Shorten(title, BankNote.TitleMaxLength)
        : text.Id;

    /// <returns>The new lab's id; null if the user has as many labs as one can have.</returns>
    private async Task<string?> AddLabAsync(Guid owner, ArchivedText archived, CancellationToken cancellationToken)
    {
        if ((await labs.CreateAsync(owner, null, cancellationToken)).Lab is not { } lab) return null;
        (lab.Title, lab.Yaml) = (ReadTitle(archived), archived.Text.Replace("\0", "", StringComparison.Ordinal));
        database.Update(lab);
        await database.SaveChangesAsync(cancellationToken);
        return lab.Id;
    }
}
