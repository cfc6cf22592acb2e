using System.Security.Claims;
using KafkaQuiz.Data;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Lti;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Accounts.Administration;
using KafkaQuiz.Web.Features.Accounts.Passwords;
using KafkaQuiz.Web.Features.Accounts.Sessions;
using KafkaQuiz.Web.Features.Accounts.SigningIn;
using KafkaQuiz.Web.Features.Privacy;
using KafkaQuiz.Web.Host;
using Microsoft.AspNetCore.Identity;
using Microsoft.EntityFrameworkCore;
using static KafkaQuiz.Web.Languages.Language;

namespace KafkaQuiz.Web.Features.Lti.Launching;

/// <summary>
/// Gives an LMS user their account: a new one after consent, or an existing one after its owner has proved it. Registration and subject
/// identify them. The e-mail address never does, since many an LMS lets its users type any.
/// </summary>
internal sealed class LaunchAccounts(
    KafkaQuizDbContext database,
    UserManager<User> users,
    SignInManager<User> signIn,
    UserSessions sessions,
    CurrentPassword password,
    NormalPasswords passwords,
    GuestHandOver guests,
    AccountMail mail,
    ChangeRole changeRole,
    Settings settings,
    TimeProvider time)
{
    private static string TryAgain => T("계정을 저장하지 못했습니다. 다시 시도해 주세요.", "The account could not be saved. Please try again.");

    public Task<User?> FindAsync(PendingLaunch launch) => users.FindByLoginAsync(launch.Registration.LoginProvider, launch.Message.Subject);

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

    /// <summary>Links the account of an address if the password is right. Wrong ones count towards its lockout.</summary>
    public async Task<FormErrors> LinkByPasswordAsync(PendingLaunch launch, string? email, string? typedPassword)
    {
        var user = settings.HasPasswordSignIn ? await users.FindByAddressAsync(email) : null;
        if (user?.PasswordHash is null)
        {
            // Takes as long as a wrong password.
            passwords.VerifyNobodys(typedPassword ?? "");
            return new("password", SignInTexts.WrongPassword);
        }

        if (await password.IsRightAsync(user, typedPassword)) return await LinkAsync(launch, user);
        return new("password", await users.IsLockedOutAsync(user) ? SignInTexts.Locked : SignInTexts.WrongPassword);
    }

    /// <summary>
    /// Whether the browser's session proves its account. On a shared computer it may be the previous person's: so it must have begun a
    /// moment ago, and the account must not belong to another user of this LMS.
    /// </summary>
    public async Task<bool> MayLinkSessionAsync(PendingLaunch launch, ClaimsPrincipal user, CancellationToken cancellationToken)
    {
        if (!user.HasAccount() || !await sessions.IsRecentAsync(user, cancellationToken)) return false;
        return !await HasOtherLinkAsync(launch, user.UserId(), cancellationToken);
    }

    public async Task<FormErrors> LinkSessionAsync(PendingLaunch launch, ClaimsPrincipal user, CancellationToken cancellationToken)
    {
        if (await MayLinkSessionAsync(launch, user, cancellationToken) && await users.GetUserAsync(user) is { } account)
            return await LinkAsync(launch, account);
        return new("", T("계정을 연결하려면 다시 로그인해 주세요.", "Sign in again to link your account."));
    }

    /// <summary>A second factor that the owner turned on here is asked for, whatever the LMS checked.</summary>
    public async Task<SignIn.Outcome> SignInAsync(HttpContext http, PendingLaunch launch, Guid account)
    {
        var guest = http.User.IsGuest() ? http.User.FindUserId() : null;
        var result = await signIn.ExternalLoginSignInAsync(
            launch.Registration.LoginProvider, launch.Message.Subject, isPersistent: false, bypassTwoFactor: false);
        if (result.RequiresTwoFactor) return SignIn.Outcome.SecondFactor;
        if (!result.Succeeded) return SignIn.Outcome.Locked;
        await guests.MoveAsync(guest, account, http.RequestAborted);
        return SignIn.Outcome.Done;
    }

    /// <summary>
    /// Makes a launch count as a recent sign-in where the LMS is all the proof that the account has. The session keeps its id, since an
    /// exam would take a new one for a second browser.
    /// </summary>
    public async Task RenewSessionAsync(ClaimsPrincipal user, CancellationToken cancellationToken)
    {
        if (await users.GetUserAsync(user) is not { PasswordHash: null, TwoFactorEnabled: false }) return;
        var (id, now) = (user.FindSessionId(), time.GetUtcNow());
        await database.Set<UserSession>().Where(session => session.Id == id)
            .ExecuteUpdateAsync(set => set.SetProperty(session => session.CreatedAt, now), cancellationToken);
    }

    private Task<bool> HasOtherLinkAsync(PendingLaunch launch, Guid account, CancellationToken cancellationToken)
    {
        var (provider, subject) = (launch.Registration.LoginProvider, launch.Message.Subject);
        return database.UserLogins.AnyAsync(
            login => login.UserId == account && login.LoginProvider == provider && login.ProviderKey != subject, cancellationToken);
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
        if (saved.Succeeded) saved = await users.AddLoginAsync(user, LoginOf(launch));
        if (saved.Succeeded) return [];
        database.ChangeTracker.Clear();
        return new("", TryAgain);
    }

    private async Task<FormErrors> LinkAsync(PendingLaunch launch, User user)
    {
        // Two people with one account would get each other's grades in the LMS.
        if (await HasOtherLinkAsync(launch, user.Id, CancellationToken.None))
        {
            return new("", T(
                "이 계정은 이 LMS의 다른 사용자와 연결되어 있습니다. 비밀번호를 재설정하면 그 연결이 해제됩니다.",
                "This account is linked to another user of this LMS. Resetting its password removes that link."));
        }

        string lms = launch.Registration.Name;
        mail.Changed(user, $"LMS({lms}) 계정을 이 계정에 연결했습니다.", $"Your {lms} account was linked to this account.");
        if ((await users.AddLoginAsync(user, LoginOf(launch))).Succeeded) return [];
        mail.TakeBack();
        return new("", TryAgain);
    }

    private static UserLoginInfo LoginOf(PendingLaunch launch) =>
        new(launch.Registration.LoginProvider, launch.Message.Subject, launch.Registration.Name);
}
