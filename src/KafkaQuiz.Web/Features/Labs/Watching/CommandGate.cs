using KafkaQuiz.Content.Labs;
using KafkaQuiz.Labs.Verdicts;

namespace KafkaQuiz.Web.Features.Labs.Watching;

/// <summary>
/// Holds the next Kafka tool or broker action until the watch has graded what came before it. They take milliseconds, so pasted
/// commands would otherwise create and delete a topic, or do the work of two tasks, between two snapshots.
/// </summary>
internal sealed class CommandGate(TimeProvider time)
{
    /// <summary>A loop of commands must not keep the grader busy: after this many, only one waits per <see cref="RefillTime"/>.</summary>
    public const int MaxBurst = 60;

    private static readonly TimeSpan RefillTime = TimeSpan.FromSeconds(1);

    private readonly Lock _lock = new();
    private TaskCompletionSource _requested = NewSignal();
    private TaskCompletionSource _nextSnapshot = NewSignal();
    private TaskCompletionSource? _currentSnapshot;
    private Task? _activity;
    private DateTimeOffset _refilledAt;

    /// <summary>A slow or failing grader delays a command by no more than this, in real time.</summary>
    public TimeSpan MaxWait { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>Completes when a command waits for a snapshot that has not begun.</summary>
    public Task WhenRequested => Volatile.Read(ref _requested).Task;

    /// <summary>Whether an unfinished task can be missed between two snapshots, or others count from the moment at which it is done.</summary>
    public static bool IsNeeded(Lab lab, LabVerdict verdict) => lab.Incident is null && lab.Tasks
        .Where(task => verdict.Tasks.Any(graded => graded.Id == task.Id && graded.State != TaskState.Done))
        .Any(task => task.Mode != TaskMode.Level || IsCountedFrom(task, lab));

    public async Task WaitAsync(CancellationToken cancellationToken)
    {
        Task snapshot;
        lock (_lock)
        {
            if (_activity is not { IsCompleted: true } || !TryTakeTurn()) return;
            _requested.TrySetResult();
            snapshot = _nextSnapshot.Task;
        }

        await snapshot.WaitAsync(MaxWait, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        cancellationToken.ThrowIfCancellationRequested();
    }

    public void BeginSnapshot()
    {
        lock (_lock)
        {
            // The previous snapshot may have failed.
            _currentSnapshot?.TrySetResult();
            (_currentSnapshot, _nextSnapshot, _requested) = (_nextSnapshot, NewSignal(), NewSignal());
        }
    }

    /// <param name="activity">Completes when the cluster has been active since the snapshot began. Null lets all commands pass.</param>
    public void EndSnapshot(Task? activity)
    {
        lock (_lock)
        {
            _activity = activity;
            _currentSnapshot?.TrySetResult();
            if (activity is not null) return;
            _nextSnapshot.TrySetResult();
            _nextSnapshot = NewSignal();
        }
    }

    private static bool IsCountedFrom(LabTask task, Lab lab) =>
        lab.Tasks.SelectMany(other => other.Check.Everything()).Any(check => check.Marks.Contains(task.Id));

    private static TaskCompletionSource NewSignal() => new(TaskCreationOptions.RunContinuationsAsynchronously);

    private bool TryTakeTurn()
    {
        var now = time.GetUtcNow();
        var refilledAt = (_refilledAt > now ? _refilledAt : now) + RefillTime;
        if (refilledAt - now > MaxBurst * RefillTime) return false;
        _refilledAt = refilledAt;
        return true;
    }
}
