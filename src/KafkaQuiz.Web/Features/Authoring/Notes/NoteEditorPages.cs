using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Content.Notes;
using KafkaQuiz.Data.Banks;
using KafkaQuiz.Exchange;
using KafkaQuiz.Exchange.Notes;
using KafkaQuiz.Web.Features.Authoring.Banks;
using KafkaQuiz.Web.Features.Labs;

namespace KafkaQuiz.Web.Features.Authoring.Notes;

/// <summary>What the editor of a note shows.</summary>
/// <param name="Bank">Opened by an editor.</param>
/// <param name="Name">The note's name within the bank.</param>
/// <param name="Form">What the fields hold.</param>
/// <param name="Text">The same text, parsed.</param>
/// <param name="Embeds">Its questions and labs.</param>
public sealed record NoteEditorState(OpenBank Bank, string Name, NoteBody Form, OwnNoteText Text, NoteEmbeds Embeds)
{
    /// <summary>Null for a note that was never saved.</summary>
    public BankNote? Stored { get; init; }

    public IReadOnlyList<NoteProblem> Problems { get; init; } = [];

    /// <summary>The questions that can be added.</summary>
    public IReadOnlyList<BankListEntry> Questions { get; init; } = [];

    /// <summary>The user's own labs that can be added.</summary>
    public IReadOnlyList<LabDefinition> Labs { get; init; } = [];

    public string Address => ReadBankNotes.EditorAddress(Bank, Name);

    /// <summary>The form sends this back to say which advice its author has been shown. It outlasts edits that only move lines.</summary>
    public static string Summarize(IEnumerable<NoteProblem> problems) => Convert.ToHexString(SHA256.HashData(
        Encoding.UTF8.GetBytes(string.Concat(problems.Where(problem => !problem.IsError).Select(problem => problem.Message.En)))));
}

/// <summary>The editor of a note. One form does everything without a script; the pressed button says what.</summary>
internal sealed class NoteEditorPages(
    ReadBankNotes notes, SaveNote save, CheckNote check, ReadEmbeds embeds, ReadBank questions, SaveQuestion images, LabCatalog labs)
{
    /// <summary>Room for a text or a picture far over its limit, so that it gets the editor's message and the form is not lost.</summary>
    private const int MaxBodyBytes = 16 * 1024 * 1024;

    private const int MaxOfferedQuestions = 300;

    /// <summary>The note was to be published, but its author has yet to see what it leaves out.</summary>
    private const string Held = "held";

    public static void Map(RouteGroupBuilder bank)
    {
        bank.MapGet("/new-note", New).For(BankRole.Editor);
        bank.MapGet("/notes/{name}", ShowAsync).For(BankRole.Editor);
        bank.MapPost("/notes/{name}", PostAsync).For(BankRole.Editor)
            .WithMetadata(new BodyLimit(MaxBodyBytes)).WithFormOptions(valueLengthLimit: MaxBodyBytes);
        bank.MapPost("/notes/{name}/delete", DeleteAsync).For(BankRole.Editor);
    }

    /// <summary>A new note has its address from the start, so that saving twice stores it once.</summary>
    public static SeeOther StartNote(OpenBank bank) =>
        new(ReadBankNotes.EditorAddress(bank, "n-" + RandomNumberGenerator.GetHexString(12, lowercase: true)));

    private static SeeOther New(string bank, BankAccess access) => StartNote(access.Opened(bank));

    private static Task<IResult> ShowAsync(
        string bank, string name, string? saved, BankAccess access, NoteEditorPages pages, CancellationToken cancellationToken) =>
        pages.RenderAsync(access.Opened(bank), name, null, [], saved, cancellationToken);

    private static Task<IResult> PostAsync(
        string bank, string name, IFormCollection form, BankAccess access, NoteEditorPages pages, CancellationToken cancellationToken) =>
        pages.EditAsync(access.Opened(bank), name, form, cancellationToken);

    private static async Task<IResult> DeleteAsync(
        string bank, string name, BankAccess access, SaveNote save, NoteEditorPages pages, CancellationToken cancellationToken) =>
        await save.DeleteAsync(access.Opened(bank), name, cancellationToken) is { Count: > 0 } errors
            ? await pages.RenderAsync(access.Opened(bank), name, null, errors, saved: null, cancellationToken)
            : new SeeOther(access.Opened(bank).Address);

    private async Task<IResult> EditAsync(OpenBank bank, string name, IFormCollection form, CancellationToken cancellationToken)
    {
        var errors = new FormErrors();
        string text = await AppendChosenAsync(bank, form, errors, cancellationToken);
        int revision = int.TryParse(form["revision"], NumberStyles.None, CultureInfo.InvariantCulture, out int number) ? number : 0;
        var typed = new NoteBody(form["title"], form["section"], text, revision, form["do"] == "publish");
        if (errors.Count > 0) return await RenderAsync(bank, name, typed, errors, saved: null, cancellationToken);

        bool isHeld = typed.Publish == true && await HasUnseenAdviceAsync(bank, text, form["advice"], cancellationToken);
        var result = await save.HandleAsync(bank, name, isHeld ? typed with { Publish = false } : typed, cancellationToken);
        if (result.Status == SaveStatus.Saved)
            return new SeeOther($"{ReadBankNotes.EditorAddress(bank, name)}?saved={(isHeld ? Held : "1")}");

        errors = result.Errors;
        if (result.Status == SaveStatus.Invalid && typed.Publish == true)
        {
            result = await save.HandleAsync(bank, name, typed with { Publish = false }, cancellationToken);
            if (result.Status != SaveStatus.Saved) errors = result.Errors;
            else errors[""] = T("오류가 있어 게시하지 않고 초안으로 저장했습니다.", "The note has errors, so it was saved as a draft and not published.");
        }

        typed = typed with { Revision = result.Stored?.Revision ?? revision };
        return await RenderAsync(bank, name, typed, errors, saved: null, cancellationToken, result.Status == SaveStatus.Conflict);
    }

    private async Task<bool> HasUnseenAdviceAsync(OpenBank bank, string text, string? seen, CancellationToken cancellationToken)
    {
        var problems = await check.HandleAsync(bank, OwnNoteReader.Read(text), cancellationToken);
        return problems.Count > 0 && !problems.Exists(problem => problem.IsError) && NoteEditorState.Summarize(problems) != seen;
    }

    /// <summary>The text, with a line for the picture, the question and the lab that were chosen below it.</summary>
    private async Task<string> AppendChosenAsync(
        OpenBank bank, IFormCollection form, FormErrors errors, CancellationToken cancellationToken)
    {
        List<string> blocks = [SaveNote.Normalize(form["text"])];
        if (form.Files["image"] is { Length: > 0 } upload)
        {
            await using var content = upload.OpenReadStream();
            byte[] bytes = await ExchangeQuestions.ReadUploadAsync(content, QuestionImage.MaxBytes, cancellationToken);
            string description = Remark.Read(form["description"]).ReplaceLineEndings(" ").Replace('[', '(').Replace(']', ')');
            if (description.Length == 0) description = T("그림", "Picture");
            if (await images.UploadAsync(bank, bytes, cancellationToken) is { } image) blocks.Add($"![{description}]({image.Path})");
            else errors["image"] = SaveQuestion.ImageError;
        }

        if (form["question"].ToString() is { Length: > 0 } question) blocks.Add(OwnNoteText.QuestionMark + question);
        if (form["lab"].ToString() is { Length: > 0 } lab) blocks.Add(OwnNoteText.LabMark + lab);
        return SaveNote.Normalize(string.Join("\n\n", blocks));
    }

    private async Task<IResult> RenderAsync(
        OpenBank bank, string name, NoteBody? typed, FormErrors errors, string? saved, CancellationToken cancellationToken,
        bool hasConflict = false)
    {
        var stored = await notes.FindAsync(bank, name, cancellationToken);
        var form = typed ?? new(stored?.Title, stored?.Section, stored?.Draft, stored?.Revision ?? 0, false);
        var text = OwnNoteReader.Read(form.Text ?? "").WithoutTitle(string.IsNullOrEmpty(form.Title) ? stored?.Title ?? "" : form.Title);
        var state = new NoteEditorState(bank, name, form, text, await embeds.HandleAsync(bank.UserId, bank.Key, text, cancellationToken))
        {
            Stored = stored,
            Problems = await check.HandleAsync(bank, text, cancellationToken),
            Questions = (await questions.OfferAsync(bank, [], MaxOfferedQuestions, cancellationToken)).Offered,
            Labs = await labs.ListAssignableAsync(bank.UserId, cancellationToken),
        };
        var page = NoteEditorPage.Render(
            new() { State = state, Errors = errors, IsSaved = saved is not null, IsHeld = saved == Held, HasConflict = hasConflict })
            .WithStatus(errors);
        if (hasConflict) page.StatusCode = StatusCodes.Status409Conflict;
        return page;
    }
}
