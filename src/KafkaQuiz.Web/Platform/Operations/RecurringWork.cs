using KafkaQuiz.Data.Engines;

namespace KafkaQuiz.Web.Platform.Operations;

/// <summary>What every <see cref="RecurringWork"/> needs.</summary>
internal sealed record TimerServices(
    TimeProvider Time, JobFailures Failures, Scoped<NodeDuty> Duties, IDatabaseEngine Engine, ILoggerFactory Logs);

/// <summary>Work that every node looks after now and then. What fails is logged and tried again at the next turn.</summary>
/// <param name="name">Of the work, in words with hyphens: for the log, and for <see cref="NodeDuty"/> where one node does it for all.</param>
/// <param name="every">Between two turns, and before the first.</param>
internal abstract class RecurringWork(string name, TimeSpan every, TimerServices services) : BackgroundService
{
    protected string Name => name;

    protected TimeProvider Time => services.Time;

    protected ILogger Log => field ??= services.Logs.CreateLogger(GetType());

    /// <summary>A turn that is skipped here does not count as a success, so an earlier failure stays on the status page.</summary>
    protected virtual Task<bool> IsDueAsync(CancellationToken cancellationToken) => Task.FromResult(true);

    protected abstract Task TurnAsync(CancellationToken cancellationToken);

    /// <inheritdoc cref="NodeDuty.TakeAsync"/>
    protected Task<bool> TakeDutyAsync(string duty, TimeSpan hold, CancellationToken cancellationToken) =>
        services.Duties.RunAsync(duties => duties.TakeAsync(duty, hold, cancellationToken));

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(every, Time);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            try
            {
                if (await IsDueAsync(stoppingToken)) await services.Failures.WatchAsync(name, () => TurnAsync(stoppingToken));
            }
            catch (Exception fault) when (fault is not OutOfMemoryException && !stoppingToken.IsCancellationRequested)
            {
                Log.LogError(
                    services.Engine.Traced(fault), "{Work} was not done; the next try is in {Wait}: {Fault}", name, every, fault.Reason());
            }
        }
    }
}

/// <summary>Recurring work whose every turn gets a new <typeparamref name="TJob"/>, in a scope of its own.</summary>
internal abstract class RecurringWork<TJob>(string name, TimeSpan every, Scoped<TJob> jobs, TimerServices services)
    : RecurringWork(name, every, services)
    where TJob : notnull
{
    protected abstract Task TurnAsync(TJob job, CancellationToken cancellationToken);

    protected sealed override Task TurnAsync(CancellationToken cancellationToken) =>
        jobs.RunAsync(job => TurnAsync(job, cancellationToken));
}
