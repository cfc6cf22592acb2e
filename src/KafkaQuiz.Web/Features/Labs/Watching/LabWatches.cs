using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using System.Threading.Channels;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Web.Features.Labs.Practice;

namespace KafkaQuiz.Web.Features.Labs.Watching;

/// <summary>
/// The watches of this node: one for each session whose practice cluster runs here or whose page is open, however many windows show it.
/// </summary>
internal sealed class LabWatches(
    WatchServices services, PracticeBenches benches, LabQueues queues, TimeProvider time, IHostApplicationLifetime lifetime,
    ILogger<LabWatches> log) : IHostedService, IBenchGrader, IDisposable
{
    /// <summary>
    /// Most sessions that one node watches by polling; a further page is graded by its button only, until there is room. Sessions whose
    /// practice cluster runs here do not count: the number of those clusters is their limit.
    /// </summary>
    public const int MostWatches = 400;

    private static readonly TimeSpan BetweenTries = TimeSpan.FromSeconds(5);

    private static readonly TimeSpan MaxStopWait = TimeSpan.FromSeconds(5);

    /// <summary>Name of this node, as the duty to look is held under it.</summary>
    private readonly string _node = $"{Environment.MachineName}-{Guid.NewGuid():N}"[..Math.Min(60, Environment.MachineName.Length + 33)];

    private readonly ConcurrentDictionary<Guid, LabWatch> _watches = new();
    private readonly Lock _joining = new();
    private bool _isStopped;

    /// <inheritdoc cref="MostWatches"/>
    public int MaxPolled { get; set; } = MostWatches;

    public WaitingWork Waiting { get; } = new();

    public WaitingRepairs Repairs { get; } = new();

    /// <summary>Completes when the present watches have ended.</summary>
    public Task WhenAllEnded => Task.WhenAll(_watches.Values.Select(watch => watch.Completion));

    /// <summary>Whether the session's watch waits for a change, and polls nothing.</summary>
    public bool IsIdle(Guid session) => _watches.TryGetValue(session, out var watch) && watch.IsIdle;

    /// <summary>Whether this node watches the session for an open page.</summary>
    public bool IsWatched(Guid session) => _watches.TryGetValue(session, out var watch) && watch.HasPage;

    /// <summary>Verdicts as they change, the present one first; ends when the session ends, the server stops or the reader goes.</summary>
    public async IAsyncEnumerable<LabVerdict> WatchAsync(Guid session, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        using var end = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, lifetime.ApplicationStopping);
        // Only the newest verdict matters to a reader that fell behind.
        var channel = Channel.CreateBounded<LabVerdict>(new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropOldest });
        LabWatch? watch;
        while ((watch = Join(session, channel)) is null)
        {
            await Task.Delay(BetweenTries, time, end.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (end.IsCancellationRequested) yield break;
        }
        try
        {
            while (await ReadAsync(channel, end.Token) is { } verdict) yield return verdict;
        }
        finally
        {
            watch.Remove(channel);
        }
    }

    /// <summary>A page of the session is open, though nobody looks at it: its cluster is looked at for <see cref="LabWatch.Outlasts"/> more.</summary>
    public void Keep(Guid session) => Join(session, reader: null);

    public void Follow(PracticeBench bench) => Attach(bench.Session, watch => watch.TryFollow(bench), mayDisplace: false);

    /// <inheritdoc cref="LabWatch.CatchUpAsync"/>
    public Task CatchUpAsync(Guid session, CancellationToken cancellationToken) =>
        FindOfRunningCluster(session)?.CatchUpAsync(cancellationToken) ?? Task.CompletedTask;

    /// <inheritdoc cref="LabWatch.CatchUpIfOverdueAsync"/>
    public Task CatchUpIfOverdueAsync(Guid session, CancellationToken cancellationToken) =>
        FindOfRunningCluster(session)?.CatchUpIfOverdueAsync(cancellationToken) ?? Task.CompletedTask;

    public async Task FinishAsync(Guid session)
    {
        await CatchUpAsync(session, CancellationToken.None);
        if (Repairs.MakeDue(session)) await CatchUpAsync(session, CancellationToken.None);
        if (Waiting.FindSnapshot(session) is null) return;
        await EndWaitsAsync(session).WaitAsync(MaxStopWait).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    public void Release(Guid session)
    {
        // The watch of an open page takes its turns anyway. Hurried, it would resume a cluster that has just made room.
        if (_watches.GetValueOrDefault(session) is { HasPage: false } watch) watch.Wake();
    }

    /// <summary>A request may have changed the session's row, so its watch reads it now rather than when it renews its duty.</summary>
    public void Notify(Guid session) => _watches.GetValueOrDefault(session)?.Notify();

    public Task StartAsync(CancellationToken cancellationToken)
    {
        benches.Grader = this;
        return Task.CompletedTask;
    }

    /// <summary>
    /// Runs after the last request and before the practice clusters are suspended, whose last changes it grades. The watches then give up
    /// their duties, so that another node can take over at once.
    /// </summary>
    public async Task StopAsync(CancellationToken cancellationToken)
    {
        await Task.WhenAll(_watches.Keys.Union(Waiting.Sessions).Select(FinishAsync));
        EndAll();
        await WhenAllEnded.WaitAsync(MaxStopWait, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    public void Dispose() => EndAll();

    private async Task EndWaitsAsync(Guid session)
    {
        try
        {
            await services.Turn.RunAsync(turn => turn.Grading.EndWaitsAsync(session, CancellationToken.None));
        }
        catch (Exception fault) when (fault is not OutOfMemoryException)
        {
            log.LogError(fault, "The waiting work of lab session {Session} was not graded", session);
        }
    }

    private LabWatch? FindOfRunningCluster(Guid session) => benches.IsAwake(session) ? _watches.GetValueOrDefault(session) : null;

    private static async Task<LabVerdict?> ReadAsync(Channel<LabVerdict> channel, CancellationToken cancellationToken)
    {
        try
        {
            return await channel.Reader.WaitToReadAsync(cancellationToken) && channel.Reader.TryRead(out var verdict) ? verdict : null;
        }
        catch (OperationCanceledException)
        {
            return null;
        }
    }

    /// <returns>The session's watch, which now has the page; null if this node has no room.</returns>
    private LabWatch? Join(Guid session, Channel<LabVerdict>? reader) =>
        Attach(session, watch => watch.TryAddPage(reader), mayDisplace: reader is not null);

    /// <summary>Gives a page or a cluster to the session's watch, or to a new one if there is none or it ends at this moment.</summary>
    private LabWatch? Attach(Guid session, Func<LabWatch, bool> tryAttach, bool mayDisplace)
    {
        lock (_joining)
        {
            if (_watches.TryGetValue(session, out var present) && tryAttach(present)) return present;
            if (_isStopped || (!benches.IsAwake(session) && !MakeRoomToPoll(mayDisplace))) return null;

            var watch = new LabWatch(session, _node, services, benches, queues.Gradings, time, log);
            tryAttach(watch);
            watch.Start();
            _watches[session] = watch;
            _ = watch.Completion.ContinueWith(_ => _watches.TryRemove(KeyValuePair.Create(session, watch)), TaskScheduler.Default);
            return watch;
        }
    }

    /// <summary>A page that reads its verdicts takes the place of a hidden one.</summary>
    private bool MakeRoomToPoll(bool mayDisplace)
    {
        var polled = _watches.Where(pair => !pair.Value.HasEnded && !benches.IsAwake(pair.Key)).ToList();
        if (polled.Count < MaxPolled) return true;
        if (!mayDisplace || polled.Find(pair => pair.Value.IsUnread) is not { Value: { } spare } unread) return false;
        spare.End();
        _watches.TryRemove(unread);
        return true;
    }

    private void EndAll()
    {
        lock (_joining) _isStopped = true;
        foreach (var watch in _watches.Values) watch.End();
    }
}
