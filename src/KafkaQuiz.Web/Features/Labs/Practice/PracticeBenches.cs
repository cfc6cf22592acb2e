using System.Collections.Concurrent;
using System.Net.Sockets;
using KafkaQuiz.Console.Terminal;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Labs.Egress;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Practice.Network;
using KafkaQuiz.Practice.Sleep;
using KafkaQuiz.Workbench;
using KafkaQuiz.Workbench.Saving;

namespace KafkaQuiz.Web.Features.Labs.Practice;

/// <summary>
/// The workbenches of this node, one for each session. An unused one is suspended, as all are when the server stops, and wakes when it
/// is asked for. Running ones are saved before anything is shown as done or saved, and every minute.
/// </summary>
/// <remarks>Each session has its own lock. Nobody waits for another session without a timeout, so a stuck lab stops only itself.</remarks>
internal sealed class PracticeBenches : IHostedService, IAsyncDisposable
{
    /// <summary>Of a server that stopped without having saved every practice cluster.</summary>
    public const int UnsavedExitCode = 5;

    /// <summary>Most of one learner that are awake; see <see cref="InOrderOfSuspension"/>.</summary>
    public const int MostOfALearner = 2;

    /// <summary>How long one is left in peace, however many want its place.</summary>
    private static readonly TimeSpan InUse = TimeSpan.FromMinutes(5);

    private static readonly TimeSpan BetweenSaves = TimeSpan.FromMinutes(1);

    /// <summary>How long others wait for a bench to be saved or suspended.</summary>
    private static readonly TimeSpan SaveTimeout = TimeSpan.FromSeconds(15);

    /// <summary>How long a request waits for a bench that is ended or handed over.</summary>
    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(5);

    private static readonly TimeSpan StuckAfter = TimeSpan.FromMinutes(1);

    private static readonly ParallelOptions InParallel = new() { MaxDegreeOfParallelism = 8 };

    private readonly ConcurrentDictionary<Guid, PracticeBench> _benches = new();

    /// <summary>Benches that are being suspended or ended. Their ports may still be open.</summary>
    private readonly ConcurrentDictionary<PracticeBench, bool> _closing = new();

    /// <summary>Sessions whose save could not be read at the last try. It stays as it is, because the cause may pass.</summary>
    private readonly ConcurrentDictionary<Guid, bool> _damaged = new();

    private readonly SessionLocks _locks;
    private readonly BenchCapacity _capacity;
    private readonly Settings _settings;
    private readonly IKeptBenches _kept;
    private readonly LearnerBudgets _budgets;
    private readonly OutageCounter _outages;
    private readonly EgressPolicy _everyones;
    private readonly SaveEncryption? _encryption;
    private readonly TimeProvider _time;
    private readonly ILogger<PracticeBenches> _log;
    private readonly ITimer _timer;
    private readonly Lazy<Task> _stopping;
    private Task _tending = Task.CompletedTask;
    private volatile bool _over;

    public PracticeBenches(
        Settings settings, IKeptBenches kept, LearnerBudgets budgets, OpenFileReserve files, OutageCounter outages, EgressPolicy everyones,
        TimeProvider time, ILogger<PracticeBenches> log, SaveEncryption? encryption = null)
    {
        (_settings, _kept, _budgets, _everyones, _time, _log) = (settings, kept, budgets, everyones, time, log);
        _outages = outages;
        _encryption = encryption;
        _locks = new SessionLocks(time);
        _capacity = new BenchCapacity(settings, files);
        _stopping = new Lazy<Task>(SuspendAllAsync);
        // No named cluster leads to a practice cluster: those of other learners are on this machine too.
        everyones.DeniesPort = port => _benches.Values.Concat(_closing.Keys).Any(bench => bench.Bench.Machine.HasPort(port));
        _timer = time.CreateTimer(_ => Tend(), null, BetweenSaves, BetweenSaves);
    }

    /// <summary>Set when the server starts. It needs the benches itself, so it cannot be injected.</summary>
    public IBenchGrader? Grader { get; set; }

    /// <summary>Whether the server has stopped without having saved every bench.</summary>
    public bool HasLostWork { get; private set; }

    /// <summary>The limit that the records of all practice clusters on this node share.</summary>
    public KafkaQuiz.Practice.PracticeMemory RecordMemory => _capacity.Memory;

    public PracticeStatus GetStatus() => new(
        _benches.Count,
        _settings.PracticeClusters,
        _capacity.Memory.Used,
        _capacity.Memory.Limit,
        Stuck: _budgets.StuckCommands + _locks.CountHeldLongerThan(StuckAfter),
        Unsaved: _benches.Count(entry => entry.Value.HasFailedSave),
        _capacity.IsFull,
        _capacity.IsMemoryFull);

    public bool IsAwake(Guid session) => _benches.ContainsKey(session);

    /// <summary>Whether the last try to wake the session's bench failed because its save cannot be read.</summary>
    public bool IsDamaged(Guid session) => _damaged.ContainsKey(session);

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
    /// The session's bench, woken if it sleeps; null where it has none, it is damaged or there is no room.
    /// Whoever asks for a learner has checked that the session is theirs.
    /// </summary>
    /// <param name="session">Which.</param>
    /// <param name="makesRoom">Whether another may go to sleep for it: for what the learner does, not for a page that is only open.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    /// <exception cref="BenchElsewhereException">Another node has it.</exception>
    public async Task<PracticeBench?> FindAsync(Guid session, bool makesRoom, CancellationToken cancellationToken)
    {
        if (Touch(session) is { } awake) return awake;
        if (!await _kept.HasAsync(session, cancellationToken))
        {
            _damaged.TryRemove(session, out _);
            return null;
        }

        // An open page asks again and again.
        if (!makesRoom && IsDamaged(session)) return null;
        using var held = await _locks.AcquireAsync(session, cancellationToken);
        if (Touch(session) is { } woken) return woken;
        return await FindKeptAsync(session, cancellationToken) is { } kept ? await WakeAsync(kept, makesRoom) : null;
    }

    /// <summary>Makes the session's bench, or gives the one that there is; null where this node has no room.</summary>
    public Task<PracticeBench?> StartAsync(Guid session, Guid learner, Lab lab, bool english, CancellationToken cancellationToken) =>
        StartAsync(session, BenchRecord.For(learner, lab, english), LabEnvironmentOptions.For(lab), cancellationToken);

    /// <summary>The same for any kind of workbench.</summary>
    public async Task<PracticeBench?> StartAsync(
        Guid session, BenchRecord record, LabEnvironmentOptions options, CancellationToken cancellationToken)
    {
        using var held = await _locks.AcquireAsync(session, cancellationToken);
        if (Touch(session) is { } present) return present;
        if (await FindKeptAsync(session, cancellationToken) is { } kept && await WakeAsync(kept, makesRoom: true) is { } woken) return woken;

        // A saved cluster that cannot wake right now must not be replaced by an empty one.
        if (await _kept.IsElsewhereAsync(session, cancellationToken)) throw new BenchElsewhereException();
        if (await _kept.HasAsync(session, cancellationToken)) return null;
        return await OpenInSlotAsync(session, record.Learner, makesRoom: true, async () =>
        {
            await _kept.BeginAsync(session, record, cancellationToken);
            return Put(session, record, await LabEnvironment.StartAsync(WithLimits(options, record), cancellationToken));
        });
    }

    /// <summary>Ends the session's bench, with all that was on it.</summary>
    public async Task EndAsync(Guid session)
    {
        var closing = Task.CompletedTask;
        using (await _locks.AcquireAsync(session, CancellationToken.None))
        {
            if (FindAwake(session) is { } bench) closing = RemoveAsync(bench);
            await _kept.DeleteAsync(session);
            _damaged.TryRemove(session, out _);
        }

        await WaitAsync(session, closing, RequestTimeout);
    }

    /// <summary>Replaces a bench's machine with a saved one. Its terminals go on, without the commands that run in them.</summary>
    /// <param name="bench">Goes on as it was unless it is replaced.</param>
    /// <param name="machineFile">The saved machine.</param>
    /// <param name="commit">Stores what must change with it. If that throws, nothing is replaced.</param>
    public async Task<ReplacementResult> RestoreAsync(PracticeBench bench, string machineFile, Func<Task> commit)
    {
        using var held = await _locks.AcquireAsync(bench.Session, CancellationToken.None);
        if (FindAwake(bench.Session) != bench) return ReplacementResult.Refused;
        try
        {
            var options = OptionsOf(bench.Record);
            return await ReplaceAsync(bench.Session, bench.Record, () => bench.Bench.WithMachineAsync(machineFile, options), commit);
        }
        finally
        {
            if (FindAwake(bench.Session) is { } next && next != bench)
            {
                next.Asked = bench.Asked;
                _ = CloseAsync(bench);
            }
            else
            {
                // The saved files may hold the other machine by now.
                await SaveAsync(bench);
            }
        }
    }

    /// <summary>Replaces a damaged save with a running bench.</summary>
    /// <param name="session">Whose save it is.</param>
    /// <param name="record">Used if the saved one is damaged too.</param>
    /// <param name="open">Builds the bench, given the path of the saved machine. It throws an IOException if nothing can be read.</param>
    public async Task<ReplacementResult> RepairAsync(Guid session, BenchRecord record, Func<string, LabEnvironmentOptions, Task<LabEnvironment>> open)
    {
        using var held = await _locks.AcquireAsync(session, CancellationToken.None);
        if (IsAwake(session)) return ReplacementResult.Replaced;

        var result = ReplacementResult.Refused;
        await OpenInSlotAsync(session, record.Learner, makesRoom: true, async () =>
        {
            await UseSaveAsync(session, record, async path =>
                result = await ReplaceAsync(session, record, () => open(path, OptionsOf(record))));
            return FindAwake(session);
        });
        return result;
    }

    /// <summary>The session's terminal with its files. This wakes nothing, and works if only the machine is damaged.</summary>
    /// <param name="session">Whose terminal it is.</param>
    /// <param name="record">Used if the saved one is damaged.</param>
    /// <returns>Null if there is none, or it is damaged.</returns>
    public async Task<TerminalMemory?> ReadTerminalAsync(Guid session, BenchRecord record)
    {
        using var held = await _locks.AcquireAsync(session, CancellationToken.None);
        if (FindAwake(session) is { } awake) return awake.Bench.Terminal.Memory;

        TerminalMemory? memory = null;
        try
        {
            await UseSaveAsync(session, record, async path =>
                memory = await TerminalFile.ReadAsync(TerminalFile.Of(path), _encryption, CancellationToken.None));
        }
        catch (IOException fault) when (IsDamage(fault))
        {
            _log.LogWarning("The terminal of lab session {Session} cannot be read: {Fault}", session, fault.Message);
        }

        return memory;
    }

    /// <summary>Suspends a bench whose successor needs its slot. It is ended only once that one is ready.</summary>
    public Task MakeWayAsync(Guid session) =>
        FindAwake(session) is { } bench ? SuspendAsync(bench, PauseReasons.Replaced, SaveTimeout) : Task.CompletedTask;

    /// <summary>Saves a bench now, so that what the learner is about to be told survives a crash.</summary>
    /// <returns>False if it could not be written, or no longer runs here.</returns>
    public async Task<bool> SecureAsync(PracticeBench bench)
    {
        var isSaved = false;
        await GuardAsync(bench, async () => isSaved = await SaveAsync(bench));
        return isSaved;
    }

    /// <summary>
    /// Saves the session's bench if a verdict shows progress. Call it before the verdict is stored or shown. A failed save does not
    /// hold the verdict back, as that would cost the learner points.
    /// </summary>
    /// <param name="session">Whose cluster was graded.</param>
    /// <param name="verdict">The new verdict.</param>
    /// <param name="isRemembered">The grader stores something that later verdicts will compare the cluster with.</param>
    public async Task SecureProgressAsync(Guid session, LabVerdict verdict, bool isRemembered)
    {
        if (FindAwake(session) is not { } bench || !verdict.IsGraded) return;
        if (isRemembered || bench.IsProgress(verdict)) await SecureAsync(bench);
        bench.SecuredVerdict = verdict;
    }

    /// <summary>Another node asks for it: it goes to sleep, and that node wakes it.</summary>
    public Task HandOverAsync(PracticeBench bench) => SuspendAsync(bench, PauseReasons.Moving, RequestTimeout);

    /// <summary>Another node has taken it over, because this one was not heard of: the copy that is here ends.</summary>
    public Task LoseAsync(PracticeBench bench)
    {
        var dropping = GuardAsync(bench, () =>
        {
            Drop(bench);
            return Task.CompletedTask;
        });
        return WaitAsync(bench.Session, dropping, RequestTimeout);
    }

    /// <summary>Saves what changed, puts to sleep what is not used or takes too much of the memory: every minute, and now.</summary>
    public async Task TendAsync()
    {
        await _tending;
        await (_tending = TendOnceAsync());
    }

    public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>Saves what has changed, and leaves the benches running.</summary>
    public Task SaveAllAsync() => Parallel.ForEachAsync(Awake, InParallel, async (bench, _) =>
        await WaitAsync(bench.Session, GuardAsync(bench, () => SaveIfChangedAsync(bench)), SaveTimeout));

    /// <summary>The server stops, after its last request: all go to sleep.</summary>
    public Task StopAsync(CancellationToken cancellationToken) => _stopping.Value;

    public async ValueTask DisposeAsync()
    {
        await StopAsync(CancellationToken.None);
        // What could not be saved is lost; it was logged.
        await Task.WhenAll(Awake.Select(bench => WaitAsync(bench.Session, RemoveAsync(bench), RequestTimeout)));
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

    /// <summary>No port or file descriptor is left. On Unix the result of an I/O error is its errno, here ENFILE or EMFILE.</summary>
    private static bool IsOutOfHandles(Exception fault) =>
        fault is SocketException or PortUnavailableException or IOException { HResult: 23 or 24 };

    private static bool IsDamage(IOException fault) => !IsOutOfHandles(fault) && !WholeFile.IsInUse(fault);

    private LabEnvironmentOptions OptionsOf(BenchRecord record) => WithLimits(new() { CatchUpTime = record.CatchUpTime }, record);

    private LabEnvironmentOptions WithLimits(LabEnvironmentOptions options, BenchRecord record) => options with
    {
        Language = record.Language,
        Shared = _capacity.Memory,
        Budget = _budgets.Get(record.Learner),
        CountOutages = _outages.Read,
        Encryption = _encryption,
    };

    private PracticeBench Put(Guid session, BenchRecord record, LabEnvironment workbench)
    {
        _damaged.TryRemove(session, out _);
        foreach (var terminal in workbench.Terminals) terminal.Session.HasEditor = true;
        workbench.ProgramRuns.SaveBench = async () => FindAwake(session) is { } awake && await SecureAsync(awake);
        return _benches[session] =
            new PracticeBench(session, record, workbench, _everyones.Only(workbench.Machine.HasPort)) { UsedAt = _time.GetUtcNow() };
    }

    private void Tend()
    {
        if (_tending.IsCompleted) _tending = TendOnceAsync();
    }

    private async Task TendOnceAsync()
    {
        foreach (var bench in Awake)
        {
            if (IsUnusedFor(bench, _settings.PracticeIdle)) await GradeAsync(bench);
            var work = GuardAsync(bench, () =>
                IsUnusedFor(bench, _settings.PracticeIdle) ? SleepAsync(bench, PauseReasons.Unused) : SaveIfChangedAsync(bench));
            await WaitAsync(bench.Session, work, SaveTimeout);
        }

        foreach (var bench in LongestUnused().TakeWhile(_ => _capacity.IsMemoryLow))
            await SuspendAsync(bench, PauseReasons.Unused, SaveTimeout);
        foreach (var session in _kept.Unsent.TakeWhile(_ => !_over)) await WaitAsync(session, SendAsync(session), SaveTimeout);
    }

    private async Task SendAsync(Guid session)
    {
        using var held = await _locks.AcquireAsync(session, CancellationToken.None);
        if (!IsAwake(session)) await _kept.SendAsync(session);
    }

    private async Task SuspendAllAsync()
    {
        _over = true;
        await _timer.DisposeAsync();

        // A session whose lock is held may be about to have a bench, or to have it again after a failed suspension.
        var sessions = _locks.Sessions.Union(_benches.Keys).Union(_locks.Sessions);
        await Parallel.ForEachAsync(sessions, InParallel, async (session, _) =>
        {
            if (await WaitAsync(session, SuspendSessionAsync(session), SaveTimeout) && !IsAwake(session)) return;
            _log.LogError("The server stops without the latest work of lab session {Session}", session);
            HasLostWork = true;
        });

        // The other nodes continue from an older save, and this node's files may not outlive it.
        foreach (var session in _kept.Unsent)
        {
            _log.LogError("The server stops before the database has the latest work of lab session {Session}", session);
            HasLostWork = true;
        }

        async Task SuspendSessionAsync(Guid session)
        {
            using var held = await _locks.AcquireAsync(session, CancellationToken.None);
            if (FindAwake(session) is { } bench) await SleepAsync(bench, PauseReasons.Shutdown);
        }
    }

    /// <summary>Waits for a session's work on behalf of somebody else. After the timeout, the work goes on alone.</summary>
    /// <returns>False if it failed or is late.</returns>
    private async Task<bool> WaitAsync(Guid session, Task work, TimeSpan timeout)
    {
        try
        {
            await work.WaitAsync(timeout);
            return true;
        }
        catch (TimeoutException)
        {
            _log.LogWarning("The practice cluster of lab session {Session} did not respond within {Timeout}", session, timeout);
        }
        catch (Exception fault) when (fault is not OutOfMemoryException)
        {
            _log.LogError(fault, "The practice cluster of lab session {Session} failed", session);
        }

        return false;
    }

    /// <summary>Works under the session's lock, unless the bench was ended or replaced meanwhile.</summary>
    private async Task GuardAsync(PracticeBench bench, Func<Task> work)
    {
        using var held = await _locks.AcquireAsync(bench.Session, CancellationToken.None);
        if (FindAwake(bench.Session) == bench) await work();
    }

    private async Task<KeptBench?> FindKeptAsync(Guid session, CancellationToken cancellationToken)
    {
        try
        {
            return await _kept.FindAsync(session, cancellationToken);
        }
        catch (IOException fault)
        {
            NoteUnreadable(session, fault);
            return null;
        }
    }

    private async Task<PracticeBench?> WakeAsync(KeptBench kept, bool makesRoom)
    {
        try
        {
            var bench = await OpenInSlotAsync(kept.Session, kept.Record.Learner, makesRoom, () => LoadAsync(kept));
            _damaged.TryRemove(kept.Session, out _);
            return bench;
        }
        catch (IOException fault)
        {
            await _kept.PutBackAsync(kept);
            NoteUnreadable(kept.Session, fault);
            return null;
        }
    }

    /// <summary>Once opened the bench is this node's, so it wakes even if whoever asked has left.</summary>
    private async Task<PracticeBench?> LoadAsync(KeptBench kept)
    {
        if (await _kept.OpenAsync(kept, CancellationToken.None) is not { } path) return null;
        long size = new FileInfo(WholeFile.Locate(path)).Length;
        if (!_capacity.TryBeginLoading(size))
        {
            await _kept.PutBackAsync(kept);
            return null;
        }

        try
        {
            var bench = Put(kept.Session, kept.Record, await LabEnvironment.WakeAsync(path, OptionsOf(kept.Record), CancellationToken.None));
            bench.RestoredFrom = kept.RestoredFrom;
            Grader?.Follow(bench);
            return bench;
        }
        finally
        {
            _capacity.EndLoading(size);
        }
    }

    private void NoteUnreadable(Guid session, IOException fault)
    {
        if (!IsDamage(fault))
            _log.LogWarning("The practice cluster of lab session {Session} cannot be woken yet: {Fault}", session, fault.Message);
        else if (_damaged.TryAdd(session, true))
            _log.LogError(fault, "The saved practice cluster of lab session {Session} is damaged", session);
    }

    /// <summary>Works with the files of a suspended bench, if there are any. Call it under the session's lock.</summary>
    private async Task UseSaveAsync(Guid session, BenchRecord record, Func<string, Task> use)
    {
        KeptBench? kept;
        try
        {
            kept = await _kept.FindAsync(session, CancellationToken.None);
        }
        catch (IOException fault) when (IsDamage(fault))
        {
            kept = new KeptBench(session, record);
        }

        if (kept is null) return;

        // A node that cannot write its files leaves the bench to the others. It must not pass for one without a save.
        string path = await _kept.OpenAsync(kept, CancellationToken.None) ?? throw new BenchElsewhereException();
        try
        {
            await use(path);
        }
        finally
        {
            if (!IsAwake(session)) await _kept.PutBackAsync(kept);
        }
    }

    /// <summary>Whatever can fail comes before the new bench is visible. Call it under the session's lock.</summary>
    private async Task<ReplacementResult> ReplaceAsync(
        Guid session, BenchRecord record, Func<Task<LabEnvironment>> open, Func<Task>? commit = null)
    {
        LabEnvironment? next = null;
        try
        {
            next = await open();
            if (!await _kept.KeepAsync(session, record, path => next.SaveAsync(path), sleeps: false)) return ReplacementResult.Refused;
            if (commit is not null) await commit();
            Put(session, record, next);
            return ReplacementResult.Replaced;
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            _log.LogWarning("The practice cluster of lab session {Session} was not replaced: {Fault}", session, fault.Message);
            return next is null && fault is IOException read && IsDamage(read) ? ReplacementResult.Unreadable : ReplacementResult.Refused;
        }
        finally
        {
            if (next is not null && FindAwake(session)?.Bench != next) await next.DisposeAsync();
        }
    }

    /// <returns>Null if there is no room.</returns>
    private async Task<PracticeBench?> OpenInSlotAsync(Guid session, Guid learner, bool makesRoom, Func<Task<PracticeBench?>> open)
    {
        if (_over || !await TakeSlotAsync(session, learner, makesRoom)) return null;
        try
        {
            return await open();
        }
        catch (Exception fault) when (IsOutOfHandles(fault))
        {
            _log.LogError("There are no files or ports left for lab session {Session}: {Fault}", session, fault.Message);
            return null;
        }
        finally
        {
            if (!IsAwake(session)) _capacity.ReleaseSlot(session);
        }
    }

    private async Task<bool> TakeSlotAsync(Guid session, Guid learner, bool makesRoom)
    {
        if (_capacity.TryTakeSlot(session, learner)) return true;
        if (!makesRoom) return false;
        var own = InOrderOfSuspension(Awake.Where(bench => bench.Learner == learner));
        var candidates = own.TakeWhile(_ => _capacity.HasAllSlots(learner)).Concat(LongestUnused().TakeWhile(_ => _capacity.IsFull));
        foreach (var bench in candidates)
        {
            await SuspendAsync(bench, _capacity.HasAllSlots(learner) ? PauseReasons.OtherCluster : PauseReasons.Unused, SaveTimeout);
            if (_capacity.TryTakeSlot(session, learner)) return true;
        }

        return _capacity.TryTakeSlot(session, learner);
    }

    private bool IsUnusedFor(PracticeBench bench, TimeSpan span) => bench.UsedAt < _time.GetUtcNow() - span;

    private List<PracticeBench> LongestUnused() => InOrderOfSuspension(Awake.Where(bench => IsUnusedFor(bench, InUse)));

    /// <summary>Those that lose least come first, and among them the one that was left alone longest.</summary>
    private static List<PracticeBench> InOrderOfSuspension(IEnumerable<PracticeBench> benches) =>
        [.. benches.OrderBy(bench => bench.Bench.ProgramRuns.Unsaved).ThenBy(bench => bench.UsedAt)];

    private async Task SaveIfChangedAsync(PracticeBench bench)
    {
        if (bench.HasFailedSave || await bench.StateAsync() != bench.Saved) await SaveAsync(bench);
    }

    private async Task<bool> SaveAsync(PracticeBench bench)
    {
        var seen = await bench.StateAsync();
        var kept = await TryAsync(bench, path => bench.Bench.SaveAsync(path), sleeps: false);
        if (kept == true) bench.Saved = seen;
        else if (kept == false) Drop(bench);
        return kept == true;
    }

    private async Task<bool> SuspendAsync(PracticeBench bench, LocalizedText reason, TimeSpan timeout)
    {
        await GradeAsync(bench);
        return await WaitAsync(bench.Session, GuardAsync(bench, () => SleepAsync(bench, reason)), timeout);
    }

    /// <summary>A suspended cluster is not graded, and may not resume before its work is due.</summary>
    private Task GradeAsync(PracticeBench bench) => Grader?.FinishAsync(bench.Session) ?? Task.CompletedTask;

    /// <summary>Requests wait for the session's lock meanwhile. A bench that cannot be saved goes on.</summary>
    private async Task SleepAsync(PracticeBench bench, LocalizedText reason)
    {
        PauseReasons.Announce(bench, reason);
        _closing[bench] = true;
        _benches.TryRemove(bench.Session, out _);
        if (await TryAsync(bench, path => bench.Bench.SleepAsync(path), sleeps: true) is not null)
        {
            _ = RemoveAsync(bench);
            return;
        }

        _benches[bench.Session] = bench;
        _closing.TryRemove(bench, out _);
        Grader?.Follow(bench);
    }

    private void Drop(PracticeBench bench)
    {
        _log.LogWarning("Another node has taken over the practice cluster of lab session {Session}; the copy here ends", bench.Session);
        _ = RemoveAsync(bench);
        _kept.Forget(bench.Session);
    }

    /// <summary>Frees the bench's slot at once. The task ends when its commands have stopped, so never await it under a lock.</summary>
    private Task RemoveAsync(PracticeBench bench)
    {
        _benches.TryRemove(bench.Session, out _);
        _capacity.ReleaseSlot(bench.Session);
        Grader?.Release(bench.Session);
        return CloseAsync(bench);
    }

    private async Task CloseAsync(PracticeBench bench)
    {
        _closing[bench] = true;
        await WaitAsync(bench.Session, bench.DisposeAsync().AsTask(), StuckAfter);
        _closing.TryRemove(bench, out _);
    }

    /// <returns>False where another node has it by now; null when it could not be written.</returns>
    private async Task<bool?> TryAsync(PracticeBench bench, Func<string, Task> write, bool sleeps)
    {
        try
        {
            bool isOurs = await _kept.KeepAsync(bench.Session, bench.Record, write, sleeps);
            bench.HasFailedSave = false;
            return isOurs;
        }
        catch (Exception fault)
        {
            // Whatever it was, the bench goes on, and the others are saved.
            _log.LogError(fault, "The practice cluster of lab session {Session} was not saved", bench.Session);
            bench.HasFailedSave = true;
            return null;
        }
    }
}
