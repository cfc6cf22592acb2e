using KafkaQuiz.Data;
using KafkaQuiz.Data.Classes;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Web.Features.Classes.Totals;

/// <summary>How many learners have a result of an assignment. The figures are those of its overview.</summary>
/// <param name="HandedIn">Learners who count and have a result.</param>
/// <param name="Expected">Learners who count and are in the audience, or have a result from before they moved out of it.</param>
/// <param name="Unapproved">Accounts with a result that await approval; the other two figures leave them out.</param>
public sealed record SubmissionCount(int HandedIn, int Expected, int Unapproved);

/// <summary>Counts the submissions of all assignments of a class, without reading the whole gradebook.</summary>
internal static class SubmissionCounts
{
    /// <returns>By the id of the assignment.</returns>
    public static async Task<Dictionary<Guid, SubmissionCount>> ReadAsync(
        KafkaQuizDbContext database,
        Guid classId,
        IReadOnlyList<MemberEntry> entries,
        IReadOnlyList<Assignment> assignments,
        CancellationToken cancellationToken)
    {
        bool hasUnapproved = entries.Any(entry => entry.AwaitsApproval);
        var results =
            from standing in database.Set<AssignmentStanding>()
            where !standing.Excused && (standing.Earned != null || standing.Given != null || standing.AwaitsMarking)
            join member in database.EnrolledLearners() on standing.MemberId equals member.Id
            where member.ClassId == classId && member.LeftAt == null
            select new { standing.AssignmentId, standing.MemberId, member.IsUnverified };
        var groups = await results
            .GroupBy(result => new { result.AssignmentId, result.IsUnverified })
            .Select(group => new { group.Key.AssignmentId, group.Key.IsUnverified, Count = group.Count() })
            .ToListAsync(cancellationToken);

        // Only an assignment with an audience needs to know whose results they are.
        var restricted = assignments.Where(HasAudience).Select(assignment => assignment.Id).ToList();
        var withResult = new HashSet<(Guid Assignment, Guid Member)>();
        if (restricted.Count > 0)
        {
            var found = await results.Where(result => restricted.Contains(result.AssignmentId)).ToListAsync(cancellationToken);
            withResult.UnionWith(found.Select(result => (result.AssignmentId, result.MemberId)));
        }

        var learners = entries.Where(entry => entry.Counts).Select(entry => entry.Member).ToList();
        var counts = new Dictionary<Guid, SubmissionCount>();
        foreach (var assignment in assignments)
        {
            var own = groups.FindAll(group => group.AssignmentId == assignment.Id);
            int unapproved = hasUnapproved ? own.Where(group => group.IsUnverified).Sum(group => group.Count) : 0;
            int expected = learners.Count(learner => assignment.IsFor(learner) || withResult.Contains((assignment.Id, learner.Id)));
            counts[assignment.Id] = new(own.Sum(group => group.Count) - unapproved, expected, unapproved);
        }

        return counts;
    }

    private static bool HasAudience(Assignment assignment) => assignment.AudienceGroup.Length > 0 || assignment.AudienceTeam.Length > 0;
}
