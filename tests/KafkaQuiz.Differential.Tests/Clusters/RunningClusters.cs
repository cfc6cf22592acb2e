namespace KafkaQuiz.Differential.Tests.Clusters;

/// <summary>
/// Starts the two clusters when the first collection needs them. Started earlier, the real brokers would compete with the tests that run
/// in parallel, and a missed heartbeat would change the epochs that scenarios compare.
/// </summary>
public sealed class RunningClusters(ClusterPair clusters) : IAsyncLifetime
{
    public async ValueTask InitializeAsync() => await clusters.EnsureStartedAsync();

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;
}
