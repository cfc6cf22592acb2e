using System.Globalization;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Engines;
using Microsoft.AspNetCore.Identity;
using OtpNet;

namespace KafkaQuiz.Web.Features.Accounts.TwoFactor;

/// <summary>
/// The codes of authenticator apps (RFC 6238). The code that the app shows counts, and the one before it, for whoever read it as it ran out
/// (section 5.2); Identity's own provider takes five.
/// </summary>
internal sealed class TimeCodes(IDatabaseEngine engine, TimeProvider time) : AuthenticatorTokenProvider<User>
{
    private const string Provider = "[KafkaQuiz]";
    private const string LastStep = "LastTimeCode";
    private static readonly VerificationWindow Window = new(previous: 1, future: 0);

    // The account's flag decides whether a code is asked for, never whether its key can be read.
    public override Task<bool> CanGenerateTwoFactorTokenAsync(UserManager<User> manager, User user) => Task.FromResult(user.TwoFactorEnabled);

    public override async Task<bool> ValidateAsync(string purpose, string token, UserManager<User> manager, User user) =>
        await StepAsync(manager, user, token) is not null;

    /// <summary>
    /// True once for each code (OWASP ASVS 5.0, 6.5.1). It is saved under the user's concurrency stamp: of two that send a code at once one
    /// gets true.
    /// </summary>
    public async Task<bool> TakeAsync(UserManager<User> users, User user, string code)
    {
        if (await StepAsync(users, user, code) is not { } step) return false;
        var last = await users.GetAuthenticationTokenAsync(user, Provider, LastStep);
        if (last is not null && step <= long.Parse(last, CultureInfo.InvariantCulture)) return false;
        try
        {
            return (await users.SetAuthenticationTokenAsync(user, Provider, LastStep, step.ToString(CultureInfo.InvariantCulture))).Succeeded;
        }
        catch (DbUpdateException fault) when (engine.IsDuplicate(fault))
        {
            return false; // the first code of all, sent twice at once: the other request has the row
        }
    }

    /// <returns>The half minute that the code belongs to, or null for a code that does not count now.</returns>
    private async Task<long?> StepAsync(UserManager<User> users, User user, string code) =>
        await users.GetAuthenticatorKeyAsync(user) is { Length: > 0 } key
        && new Totp(Base32Encoding.ToBytes(key)).VerifyTotp(time.GetUtcNow().UtcDateTime, code, out var step, Window) ? step : null;
}
