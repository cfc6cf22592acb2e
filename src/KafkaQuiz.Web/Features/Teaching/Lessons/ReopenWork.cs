using System.Security.Claims;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Teaching.Schedules;

namespace KafkaQuiz.Web.Features.Teaching.Lessons;

/// <summary>
/// Lets a room work on a lab or quiz that has closed. Only the end of late work moves, so the due time, the late credit and earlier
/// results stay as they are.
/// </summary>
internal sealed class ReopenWork(LessonCatalog catalog, ChangeDates dates, TimeProvider time)
{
    /// <summary>An evening class must not lose its work at midnight.</summary>
    private static readonly TimeSpan LeastTime = TimeSpan.FromHours(3);

    public async Task<ClassAnswer<Assignment>> HandleAsync(
        ClaimsPrincipal user, ClassSeat seat, Guid? assignmentId, CancellationToken cancellationToken)
    {
        var (classId, now) = (seat.Class.Id, time.GetUtcNow());
        var assignments = await catalog.ListAssignmentsAsync(classId, cancellationToken);
        if (!seat.Manages || assignments.Find(found => found.Id == assignmentId) is not { } work || !LessonCatalog.IsForRoom(work))
            return LeadLesson.Unavailable;
        if (!AssignmentTimes.Of(work, null).IsOver(now)) return work;

        var calendar = new ClassCalendar(seat.Class);
        var until = new ClassPeriods(calendar, assignments).AreDays
            ? ClassPeriods.GetWorkshopClosingTime(calendar, now)
            : calendar.GetEnd(calendar.GetDay(now + LeastTime));
        var edit = new AssignmentDates(work.Id, OpensAt: null, DueAt: null, ClassTime.Write(until, calendar.Zone), ReleaseAt: null);
        var answer = await dates.HandleAsync(user, classId, new(FirstDay: null, [edit]), cancellationToken);
        if (answer is FormErrors errors) return new FormErrors("", string.Join(' ', errors.Values));
        return work;
    }
}
