using KafkaQuiz.Web.Platform.Host.Nodes;

namespace KafkaQuiz.Web.Features.Labs.Practice.Sharing;

/// <summary>Says every two seconds that this node lives, and looks whether other nodes ask for its practice clusters or have taken some over.</summary>
internal sealed class NodeBeat(WebNodes nodes, SharedBenches shared, PracticeBenches benches, Settings settings, TimeProvider time, ILogger<NodeBeat> log) : BackgroundService
{
    /// <summary>How long a look holds: less than the others wait before they take a silent node for gone.</summary>
    private static readonly TimeSpan Sure = WebNodes.Every * 4;

    private long _lookedAt;

    public override async Task StartAsync(CancellationToken cancellationToken)
    {
        if (settings.NodeUrl is null)
        {
            log.LogInformation(
                "{Variable} is not set: other nodes, if there are any, cannot reach the practice clusters of this one and take them over instead", Settings.NodeAt.Variable);
        }
        await nodes.BeginAsync(cancellationToken);
        await shared.ClaimAsync(cancellationToken);
        _lookedAt = time.GetTimestamp();
        await base.StartAsync(cancellationToken);
    }

    /// <summary>Before a learner is shown a practice cluster that runs here: after a pause, in which others may have taken it over, looks first.</summary>
    public async ValueTask ConfirmAsync(CancellationToken cancellationToken)
    {
        if (time.GetElapsedTime(Volatile.Read(ref _lookedAt)) < Sure) return;
        await nodes.BeatAsync().WaitAsync(cancellationToken);
        await LookAsync(cancellationToken);
    }

    public override async Task StopAsync(CancellationToken cancellationToken)
    {
        await base.StopAsync(cancellationToken);
        await nodes.EndAsync();
    }

    // Apart from each other: a practice cluster that takes long to be saved must not keep this node silent.
    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        Task.WhenAll(RepeatAsync(_ => nodes.BeatAsync(), stoppingToken), RepeatAsync(LookAsync, stoppingToken));

    private async Task RepeatAsync(Func<CancellationToken, Task> work, CancellationToken stopping)
    {
        for (var fails = false; ;)
        {
            await Task.Delay(WebNodes.Every, time, stopping);
            try
            {
                await work(stopping);
                fails = false;
            }
            catch (Exception fault) when (fault is not OutOfMemoryException && !stopping.IsCancellationRequested)
            {
                // Once for as long as it lasts.
                if (!fails) log.LogWarning("This node and the others cannot see each other right now: {Fault}", fault.GetBaseException().Message);
                fails = true;
            }
        }
    }

    private async Task LookAsync(CancellationToken cancellationToken)
    {
        var began = time.GetTimestamp();
        // Before the leases: one that is woken meanwhile is not missed among them.
        if (benches.Awake is { Count: > 0 } awake)
        {
            var held = await shared.HeldAsync(cancellationToken);
            foreach (var bench in awake)
            {
                if (!held.TryGetValue(bench.Session, out var isWanted)) await benches.LoseAsync(bench);
                else if (isWanted) await benches.HandOverAsync(bench);
            }
        }
        Volatile.Write(ref _lookedAt, began);
    }
}
