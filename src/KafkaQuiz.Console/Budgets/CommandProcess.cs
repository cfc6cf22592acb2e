using KafkaQuiz.Console.Shell;

namespace KafkaQuiz.Console.Budgets;

/// <summary>
/// One running command line or background job. As its synchronization context, it keeps the commands on the lab's
/// <see cref="CommandLoop"/>, so they must not block or use <c>ConfigureAwait(false)</c>.
/// </summary>
/// <param name="session">Where it runs.</param>
/// <param name="interrupt">Stops its commands as Ctrl+C does.</param>
internal sealed class CommandProcess(ConsoleSession session, Action interrupt) : SynchronizationContext
{
    /// <summary>As after SIGKILL, which is how Linux ends a process that passes its limits.</summary>
    public const int KilledExitCode = 137;

    /// <summary>What a process may use of a spent budget. Short commands and idle consumers thus outlive a runaway beside them.</summary>
    private static readonly TimeSpan MaxOverdraft = TimeSpan.FromMilliseconds(250);

    private readonly Lock _lock = new();
    private TimeSpan _overdraft;
    private bool _hasEnded;

    /// <summary>Why it was ended, in the session's language; null if it ended by itself or was interrupted.</summary>
    public string? KillReason { get; private set; }

    /// <summary>The name of the command that it started last.</summary>
    public string Command { get; set; } = "bash";

    /// <summary>The <see cref="TurnCost.Total"/> of its turns so far.</summary>
    public TimeSpan Cost { get; set; }

    public override void Post(SendOrPostCallback d, object? state) => session.Loop.Enqueue(this, d, state);

    /// <summary>Runs the commands. If they ignore <paramref name="interrupted"/>, they are abandoned and this returns anyway.</summary>
    public async Task<int> RunAsync(Func<Task<int>> commands, CancellationToken interrupted)
    {
        var started = new TaskCompletionSource<Task<int>>(TaskCreationOptions.RunContinuationsAsynchronously);
        Post(_ => started.SetResult(RunGuardedAsync(commands, interrupted)), null);
        var running = started.Task.Unwrap();

        using var patience = new CancellationTokenSource();
        using var countdown = interrupted.Register(() => patience.CancelAfter(session.Limits.StopTime));
        try
        {
            int code = await running.WaitAsync(patience.Token);
            return KillReason is null ? code : KilledExitCode;
        }
        catch (OperationCanceledException) when (patience.IsCancellationRequested)
        {
            Abandon(running);
            return KilledExitCode;
        }
        finally
        {
            lock (_lock)
                _hasEnded = true;
        }
    }

    /// <summary>
    /// Every loop whose length the learner chooses awaits this in each round. It honours Ctrl+C, waits while the pipe is full, and
    /// lets other work run once the time slice is over.
    /// </summary>
    /// <param name="output">Where the calling command writes.</param>
    public async ValueTask YieldAsync(TextWriter output, CancellationToken cancel)
    {
        if (output is LineChannel { IsFull: true } pipe)
            await pipe.WaitForRoomAsync(cancel);
        else if (session.Loop.IsSliceOver)
            await Task.Yield();
        cancel.ThrowIfCancellationRequested();
    }

    /// <summary>In place of <see cref="YieldAsync"/>, for callbacks that cannot await.</summary>
    public void ThrowIfStopped(CancellationToken cancel)
    {
        cancel.ThrowIfCancellationRequested();
        if (session.Loop.IsTurnTooLong)
            throw BudgetExceededException.ForCpuTime();
    }

    public void Overdraw(TimeSpan used)
    {
        _overdraft += used;
        if (_overdraft > MaxOverdraft)
            Kill(BudgetExceededException.ForCpuTime());
    }

    public void Kill(BudgetExceededException reason)
    {
        lock (_lock)
        {
            if (_hasEnded || KillReason is not null)
                return;
            KillReason = session.Text(reason.Korean, reason.Message);
            interrupt();
        }
    }

    private async Task<int> RunGuardedAsync(Func<Task<int>> commands, CancellationToken interrupted)
    {
        try
        {
            return await commands();
        }
        catch (OperationCanceledException) when (interrupted.IsCancellationRequested)
        {
            return 130;
        }
        catch (BudgetExceededException reason)
        {
            Kill(reason);
            return KilledExitCode;
        }
        catch (Exception error) when (session.Budget.Host is { } host)
        {
            // A cluster that is suspended under a running command is no bug.
            if (error is not ObjectDisposedException)
                host.Report(new CommandFailure(session.Budget.Owner, Command, error));
            KillReason = session.Text($"{Command}: 내부 오류로 명령이 끝났습니다.", $"{Command}: the command ended with an internal error.");
            return KilledExitCode;
        }
    }

    private void Abandon(Task running)
    {
        KillReason = session.Text(
            $"{Command}: 명령이 멈추지 않아 더 기다리지 않습니다. 터미널이 응답하지 않으면 실습을 다시 시작하세요.",
            $"{Command}: the command did not stop and was abandoned. If the terminal no longer responds, restart the lab.");
        if (session.Budget.Host is not { } host)
            return;
        _ = host.TrackStuckAsync(running);
        host.Report(new CommandFailure(session.Budget.Owner, Command, null));
    }
}
