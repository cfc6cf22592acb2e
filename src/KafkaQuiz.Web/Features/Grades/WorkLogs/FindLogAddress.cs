using KafkaQuiz.Web.Features.Labs;

namespace KafkaQuiz.Web.Features.Grades.WorkLogs;

/// <summary>Finds the page with a learner's work log.</summary>
internal sealed class FindLogAddress(KafkaQuizDbContext database, AssignedSessions sessions)
{
    /// <returns>Null unless the session is work for an assignment of the member's class.</returns>
    public async Task<string?> HandleAsync(ClassMember member, LabRun run, CancellationToken cancellationToken)
    {
        var (classId, exam, session) = (member.ClassId, run.Exam?.AssignmentId, run.Session);
        var assignments = await database.Set<Assignment>().AsNoTracking()
            .Where(row => row.ClassId == classId && (exam == null ? row.Scope == session.LabId : row.Id == exam))
            .OrderByDescending(row => row.CreatedAt).ToListAsync(cancellationToken);
        foreach (var assignment in assignments)
        {
            var assigned = await sessions.ListAsync(assignment, member.Id, cancellationToken);
            if (assigned.Exists(found => found.Id == session.Id && !found.IsHidden))
                return $"{new LogAddress(classId, assignment.Id, member.Id).LogPage}?session={session.Id}";
        }

        return null;
    }
}
