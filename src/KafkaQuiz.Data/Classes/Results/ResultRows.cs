using KafkaQuiz.Data.Reading;
using KafkaQuiz.Data.Writing;

namespace KafkaQuiz.Data.Classes.Results;

/// <summary>The statements that <see cref="ResultWriter"/> and <see cref="AssignmentSchedule"/> share.</summary>
internal static class ResultRows
{
    public static readonly Rows<GradeChange> History = new("GradeChanges");

    private static readonly string SaveStanding =
        ClassRows.Standings.Upsert(nameof(AssignmentStanding.AssignmentId), nameof(AssignmentStanding.MemberId));

    public static async ValueTask<Assignment?> AssignmentAsync(IReadTransaction database, Guid id) =>
        (await ClassRows.Assignments.ReadAsync(database, """WHERE "Id" = @p1""", id)).SingleOrDefault();

    public static async ValueTask<Classroom> ClassAsync(IReadTransaction database, Guid id) =>
        (await ClassRows.Classes.ReadAsync(database, """WHERE "Id" = @p1""", id)).Single();

    public static async ValueTask<ClassMember?> MemberAsync(IReadTransaction database, Guid id) =>
        (await ClassRows.Members.ReadAsync(database, """WHERE "Id" = @p1""", id)).SingleOrDefault();

    public static async ValueTask<Dictionary<Guid, ClassMember>> MembersAsync(IReadTransaction database, Guid classId) =>
        (await ClassRows.Members.ReadAsync(database, """WHERE "ClassId" = @p1""", classId)).ToDictionary(member => member.Id);

    public static async ValueTask<AssignmentStanding?> StandingAsync(IReadTransaction database, Guid assignment, Guid member)
    {
        const string Where = """WHERE "AssignmentId" = @p1 AND "MemberId" = @p2""";
        return (await ClassRows.Standings.ReadAsync(database, Where, assignment, member)).SingleOrDefault();
    }

    public static async ValueTask<Dictionary<Guid, AssignmentStanding>> StandingsAsync(IReadTransaction database, Guid assignment)
    {
        var standings = await ClassRows.Standings.ReadAsync(database, """WHERE "AssignmentId" = @p1""", assignment);
        return standings.ToDictionary(standing => standing.MemberId);
    }

    /// <summary>At least the standings of these members. A change for one member does not read those of a whole class.</summary>
    public static async ValueTask<Dictionary<Guid, AssignmentStanding>> StandingsAsync(
        IReadTransaction database, Guid assignment, IReadOnlyCollection<Guid> members)
    {
        if (members.Count > 1) return await StandingsAsync(database, assignment);
        var only = members.Count == 0 ? null : await StandingAsync(database, assignment, members.First());
        return only is null ? [] : new() { [only.MemberId] = only };
    }

    /// <summary>The same for the members themselves.</summary>
    public static async ValueTask<Dictionary<Guid, ClassMember>> MembersAsync(
        IReadTransaction database, Guid classId, IReadOnlyCollection<Guid> members)
    {
        if (members.Count > 1) return await MembersAsync(database, classId);
        var only = members.Count == 0 ? null : await MemberAsync(database, members.First());
        return only?.ClassId == classId ? new() { [only.Id] = only } : [];
    }

    public static ValueTask SaveAsync(IWriteTransaction database, AssignmentStanding standing)
    {
        (database as ContextStatements)?.Context.WrittenStandings?.Add(standing);
        return database.QueueAsync(SaveStanding, Rows<AssignmentStanding>.ValuesOf(standing));
    }

    public static bool AreEqual(AssignmentStanding first, AssignmentStanding second) =>
        Enumerable.SequenceEqual(Rows<AssignmentStanding>.ValuesOf(first), Rows<AssignmentStanding>.ValuesOf(second));

    /// <summary>The members who have work that may count for an assignment.</summary>
    public static ValueTask<List<Guid>> MembersWithWorkAsync(IReadTransaction database, Assignment assignment)
    {
        if (assignment.Kind != AssignmentKind.Lab)
        {
            return database.QueryAsync(
                """SELECT DISTINCT "MemberId" FROM "AssignedAttempts" WHERE "AssignmentId" = @p1 AND "HandedInAt" IS NOT NULL""",
                row => row.GetGuid(0),
                assignment.Id);
        }

        return database.QueryAsync(
            """
            SELECT "Id" FROM "ClassMembers" AS member WHERE "ClassId" = @p1 AND EXISTS (
                SELECT 1 FROM "LabSessions" AS session WHERE session."LearnerId" = member."UserId" AND session."LabId" = @p2)
            """,
            row => row.GetGuid(0),
            assignment.ClassId,
            assignment.Scope);
    }
}
