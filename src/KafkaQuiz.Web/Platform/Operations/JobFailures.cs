using System.Collections.Concurrent;

namespace KafkaQuiz.Web.Platform.Operations;

/// <summary>A background job whose last run failed.</summary>
/// <param name="Job">Its name, as in the log.</param>
/// <param name="At">When it last failed.</param>
/// <param name="Reason">The error message.</param>
public sealed record JobFailure(string Job, DateTimeOffset At, string Reason);

/// <summary>The background jobs that are failing on this node.</summary>
internal sealed class JobFailures(TimeProvider time)
{
    /// <summary>Every job runs at least daily. If it has not failed here again by then, another node has taken it over.</summary>
    private static readonly TimeSpan MaxAge = TimeSpan.FromHours(25);

    private readonly ConcurrentDictionary<string, JobFailure> _failures = new();

    public List<JobFailure> List() =>
        [.. _failures.Values.Where(failure => time.GetUtcNow() - failure.At < MaxAge).OrderBy(failure => failure.Job, StringComparer.Ordinal)];

    /// <summary>Runs a job once and records the outcome. An error still reaches the caller.</summary>
    public async Task WatchAsync(string job, Func<Task> run)
    {
        try
        {
            await run();
            Clear(job);
        }
        catch (Exception error) when (error is not OperationCanceledException)
        {
            Record(job, error);
            throw;
        }
    }

    public void Record(string job, Exception error) => _failures[job] = new JobFailure(job, time.GetUtcNow(), error.Reason());

    public void Clear(string job) => _failures.TryRemove(job, out _);
}
