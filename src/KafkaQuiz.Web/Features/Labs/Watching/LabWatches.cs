using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using System.Threading.Channels;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Web.Features.Labs.Practice;

namespace KafkaQuiz.Web.Features.Labs.Watching;

/// <summary>
/// Open lab pages of this node: one watch a session, however many windows show it. A page in view reads its verdicts; one that nobody looks at only keeps the watch
/// going, so that what happens meanwhile is seen.
/// </summary>
internal sealed class LabWatches(
    IServiceScopeFactory scopes, PracticeBenches benches, LabQueues queues, TimeProvider time, IHostApplicationLifetime lifetime,
    ILogger<LabWatches> log) : IHostedService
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

    /// <inheritdoc cref="MostWatches"/>
    public int MaxPolled { get; set; } = MostWatches;

    /// <summary>Whether the session's watch waits for a change, and polls nothing.</summary>
    public bool IsIdle(Guid session) => _watches.TryGetValue(session, out var watch) && watch.IsIdle;

    /// <summary>Whether this node looks at the session's cluster.</summary>
    public bool IsWatched(Guid session) => _watches.TryGetValue(session, out var watch) && !watch.HasEnded;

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
    public void Keep(Guid session)
    {
        lock (_joining) WatchOf(session, reads: false)?.Keep();
    }

    /// <summary>A request may have changed the session's row, so its watch reads it now rather than when it renews its duty.</summary>
    public void Notify(Guid session) => _watches.GetValueOrDefault(session)?.Notify();

    public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>The watches end with the server. They give up their duties, so that another node can take over at once.</summary>
    public async Task StopAsync(CancellationToken cancellationToken) =>
        await Task.WhenAll(_watches.Values.Select(watch => watch.Completion))
            .WaitAsync(MaxStopWait, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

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

    private LabWatch? Join(Guid session, Channel<LabVerdict> channel)
    {
        lock (_joining)
        {
            // One that ends in this moment takes no reader: the next begins anew.
            while (WatchOf(session, reads: true) is { } watch)
            {
                if (watch.TryAdd(channel)) return watch;
            }
            return null;
        }
    }

    /// <summary>The session's watch, begun where there is none; null where this node has no room. Who reads goes before who only keeps.</summary>
    private LabWatch? WatchOf(Guid session, bool reads)
    {
        if (_watches.TryGetValue(session, out var present) && !present.HasEnded) return present;
        foreach (var ended in _watches.Where(pair => pair.Value.HasEnded)) _watches.TryRemove(ended);
        var polled = _watches.Where(pair => !benches.IsAwake(pair.Key));
        if (!benches.IsAwake(session) && polled.Count() >= MaxPolled)
        {
            if (!reads || polled.FirstOrDefault(pair => pair.Value.IsUnread) is not { Value: { } spare } unread) return null;
            spare.End();
            _watches.TryRemove(unread);
        }
        return _watches[session] = new LabWatch(session, _node, scopes, queues.Gradings, time, log, lifetime.ApplicationStopping);
    }
}
