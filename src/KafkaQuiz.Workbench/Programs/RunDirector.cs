using KafkaQuiz.Content.Labs.Programs;
using KafkaQuiz.Labs.Programs;
using KafkaQuiz.Labs.Programs.Exercises;
using KafkaQuiz.Practice;
using KafkaQuiz.Workbench.Programs.Exercises;

namespace KafkaQuiz.Workbench.Programs;

/// <summary>
/// Plays the rounds of one run: sends orders, arms a failure, and waits until the program has dealt with both. Only on the loop.
/// </summary>
internal sealed class RunDirector
{
    private static readonly TimeSpan ObserveInterval = TimeSpan.FromMilliseconds(250);

    /// <summary>Between the sets of orders that arrive while a slow order is processed.</summary>
    private static readonly TimeSpan SlowOrderGap = RunContract.SlowOrderTime / 3;

    /// <summary>A batch has no more orders than the program finishes in this time.</summary>
    private static readonly TimeSpan MaxBatchTime = TimeSpan.FromSeconds(2);

    /// <summary>After the last commit, for writes that are still on their way.</summary>
    private static readonly TimeSpan FinalWait = TimeSpan.FromMilliseconds(500);

    private readonly Random _random;
    private readonly OutageRule _outages;
    private readonly RunRecorder _run;
    private readonly InputFeed _feed;
    private readonly ExerciseRun? _exercise;
    private readonly IRunPlan? _plan;
    private readonly GroupObserver _group;
    private readonly RunPacer _pacer;
    private readonly FetchObserver _fetches;
    private readonly PreviousInstance? _previous;
    private readonly FaultInjector _faults;
    private readonly RebalanceRound _rebalance;
    private readonly BurstRound? _burst;
    private readonly ExtraRounds _extra;
    private readonly RunInterceptor _interceptor;
    private int _round;
    private ProgramCrash? _crash;
    private bool _hasStarter;
    private bool _isShared;

    public RunDirector(PracticeCluster cluster, ProgramScript script, OutageRule outages, Random random, ModelRecording? recording)
    {
        _random = random;
        _outages = outages;
        _run = new RunRecorder(cluster.State, script);
        _exercise = script.Exercise is null ? null : new ExerciseRun(_run, recording, random);
        _feed = _exercise is null ? new OrderFeed(_run, random) : _exercise.Feed;
        _group = new GroupObserver(_run);
        _pacer = new RunPacer(_run);
        _fetches = new FetchObserver(_run);
        WriteObserver writes = _exercise is null ? new OrderWrites(_run, (OrderFeed)_feed) : _exercise.Writes;
        _faults = new FaultInjector(cluster, _run, _feed, writes, _pacer);
        var flushes = new FlushScheduler(_run, _feed, _faults);
        _rebalance = new RebalanceRound(_run, _feed, _group, _faults, _pacer, flushes, outages);
        _plan = _exercise?.CreatePlan(_faults);
        if (_feed is OrderFeed orders)
        {
            _previous = new PreviousInstance(_run, orders, random);
            _burst = new BurstRound(_run, orders, _faults, _pacer, outages);
        }

        _extra = new ExtraRounds(_run, _feed, _faults, _pacer, _fetches, outages);
        _interceptor = new RunInterceptor(_run, _fetches, writes, _group, _faults, _rebalance, flushes, _previous, _exercise);
        _run.Started += _fetches.RecordEarlierFetches;
        _run.ReviseEnding = ending => _run.Open.Stall is null ? _extra.ReviseEnding(ending) : RunEnding.NoProgress;
        _run.Started += outages.NoteStart;
        _run.IsVoidedByOutage = ending => outages.Voids(ToProgramRun(RunState.Finished, ending));
        _run.Started += () => _hasStarter = !StarterEnded.IsCompleted;
        _run.IsInterrupted = HasLostStarter;
    }

    public Guid Id { get; } = Guid.NewGuid();

    public RunState State => _run.State;

    public bool IsOver => _run.IsOver;

    /// <summary>Completes when every starter that follows this run has reported its program's exit, or disconnected.</summary>
    public Task StarterEnded { get; set; } = Task.CompletedTask;

    /// <summary>A program has no connection while it starts or after a round has cut it off, but its starter has.</summary>
    public bool IsProgramConnected => _interceptor.IsProgramConnected || (!_run.IsOver && !StarterEnded.IsCompleted);

    private ProgramScript Script => _run.Script;

    /// <summary>The rule <c>in-order</c> needs several output partitions, except in an exercise.</summary>
    private bool MayGradeOrder => Script.Output.Partitions > 1 || _exercise is not null;

    /// <summary>What it throws ends up as the loop's fault.</summary>
    public async void Start()
    {
        _run.Cluster.Machine.Interceptor = _interceptor;
        try
        {
            await PlayAsync();
        }
        finally
        {
            _run.Disturb();
        }
    }

    public void Abandon() => _run.Disturb();

    public void ConnectionRefused() => _run.Void(RunState.ConnectionRefused);

    /// <inheritdoc cref="ProgramRuns.TryJoinAsync"/>
    public bool TryJoin(Task starterEnded)
    {
        // The connections of a program that was stopped with its starter may still be open.
        bool hasProgram = _hasStarter ? !StarterEnded.IsCompleted : IsProgramConnected;
        if (_exercise is not { AwaitsMembers: true } || !hasProgram) return false;
        StarterEnded = Task.WhenAll(StarterEnded, starterEnded);
        _isShared = true;
        return true;
    }

    public void ProgramExited(ProgramCrash? crash)
    {
        if (_run.State != RunState.Running) return;

        // The remaining consumers take over the partitions.
        if (_isShared && crash is null && !StarterEnded.IsCompleted) return;
        if (crash is null) _plan?.ProgramEnded();
        _run.Finish(RunEnding.Exited);

        // In an extra round, a program may stop with an error and still pass.
        if (_run.Ending == RunEnding.Exited) _crash = crash;
    }

    public ProgramRun ToProgramRun() => ToProgramRun(_run.State, _run.Ending);

    /// <summary>
    /// A program goes away with its page or starter. This is decided only when the run ends, because an outage of the server also
    /// disconnects the starter, is noticed later, and earns a practical exam more time.
    /// </summary>
    private bool HasLostStarter(RunEnding ending) =>
        _hasStarter && StarterEnded.IsCompleted && _run.Open.Stall is null && ending is not (RunEnding.Completed or RunEnding.Exited);

    private ProgramRun ToProgramRun(RunState state, RunEnding? ending) => new(state)
    {
        Round = _exercise is null || state == RunState.Waiting ? _round : _plan?.Round ?? Math.Max(1, _round),
        Rounds = _plan?.Rounds ?? Script.Rounds.Count,
        Exercise = CompareResults(state),
        Note = _run.Note,
        Notice = _run.HasClientHung ? TransactionalCommits.HangNotice : _exercise?.Notice,
        Language = _run.Language,
        HasGroup = Script.Group is not null,
        Ending = ending,
        Stall = _run.Open.Stall,
        Crash = _crash,
        Events = state == RunState.Finished ? _run.Events : [],
    };

    private ExerciseOutcome? CompareResults(RunState state)
    {
        if (_exercise is null) return null;
        return state == RunState.Finished ? _exercise.Outcome : new ExerciseOutcome { SkippedBeginning = _exercise.HasSkippedBeginning };
    }

    private async Task PlayAsync()
    {
        // The first orders are there before the program, so that one which starts at the end of the log misses them.
        if (Script.Rounds[0] == ProgramRound.PreviousCrash) _previous!.Crash();
        if (_exercise?.TryDeferInput(SendFirstInput) != true) SendFirstInput();
        while (_run.State == RunState.Waiting)
            await _run.WaitUntilAsync(() => _run.State != RunState.Waiting, TimeSpan.FromDays(1));

        var observing = ObserveAsync();
        if (_exercise is not null) await _exercise.WaitForConsumersAsync();
        await (_plan?.PlayAsync() ?? PlayRoundsAsync());
        await observing;
    }

    private void SendFirstInput()
    {
        if (_plan is null) _feed.Send(_feed.DrawFirstBatch());
        else _plan.Prepare();
    }

    private async Task PlayRoundsAsync()
    {
        while (!_run.IsOver && _round < Script.Rounds.Count)
        {
            if (_run.Open.Stall is not null && ProgramScript.IsExtra(Script.Rounds[_round])) break;
            _run.Round = ++_round;
            if (_round > 1) await PlayAsync(Script.Rounds[_round - 1]);
            else await PlayFirstRoundAsync();
        }

        await _pacer.WaitUntilCaughtUpAsync();
        await (_exercise?.WaitForLastCommitsAsync(_pacer) ?? _pacer.WaitForLateCommitsAsync());
        await _run.DelayAsync(FinalWait);
        _run.Finish(RunEnding.Completed);
    }

    private async Task PlayFirstRoundAsync()
    {
        await _pacer.WaitUntilCaughtUpAsync();
        _pacer.MeasureTimePerOrder();
        if (_pacer.TimePerOrder * _feed.MaxBatchSize > MaxBatchTime) _feed.MaxBatchSize = (int)(MaxBatchTime / _pacer.TimePerOrder);
        if (_exercise is not null) await _exercise.ProbeCommitsAsync(_pacer);
        if (_exercise is not null) await _exercise.ProbeIdlingAsync(_pacer);
    }

    private Task PlayAsync(ProgramRound round)
    {
        _faults.Disarm();
        return round switch
        {
            ProgramRound.Rebalance => _rebalance.PlayAsync(),
            ProgramRound.Burst => _burst!.PlayAsync(),
            ProgramRound.SlowOrder => PlaySlowOrdersAsync(),
            ProgramRound.Malformed => PlayMalformedAsync(),
            _ when ProgramScript.IsExtra(round) => _extra.PlayAsync(round),
            _ => PlayBatchAsync(round),
        };
    }

    private async Task PlayBatchAsync(ProgramRound round)
    {
        if (round == ProgramRound.StallWrite && _faults.LeadTime > TimeSpan.Zero) await _run.DelayAsync(_faults.LeadTime);
        if (round == ProgramRound.AbortedOrders) _feed.Send(_feed.DrawOnePerPartition(InputKind.Aborted));

        var orders = round == ProgramRound.RefuseWrite && MayGradeOrder ? DrawReorderableBatch() : _feed.DrawBatch();
        switch (round)
        {
            case ProgramRound.Resend:
                AddRepeats(orders);

                // An order whose first send was lost arrives after a newer one, so the highest id does not tell what is done.
                if (!MayGradeOrder) orders.Reverse(0, 2);
                break;
            case ProgramRound.FailTransaction:
                _faults.ArmTransactionFailure();
                break;
            case not (ProgramRound.Plain or ProgramRound.AbortedOrders):
                _faults.Arm(round, orders);
                break;
        }

        _feed.Send(orders);
        await _pacer.WaitUntilCaughtUpAsync();
    }

    /// <summary>
    /// The first malformed record stands in the middle of a partition, so that a program which abandons the rest of a poll loses orders.
    /// Later ones end the last partition. The last comes alone and nothing follows it, because the wait for a later result would cover
    /// for its dead letter, and the commit of a later order for its offset.
    /// </summary>
    private async Task PlayMalformedAsync()
    {
        bool isFirst = !Script.Rounds.Take(_round - 1).Contains(ProgramRound.Malformed);
        bool isLast = !Script.Rounds.Skip(_round).Contains(ProgramRound.Malformed);
        var orders = isLast ? [] : _feed.DrawBatch(minSize: 2 * Script.Input.Partitions);
        var malformed = _feed.Draw(InputKind.Malformed);
        orders.Insert(isFirst && !isLast ? 1 : orders.Count, malformed);

        // A held write blocks its connection. Only a refusal lets the results of later orders overtake the dead letter.
        var fault = isLast ? ProgramRound.Malformed : isFirst ? ProgramRound.RefuseWrite : ProgramRound.StallWrite;
        _faults.Arm(fault, [malformed]);
        _feed.Send(orders);
        await _pacer.WaitUntilCaughtUpAsync();
    }

    /// <summary>
    /// A program that lets only one write overtake a held one still reorders the first two. Every other customer has a second order in
    /// the same poll too.
    /// </summary>
    private List<Order> DrawReorderableBatch()
    {
        if (_exercise?.Feed.DrawOrderedPair() is { Count: > 0 } pair) return pair;
        var first = _feed.Draw(InputKind.Order);
        return [first, _feed.Draw(InputKind.Order, first.Customer), .. _feed.DrawBatch(), .. _feed.DrawBatch()];
    }

    /// <summary>
    /// Quick orders follow the slow one in its partition, so a thread pool finishes them first. More arrive while it is processed, so the
    /// polls that keep the program in its group return records unless it has paused. The last of those is slow too.
    /// </summary>
    private async Task PlaySlowOrdersAsync()
    {
        var first = _feed.Draw(InputKind.Order);
        var slow = _feed.Draw(InputKind.Slow);
        _feed.Send([first, slow, .. _feed.DrawBatch()]);
        await _run.WaitUntilAsync(() => _run.HasEvent(RunEventKind.Fetched, slow.Id), RunContract.MaxSilence);

        await _run.DelayAsync(SlowOrderGap);
        _feed.Send(_feed.DrawBatch());
        await _run.DelayAsync(SlowOrderGap);
        _feed.Send([.. _feed.DrawOnePerPartition(InputKind.Order), _feed.Draw(InputKind.Slow)]);

        await _pacer.WaitForResultsAsync(RunContract.SlowOrderTime);
        await _pacer.WaitUntilCaughtUpAsync();
    }

    /// <summary>
    /// One new order has the contents of another. Then an order of this batch, one of the previous round, a random one and the oldest
    /// come again. They come last, so that no later commit covers for a program that does not commit what it skips.
    /// </summary>
    private void AddRepeats(List<Order> orders)
    {
        var earlier = ((OrderFeed)_feed).Orders.Where(order => order.Kind == InputKind.Order && order.Id < orders[0].Id).ToList();
        Order[] repeated = [orders[^1], earlier[^1], earlier[_random.Next(earlier.Count)], earlier[0]];
        orders.Add(_feed.Draw(InputKind.Order, orders[0].Customer, orders[0].Amount));
        orders.AddRange(repeated.Select(order => order with { Kind = InputKind.Resent }));
    }

    /// <summary>Expired sessions, closed connections and the deadline come without a request.</summary>
    private async Task ObserveAsync()
    {
        while (!_run.IsOver)
        {
            _outages.Observe(_run.Elapsed);
            _group.Observe();
            _exercise?.Observe();
            _fetches.ObserveConnections();
            if (_run.Elapsed > _run.TimeLimit || _extra.IsOutOfTime) _run.Finish(RunEnding.Deadline);
            await _run.DelayAsync(ObserveInterval);
        }
    }
}
