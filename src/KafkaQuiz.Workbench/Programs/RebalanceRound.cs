using KafkaQuiz.Content.Labs;
using KafkaQuiz.Labs.Programs;

namespace KafkaQuiz.Bench.Programs;

/// <summary>
/// Lets another member join and leave twice. A program learns of a rebalance from the response to a heartbeat, so the lab delays that
/// response until the program has unfinished work: a result that is not committed, or a write that is not acknowledged. Only on the loop.
/// </summary>
internal sealed class RebalanceRound(RunRecorder run, OrderFeed feed, GroupObserver group, FaultInjector faults, RunPacer pacer)
{
    /// <summary>The least time between two sets of orders during a rebalance.</summary>
    private static readonly TimeSpan TrickleInterval = TimeSpan.FromMilliseconds(300);

    /// <summary>A program that writes nothing in this time is waiting for the heartbeat, or for a commit behind it.</summary>
    private static readonly TimeSpan MaxHeartbeatDelay = TimeSpan.FromMilliseconds(750);

    /// <summary>
    /// A client that is slow to notice rebalances, such as KafkaJS with its defaults, must not run out of time. Once it has met every
    /// kind of handover, none is repeated after this time.
    /// </summary>
    private static readonly TimeSpan RepeatDeadline = RunContract.MaxDuration / 2;

    private Handover? _unannounced;
    private bool _isRepeat;

    /// <param name="HoldsWrite">The program's next write stays unacknowledged while it learns of the rebalance.</param>
    /// <param name="OwnedPartitions">The least number of partitions that the program reads until then.</param>
    private sealed record Handover(bool HoldsWrite, int OwnedPartitions);

    public async Task PlayAsync()
    {
        await JoinAndLeaveAsync(holdsWriteAtJoin: false);
        await JoinAndLeaveAsync(holdsWriteAtJoin: true);
        _isRepeat = true;
    }

    /// <summary>Completes when the program may receive the heartbeat response that announces a rebalance.</summary>
    public async Task DelayAnnouncementAsync()
    {
        if (_unannounced is not { } handover) return;
        _unannounced = null;

        var orders = feed.DrawOnePerPartition(InputKind.Order);
        if (handover.HoldsWrite) faults.Arm(ProgramRound.Rebalance, orders);
        feed.Send(orders);
        await run.WaitUntilAsync(() => run.IsHolding || orders.Count(IsWritten) >= handover.OwnedPartitions, MaxHeartbeatDelay);
    }

    private bool IsWritten(Order order) => run.HasEvent(RunEventKind.Written, order.Id);

    private async Task JoinAndLeaveAsync(bool holdsWriteAtJoin)
    {
        group.Observe();
        if (!group.HasProgram) run.Finish(RunEnding.NoMember);
        if (run.IsOver || (_isRepeat && run.Elapsed > RepeatDeadline)) return;

        var member = new SimulatedMember(run, feed, group);
        var membership = member.RunAsync();
        await HandOverAsync(member, new Handover(holdsWriteAtJoin, run.Script.Input.Partitions), () => member.HasPartition);

        // A program that kept the offsets of a revoked partition shows it with its next commit. One such wait in a round is enough.
        if (!holdsWriteAtJoin) await pacer.WaitUntilCaughtUpAsync();
        member.Leave();
        await HandOverAsync(member, new Handover(!holdsWriteAtJoin, OwnedPartitions: 1), () => group.ProgramHasEveryPartition);
        await membership;
    }

    private async Task HandOverAsync(SimulatedMember member, Handover handover, Func<bool> isHandedOver)
    {
        _unannounced = handover;
        if (!await TrickleUntilAsync(isHandedOver))
        {
            if (member.HasStandardAssignor) run.Finish(RunEnding.NoHandover);
            else run.Void(RunState.UnsupportedAssignor);
        }

        _unannounced = null;
        faults.Disarm();

        // The next rebalance must find the program at work again.
        feed.Send(feed.DrawOnePerPartition(InputKind.Order));
        await pacer.WaitForResultsAsync();
    }

    /// <summary>
    /// Some clients, such as KafkaJS, do not fetch while they wait for a heartbeat. Every commit is therefore answered with new orders,
    /// so that they have uncommitted work too.
    /// </summary>
    private async Task<bool> TrickleUntilAsync(Func<bool> isHandedOver)
    {
        var deadline = run.Elapsed + RunContract.MaxSilence;
        while (!isHandedOver())
        {
            feed.Send(feed.DrawOnePerPartition(InputKind.Order));
            await run.WaitUntilAsync(isHandedOver, TrickleInterval);
            var left = deadline - run.Elapsed;
            if (left <= TimeSpan.Zero || !await run.WaitUntilAsync(() => isHandedOver() || pacer.IsCaughtUp, left)) return false;
        }
        return true;
    }
}
