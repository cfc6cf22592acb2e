using KafkaQuiz.Web.Features.Accounts.Sessions;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Identity;

namespace KafkaQuiz.Web.Features.Accounts.SigningIn;

/// <summary>Ends the session of this browser.</summary>
internal static class SignOut
{
    public static Task HandleAsync(HttpContext http) => http.SignOutAsync(IdentityConstants.ApplicationScheme);

    /// <summary>Signs out the previous person at a shared browser. A guest stays, so that signing in can take over their work.</summary>
    /// <param name="http">The request of the person who has just arrived from an LMS or the sign-in provider.</param>
    /// <param name="sessions">Ends the windows that the previous person opened from an LMS.</param>
    /// <param name="arriving">Their account; null if they have none yet.</param>
    /// <returns>True if somebody was signed out. The request still has that user's claims, so the caller must redirect.</returns>
    public static async Task<bool> EndOtherUsersSessionAsync(HttpContext http, UserSessions sessions, Guid? arriving)
    {
        if (!http.User.HasAccount() || http.User.UserId() == arriving) return false;
        await sessions.EndWindowsAsync(http.User, http.RequestAborted);
        await HandleAsync(http);
        return true;
    }
}
