using KafkaQuiz.Content.Notes;

namespace KafkaQuiz.Web.Features.Course;

/// <summary>The optional notes, which are open to visitors like those of the sections.</summary>
internal static class OptionalNotePages
{
    public static string Address(OptionalNote note) => "/notes/" + note.Id;

    public static void MapOptionalNotePages(this IEndpointRouteBuilder site) => site.MapGet("/notes/{id}", Show);

    private static IResult Show(string id, CurrentCourse course)
    {
        if (course.Content.OptionalNotes.FirstOrDefault(note => note.Id == id) is { } found)
            return OptionalNotePage.Render(found);
        return id == KafkaJsReference.NoteId ? new RazorComponentResult<KafkaJsPage>() : TypedResults.NotFound();
    }
}
