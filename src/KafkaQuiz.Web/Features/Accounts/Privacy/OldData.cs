using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Mail;
using KafkaQuiz.Data.Operations;
using KafkaQuiz.Data.Privacy;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Accounts.Consent;
using KafkaQuiz.Web.Platform.Operations;

namespace KafkaQuiz.Web.Features.Accounts.Privacy;

/// <summary>
/// Erases what has been kept for as long as it may be: who was in classes that were archived long ago, old entries of the access log, what was said of mails that did not leave, and
/// requests that nobody sends again.
/// </summary>
internal sealed class OldData(
    KafkaQuizDbContext database, ResultWriter results, PrivacyNotice notice, TimeProvider time, ILogger<OldData> log)
{
    /// <summary>How long a request is known that comes again: at least so long, for this is done once a day.</summary>
    private static readonly TimeSpan RequestsKept = TimeSpan.FromDays(1);

    /// <summary>How long one can read why a mail was given up.</summary>
    private static readonly TimeSpan MailsKept = TimeSpan.FromDays(30);

    /// <returns>How many people were made nameless, and how many entries of the log went.</returns>
    public async Task<(int People, int Entries)> EraseAsync(CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        var limit = now.AddMonths(-PrivacyNotice.AccessMonths);
        int entries = await database.Set<AccessRecord>().Where(record => record.At < limit).ExecuteDeleteAsync(cancellationToken);
        await database.Set<FormerMember>().Where(former => former.Until < limit).ExecuteDeleteAsync(cancellationToken);
        var (requests, mails) = (now - RequestsKept, now - MailsKept);
        await database.Set<SentRequest>().Where(request => request.At < requests).ExecuteDeleteAsync(cancellationToken);
        await database.Set<WaitingMail>().Where(mail => mail.GivenUpAt < mails).ExecuteDeleteAsync(cancellationToken);
        await database.InOneTransactionAsync(() => UnmarkedWork.DeleteMarkedAsync(database, cancellationToken), cancellationToken);
        int people = await EraseDepartedAsync(now, cancellationToken);
        if (notice.ClassMonths == 0) return (people, entries);
        var archived = await database.Set<Classroom>().AsNoTracking().Where(classroom => classroom.ArchivedAt != null).ToListAsync(cancellationToken);
        // A class of its own transaction: learners' writes do not wait long.
        foreach (var classroom in archived.Where(classroom => notice.ErasesAt(classroom.ArchivedAt) <= now))
            people += await database.InOneTransactionAsync(() => EraseAsync(classroom.Id, now, cancellationToken), cancellationToken);
        if (people > 0) log.LogInformation("Personal data of {Count} members was erased from classes archived {Months} months ago", people, notice.ClassMonths);
        return (people, entries);
    }

    /// <summary>Erases the records of learners who left a class that keeps them, once their period is over.</summary>
    private Task<int> EraseDepartedAsync(DateTimeOffset now, CancellationToken cancellationToken) => database.InOneTransactionAsync(
        async () =>
        {
            var departed = await (
                from member in database.Set<ClassMember>().AsNoTracking()
                where member.ErasedAt == null && (member.LeftAt != null || member.LeaveRequestedAt != null)
                join classroom in database.Set<Classroom>().AsNoTracking() on member.ClassId equals classroom.Id
                select new { Member = member, Class = classroom }).ToListAsync(cancellationToken);
            var due = departed.FindAll(row => RecordRetention.ErasesAt(row.Class, row.Member) <= now);
            foreach (var ofClass in due.GroupBy(row => row.Class.Id, row => row.Member.Id))
                await Erasure.PlacesAsync(database, results, ofClass.Key, [.. ofClass], haveLeft: true, now, cancellationToken);
            return due.Count;
        },
        cancellationToken);

    private async Task<int> EraseAsync(Guid classId, DateTimeOffset now, CancellationToken cancellationToken)
    {
        // Somebody may have taken the class up again in the meantime.
        if (!await database.Set<Classroom>().AnyAsync(classroom => classroom.Id == classId && classroom.ArchivedAt != null, cancellationToken)) return 0;
        // Its instructors can still open it, and see figures without names.
        var members = await database.Set<ClassMember>().Where(member => member.ClassId == classId && member.Role != ClassRole.Instructor && member.ErasedAt == null)
            .Select(member => member.Id).ToListAsync(cancellationToken);
        if (members.Count == 0) return 0;
        await Erasure.PlacesAsync(database, results, classId, members, haveLeft: false, now, cancellationToken);
        // What was written to everybody may name somebody, too.
        var assignments = database.Set<Assignment>().Where(assignment => assignment.ClassId == classId).Select(assignment => assignment.Id);
        await database.Set<ClassMessage>().Where(message => assignments.Contains(message.AssignmentId)).ExecuteDeleteAsync(cancellationToken);
        await database.Set<ClassAnnouncement>().Where(announcement => announcement.ClassId == classId).ExecuteDeleteAsync(cancellationToken);
        return members.Count;
    }
}

/// <summary>Runs <see cref="OldData"/> once a day, on one node.</summary>
internal sealed class OldDataTimer(Scoped<OldData> jobs, TimerServices services)
    : DailyWork<OldData>("old-personal-data", jobs, services)
{
    protected override Task TurnAsync(OldData job, CancellationToken cancellationToken) => job.EraseAsync(cancellationToken);
}
