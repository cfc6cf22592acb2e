using KafkaQuiz.Web.Features.Accounts.Consent;
using KafkaQuiz.Web.Features.Accounts.Sessions;

namespace KafkaQuiz.Web.Features.Accounts.Privacy;

/// <summary>Notes that somebody who has an account already agrees to the present notice.</summary>
internal sealed class GiveConsent(KafkaQuizDbContext database, UserSessions sessions, TimeProvider time)
{
    public async Task<FormErrors> HandleAsync(Guid user, string? typed, CancellationToken cancellationToken)
    {
        if (new Agreement(typed, IsAsked: true).Read(out var fault) is not { } version) return new(Agreement.Field, fault);
        var now = time.GetUtcNow();
        // As in ChangeName: by itself, and with a stamp that makes others read the account again.
        await database.Users.Where(row => row.Id == user).ExecuteUpdateAsync(
            set => set.SetProperty(row => row.ConsentVersion, version).SetProperty(row => row.ConsentedAt, now).SetProperty(row => row.ConcurrencyStamp, Guid.NewGuid().ToString()),
            cancellationToken);
        await sessions.RefreshAsync(user, cancellationToken);
        return [];
    }
}
