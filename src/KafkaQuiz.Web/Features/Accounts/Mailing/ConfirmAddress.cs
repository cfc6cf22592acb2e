using System.ComponentModel.DataAnnotations;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Web.Features.Accounts.Passwords;
using KafkaQuiz.Web.Features.Accounts.SignInMethods;
using Microsoft.AspNetCore.Identity;

namespace KafkaQuiz.Web.Features.Accounts.Mailing;

/// <summary>The parameters of the link in a confirmation email.</summary>
/// <param name="User">Id of the account.</param>
/// <param name="Code">Works for a week.</param>
public sealed record AddressForm([property: Required] string? User, [property: Required] string? Code);

/// <summary>
/// Finds out whether the address of an account is its owner's, who opens a link that is mailed to it. Nobody needs it to sign in, but classes mail only to such addresses.
/// </summary>
internal sealed class ConfirmAddress(
    UserManager<User> users, KafkaQuizDbContext database, AccountMail mail, AccountRecovery recovery, UserAllowances allowances,
    Settings settings)
{
    /// <summary>The page that the link leads to.</summary>
    public const string Path = "/email/confirm";

    /// <summary>Mails the link to whoever is signed in; to an address that is confirmed, nothing.</summary>
    public async Task<FormErrors> AskAsync(HttpContext http, CancellationToken cancellationToken)
    {
        var user = (await users.FindByIdAsync(http.User.UserId().ToString()))!;
        if (AccountRecovery.IsAddressProved(user)) return [];
        if (PublicAddress.ForOthers(settings, http.Request, Path) is not { } page) return new("", ForgotPassword.NoAddress);
        await SendAsync(user, page, cancellationToken);
        return [];
    }

    /// <summary>Mails the link to a new member of a class, if the class's mail would otherwise not reach them.</summary>
    public async Task AskOnJoiningAsync(Guid userId, string rosterAddress, CancellationToken cancellationToken)
    {
        if (settings.Smtp is null || settings.PublicSite is not { } site) return;
        var user = await database.Users.AsNoTracking().SingleAsync(account => account.Id == userId, cancellationToken);
        bool isOnRoster = rosterAddress.Equals(user.Email, StringComparison.OrdinalIgnoreCase);
        if (user.EmailConfirmed || user.NoClassMail || isOnRoster) return;
        if (allowances.TrySpendOwnMail(userId)) await SendAsync(user, site + Path, cancellationToken);
    }

    /// <summary>The link was opened, in whichever browser.</summary>
    public async Task<FormErrors> HandleAsync(HttpContext http, AddressForm form, CancellationToken cancellationToken)
    {
        if (!Guid.TryParse(form.User, out var id) || await users.FindByIdAsync(id.ToString()) is not { IsGuest: false } user
            || !await users.VerifyUserTokenAsync(
                user, users.Options.Tokens.EmailConfirmationTokenProvider, UserManager<User>.ConfirmEmailTokenPurpose, PasswordLink.Token(form.Code)))
            return new("", T("링크가 만료되었습니다. 내 계정에서 확인 메일을 다시 받으세요.", "The link has expired. Request a new confirmation e-mail under My account."));
        await recovery.ConfirmAddressAsync(id, isSignedIn: http.User.FindUserId() == id, cancellationToken);
        return [];
    }

    private async Task SendAsync(User user, string page, CancellationToken cancellationToken)
    {
        string code = PasswordLink.Code(await users.GenerateEmailConfirmationTokenAsync(user));
        mail.ConfirmAddress(user, $"{page}?user={user.Id}&code={code}");
        await database.SaveChangesAsync(cancellationToken);
    }
}
