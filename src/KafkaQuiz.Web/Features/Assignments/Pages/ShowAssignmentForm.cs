using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Platform.TimeZones;

namespace KafkaQuiz.Web.Features.Assignments.Pages;

/// <summary>Shows the form of an assignment to those who manage its class.</summary>
internal sealed class ShowAssignmentForm(ClassAccess access, AssignedWorks works, CurrentCourse course, Scoped<ReadFormChoices> choices)
{
    public async Task<IResult> OfNewAsync(HttpContext http, Guid classId, AssignmentForm typed, FormErrors errors) =>
        await access.FindAsync(http.User, classId, ClassAct.Manage, http.RequestAborted) is { } seat
            ? Show(http, seat, null, typed, errors)
            : TypedResults.NotFound();

    /// <summary>Without <paramref name="typed"/>, the form has what is stored.</summary>
    public async Task<IResult> OfStoredAsync(HttpContext http, Guid classId, Guid assignmentId, AssignmentForm? typed, FormErrors errors) =>
        await access.FindAsync(http.User, classId, ClassAct.Manage, http.RequestAborted) is { } seat
        && await works.FindAsync(seat, assignmentId, http.RequestAborted) is { } found
            ? Show(http, seat, found, typed ?? AssignmentForm.Of(found, ReaderZone.Find(seat.Class.TimeZone)!), errors)
            : TypedResults.NotFound();

    /// <summary>A refused form comes here within the transaction of its change, so the choices are read apart from it.</summary>
    public IResult Show(HttpContext http, ClassSeat seat, Assignment? assignment, AssignmentForm form, FormErrors errors) =>
        new LateResult(async () =>
        {
            bool isOffline = assignment is null ? form.What == AssignmentForm.Offline : assignment.Kind == AssignmentKind.Offline;
            var offered = await choices.RunAsync(read => isOffline
                ? read.ReadBasicAsync(seat, assignment, form, http.RequestAborted)
                : read.ReadAllAsync(http, seat, assignment, form, errors));
            RazorComponentResult page = isOffline
                ? OfflinePage.Render(new() { Seat = seat, Assignment = assignment, Form = form, Errors = errors, Choices = offered })
                : AssignmentPage.Render(new()
                {
                    Seat = seat,
                    Assignment = assignment,
                    Form = form,
                    Errors = errors,
                    Choices = offered,
                    Content = course.Content,
                });
            return page.WithStatus(errors);
        });
}
