namespace KafkaQuiz.Web.Platform.Operations;

/// <summary>Work that one node does once a day for all. The first time is a quarter of an hour after the start, so that a start is not slower.</summary>
/// <param name="name">Of the duty, in words with hyphens.</param>
internal abstract class DailyWork<TJob>(string name, Scoped<TJob> jobs, TimerServices services)
    : RecurringWork<TJob>(name, AskEvery, jobs, services)
    where TJob : notnull
{
    /// <summary>How often a node asks whether it is due.</summary>
    private static readonly TimeSpan AskEvery = TimeSpan.FromMinutes(15);

    /// <summary>A little less than a day, so that it does not wander around the clock by what asking leaves over.</summary>
    private static readonly TimeSpan Hold = TimeSpan.FromHours(24) - AskEvery;

    protected override Task<bool> IsDueAsync(CancellationToken cancellationToken) => TakeDutyAsync(Name, Hold, cancellationToken);
}
