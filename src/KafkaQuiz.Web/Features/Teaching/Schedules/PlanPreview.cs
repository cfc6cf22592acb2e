using KafkaQuiz.Content;
using KafkaQuiz.Content.Plans;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Teaching.Schedules;

/// <summary>An assignment of a plan, with its dates.</summary>
/// <param name="Item">As the plan has it.</param>
/// <param name="Title">In the reader's language.</param>
/// <param name="OpensAt">The start of its period, or of the plan; null in a plan for a role.</param>
/// <param name="DueAt">The end of its period; null if it has none.</param>
/// <param name="Exists">Whether the class already has this quiz or lab, or an assignment with this exam's title.</param>
public sealed record PlannedAssignment(PlanAssignment Item, string Title, DateTimeOffset? OpensAt, DateTimeOffset? DueAt, bool Exists);

/// <summary>A plan laid out from a start date. Applying the plan creates exactly these assignments.</summary>
/// <param name="FirstDay">Null in a plan for a role, which has no dates.</param>
/// <param name="Assignments">In their order.</param>
public sealed record PlanPreview(TermPlan Plan, DateOnly? FirstDay, IReadOnlyList<PlannedAssignment> Assignments)
{
    /// <returns>Null, with errors, if there is no such plan or date.</returns>
    internal static PlanPreview? Create(ClassSchedule schedule, string? planId, string? firstDay, CourseContent content, FormErrors errors)
    {
        var plan = content.Plans.FirstOrDefault(found => found.Id == planId);
        if (plan is null)
        {
            string ids = string.Join(", ", content.Plans.Select(found => found.Id));
            errors["plan"] = T($"수업 계획을 선택해 주세요: {ids}", $"Choose one of these plans: {ids}");
        }

        if (plan is { IsForRole: true }) return new(plan, null, [.. plan.Assignments.Select(item => Describe(item, null, null))]);
        if (ClassCalendar.ParseDay("firstDay", firstDay, errors) is not { } start || plan is null) return null;
        var calendar = new ClassCalendar(schedule.Seat.Class);
        var assignments = new List<PlannedAssignment>();
        foreach (var item in plan.Assignments.OrderBy(item => item.Period ?? int.MaxValue))
        {
            var opens = start.AddDays(((item.Period ?? 1) - 1) * plan.PeriodDays);
            DateTimeOffset? dueAt = item.Period is null ? null : calendar.GetEnd(opens.AddDays(plan.PeriodDays - 1));
            assignments.Add(Describe(item, calendar.GetStart(opens), dueAt));
        }

        return new(plan, start, assignments);

        PlannedAssignment Describe(PlanAssignment item, DateTimeOffset? opensAt, DateTimeOffset? dueAt) =>
            new(item, GetTitle(item, content), opensAt, dueAt, schedule.Assignments.Any(assignment => IsSame(item, assignment)));
    }

    private static string GetTitle(PlanAssignment item, CourseContent content) =>
        item.Exam?.Title.Shown() ?? AssignmentTexts.Natural(GetKind(item), item.Lab ?? item.Quiz!, content);

    private static bool IsSame(PlanAssignment item, Assignment assignment) => item.Exam is { Title: var title }
        ? assignment.Title == title.Ko || assignment.Title == title.En
        : assignment.Kind == GetKind(item) && assignment.Scope == (item.Lab ?? item.Quiz);

    private static AssignmentKind GetKind(PlanAssignment item) => item.Lab is null ? AssignmentKind.ChapterQuiz : AssignmentKind.Lab;
}
