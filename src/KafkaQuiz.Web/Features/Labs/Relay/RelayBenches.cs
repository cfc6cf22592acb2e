using KafkaQuiz.Labs.Checks;
using KafkaQuiz.Web.Features.Labs.Clusters;
using KafkaQuiz.Web.Features.Labs.Practice;

namespace KafkaQuiz.Web.Features.Labs.Relay;

/// <summary>This node's terminals for relayed sessions. Those that were used least recently make room for new ones.</summary>
internal sealed class RelayBenches : IAsyncDisposable
{
    /// <summary>As long as a background job may run.</summary>
    private static readonly TimeSpan MaxIdleTime = TimeSpan.FromHours(2);

    private static readonly TimeSpan SweepInterval = TimeSpan.FromMinutes(10);

    private readonly Dictionary<Guid, RelayBench> _benches = [];
    private readonly RelayHub _hub;
    private readonly LearnerBudgets _budgets;
    private readonly TimeProvider _time;
    private readonly ITimer _sweep;

    public RelayBenches(RelayHub hub, LearnerBudgets budgets, TimeProvider time)
    {
        _hub = hub;
        _budgets = budgets;
        _time = time;
        _sweep = time.CreateTimer(
            _ => _ = EndAsync(bench => bench.UsedAt < time.GetUtcNow() - MaxIdleTime), null, SweepInterval, SweepInterval);
    }

    /// <returns>Null unless the session uses a relay whose cluster is ready.</returns>
    public async Task<RelayBench?> OpenAsync(LabRun run)
    {
        if (run.Cluster is not RelayedCluster || run.Baseline is null) return null;
        RelayBench? bench;
        List<RelayBench> surplus = [];
        lock (_benches)
        {
            if (!_benches.TryGetValue(run.Session.Id, out bench))
            {
                var newestFirst = _benches.Values.OrderByDescending(other => other.UsedAt).ToList();
                surplus.AddRange(
                    newestFirst.Where(other => other.Learner == run.Session.LearnerId).Skip(PracticeBenches.MostOfALearner - 1));
                surplus.AddRange(newestFirst.Skip((_hub.MaxRelays * PracticeBenches.MostOfALearner) - 1));
                _benches[run.Session.Id] = bench = new RelayBench(run, _hub, _budgets);
            }

            bench.UsedAt = _time.GetUtcNow();
        }

        bench.Asked = OpenFacts.OnOwnCluster(run.Lab, run.Memory);
        if (surplus.Count > 0) await EndAsync(surplus.Contains);
        return bench;
    }

    /// <summary>The session's terminals, if this node has them. This does not count as using them.</summary>
    public RelayBench? Find(Guid session)
    {
        lock (_benches) return _benches.GetValueOrDefault(session);
    }

    public async Task EndAsync(Guid session)
    {
        RelayBench? bench;
        lock (_benches) _benches.Remove(session, out bench);
        if (bench is not null) await bench.DisposeAsync();
    }

    public async ValueTask DisposeAsync()
    {
        await _sweep.DisposeAsync();
        await EndAsync(_ => true);
    }

    private Task EndAsync(Func<RelayBench, bool> isOver)
    {
        List<Guid> sessions;
        lock (_benches) sessions = [.. _benches.Where(entry => isOver(entry.Value)).Select(entry => entry.Key)];
        return Task.WhenAll(sessions.Select(EndAsync));
    }
}
