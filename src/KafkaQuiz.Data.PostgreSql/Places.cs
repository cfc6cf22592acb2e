using Npgsql;

namespace KafkaQuiz.Data.PostgreSql;

/// <summary>Limits concurrent writes. A write takes one place or all of them, in the order of arrival.</summary>
/// <remarks>
/// Whoever frees a place assigns it to the next in line. If each waiter had to wake up before the next could be admitted, a busy thread
/// pool would leave places empty. The runtime's <c>ConcurrencyLimiter</c> does not admit those behind a waiter that gave up.
/// </remarks>
/// <param name="count">How many there are.</param>
/// <param name="longest">The maximum wait.</param>
internal sealed class Places(int count, TimeSpan longest)
{
    private readonly Lock _gate = new();
    private readonly LinkedList<Waiter> _waiting = [];
    private int _taken;

    /// <returns>One place, until it is disposed.</returns>
    public Task<IDisposable> OneAsync(CancellationToken cancellationToken) => TakeAsync(1, cancellationToken);

    /// <returns>All places, until they are disposed: nobody else has one.</returns>
    public Task<IDisposable> AllAsync(CancellationToken cancellationToken) => TakeAsync(count, cancellationToken);

    private async Task<IDisposable> TakeAsync(int wanted, CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        var waiter = new Waiter(this, wanted);
        lock (_gate)
        {
            _waiting.AddLast(waiter.Node);
            AdmitWaiters();
        }

        try
        {
            await waiter.Admitted.Task.WaitAsync(longest, cancellationToken);
            return waiter;
        }
        catch (Exception fault) when (fault is TimeoutException or OperationCanceledException)
        {
            waiter.Dispose();
            if (fault is TimeoutException) throw new NpgsqlException("Other writes take all connections.");
            throw;
        }
    }

    /// <summary>Frees the waiter's places, or takes it out of the queue if it has none yet.</summary>
    private void Leave(Waiter waiter)
    {
        lock (_gate)
        {
            if (waiter.Admitted.Task.IsCompleted) _taken -= waiter.Wanted;
            else _waiting.Remove(waiter.Node);
            AdmitWaiters();
        }
    }

    private void AdmitWaiters()
    {
        while (_waiting.First?.Value is { } next && _taken + next.Wanted <= count)
        {
            _waiting.RemoveFirst();
            _taken += next.Wanted;
            next.Admitted.SetResult();
        }
    }

    private sealed class Waiter : IDisposable
    {
        private readonly Places _places;

        public Waiter(Places places, int wanted)
        {
            _places = places;
            Wanted = wanted;
            Node = new(this);
        }

        public int Wanted { get; }

        public LinkedListNode<Waiter> Node { get; }

        public TaskCompletionSource Admitted { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public void Dispose() => _places.Leave(this);
    }
}
