using System.Security.Claims;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Classes.Enrolment;

namespace KafkaQuiz.Web.Features.Classes.Mailings;

/// <summary>The record of a mail to some learners.</summary>
/// <param name="Id">Its id.</param>
/// <param name="At">When it was queued.</param>
/// <param name="IsAutomatic">Whether it is a round of automatic reminders.</param>
/// <param name="Author">The name of whoever wrote it; null for reminders and deleted accounts.</param>
/// <param name="Subject">The subject; for reminders, a label.</param>
/// <param name="Text">The text as it was written; for reminders, a description.</param>
/// <param name="Recipients">Who was addressed, without learners whose data has since been erased.</param>
public sealed record SentMailing(
    Guid Id, DateTimeOffset At, bool IsAutomatic, string? Author, string Subject, string Text, IReadOnlyList<MailingRecipient> Recipients);

/// <summary>A page of the record of sent mail.</summary>
/// <param name="Mailings">Newest first.</param>
/// <param name="Page">From 1.</param>
/// <param name="Pages">The number of pages.</param>
public sealed record SentMailings(IReadOnlyList<SentMailing> Mailings, int Page, int Pages);

/// <summary>Reads what was mailed to learners of a class. Its staff see everything, and an education manager their own mails.</summary>
internal sealed class ReadMailings(ClassAccess access, ClassMembers members, KafkaQuizDbContext database)
{
    private const int PageSize = 20;

    public static string ReminderSubject => T("자동 진도 알림", "Automatic reminder");

    private static string ReminderText => T(
        "뒤처졌거나 기한이 지난 학습자에게 수료 기한과 충족한 조건 수를 알렸습니다.",
        "Learners who were behind or overdue were told their complete-by date and how many requirements they had met.");

    /// <returns>Null if the user may not see the record.</returns>
    public async Task<(ClassSeat Seat, SentMailings Sent)?> HandleAsync(
        ClaimsPrincipal user, Guid classId, int? page, CancellationToken cancellationToken)
    {
        if (await access.FindForFollowUpAsync(user, classId, cancellationToken) is not { } seat) return null;
        var visible = database.Set<ClassMailing>().AsNoTracking().Where(mailing => mailing.ClassId == classId);
        var reader = user.UserId();
        if (!seat.IsStaff) visible = visible.Where(mailing => mailing.By == reader);
        int count = await visible.CountAsync(cancellationToken);
        if (count == 0 && !seat.IsStaff) return null;

        int pages = Math.Max(1, (count + PageSize - 1) / PageSize);
        int shownPage = Math.Clamp(page ?? 1, 1, pages);
        var rows = await visible
            .OrderByDescending(mailing => mailing.At).ThenBy(mailing => mailing.Id)
            .Skip((shownPage - 1) * PageSize).Take(PageSize)
            .Select(mailing => new
            {
                Mailing = mailing,
                Author = database.Users.Where(account => account.Id == mailing.By).Select(account => account.DisplayName).FirstOrDefault(),
            })
            .ToListAsync(cancellationToken);
        var recipients = await ReadRecipientsAsync(classId, rows.ConvertAll(row => row.Mailing.Id), cancellationToken);
        var mailings = rows.ConvertAll(row => Describe(row.Mailing, row.Author, [.. recipients[row.Mailing.Id]]));
        return (seat, new SentMailings(mailings, shownPage, pages));
    }

    private static SentMailing Describe(ClassMailing mailing, string? author, List<MailingRecipient> recipients) => mailing.By is null
        ? new(mailing.Id, mailing.At, true, null, ReminderSubject, ReminderText, recipients.ConvertAll(to => to with { OnSite = false }))
        : new(mailing.Id, mailing.At, false, author, mailing.Subject, mailing.Text, recipients);

    private async Task<ILookup<Guid, MailingRecipient>> ReadRecipientsAsync(
        Guid classId, List<Guid> mailings, CancellationToken cancellationToken)
    {
        var rows = await database.Set<ClassMailingRecipient>().AsNoTracking()
            .Where(recipient => mailings.Contains(recipient.MailingId))
            .ToListAsync(cancellationToken);
        var entries = await members.OfAsync(classId, cancellationToken);
        var named = from entry in entries
                    join row in rows on entry.Member.Id equals row.MemberId
                    select (row.MailingId, Recipient: MailingRecipient.From(entry, row.Outcome));
        return named.ToLookup(row => row.MailingId, row => row.Recipient);
    }
}
