using KafkaQuiz.Web.Features.Completion.OfClasses.Pages;
using KafkaQuiz.Web.Features.Teaching.Schedules.Pages;

namespace KafkaQuiz.Web.Features.Completion.Deadlines.Pages;

/// <summary>The form that sets the date to complete a class by.</summary>
internal static class DeadlinePages
{
    public static void Map(IEndpointRouteBuilder classes)
    {
        classes.MapGet("{id:guid}/completion/deadline", ShowAsync);
        classes.MapPost("{id:guid}/completion/deadline", SetAsync);
    }

    private static Task<IResult> ShowAsync(HttpContext http, Guid id, ShowPlan plan) => plan.ShowAsync(http, id, new(PlanFocus.Deadline));

    private static async Task<IResult> SetAsync(
        HttpContext http, Guid id, IFormCollection form, SetDeadline set, ShowPlan plan, CancellationToken cancellationToken)
    {
        var typed = Read(form);
        var answer = await set.HandleAsync(http.User, id, typed, cancellationToken);
        if (answer.IsDone) return new SeeOther(PlanFocus.SavedAddress(id, PlanFocus.Deadline));
        if (answer is not FormErrors errors) return TypedResults.NotFound();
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
}
