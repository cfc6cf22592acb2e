using System.Text.Json;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Data.Banks;
using KafkaQuiz.Exchange.Notes;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Authoring.Banks;
using KafkaQuiz.Web.Features.Course.OwnNotes;
using KafkaQuiz.Web.Features.Quizzes.Json;
using KafkaQuiz.Web.Platform.Host.Paths;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Authoring.Notes;

/// <summary>Instructors' notes under <c>/api/v1</c>: the same use cases as the pages.</summary>
internal static class NoteApi
{
    /// <summary>Room for the longest draft, with every character escaped.</summary>
    private const int MaxBodyBytes = SaveNote.MaxDraftLength * 8;

    /// <summary>A note for its authors.</summary>
    /// <param name="Id">A class's list of work refers to it as <c>note:ID</c>.</param>
    /// <param name="Title">What lists call it.</param>
    /// <param name="Section">The section of the course beside which it stands; empty for none.</param>
    /// <param name="Text">The working copy, in Markdown.</param>
    /// <param name="Revision">Send it back with the next save.</param>
    /// <param name="IsPublished">Whether classes can have it.</param>
    /// <param name="HasDraft">Whether it has unpublished changes.</param>
    /// <param name="Problems">What is wrong with the working copy.</param>
    internal sealed record BankNoteJson(
        string Id,
        string Title,
        string Section,
        string Text,
        int Revision,
        bool IsPublished,
        bool HasDraft,
        IReadOnlyList<NoteProblemJson> Problems);

    /// <param name="Line">From 1; 0 for the whole note.</param>
    /// <param name="Message">In the caller's language.</param>
    /// <param name="IsError">Whether it keeps the note from being published.</param>
    internal sealed record NoteProblemJson(int Line, string Message, bool IsError);

    /// <summary>A published note for its readers.</summary>
    /// <param name="Id">Pass it to the playground as <c>note</c> to run its examples.</param>
    /// <param name="Title">In the language that its author chose.</param>
    /// <param name="Section">The section of the course beside which it stands; empty for none.</param>
    /// <param name="Text">Markdown, without its comments. It may contain HTML, so sanitize what you render.</param>
    /// <param name="Images">Where its pictures are: <c>figures/HASH</c> is this path, a slash and the hash.</param>
    /// <param name="Questions">Those that it shows now.</param>
    /// <param name="Labs">The ids of those of its labs that the caller can open.</param>
    /// <param name="IsRead">Whether the caller has marked it as read; null unless they are a learner in a class that has it.</param>
    internal sealed record PublishedNoteJson(
        string Id,
        string Title,
        string Section,
        string Text,
        [property: SiteAddress] string Images,
        IReadOnlyList<QuestionJson> Questions,
        IReadOnlyList<string> Labs,
        bool? IsRead);

    /// <param name="Question">The question's id within its bank.</param>
    /// <param name="Response">Fields by name, as in an attempt.</param>
    internal sealed record NoteAnswerJson(string Question, JsonElement Response);

    public static void Map(IEndpointRouteBuilder api)
    {
        var bank = api.MapBanks().WithTags("banks").MapOneBank();
        bank.MapGet("/notes", ListAsync).For(BankRole.Reader).WithSummary("List the notes in a bank");
        bank.MapGet("/notes/{name}", FindAsync).For(BankRole.Reader).WithSummary("Get the working copy of a note");
        bank.MapPut("/notes/{name}", SaveAsync).For(BankRole.Editor).WithMetadata(new BodyLimit(MaxBodyBytes))
            .ProducesProblem(StatusCodes.Status409Conflict)
            .WithSummary("Save or publish a note; returns 409 if someone else has saved it since your revision");
        bank.MapDelete("/notes/{name}", DeleteAsync).For(BankRole.Editor).WithSummary("Delete a note that is in no class's list");

        var note = api.MapGroup("/notes/{key}/{name}").RequireAuthorization(AccountPolicies.Account).WithTags("course");
        note.MapGet("", ReadAsync).WithSummary("Read an instructor's note of one of your classes");
        note.MapPost("/check", CheckAsync).WithSummary("Check an answer to a question in a note; nothing is stored");
        ReadingEndpoints.MapApi(api);
    }

    private static async Task<BankNoteJson> DescribeAsync(
        OpenBank bank, BankNote note, CheckNote check, CancellationToken cancellationToken)
    {
        var found = await check.HandleAsync(bank, OwnNoteReader.Read(note.Draft), cancellationToken);
        var problems = found.ConvertAll(problem => new NoteProblemJson(problem.Line, problem.Message.Shown(), problem.IsError));
        return new(note.Id, note.Title, note.Section, note.Draft, note.Revision, note.Published is not null, note.HasDraft, problems);
    }

    private static async Task<Results<Ok<List<BankNoteEntry>>, NotFound>> ListAsync(
        string bank, BankAccess access, ReadBankNotes read, CancellationToken cancellationToken) =>
        TypedResults.Ok(await read.ListAsync(access.Opened(bank), cancellationToken));

    private static async Task<Results<Ok<BankNoteJson>, NotFound>> FindAsync(
        string bank, string name, BankAccess access, ReadBankNotes read, CheckNote check, CancellationToken cancellationToken) =>
        await read.FindAsync(access.Opened(bank), name, cancellationToken) is { } note
            ? TypedResults.Ok(await DescribeAsync(access.Opened(bank), note, check, cancellationToken))
            : TypedResults.NotFound();

    private static async Task<Results<Ok<BankNoteJson>, NotFound, ValidationProblem, ProblemHttpResult>> SaveAsync(
        string bank, string name, NoteBody body, BankAccess access, SaveNote save, CheckNote check, CancellationToken cancellationToken)
    {
        var (status, stored, errors) = await save.HandleAsync(access.Opened(bank), name, body, cancellationToken);
        if (status == SaveStatus.Conflict) return TypedResults.Problem(errors.Of(""), statusCode: StatusCodes.Status409Conflict);
        if (stored is null) return errors.ToProblem();
        return TypedResults.Ok(await DescribeAsync(access.Opened(bank), stored, check, cancellationToken));
    }

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> DeleteAsync(
        string bank, string name, BankAccess access, SaveNote save, CancellationToken cancellationToken)
    {
        if (await save.DeleteAsync(access.Opened(bank), name, cancellationToken) is not { } errors) return TypedResults.NotFound();
        return errors.Count > 0 ? errors.ToProblem() : TypedResults.NoContent();
    }

    private static async Task<Results<Ok<PublishedNoteJson>, NotFound>> ReadAsync(
        HttpContext http, string key, string name, ReadNote read, NoteReadings readings, CancellationToken cancellationToken)
    {
        if (await read.HandleAsync(http.User, key, name, cancellationToken) is not { Note.Entry: var entry } open)
            return TypedResults.NotFound();
        var questions = open.Embeds.Questions.Select(question =>
            QuestionJson.Of(question.Variant) with { Figure = question.Picture is null ? null : $"{open.Images}/{question.Picture}" });
        var labs = open.Embeds.Labs.Select(lab => lab.Id);
        bool? isRead = await readings.IsReadAsync(http.User.UserId(), entry.Id, cancellationToken);
        return TypedResults.Ok(new PublishedNoteJson(
            entry.Id, entry.Title, entry.Section, open.Note.Text.Markdown, open.Images, [.. questions], [.. labs], isRead));
    }

    private static async Task<Results<Ok<OutcomeJson>, NotFound, ValidationProblem>> CheckAsync(
        HttpContext http, string key, string name, NoteAnswerJson body, ReadNote read, CancellationToken cancellationToken)
    {
        var open = await read.HandleAsync(http.User, key, name, cancellationToken);
        if (open?.FindQuestion(body.Question) is not { } question) return TypedResults.NotFound();
        if (!Response.TryRead(body.Response, out var answer) || !NotePages.Fits(answer))
            return new FormErrors("response", T("답의 형식이 올바르지 않거나 너무 깁니다.", "The response is malformed or too long.")).ToProblem();

        // An outcome has the points of a stored grade, and there is none.
        var item = question.ToItem(answer);
        var outcome = OutcomeJson.Of(item) with { Fraction = item.Judge().Fraction.ToString(), Points = item.PointsSoFar.ToDecimal() };
        return TypedResults.Ok(outcome);
    }
}
