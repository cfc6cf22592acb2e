using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Accounts.Administration;
using KafkaQuiz.Web.Features.Accounts.Consent;
using KafkaQuiz.Web.Features.Accounts.SignInMethods;
using Microsoft.AspNetCore.Identity;

namespace KafkaQuiz.Web.Features.Accounts.SingleSignOn;

/// <summary>What somebody can do whose identity is not linked to an account yet.</summary>
public enum FirstSignInOffer
{
    /// <summary>Create an account, or link one under another address.</summary>
    NewAccount,

    /// <summary>Take over the unused account that an administrator made for the verified address.</summary>
    InvitedAccount,

    /// <summary>The address has an account, whose password proves that it is theirs.</summary>
    ExistingAccount,

    /// <summary>Registration is closed: only linking is possible.</summary>
    RegistrationClosed,

    /// <summary>The provider sent no address, which a new account needs: only linking is possible.</summary>
    NoEmail,
}

/// <summary>Gives an identity its account: a new one after consent, or the one that an administrator created for it.</summary>
internal sealed class FirstExternalSignIn(
    KafkaQuizDbContext database,
    UserManager<User> users,
    ExternalLogins logins,
    AccountRecovery recovery,
    AdministratorLink administratorLink,
    Settings settings,
    OidcSettings oidc,
    TimeProvider time)
{
    private static string TryAgain => T("계정을 저장하지 못했습니다. 다시 로그인해 주세요.", "The account could not be saved. Please sign in again.");

    public async Task<FirstSignInOffer> OfferAsync(ExternalIdentity identity, string? returnUrl, CancellationToken cancellationToken)
    {
        if (identity.Email is null) return FirstSignInOffer.NoEmail;
        if (await users.FindByAddressAsync(identity.Email) is { } user)
        {
            // The invitation went to this mailbox, so that a verified address proves as much as its link would.
            bool isUnused = user.PasswordHash is null
                && !AccountRecovery.IsAddressProved(user)
                && (await users.GetLoginsAsync(user)).Count == 0;
            return isUnused && identity.IsEmailVerified == true ? FirstSignInOffer.InvitedAccount : FirstSignInOffer.ExistingAccount;
        }

        // A provider such as Google vouches for everybody in the world. With closed registration, only named domains get accounts.
        if (settings.RegistrationOpen || oidc.Domains.Count > 0) return FirstSignInOffer.NewAccount;
        bool isFirstAdministrator = AdministratorLink.CodeIn(returnUrl) is { } code && await administratorLink.IsValidAsync(code, cancellationToken);
        return isFirstAdministrator ? FirstSignInOffer.NewAccount : FirstSignInOffer.RegistrationClosed;
    }

    /// <summary>Creates the account, or takes over the invited one, and links it.</summary>
    public async Task<FormErrors> CreateAsync(
        ExternalIdentity identity, string? typedName, string? consent, string? returnUrl, CancellationToken cancellationToken)
    {
        var offer = await OfferAsync(identity, returnUrl, cancellationToken);
        if (offer is not (FirstSignInOffer.NewAccount or FirstSignInOffer.InvitedAccount))
            return new("", T("새 계정을 만들 수 없습니다. 기존 계정을 연결해 주세요.", "A new account cannot be created. Link an existing one instead."));

        var errors = new FormErrors();
        string? name = DisplayName.Read(typedName, out string nameError);
        if (name is null) errors["name"] = nameError;
        int? consentVersion = new Agreement(consent, IsAsked: true).Read(out string consentError);
        if (consentVersion is null) errors[Agreement.Field] = consentError;
        if (name is null || consentVersion is null) return errors;

        bool isSaved = await database.InOneTransactionAsync(
            () => SaveAsync(identity, offer, name, consentVersion.Value, cancellationToken), cancellationToken);
        return isSaved ? [] : new("", TryAgain);
    }

    private async Task<bool> SaveAsync(
        ExternalIdentity identity, FirstSignInOffer offer, string name, int consentVersion, CancellationToken cancellationToken)
    {
        // The form may have been sent twice.
        var login = ExternalLogin.From(identity);
        if (await logins.FindAccountAsync(login) is not null) return true;

        var now = time.GetUtcNow();
        var user = offer == FirstSignInOffer.InvitedAccount
            ? await users.FindByAddressAsync(identity.Email)
            : new User { Id = Guid.CreateVersion7(now), CreatedAt = now, Email = identity.Email, UserName = identity.Email };
        if (user is null) return false;

        // This also ends the invitation link, which would otherwise still set a password.
        if (offer == FirstSignInOffer.InvitedAccount) await recovery.RecoverAsync(user, cancellationToken);
        user.DisplayName = name;
        user.EmailConfirmed = identity.IsEmailVerified == true;
        user.Language = Current;
        user.ConsentVersion = consentVersion;
        user.ConsentedAt = now;
        var saved = offer == FirstSignInOffer.InvitedAccount ? await users.UpdateAsync(user) : await users.CreateAsync(user);
        if (saved.Succeeded && await logins.AddFirstAsync(user, login)) return true;
        database.ChangeTracker.Clear();
        return false;
    }
}
