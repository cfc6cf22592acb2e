using KafkaQuiz.Data.Operations;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Web.Features.Labs.Practice;
using KafkaQuiz.Web.Features.Labs.Remote;

namespace KafkaQuiz.Web.Features.Labs.Programs;

/// <summary>
/// Probes the database while this node has an unfinished run. Without the database, other nodes can neither admit the run's program nor
/// find this node to say so. The exams' heartbeat is too infrequent for a program's timeouts.
/// </summary>
internal sealed class OutageProbe(
    PracticeBenches benches, RemoteConnections connections, IDatabaseReader reader, OutageCounter outages, TimeProvider time,
    ILogger<OutageProbe> log) : BackgroundService
{
    public static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(500);

    private Task _announcing = Task.CompletedTask;

    public async Task ProbeAsync(CancellationToken cancellationToken)
    {
        try
        {
            bool hasRuns = benches.Awake.Exists(bench => bench.Bench.ProgramRuns.HasUnfinishedRun);

            // Any small read will do.
            if (hasRuns) await reader.ReadAsync(state => WebNodeStatements.ListAsync(state), cancellationToken);
            bool wasStalled = outages.ReportHealthy();
            if (!wasStalled) return;

            if (hasRuns) log.LogWarning("This node or its database was stalled; runs of programming labs may have to be repeated");

            // Waiting for the other nodes would make the next probe overdue.
            if (_announcing.IsCompleted) _announcing = connections.AnnounceStallAsync();
        }
        catch (Exception) when (!cancellationToken.IsCancellationRequested)
        {
            // The heartbeats log the outage.
            outages.ReportOutage();
        }
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(Interval, time);
        do
        {
            await ProbeAsync(stoppingToken);
        }
        while (await timer.WaitForNextTickAsync(stoppingToken));
    }
}
