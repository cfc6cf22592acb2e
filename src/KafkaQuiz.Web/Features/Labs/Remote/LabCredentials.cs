using System.Buffers.Text;
using System.Security.Claims;
using System.Security.Cryptography;
using System.Text;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Labs.Relay;
using KafkaQuiz.Web.Platform.Languages;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.AspNetCore.Identity;
using Microsoft.Extensions.Options;

namespace KafkaQuiz.Web.Features.Labs.Remote;

/// <summary>Proof that a client may use the practice cluster of a session.</summary>
/// <param name="Session">The lab session.</param>
/// <param name="Learner">Its owner.</param>
/// <param name="Password">The password that the client sent, for the node to which its connection is relayed.</param>
/// <param name="Issuer">The id of the sign-in or the personal access token that asked for the password.</param>
/// <param name="SecurityStamp">The owner's at that time.</param>
internal sealed record LabAccess(Guid Session, Guid Learner, string Password, Guid Issuer, string SecurityStamp)
{
    /// <summary>Never shows the password.</summary>
    public override string ToString() => Session.ToString();
}

/// <summary>
/// The credentials of a lab session. The user name is the session's id, and a password is a Data Protection token for that id. Nothing is
/// stored, so any node can verify a password and no export contains one. It expires with the session, with the sign-in or personal access
/// token that asked for it, and when the account's security stamp changes.
/// </summary>
internal sealed class LabCredentials(
    IDataProtectionProvider protection, IDatabaseReader reader, IOptions<IdentityOptions> identity, TimeProvider time) : IDisposable
{
    private const int MaxPasswordLength = 512;

    /// <summary>A password holds the issuer's id, followed by the security stamp.</summary>
    private const int IssuerLength = 16;

    private readonly IDataProtector _protector = protection.CreateProtector("KafkaQuiz.Labs.RemoteAccess.v2");

    /// <summary>Rejecting a token blocks a thread while the keys are read again. Many wrong logins must not take all threads.</summary>
    private readonly SemaphoreSlim _verifying = new(2);

    public static string UserName(Guid session) => session.ToString("N");

    public string StampOf(ClaimsPrincipal user) => user.FindFirstValue(identity.Value.ClaimsIdentity.SecurityStampClaimType) ?? "";

    /// <summary>The caller has checked that the session belongs to the user.</summary>
    public string IssuePassword(Guid session, ClaimsPrincipal user) =>
        CreatePassword(session, user.FindSignInId().GetValueOrDefault(), StampOf(user));

    /// <summary>A <see cref="TunnelCode"/>. The caller has checked that the session belongs to the user.</summary>
    public string IssueCode(Guid session, ClaimsPrincipal user)
    {
        var issuer = user.FindSignInId().GetValueOrDefault();
        var expiresAt = time.GetUtcNow() + RelayCodes.Lifetime;
        return new TunnelCode(session, issuer, expiresAt, IsEnglish: Language.Current == Language.English).Sign(StampOf(user));
    }

    /// <summary>Exchanges a code for a password, which expires like one from the page that showed the code.</summary>
    /// <returns>Null if the text is not a genuine <see cref="TunnelCode"/>, or has expired.</returns>
    public async Task<(TunnelCode Code, string Password)?> RedeemCodeAsync(string text, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        if (TunnelCode.Parse(text) is not { } code || code.ExpiresAt <= now) return null;
        string? stamp = await reader.ReadAsync(
            state => RemoteAccessReads.FindStampAsync(state, code.Session, code.Issuer, now), cancellationToken);
        return stamp is not null && code.Matches(text, stamp) ? (code, CreatePassword(code.Session, code.Issuer, stamp)) : null;
    }

    /// <returns>Null if the password is not one of this session, or has expired.</returns>
    /// <remarks>Without EF Core: after a restart, building its model would use up much of a client's time to authenticate.</remarks>
    public async Task<LabAccess?> VerifyAsync(Guid session, string password, CancellationToken cancellationToken)
    {
        if (password.Length is 0 or > MaxPasswordLength) return null;
        var owner = await reader.ReadAsync(state => LabLookups.FindPracticeLearnerAsync(state, session), cancellationToken);
        if (owner is not { } learner || await UnprotectAsync(session, password, cancellationToken) is not { } content) return null;

        var issuer = new Guid(content.AsSpan(0, IssuerLength));
        var access = new LabAccess(session, learner, password, issuer, Encoding.UTF8.GetString(content.AsSpan(IssuerLength)));
        return await IsValidAsync(access, cancellationToken) ? access : null;
    }

    /// <summary>Whether the password was issued for this session. It may have expired, which only the database knows.</summary>
    public async Task<bool> IsGenuineAsync(Guid session, string password, CancellationToken cancellationToken) =>
        await UnprotectAsync(session, password, cancellationToken) is not null;

    /// <summary>Whether a genuine password has not expired, and its owner is not taking a closed-book exam elsewhere.</summary>
    public async Task<bool> IsValidAsync(LabAccess access, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        string? stamp = await reader.ReadAsync(
            state => RemoteAccessReads.FindStampAsync(state, access.Session, access.Issuer, now), cancellationToken);
        if (stamp != access.SecurityStamp) return false;
        var exams = await RestrictedAttempt.ListAsync(reader, access.Learner, now, cancellationToken);
        return !exams.Exists(exam => exam.IsClosedBook) || exams.Exists(exam => exam.Sessions.Values.Contains(access.Session));
    }

    public void Dispose() => _verifying.Dispose();

    private string CreatePassword(Guid session, Guid issuer, string stamp) =>
        Base64Url.EncodeToString(ProtectorFor(session).Protect([.. issuer.ToByteArray(), .. Encoding.UTF8.GetBytes(stamp)]));

    private async Task<byte[]?> UnprotectAsync(Guid session, string password, CancellationToken cancellationToken)
    {
        await _verifying.WaitAsync(cancellationToken);
        try
        {
            return ProtectorFor(session).Unprotect(Base64Url.DecodeFromChars(password));
        }
        catch (Exception exception) when (exception is CryptographicException or FormatException)
        {
            return null;
        }
        finally
        {
            _verifying.Release();
        }
    }

    private IDataProtector ProtectorFor(Guid session) => _protector.CreateProtector(UserName(session));
}
