using System.Threading.Channels;
using KafkaQuiz.Data.Engines;
using KafkaQuiz.Data.Regrades;
using KafkaQuiz.Web.Platform.Operations;

namespace KafkaQuiz.Web.Features.Grades.Regrades;

/// <summary>Regrades that this node goes on with behind the pages. What it holds is in the database too: any node takes up what another left.</summary>
internal sealed class RegradeQueue
{
    private readonly Channel<Guid> _waiting = Channel.CreateUnbounded<Guid>(new UnboundedChannelOptions { SingleReader = true });

    public void Add(Guid regrade) => _waiting.Writer.TryWrite(regrade);

    public IAsyncEnumerable<Guid> ReadAsync(CancellationToken cancellationToken) => _waiting.Reader.ReadAllAsync(cancellationToken);
}

/// <summary>Does what is in the <see cref="RegradeQueue"/>, and every minute takes up regrades that rest because their node stopped.</summary>
internal sealed class RegradeWorker(
    IDatabaseEngine engine, Scoped<RunRegrade> runs, Scoped<KafkaQuizDbContext> databases, RegradeQueue queue, JobFailures jobs,
    TimeProvider time, ILogger<RegradeWorker> log) : BackgroundService
{
    /// <summary>Steps after which a node looks again whether it is to stop.</summary>
    private const int AtOnce = 500;

    private static readonly TimeSpan AskEvery = TimeSpan.FromMinutes(1);

    protected override Task ExecuteAsync(CancellationToken stoppingToken) => Task.WhenAll(TakeUpAsync(stoppingToken), WorkAsync(stoppingToken));

    private async Task WorkAsync(CancellationToken stoppingToken)
    {
        await foreach (var regrade in queue.ReadAsync(stoppingToken))
        {
            try
            {
                bool done = false;
                while (!done) done = await runs.RunAsync(run => run.HandleAsync(regrade, AtOnce, stoppingToken));
                jobs.Clear($"regrade-{regrade}");
            }
            catch (Exception fault) when (fault is not OutOfMemoryException && !stoppingToken.IsCancellationRequested)
            {
                jobs.Record($"regrade-{regrade}", fault);
                log.LogError(engine.Traced(fault), "Regrade {Regrade} stopped; it is taken up again in {Wait}: {Fault}", regrade, AskEvery, fault.Reason());
            }
        }
    }

    private async Task TakeUpAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(AskEvery, time);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            try
            {
                var rests = time.GetUtcNow() - AskEvery;
                var left = await databases.RunAsync(database => database.Set<RegradeRun>()
                    .Where(run => run.FinishedAt == null && run.TouchedAt <= rests)
                    .OrderBy(run => run.At).Select(run => run.Id).ToListAsync(stoppingToken));
                foreach (var regrade in left) queue.Add(regrade);
            }
            catch (Exception fault) when (fault is not OutOfMemoryException && !stoppingToken.IsCancellationRequested)
            {
                log.LogError(engine.Traced(fault), "Looking for regrades failed; the next try is in {Wait}: {Fault}", AskEvery, fault.Reason());
            }
        }
    }
}
