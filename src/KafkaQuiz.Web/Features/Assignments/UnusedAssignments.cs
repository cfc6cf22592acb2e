using KafkaQuiz.Data.Labs;

namespace KafkaQuiz.Web.Features.Assignments;

/// <summary>
/// An assignment can be deleted while it holds no work, grade or comment of a learner. Extensions, extra attempts and excuses mean
/// nothing without it, so they go with it.
/// </summary>
internal static class UnusedAssignments
{
    /// <returns>A query for the assignment that finds nothing if it is in use, so that one statement checks and deletes.</returns>
    public static async Task<IQueryable<Assignment>> FindAsync(
        KafkaQuizDbContext database, Assignment assignment, CancellationToken cancellationToken)
    {
        var id = assignment.Id;
        var learners = database.Set<ClassMember>()
            .Where(member => member.ClassId == assignment.ClassId && member.Role == ClassRole.Learner)
            .Select(member => member.Id);
        var results = database.Set<AssignmentStanding>()
            .Where(standing => standing.AssignmentId == id && learners.Contains(standing.MemberId))
            .Where(standing => standing.HandedInAt != null || standing.ExamHandedInAt != null
                || standing.Earned != null || standing.Given != null || standing.Comment != "");
        var history = database.Set<GradeChange>()
            .Where(change => change.AssignmentId == id && learners.Contains(change.MemberId))
            .Where(change => change.Earned != null || change.Given != null);

        // A practical exam has no result until its learner earns points.
        List<Guid> examSessions = assignment.IsPracticalExam()
            ? (await learners.ToListAsync(cancellationToken)).ConvertAll(member => PracticalExams.SessionId(id, member))
            : [];
        return database.Set<Assignment>()
            .Where(row => row.Id == id && !results.Any() && !history.Any())
            .Where(row => !database.Set<AssignedAttempt>().Any(attempt => attempt.AssignmentId == id))
            .Where(row => !database.Set<LabSession>().Any(session => examSessions.Contains(session.Id)));
    }
}
