using System.Collections.Concurrent;
using KafkaQuiz.Bench;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Labs.Egress;
using KafkaQuiz.Practice;
using KafkaQuiz.Web.Host;

namespace KafkaQuiz.Web.Features.Labs.Practice;

/// <summary>
/// The workbenches of this node: one a session, made when the learner asks for it, ended with the session. One that is not used goes to sleep where it is kept, as all do when
/// the server stops, and wakes when it is asked for: nothing is lost but connections and commands that ran. Those in use are saved every minute, so that a crash
/// costs no more than that.
/// </summary>
internal sealed class PracticeBenches : IHostedService, IAsyncDisposable
{
    /// <summary>Most of one learner that are awake; the one that was left alone longest goes to sleep.</summary>
    public const int MostOfALearner = 2;

    /// <summary>How long one is left in peace, however many want its place.</summary>
    private static readonly TimeSpan InUse = TimeSpan.FromMinutes(5);

    private static readonly TimeSpan BetweenSaves = TimeSpan.FromMinutes(1);

    private readonly ConcurrentDictionary<Guid, PracticeBench> _benches = new();
    private readonly SemaphoreSlim _gate = new(1, 1);
    private readonly Settings _settings;
    private readonly PracticeMemory _memory;
    private readonly IKeptBenches _kept;
    private readonly EgressPolicy _everyones;
    private readonly TimeProvider _time;
    private readonly ILogger<PracticeBenches> _log;
    private readonly ITimer _timer;
    private Task _tending = Task.CompletedTask;
    private bool _over;

    public PracticeBenches(Settings settings, IKeptBenches kept, EgressPolicy everyones, TimeProvider time, ILogger<PracticeBenches> log)
    {
        (_settings, _kept, _everyones, _time, _log) = (settings, kept, everyones, time, log);
        _memory = new PracticeMemory(settings.PracticeMemory);
        // No named cluster leads to a practice cluster: those of other learners are on this machine too.
        everyones.DeniesPort = port => _benches.Values.Any(bench => bench.Bench.Machine.HasPort(port));
        _timer = time.CreateTimer(_ => Tend(), null, BetweenSaves, BetweenSaves);
    }

    public bool IsAwake(Guid session) => _benches.ContainsKey(session);

    /// <summary>The session's bench if it is awake here. This neither wakes it nor counts as use.</summary>
    public PracticeBench? FindAwake(Guid session) => _benches.GetValueOrDefault(session);

    /// <summary>Those that are awake here now.</summary>
    public List<PracticeBench> Awake => [.. _benches.Values];

    /// <summary>Whether the session has a bench, awake or asleep.</summary>
    public async ValueTask<bool> HasAsync(Guid session, CancellationToken cancellationToken) => IsAwake(session) || await _kept.HasAsync(session, cancellationToken);

    /// <summary>Whether another node has the session's bench.</summary>
    public async ValueTask<bool> IsElsewhereAsync(Guid session, CancellationToken cancellationToken) =>
        !IsAwake(session) && await _kept.IsElsewhereAsync(session, cancellationToken);

    /// <summary>
    /// The session's bench, woken if it sleeps; null where it has none or there is no room. Whoever asks for a learner has checked that the session is theirs.
    /// </summary>
    /// <param name="session">Which.</param>
    /// <param name="makesRoom">Whether another may go to sleep for it: for what the learner does, not for a page that is only open.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    /// <exception cref="BenchElsewhereException">Another node has it.</exception>
    public async Task<PracticeBench?> FindAsync(Guid session, bool makesRoom, CancellationToken cancellationToken)
    {
        if (Touch(session) is { } awake) return awake;
        if (!await _kept.HasAsync(session, cancellationToken)) return null;
        await _gate.WaitAsync(cancellationToken);
        try
        {
            return Touch(session) ?? (_over ? null : await WakeAsync(session, makesRoom, cancellationToken));
        }
        finally
        {
            _gate.Release();
        }
    }

    /// <summary>Makes the session's bench, or gives the one that there is; null where this node has no room.</summary>
    public Task<PracticeBench?> StartAsync(Guid session, Guid learner, Lab lab, bool english, CancellationToken cancellationToken)
    {
        var record = new BenchRecord(learner, lab.Servers, english) { CatchUpTime = lab.Definition.Cluster.CatchUpTime };
        return StartAsync(session, record, WorkbenchOptions.For(lab), cancellationToken);
    }

    /// <summary>The same for any kind of workbench.</summary>
    public async Task<PracticeBench?> StartAsync(
        Guid session, BenchRecord record, WorkbenchOptions options, CancellationToken cancellationToken)
    {
        await _gate.WaitAsync(cancellationToken);
        try
        {
            if ((Touch(session) ?? await WakeAsync(session, makesRoom: true, cancellationToken)) is { } present) return present;
            if (_over || !await HasRoomAsync(record.Learner, makesRoom: true)) return null;
            await _kept.BeginAsync(session, record, cancellationToken);
            var workbench = await Workbench.StartAsync(options with { Language = record.Language, Shared = _memory }, cancellationToken);
            return Put(session, record, workbench);
        }
        finally
        {
            _gate.Release();
        }
    }

    /// <summary>Ends the session's bench, with all that was on it.</summary>
    public Task EndAsync(Guid session) => InGateAsync(async () =>
    {
        if (_benches.TryRemove(session, out var bench)) await bench.DisposeAsync();
        await _kept.DeleteAsync(session);
    });

    /// <summary>Replaces a bench's machine with a saved one. Its terminals go on, without the commands that run in them.</summary>
    /// <returns>False if the saved machine cannot be read, or the bench has ended meanwhile.</returns>
    public async Task<bool> RestoreAsync(PracticeBench bench, string machineFile)
    {
        var isRestored = false;
        await GuardAsync(bench, async () =>
        {
            try
            {
                var restored = await bench.Bench.WithMachineAsync(machineFile, OptionsOf(bench.Record), CancellationToken.None);
                var next = Put(bench.Session, bench.Record, restored);
                next.Asked = bench.Asked;
                isRestored = true;
                await bench.DisposeAsync();
                await SaveAsync(next);
            }
            catch (IOException fault)
            {
                _log.LogWarning("The checkpoint of lab session {Session} cannot be read: {Fault}", bench.Session, fault.Message);
            }
        });
        return isRestored;
    }

    /// <summary>Where another node may have to go on with it, saves a bench now: what a learner was just given does not end with this node.</summary>
    public Task SecureAsync(PracticeBench bench) => _kept.IsShared ? GuardAsync(bench, () => SaveAsync(bench)) : Task.CompletedTask;

    /// <summary>Another node asks for it: it goes to sleep, and that node wakes it.</summary>
    public Task HandOverAsync(PracticeBench bench) => GuardAsync(bench, () => SleepAsync(bench));

    /// <summary>Another node has taken it over, because this one was not heard of: the copy that is here ends.</summary>
    public Task LoseAsync(PracticeBench bench) => GuardAsync(bench, () => DropAsync(bench));

    /// <summary>Saves what changed, puts to sleep what is not used or takes too much of the memory: every minute, and now.</summary>
    public async Task TendAsync()
    {
        await _tending;
        await (_tending = TendOnceAsync());
    }

    private async Task TendOnceAsync()
    {
        foreach (var bench in _benches.Values) await GuardAsync(bench, () => bench.UsedAt < _time.GetUtcNow() - _settings.PracticeIdle ? SleepAsync(bench) : SaveAsync(bench));
        foreach (var bench in LongestUnused())
        {
            if (_memory.Used < _memory.Limit / 10 * 8) break;
            await GuardAsync(bench, () => SleepAsync(bench));
        }
        if (_kept.IsShared) await InGateAsync(() => _kept.SendAsync(IsAwake));
    }

    public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>The server stops, after its last request: all go to sleep.</summary>
    public async Task StopAsync(CancellationToken cancellationToken)
    {
        await _timer.DisposeAsync();
        await _tending.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await _gate.WaitAsync(CancellationToken.None);
        try
        {
            _over = true;
            // Those of a learner share a folder: one after another.
            await Parallel.ForEachAsync(_benches.Values.GroupBy(bench => bench.Learner), new ParallelOptions { MaxDegreeOfParallelism = 4, CancellationToken = CancellationToken.None }, async (own, _) =>
            {
                foreach (var bench in own) await SleepAsync(bench);
            });
        }
        finally
        {
            _gate.Release();
        }
    }

    public async ValueTask DisposeAsync()
    {
        await StopAsync(CancellationToken.None);
        // What could not be saved is lost; it was logged.
        foreach (var bench in _benches.Values) await bench.DisposeAsync();
        _benches.Clear();
        _everyones.DeniesPort = null;
    }

    /// <summary>What the learner is still to find out of a session's cluster has changed.</summary>
    public void Ask(Guid session, IReadOnlySet<string> facts)
    {
        if (_benches.TryGetValue(session, out var bench)) bench.Asked = facts;
    }

    /// <summary>The session's bench if it is awake here. This counts as use.</summary>
    public PracticeBench? Touch(Guid session)
    {
        if (!_benches.TryGetValue(session, out var bench)) return null;
        bench.UsedAt = _time.GetUtcNow();
        return bench;
    }

    private WorkbenchOptions OptionsOf(BenchRecord record) =>
        new() { Language = record.Language, Shared = _memory, CatchUpTime = record.CatchUpTime };

    private PracticeBench Put(Guid session, BenchRecord record, Workbench workbench)
    {
        foreach (var terminal in workbench.Terminals) terminal.Session.HasEditor = true;
        return _benches[session] =
            new PracticeBench(session, record, workbench, _everyones.Only(workbench.Machine.HasPort)) { UsedAt = _time.GetUtcNow() };
    }

    private void Tend()
    {
        if (_tending.IsCompleted) _tending = TendOnceAsync();
    }

    private async Task InGateAsync(Func<Task> work)
    {
        await _gate.WaitAsync();
        try
        {
            await work();
        }
        finally
        {
            _gate.Release();
        }
    }

    /// <summary>In the gate: one that was ended meanwhile is left alone.</summary>
    private Task GuardAsync(PracticeBench bench, Func<Task> work) =>
        InGateAsync(() => _benches.TryGetValue(bench.Session, out var present) && ReferenceEquals(present, bench) ? work() : Task.CompletedTask);

    private async Task<PracticeBench?> WakeAsync(Guid session, bool makesRoom, CancellationToken cancellationToken)
    {
        try
        {
            if (await _kept.FindAsync(session, cancellationToken) is not { Record: var record } kept || !await HasRoomAsync(record.Learner, makesRoom)) return null;
            // From here on it is this node's: it wakes although whoever asked may have left.
            if (await _kept.OpenAsync(kept, CancellationToken.None) is not { } path) return null;
            var bench = Put(session, record, await Workbench.WakeAsync(path, OptionsOf(record), CancellationToken.None));
            bench.RestoredFrom = kept.RestoredFrom;
            return bench;
        }
        catch (IOException fault)
        {
            _log.LogError(fault, "The practice cluster of lab session {Session} cannot be woken; its files are set aside", session);
            await _kept.SetAsideAsync(session);
            return null;
        }
    }

    private async Task<bool> HasRoomAsync(Guid learner, bool makesRoom)
    {
        var own = _benches.Values.Where(bench => bench.Learner == learner).OrderByDescending(bench => bench.UsedAt).Skip(MostOfALearner - 1).ToList();
        if (!makesRoom) return own.Count == 0 && !IsFull;
        foreach (var bench in own) await SleepAsync(bench);
        foreach (var bench in LongestUnused())
        {
            if (!IsFull) break;
            await SleepAsync(bench);
        }
        return !IsFull;
    }

    private bool IsFull => _benches.Count >= _settings.PracticeClusters || _memory.Used >= _memory.Limit / 10 * 9;

    private List<PracticeBench> LongestUnused() => [.. _benches.Values.Where(bench => bench.UsedAt < _time.GetUtcNow() - InUse).OrderBy(bench => bench.UsedAt)];

    private async Task SaveAsync(PracticeBench bench)
    {
        var seen = await bench.StateAsync();
        if (seen == bench.Saved) return;
        var kept = await TryAsync(bench, path => bench.Bench.SaveAsync(path), sleeps: false);
        if (kept == true) bench.Saved = seen;
        else if (kept == false) await DropAsync(bench);
    }

    /// <summary>One that cannot be saved goes on.</summary>
    private async Task SleepAsync(PracticeBench bench)
    {
        _benches.TryRemove(bench.Session, out _);
        if (await TryAsync(bench, path => bench.Bench.SleepAsync(path), sleeps: true) is null) _benches[bench.Session] = bench;
        else await bench.DisposeAsync();
    }

    private async Task DropAsync(PracticeBench bench)
    {
        _log.LogWarning("Another node has taken over the practice cluster of lab session {Session}; the copy here ends", bench.Session);
        _benches.TryRemove(bench.Session, out _);
        _kept.Forget(bench.Session);
        await bench.DisposeAsync();
    }

    /// <returns>False where another node has it by now; null when it could not be written.</returns>
    private async Task<bool?> TryAsync(PracticeBench bench, Func<string, Task> write, bool sleeps)
    {
        try
        {
            return await _kept.KeepAsync(bench.Session, bench.Record, write, sleeps);
        }
        catch (Exception fault) when (fault is not OutOfMemoryException)
        {
            // Whatever it was, those after it are saved, too.
            _log.LogError(fault, "The practice cluster of lab session {Session} was not saved", bench.Session);
            return null;
        }
    }
}
