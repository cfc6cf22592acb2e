using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Web.Features.Accounts.Passwords;
using Microsoft.AspNetCore.Identity;

namespace KafkaQuiz.Web.Features.Accounts.SigningIn;

/// <summary>Signs in with e-mail address and password. Ten wrong tries lock the account for ten minutes.</summary>
internal sealed class SignIn(
    UserManager<User> users,
    SignInManager<User> signIn,
    NormalPasswords passwords,
    PasswordUpgrade upgrade,
    GuestHandOver guests,
    Settings settings,
    ILogger<SignIn> log)
{
    internal enum Outcome
    {
        Done,
        SecondFactor,
        Wrong,
        Locked,

        /// <summary>The operator allows single sign-on only.</summary>
        TurnedOff,
    }

    public async Task<Outcome> HandleAsync(HttpContext http, SignInForm form, CancellationToken cancellationToken)
    {
        if (!settings.HasPasswordSignIn) return Outcome.TurnedOff;
        var user = await users.FindByAddressAsync(form.Email);
        if (user?.PasswordHash is null)
        {
            passwords.VerifyNobodys(form.Password ?? "");
            log.LogInformation("Sign-in failed: no such account");
            return Outcome.Wrong;
        }

        var guest = http.User.IsGuest() ? http.User.FindUserId() : null;
        var result = await signIn.PasswordSignInAsync(user, form.Password ?? "", form.Remember, lockoutOnFailure: true);
        if (result.Succeeded || result.RequiresTwoFactor) await upgrade.ApplyAsync(user, form.Password ?? "", cancellationToken);
        if (result.RequiresTwoFactor) return Outcome.SecondFactor;
        if (!result.Succeeded)
        {
            log.LogInformation("Sign-in of {User} failed (locked: {Locked})", user.Id, result.IsLockedOut);
            return result.IsLockedOut ? Outcome.Locked : Outcome.Wrong;
        }

        log.LogInformation("{User} signed in with a password", user.Id);
        await guests.MoveAsync(guest, user.Id, cancellationToken);
        return Outcome.Done;
    }
}
