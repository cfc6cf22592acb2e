using KafkaQuiz.Data.Operations;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Data.Writing;

namespace KafkaQuiz.Data.Mail;

/// <summary>How the nodes take mails that wait: each mail is a lease of its own. SQL that every engine reads.</summary>
public static class MailWrites
{
    private const string PaceDuty = "mail-pace";

    public static readonly Rows<WaitingMail> Waiting = new("WaitingMails");

    /// <summary>A mail that is of use for no longer than this is urgent: somebody is waiting for its link.</summary>
    private static readonly TimeSpan UrgentLifetime = TimeSpan.FromHours(1);

    /// <summary>Whether any is to be sent now. It writes nothing.</summary>
    public static async ValueTask<bool> IsAnyDueAsync(IReadTransaction database, DateTimeOffset now) =>
        (await database.QueryAsync("""SELECT 1 FROM "WaitingMails" WHERE "GivenUpAt" IS NULL AND "DueAt" <= @p1 LIMIT 1""", _ => true, now)).Count > 0;

    /// <summary>Takes the mail that has been due for longest, urgent ones first; nobody else does before <paramref name="until"/>.</summary>
    /// <returns>Null where none is due.</returns>
    public static async ValueTask<WaitingMail?> TakeAsync(IWriteTransaction database, DateTimeOffset now, DateTimeOffset until)
    {
        // The margin is for a node whose clock is ahead of this one's.
        var urgentUntil = now + UrgentLifetime + TimeSpan.FromMinutes(1);
        var due = await Waiting.ReadAsync(
            database,
            """
            WHERE "GivenUpAt" IS NULL AND "DueAt" <= @p1
            ORDER BY CASE WHEN "UntilAt" <= @p2 AND "WrittenAt" >= @p3 THEN 0 ELSE 1 END, "DueAt" LIMIT 1
            """,
            now, urgentUntil, now - UrgentLifetime);
        if (due.Count == 0) return null;
        await database.ExecuteAsync("""UPDATE "WaitingMails" SET "DueAt" = @p1 WHERE "Id" = @p2""", until, due[0].Id);
        return due[0];
    }

    /// <summary>As <see cref="TakeAsync"/>, but all nodes together take at most one mail in each <paramref name="interval"/>.</summary>
    public static async ValueTask<MailTurn> TakePacedAsync(IWriteTransaction database, DateTimeOffset now, DateTimeOffset until, TimeSpan interval)
    {
        if (interval == TimeSpan.Zero)
            return new MailTurn(await TakeAsync(database, now, until), Wait: null);

        // A turn that is further off was set before the clock was put back.
        var wait = await DutyStatements.HeldUntilAsync(database, PaceDuty) - now;
        if (wait > TimeSpan.Zero && wait <= interval + TimeSpan.FromMinutes(1))
            return new MailTurn(Mail: null, wait);

        var mail = await TakeAsync(database, now, until);
        if (mail is not null)
            await DutyStatements.SetAsync(database, PaceDuty, now + interval);
        return new MailTurn(mail, Wait: null);
    }

    /// <summary>
    /// Delays every waiting mail until then, with the fault that <paramref name="refused"/> met and without counting a failure.
    /// That mail goes last, in case the fault was its own after all. A mail that is written later is tried at once.
    /// </summary>
    public static async ValueTask<int> PauseAsync(IWriteTransaction database, WaitingMail refused, DateTimeOffset until)
    {
        int paused = await database.ExecuteAsync(
            """UPDATE "WaitingMails" SET "DueAt" = @p1, "Fault" = @p2 WHERE "GivenUpAt" IS NULL AND "DueAt" <= @p1""",
            until, refused.Fault);
        await database.ExecuteAsync(
            """UPDATE "WaitingMails" SET "DueAt" = @p1, "Fault" = @p2 WHERE "Id" = @p3""",
            until.AddMilliseconds(1), refused.Fault, refused.Id);
        return paused;
    }

    /// <summary>Extends the lease of a mail that is still being sent.</summary>
    public static ValueTask<int> RenewAsync(IWriteTransaction database, WaitingMail mail, DateTimeOffset until) =>
        database.ExecuteAsync("""UPDATE "WaitingMails" SET "DueAt" = @p1 WHERE "Id" = @p2""", until, mail.Id);

    /// <summary>Deletes a mail that has left, and what was said of earlier ones that did not reach the same person.</summary>
    public static async ValueTask<int> SentAsync(IWriteTransaction database, WaitingMail mail)
    {
        int deleted = await database.ExecuteAsync("""DELETE FROM "WaitingMails" WHERE "Id" = @p1""", mail.Id);
        return deleted + await database.ExecuteAsync("""DELETE FROM "WaitingMails" WHERE "PersonId" = @p1 AND "GivenUpAt" IS NOT NULL""", mail.PersonId);
    }

    /// <summary>Writes down that a mail did not leave, and when it is tried again, as its properties say.</summary>
    public static ValueTask<int> FailedAsync(IWriteTransaction database, WaitingMail mail) => database.ExecuteAsync(
        """UPDATE "WaitingMails" SET "Letter" = @p1, "DueAt" = @p2, "Failures" = @p3, "Fault" = @p4, "GivenUpAt" = @p5 WHERE "Id" = @p6""",
        mail.Letter, mail.DueAt, mail.Failures, mail.Fault, mail.GivenUpAt, mail.Id);
}
