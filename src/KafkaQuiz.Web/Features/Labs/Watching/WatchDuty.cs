using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.Writing;

namespace KafkaQuiz.Web.Features.Labs.Watching;

/// <summary>The duty to look at a session's cluster: held by one node for half a minute and renewed, so that several nodes do not grade the same page.</summary>
internal sealed class WatchDuty(IDurableWriter writer, TimeProvider time)
{
    private static readonly TimeSpan For = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan RenewBefore = TimeSpan.FromSeconds(15);

    /// <summary>True where <paramref name="node"/> holds the duty now.</summary>
    public async Task<bool> TakeAsync(LabSession session, string node, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        if (session.Watcher == node && session.WatchedUntil > now + RenewBefore) return true;
        if (session.Watcher != node && session.WatchedUntil > now) return false;
        return await writer.WriteReadCommittedAsync(
            database => LabWrites.TakeDutyAsync(database, session.Id, node, now, now + For), cancellationToken);
    }

    /// <summary>
    /// When a node that is about to call <see cref="TakeAsync"/> must call it again. It is a whole second, so that the renewals of many
    /// idle watches share a transaction.
    /// </summary>
    public DateTimeOffset NextRenewal(LabSession session)
    {
        var now = time.GetUtcNow();
        var heldUntil = session.WatchedUntil > now + RenewBefore ? session.WatchedUntil.Value : now + For;
        return DateTimeOffset.FromUnixTimeSeconds((heldUntil - RenewBefore).ToUnixTimeSeconds() + 1);
    }

    /// <summary>Lets another node take it at once.</summary>
    public Task GiveUpAsync(Guid session, string node, CancellationToken cancellationToken) =>
        writer.WriteReadCommittedAsync(database => LabWrites.GiveUpDutyAsync(database, session, node), cancellationToken);
}
