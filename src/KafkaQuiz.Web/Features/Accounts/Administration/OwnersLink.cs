using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Web.Features.Accounts.Passwords;
using Microsoft.AspNetCore.Identity;

namespace KafkaQuiz.Web.Features.Accounts.Administration;

/// <summary>
/// Makes a link by which the owner of an account sets the password: an administrator never knows it (OWASP ASVS 5.0, 6.4.6). Somebody who
/// never had one is invited.
/// </summary>
internal sealed class OwnersLink(
    UserManager<User> users, KafkaQuizDbContext database, AccountMail mail, Settings settings, TimeProvider time, ILogger<OwnersLink> log)
{
    /// <returns>Null if there is no such account.</returns>
    public async Task<HandedLink?> HandleAsync(HttpContext http, Guid id) =>
        await users.FindByIdAsync(id.ToString()) is { IsGuest: false } user ? await HandleAsync(http, user) : null;

    public async Task<HandedLink> HandleAsync(HttpContext http, User user)
    {
        var isInvitation = user.PasswordHash is null;
        var path = isInvitation ? await PasswordLink.ForInvitedAsync(users, user) : await PasswordLink.ForForgottenAsync(users, user);
        var mailed = PublicAddress.ForOthers(settings, http.Request, path);
        if (mailed is not null && isInvitation) mail.Invitation(user, mailed);
        else if (mailed is not null) mail.PasswordReset(user, mailed);
        await database.SaveChangesAsync(http.RequestAborted);
        log.LogWarning("{Administrator} made a link for the password of {User}", http.User.UserId(), user.Id);
        bool isMailed = mailed is not null && settings.Smtp is not null;
        return new(PublicAddress.ToShare(settings, http.Request, path), isInvitation, isMailed)
        {
            Code = isMailed ? null : await ResetCode.CreateAsync(database, user, time.GetUtcNow(), http.RequestAborted),
        };
    }
}
