using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Writing;
using Microsoft.AspNetCore.Identity;

namespace KafkaQuiz.Web.Features.Accounts.Administration;

/// <summary>Makes an account for someone else, without a password: its owner sets one by an invitation, mailed and shown.</summary>
internal sealed class CreateAccount(
    UserManager<User> users, KafkaQuizDbContext database, OwnersLink links, TimeProvider time, ILogger<CreateAccount> log)
{
    /// <returns>The link to hand over, or what is wrong.</returns>
    public async Task<(HandedLink? Link, FormErrors Errors)> HandleAsync(HttpContext http, string? email, string? name)
    {
        var errors = new FormErrors();
        var address = EmailAddress.Read(email);
        var displayName = DisplayName.Read(name, out var nameFault);
        if (address is null) errors["email"] = EmailAddress.FaultOf(email);
        if (displayName is null) errors["name"] = nameFault;
        if (errors.Count > 0) return (null, errors);

        // An account without its invitation would be of no use to anybody.
        var (id, link) = await database.InOneTransactionAsync(() => CreateAsync(http, address!, displayName!), http.RequestAborted);
        if (link is null) return (null, new("email", T("이미 있는 계정입니다.", "This account already exists.")));
        log.LogWarning("{Administrator} created the account {User}", http.User.UserId(), id);
        return (link, errors);
    }

    private async Task<(Guid Id, HandedLink? Link)> CreateAsync(HttpContext http, string address, string name)
    {
        var now = time.GetUtcNow();
        var user = new User
        {
            Id = Guid.CreateVersion7(now),
            Email = address,
            UserName = address,
            DisplayName = name,
            CreatedAt = now,
            Language = Current,
        };
        var created = await users.CreateAsync(user);
        return (user.Id, created.Succeeded ? await links.HandleAsync(http, user) : null);
    }
}
