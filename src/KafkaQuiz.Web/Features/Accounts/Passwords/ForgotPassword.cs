using KafkaQuiz.Data.Accounts;
using Microsoft.AspNetCore.Identity;

namespace KafkaQuiz.Web.Features.Accounts.Passwords;

/// <summary>Mails a link for a new password. Whether the address has an account cannot be told from the answer.</summary>
internal sealed class ForgotPassword(
    UserManager<User> users, KafkaQuizDbContext database, AccountMail mail, Settings settings, ILogger<ForgotPassword> log)
{
    public static string NoAddress => T(
        $"이 서버는 공개 주소가 설정되지 않아 링크를 보낼 수 없습니다. 관리자에게 {Settings.PublicAt.Variable} 설정을 요청하세요.",
        $"This server cannot send links because its public URL is not configured. Ask its administrator to set {Settings.PublicAt.Variable}.");

    /// <returns>False, for whatever address, if the server cannot tell where a link should lead.</returns>
    public async Task<bool> HandleAsync(HttpContext http, string? email)
    {
        if (PublicAddress.ForOthers(settings, http.Request, "") is not { } site)
        {
            log.LogWarning("No link for a new password was sent: {Variable} is not set, and a request may name any host", Settings.PublicAt.Variable);
            return false;
        }

        if (await users.FindByAddressAsync(email) is { IsGuest: false } user)
            mail.PasswordReset(user, site + await PasswordLink.ForForgottenAsync(users, user));
        else
            mail.ToNobody();
        await database.SaveChangesAsync(http.RequestAborted);
        return true;
    }
}
