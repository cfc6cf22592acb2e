using KafkaQuiz.Data.Lti;
using KafkaQuiz.Web.Features.Classes.Enrolment;
using KafkaQuiz.Web.Features.Grades;

namespace KafkaQuiz.Web.Features.Lti.Grades;

/// <summary>
/// Sets the released gradebook beside what was sent to an LMS course. The sender and the instructor's page both use it, so nothing
/// depends on a queue: whatever differs is waiting, whichever way it came to differ.
/// </summary>
internal sealed class CompareGrades(KafkaQuizDbContext database, ClassMembers members, Gradebook gradebook, TimeProvider time)
{
    /// <returns>A grade for each of the columns and each learner whom both the class and the course have.</returns>
    public async Task<List<LmsGrade>> ReadAsync(
        LtiCourse course, Classroom classroom, IReadOnlyList<LtiLineItem> columns, CancellationToken cancellationToken)
    {
        if (columns.Count == 0) return [];
        var links = await database.Set<LtiMember>().AsNoTracking()
            .Where(link => link.CourseId == course.Id && link.IsLearner && link.DroppedAt == null)
            .OrderBy(link => link.Subject)
            .ToListAsync(cancellationToken);
        var subjects = links.DistinctBy(link => link.MemberId).ToDictionary(link => link.MemberId, link => link.Subject);
        var learners = (await members.OfAsync(classroom.Id, cancellationToken))
            .Where(entry => entry.Member.IsNamedLearner())
            .Where(entry => subjects.ContainsKey(entry.Member.Id))
            .ToList();

        var now = time.GetUtcNow();
        var (assignments, rows) = await gradebook.ReadReleasedAsync(classroom, learners, cancellationToken);
        var positions = assignments.Index().ToDictionary(column => column.Item.Id, column => column.Index);
        bool isFinal = classroom.FinalisedAt is not null && !assignments.Any(assignment => assignment.HoldsResults(now));
        var submissions = await ReadSubmissionsAsync(classroom.Id, cancellationToken);
        var records = await (
            from score in database.Set<LtiScore>().AsNoTracking()
            join column in database.Set<LtiLineItem>() on score.LineItemId equals column.Id
            where column.CourseId == course.Id
            select score).ToDictionaryAsync(score => (score.LineItemId, score.MemberId), cancellationToken);

        var grades = new List<LmsGrade>();
        foreach (var column in columns)
        {
            foreach (var row in rows)
            {
                var memberId = row.Entry.Member.Id;
                var blank = new LmsGrade(column, row.Entry, subjects[memberId], Result: null)
                {
                    Record = records.GetValueOrDefault((column.Id, memberId)),
                };
                if (column.AssignmentId is not { } assignmentId)
                {
                    grades.Add(blank with { Result = isFinal ? row.FinalTotal : row.Total });
                    continue;
                }

                // A draft is not in the gradebook, and nothing is said about a withheld assignment, not even an excuse.
                if (!positions.TryGetValue(assignmentId, out int position) || assignments[position].HoldsResults(now)) continue;
                var cell = row.Cells[position];
                var submittedAt = cell.IsExcused ? null : submissions.GetValueOrDefault((assignmentId, memberId));

                // Work without a result waits for a marker. The LMS keeps what it has until then.
                if (cell.Counted is null && submittedAt is not null) continue;
                grades.Add(blank with { Result = cell.Counted, IsExcused = cell.IsExcused, SubmittedAt = submittedAt });
            }
        }

        return grades;
    }

    private Task<Dictionary<(Guid Assignment, Guid Member), DateTimeOffset?>> ReadSubmissionsAsync(
        Guid classId, CancellationToken cancellationToken)
    {
        var submitted =
            from standing in database.Set<AssignmentStanding>()
            join assignment in database.Set<Assignment>() on standing.AssignmentId equals assignment.Id
            where assignment.ClassId == classId && standing.HandedInAt != null
            select new { standing.AssignmentId, standing.MemberId, standing.HandedInAt };
        return submitted.ToDictionaryAsync(row => (row.AssignmentId, row.MemberId), row => row.HandedInAt, cancellationToken);
    }
}
