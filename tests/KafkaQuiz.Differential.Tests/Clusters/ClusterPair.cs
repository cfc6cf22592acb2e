using KafkaQuiz.Labs.LocalKafka;

namespace KafkaQuiz.Differential.Tests.Clusters;

/// <summary>Both clusters, started once for the whole suite by the first scenario.</summary>
public sealed class ClusterPair : IAsyncDisposable
{
    /// <summary>How often a run starts both anew. Where that has not helped so often, more of it does not help either, and takes minutes each time.</summary>
    private const int MostRenewals = 8;

    private int _renewals;
    private Task? _firstStart;

    internal IDifferentialCluster Real { get; private set; } = null!;

    internal IDifferentialCluster Practice { get; private set; } = null!;

    /// <summary>Why there are no two clusters to compare any more; null while there are.</summary>
    internal string? Gone { get; private set; }

    /// <summary>What both know by names of their own: cluster id, ports, log directories.</summary>
    internal IReadOnlyDictionary<string, string> NamesOf(IDifferentialCluster cluster) => cluster == Real ? _real : _practice;

    private IReadOnlyDictionary<string, string> _real = new Dictionary<string, string>();
    private IReadOnlyDictionary<string, string> _practice = new Dictionary<string, string>();

    internal Task EnsureStartedAsync() => _firstStart ??= StartAsync();

    private async Task StartAsync()
    {
        if (KafkaHome.Find(out _) is not { } home)
            return;
        Real = await RealCluster.StartAsync(home);
        Practice = await PracticeSide.StartAsync();
        _real = await ClusterPreparation.RunAsync(Real);
        _practice = await ClusterPreparation.RunAsync(Practice);
    }

    /// <summary>Starts both anew, as for the first scenario.</summary>
    /// <returns>False where that was done too often in this run already, or does not succeed: then <see cref="Gone"/> says why.</returns>
    internal async Task<bool> TryRenewAsync()
    {
        if (_renewals++ >= MostRenewals)
            return false;
        await DisposeAsync();
        try
        {
            await StartAsync();
            return true;
        }
        catch (Exception fault)
        {
            Gone = $"the clusters did not start again: {fault.Message.Split('\n')[0]}";
            return false;
        }
    }

    public async ValueTask DisposeAsync()
    {
        var (real, practice) = (Real, Practice);
        (Real, Practice) = (null!, null!);
        if (real is not null)
            await real.DisposeAsync();
        if (practice is not null)
            await practice.DisposeAsync();
    }
}
