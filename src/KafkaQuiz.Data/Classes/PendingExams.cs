using System.Data.Common;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Data.Banks;
using KafkaQuiz.Data.Reading;

namespace KafkaQuiz.Data.Classes;

/// <summary>
/// Finds the exams that <see cref="QuestionAvailability"/> protects. A composed quiz with delayed results is pending until its
/// release. One that shows results at once is pending until it opens, if it has a time limit or an access code.
/// </summary>
public static class PendingExams
{
    /// <summary>Another class's exam counts from this long before it opens, so that next term's copy hides nothing in this term.</summary>
    private static readonly TimeSpan OtherClassLeadTime = TimeSpan.FromDays(30);

    // @p1 is the viewer, from whom the exams that they teach hide nothing, and @p2 is the time.
    // CROSS JOIN keeps SQLite at this order, so the assignments of archived classes are never read.
    private static readonly string Pending =
        $"""
        SELECT assignment."Id", assignment."ClassId", assignment."IsDraft", assignment."Questions", assignment."ClosesAt"
        FROM "Classes" AS class CROSS JOIN "Assignments" AS assignment
        WHERE class."ArchivedAt" IS NULL AND assignment."ClassId" = class."Id" AND assignment."Questions" <> ''
            AND ({WithheldAssignments.Condition("@p2")}
                OR (assignment."OpensAt" > @p2 AND (assignment."Minutes" > 0 OR assignment."AccessCode" <> '')))
            AND NOT EXISTS (
                SELECT 1 FROM "ClassMembers" AS staff
                WHERE staff."ClassId" = class."Id" AND staff."UserId" = @p1 AND staff."Role" <> 0 AND staff."RemovedAt" IS NULL)
        """;

    private const string OpensSoon = $"""({PublishedAssignments.Rule} AND (assignment."OpensAt" IS NULL OR assignment."OpensAt" <= @p4))""";

    // The redundant "Role" <> 0 selects the partial index of the staff, so the class's learners are not read.
    private static readonly string OfSameInstructors =
        $"""
        {Pending} AND (class."Id" = @p3 OR {OpensSoon}) AND class."Id" IN (
            SELECT "Id" FROM "Classes" WHERE "Id" = @p3
            UNION SELECT other."ClassId" FROM "ClassMembers" AS own CROSS JOIN "ClassMembers" AS other
            WHERE own."ClassId" = @p3 AND own."Role" <> 0 AND own."Role" = {(int)ClassRole.Instructor} AND own."RemovedAt" IS NULL
                AND other."UserId" = own."UserId" AND other."Role" = own."Role" AND other."RemovedAt" IS NULL)
        """;

    private static readonly string OfBank =
        $"""
        {Pending} AND assignment."Questions" LIKE @p5 AND {OpensSoon} AND NOT EXISTS (
            SELECT 1 FROM "BankClassGrants" AS revoked
            WHERE revoked."BankKey" = @p3 AND revoked."ClassId" = class."Id" AND revoked."Access" = {(int)BankClassAccess.None})
        """;

    private static readonly string OfExaminee =
        $"""
        {Pending} AND {PublishedAssignments.Rule} AND class."Id" IN (
            SELECT "ClassId" FROM "ClassMembers" WHERE "UserId" = @p1 AND "Role" = 0 AND "RemovedAt" IS NULL)
        """;

    /// <summary>
    /// The exams that a class's work could give away: its own, and those that somebody can still sit in a class with the same
    /// instructor or the same bank.
    /// </summary>
    /// <param name="database">Where to read.</param>
    /// <param name="classId">The class.</param>
    /// <param name="references">The ids of the questions and the keys of the banks concerned.</param>
    /// <param name="viewer">Exams that this user teaches are left out; <see cref="Guid.Empty"/> leaves out none.</param>
    /// <param name="now">The server's time.</param>
    public static async ValueTask<List<PendingExam>> ForClassAsync(
        IReadTransaction database, Guid classId, IEnumerable<string> references, Guid viewer, DateTimeOffset now)
    {
        var latestOpening = now + OtherClassLeadTime;
        string[] banks = [.. references.Where(OwnQuestion.IsOwn).Select(OwnQuestion.GetBankKey).Distinct()];
        var found = new List<Assignment>[banks.Length + 1];
        List<Func<ValueTask>> queries =
            [async () => found[^1] = await database.QueryAsync(OfSameInstructors, ReadRow, viewer, now, classId, latestOpening)];
        foreach (var (index, bank) in banks.Index())
        {
            string pattern = $"%{bank}%";
            queries.Add(async () => found[index] = await database.QueryAsync(OfBank, ReadRow, viewer, now, bank, latestOpening, pattern));
        }

        await database.RunBatchAsync(queries);

        var exams = new List<PendingExam>();
        foreach (var exam in found.SelectMany(rows => rows).DistinctBy(exam => exam.Id))
        {
            if (exam.ClassId == classId || await OpenExams.IsOpenForAnybodyAsync(database, exam, now)) exams.Add(ToExam(exam));
        }

        return exams;
    }

    /// <summary>The published exams of the classes in which the user is a learner.</summary>
    internal static async ValueTask<List<PendingExam>> ForExamineeAsync(IReadTransaction database, Guid user, DateTimeOffset now) =>
        (await database.QueryAsync(OfExaminee, ReadRow, user, now)).ConvertAll(ToExam);

    private static Assignment ReadRow(DbDataReader row) => new()
    {
        Id = row.GetGuid(0),
        ClassId = row.GetGuid(1),
        IsDraft = row.GetBoolean(2),
        Questions = row.GetString(3),
        ClosesAt = row.GetInstantOrNull(4),
    };

    private static PendingExam ToExam(Assignment exam) => new(exam.Id, exam.ClassId, exam.IsDraft, QuizPlan.Read(exam.Questions));
}
