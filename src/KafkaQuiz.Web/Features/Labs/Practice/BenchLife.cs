using System.Security.Claims;
using KafkaQuiz.Web.Features.Accounts;
using Microsoft.AspNetCore.Authentication.Cookies;
using Microsoft.AspNetCore.Identity;
using Microsoft.Extensions.Options;

namespace KafkaQuiz.Web.Features.Labs.Practice;

/// <summary>How long a learner finds a practice cluster that they left, as the page tells them.</summary>
internal sealed class BenchLife(IOptionsMonitor<CookieAuthenticationOptions> cookies, Settings settings)
{
    /// <summary>Days after the last visit. Nobody can come back as a guest whose cookie has ended or who was deleted.</summary>
    public int DaysFor(ClaimsPrincipal learner)
    {
        var kept = ForgottenBenches.Kept.Days;
        if (learner.HasAccount()) return kept;
        if (settings.GuestDays > 0) kept = Math.Min(kept, settings.GuestDays);
        return Math.Min(kept, cookies.Get(IdentityConstants.ApplicationScheme).ExpireTimeSpan.Days);
    }
}
