using System.Security.Claims;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Completion.Plans;

namespace KafkaQuiz.Web.Features.Teaching.Schedules;

/// <summary>
/// Learners can open an instructor's lab only as an assignment, so adding one to the list assigns it. Like a lab of the course that is
/// only listed, it has no dates and no share in the total.
/// </summary>
internal sealed class AssignOwnLabs(ReadSchedule reader, EditAssignment assignments, TimeProvider time)
{
    /// <returns>The schedule with the new assignments.</returns>
    public async Task<ClassAnswer<ClassSchedule>> HandleAsync(
        ClaimsPrincipal user, ClassSchedule schedule, IEnumerable<WorkItemForm?> items, CancellationToken cancellationToken)
    {
        var added = items.Select(item => CourseItem.Parse(item?.Item ?? "")).OfType<CourseItem>()
            .Where(part => part.Kind == CourseItemKind.Lab && OwnLab.IsOwn(part.Scope) && schedule.Items.All(item => item.Part != part))
            .Distinct()
            .ToList();
        if (added.Count == 0) return schedule;

        var classroom = schedule.Seat.Class;
        var undated = AssignmentForm.Fresh(time.GetUtcNow(), new ClassCalendar(classroom).Zone) with
        {
            DueAt = "",
            Weight = "0",
            Attempts = AssignmentPreset.Homework.Attempts,
        };
        foreach (var lab in added)
        {
            var answer = await assignments.HandleAsync(user, classroom.Id, null, undated with { What = lab.Key }, cancellationToken);
            if (answer is FormErrors errors) return new FormErrors("items", string.Join(' ', errors.Values));
        }

        return await reader.ReadAsync(schedule.Seat, cancellationToken);
    }
}
