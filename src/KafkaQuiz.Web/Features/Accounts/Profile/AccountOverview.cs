using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Web.Features.Accounts.Passkeys;
using KafkaQuiz.Web.Features.Accounts.Passwords;
using KafkaQuiz.Web.Features.Accounts.Sessions;
using KafkaQuiz.Web.Features.Accounts.SignInMethods;
using KafkaQuiz.Web.Features.Accounts.Tokens;
using Microsoft.AspNetCore.Identity;

namespace KafkaQuiz.Web.Features.Accounts.Profile;

/// <summary>What the account page shows.</summary>
internal sealed class AccountOverview(
    UserManager<User> users,
    UserSessions sessions,
    UserPasskeys passkeys,
    CurrentPassword password,
    ManageSignInMethods methods,
    PersonalTokens tokens)
{
    /// <summary>Adds the lists that only the page needs.</summary>
    public async Task<AccountView> ReadPageAsync(HttpContext http, CancellationToken cancellationToken)
    {
        var view = await HandleAsync(http, cancellationToken);
        return view with
        {
            Methods = await methods.ListAsync(view.User.Id, cancellationToken),
            Tokens = await tokens.ListAsync(view.User.Id, cancellationToken),
        };
    }

    public async Task<AccountView> HandleAsync(HttpContext http, CancellationToken cancellationToken)
    {
        var user = (await users.FindByIdAsync(http.User.UserId().ToString()))!;
        return new(user, user.PasswordHash is not null, await sessions.ListAsync(user.Id, cancellationToken),
            http.User.FindSessionId(), await passkeys.ListAsync(user), user.PasswordHash is not null && !await sessions.IsRecentAsync(http.User, cancellationToken))
        {
            NeedsSignIn = await password.NeedsSignInAsync(http, user),
        };
    }
}
