using System.Security.Claims;
using System.Text.Json;
using KafkaQuiz.Data.Accounts;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Identity;

namespace KafkaQuiz.Web.Features.Accounts.SingleSignOn;

/// <summary>A person as the provider describes them. Issuer and subject identify them; an e-mail address can pass to somebody else.</summary>
internal sealed record ExternalIdentity(string Issuer, string Subject)
{
    /// <summary>The claim that carries this record in the short-lived cookie between the provider and our own session.</summary>
    public const string ClaimType = "external-identity";

    /// <summary>Null where the provider sent no usable address.</summary>
    public string? Email { get; init; }

    /// <summary>Null where the provider does not say, as Microsoft Entra ID.</summary>
    public bool? IsEmailVerified { get; init; }

    public string? Name { get; init; }

    /// <summary>The highest role that the operator mapped to one of the person's claim values.</summary>
    public string Role { get; init; } = Roles.Learner;

    public string? Number { get; init; }

    public string? Department { get; init; }

    public static ExternalIdentity From(ClaimsPrincipal principal, OidcSettings oidc)
    {
        // The handler refuses an ID token without a subject, and gives each of its claims the validated issuer.
        var subject = principal.FindFirst("sub")!;
        var mappedRoles = principal.FindAll(oidc.RoleClaim).Select(claim => oidc.RolesByClaimValue.GetValueOrDefault(claim.Value)).ToList();
        return new ExternalIdentity(subject.Issuer, subject.Value)
        {
            Email = EmailAddress.Read(principal.FindFirstValue("email")),
            IsEmailVerified = ReadEmailVerified(principal, subject.Issuer),
            Name = ReadText(principal, "name"),
            Role = Roles.All.LastOrDefault(role => mappedRoles.Contains(role)) ?? Roles.Learner,
            Number = ReadText(principal, oidc.NumberClaim),
            Department = ReadText(principal, oidc.DepartmentClaim),
        };
    }

    /// <returns>Null unless this browser has just come back from the provider.</returns>
    public static async Task<ExternalIdentity?> FindAsync(HttpContext http)
    {
        var ticket = await http.AuthenticateAsync(IdentityConstants.ExternalScheme);
        return ticket.Principal?.FindFirstValue(ClaimType) is { } json ? JsonSerializer.Deserialize<ExternalIdentity>(json) : null;
    }

    /// <summary>Whether the address is in one of the allowed domains, where the operator named any.</summary>
    public bool IsAllowedBy(OidcSettings oidc)
    {
        if (oidc.Domains.Count == 0) return true;
        if (Email is null || IsEmailVerified == false) return false;
        return oidc.Domains.Contains(Email[(Email.LastIndexOf('@') + 1)..], StringComparer.OrdinalIgnoreCase);
    }

    private static bool? ReadEmailVerified(ClaimsPrincipal principal, string issuer)
    {
        // A private Google account can have any address, and stays "verified" after its owner has lost that mailbox. Google vouches only
        // for Gmail and for Workspace accounts, which have "hd" (https://developers.google.com/identity/sign-in/web/backend-auth).
        bool isGoogle = issuer is "https://accounts.google.com" or "accounts.google.com";
        bool isGmail = principal.FindFirstValue("email")?.EndsWith("@gmail.com", StringComparison.OrdinalIgnoreCase) == true;
        if (isGoogle && !isGmail && principal.FindFirst("hd") is null) return false;
        return bool.TryParse(principal.FindFirstValue("email_verified"), out bool isVerified) ? isVerified : null;
    }

    /// <summary>A claim's text under the rules for names; null where it is missing or breaks them.</summary>
    private static string? ReadText(ClaimsPrincipal principal, string claim) => DisplayName.Read(principal.FindFirstValue(claim), out _);
}
