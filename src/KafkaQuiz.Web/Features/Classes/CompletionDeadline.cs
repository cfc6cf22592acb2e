using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Web.Features.Assignments;

namespace KafkaQuiz.Web.Features.Classes;

/// <summary>The time that a learner has to complete a class: until the class's date, or a number of days after their enrolment.</summary>
internal static class CompletionDeadline
{
    /// <summary>A date that was set for the member replaces the class's, as long as the class has a deadline.</summary>
    public static PacePlan For(Classroom classroom, ClassMember member)
    {
        var usual = GetDefault(classroom, member);
        return classroom.HasDeadline && member.CompleteBy is { } own ? usual with { CompleteBy = own } : usual;
    }

    /// <summary>The department's date, or else the class's. Somebody who is added after the department's date is not overdue at once.</summary>
    public static PacePlan GetDefault(Classroom classroom, ClassMember member)
    {
        var ofClass = GetOfClass(classroom, member);
        if (!DepartmentDeadline.ReadAll(classroom).TryGetValue(member.Department, out var deadline)) return ofClass;

        var end = new ClassCalendar(classroom).GetEnd(deadline.LastDay);
        return end > ofClass.Start && end > (member.ListedAt ?? member.AddedAt) ? ofClass with { CompleteBy = end } : ofClass;
    }

    /// <summary>When somebody last moved the member's deadline, for them alone or for their department; null if nobody did.</summary>
    public static DateTimeOffset? GetMovedAt(Classroom classroom, ClassMember member)
    {
        var ofDepartment = member.CompleteBy is null ? DepartmentDeadline.ReadAll(classroom).GetValueOrDefault(member.Department) : null;
        return new[] { member.CompleteByChangedAt, ofDepartment?.ChangedAt }.Max();
    }

    /// <summary>The days count from the roster entry, so that joining late does not postpone the deadline.</summary>
    private static PacePlan GetOfClass(Classroom classroom, ClassMember member)
    {
        var classStart = classroom.PaceStartsAt ?? classroom.TermStartsAt ?? classroom.CreatedAt;
        if (classroom.CompleteWithinDays is not { } days) return new(classStart, classroom.CompleteBy);

        var enrolledAt = member.ListedAt ?? member.AddedAt;
        var start = enrolledAt > classStart ? enrolledAt : classStart;
        var calendar = new ClassCalendar(classroom);
        return new(start, calendar.GetEnd(calendar.GetDay(start).AddDays(days)));
    }
}
