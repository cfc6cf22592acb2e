using System.Security.Claims;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Lti;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Accounts.Administration;
using KafkaQuiz.Web.Features.Accounts.Consent;
using KafkaQuiz.Web.Features.Accounts.SigningIn;
using KafkaQuiz.Web.Features.Accounts.SignInMethods;
using Microsoft.AspNetCore.Identity;

namespace KafkaQuiz.Web.Features.Lti.Launching;

/// <summary>
/// Gives an LMS user their account: a new one after consent, or an existing one after its owner has proved it. Registration and subject
/// identify them. The e-mail address never does, since many an LMS lets its users type any.
/// </summary>
internal sealed class LaunchAccounts(
    KafkaQuizDbContext database,
    IDurableWriter writer,
    UserManager<User> users,
    ExternalLogins logins,
    ChangeRole changeRole,
    Settings settings,
    TimeProvider time)
{
    private static string TryAgain => T("계정을 저장하지 못했습니다. 다시 시도해 주세요.", "The account could not be saved. Please try again.");

    public Task<User?> FindAsync(PendingLaunch launch) => logins.FindAccountAsync(launch.Login);

    /// <summary>
    /// Whether their address, or the entry that the LMS's roster matched them to, has an account. That is a hint, and no proof.
    /// </summary>
    public async Task<bool> SeemsKnownAsync(PendingLaunch launch, CancellationToken cancellationToken)
    {
        if (await IsAddressTakenAsync(launch.Message.Email)) return true;
        if (launch.Course is not { } course) return false;
        var entries = database.Set<LtiMember>().Where(link => link.CourseId == course.Id && link.Subject == launch.Message.Subject)
            .Select(link => link.MemberId);
        return await database.Set<ClassMember>()
            .AnyAsync(member => entries.Contains(member.Id) && member.UserId != null, cancellationToken);
    }

    /// <returns>False where the account has another role than learner, which stays.</returns>
    public async Task<bool> GrantInstructorRoleAsync(User account, CancellationToken cancellationToken)
    {
        if ((await users.GetRolesAsync(account)).Any(role => role != Roles.Learner)) return false;
        await database.MarkAddressAsTypedAsync(account.Id, cancellationToken);
        return await changeRole.HandleAsync(account.Id, account.Id, Roles.Instructor, cancellationToken) == ChangeRole.Outcome.Done;
    }

    /// <summary>The LMS vouches for the person, so this works also where registration is closed.</summary>
    public async Task<FormErrors> CreateAsync(
        PendingLaunch launch, string? typedName, string? typedEmail, string? consent, CancellationToken cancellationToken)
    {
        var errors = new FormErrors();
        string? name = DisplayName.Read(typedName, out string nameError);
        if (name is null) errors["name"] = nameError;
        string? email = EmailAddress.Read(typedEmail);
        if (email is null) errors["email"] = EmailAddress.FaultOf(typedEmail);
        int? consentVersion = new Agreement(consent, IsAsked: true).Read(out string consentError);
        if (consentVersion is null) errors[Agreement.Field] = consentError;
        if (name is null || email is null || consentVersion is null) return errors;

        return await database.InOneTransactionAsync(() => SaveAsync(launch, name, email, consentVersion.Value), cancellationToken);
    }

    /// <summary>Links an existing account: by its password if the form has one, otherwise by the browser's session.</summary>
    public async Task<(bool NeedsSecondFactor, FormErrors Errors)> LinkAsync(HttpContext http, PendingLaunch launch, IFormCollection form)
    {
        if (!form.ContainsKey("password")) return (false, await logins.LinkSessionAsync(http, launch.Login));
        if (!settings.HasPasswordSignIn) return (false, new("", SignInTexts.SingleSignOnOnly));
        var (outcome, errors) = await logins.LinkByPasswordAsync(http, launch.Login, form["email"], form["password"]);
        return (outcome == SignIn.Outcome.SecondFactor, errors);
    }

    /// <summary>
    /// Makes a launch count as a recent sign-in where the LMS is all the proof that the account has. The session keeps its id, since an
    /// exam would take a new one for a second browser.
    /// </summary>
    public async Task RenewSessionAsync(ClaimsPrincipal user, CancellationToken cancellationToken)
    {
        if (await users.GetUserAsync(user) is not { PasswordHash: null, TwoFactorEnabled: false }) return;
        if (user.FindSessionId() is not { } session) return;
        await writer.WriteReadCommittedAsync(state => SessionWrites.RenewAsync(state, session, time.GetUtcNow()), cancellationToken);
    }

    private async Task<bool> IsAddressTakenAsync(string email) => email.Length > 0 && await users.FindByAddressAsync(email) is not null;

    private async Task<FormErrors> SaveAsync(PendingLaunch launch, string name, string email, int consentVersion)
    {
        // The form was sent twice.
        if (await FindAsync(launch) is not null) return [];
        if (await IsAddressTakenAsync(email))
        {
            return new("email", T(
                "이 이메일로 가입한 계정이 이미 있습니다. 본인의 계정이면 아래에서 연결하세요.",
                "An account with this address already exists. If it is yours, link it below."));
        }

        var now = time.GetUtcNow();
        var user = new User
        {
            Id = Guid.CreateVersion7(now),
            CreatedAt = now,
            UserName = email,
            Email = email,
            DisplayName = name,
            Language = Current,
            ConsentVersion = consentVersion,
            ConsentedAt = now,
        };
        var saved = await users.CreateAsync(user);
        if (saved.Succeeded && await logins.AddFirstAsync(user, launch.Login)) return [];
        database.ChangeTracker.Clear();
        return new("", TryAgain);
    }
}
