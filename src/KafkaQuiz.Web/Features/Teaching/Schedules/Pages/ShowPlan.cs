using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Completion.OfClasses.Pages;

namespace KafkaQuiz.Web.Features.Teaching.Schedules.Pages;

/// <summary>Renders a class's Plan page.</summary>
internal sealed class ShowPlan(ReadSchedule reader, Scoped<ReadScheduleDetails> details)
{
    /// <returns>Not found unless the user manages the class.</returns>
    public async Task<IResult> ShowAsync(HttpContext http, Guid classId, PlanFocus focus)
    {
        if (await reader.HandleAsync(http.User, classId, http.RequestAborted) is not { } schedule) return TypedResults.NotFound();
        var shown = await ReadDetailsAsync(http, schedule);
        return SchedulePage.Render(new() { Schedule = schedule, Details = shown, Focus = focus }).WithStatus(focus.Errors);
    }

    /// <summary>A refused form may still be in the transaction of its change, so this reads apart from it.</summary>
    public Task<ScheduleDetails> ReadDetailsAsync(HttpContext http, ClassSchedule schedule) =>
        details.RunAsync(read => read.HandleAsync(http.User.UserId(), schedule, http.RequestAborted));
}
