using KafkaQuiz.Content.Questions;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Course.OwnNotes;
using KafkaQuiz.Web.Features.Quizzes;
using KafkaQuiz.Web.Features.Quizzes.Questions;

namespace KafkaQuiz.Web.Features.Authoring.Notes;

/// <summary>An instructor's note for its readers.</summary>
internal static class NotePages
{
    public static void Map(IEndpointRouteBuilder site)
    {
        var note = site.MapGroup("/notes/{key}/{name}").RequireAuthorization(AccountPolicies.Account);
        note.MapGet("", ShowAsync);
        note.MapPost("", CheckAsync);
        note.MapGet("/images/{hash}", ImageAsync);
        ReadingEndpoints.MapPage(site);
    }

    /// <summary>Whether an answer is no longer than one in an attempt may be.</summary>
    public static bool Fits(Response answer) => answer.Json.Length <= Response.MaxLength;

    private static async Task<IResult> ShowAsync(
        HttpContext http, string key, string name, ReadNote read, NoteReadings readings, CancellationToken cancellationToken) =>
        await read.HandleAsync(http.User, key, name, cancellationToken) is { } open
            ? await RenderAsync(http.User.UserId(), open, null, readings, cancellationToken)
            : TypedResults.NotFound();

    private static async Task<IResult> CheckAsync(
        HttpContext http, string key, string name, IFormCollection form, ReadNote read, NoteReadings readings,
        CancellationToken cancellationToken)
    {
        if (await read.HandleAsync(http.User, key, name, cancellationToken) is not { } open) return TypedResults.NotFound();

        // The question may have been assigned since the page was shown. The note is then shown without it.
        if (open.FindQuestion(form["question"]) is not { } question)
            return await RenderAsync(http.User.UserId(), open, null, readings, cancellationToken);
        var answer = QuestionForm.Given(form, question.Position);
        return Fits(answer)
            ? await RenderAsync(http.User.UserId(), open, question.ToItem(answer), readings, cancellationToken)
            : TypedResults.StatusCode(StatusCodes.Status413PayloadTooLarge);
    }

    private static async Task<IResult> RenderAsync(
        Guid reader, OpenNote open, RunItem? answered, NoteReadings readings, CancellationToken cancellationToken) =>
        NotePage.Render(
            new() { Open = open, IsRead = await readings.IsReadAsync(reader, open.Note.Entry.Id, cancellationToken), Checked = answered });

    private static async Task<IResult> ImageAsync(
        HttpContext http, string key, string name, string hash, ReadNote read, CancellationToken cancellationToken) =>
        await read.FindImageAsync(http.User, key, name, hash, cancellationToken) is { } image
            ? TypedResults.File(image.Bytes, image.MediaType)
            : TypedResults.NotFound();
}
