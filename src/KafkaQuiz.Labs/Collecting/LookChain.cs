using KafkaQuiz.Basics;
using KafkaQuiz.Labs.Egress;

namespace KafkaQuiz.Labs.Collecting;

/// <summary>
/// For how long looks have followed each other without missing anything, which is as long as something can be said to have held. On any cluster a pause must be short. A practice cluster
/// also tells what happened in it: where nothing did, it may be long, and what happened to brokers and topics ends the chain, even where the next look finds everything as it was.
/// </summary>
internal sealed class LookChain(ClusterTarget target, TimeProvider time)
{
    private DateTimeOffset? _since;
    private DateTimeOffset _last;
    private long _change = -1;
    private long _upheaval = -1;

    /// <summary>A look begins.</summary>
    public async Task BeginAsync(EvidenceNeeds needs, CancellationToken cancel)
    {
        if (needs.Gap is not { } gap) return;
        var follows = time.GetUtcNow() - _last <= gap;
        if (target.Change is { } tell)
        {
            var change = await tell().WaitAsync(cancel);
            if (change == _change) follows = true;
            else
            {
                var upheaval = await UpheavalAsync(needs, cancel);
                follows = follows && upheaval == _upheaval;
                (_change, _upheaval) = (change, upheaval);
            }
        }
        if (!follows) _since = null;
    }

    /// <summary>The look that began has seen the cluster.</summary>
    /// <returns>For how long looks have followed each other then; null where nothing must hold.</returns>
    public TimeSpan? End(EvidenceNeeds needs, DateTimeOffset at)
    {
        if (needs.Gap is null) return null;
        _last = at;
        return at - (_since ??= at);
    }

    /// <summary>Number of the last thing that happened to a broker, a controller or a topic that is looked at.</summary>
    private async Task<long> UpheavalAsync(EvidenceNeeds needs, CancellationToken cancel)
    {
        if (target.Journal is not { } journal) return 0;
        var (_, events) = await journal(
            one => one.Kind is JournalKind.Node or JournalKind.Elected or JournalKind.Topic && (one.Topic is null || needs.Topics.Contains(one.Topic))).WaitAsync(cancel);
        return events.Count == 0 ? 0 : events[^1].Last;
    }
}
