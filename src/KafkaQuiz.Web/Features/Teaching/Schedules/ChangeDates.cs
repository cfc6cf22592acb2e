using System.Security.Claims;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Grades.Totals;
using KafkaQuiz.Web.Platform.Api;

namespace KafkaQuiz.Web.Features.Teaching.Schedules;

/// <summary>New dates for an assignment, in the class's time zone. An omitted date is unchanged; an empty one is removed.</summary>
/// <param name="Id">Id of the assignment.</param>
/// <param name="OpensAt">Such as <c>2027-03-02T09:00</c>.</param>
/// <param name="DueAt">Work submitted later is late.</param>
/// <param name="ClosesAt">The late deadline; empty if late work is not accepted.</param>
/// <param name="ReleaseAt">For results that are released at a set time.</param>
[WritesBack(typeof(ScheduleApi.ScheduledAssignmentJson))]
internal sealed record AssignmentDates(Guid Id, string? OpensAt, string? DueAt, string? ClosesAt, string? ReleaseAt)
{
    internal static bool IsEmpty(AssignmentDates? dates) =>
        dates is null or { OpensAt: null, DueAt: null, ClosesAt: null, ReleaseAt: null };
}

/// <summary>Changes to a class's list of work and its dates.</summary>
/// <param name="FirstDay">The first day of week 1; unchanged if omitted. It numbers the weeks, and moves no assignment.</param>
/// <param name="Assignments">The assignments to change.</param>
[WritesBack(typeof(ScheduleApi.ScheduleJson))]
internal sealed record DatesForm(string? FirstDay, IReadOnlyList<AssignmentDates>? Assignments)
{
    /// <summary>
    /// The whole list in its new order; unchanged if omitted. A part of the course that is left out is removed, and an assignment that is
    /// left out moves to the end.
    /// </summary>
    public IReadOnlyList<WorkItemForm>? Items { get; init; }
}

/// <summary>Changes the dates of several assignments, all or none.</summary>
internal sealed class ChangeDates(ClassAccess access, EditAssignment assignments, LongWriteGuard longWrites, KafkaQuizDbContext database)
{
    /// <summary>The name of an assignment's field in the form and in errors.</summary>
    public static string Field(Guid assignment, string name) => EditWorkList.Field($"{assignment}", name);

    /// <returns>The number of assignments changed.</returns>
    public Task<ClassAnswer<int>> HandleAsync(ClaimsPrincipal user, Guid classId, DatesForm form, CancellationToken cancellationToken) =>
        database.AllOrNothingAsync(() => ChangeAsync(user, classId, form, cancellationToken), cancellationToken);

    /// <summary>The same inside the caller's transaction, which has to be rolled back after an error.</summary>
    public async Task<ClassAnswer<int>> ChangeAsync(ClaimsPrincipal user, Guid classId, DatesForm form, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Manage, cancellationToken) is not { } seat) return new Missing();
        if (GradeLock.Check(seat.Class) is { } locked) return locked;
        var edits = (form.Assignments ?? []).Where(dates => !AssignmentDates.IsEmpty(dates)).ToList();
        // One assignment can always be changed: it may be the running exam.
        if (edits.Count > 1 && await longWrites.CheckAsync(seat.Class, cancellationToken) is { } refusal) return refusal;

        var errors = new FormErrors();
        if (form.FirstDay is not null)
        {
            var day = string.IsNullOrWhiteSpace(form.FirstDay) ? null : ClassCalendar.ParseDay("firstDay", form.FirstDay, errors);
            DateTimeOffset? start = day is null ? null : new ClassCalendar(seat.Class).GetStart(day.Value);
            await database.Set<Classroom>()
                .Where(row => row.Id == classId)
                .ExecuteUpdateAsync(set => set.SetProperty(row => row.TermStartsAt, start), cancellationToken);
        }

        int changed = 0;
        foreach (var dates in edits)
        {
            var edit = new AssignmentForm(null, null, dates.OpensAt, dates.DueAt, dates.ClosesAt, null, null, null, null)
            {
                ReleaseAt = dates.ReleaseAt,
            };
            var answer = await assignments.HandleAsync(user, classId, dates.Id, edit, cancellationToken);
            if (answer.IsDone)
            {
                changed++;
                continue;
            }

            var found = answer.Errors ?? new FormErrors("id", T("이 수업에 없는 과제입니다.", "The class has no such assignment."));
            foreach (var (name, message) in found) errors[Field(dates.Id, name)] = message;
        }

        return errors.Count > 0 ? errors : changed;
    }
}
