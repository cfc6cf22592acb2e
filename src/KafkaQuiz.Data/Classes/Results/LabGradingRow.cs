using System.Data.Common;
using KafkaQuiz.Assessment;
using KafkaQuiz.Assessment.Assignments;
using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.Reading;

namespace KafkaQuiz.Data.Classes.Results;

/// <summary>One grading of a lab that is assigned in its learner's class, with its newest points.</summary>
/// <param name="Work">The evaluation.</param>
/// <param name="AssignmentId">The assignment that it may count for.</param>
/// <param name="Member">Only the columns that <see cref="CountingRule"/> needs.</param>
/// <param name="Class">Likewise. A finalisation is left out: <see cref="ResultWriter"/> holds results back for it.</param>
internal sealed record LabGradingRow(HandedIn Work, Guid AssignmentId, ClassMember Member, Classroom Class)
{
    /// <summary>
    /// Whether the work of a practical exam, in any class, must wait for its release before it counts for an ordinary lab. What already
    /// counts stays.
    /// </summary>
    private const string WaitsForExam =
        """
        assignment."Minutes" = 0 AND session."ExamId" IS NOT NULL AND (standing."WorkId" IS NULL OR standing."WorkId" <> look."Id")
        AND EXISTS (
            SELECT 1 FROM "ClassMembers" AS examinee
            JOIN "AssignmentStandings" AS result ON result."AssignmentId" = session."ExamId" AND result."MemberId" = examinee."Id"
            WHERE examinee."UserId" = member."UserId" AND result."AwaitsRelease")
        """;

    private static readonly string Select =
        $"""
        SELECT look."Id", look."TakenAt", look."Points", look."MaxPoints",
            (SELECT again."Points" FROM "LabRegradings" AS again WHERE again."EvaluationId" = look."Id" ORDER BY again."At" DESC LIMIT 1),
            (SELECT again."MaxPoints" FROM "LabRegradings" AS again
                WHERE again."EvaluationId" = look."Id" ORDER BY again."At" DESC LIMIT 1),
            look."VerifiedBy", look."By", session."Id", session."StartedAt", standing."ExamHandedInAt", assignment."Id",
            member."Id", member."Role", member."GroupName", member."Team", member."AddedAt",
            class."CreatedAt", class."TermStartsAt", class."NeedsNewWork", class."ArchivedAt",
            look."LossCap",
            (SELECT again."LossCap" FROM "LabRegradings" AS again
                WHERE again."EvaluationId" = look."Id" ORDER BY again."At" DESC LIMIT 1),
            CASE WHEN {WaitsForExam} THEN 1 ELSE 0 END,
            session."LabId", CASE WHEN session."ExamId" = assignment."Id" THEN session."CountsUntil" END, session."CompanyRules"
        FROM "ClassMembers" AS member
        JOIN "Classes" AS class ON class."Id" = member."ClassId"
        JOIN "Assignments" AS assignment ON assignment."ClassId" = member."ClassId"
        LEFT JOIN "AssignmentStandings" AS standing ON standing."AssignmentId" = assignment."Id" AND standing."MemberId" = member."Id"
        JOIN "LabSessions" AS session ON session."LearnerId" = member."UserId"
        JOIN "LabEvaluations" AS look ON look."SessionId" = session."Id" AND look."Graded"
        """;

    private static readonly string OfMember = CreateQuery("""member."Id" = @p1 AND assignment."Id" = @p2""");

    private static readonly string OfAssignment = CreateQuery("""assignment."Id" = @p1""");

    private static readonly string IsUnsettled =
        $"""
        {Enrolments.IsLearnerSql} AND assignment."Kind" = {(int)AssignmentKind.Lab}
            AND {PublishedAssignments.Rule} AND (standing."Earned" IS NULL OR standing."Earned" < {AssignmentStanding.Whole}
                OR standing."IsKept" OR standing."DecidedAt" IS NOT NULL OR standing."HandedInAt" < member."AddedAt")
        """;

    private static readonly string UnsettledOfClass = CreateQuery($"""member."ClassId" = @p1 AND {IsUnsettled}""");

    private static readonly string UnsettledOfAssignment = CreateQuery($"""assignment."Id" = @p1 AND {IsUnsettled}""");

    /// <summary>The lab session that it belongs to.</summary>
    public Guid Session { get; init; }

    /// <summary>That session's lab.</summary>
    public string Lab { get; init; } = "";

    /// <summary>It is the same for the gradings of all parts of one attempt at a practical exam.</summary>
    public (bool IsCurrent, DateTimeOffset StartedAt) Attempt => (IsOfCurrentAttempt, StartedAt);

    /// <summary>The share of the points to which lost data limits the attempt; null if nothing is lost.</summary>
    public Fraction? LossCap { get; init; }

    /// <inheritdoc cref="LabSession.CompanyRules"/>
    public string SessionRules { get; init; } = "";

    private DateTimeOffset StartedAt { get; init; }

    private DateTimeOffset? ExamHandedInAt { get; init; }

    /// <summary>A lab is graded without being asked. Until that earns something, the learner has only begun.</summary>
    private bool IsIdle { get; init; }

    /// <summary>Set if the session was an attempt at this assignment, which was retaken since.</summary>
    private DateTimeOffset? EarlierAttemptCountsUntil { get; init; }

    private bool IsOfCurrentAttempt =>
        Session == PracticalExams.SessionId(AssignmentId, Member.Id)
        || Session == PracticalExams.LaterSessionId(AssignmentId, Member.Id, Lab);

    /// <summary>One member's gradings for an assignment, oldest first.</summary>
    public static ValueTask<List<LabGradingRow>> ReadOfMemberAsync(
        IReadTransaction database, Guid assignment, Guid member, IReadOnlyDictionary<Guid, Fraction>? regraded) =>
        QueryAsync(database, OfMember, regraded, member, assignment);

    /// <summary>All members' gradings for an assignment, oldest first.</summary>
    public static ValueTask<List<LabGradingRow>> ReadOfAssignmentAsync(IReadTransaction database, Guid assignment) =>
        QueryAsync(database, OfAssignment, regraded: null, assignment);

    /// <summary>
    /// The gradings of a class's learners, oldest first. It skips full marks that were earned after enrolling and are neither
    /// kept nor overridden: most results are such, and no other grading can change them.
    /// </summary>
    public static ValueTask<List<LabGradingRow>> ReadUnsettledAsync(IReadTransaction database, Guid classId) =>
        QueryAsync(database, UnsettledOfClass, regraded: null, classId);

    /// <summary>The same for one assignment.</summary>
    public static ValueTask<List<LabGradingRow>> ReadUnsettledAsync(IReadTransaction database, Assignment assignment) =>
        QueryAsync(database, UnsettledOfAssignment, regraded: null, assignment.Id);

    /// <summary>Each member's newest grading that counts for an assignment's first lab, however little it earned, by member id.</summary>
    public static async ValueTask<Dictionary<Guid, HandedIn>> ReadLatestAsync(IReadTransaction database, Assignment assignment, string lab)
    {
        var standings = await ResultRows.StandingsAsync(database, assignment.Id);
        var gradings = await ReadOfAssignmentAsync(database, assignment.Id);
        return gradings
            .Where(grading => grading.Lab == lab)
            .Where(grading => grading.IsCounted(assignment, standings.GetValueOrDefault(grading.Member.Id)))
            .GroupBy(grading => grading.Member.Id)
            .ToDictionary(own => own.Key, own => own.Last().Work);
    }

    /// <summary>The work that makes what a member earned. That is still computed while a manual grade takes its place.</summary>
    public static List<HandedIn> Counted(Assignment assignment, AssignmentStanding? standing, IEnumerable<LabGradingRow> gradings) =>
        PartScores.Accumulate(assignment, SelectCounted(assignment, standing, gradings));

    /// <summary>The gradings behind that work, each with the share of its own lab.</summary>
    public static List<LabGradingRow> SelectCounted(
        Assignment assignment, AssignmentStanding? standing, IEnumerable<LabGradingRow> gradings)
    {
        var counted = gradings.Where(grading => grading.IsCounted(assignment, standing)).ToList();
        counted = LostDataRule.Apply(counted, grading => assignment.CreditAt(standing, grading.Work.HandedInAt));
        if (!assignment.IsPracticalExam())
            return [.. counted.Where(grading => !grading.IsIdle).Select(grading => UncheckedRules.Limit(assignment, grading))];

        // Starting an exam uses up the attempt, so 0 points are a result there.
        if (counted.Exists(grading => grading.IsOfCurrentAttempt)) counted.RemoveAll(grading => grading.IsReplacedByRetake(assignment));
        return counted;
    }

    /// <summary>What a member's gradings earn, in millionths; null if none counts.</summary>
    public static int? Earned(Assignment assignment, AssignmentStanding? standing, IEnumerable<LabGradingRow> gradings) =>
        Counted(assignment, standing, gradings) is { Count: > 0 } works ? AssignmentResults.Of(assignment, standing, works).Earned : null;

    public WorkVerdict Judge(Assignment assignment, AssignmentStanding? standing)
    {
        var facts = assignment.WorkFacts(Class, Member, standing, Work.HandedInAt) with
        {
            LacksRules = assignment.HasRulesBeyond(SessionRules),
        };
        if (Work.Id == standing?.AcceptedEvaluationId) facts = facts with { CountsFrom = null };
        if (!assignment.IsPracticalExam() || FindLastCountedTime(assignment, standing) is not { } lastCounted)
            return CountingRule.Judge(facts with { IsEvidenceRefused = !assignment.Accepts(Work.VerifiedBy!.Value) });

        return CountingRule.Judge(facts with
        {
            IsAttempt = true,
            ClosesAt = lastCounted.AddTicks(1),
            IsEvidenceRefused = Work.VerifiedBy != LabEvidence.PracticeCluster,
        });
    }

    public bool IsCounted(Assignment assignment, AssignmentStanding? standing) =>
        Judge(assignment, standing) is WorkVerdict.Counts or WorkVerdict.Overridden or WorkVerdict.WithoutRules;

    private bool IsReplacedByRetake(Assignment exam) =>
        !IsOfCurrentAttempt && exam.FindRetakeOf(Member.Id, Session) is { KeepsEarlierAttempt: false };

    /// <returns>Null if the session is no attempt at this practical exam.</returns>
    private DateTimeOffset? FindLastCountedTime(Assignment exam, AssignmentStanding? standing)
    {
        if (IsOfCurrentAttempt) return PracticalExams.LastCountedAt(ExamHandedInAt, PracticalExams.EndOf(exam, standing, StartedAt));
        if (exam.FindRetakeOf(Member.Id, Session) is not { EndedAt: { } endedAt } retake) return EarlierAttemptCountsUntil;
        return PracticalExams.LastCountedAt(retake.WasHandedIn ? endedAt : null, endedAt);
    }

    /// <summary>The later parts of exams have a branch of their own, so that all other sessions are still found by their index.</summary>
    private static string CreateQuery(string condition) =>
        $"""
        {Select}
        WHERE session."LabId" = assignment."Scope" AND {condition}
        UNION ALL
        {Select}
        WHERE assignment."Parts" <> '' AND session."LabId" <> assignment."Scope"
            AND {ExamParts.ListsLabSql("assignment", "session.\"LabId\"")} AND {condition}
        ORDER BY 2
        """;

    private static async ValueTask<List<LabGradingRow>> QueryAsync(
        IReadTransaction database, string sql, IReadOnlyDictionary<Guid, Fraction>? regraded, params object?[] parameters)
    {
        var rows = await database.QueryAsync(sql, row => (Grading: Read(row, regraded), WaitsForExam: row.GetInt32(23) == 1), parameters);
        return [.. rows.Where(row => !row.WaitsForExam).Select(row => row.Grading)];
    }

    private static LabGradingRow Read(DbDataReader row, IReadOnlyDictionary<Guid, Fraction>? regraded)
    {
        var evaluation = row.GetGuid(0);
        int points = row.IsDBNull(4) ? row.GetInt32(2) : row.GetInt32(4);
        int maxPoints = row.IsDBNull(5) ? row.GetInt32(3) : row.GetInt32(5);
        var share = regraded is not null && regraded.TryGetValue(evaluation, out var changed)
            ? changed
            : new Fraction(points, Math.Max(1, maxPoints));
        var work = new HandedIn(evaluation, row.GetInstant(1), share) { VerifiedBy = (LabEvidence)row.GetInt32(6) };
        var member = new ClassMember
        {
            Id = row.GetGuid(12),
            Role = (ClassRole)row.GetInt32(13),
            GroupName = row.GetString(14),
            Team = row.GetString(15),
            AddedAt = row.GetInstant(16),
        };
        var classroom = new Classroom
        {
            CreatedAt = row.GetInstant(17),
            TermStartsAt = row.GetInstantOrNull(18),
            NeedsNewWork = row.GetBoolean(19),
            ArchivedAt = row.GetInstantOrNull(20),
        };
        bool isRegraded = !row.IsDBNull(4);
        int capColumn = isRegraded ? 22 : 21;
        return new LabGradingRow(work, row.GetGuid(11), member, classroom)
        {
            LossCap = row.IsDBNull(capColumn) ? null : new Fraction(row.GetInt32(capColumn), AssignmentStanding.Whole),
            IsIdle = (LabEvaluationBy)row.GetInt32(7) == LabEvaluationBy.Watch && row.GetInt32(2) == 0 && share == Fraction.Zero,
            Session = row.GetGuid(8),
            StartedAt = row.GetInstant(9),
            ExamHandedInAt = row.GetInstantOrNull(10),
            Lab = row.GetString(24),
            EarlierAttemptCountsUntil = row.GetInstantOrNull(25),
            SessionRules = row.GetString(26),
        };
    }
}
