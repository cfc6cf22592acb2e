using Microsoft.Extensions.Hosting;

namespace KafkaQuiz.Web.Tests.Hosting;

/// <summary>
/// A test's host is stopped twice at once: by its factory, and by <c>Program</c>, which that wakes. Each then disposes the services, so
/// the faster one waits here until the other no longer uses them.
/// </summary>
internal sealed class JoinedStops : IHostedLifecycleService
{
    private readonly TaskCompletionSource _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private int _running;

    public Task StoppingAsync(CancellationToken cancellationToken)
    {
        Interlocked.Increment(ref _running);
        return Task.CompletedTask;
    }

    public Task StoppedAsync(CancellationToken cancellationToken)
    {
        if (Interlocked.Decrement(ref _running) == 0) _ended.TrySetResult();
        return _ended.Task;
    }

    public Task StartingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StartedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
}
