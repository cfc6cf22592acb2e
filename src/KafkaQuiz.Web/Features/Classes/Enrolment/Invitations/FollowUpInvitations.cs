using System.Globalization;
using System.Security.Cryptography;
using Microsoft.AspNetCore.DataProtection;

namespace KafkaQuiz.Web.Features.Classes.Enrolment.Invitations;

/// <summary>What the personal link of a message or a reminder says.</summary>
/// <param name="MemberId">The roster entry.</param>
/// <param name="SentAt">When the mail was written.</param>
/// <param name="Recipient">Who the entry was then; see <see cref="FollowUpInvitations.Identify"/>.</param>
internal sealed record FollowUpInvitation(Guid MemberId, DateTimeOffset SentAt, string Recipient);

/// <summary>
/// The personal links in messages and reminders. An entry stores only one invitation, and replacing it with every reminder would break
/// the links in earlier mails. These codes are therefore encrypted instead of stored.
/// </summary>
internal sealed class FollowUpInvitations(IDataProtectionProvider protection, TimeProvider time)
{
    private readonly IDataProtector _protector = protection.CreateProtector("KafkaQuiz.Classes.Invitation.v1");

    /// <summary>A link that went to a wrong address must not open the entry once that is corrected.</summary>
    public static string Identify(ClassMember entry) => $"{entry.Email.ToUpperInvariant()} {entry.StudentNumber}";

    public string CreateCode(ClassMember entry) =>
        _protector.Protect(string.Create(CultureInfo.InvariantCulture, $"{entry.Id:N} {time.GetUtcNow().UtcTicks} {Identify(entry)}"));

    /// <returns>Null for a code that has expired, or that this server did not make.</returns>
    public FollowUpInvitation? Read(string code)
    {
        try
        {
            string[] parts = _protector.Unprotect(code).Split(' ', 3);
            var sentAt = new DateTimeOffset(long.Parse(parts[1], CultureInfo.InvariantCulture), TimeSpan.Zero);
            return sentAt + InviteMembers.Lifetime > time.GetUtcNow() ? new(Guid.Parse(parts[0]), sentAt, parts[2]) : null;
        }
        catch (CryptographicException)
        {
            return null;
        }
    }
}
