using System.Data.Common;
using System.Numerics;
using KafkaQuiz.Assessment;
using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Reading;

namespace KafkaQuiz.Data.Classes;

/// <summary>Something that a member handed in.</summary>
/// <param name="Id">Of the attempt or the lab's evaluation.</param>
/// <param name="HandedInAt">When.</param>
/// <param name="Share">Of the points, 0 to 1, without late credit.</param>
public sealed record HandedIn(Guid Id, DateTimeOffset HandedInAt, Fraction Share)
{
    /// <summary>How it was verified; null for an attempt.</summary>
    public LabEvidence? VerifiedBy { get; init; }

    /// <summary>It has an essay that is not marked yet, which <see cref="Share"/> lacks.</summary>
    public bool AwaitsMarking { get; init; }

    /// <summary>The time of the last answer, if the attempt was submitted after the class's due time; otherwise null.</summary>
    internal DateTimeOffset? LastAnswerAt { get; init; }

    /// <summary>No answer was ever saved in this attempt.</summary>
    internal bool IsUntouched { get; init; }

    /// <summary>The time that decides whether the work is late. Pressing Submit must not cost more than never pressing it.</summary>
    internal DateTimeOffset GetDoneAt(AssignmentStanding? standing) =>
        LastAnswerAt < HandedInAt && standing is not { UsesEarlierRules: true } ? LastAnswerAt.Value : HandedInAt;
}

/// <summary>Returns the work that counts for the member of a standing, oldest first.</summary>
internal delegate List<HandedIn> WorkLookup(AssignmentStanding standing);

/// <summary>
/// What work earns for an assignment. It follows from the ledger of grades, so it can be counted again at any time, which
/// <see cref="ResultWriter"/> does. SQL that every engine reads.
/// </summary>
public static class AssignmentResults
{
    private const string SubmittedAttempts =
        """
        SELECT attempt."Id", attempt."SubmittedAt", attempt."Points", attempt."MaxPoints", assigned."AwaitsMarking", assigned."MemberId",
            CASE WHEN attempt."SubmittedAt" > (SELECT quiz."DueAt" FROM "Assignments" AS quiz WHERE quiz."Id" = @p1) THEN (
                SELECT answer."GivenAt" FROM "Responses" AS answer
                WHERE answer."AttemptId" = attempt."Id" ORDER BY answer."GivenAt" DESC LIMIT 1) END,
            (SELECT 1 FROM "Responses" AS answer WHERE answer."AttemptId" = attempt."Id" AND answer."Value" <> '{}' LIMIT 1)
        FROM "AssignedAttempts" AS assigned
        JOIN "Attempts" AS attempt ON attempt."Id" = assigned."AttemptId"
        WHERE assigned."AssignmentId" = @p1 AND attempt."SubmittedAt" IS NOT NULL
        """;

    private const string OldestFirst = """ORDER BY assigned."Number", attempt."SubmittedAt" """;

    /// <summary>The result of all that was handed in: exact until here, then rounded to whole millionths, a half up.</summary>
    /// <param name="assignment">What counts and how.</param>
    /// <param name="standing">The member's own times; null where there are none.</param>
    /// <param name="works">The oldest first; at least one.</param>
    /// <returns>The result, and the work that made it.</returns>
    public static (int Earned, HandedIn Counted, bool IsLate) Of(Assignment assignment, AssignmentStanding? standing, IReadOnlyList<HandedIn> works) =>
        Count(assignment, standing, SelectCounted(assignment, standing, works));

    /// <summary>Leaves out untouched attempts, unless there are no others, or points from the staff make them improve the result.</summary>
    internal static IReadOnlyList<HandedIn> SelectCounted(
        Assignment assignment, AssignmentStanding? standing, IReadOnlyList<HandedIn> works)
    {
        if (works.Count == 1 || standing is { UsesEarlierRules: true }) return works;
        var answered = works.Where(work => !work.IsUntouched).ToList();
        if (answered.Count == 0 || answered.Count == works.Count) return works;
        return Count(assignment, standing, works).Earned > Count(assignment, standing, answered).Earned ? works : answered;
    }

    private static (int Earned, HandedIn Counted, bool IsLate) Count(
        Assignment assignment, AssignmentStanding? standing, IReadOnlyList<HandedIn> works)
    {
        var times = AssignmentTimes.Of(assignment, standing);
        var credited = works.Select(work => work.Share * assignment.CreditAt(standing, work.GetDoneAt(standing))).ToList();
        var counting = assignment.Kind == AssignmentKind.Lab ? AttemptCounting.Best : assignment.Counting;
        int at = counting == AttemptCounting.Best ? credited.IndexOf(credited.Max()) : works.Count - 1;
        var earned = counting == AttemptCounting.Mean
            ? credited.Aggregate(Fraction.Zero, (sum, one) => sum + one) / new Fraction(works.Count, 1)
            : credited[at];
        return (Millionths(earned), works[at], times.IsLate(works[at].GetDoneAt(standing)));
    }

    /// <summary>A share in whole millionths, a half up.</summary>
    public static int Millionths(Fraction share) =>
        (int)BigInteger.Divide((share.Numerator * 2 * AssignmentStanding.Whole) + share.Denominator, share.Denominator * 2);

    /// <summary>All that a member handed in for an assignment and that counts, the oldest first.</summary>
    /// <param name="database">Where.</param>
    /// <param name="standing">The member's own times; null where there are none.</param>
    public static ValueTask<List<HandedIn>> WorksAsync(IReadTransaction database, Assignment assignment, AssignmentStanding? standing, Guid memberId) =>
        assignment.Kind == AssignmentKind.Lab
            ? LabWorksAsync(database, assignment, standing, memberId, regraded: null)
            : AttemptsAsync(database, assignment.Id, memberId);

    /// <summary>
    /// Assignments for which a user's work at a lab may count. Exams come first: counting one marks its work as withheld from the others.
    /// </summary>
    /// <param name="database">Where.</param>
    /// <param name="user">Whose work it is.</param>
    /// <param name="lab">The lab; null for all.</param>
    public static async ValueTask<IReadOnlyList<(Guid Assignment, Guid Member)>> AssignedLabsAsync(
        IReadTransaction database, Guid user, string? lab)
    {
        var assigned = await database.QueryAsync(
            $"""
            SELECT assignment."Id", member."Id", assignment."Scope", class."ArchivedAt", assignment."Parts" FROM "ClassMembers" AS member
            JOIN "Classes" AS class ON class."Id" = member."ClassId"
            JOIN "Assignments" AS assignment ON assignment."ClassId" = member."ClassId" AND assignment."Kind" = 1 AND {PublishedAssignments.Rule}
            WHERE member."UserId" = @p1 AND {Enrolments.IsEnrolledSql}
            ORDER BY assignment."Minutes" DESC
            """,
            row => (Assignment: row.GetGuid(0), Member: row.GetGuid(1), Counts: row.IsDBNull(3) && HasLab(row)), user);
        return [.. assigned.Where(one => one.Counts).Select(one => (one.Assignment, one.Member))];

        bool HasLab(DbDataReader row) =>
            lab is null || row.GetString(2) == lab || row.GetString(4).Contains(ExamParts.Quote(lab), StringComparison.Ordinal);
    }

    /// <summary><see cref="WorksAsync"/> for all members, in one query.</summary>
    internal static async ValueTask<WorkLookup> WorksOfAllAsync(IReadTransaction database, Assignment assignment)
    {
        if (assignment.Kind == AssignmentKind.Lab)
        {
            var gradings = (await LabGradingRow.ReadOfAssignmentAsync(database, assignment.Id)).ToLookup(grading => grading.Member.Id);
            return standing => LabGradingRow.Counted(assignment, standing, gradings[standing.MemberId]);
        }

        var rows = await database.QueryAsync(
            $"{SubmittedAttempts} {OldestFirst}", row => (Member: row.GetGuid(5), Work: ReadAttempt(row)), assignment.Id);
        var attempts = rows.ToLookup(row => row.Member, row => row.Work);
        return standing => [.. attempts[standing.MemberId]];
    }

    private static ValueTask<List<HandedIn>> AttemptsAsync(IReadTransaction database, Guid assignment, Guid member) =>
        database.QueryAsync($"""{SubmittedAttempts} AND assigned."MemberId" = @p2 {OldestFirst}""", ReadAttempt, assignment, member);

    private static HandedIn ReadAttempt(DbDataReader row) =>
        new(row.GetGuid(0), row.GetInstant(1), Fraction.Parse(row.GetString(2)) / Fraction.Parse(row.GetString(3)))
        {
            AwaitsMarking = row.GetBoolean(4),
            LastAnswerAt = row.GetInstantOrNull(6),
            IsUntouched = row.IsDBNull(7),
        };

    /// <summary>
    /// The evaluations of an assigned lab that count, oldest first and with their newest points. Work after the class was archived is the
    /// learner's own.
    /// </summary>
    /// <param name="database">Where.</param>
    /// <param name="assignment">A lab.</param>
    /// <param name="standing">The member's own times; null if they have none.</param>
    /// <param name="regraded">For the preview of a regrade: the shares that evaluations would get, by id.</param>
    public static async ValueTask<List<HandedIn>> LabWorksAsync(
        IReadTransaction database,
        Assignment assignment,
        AssignmentStanding? standing,
        Guid member,
        IReadOnlyDictionary<Guid, Fraction>? regraded)
    {
        var gradings = await LabGradingRow.ReadOfMemberAsync(database, assignment.Id, member, regraded);
        return LabGradingRow.Counted(assignment, standing, gradings);
    }

    /// <summary>The same for the preview of a regrade that also changes which evaluations show lost data.</summary>
    internal static async ValueTask<List<HandedIn>> ForecastLabWorksAsync(
        IReadTransaction database,
        Assignment assignment,
        AssignmentStanding? standing,
        Guid member,
        IReadOnlyDictionary<Guid, Fraction> shares,
        IReadOnlyDictionary<Guid, Fraction?> lossCaps)
    {
        var gradings = await LabGradingRow.ReadOfMemberAsync(database, assignment.Id, member, shares);
        var regraded = gradings.Select(grading => grading with { LossCap = lossCaps.GetValueOrDefault(grading.Work.Id, grading.LossCap) });
        return LabGradingRow.Counted(assignment, standing, regraded);
    }
}
