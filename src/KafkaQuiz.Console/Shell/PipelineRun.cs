using KafkaQuiz.Console.Budgets;
using KafkaQuiz.Console.Jobs;

namespace KafkaQuiz.Console.Shell;

/// <summary>Runs the commands of one pipeline at the same time: fills in words, opens redirections, connects pipes, waits for all.</summary>
internal static class PipelineRun
{
    /// <summary>Bytes of a running command's own state.</summary>
    private const int CommandCost = 8 * 1024;

    /// <summary>Returns the exit code of the last command.</summary>
    public static async Task<int> RunAsync(ShellScope scope, IReadOnlyList<Command> commands, ShellIo io)
    {
        using var memory = new MemoryLease(scope.Session.Budget);

        // Words first: a command that does not exist must not leave the others half run.
        var prepared = new List<PreparedCommand>();
        foreach (var command in commands)
        {
            scope.Process.ThrowIfStopped(scope.Signals.Interrupted);
            memory.Add(CommandCost + (scope.Variables.Count * MemoryLease.SizeOf("")));
            var own = commands.Count == 1 ? scope : scope.Copy() with { IsConcurrent = true };
            prepared.Add(await PreparedCommand.CreateAsync(own, command, io.Error, memory));
        }
        var stops = commands.Select(_ => CancellationTokenSource.CreateLinkedTokenSource(scope.Signals.Interrupted)).ToList();
        try
        {
            var running = new List<Task<int>>();
            var input = io.In;
            for (var i = 0; i < commands.Count; i++)
            {
                var pipe = i + 1 < commands.Count ? new LineChannel(memory) : null;
                var upstream = i > 0 ? stops[i - 1] : null;
                running.Add(RunOneAsync(prepared[i], new ShellIo(input, pipe is null ? io.Out : pipe, io.Error), pipe, stops[i], upstream));
                input = pipe?.Reader;
            }
            return (await Task.WhenAll(running))[^1];
        }
        finally
        {
            foreach (var stop in stops)
                stop.Dispose();
        }
    }

    private static async Task<int> RunOneAsync(
        PreparedCommand prepared, ShellIo io, LineChannel? pipe, CancellationTokenSource stop, CancellationTokenSource? upstream)
    {
        var (scope, command) = (prepared.Scope, prepared.Command);
        using var variables = new MemoryLease(scope.Session.Budget);
        if (scope.IsConcurrent)
            scope = scope with { VariableMemory = variables };
        using var redirections = new Redirections(scope);
        try
        {
            var redirected = await redirections.OpenAsync(command.Redirects, io);
            if (command is ForCommand loop)
                return await RunLoopAsync(scope, loop, redirected, stop.Token);
            return prepared.Words.Count == 0
                ? prepared.ExitCode
                : await CommandRun.RunAsync(scope with { Environment = prepared.Environment }, prepared.Words, redirected, stop);
        }
        catch (ShellFault fault)
        {
            io.Error.Write(fault.Text(scope.Session.Language) + "\n");
            return fault.ExitCode;
        }
        catch (BudgetExceededException reason)
        {
            scope.Process.Kill(reason);
            return CommandProcess.KilledExitCode;
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested || scope.Signals.Interrupted.IsCancellationRequested)
        {
            return 130;
        }
        finally
        {
            redirections.Report(io.Error);
            pipe?.Complete();
            // The reader of a pipe has ended: the writer is stopped, as SIGPIPE would.
            if (upstream is not null)
                await upstream.CancelAsync();
        }
    }

    private static async Task<int> RunLoopAsync(ShellScope scope, ForCommand loop, ShellIo io, CancellationToken stop)
    {
        var code = 0;
        using var signals = new ProcessSignals(stop);
        using var killed = scope.Signals.Killed.Register(signals.Kill);
        var inner = scope with { Signals = signals };
        using var memory = new MemoryLease(scope.Session.Budget);
        foreach (var value in await new WordExpansion(scope, io.Error, memory).ExpandAsync(loop.Values))
        {
            if (!await scope.Signals.IsRunningAsync(stop))
                return 130;
            ShellVariables.Set(scope, loop.Name, value);
            code = await ListRun.RunAsync(inner, loop.Body, io);
            if (stop.IsCancellationRequested)
                return 130;
            if (scope.Exit.Code is not null)
                break;
        }
        return code;
    }
}
