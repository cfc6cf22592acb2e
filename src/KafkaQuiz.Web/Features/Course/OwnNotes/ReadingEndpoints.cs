using KafkaQuiz.Web.Features.Accounts;

namespace KafkaQuiz.Web.Features.Course.OwnNotes;

/// <summary>Marking a note as read, on its page and in the API.</summary>
internal static class ReadingEndpoints
{
    public const string Address = "/note-readings";

    /// <param name="Note">The id of a section, such as <c>4.3</c>, or of an instructor's note, such as <c>bank-…/runbook</c>.</param>
    internal sealed record NoteReadingJson(string Note);

    public static void MapPage(IEndpointRouteBuilder site) =>
        site.MapPost(Address, PostAsync).RequireAuthorization(AccountPolicies.Account);

    public static void MapApi(IEndpointRouteBuilder api) => api.MapPut(Address, PutAsync)
        .RequireAuthorization(AccountPolicies.Account).WithTags("course")
        .WithSummary("Mark a note as read in each of your classes that has it in its list of work");

    private static async Task<IResult> PostAsync(
        HttpContext http, IFormCollection form, NoteReadings readings, CancellationToken cancellationToken) =>
        await readings.MarkAsync(http.User.UserId(), form["note"].ToString(), cancellationToken) is { } classId
            ? new SeeOther($"/classes/{classId}")
            : TypedResults.NotFound();

    private static async Task<Results<NoContent, NotFound>> PutAsync(
        HttpContext http, NoteReadingJson body, NoteReadings readings, CancellationToken cancellationToken) =>
        await readings.MarkAsync(http.User.UserId(), body.Note, cancellationToken) is null
            ? TypedResults.NotFound()
            : TypedResults.NoContent();
}
