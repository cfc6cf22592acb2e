using KafkaQuiz.Web.Features.Classes.Enrolment;
using KafkaQuiz.Web.Platform.Api;

namespace KafkaQuiz.Web.Features.Classes.Mailings;

/// <summary>A learner to whom a mail is addressed.</summary>
/// <param name="Member">Id of the member.</param>
/// <param name="Name">The learner's name.</param>
/// <param name="Outcome">
/// <c>queued</c> if they get the mail; <c>opted-out</c> if they turned class mail off; <c>no-address</c> if they have no confirmed address.
/// </param>
public sealed record MailingRecipient(Guid Member, string Name, [Values(typeof(MailingOutcome))] string Outcome)
{
    private const string Queued = "queued";
    private const string OptedOut = "opted-out";

    /// <summary>Whether they have joined, and so see the message on the class's page, whatever becomes of the e-mail.</summary>
    public bool OnSite { get; init; }

    internal bool IsMailed => Outcome == Queued;

    internal bool IsReached => IsMailed || OnSite;

    internal string WhyNotMailed => Outcome == OptedOut
        ? T("수업 메일을 끔", "turned class mail off")
        : T("확인된 이메일 주소 없음", "no confirmed e-mail address");

    internal static MailingRecipient From(MemberEntry entry, MailingOutcome outcome)
    {
        string key = outcome switch
        {
            MailingOutcome.Queued => Queued,
            MailingOutcome.OptedOut => OptedOut,
            _ => "no-address",
        };
        return new(entry.Member.Id, entry.Name.Length > 0 ? entry.Name : entry.Member.StudentNumber, key)
        {
            OnSite = entry.Member.UserId is not null,
        };
    }
}
