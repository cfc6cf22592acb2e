using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Writing;

namespace KafkaQuiz.Web.Features.Accounts;

/// <summary>
/// Gives what a guest made to the account that the guest signed in to, and deletes the guest; a guest to whom rows still belong,
/// because a feature did not take them along, stays, for nothing may be lost.
/// </summary>
internal sealed class GuestHandOver(KafkaQuizDbContext database, IEnumerable<IGuestWork> works, ILogger<GuestHandOver> log)
{
    public async Task MoveAsync(Guid? guest, Guid account, CancellationToken cancellationToken)
    {
        if (guest is null || guest == account) return;
        var left = await database.InOneTransactionAsync(
            async () =>
            {
                foreach (var work in works) await work.MoveAsync(guest.Value, account, cancellationToken);
                var table = await UserRowsLeft.FindTableAsync(database, guest.Value, cancellationToken);
                if (table is null) await database.Users.Where(user => user.Id == guest && user.IsGuest).ExecuteDeleteAsync(cancellationToken);
                return table;
            },
            cancellationToken);
        if (left is not null) log.LogError("Guest {Guest} is kept: {Table} still has rows that no IGuestWork moved to {Account}", guest, left, account);
    }
}
