using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Classes;

namespace KafkaQuiz.Web.Features.Teaching.Schedules;

/// <summary>Moves every date from one day onwards by whole days, keeping its time of day.</summary>
/// <param name="From">The start of the first day that moves.</param>
/// <param name="Days">Negative for earlier.</param>
/// <param name="Zone">The class's time zone.</param>
public sealed record DateShift(DateTimeOffset From, int Days, TimeZoneInfo Zone)
{
    private const int MaxDays = 366;

    /// <returns>Null if it added an error.</returns>
    internal static DateShift? Parse(ShiftForm form, Classroom classroom, FormErrors errors)
    {
        var day = ClassCalendar.ParseDay("from", form.From, errors);
        if (form.Days is not { } days || days is 0 or < -MaxDays or > MaxDays)
        {
            errors["days"] = T(
                $"1에서 {MaxDays} 사이의 일수를 입력해 주세요. 앞당기려면 음수를 입력합니다.",
                $"Enter 1 to {MaxDays} days, or a negative number to move the dates earlier.");
            return null;
        }

        var calendar = new ClassCalendar(classroom);
        return day is null ? null : new(calendar.GetStart(day.Value), days, calendar.Zone);
    }

    /// <summary>The new time; null if this one does not move.</summary>
    internal DateTimeOffset? Move(DateTimeOffset? moment) => moment >= From ? CopyClass.Shift(moment.Value, Days, Zone) : null;

    /// <summary>The new opening time; null if it stays, as that of an open assignment does: learners may be working on it.</summary>
    internal DateTimeOffset? MoveOpening(Assignment assignment, ClassSchedule schedule) =>
        schedule.Open.Contains(assignment.Id) ? null : Move(assignment.OpensAt);

    internal bool Moves(Assignment assignment, ClassSchedule schedule) =>
        MoveOpening(assignment, schedule) is not null
        || assignment.DueAt >= From || assignment.ClosesAt >= From || assignment.TypedReleaseAt >= From;
}
