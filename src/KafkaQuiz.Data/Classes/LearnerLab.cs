using KafkaQuiz.Data.Labs;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Data.Classes;

/// <summary>A lab as one class has assigned it to one learner. Practical exams are not among them: nobody may help with those.</summary>
/// <param name="Class">The class.</param>
/// <param name="Member">The learner's enrolment.</param>
/// <param name="Times">Its times for this learner.</param>
public sealed record LearnerLab(Classroom Class, ClassMember Member, Assignment Assignment, AssignmentTimes Times)
{
    /// <summary>Whether work on the lab is work for the class at this time, and not private practice.</summary>
    public bool IsOpen(DateTimeOffset now) => Class.ArchivedAt is null && Times.IsOpen(now);

    /// <summary>Whether a session began as work on this assignment, so that nothing typed in it was private practice.</summary>
    public bool IsStartOf(LabSession session) =>
        session.StartedAsAssigned
        && session.StartedAt >= Assignment.CreatedAt
        && session.StartedAt >= Member.AddedAt
        && !Times.IsAhead(session.StartedAt);

    /// <summary>A learner's assignments of a lab in all of their classes, oldest first.</summary>
    public static async Task<List<LearnerLab>> FindAsync(
        KafkaQuizDbContext database, Guid learner, string labId, CancellationToken cancellationToken)
    {
        var standings = database.Set<AssignmentStanding>();
        var rows = await (
            from member in database.EnrolledLearners()
            where member.UserId == learner
            join assignment in database.Published() on member.ClassId equals assignment.ClassId
            where assignment.Kind == AssignmentKind.Lab && assignment.Scope == labId
            join classroom in database.Set<Classroom>() on member.ClassId equals classroom.Id
            orderby assignment.CreatedAt
            select new
            {
                Class = classroom,
                Member = member,
                Assignment = assignment,
                Standing = standings.FirstOrDefault(standing => standing.AssignmentId == assignment.Id && standing.MemberId == member.Id),
            }).AsNoTracking().ToListAsync(cancellationToken);
        return
        [
            .. rows.Where(row => !row.Assignment.IsPracticalExam() && row.Assignment.IsFor(row.Member))
                .Select(row => new LearnerLab(row.Class, row.Member, row.Assignment, AssignmentTimes.Of(row.Assignment, row.Standing))),
        ];
    }
}
