using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Assignments.Counting;
using KafkaQuiz.Web.Features.Assignments.Pages;
using KafkaQuiz.Web.Features.Exams.Live.Pages;
using KafkaQuiz.Web.Platform.Host.Repeats;

namespace KafkaQuiz.Web.Features.Exams.Sittings;

/// <summary>The page of an exam's sittings. Its form adds one, or edits the one that the query names.</summary>
internal static class SittingPages
{
    public const string Route = "{id:guid}/assignments/{assignment:guid}/sittings";

    public static void Map(IEndpointRouteBuilder classes)
    {
        classes.MapGet(Route, ShowAsync);
        classes.MapPost(Route, SaveAsync).PreviewLostTime().TakeOnce();
    }

    public static string Address(Assignment exam) => AssignmentPages.Address(exam) + "/sittings";

    private static async Task<IResult> ShowAsync(
        HttpContext http, Guid id, Guid assignment, Guid? sitting, EditSittings edit, CancellationToken cancellationToken)
    {
        if (await edit.ListAsync(http.User, id, assignment, cancellationToken) is not { } list) return TypedResults.NotFound();
        var edited = list.Exam.GetSittings().Find(stored => stored.Id == sitting);
        var form = edited is null ? SittingForm.Empty : SittingForm.From(edited, new ClassCalendar(list.Seat.Class).Zone);
        return SittingsPage.Render(new() { List = list, EditedId = edited?.Id, Form = form });
    }

    private static async Task<IResult> SaveAsync(
        HttpContext http, Guid id, Guid assignment, Guid? sitting, IFormCollection form, EditSittings edit,
        CancellationToken cancellationToken)
    {
        var typed = new SittingForm(
            form["opensAt"], form["closesAt"], form["accessCode"], [.. form["group"].OfType<string>()], LivePages.Members(form))
        {
            Retake = form["retake"] == "1",
        };
        var answer = sitting is not null && form.ContainsKey("delete")
            ? await edit.DeleteAsync(http.User, id, assignment, sitting.Value, cancellationToken)
            : await edit.SaveAsync(http.User, id, assignment, sitting, typed, cancellationToken);
        if (answer.IsDone) return new SeeOther(http.Request.Path);
        if (answer is not FormErrors errors || await edit.ListAsync(http.User, id, assignment, cancellationToken) is not { } list)
            return TypedResults.NotFound();
        return SittingsPage.Render(new() { List = list, EditedId = sitting, Form = typed, Errors = errors })
            .WithStatus(errors);
    }
}
