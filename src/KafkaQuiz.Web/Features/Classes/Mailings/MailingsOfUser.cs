using KafkaQuiz.Web.Features.Accounts;

namespace KafkaQuiz.Web.Features.Classes.Mailings;

/// <summary>The mails that classes addressed to a user, for the export of the account page.</summary>
internal sealed class MailingsOfUser(KafkaQuizDbContext database) : IPersonalData
{
    public string Name => "classMail";

    public async Task<object> ExportAsync(Guid user, CancellationToken cancellationToken) => await (
        from member in database.Set<ClassMember>()
        where member.UserId == user
        join recipient in database.Set<ClassMailingRecipient>() on member.Id equals recipient.MemberId
        join mailing in database.Set<ClassMailing>() on recipient.MailingId equals mailing.Id
        join classroom in database.Set<Classroom>() on member.ClassId equals classroom.Id
        orderby mailing.At
        select new
        {
            Class = classroom.Name,
            mailing.At,
            mailing.Subject,
            mailing.Text,
            recipient.IsReminder,
            WasMailed = recipient.Outcome == MailingOutcome.Queued,
        }).ToListAsync(cancellationToken);
}
