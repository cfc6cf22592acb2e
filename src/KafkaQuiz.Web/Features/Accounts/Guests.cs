using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Web.Platform.Host.Repeats;
using Microsoft.AspNetCore.Identity;

namespace KafkaQuiz.Web.Features.Accounts;

/// <summary>Guests: users without an account, held by a cookie. Whatever they do is kept when they sign up.</summary>
internal sealed class Guests(KafkaQuizDbContext database, UserManager<User> users, SignInManager<User> signIn, Settings settings, TimeProvider time)
{
    /// <summary>How long after the first press of a button another one is by the same guest.</summary>
    private static readonly TimeSpan Again = TimeSpan.FromMinutes(1);

    /// <summary>
    /// The id of the request's user; a visitor without one becomes a guest, who is created and signed in here. Call it where work
    /// begins (start a quiz, a lab), from a POST.
    /// </summary>
    /// <returns>Null if the visitor must sign in first because guests are not allowed.</returns>
    public async Task<Guid?> EnsureUserAsync(HttpContext http)
    {
        if (http.User.FindUserId() is { } known) return known;
        if (!settings.GuestsAllowed) return null;

        // A button that is pressed twice before the browser has a guest's cookie makes one guest: what the first press began must not belong to somebody else. Only the id of a form
        // tells it, which nobody knows but the reader of that page; a program's may be easy to guess.
        var pressed = http.Request.HasFormContentType ? SentId.ForNew(http) : null;
        var guest = await GuestAsync(pressed);
        await signIn.SignInAsync(guest, isPersistent: true);
        return guest.Id;
    }

    /// <summary>A new guest, or the one whom the same press made a moment ago.</summary>
    /// <remarks>In no transaction: a whole class begins at the same moment, and on PostgreSQL transactions that look for a user and add one get in each other's way.</remarks>
    private async Task<User> GuestAsync(Guid? pressed)
    {
        var now = time.GetUtcNow();
        var before = pressed is { } press ? await users.FindByIdAsync(press.ToString()) : null;
        if (before is { IsGuest: true } && now - before.CreatedAt < Again) return before;

        var id = before is null && pressed is { } free ? free : Guid.CreateVersion7(now);
        var guest = new User
        {
            Id = id,
            // Not that of the id: Identity looks for the name first, and would find the guest whom the other press has just made.
            UserName = $"guest-{Guid.CreateVersion7(now):n}",
            DisplayName = T("손님", "Guest"),
            IsGuest = true,
            CreatedAt = now,
            Language = Current,
        };
        var created = await users.CreateAsync(guest);
        if (created.Succeeded) return guest;
        // The other press was quicker.
        database.ChangeTracker.Clear();
        return await users.FindByIdAsync(id.ToString()) ?? throw new InvalidOperationException(string.Join("; ", created.Errors.Select(error => error.Code)));
    }
}
