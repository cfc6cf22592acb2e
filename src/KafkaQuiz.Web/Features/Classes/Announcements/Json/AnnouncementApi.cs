using KafkaQuiz.Web.Platform.Host.Repeats;

namespace KafkaQuiz.Web.Features.Classes.Announcements.Json;

/// <summary>Announcements of a class under <c>/api/v1</c>: the same use cases as the pages.</summary>
internal static class AnnouncementApi
{
    public static void Map(IEndpointRouteBuilder classes)
    {
        classes.MapGet("{id:guid}/announcements", ListAsync).WithSummary("List a class's announcements, newest first");
        classes.MapPost("{id:guid}/announcements", WriteAsync).TakeOnce()
            .WithSummary("Post an announcement to the whole class, and optionally send it by e-mail");
        classes.MapPut("{id:guid}/announcements/{announcement:guid}", ChangeAsync)
            .WithSummary("Update an announcement; omitted fields are unchanged and no e-mail is sent");
        classes.MapDelete("{id:guid}/announcements/{announcement:guid}", DeleteAsync).WithSummary("Delete an announcement");
        classes.MapPost("{id:guid}/announcements/read", ReadAsync).WithSummary("Mark all announcements in a class as read");
    }

    private static async Task<Results<Ok<IReadOnlyList<SeenAnnouncement>>, NotFound>> ListAsync(HttpContext http, Guid id, ReadAnnouncements read, CancellationToken cancellationToken) =>
        await read.HandleAsync(http.User, id, cancellationToken) is { } announcements ? TypedResults.Ok(announcements) : TypedResults.NotFound();

    private static async Task<Results<Ok<Announced>, NotFound, ValidationProblem>> WriteAsync(
        HttpContext http, Guid id, AnnouncementForm body, WriteAnnouncement write, CancellationToken cancellationToken) =>
        (await write.HandleAsync(http.User, id, body, cancellationToken)).ToApi(announced => announced);

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> ChangeAsync(
        HttpContext http, Guid id, Guid announcement, AnnouncementForm body, WriteAnnouncement write, CancellationToken cancellationToken) =>
        (await write.ChangeAsync(http.User, id, announcement, body, cancellationToken)).ToApi();

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> DeleteAsync(
        HttpContext http, Guid id, Guid announcement, WriteAnnouncement write, CancellationToken cancellationToken) =>
        (await write.DeleteAsync(http.User, id, announcement, cancellationToken)).ToApi();

    private static async Task<Results<NoContent, NotFound>> ReadAsync(HttpContext http, Guid id, ReadAnnouncements read, CancellationToken cancellationToken) =>
        await read.NoteAllAsync(http.User, id, cancellationToken) ? TypedResults.NoContent() : TypedResults.NotFound();
}
