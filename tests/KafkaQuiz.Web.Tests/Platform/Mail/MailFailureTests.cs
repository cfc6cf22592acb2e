using KafkaQuiz.Web.Platform.Mail;
using MailKit.Net.Smtp;
using static MailKit.Net.Smtp.SmtpErrorCode;

namespace KafkaQuiz.Web.Tests.Platform.Mail;

[Trait("Category", "BothDatabases")]
public sealed class MailFailureTests
{
    [Theory]
    [InlineData(RecipientNotAccepted, 550, "5.1.1 No such user", "Final")]
    [InlineData(RecipientNotAccepted, 550, "5.1.1 User unknown in relay recipient table", "Final")]
    [InlineData(RecipientNotAccepted, 552, "5.2.2 Mailbox over quota", "Final")]
    [InlineData(MessageNotAccepted, 554, "5.6.0 Content refused", "Final")]
    [InlineData(SenderNotAccepted, 552, "5.3.4 Message too big", "Final")]
    [InlineData(RecipientNotAccepted, 450, "4.2.0 Greylisted", "Temporary")]
    [InlineData(RecipientNotAccepted, 554, "5.7.1 Relay access denied", "Temporary")]
    [InlineData(RecipientNotAccepted, 454, "4.7.1 <a@example.org>: Relay access denied", "Temporary")]
    [InlineData(UnexpectedStatusCode, 454, "4.7.0 TLS not available", "Throttled")]
    [InlineData(MessageNotAccepted, 550, "5.4.5 Daily limit exceeded", "SenderBlocked")]
    [InlineData(RecipientNotAccepted, 550, "5.4.5 Daily limit exceeded", "SenderBlocked")]
    [InlineData(MessageNotAccepted, 554, "5.2.0 STOREDRV.Submission.Exception:SubmissionQuotaExceededException", "SenderBlocked")]
    [InlineData(MessageNotAccepted, 554, "5.2.252 SendAsDenied", "SenderBlocked")]
    [InlineData(RecipientNotAccepted, 553, "5.7.1 Sender address rejected", "SenderBlocked")]
    [InlineData(SenderNotAccepted, 550, "Not yours", "SenderBlocked")]
    [InlineData(RecipientNotAccepted, 530, "5.7.0 Authentication required", "SenderBlocked")]
    [InlineData(RecipientNotAccepted, 550, "SMTP AUTH is required for message submission on port 587", "SenderBlocked")]
    [InlineData(RecipientNotAccepted, 554, "5.7.1 <unknown[192.0.2.1]>: Client host rejected: Access denied", "SenderBlocked")]
    [InlineData(RecipientNotAccepted, 504, "5.5.2 <quiz>: Helo command rejected: need fully-qualified hostname", "SenderBlocked")]
    [InlineData(MessageNotAccepted, 550, "5.7.1 Daily SMTP relay limit exceeded for user", "SenderBlocked")]
    [InlineData(UnexpectedStatusCode, 554, "No service", "SenderBlocked")]
    [InlineData(MessageNotAccepted, 432, "4.3.2 Concurrent connections limit exceeded", "Throttled")]
    [InlineData(SenderNotAccepted, 421, "4.7.0 Try again later", "Throttled")]
    public void Only_a_refused_recipient_or_content_is_final(SmtpErrorCode step, int code, string text, string failure) =>
        Assert.Equal(failure, MailFailures.Classify(new SmtpCommandException(step, (SmtpStatusCode)code, text)).ToString());

    [Theory]
    [InlineData(RecipientNotAccepted, 450, "4.7.1 Client host rejected: try again later", true)]
    [InlineData(RecipientNotAccepted, 553, "5.7.1 Sender address rejected", true)]
    [InlineData(RecipientNotAccepted, 550, "5.4.5 Daily limit exceeded", false)]
    [InlineData(RecipientNotAccepted, 421, "4.7.0 Try again later", false)]
    [InlineData(SenderNotAccepted, 553, "5.7.1 Sender address rejected", false)]
    public void A_reply_to_a_recipient_concerns_all_only_for_a_quota_or_a_shutdown(SmtpErrorCode step, int code, string text, bool isOwn) =>
        Assert.Equal(isOwn, MailFailures.MayDependOnRecipient(new SmtpCommandException(step, (SmtpStatusCode)code, text)));

    [Fact]
    public void A_refused_login_blocks_the_sender() =>
        Assert.Equal(MailFailure.SenderBlocked, MailFailures.Classify(new MailKit.Security.AuthenticationException("535")));
}
