using KafkaQuiz.Content.Labs;

namespace KafkaQuiz.Workbench.Incidents;

/// <summary>
/// Fast-forwards an incident whose learner has no time left to, so that a repair shows whether it holds. Nothing is assumed: the
/// applications really run, and the grader judges them as usual.
/// </summary>
public static class PendingRecovery
{
    /// <summary>Steps in a row without an improvement. A rebalance or the return of a leader can take five minutes.</summary>
    private const int MaxIdleSteps = 7;

    private static readonly TimeSpan step = TimeSpan.FromMinutes(1);

    /// <summary>
    /// Advances the cluster's time until the service has been healthy for long enough, or stops getting better. It does nothing in
    /// another kind of lab, or if the learner has changed nothing.
    /// </summary>
    public static async Task FinishAsync(LabEnvironment bench, Lab lab)
    {
        if (bench.Incident?.Simulation is not { } simulation || lab.Incident?.Service.Hold is not { } hold) return;

        var status = await simulation.GetStatusAsync();
        var (longestHealthy, leastWaiting) = (status.HealthyFor, status.Waiting);
        int idleSteps = 0;
        while (status is { ChangeCount: > 0, HasEnded: false } && status.HealthyFor < hold && idleSteps < MaxIdleSteps)
        {
            await bench.Machine.AdvanceAsync(step);
            status = await simulation.GetStatusAsync();

            // While the cause remains, a backlog that shrinks will grow again.
            bool isBetter = !status.CauseRemains && (status.HealthyFor > longestHealthy || status.Waiting < leastWaiting);
            idleSteps = isBetter ? 0 : idleSteps + 1;
            longestHealthy = status.HealthyFor > longestHealthy ? status.HealthyFor : longestHealthy;
            leastWaiting = Math.Min(leastWaiting, status.Waiting);
        }
    }
}
