using KafkaQuiz.Data.Reading;

namespace KafkaQuiz.Data.Classes;

/// <summary>
/// A hash, for each member of an assignment, of all that their clock depends on: its times, the attempt in progress and the staff's
/// messages. It is computed from the rows themselves, so no writer has to announce a change.
/// </summary>
public sealed class ClockFingerprints
{
    /// <summary>A row without a member concerns everybody. The last column tells the sources apart.</summary>
    private static readonly string Facts =
        $"""
        SELECT "MemberId", "ClosesAt", "MoreMinutes", 1 FROM "AssignedAttempts" WHERE "AssignmentId" = @p1 AND "HandedInAt" IS NULL
        UNION ALL SELECT "MemberId", "ClosesAt", "MoreMinutes", 2 FROM "AssignmentStandings"
            WHERE "AssignmentId" = @p1 AND ("MoreMinutes" <> 0 OR "ClosesAt" IS NOT NULL)
        UNION ALL SELECT "MemberId", "ExamHandedInAt", 0, 3 FROM "AssignmentStandings"
            WHERE "AssignmentId" = @p1 AND "ExamHandedInAt" IS NOT NULL
        UNION ALL SELECT "MemberId", "At", 0, 4 FROM "ClassMessages" WHERE "AssignmentId" = @p1
        UNION ALL SELECT "MemberId", "SittingOpensAt", 0, 7 FROM "AssignmentStandings"
            WHERE "AssignmentId" = @p1 AND "SittingId" IS NOT NULL
        UNION ALL SELECT NULL, "ClosesAt", "Minutes", 5 FROM "Assignments" WHERE "Id" = @p1
        UNION ALL SELECT NULL, "OpensAt", 0, 6 FROM "Assignments" AS assignment WHERE "Id" = @p1 AND {PublishedAssignments.Rule}
        """;

    private readonly Dictionary<Guid, long> _ofMembers = [];

    private ClockFingerprints()
    {
    }

    /// <summary>Reads them in one statement. They can be compared only within one process.</summary>
    public static async ValueTask<ClockFingerprints> ReadAsync(IReadTransaction database, Guid assignment)
    {
        var facts = await database.QueryAsync(
            Facts,
            row => (Member: row.GetGuidOrNull(0) ?? Guid.Empty,
                Hash: HashCode.Combine(row.GetInstantOrNull(1), row.GetInt32(2), row.GetInt32(3))),
            assignment);
        var fingerprints = new ClockFingerprints();
        foreach (var (member, hash) in facts)
            fingerprints._ofMembers[member] = fingerprints._ofMembers.GetValueOrDefault(member) + hash;
        return fingerprints;
    }

    /// <summary>The fingerprint of one member's clock.</summary>
    public long Get(Guid member) => _ofMembers.GetValueOrDefault(Guid.Empty) + _ofMembers.GetValueOrDefault(member);
}
