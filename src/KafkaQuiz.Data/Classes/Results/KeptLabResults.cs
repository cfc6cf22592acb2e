using KafkaQuiz.Data.Reading;
using KafkaQuiz.Data.Writing;

namespace KafkaQuiz.Data.Classes.Results;

/// <summary>A lab result that the work would change: it was kept when its class was unlocked, or counted by an earlier rule.</summary>
/// <param name="Assignment">The lab's assignment.</param>
/// <param name="Member">The learner.</param>
/// <param name="Stored">What counts, in millionths; null for nothing.</param>
/// <param name="Expected">What the work earns now, in millionths; null for nothing.</param>
public sealed record KeptLabResult(Assignment Assignment, ClassMember Member, int? Stored, int? Expected)
{
    /// <summary>Changes with the result, so that an instructor applies exactly what they saw.</summary>
    public string Id => FormattableString.Invariant($"{Assignment.Id:N}-{Member.Id:N}-{Stored}-{Expected}");
}

/// <summary>The lab results that are left for the staff to decide.</summary>
public static class KeptLabResults
{
    /// <param name="database">Where to read.</param>
    /// <param name="labs">Published lab assignments of one class.</param>
    public static async ValueTask<List<KeptLabResult>> FindAsync(IReadTransaction database, IReadOnlyList<Assignment> labs)
    {
        if (labs is not [{ ClassId: var classId }, ..]) return [];
        var audit = await WorkAudit.ReadAsync(database, await ResultRows.ClassAsync(database, classId), labs);
        return audit.FindOutdatedLabs();
    }

    /// <summary>Ends the holds of all current learners of a lab's class.</summary>
    internal static async ValueTask EndHoldsAsync(IWriteTransaction database, Assignment lab) => await database.ExecuteAsync(
        $"""
        UPDATE "AssignmentStandings" SET "IsKept" = @p2 WHERE "AssignmentId" = @p1 AND "IsKept" AND EXISTS (
            SELECT 1 FROM "ClassMembers" AS member WHERE member."Id" = "AssignmentStandings"."MemberId" AND {Enrolments.IsLearnerSql})
        """,
        lab.Id,
        false);

    /// <summary>Those of some members' results that differ from what their work earns now.</summary>
    internal static async ValueTask<List<(AssignmentStanding Standing, int? Expected)>> CompareAsync(
        IReadTransaction database, Assignment lab, IEnumerable<ClassMember> members)
    {
        var standings = await ResultRows.StandingsAsync(database, lab.Id);
        var gradings = (await LabGradingRow.ReadOfAssignmentAsync(database, lab.Id)).ToLookup(grading => grading.Member.Id);
        var outdated = new List<(AssignmentStanding, int?)>();

        // The work of a deleted account is gone, so its result cannot be compared.
        foreach (var member in members.Where(member => member.UserId is not null))
        {
            var standing = standings.GetValueOrDefault(member.Id) ?? new() { AssignmentId = lab.Id, MemberId = member.Id };
            int? expected = LabGradingRow.Earned(lab, standing, gradings[member.Id]);
            if (expected != standing.Earned) outdated.Add((standing, expected));
        }

        return outdated;
    }
}
