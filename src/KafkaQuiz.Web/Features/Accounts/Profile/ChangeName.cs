using KafkaQuiz.Web.Features.Accounts.Sessions;

namespace KafkaQuiz.Web.Features.Accounts.Profile;

/// <summary>Changes the name that others see.</summary>
internal sealed class ChangeName(KafkaQuizDbContext database, UserSessions sessions)
{
    public async Task<FormErrors> HandleAsync(Guid id, string? name, CancellationToken cancellationToken)
    {
        if (DisplayName.Read(name, out var fault) is not { } read) return new("name", fault);
        // By itself, so that another change of the account at the same moment cannot lose it; the stamp tells that one to read the account again.
        await database.Users.Where(user => user.Id == id).ExecuteUpdateAsync(
            set => set.SetProperty(user => user.DisplayName, read).SetProperty(user => user.ConcurrencyStamp, Guid.NewGuid().ToString()), cancellationToken);
        await sessions.RefreshAsync(id, cancellationToken);
        return [];
    }
}
