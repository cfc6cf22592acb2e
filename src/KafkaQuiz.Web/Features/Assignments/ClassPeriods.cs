namespace KafkaQuiz.Web.Features.Assignments;

/// <summary>The periods by which pages group assignments: weeks, or days in a workshop.</summary>
internal sealed class ClassPeriods(ClassCalendar calendar, IEnumerable<Assignment> assignments)
{
    /// <summary>Less than a week, so that a term is not taken for a workshop while only its first week is published.</summary>
    private const int MaxWorkshopDays = 4;

    private const int WorkshopOverrunDays = 30;

    /// <summary>The last day of a workshop; null for a term, and for a class without dated work.</summary>
    private readonly DateOnly? _lastWorkshopDay = FindLastWorkshopDay(calendar, assignments);

    public bool AreDays => _lastWorkshopDay is not null;

    /// <summary>The day on which new work of a workshop is due, unless the staff choose another; null after it, and in a term.</summary>
    public DateOnly? GetWorkshopDay(DateTimeOffset now)
    {
        var today = calendar.GetDay(now);
        if (!AreDays || today > _lastWorkshopDay) return null;
        return today < calendar.FirstDay ? calendar.FirstDay : today;
    }

    /// <summary>Rooms overrun, so a workshop takes late work until it is finished. This ends that in one that never is.</summary>
    public static DateTimeOffset GetWorkshopClosingTime(ClassCalendar calendar, DateTimeOffset lastDue) =>
        calendar.GetEnd(calendar.GetDay(lastDue).AddDays(WorkshopOverrunDays));

    public static string FormatTitle(int number, bool isDay) =>
        isDay ? T($"{number}일차", $"Day {number}") : T($"{number}주차", $"Week {number}");

    public DateOnly GetStart(DateTimeOffset moment) => AreDays ? calendar.GetDay(moment) : calendar.GetWeekStart(moment);

    /// <summary><c>Week 2</c> or <c>Day 2</c>; null before the first day, after a workshop, and if the class has no first day.</summary>
    public string? GetTitle(DateOnly start)
    {
        if (calendar.GetWeekNumber(start) is not { } week || start > _lastWorkshopDay) return null;
        int day = start.DayNumber - calendar.FirstDay!.Value.DayNumber + 1;
        return FormatTitle(AreDays ? day : week, AreDays);
    }

    public string DescribeDates(DateOnly start) =>
        AreDays ? ClassCalendar.Describe(start) : $"{ClassCalendar.Describe(start)} – {ClassCalendar.Describe(start.AddDays(6))}";

    private static DateOnly? FindLastWorkshopDay(ClassCalendar calendar, IEnumerable<Assignment> assignments)
    {
        if (calendar.FirstDay is not { } first) return null;
        var dated = assignments.Where(assignment => (assignment.DueAt ?? assignment.ClosesAt) is not null).ToList();
        var early = dated.FindAll(assignment => GetDueDay(assignment) < first.AddDays(MaxWorkshopDays));
        if (early.Count == 0) return null;

        // Some homework for afterwards does not turn a workshop into a term.
        int sameDay = early.Count(assignment => calendar.GetDay(assignment.OpensAt ?? assignment.CreatedAt) == GetDueDay(assignment));
        return early.Count == dated.Count || sameDay > dated.Count / 2 ? early.Max(GetDueDay) : null;

        DateOnly GetDueDay(Assignment assignment) => calendar.GetDay((assignment.DueAt ?? assignment.ClosesAt)!.Value);
    }
}
