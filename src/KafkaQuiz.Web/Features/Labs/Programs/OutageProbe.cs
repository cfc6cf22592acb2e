using KafkaQuiz.Data.Reading;
using KafkaQuiz.Web.Features.Labs.Practice;
using KafkaQuiz.Web.Host;

namespace KafkaQuiz.Web.Features.Labs.Programs;

/// <summary>
/// Probes the database while this node has an unfinished run. Without the database, other nodes can neither admit the run's program nor
/// find this node to say so. The exams' heartbeat is too infrequent for a program's timeouts.
/// </summary>
internal sealed class OutageProbe(PracticeBenches benches, IDatabaseReader reader, OutageCounter outages, TimeProvider time)
    : BackgroundService
{
    public static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    public async Task ProbeAsync(CancellationToken cancellationToken)
    {
        try
        {
            if (benches.Awake.Exists(bench => bench.Bench.ProgramRuns.HasUnfinishedRun))
                await reader.ReadAsync(state => state.QueryAsync("SELECT 1", _ => true), cancellationToken);
            outages.ReportHealthy();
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
