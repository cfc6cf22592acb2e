using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Web.Features.Accounts.Passwords;
using Microsoft.AspNetCore.Identity;

namespace KafkaQuiz.Web.Features.Accounts.Passkeys;

/// <summary>
/// Passkeys (WebAuthn): registering, signing in, removing. The authenticator must verify its user, so a passkey stands for
/// both factors.
/// </summary>
internal sealed class UserPasskeys(
    UserManager<User> users, SignInManager<User> signIn, CurrentPassword password, GuestHandOver guests, AccountMail mail,
    Settings settings, ILogger<UserPasskeys> log)
{
    private const int MaxPasskeys = 20;

    /// <summary>Options for <c>navigator.credentials.create</c>, as JSON.</summary>
    public async Task<string> CreationOptionsAsync(HttpContext http)
    {
        var user = await UserAsync(http);
        return await signIn.MakePasskeyCreationOptionsAsync(new PasskeyUserEntity
        {
            Id = user.Id.ToString(),
            Name = user.Email ?? user.DisplayName,
            DisplayName = user.DisplayName,
        });
    }

    /// <summary>Options for <c>navigator.credentials.get</c>, as JSON; the authenticator knows whom it can sign in.</summary>
    public Task<string> RequestOptionsAsync() => signIn.MakePasskeyRequestOptionsAsync(null);

    public async Task<FormErrors> AddAsync(HttpContext http, string? credential, string? name, string? currentPassword)
    {
        var user = await UserAsync(http);
        if (await password.CheckOwnerAsync(http, user, currentPassword, "passkey-password") is { } refusal) return refusal;
        if (DisplayName.Read(name, out var nameFault) is not { } passkeyName) return new("passkey-name", nameFault);
        if ((await users.GetPasskeysAsync(user)).Count >= MaxPasskeys)
            return new("", T($"패스키는 {MaxPasskeys}개까지 등록할 수 있습니다.", $"You can register up to {MaxPasskeys} passkeys."));
        var result = string.IsNullOrEmpty(credential) ? null : await signIn.PerformPasskeyAttestationAsync(credential);
        if (result is not { Succeeded: true } || result.UserEntity.Id != user.Id.ToString())
        {
            log.LogInformation("{User}: passkey refused: {Reason}", user.Id, result?.Failure?.Message);
            return new("", T("패스키를 등록하지 못했습니다. 다시 시도하세요.", "The passkey could not be registered. Try again."));
        }

        result.Passkey.Name = passkeyName;
        mail.Changed(user, $"새 패스키를 등록했습니다: {passkeyName}", $"A passkey was registered: {passkeyName}");
        await users.AddOrUpdatePasskeyAsync(user, result.Passkey);
        log.LogInformation("{User} registered a passkey", user.Id);
        return [];
    }

    public async Task<bool> SignInAsync(HttpContext http, string? credential, CancellationToken cancellationToken)
    {
        // With single sign-on only, a passkey would keep somebody in whom the organisation has locked out.
        if (!settings.HasPasswordSignIn || string.IsNullOrEmpty(credential)) return false;
        var guest = http.User.IsGuest() ? http.User.FindUserId() : null;
        var assertion = await signIn.PerformPasskeyAssertionAsync(credential);
        if (!assertion.Succeeded || await users.IsLockedOutAsync(assertion.User))
        {
            log.LogInformation("Sign-in with a passkey failed: {Reason}", assertion.Failure?.Message);
            return false;
        }

        // The signature counter moved: a copied authenticator shows itself by an old one.
        await users.AddOrUpdatePasskeyAsync(assertion.User, assertion.Passkey);
        await signIn.SignInAsync(assertion.User, isPersistent: false, authenticationMethod: "passkey");
        log.LogInformation("{User} signed in with a passkey", assertion.User.Id);
        await guests.MoveAsync(guest, assertion.User.Id, cancellationToken);
        return true;
    }

    public async Task<IReadOnlyList<(string Id, string Name, DateTimeOffset CreatedAt)>> ListAsync(User user) =>
        [.. (await users.GetPasskeysAsync(user)).Select(passkey => (Convert.ToHexString(passkey.CredentialId), passkey.Name ?? "", passkey.CreatedAt))];

    /// <returns>Null if the user has no such passkey; else what is wrong, or nothing.</returns>
    public async Task<FormErrors?> RemoveAsync(HttpContext http, string id, string? currentPassword, CancellationToken cancellationToken)
    {
        var user = await UserAsync(http);
        if ((await users.GetPasskeysAsync(user)).FirstOrDefault(passkey => Convert.ToHexString(passkey.CredentialId) == id) is not { } passkey) return null;
        if (await password.NeedsSignInAsync(http, user)) return new("", CurrentPassword.SignInAgain);
        if (user.PasswordHash is not null && !await password.IsRightOrRecentAsync(http, user, currentPassword, cancellationToken))
            return new("remove-password", CurrentPassword.Fault);
        mail.Changed(user, $"패스키를 삭제했습니다: {passkey.Name}", $"A passkey was removed: {passkey.Name}");
        await users.RemovePasskeyAsync(user, passkey.CredentialId);
        return [];
    }

    private async Task<User> UserAsync(HttpContext http) => (await users.FindByIdAsync(http.User.UserId().ToString()))!;
}
