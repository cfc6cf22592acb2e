using System.Security.Cryptography;
using KafkaQuiz.Data.Reading;

namespace KafkaQuiz.Data.Classes;

/// <summary>
/// A practical exam is a lab assignment with a time limit. A member has one attempt: the lab session whose id is derived from the
/// assignment and the member. The session's primary key therefore prevents a second attempt.
/// </summary>
public static class PracticalExams
{
    /// <summary>RFC 9562 reserves this UUID version for custom layouts.</summary>
    private const int CustomVersion = 8;

    public static bool IsPracticalExam(this Assignment assignment) => assignment is { Kind: AssignmentKind.Lab, Minutes: > 0 };

    /// <summary>Stored results depend on this function, so it must never change.</summary>
    public static Guid SessionId(Guid assignment, Guid member)
    {
        var bytes = SHA256.HashData(
            [.. "practical-exam"u8, .. assignment.ToByteArray(bigEndian: true), .. member.ToByteArray(bigEndian: true)]);
        bytes[6] = (byte)((bytes[6] & 0x0F) | (CustomVersion << 4));
        bytes[8] = (byte)((bytes[8] & 0x3F) | 0x80);
        return new Guid(bytes.AsSpan(0, 16), bigEndian: true);
    }

    /// <summary>When a member's time is up: at their time limit, or when the assignment closes. Later work does not count.</summary>
    /// <param name="exam">A practical exam.</param>
    /// <param name="standing">The member's own times; null if they have none.</param>
    /// <param name="startedAt">The start of their session.</param>
    public static DateTimeOffset EndOf(Assignment exam, AssignmentStanding? standing, DateTimeOffset startedAt) =>
        AssignmentTimes.Of(exam, standing).ClosingOf(startedAt) ?? throw new ArgumentException("It has no time limit.", nameof(exam));

    /// <summary>When a member's exam ends or ended, by handing in or by <see cref="EndOf"/>; null if they have not begun it.</summary>
    public static async ValueTask<DateTimeOffset?> FindEndAsync(
        IReadTransaction database, Assignment exam, AssignmentStanding? standing, Guid member)
    {
        var (start, handedInAt) = await database.BatchAsync(
            () => FindStartAsync(database, exam.Id, member), () => FindHandInAsync(database, exam.Id, member));
        return start is { } startedAt ? handedInAt ?? EndOf(exam, standing, startedAt) : null;
    }

    /// <summary>When a member handed an exam in early; null if they have not. Later work does not count, whatever time is left.</summary>
    public static async ValueTask<DateTimeOffset?> FindHandInAsync(IReadTransaction database, Guid exam, Guid member)
    {
        var times = await database.QueryAsync(
            """SELECT "At" FROM "GradeChanges" WHERE "AssignmentId" = @p1 AND "MemberId" = @p2 AND "Kind" = @p3 ORDER BY "At" LIMIT 1""",
            row => row.GetInstant(0), exam, member, (int)GradeChangeKind.HandedInEarly);
        return times.Count > 0 ? times[0] : null;
    }

    /// <summary>When a member began an exam; null if they have not.</summary>
    public static async ValueTask<DateTimeOffset?> FindStartAsync(IReadTransaction database, Guid exam, Guid member)
    {
        var starts = await database.QueryAsync(
            """SELECT "StartedAt" FROM "LabSessions" WHERE "Id" = @p1""", row => row.GetInstant(0), SessionId(exam, member));
        return starts.Count > 0 ? starts[0] : null;
    }

    /// <summary>The members whose time is running, each with its end.</summary>
    internal static async ValueTask<List<(Guid Member, DateTimeOffset EndsAt)>> RunningAsync(
        IReadTransaction database, Assignment exam, Dictionary<Guid, AssignmentStanding> standings, DateTimeOffset now)
    {
        var handedIn = await database.QueryAsync(
            """SELECT "MemberId" FROM "GradeChanges" WHERE "AssignmentId" = @p1 AND "Kind" = @p2""",
            row => row.GetGuid(0), exam.Id, (int)GradeChangeKind.HandedInEarly);
        var sessions = await AssignedLabs.SessionsAsync(database, exam);
        return
        [
            .. from session in sessions
               where session.Id == SessionId(exam.Id, session.Member) && !handedIn.Contains(session.Member)
               let endsAt = EndOf(exam, standings.GetValueOrDefault(session.Member), session.StartedAt)
               where endsAt > now
               select (session.Member, endsAt),
        ];
    }

    /// <summary>False for most ordinary sessions, which saves them a query.</summary>
    public static bool MayBeSessionId(Guid session) => session.Version == CustomVersion;
}
