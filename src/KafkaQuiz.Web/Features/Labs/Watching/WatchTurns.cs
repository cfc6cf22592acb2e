namespace KafkaQuiz.Web.Features.Labs.Watching;

/// <summary>Why a watch takes its next turn, since when work has been waiting for it, and who waits for its end. Thread-safe.</summary>
internal sealed class WatchTurns(TimeProvider time)
{
    private readonly Lock _lock = new();
    private TaskCompletionSource _changed = NewSignal();
    private TaskCompletionSource _hurried = NewSignal();
    private TaskCompletionSource _nextTurn = NewSignal();
    private TaskCompletionSource? _currentTurn;

    /// <summary>The first change that the next turn will grade.</summary>
    private DateTimeOffset? _changedAt;

    /// <summary>The first change that the current turn grades.</summary>
    private DateTimeOffset? _gradingFrom;

    private bool _isClosed;

    /// <summary>Completes when something has changed since the current turn began.</summary>
    public Task WhenChanged => Volatile.Read(ref _changed).Task;

    /// <summary>Completes when somebody waits for a turn that has not begun.</summary>
    public Task WhenHurried => Volatile.Read(ref _hurried).Task;

    /// <summary>The time of the oldest change that is not graded yet; null if there is none.</summary>
    public DateTimeOffset? UngradedSince
    {
        get
        {
            lock (_lock) return _gradingFrom ?? _changedAt;
        }
    }

    /// <summary>The cluster was active, or a request may have changed the session.</summary>
    public void NoteChange()
    {
        lock (_lock)
        {
            _changedAt ??= time.GetUtcNow();
            _changed.TrySetResult();
        }
    }

    /// <summary>Asks for a turn without the usual pause.</summary>
    /// <returns>Completes when a turn that began after this call has ended.</returns>
    public Task Hurry()
    {
        lock (_lock)
        {
            _hurried.TrySetResult();
            return _isClosed ? Task.CompletedTask : _nextTurn.Task;
        }
    }

    /// <returns>The time of the oldest change that this turn grades; null if nothing has changed.</returns>
    public DateTimeOffset? Begin()
    {
        lock (_lock)
        {
            (_gradingFrom, _changedAt) = (_gradingFrom ?? _changedAt, null);
            (_currentTurn, _nextTurn) = (_nextTurn, NewSignal());
            (_changed, _hurried) = (NewSignal(), NewSignal());
            return _gradingFrom;
        }
    }

    /// <param name="willRepeat">The turn could not store its verdict, so the next one grades the same changes.</param>
    public void End(bool willRepeat)
    {
        lock (_lock)
        {
            if (!willRepeat) _gradingFrom = null;
            _currentTurn?.TrySetResult();
        }
    }

    /// <summary>There will be no more turns.</summary>
    public void Close()
    {
        lock (_lock)
        {
            _isClosed = true;
            _currentTurn?.TrySetResult();
            _nextTurn.TrySetResult();
        }
    }

    private static TaskCompletionSource NewSignal() => new(TaskCreationOptions.RunContinuationsAsynchronously);
}
