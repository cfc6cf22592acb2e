using KafkaQuiz.Content.Notes;
using KafkaQuiz.Data.Banks;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Exchange;
using KafkaQuiz.Exchange.Notes;
using KafkaQuiz.Web.Features.Authoring.Banks;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Platform.Api;

namespace KafkaQuiz.Web.Features.Authoring.Notes;

/// <summary>A note to save.</summary>
/// <param name="Title">Up to 100 characters; if empty, the text's leading <c># Title</c>. It and the section take effect at once.</param>
/// <param name="Section">The section of the course beside which it stands, such as <c>4.3</c>; empty or omitted for none.</param>
/// <param name="Text">Markdown.</param>
/// <param name="Revision">The revision that the edit is based on; 0 or omitted for a new note.</param>
/// <param name="Publish">Whether to publish the text. Otherwise it is saved as a draft, which may have errors.</param>
[WritesBack(typeof(NoteApi.BankNoteJson))]
public sealed record NoteBody(string? Title, string? Section, string? Text, int? Revision, bool? Publish);

/// <summary>What came of a save, with the note as it is stored now.</summary>
internal sealed record NoteSaveResult(SaveStatus Status, BankNote? Stored, FormErrors Errors);

/// <summary>Saves, publishes and deletes the notes of a bank.</summary>
internal sealed class SaveNote(KafkaQuizDbContext database, CheckNote check, CurrentCourse course)
{
    /// <summary>A page that is too long to publish can be kept as a draft while it is split.</summary>
    public const int MaxDraftLength = OwnNoteText.MaxLength * 5;

    public static FormErrors BankIsFull => new("", T(
        $"문제 은행 하나에 노트를 {BankArchive.MaxNotes}개까지 둘 수 있습니다.", $"A bank can have up to {BankArchive.MaxNotes} notes."));

    public static string Normalize(string? text) =>
        (text ?? "").ReplaceLineEndings("\n").Replace("\0", "", StringComparison.Ordinal).Trim('\n');

    /// <param name="bank">Opened by an editor.</param>
    /// <param name="name">The note's name within the bank.</param>
    /// <param name="form">The new state.</param>
    /// <param name="cancellationToken">Ends the writing.</param>
    public async Task<NoteSaveResult> HandleAsync(OpenBank bank, string name, NoteBody form, CancellationToken cancellationToken)
    {
        string text = Normalize(form.Text);
        var typed = new BankNote
        {
            Id = ReadBankNotes.GetId(bank, name),
            BankKey = bank.Key,
            Title = ReadTitle(form.Title, text),
            Section = form.Section ?? "",
            Draft = text,
        };
        var errors = CheckFields(name, typed);
        if (errors.Count == 0 && form.Publish == true) errors = await CheckTextAsync(bank, typed.Draft, cancellationToken);
        if (errors.Count > 0) return new(SaveStatus.Invalid, null, errors);
        return await database.InOneTransactionAsync(() => StoreAsync(typed, form, cancellationToken), cancellationToken);
    }

    /// <returns>Null if there is no such note.</returns>
    public Task<FormErrors?> DeleteAsync(OpenBank bank, string name, CancellationToken cancellationToken) =>
        database.InOneTransactionAsync<FormErrors?>(
            async () =>
            {
                string id = ReadBankNotes.GetId(bank, name);
                if (await database.IsNoteUsedAsync(bank.Key, id, cancellationToken))
                    return new("", T("수업의 목록에 있는 노트는 삭제할 수 없습니다.", "A note cannot be deleted while a class has it in its list."));
                return await database.Set<BankNote>().Where(note => note.Id == id).ExecuteDeleteAsync(cancellationToken) == 0 ? null : [];
            },
            cancellationToken);

    private static string ReadTitle(string? typed, string text) => Remark.Read(typed).ReplaceLineEndings(" ") is { Length: > 0 } title
        ? title
        : QuestionTexts.Shorten(Remark.Read(OwnNoteReader.FindTitle(text)).ReplaceLineEndings(" "), BankNote.TitleMaxLength);

    private FormErrors CheckFields(string name, BankNote typed)
    {
        var errors = new FormErrors();
        if (name.Length > BankNote.NameMaxLength)
            errors[""] = T($"노트의 id는 {BankNote.NameMaxLength}자 이하여야 합니다.", $"A note's id has at most {BankNote.NameMaxLength} characters.");
        if (typed.Title.Length == 0) errors["title"] = T("제목을 입력해 주세요.", "Enter a title.");
        else if (Remark.Fault(typed.Title, BankNote.TitleMaxLength) is { } tooLong) errors["title"] = tooLong;
        if (typed.Section.Length > 0 && course.Content.FindSection(typed.Section) is null)
            errors["section"] = T("코스에 없는 절입니다.", "The course has no such section.");
        if (typed.Draft.Length > MaxDraftLength)
            errors["text"] = T("저장하지 않았습니다. ", "Nothing was saved. ") + CheckNote.Describe(OwnNoteReader.Read(typed.Draft).Problems[0]);
        return errors;
    }

    private async Task<FormErrors> CheckTextAsync(OpenBank bank, string markdown, CancellationToken cancellationToken)
    {
        if (string.IsNullOrWhiteSpace(markdown)) return new("text", T("내용을 입력해 주세요.", "Enter the note's text."));
        var errors = (await check.HandleAsync(bank, OwnNoteReader.Read(markdown), cancellationToken)).FindAll(problem => problem.IsError);
        return errors.Count == 0 ? [] : new FormErrors("text", string.Join('\n', errors.Select(CheckNote.Describe)));
    }

    private async Task<NoteSaveResult> StoreAsync(BankNote typed, NoteBody form, CancellationToken cancellationToken)
    {
        var notes = database.Set<BankNote>();
        var row = await notes.SingleOrDefaultAsync(note => note.Id == typed.Id, cancellationToken);
        bool isSame = row is not null && (row.Title, row.Section, row.Draft) == (typed.Title, typed.Section, typed.Draft);

        // The same text from an older revision is the same save sent again, and overwrites nothing.
        if (row is not null && !isSame && row.Revision != form.Revision)
        {
            return new(SaveStatus.Conflict, row, new("", T(
                "편집하는 동안 다른 사용자나 다른 탭에서 이 노트를 변경하여 저장하지 못했습니다. 변경 내용을 반영한 뒤 다시 저장하세요.",
                "Nothing was saved: somebody else, or another tab, has saved this note. Merge the differences, then save again.")));
        }

        if (row is null && await notes.CountAsync(note => note.BankKey == typed.BankKey, cancellationToken) >= BankArchive.MaxNotes)
            return new(SaveStatus.Invalid, null, BankIsFull);

        row ??= notes.Add(new() { Id = typed.Id, BankKey = typed.BankKey }).Entity;
        bool isPublishing = form.Publish == true;
        if (!isSame || (isPublishing && row.HasDraft)) row.Revision++;
        (row.Title, row.Section, row.Draft) = (typed.Title, typed.Section, typed.Draft);
        if (isPublishing) (row.PublishedTitle, row.PublishedSection, row.Published) = (row.Title, row.Section, row.Draft);
        await database.SaveChangesAsync(cancellationToken);
        database.Entry(row).State = EntityState.Detached;
        return new(SaveStatus.Saved, row, []);
    }
}
