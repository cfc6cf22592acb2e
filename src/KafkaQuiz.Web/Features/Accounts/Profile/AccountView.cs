using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Web.Features.Accounts.SignInMethods;
using KafkaQuiz.Web.Features.Accounts.Tokens;

namespace KafkaQuiz.Web.Features.Accounts.Profile;

/// <summary>What the account page shows.</summary>
/// <param name="AsksForPassword">The password must be entered to remove a passkey: signing in was a while ago.</param>
public sealed record AccountView(
    User User, bool HasPassword, IReadOnlyList<UserSession> Sessions, Guid? ThisSession,
    IReadOnlyList<(string Id, string Name, DateTimeOffset CreatedAt)> Passkeys, bool AsksForPassword)
{
    /// <summary>The account has no password and signing in was a while ago: changing passkeys or deleting it needs a new sign-in.</summary>
    internal bool NeedsSignIn { get; init; }

    internal IReadOnlyList<SignInMethod> Methods { get; init; } = [];

    internal IReadOnlyList<TokenRow> Tokens { get; init; } = [];
}
