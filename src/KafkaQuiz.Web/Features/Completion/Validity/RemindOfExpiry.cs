using System.Globalization;
using KafkaQuiz.Data.Completion;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Classes.Announcements;
using KafkaQuiz.Web.Features.Grades.Totals;
using KafkaQuiz.Web.Platform.Operations;

namespace KafkaQuiz.Web.Features.Completion.Validity;

/// <summary>
/// Mails a learner when the renewal period opens, and again a week before the expiry. A mail and its record are written in one
/// transaction, so a second node or a restart sends no second one.
/// </summary>
internal sealed class RemindOfExpiry(KafkaQuizDbContext database, ClassMail mail, Settings settings, TimeProvider time)
{
    private const int MailsPerTransaction = 200;
    private static readonly TimeSpan LastCall = TimeSpan.FromDays(7);

    /// <returns>The number of mails.</returns>
    public async Task<int> HandleAsync(CancellationToken cancellationToken)
    {
        // Without a mail server, the class page alone reminds.
        if (settings.Smtp is null) return 0;

        var now = time.GetUtcNow();
        var expiring = await (
            from completion in database.Set<CompletedCourse>().Qualified(now)
            where completion.RenewableFrom <= now
            from member in database.EnrolledLearners()
            where member.ClassId == completion.ClassId && member.UserId == completion.LearnerId
            select new Reminder(completion.Id, member.ClassId, member.Id, completion.ValidUntil, completion.RemindedAt))
            .ToListAsync(cancellationToken);

        int total = 0;
        foreach (var ofClass in expiring.Where(reminder => IsDue(reminder, now)).GroupBy(reminder => reminder.ClassId))
        {
            var classroom = await database.ReadClassroomAsync(ofClass.Key, cancellationToken);
            foreach (var chunk in ofClass.Chunk(MailsPerTransaction))
            {
                total += await database.InOneTransactionAsync(
                    () => RemindAsync(classroom, chunk, now, cancellationToken), cancellationToken);
            }
        }

        return total;
    }

    private static bool IsDue(Reminder reminder, DateTimeOffset now)
    {
        var lastCall = reminder.ValidUntil - LastCall;
        return reminder.RemindedAt is null || (reminder.RemindedAt < lastCall && now >= lastCall);
    }

    private static (string Subject, string Text) Write(DateOnly day, string language)
    {
        string dayKo = day.ToString("yyyy년 M월 d일", CultureInfo.InvariantCulture);
        string dayEn = day.ToString("d MMMM yyyy", CultureInfo.InvariantCulture);
        string textKo = $"이 수업의 수료는 {dayKo}까지 유효합니다. 수업 화면에 있는 갱신 항목을 다시 마치면 기한이 연장됩니다.";
        string textEn = $"Your completion of this class is valid until {dayEn}. To extend it, do the renewal items on the class page.";
        return (
            ClassMail.Localise(language, $"수료 갱신 기한: {dayKo}", $"Renew your completion by {dayEn}", " · "),
            ClassMail.Localise(language, textKo, textEn, "\n\n"));
    }

    private async Task<int> RemindAsync(Classroom classroom, Reminder[] reminders, DateTimeOffset now, CancellationToken cancellationToken)
    {
        var routes = await mail.FindLearnerRoutesAsync(classroom.Id, [.. reminders.Select(reminder => reminder.Member)], cancellationToken);
        int written = 0;
        foreach (var (id, _, member, validUntil, remindedAt) in reminders)
        {
            if (routes.GetValueOrDefault(member)?.To is not { } to) continue;

            int claimed = await database.Set<CompletedCourse>()
                .Where(row => row.Id == id && row.ValidUntil == validUntil && row.RemindedAt == remindedAt)
                .ExecuteUpdateAsync(set => set.SetProperty(row => row.RemindedAt, now), cancellationToken);
            if (claimed == 0) continue;

            var (subject, text) = Write(new ClassCalendar(classroom).GetDay(validUntil!.Value), to.Language);
            mail.Put(to, classroom, subject, text);
            written++;
        }

        await database.SaveChangesAsync(cancellationToken);
        return written;
    }

    private sealed record Reminder(Guid Completion, Guid ClassId, Guid Member, DateTimeOffset? ValidUntil, DateTimeOffset? RemindedAt);
}

/// <summary>Runs <see cref="RemindOfExpiry"/> every hour.</summary>
internal sealed class ExpiryReminderTimer(Scoped<RemindOfExpiry> jobs, TimerServices services)
    : RecurringWork<RemindOfExpiry>("expiry-reminders", TimeSpan.FromHours(1), jobs, services)
{
    protected override Task TurnAsync(RemindOfExpiry job, CancellationToken cancellationToken) => job.HandleAsync(cancellationToken);
}
