using KafkaQuiz.Labs.Programs;

namespace KafkaQuiz.Workbench.Programs;

/// <summary>Waits for the program to catch up, and measures how long it takes to commit. Only on the loop.</summary>
internal sealed class RunPacer(RunRecorder run)
{
    /// <summary>Outlasts the default interval of auto-commit.</summary>
    private static readonly TimeSpan PromptCommit = TimeSpan.FromSeconds(7);

    /// <summary>An exercise allows commits as rare as those of Kafka Streams. Its rounds then go on without them.</summary>
    private bool _commitsRarely = run.Script.Exercise?.RecordsPerCommit is not null;

    /// <summary>The longest that the program has taken from its last result to the commit, such as an auto-commit interval.</summary>
    public TimeSpan CommitDelay { get; private set; }

    /// <summary>What an order took in the first round. That is several round trips if each is finished before the next.</summary>
    public TimeSpan TimePerOrder { get; private set; }

    public bool IsCaughtUp => HasAllResults && (run.Script.Group is null || !run.Open.Uncommitted.Any());

    private bool HasAllResults => !run.IsHolding && !run.Open.Unhandled.Any() && (run.Script.Exercise is null || run.HasFetchedAll);

    /// <summary>The first fetch counts, because a client on a slow network spends many seconds between its join and that fetch.</summary>
    private (long Ledger, bool IsHolding, bool HasFetched) Progress =>
        (run.Ledger.Progress, run.IsHolding, run.Events.Any(entry => entry.Kind == RunEventKind.Fetched));

    /// <param name="extraTime">Work that the program has to do without any sign of it.</param>
    public Task WaitForResultsAsync(TimeSpan extraTime = default) =>
        WaitWhileProgressingAsync(() => HasAllResults, RunContract.MaxSilence + extraTime);

    public async Task WaitUntilCaughtUpAsync()
    {
        await WaitForResultsAsync();
        var (writtenAt, stalls) = (run.Elapsed, run.Open.StallCount);
        if (run.Script.Exercise is not null && !_commitsRarely) _commitsRarely = !await run.WaitUntilAsync(() => IsCaughtUp, PromptCommit);
        if (_commitsRarely) return;
        await WaitWhileProgressingAsync(() => IsCaughtUp, RunContract.MaxSilence);
        var delay = run.Elapsed - writtenAt;
        if (delay > CommitDelay && run.Open.StallCount == stalls) CommitDelay = delay;
    }

    public Task WaitForLateCommitsAsync() =>
        _commitsRarely ? WaitWhileProgressingAsync(() => IsCaughtUp, RunContract.MaxCommitSilence) : Task.CompletedTask;

    /// <summary>Waits until everything is committed or the commits have stopped, which does not end the run.</summary>
    public async Task WaitWhileCommittingAsync()
    {
        while (run.Ledger.Uncommitted.Any())
        {
            long before = run.Ledger.Progress;
            if (!await run.WaitUntilAsync(() => run.Ledger.Progress != before, PromptCommit)) return;
        }
    }

    public void MeasureTimePerOrder()
    {
        var writes = run.Events.Where(entry => entry is { Kind: RunEventKind.Written, Actor: RunActor.Program }).ToList();
        int laterOrders = writes.Skip(1).Sum(write => write.Orders!.Count);
        if (laterOrders > 0) TimePerOrder = TimeSpan.FromMilliseconds(writes[^1].At - writes[0].At) / laterOrders;
    }

    public async Task WaitWhileProgressingAsync(Func<bool> isDone, TimeSpan maxSilence)
    {
        while (!run.IsOver && !isDone())
        {
            var before = Progress;

            // A run that can no longer pass need not be as patient.
            var limit = run.Open.Stall is null ? maxSilence : maxSilence - RunContract.MaxSilence + PromptCommit;
            bool hasChanged = await run.WaitUntilAsync(() => isDone() || before != Progress, limit);
            if (hasChanged || run.IsHolding) continue;
            run.VoidIfClientHangs();
            if (!run.IsOver && !run.Open.TryGiveUp()) run.Finish(RunEnding.NoProgress);
        }
    }
}
