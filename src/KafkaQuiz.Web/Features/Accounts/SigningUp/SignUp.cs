using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Web.Features.Accounts.Administration;
using KafkaQuiz.Web.Features.Accounts.Consent;
using KafkaQuiz.Web.Features.Accounts.Passwords;
using KafkaQuiz.Web.Features.Accounts.Sessions;
using KafkaQuiz.Web.Features.Accounts.SigningIn;
using Microsoft.AspNetCore.Identity;

namespace KafkaQuiz.Web.Features.Accounts.SigningUp;

/// <summary>Makes an account and signs in. A guest's row becomes the account: whatever points to it stays.</summary>
internal sealed class SignUp(
    KafkaQuizDbContext database, UserManager<User> users, SignInManager<User> signIn, UserSessions sessions,
    AdministratorLink administratorLink, Settings settings, TimeProvider time, ILogger<SignUp> log)
{
    /// <summary>Registration is open, or the visitor comes from the administrator link.</summary>
    public async Task<bool> IsOpenAsync(string? returnUrl, CancellationToken cancellationToken) =>
        settings.RegistrationOpen
        || (AdministratorLink.CodeIn(returnUrl) is { } code && await administratorLink.IsValidAsync(code, cancellationToken));

    /// <returns>What is wrong; empty: the account is there and signed in.</returns>
    public async Task<FormErrors> HandleAsync(HttpContext http, SignUpForm form, CancellationToken cancellationToken)
    {
        if (!settings.HasPasswordSignIn) return new("", SignInTexts.SingleSignOnOnly);
        if (!await IsOpenAsync(form.ReturnUrl, cancellationToken))
            return new("", T("가입이 닫혀 있습니다. 계정은 관리자에게 요청하세요.", "Registration is closed. Ask an administrator for an account."));

        var errors = new FormErrors();
        var email = EmailAddress.Read(form.Email);
        var name = DisplayName.Read(form.Name, out var nameFault);
        if (email is null) errors["email"] = EmailAddress.FaultOf(form.Email);
        if (name is null) errors["name"] = nameFault;
        if (PasswordRules.Fault(form.Password ?? "", form.Email, form.Name) is { } fault) errors["password"] = fault;
        if (form.Agreement.Read(out var consentFault) is not { } consent) errors[Agreement.Field] = consentFault;
        else if (errors.Count == 0) return await SaveAsync(http, form, email!, name!, consent, cancellationToken);
        return errors;
    }

    private async Task<FormErrors> SaveAsync(HttpContext http, SignUpForm form, string email, string name, int consent, CancellationToken cancellationToken)
    {
        var guest = http.User.IsGuest() ? await users.FindByIdAsync(http.User.UserId().ToString()) : null;
        var user = guest ?? new User { Id = Guid.CreateVersion7(time.GetUtcNow()), CreatedAt = time.GetUtcNow() };
        user.Email = user.UserName = email;
        user.DisplayName = name;
        user.IsGuest = false;
        user.Language = Current;
        user.ConsentVersion = consent;
        user.ConsentedAt = consent == 0 ? null : time.GetUtcNow();
        user.PasswordHash = users.PasswordHasher.HashPassword(user, form.Password!);
        user.SecurityStamp = Secret.Create();
        var saved = guest is null ? await users.CreateAsync(user) : await users.UpdateAsync(user);
        if (!saved.Succeeded)
        {
            database.ChangeTracker.Clear();
            return saved.Errors.Any(error => error.Code == nameof(IdentityErrorDescriber.DuplicateUserName))
                ? new("email", T("이미 가입된 이메일입니다. 로그인하세요.", "An account with this e-mail address already exists. Sign in instead."))
                : new("", string.Join(" ", saved.Errors.Select(error => error.Description)));
        }

        // The guest's session ends, so that nobody who knew its cookie is in the account.
        await sessions.EndAllAsync(user.Id, except: null, cancellationToken);
        await signIn.SignInAsync(user, isPersistent: false);
        log.LogInformation("Account {User} signed up (guest before: {Guest})", user.Id, guest is not null);
        return [];
    }
}
