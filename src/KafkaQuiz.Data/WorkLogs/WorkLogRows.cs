using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Data.Writing;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Data.WorkLogs;

/// <summary>The statements of work logs. A whole class types at once, so steps go through <see cref="IDurableWriter"/>.</summary>
public static class WorkLogRows
{
    public static Rows<WorkLog> Logs { get; } = new("WorkLogs");

    public static Rows<WorkLogStep> Steps { get; } = new("WorkLogSteps");

    /// <summary>Reads a session's log, and begins it if there is none.</summary>
    /// <returns>Null if the session is gone.</returns>
    public static async ValueTask<WorkLog?> OpenAsync(IWriteTransaction database, Guid session)
    {
        if (await Logs.ReadAsync(database, """WHERE "SessionId" = @p1""", session) is [var present]) return present;

        var consent = await database.QueryAsync(
            """
            SELECT learner."ConsentVersion" FROM "LabSessions" AS session
            JOIN "Users" AS learner ON learner."Id" = session."LearnerId" WHERE session."Id" = @p1
            """,
            row => row.GetInt32(0),
            session);
        if (consent.Count == 0) return null;

        var log = new WorkLog { SessionId = session, ConsentVersion = consent[0] };
        await Logs.InsertAsync(database, log);
        return log;
    }

    public static ValueTask SaveAsync(IWriteTransaction database, WorkLog log) => database.QueueAsync(
        """UPDATE "WorkLogs" SET "Steps" = @p1, "UsedHints" = @p2, "UsedOfferedCommands" = @p3, "State" = @p4 WHERE "SessionId" = @p5""",
        log.Steps, log.UsedHints, log.UsedOfferedCommands, log.State, log.SessionId);

    /// <returns>The <see cref="WorkLogStep.Content"/>; null if there is no such step.</returns>
    public static async ValueTask<string?> FindContentAsync(IReadTransaction database, Guid session, int number) =>
        (await database.QueryAsync(
            """SELECT "Content" FROM "WorkLogSteps" WHERE "SessionId" = @p1 AND "Number" = @p2""",
            row => row.GetString(0),
            session,
            number)).FirstOrDefault();

    public static ValueTask<List<WorkLogStep>> ListAsync(IReadTransaction database, Guid session) =>
        Steps.ReadAsync(database, """WHERE "SessionId" = @p1 ORDER BY "Number" """, session);

    /// <summary>The steps with a number above <paramref name="after"/>, up to <paramref name="count"/> of them.</summary>
    public static ValueTask<List<WorkLogStep>> ListAfterAsync(IReadTransaction database, Guid session, int after, int count) =>
        Steps.ReadAsync(database, """WHERE "SessionId" = @p1 AND "Number" > @p2 ORDER BY "Number" LIMIT @p3""", session, after, count);

    /// <summary>Overwrites a step's content and picture, unless it has changed since it was read.</summary>
    public static async ValueTask<bool> TryReplaceAsync(IWriteTransaction database, WorkLogStep read, WorkLogStep step) =>
        await database.ExecuteAsync(
            """
            UPDATE "WorkLogSteps" SET "Content" = @p3, "Picture" = @p4 WHERE "SessionId" = @p1 AND "Number" = @p2 AND "Content" = @p5
            """,
            read.SessionId, read.Number, step.Content, step.Picture, read.Content) == 1;

    /// <summary>Adds a step or overwrites it.</summary>
    /// <param name="keepsPicture">A step that is there already keeps its picture.</param>
    public static ValueTask SaveAsync(IWriteTransaction database, WorkLogStep step, bool keepsPicture)
    {
        const string Upsert =
            """
            INSERT INTO "WorkLogSteps" ("SessionId", "Number", "At", "IsKey", "IsHarmful", "Content", "Picture")
            VALUES (@p1, @p2, @p3, @p4, @p5, @p6, @p7)
            ON CONFLICT ("SessionId", "Number") DO UPDATE SET "At" = @p3, "IsKey" = @p4, "IsHarmful" = @p5, "Content" = @p6
            """;
        const string UpsertWithPicture = Upsert + """, "Picture" = @p7""";
        return database.QueueAsync(
            keepsPicture ? Upsert : UpsertWithPicture,
            step.SessionId, step.Number, step.At, step.IsKey, step.IsHarmful, step.Content, step.Picture);
    }

    /// <summary>Gives a log to a session that is stored under a new id.</summary>
    public static async Task MoveAsync(KafkaQuizDbContext database, Guid from, Guid to, CancellationToken cancellationToken)
    {
        await database.Set<WorkLog>().Where(log => log.SessionId == from)
            .ExecuteUpdateAsync(set => set.SetProperty(log => log.SessionId, to), cancellationToken);
        await database.Set<WorkLogStep>().Where(step => step.SessionId == from)
            .ExecuteUpdateAsync(set => set.SetProperty(step => step.SessionId, to), cancellationToken);
        await database.Set<WorkLogComment>().Where(comment => comment.SessionId == from)
            .ExecuteUpdateAsync(set => set.SetProperty(comment => comment.SessionId, to), cancellationToken);
    }

    /// <summary>Copies a log to the stored copy of its session, without the comments.</summary>
    public static async Task CopyAsync(KafkaQuizDbContext database, Guid from, Guid to)
    {
        var statements = new ContextStatements(database);
        if (await Logs.ReadAsync(statements, """WHERE "SessionId" = @p1""", from) is not [var log]) return;

        var steps = await ListAsync(statements, from);
        log.SessionId = to;
        foreach (var step in steps) step.SessionId = to;
        await Logs.InsertAsync(statements, log);
        await Steps.InsertAllAsync(statements, steps);
    }

    /// <summary>Deletes what the staff of the members' classes wrote about their steps. The steps are the learners' own, and stay.</summary>
    internal static Task<int> DeleteCommentsAsync(KafkaQuizDbContext database, List<Guid> members, CancellationToken cancellationToken)
    {
        var enrolments = database.Set<ClassMember>().Where(member => members.Contains(member.Id));
        return database.Set<WorkLogComment>()
            .Where(comment => enrolments.Any(member => member.ClassId == comment.ClassId && member.UserId == comment.Session!.LearnerId))
            .ExecuteDeleteAsync(cancellationToken);
    }
}
