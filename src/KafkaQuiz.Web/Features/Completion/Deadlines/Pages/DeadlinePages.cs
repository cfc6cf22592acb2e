using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Completion.OfClasses.Pages;
using KafkaQuiz.Web.Host;
using Microsoft.AspNetCore.Http.HttpResults;

namespace KafkaQuiz.Web.Features.Completion.Deadlines.Pages;

/// <summary>The pages that set the date to complete a class by, and show the pace towards it.</summary>
internal static class DeadlinePages
{
    public static void Map(IEndpointRouteBuilder classes)
    {
        classes.MapGet("{id:guid}/completion/deadline", ShowAsync);
        classes.MapPost("{id:guid}/completion/deadline", SetAsync);
        classes.MapGet("{id:guid}/completion/pace", ShowPaceAsync);
    }

    private static Task<IResult> ShowAsync(HttpContext http, Guid id, IPlanPage plan) => plan.ShowAsync(http, id, new(PlanFocus.Deadline));

    private static async Task<IResult> SetAsync(
        HttpContext http, Guid id, IFormCollection form, SetDeadline set, IPlanPage plan, CancellationToken cancellationToken)
    {
        var typed = Read(form);
        var answer = await set.HandleAsync(http.User, id, typed, cancellationToken);
        if (answer.IsDone) return new SeeOther(PlanFocus.SavedAddress(id, PlanFocus.Deadline));
        if (answer.Errors is not { } errors) return TypedResults.NotFound();
        return await plan.ShowAsync(http, id, new(PlanFocus.Deadline) { TypedDeadline = typed, Errors = errors });
    }

    /// <summary>A field that the page hides is still sent, so the chosen kind decides if both are filled in.</summary>
    private static DeadlineForm Read(IFormCollection form)
    {
        var typed = new DeadlineForm(form["completeBy"], form["start"], form["reminders"] == "1")
        {
            WithinDays = ReadNumber(form["withinDays"], "일"),
            ReminderLimit = form["reminders"] == "1" ? ReadNumber(form["reminderLimit"], "번") : null,
        };
        if (typed.WithinDays is null || string.IsNullOrWhiteSpace(typed.CompleteBy)) return typed;
        return form["kind"] == "days" ? typed with { CompleteBy = null } : typed with { WithinDays = null };
    }

    /// <summary>Text that is not a number becomes 0, which is refused with the allowed range.</summary>
    private static int? ReadNumber(string? typed, string unit) =>
        string.IsNullOrWhiteSpace(typed) ? null : TypedNumber.Whole(typed, unit) ?? 0;

    private static async Task<IResult> ShowPaceAsync(
        HttpContext http, Guid id, string? department, ClassAccess access, ReadClassPace read, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(http.User, id, ClassAct.Oversee, cancellationToken) is not { } seat) return TypedResults.NotFound();
        return await read.HandleAsync(seat.Class, cancellationToken) is { } pace
            ? new RazorComponentResult<PacePage>(new { Seat = seat, Pace = pace, Department = department })
            : new RazorComponentResult<NoCompletionPage>(new { Seat = seat });
    }
}
