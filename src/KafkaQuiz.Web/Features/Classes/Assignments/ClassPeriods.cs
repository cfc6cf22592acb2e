using KafkaQuiz.Data.Classes;
using static KafkaQuiz.Web.Languages.Language;

namespace KafkaQuiz.Web.Features.Classes.Assignments;

/// <summary>The periods by which pages group assignments: weeks, or days in a workshop.</summary>
internal sealed class ClassPeriods(ClassCalendar calendar, IEnumerable<Assignment> assignments)
{
    /// <summary>Less than a week, so that a term is not taken for a workshop while only its first week is published.</summary>
    private const int MaxWorkshopDays = 4;

    public bool AreDays { get; } = calendar.FirstDay is { } first && assignments
        .Select(assignment => assignment.DueAt ?? assignment.ClosesAt)
        .OfType<DateTimeOffset>()
        .All(due => calendar.GetDay(due) < first.AddDays(MaxWorkshopDays));

    public static string FormatTitle(int number, bool isDay) =>
        isDay ? T($"{number}일차", $"Day {number}") : T($"{number}주차", $"Week {number}");

    public DateOnly GetStart(DateTimeOffset moment) => AreDays ? calendar.GetDay(moment) : calendar.GetWeekStart(moment);

    /// <summary><c>Week 2</c> or <c>Day 2</c>; null before the first day, and if the class has none.</summary>
    public string? GetTitle(DateOnly start)
    {
        if (calendar.GetWeekNumber(start) is not { } week) return null;
        int day = start.DayNumber - calendar.FirstDay!.Value.DayNumber + 1;
        return FormatTitle(AreDays ? day : week, AreDays);
    }

    public string DescribeDates(DateOnly start) =>
        AreDays ? ClassCalendar.Describe(start) : $"{ClassCalendar.Describe(start)} – {ClassCalendar.Describe(start.AddDays(6))}";
}
