using KafkaQuiz.Web.Features.Assignments;

namespace KafkaQuiz.Web.Features.Teaching.Overview;

/// <summary>The assignments that are due in one week, or on one day of a workshop.</summary>
/// <param name="Title">Its number if the class numbers its weeks, or else its dates.</param>
/// <param name="Dates">Its dates, if the title does not give them.</param>
/// <param name="IsCurrent">Whether today is in it.</param>
/// <param name="IsExpanded">Whether the page shows its assignments without a click.</param>
/// <param name="Works">By due date.</param>
internal sealed record ClassWeek(string Title, string? Dates, bool IsCurrent, bool IsExpanded, IReadOnlyList<AssignedWork> Works)
{
    /// <summary>A list with no more weeks than this is shown in full.</summary>
    private const int FewWeeks = 4;

    /// <summary>Groups by the class's due dates, so an extension moves nothing to another week. Undated work comes last.</summary>
    public static List<ClassWeek> Group(IEnumerable<AssignedWork> works, ClassPeriods periods, DateTimeOffset now)
    {
        var groups = works
            .GroupBy(work => GetStart(work, periods))
            .OrderBy(group => group.Key ?? DateOnly.MaxValue)
            .ToList();
        var thisWeek = periods.GetStart(now);
        var nextWeek = groups.Find(group => group.Key > thisWeek)?.Key;
        return groups.ConvertAll(group =>
        {
            if (group.Key is not { } start) return new ClassWeek(T("마감 없음", "No due date"), null, false, true, [.. group]);
            bool isExpanded = groups.Count <= FewWeeks || start == thisWeek || start == nextWeek || group.Any(IsActive);
            string dates = periods.DescribeDates(start);
            string? title = periods.GetTitle(start);
            return new ClassWeek(title ?? dates, title is null ? null : dates, start == thisWeek, isExpanded, [.. group]);
        });
    }

    /// <summary>The first day of the week that the work is listed under; null if it has no date.</summary>
    public static DateOnly? GetStart(AssignedWork work, ClassPeriods periods) =>
        (work.Assignment.DueAt ?? work.Assignment.ClosesAt) is { } due ? periods.GetStart(due) : null;

    private static bool IsActive(AssignedWork work) => work.IsToDo || work.IsRunning || work.Assignment.IsDraft;
}
