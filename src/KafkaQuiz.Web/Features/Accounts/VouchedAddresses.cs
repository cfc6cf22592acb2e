using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Lti;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Accounts.SignInMethods;
using Microsoft.AspNetCore.Identity;

namespace KafkaQuiz.Web.Features.Accounts;

/// <summary>
/// Whether an instructor's address identifies them. An LMS or a sign-in provider gives the role to a person, whichever address that person
/// typed. An administrator gives it to an address, and so vouches for it.
/// </summary>
internal static class VouchedAddresses
{
    /// <summary>The <c>LoginProvider</c> of the one row in <c>UserTokens</c> that records the answer.</summary>
    public const string Provider = "KafkaQuiz.Address";

    private const string Name = "Source";
    private const string Vouched = "vouched";
    private const string Typed = "typed";

    public static async Task<bool> HasTrustedAddressAsync(this UserManager<User> users, User instructor)
    {
        if (AccountRecovery.IsAddressProved(instructor) || await users.IsInRoleAsync(instructor, Roles.Administrator)) return true;
        if (await users.GetAuthenticationTokenAsync(instructor, Provider, Name) is { } source) return source == Vouched;

        // Older accounts have no record of who gave them the role.
        var logins = await users.GetLoginsAsync(instructor);
        return !logins.Any(login => login.LoginProvider.StartsWith(LtiRegistration.LoginProviderPrefix, StringComparison.Ordinal));
    }

    /// <summary>Records that an administrator or the sign-in provider vouches for the account's address.</summary>
    public static async Task VouchForAddressAsync(this KafkaQuizDbContext database, Guid user, CancellationToken cancellationToken)
    {
        if (await InsertAsync(database, user, Vouched, cancellationToken)) return;
        await database.UserTokens.Where(token => token.UserId == user && token.LoginProvider == Provider && token.Value != Vouched)
            .ExecuteUpdateAsync(set => set.SetProperty(token => token.Value, Vouched), cancellationToken);
    }

    /// <summary>Records that the account's role says nothing about its address, unless somebody has vouched for that before.</summary>
    public static Task MarkAddressAsTypedAsync(this KafkaQuizDbContext database, Guid user, CancellationToken cancellationToken) =>
        InsertAsync(database, user, Typed, cancellationToken);

    private static Task<bool> InsertAsync(KafkaQuizDbContext database, Guid user, string source, CancellationToken cancellationToken) =>
        database.InsertIfAbsentAsync(
            new IdentityUserToken<Guid> { UserId = user, LoginProvider = Provider, Name = Name, Value = source }, cancellationToken);
}
