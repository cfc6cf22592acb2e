using System.Globalization;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Content.Random;
using KafkaQuiz.Labs.Programs;
using KafkaQuiz.Practice;
using KafkaQuiz.Workbench.Programs.Exercises;

namespace KafkaQuiz.Workbench.Programs;

/// <summary>
/// The runs of a programming lab on one workbench. Nothing is recorded until the first is prepared. Safe for concurrent use.
/// </summary>
public sealed class ProgramRuns
{
    /// <summary>How long the connections of a program that was just stopped may take to close.</summary>
    private static readonly TimeSpan DisconnectTime = TimeSpan.FromSeconds(2);

    private static readonly LocalizedText StillConnected = new(
        "이전 프로그램이 아직 연결되어 있습니다. 다른 탭이나 터미널에서 실행 중인지 확인하고, 종료한 뒤 다시 시도하세요.",
        "Your previous program is still connected, perhaps in another tab or terminal. Stop it, then try again.");

    private static readonly LocalizedText Unhealthy = new(
        "연습 클러스터가 정상이 아니어서 실행을 준비하지 못했습니다. 실습을 다시 시작하세요.",
        "The run could not be prepared, because the practice cluster is not healthy. Restart the lab.");

    private readonly LabEnvironment _bench;
    private readonly Func<long> _countOutages;
    private RunDirector? _current;
    private ModelRecording? _recording;
    private Task _lastAdmission = Task.CompletedTask;

    /// <summary>The recorded runs that the workbench's last save is known to hold.</summary>
    private RecordedRuns? _savedRuns;

    internal ProgramRuns(LabEnvironment bench, Func<long> countOutages) => (_bench, _countOutages) = (bench, countOutages);

    /// <summary>It does not wait for the loop, and so may lag by a moment.</summary>
    internal (Guid Id, RunState State) Latest => _current is { } run ? (run.Id, run.State) : (Guid.Empty, RunState.NotStarted);

    /// <summary>Null unless the lab is an exercise without expected results, and its model solution has run.</summary>
    internal RecordedRuns? Recorded => _recording?.State ?? _savedRuns;

    /// <summary>Saves the workbench, and returns whether it could. A run is saved before anybody is told that it is recorded.</summary>
    internal Func<Task<bool>>? SaveBench { get; set; }

    internal bool HasUnfinishedRun => _current is { IsOver: false };

    internal UnsavedWork Unsaved => _current switch
    {
        { State: RunState.Running } or { State: RunState.Waiting, StarterEnded.IsCompleted: false } => UnsavedWork.RunInProgress,
        { State: RunState.Waiting } => UnsavedWork.PreparedRun,
        _ => UnsavedWork.None,
    };

    /// <summary>
    /// Deletes what earlier runs left, creates the lab's topics with the first orders, and waits for the program. Each run draws other
    /// orders.
    /// </summary>
    /// <returns>Why it cannot, and what to do; null if the run is ready.</returns>
    public async Task<LocalizedText?> PrepareAsync(Lab lab)
    {
        var script = lab.Program ?? throw new ArgumentException("Not a programming lab.", nameof(lab));
        var cluster = await _bench.ClusterAsync() ?? throw new InvalidOperationException("The workbench has no cluster.");
        return await cluster.State.Loop.RunAsync(async () =>
        {
            ObjectDisposedException.ThrowIf(cluster.State.Machine.IsAsleep, this);

            // Its position and its membership would be those of topics that no longer exist.
            if (_current is { IsProgramConnected: true })
            {
                await cluster.State.Timers.Delay(DisconnectTime);
                if (_current.IsProgramConnected) return StillConnected;
            }

            _current?.Abandon();
            if (!await RunTopics.TryResetAsync(cluster, script)) return Unhealthy;

            _current?.Abandon();
            string number = RunJournal.CountStarted(cluster.State).ToString(CultureInfo.InvariantCulture);
            ulong seed = Seed.From("run", lab.Seed.ToString(CultureInfo.InvariantCulture), number);
            var random = new Random((int)(seed % int.MaxValue));
            _recording = script.Exercise is { IsRecorded: false } ? _recording ?? new ModelRecording(script, _savedRuns) : null;
            _current = new RunDirector(cluster, script, new OutageRule(lab, _countOutages), random, _recording);
            _current.Start();
            return null;
        });
    }

    /// <summary>The latest run. A grader's <see cref="Labs.Egress.ClusterTarget.Program"/>.</summary>
    public async Task<ProgramRun> ReadAsync()
    {
        if (await _bench.ClusterAsync() is not { } cluster) return new ProgramRun(RunState.NotStarted);
        var run = await cluster.State.Loop.ReadAsync(() => Read(cluster.State));
        var recorded = Recorded;
        if (!ReferenceEquals(recorded, _savedRuns) && SaveBench is { } save && await save()) _savedRuns = recorded;
        return run;
    }

    /// <summary>Ends a run in progress at once, because its program has exited, with the error that ended it if one is known.</summary>
    public async Task NoteProgramExitAsync(ProgramCrash? crash)
    {
        if (await _bench.ClusterAsync() is not { } cluster) return;
        await cluster.State.Loop.RunAsync(() =>
        {
            _current?.ProgramExited(crash);
            return ValueTask.FromResult(true);
        });
    }

    /// <summary>A starter or a page is about to run its program. No other run is prepared until it has ended, or this run has.</summary>
    internal void NoteStarter(Task ended) => _current?.StarterEnded = ended;

    /// <summary>Adds a starter to the run of another program, if that run still needs consumers.</summary>
    internal async Task<bool> TryJoinAsync(Task starterEnded)
    {
        if (_current is null || await _bench.ClusterAsync() is not { } cluster) return false;
        return await cluster.State.Loop.RunAsync(() => ValueTask.FromResult(_current.TryJoin(starterEnded)));
    }

    /// <summary>Admits starters one at a time. Of two that are launched together, the second would replace the run of the first.</summary>
    internal async Task<T> AdmitInTurnAsync<T>(Func<Task<T>> admit)
    {
        var admission = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        await Interlocked.Exchange(ref _lastAdmission, admission.Task);
        try
        {
            return await admit();
        }
        finally
        {
            admission.SetResult();
        }
    }

    internal void Restore(string? recordedRuns) => _savedRuns = RecordedRuns.Parse(recordedRuns);

    /// <summary>Ends an unfinished run without a verdict: a correct program would fail if it could not reach a broker.</summary>
    internal async Task NoteRefusedConnectionAsync()
    {
        if (_current is null || await _bench.ClusterAsync() is not { } cluster) return;
        await cluster.State.Loop.RunAsync(() => _current.ConnectionRefused());
    }

    private ProgramRun Read(ClusterState cluster)
    {
        if (_current is null)
            return RunJournal.IsUnderWay(cluster) ? new(RunState.Slept) : new(RunState.NotStarted) { Notice = _savedRuns?.Note };

        // The clock of a suspended cluster stands still, so its run never ends by itself.
        return cluster.Machine.IsAsleep && !_current.IsOver ? new(RunState.Slept) : _current.ToProgramRun();
    }
}
