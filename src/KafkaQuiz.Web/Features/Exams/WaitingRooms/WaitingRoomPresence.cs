using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Platform.Messages;
using KafkaQuiz.Web.Platform.Operations;

namespace KafkaQuiz.Web.Features.Exams.WaitingRooms;

/// <summary>Collects who is in a waiting room on this node, and stores them all in one write for the live view on any node.</summary>
internal sealed class WaitingRoomPresence(IDurableWriter writer, TimerServices services)
    : RecurringWork("waiting-rooms", TimeSpan.FromSeconds(2), services)
{
    /// <summary>It outlasts one missed heartbeat.</summary>
    public static readonly TimeSpan Lease = 2.5 * ClockStreams.Heartbeat;

    /// <summary>By then every lease of this node has run out.</summary>
    private static readonly TimeSpan CleanUpDelay = WaitingRoom.OpensBefore + Lease;

    private readonly Lock _gate = new();
    private Dictionary<(Guid Assignment, Guid Member), DateTimeOffset> _pending = [];

    /// <summary>Null while this node has stored no lease since it last deleted the expired ones.</summary>
    private DateTimeOffset? _cleanUpAt;

    /// <summary>A page without a script cannot renew its lease, so an arrival counts until the exam has opened.</summary>
    public void Arrive(Guid assignment, Guid member, DateTimeOffset opensAt) => Set(assignment, member, opensAt + Lease);

    /// <summary>A connected page replaces that with a short lease, so a learner who leaves soon disappears from the live view.</summary>
    public void Renew(Guid assignment, Guid member) => Set(assignment, member, Time.GetUtcNow() + Lease);

    protected override async Task TurnAsync(CancellationToken cancellationToken)
    {
        var now = Time.GetUtcNow();
        if (TakePending() is { } leases)
        {
            _cleanUpAt = now + CleanUpDelay;
            await writer.WriteReadCommittedAsync(database => WaitingRoomLeases.SetAsync(database, leases), cancellationToken);
        }
        else if (now >= _cleanUpAt)
        {
            _cleanUpAt = null;
            await writer.WriteAsync(database => WaitingRoomLeases.DeleteExpiredAsync(database, now), cancellationToken);
        }
    }

    private void Set(Guid assignment, Guid member, DateTimeOffset until)
    {
        lock (_gate) _pending[(assignment, member)] = until;
    }

    private Dictionary<(Guid Assignment, Guid Member), DateTimeOffset>? TakePending()
    {
        lock (_gate)
        {
            if (_pending.Count == 0) return null;
            var taken = _pending;
            _pending = [];
            return taken;
        }
    }
}
