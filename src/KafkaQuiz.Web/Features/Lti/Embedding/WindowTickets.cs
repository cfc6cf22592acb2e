using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Web.Features.Accounts;
using Microsoft.AspNetCore.Identity;
using Microsoft.Extensions.Options;

namespace KafkaQuiz.Web.Features.Lti.Embedding;

internal sealed record WindowTicket(string Id, DateTimeOffset ExpiresAt, Guid? Session, string? SecurityStamp, string? Browser);

/// <summary>What a frame hands to a <see cref="NewWindow"/>. The button of every page depends on this, so it needs no database.</summary>
internal sealed class WindowTickets(SealedValues sealedValues, IOptions<IdentityOptions> identity, TimeProvider time)
{
    /// <summary>A lab page may stay open for hours before its button is pressed.</summary>
    private static readonly TimeSpan Lifetime = TimeSpan.FromHours(4);

    public string Create(HttpContext http) => sealedValues.Seal(new WindowTicket(
        Secret.Create(),
        time.GetUtcNow() + Lifetime,
        http.User.FindSessionId(),
        http.User.FindFirst(identity.Value.ClaimsIdentity.SecurityStampClaimType)?.Value,
        http.Request.Cookies[BrowserCookie.Name]));

    /// <returns>Null if it is not one of ours, or has expired.</returns>
    public WindowTicket? Open(string? text) =>
        sealedValues.Open<WindowTicket>(text) is { } ticket && ticket.ExpiresAt >= time.GetUtcNow() ? ticket : null;
}
