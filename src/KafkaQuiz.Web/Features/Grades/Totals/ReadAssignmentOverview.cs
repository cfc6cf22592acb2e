using System.Security.Claims;
using KafkaQuiz.Assessment.Plans;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Classes.Enrolment;

namespace KafkaQuiz.Web.Features.Grades.Totals;

/// <summary>One learner in the overview of an assignment.</summary>
public sealed record OverviewRow(MemberEntry Entry, WorkState State, GradeCell Cell);

/// <summary>An assignment at a glance, for the staff.</summary>
/// <param name="Seat">Who looks.</param>
/// <param name="Rows">By student number, with the accounts that await approval; empty for a draft.</param>
/// <param name="Distribution">Of the learners who count, with missing work as 0, like the gradebook's mean.</param>
public sealed record AssignmentOverview(ClassSeat Seat, Assignment Assignment, IReadOnlyList<OverviewRow> Rows, Distribution Distribution)
{
    /// <summary>Whether somebody has handed in an essay, marked or not.</summary>
    public bool HasEssays { get; init; }

    /// <summary>How many accounts of the class await approval.</summary>
    public int Unapproved { get; init; }
}

/// <summary>Reads who has handed in an assignment and how the results are spread.</summary>
internal sealed class ReadAssignmentOverview(
    ClassAccess access,
    AssignedWorks works,
    ClassMembers members,
    Gradebook gradebook,
    KafkaQuizDbContext database,
    IDatabaseReader reader,
    TimeProvider time)
{
    /// <returns>Null if there is no such assignment, or the user may not see it.</returns>
    public async Task<AssignmentOverview?> HandleAsync(
        ClaimsPrincipal user, Guid classId, Guid assignmentId, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Oversee, cancellationToken) is not { } seat) return null;
        if (await works.FindAsync(seat, assignmentId, cancellationToken) is not { } assignment) return null;

        var entries = await members.OfAsync(classId, cancellationToken);
        var learners = entries.Where(entry => entry.Member is { Role: ClassRole.Learner, Counts: true }).ToList();
        var (published, gradeRows) = await gradebook.OfAsync(seat.Class, learners, cancellationToken);
        int column = published.ToList().FindIndex(found => found.Id == assignmentId);
        var running = await MembersAtWorkAsync(assignment, cancellationToken);

        var states = new WorkStates(seat.Class, assignment, time.GetUtcNow());
        var rows = new List<OverviewRow>();
        foreach (var row in column < 0 ? [] : gradeRows)
        {
            var cell = row.Cells[column];
            if (cell.IsOutsideAudience) continue;
            var state = states.GetState(row.Entry.Member, row.Standings[column], running.Contains(row.Entry.Member.Id));
            rows.Add(new(row.Entry, SubmissionCounts.Summarise(state, cell), cell));
        }

        bool hasEssays = await (
            from attempt in database.Set<AssignedAttempt>()
            where attempt.AssignmentId == assignmentId
            join grade in database.Set<Grade>() on attempt.AttemptId equals grade.AttemptId
            select grade).AnyAsync(grade => grade.IsPending, cancellationToken);
        return new(seat, assignment, rows, Distribution.FromResults(rows.Where(row => row.Entry.Counts).Select(row => row.Cell.Counted)))
        {
            HasEssays = hasEssays,
            Unapproved = entries.Count(entry => entry.AwaitsApproval),
        };
    }

    private async Task<HashSet<Guid>> MembersAtWorkAsync(Assignment assignment, CancellationToken cancellationToken)
    {
        if (assignment.Kind == AssignmentKind.Lab)
        {
            var now = time.GetUtcNow();
            return await reader.ReadAsync(state => AssignedLabs.MembersAtWorkAsync(state, assignment, now), cancellationToken);
        }

        return await database.Set<AssignedAttempt>()
            .Where(attempt => attempt.AssignmentId == assignment.Id && attempt.HandedInAt == null)
            .Select(attempt => attempt.MemberId)
            .ToHashSetAsync(cancellationToken);
    }
}
