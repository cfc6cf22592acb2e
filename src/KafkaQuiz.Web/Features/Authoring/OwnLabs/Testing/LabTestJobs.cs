using System.Collections.Concurrent;
using KafkaQuiz.Authoring.Mistakes;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Data.Labs;

namespace KafkaQuiz.Web.Features.Authoring.OwnLabs.Testing;

/// <summary>A test to run in the background.</summary>
/// <param name="Lab">Read from <paramref name="Yaml"/>.</param>
/// <param name="Yaml">The saved text.</param>
/// <param name="Stored">What the lab's row holds when the job starts.</param>
/// <param name="Options">Its limits.</param>
/// <param name="Publishes">Whether to publish the lab if the test finds nothing that its author should see first.</param>
internal sealed record LabTestJob(LabDefinition Lab, string Yaml, StoredTest Stored, MistakeTestOptions Options, bool Publishes);

/// <summary>
/// Runs tests in the background, and writes their progress into the lab's row. A job stops when it finds that the row no longer holds
/// what it wrote last: the test was cancelled or replaced, or the lab was edited or deleted.
/// </summary>
internal sealed class LabTestJobs(
    SolutionChecks checks, Scoped<KafkaQuizDbContext> databases, Scoped<TestLab> tests, TimeProvider time, ILogger<LabTestJobs> log)
    : IHostedService
{
    private static readonly TimeSpan progressInterval = TimeSpan.FromSeconds(1);

    private static readonly MistakeReport crashed = new()
    {
        Failures = [new("서버 오류로 테스트를 마치지 못했습니다. 다시 시도하세요.", "The test failed because of a server error. Try again.")],
    };

    private readonly ConcurrentDictionary<Task, CancellationTokenSource> _running = new();

    public void Start(LabTestJob job)
    {
        // The job outlives the request, and must not keep its context.
        using var suppressed = ExecutionContext.SuppressFlow();
        var stop = new CancellationTokenSource();
        var run = Task.Run(() => RunAsync(job, stop));
        _running[run] = stop;
        _ = run.ContinueWith(ended => _running.TryRemove(ended, out _), TaskScheduler.Default);
    }

    public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public async Task StopAsync(CancellationToken cancellationToken)
    {
        foreach (var stop in _running.Values) await stop.CancelAsync();
        await Task.WhenAll(_running.Keys).WaitAsync(cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private async Task RunAsync(LabTestJob job, CancellationTokenSource stop)
    {
        try
        {
            await databases.RunAsync(database => TestAndStoreAsync(job, database, stop.Token));
        }
        catch (Exception error)
        {
            if (!stop.IsCancellationRequested) log.LogError(error, "The test of lab {Lab} could not be stored", job.Lab.Id);
        }
        finally
        {
            await stop.CancelAsync();
        }
    }

    private async Task TestAndStoreAsync(LabTestJob job, KafkaQuizDbContext database, CancellationToken cancellationToken)
    {
        var labs = database.Set<InstructorLab>();
        var progress = job.Stored;
        string written = progress.ToJson();
        var options = job.Options with { OnProgress = (finished, total) => progress = progress with { Finished = finished, Total = total } };
        var test = TestAsync(job, options, cancellationToken);
        do
        {
            await Task.WhenAny(test, Task.Delay(progressInterval, cancellationToken));
            if (!await TryStoreAsync(progress)) return;
        }
        while (!test.IsCompleted);

        // Publishing comes first, so that whoever sees the report also sees the new version.
        var report = await test;
        if (job.Publishes && !TestLab.NeedsReview(report))
            await tests.RunAsync(tested => tested.PublishTestedAsync(job.Lab, job.Yaml, report, cancellationToken));
        await TryStoreAsync(progress with { Report = report });

        async Task<bool> TryStoreAsync(StoredTest state)
        {
            string before = written;
            string after = written = (state with { UpdatedAt = time.GetUtcNow() }).ToJson();
            return await labs.Where(row => row.Id == job.Lab.Id && row.Yaml == job.Yaml && row.LastTest == before)
                .ExecuteUpdateAsync(set => set.SetProperty(row => row.LastTest, after), cancellationToken) == 1;
        }
    }

    private async Task<MistakeReport> TestAsync(LabTestJob job, MistakeTestOptions options, CancellationToken cancellationToken)
    {
        try
        {
            return job.Publishes
                ? await checks.RunToPublishAsync(job.Lab, options, cancellationToken)
                : await checks.RunAsync(job.Lab, options, cancellationToken);
        }
        catch (Exception error) when (!cancellationToken.IsCancellationRequested)
        {
            log.LogError(error, "The test of lab {Lab} failed", job.Lab.Id);
            return crashed;
        }
    }
}
