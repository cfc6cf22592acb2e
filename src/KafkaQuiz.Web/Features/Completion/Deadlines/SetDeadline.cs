using System.Security.Claims;
using System.Text.Json.Serialization;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Classes;

namespace KafkaQuiz.Web.Features.Completion.Deadlines;

/// <summary>The deadline of a class. Dates have the format <c>2027-03-02</c>, in the class's time zone.</summary>
/// <param name="CompleteBy">The last day, until 23:59; without it and <c>withinDays</c>, the deadline is removed.</param>
/// <param name="Start">
/// Nobody's time starts before this day. Defaults to the one set before, or else the class's first day, or else today.
/// </param>
/// <param name="Reminders">Whether learners who fall behind are reminded by e-mail; unchanged if omitted.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record DeadlineForm(string? CompleteBy, string? Start, bool? Reminders)
{
    /// <summary>In place of <c>completeBy</c>: the days that each learner has after their enrolment, 1 to 730.</summary>
    public int? WithinDays { get; init; }

    /// <summary>
    /// How many weekly reminders a learner gets at most, 1 to 10, also when overdue; unchanged if omitted. Until it is set, there is a
    /// single reminder before the deadline.
    /// </summary>
    public int? ReminderLimit { get; init; }
}

/// <summary>Sets or removes the deadline of a class. It closes nothing, and changes no due date or grade.</summary>
internal sealed class SetDeadline(ClassAccess access, KafkaQuizDbContext database, TimeProvider time)
{
    private const int MaxDays = 730;

    public static DeadlineForm ToForm(Classroom classroom)
    {
        var calendar = new ClassCalendar(classroom);
        return new(Write(classroom.CompleteBy), Write(classroom.PaceStartsAt), classroom.RemindsOfPace)
        {
            WithinDays = classroom.CompleteWithinDays,
            ReminderLimit = classroom.ReminderLimit > 0 ? classroom.ReminderLimit : null,
        };

        string? Write(DateTimeOffset? at) => at is { } moment ? ClassCalendar.WriteDay(calendar.GetDay(moment)) : null;
    }

    public DateOnly GetDefaultStart(Classroom classroom) =>
        new ClassCalendar(classroom).GetDay(classroom.PaceStartsAt ?? classroom.TermStartsAt ?? time.GetUtcNow());

    public async Task<ClassAnswer<Classroom>> HandleAsync(
        ClaimsPrincipal user, Guid classId, DeadlineForm form, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Manage, cancellationToken) is not { Class: var classroom }) return new Missing();
        bool hasDate = !string.IsNullOrWhiteSpace(form.CompleteBy);
        bool hasDeadline = hasDate || form.WithinDays is not null;
        var errors = CheckNumbers(form, hasDate);
        var lastDay = hasDate ? ClassCalendar.ParseDay("completeBy", form.CompleteBy, errors) : null;
        var firstDay = hasDeadline ? ReadStart(classroom, form.Start, errors) : null;
        if (lastDay < firstDay)
            errors["completeBy"] = T("수료 기한은 시작일보다 빠를 수 없습니다.", "The complete-by date cannot be before the start date.");
        if (errors.Count > 0) return errors;

        var calendar = new ClassCalendar(classroom);
        DateTimeOffset? startsAt = firstDay is { } first ? calendar.GetStart(first) : null;
        DateTimeOffset? completeBy = lastDay is { } last ? calendar.GetEnd(last) : null;
        bool reminds = hasDeadline && (form.Reminders ?? classroom.RemindsOfPace);
        int reminderLimit = form.ReminderLimit ?? classroom.ReminderLimit;
        await database.Set<Classroom>().Where(row => row.Id == classId).ExecuteUpdateAsync(
            set => set
                .SetProperty(row => row.CompleteBy, completeBy)
                .SetProperty(row => row.CompleteWithinDays, form.WithinDays)
                .SetProperty(row => row.PaceStartsAt, startsAt)
                .SetProperty(row => row.RemindsOfPace, reminds)
                .SetProperty(row => row.ReminderLimit, reminderLimit),
            cancellationToken);
        return classroom;
    }

    private static FormErrors CheckNumbers(DeadlineForm form, bool hasDate)
    {
        var errors = new FormErrors();
        if (form.WithinDays is < 1 or > MaxDays) errors["withinDays"] = DescribeRange(MaxDays);
        if (form.ReminderLimit is < 1 or > ReminderSchedule.MaxLimit) errors["reminderLimit"] = DescribeRange(ReminderSchedule.MaxLimit);
        if (hasDate && form.WithinDays is not null)
            errors["withinDays"] = T("날짜와 일수 중 하나만 입력해 주세요.", "Enter either a date or a number of days, not both.");
        return errors;
    }

    private static string DescribeRange(int max) => T($"1에서 {max} 사이의 정수를 입력해 주세요.", $"Enter a whole number from 1 to {max}.");

    private DateOnly? ReadStart(Classroom classroom, string? typed, FormErrors errors) =>
        string.IsNullOrWhiteSpace(typed) ? GetDefaultStart(classroom) : ClassCalendar.ParseDay("start", typed, errors);
}
