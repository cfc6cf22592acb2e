using KafkaQuiz.Data.Reading;
using KafkaQuiz.Data.Writing;

namespace KafkaQuiz.Data.Classes.Results;

/// <summary>A lab result that was kept when its class was unlocked, and that the work would change.</summary>
/// <param name="Assignment">The lab's assignment.</param>
/// <param name="Member">The learner.</param>
/// <param name="Stored">What counts, in millionths; null for nothing.</param>
/// <param name="Expected">What the work earns now, in millionths; null for nothing.</param>
public sealed record KeptLabResult(Assignment Assignment, ClassMember Member, int? Stored, int? Expected)
{
    /// <summary>Changes with the result, so that an instructor applies exactly what they saw.</summary>
    public string Id => FormattableString.Invariant($"{Assignment.Id:N}-{Member.Id:N}-{Stored}-{Expected}");
}

/// <summary>Finds what <see cref="ResultWriter.KeepLabResultsAsync"/> left for the staff to decide. Usually it is one query.</summary>
public static class KeptLabResults
{
    private const string Kept =
        $"""
        SELECT standing."AssignmentId", standing."MemberId" FROM "Assignments" AS assignment
        JOIN "AssignmentStandings" AS standing ON standing."AssignmentId" = assignment."Id" AND standing."IsKept"
        JOIN "ClassMembers" AS member ON member."Id" = standing."MemberId"
        WHERE assignment."ClassId" = @p1 AND assignment."Kind" = @p2 AND {Enrolments.IsLearnerSql}
        ORDER BY standing."MemberId"
        """;

    /// <param name="database">Where to read.</param>
    /// <param name="labs">Published lab assignments of one class.</param>
    public static async ValueTask<List<KeptLabResult>> FindAsync(IReadTransaction database, IReadOnlyList<Assignment> labs)
    {
        if (labs is not [{ ClassId: var classId }, ..]) return [];
        var kept = await ReadKeptAsync(database, classId);
        if (kept.Count == 0) return [];

        var roster = await ResultRows.MembersAsync(database, classId);
        var membersByLab = kept.ToLookup(row => row.Lab, row => roster[row.Member]);
        var found = new List<KeptLabResult>();
        foreach (var lab in labs.Where(lab => membersByLab.Contains(lab.Id)))
        {
            foreach (var (standing, expected) in await CompareAsync(database, lab, membersByLab[lab.Id]))
                found.Add(new(lab, roster[standing.MemberId], standing.Earned, expected));
        }

        return found;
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
        var works = await AssignmentResults.LabWorksOfClassAsync(database, lab, standings);
        var outdated = new List<(AssignmentStanding, int?)>();

        // The work of a deleted account is gone, so its result cannot be compared.
        foreach (var member in members.Where(member => member.UserId is not null))
        {
            var standing = standings.GetValueOrDefault(member.Id) ?? new() { AssignmentId = lab.Id, MemberId = member.Id };
            int? expected = lab.IsFor(member) && works.GetValueOrDefault(member.Id) is { Count: > 0 } own
                ? AssignmentResults.Of(lab, standing, own).Earned
                : null;
            if (expected != standing.Earned) outdated.Add((standing, expected));
        }

        return outdated;
    }

    private static ValueTask<List<(Guid Lab, Guid Member)>> ReadKeptAsync(IReadTransaction database, Guid classId) => database.QueryAsync(
        Kept, row => (row.GetGuid(0), row.GetGuid(1)), classId, (int)AssignmentKind.Lab);
}
