using System.Security.Claims;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Course.OwnNotes;

namespace KafkaQuiz.Web.Features.Home;

/// <summary>A section with the reader's progress. Classes are read only for an account, so a visitor needs no database context.</summary>
internal sealed class ReadSectionPage(CurrentCourse course, ProgressReader reader, Scoped<NoteCatalog> notes, Scoped<NoteReadings> readings)
{
    public async Task<IResult> HandleAsync(ClaimsPrincipal user, string id, CancellationToken cancellationToken)
    {
        var content = course.Content;
        var all = await reader.OfAsync(content, user.FindUserId(), cancellationToken);
        var chapter = all.Course.AllChapters.FirstOrDefault(chapter => chapter.Sections.Any(section => section.Section.Id == id));
        if (chapter is null) return TypedResults.NotFound();

        var ofClasses = user.HasAccount() ? await notes.RunAsync(own => own.ListOfClassesAsync(user.UserId(), cancellationToken)) : [];
        return SectionPage.Render(new()
        {
            Content = content,
            Chapter = chapter.Chapter,
            Section = chapter.Sections.First(section => section.Section.Id == id),
            PassedLabs = all.PassedLabs,
            Open = all.Open,
            Progress = all.Course,
            ClassNotes = ofClasses.FindAll(note => note.Section == id),
            IsRead = user.HasAccount() && content.Note(id) is not null
                ? await readings.RunAsync(own => own.IsReadAsync(user.UserId(), id, cancellationToken))
                : null,
        });
    }
}
