using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Classes;

namespace KafkaQuiz.Web.Features.Teaching.Overview;

/// <summary>Which assignments Today lists for the staff. Work has all of them.</summary>
internal static class CurrentWork
{
    private static readonly TimeSpan Week = TimeSpan.FromDays(7);

    /// <summary>Before a class begins, and in a break, it has the work that opens next.</summary>
    public static List<AssignedWork> List(ClassView view)
    {
        var nextOpening = view.Works.Where(work => work.Assignment.OpensAt > work.Now).Min(work => work.Assignment.OpensAt);
        return [.. view.Works.Where(work => IsCurrent(work, view) || (nextOpening is not null && work.Assignment.OpensAt == nextOpening))];
    }

    /// <summary>Whether it is too early for Today. Offline work does not open, so its due date decides.</summary>
    public static bool IsFarAhead(Assignment assignment, DateTimeOffset now) =>
        !assignment.IsDraft && (assignment.Kind == AssignmentKind.Offline ? assignment.DueAt : assignment.OpensAt) > now + Week;

    private static bool IsCurrent(AssignedWork work, ClassView view)
    {
        var (assignment, now) = (work.Assignment, work.Now);
        if (IsFarAhead(assignment, now)) return false;
        if (assignment.IsDraft || assignment.HoldsResults(now) || view.ToMark.Contains(assignment.Id)) return true;
        if (assignment.Kind != AssignmentKind.Offline) return !assignment.GetTimesOfSittings().All(times => times.IsOver(now));

        bool isGraded = view.Submissions.GetValueOrDefault(assignment.Id) is { HandedIn: > 0 } count && count.HandedIn >= count.Expected;
        return assignment.CreatedAt > now - Week || (!isGraded && !view.Seat.Class.GradesLocked);
    }
}
