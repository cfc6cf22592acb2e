using System.Net.Sockets;
using System.Text.RegularExpressions;
using KafkaQuiz.Console.Budgets;
using KafkaQuiz.Console.Producer;
using KafkaQuiz.Console.Terminal;
using KafkaQuiz.Protocol.Client;

namespace KafkaQuiz.Console.Shell;

/// <summary>Runs one command: a small command of the shell, or one of Kafka's tools.</summary>
internal static class CommandRun
{
    /// <summary>How long an interrupted tool may take to finish properly.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(5);

    /// <summary>Characters of a command's arguments together. Options, patterns and scripts take many times their size once parsed.</summary>
    private const int MaxArgumentLength = 128 * 1024;

    /// <exception cref="ShellFault">There is no such command.</exception>
    public static void Require(ShellScope scope, List<string> words)
    {
        words = DockerExec.Strip(words);
        RequireShortArguments(words);
        if (words is not [var command, ..] || command == "timeout" || Subshell.IsShell(command))
            return;
        if (Builtins.Find(command) is not null || ToolTable.FindEntry(command) is not null)
            return;
        if (scope.Session.ExtraCommands.ContainsKey(command) || Subshell.IsScript(scope.Session, command))
            return;
        throw UnknownCommand.Fault(scope.Session, command);
    }

    public static async Task<int> RunAsync(ShellScope scope, List<string> words, ShellIo io, CancellationTokenSource stop)
    {
        words = DockerExec.Strip(words);
        if (words[0] == "timeout")
            return await Timeout.RunAsync(words, scope.Session, (rest, source) => RunAsync(scope, rest, io, source), stop);
        Require(scope, words);
        scope.Process.Command = ToolTable.NameOf(words[0]);
        if (!await scope.Signals.IsRunningAsync(stop.Token))
            return 130;
        if (Subshell.IsShell(words[0]))
            return await Subshell.RunShellAsync(scope, words, io, stop.Token);
        if (scope.Session.ExtraCommands.TryGetValue(words[0], out var extra))
            return await extra(words[1..], io.Out, io.Error);
        if (Builtins.Find(words[0]) is { } builtin)
            return AdviseOnPaths(scope.Session, words, await RunBuiltinAsync(scope, builtin, words, io, stop.Token));
        if (ToolTable.Find(words[0]) is not { } tool)
            return await Subshell.RunShellAsync(scope, ["bash", .. words], io, stop.Token);
        return await RunWithAdviceAsync(scope, tool, words, io, stop.Token);
    }

    private static async Task<int> RunWithAdviceAsync(ShellScope scope, Tool tool, List<string> words, ShellIo io, CancellationToken stop)
    {
        var session = scope.Session;
        string? addressAdvice = await ContainerAdvice.FindForAddressAsync(session, words[1..]);

        // The producer connects only when a line is typed, and goes on after an error.
        if (addressAdvice is not null && tool is ProducerTool && io.In is null && scope.IsInteractive)
            io.Error.Write(addressAdvice);

        int code = await RunToolAsync(scope, tool, words, io, stop);
        AdviseOnPaths(session, words, code);
        if (code is 1 or 2 && OptionAdvice.Find(session, tool.Name, words[1..]) is { } advice)
            session.Advise(session.TakeAdvice() + advice);

        // Whatever the exit code: producers, consumers and some other tools succeed without having reached a broker.
        if (addressAdvice is not null)
            session.Advise(session.TakeAdvice() + addressAdvice);
        return code;
    }

    private static int AdviseOnPaths(ConsoleSession session, List<string> words, int code)
    {
        if (code is 1 or 2 && ContainerAdvice.FindForPaths(session, words[1..]) is { } advice)
            session.Advise(advice);
        return code;
    }

    /// <summary>As on Linux, the limit does not apply to the commands that are part of bash.</summary>
    private static void RequireShortArguments(List<string> words)
    {
        if (words is not ["echo" or "printf" or "export" or "test" or "[", ..] && words.Sum(word => word.Length + 1L) > MaxArgumentLength)
            throw ShellFault.Refused("인수 목록이 너무 깁니다.", "Argument list too long");
    }

    private static async Task<int> RunToolAsync(ShellScope scope, Tool tool, List<string> words, ShellIo io, CancellationToken stop)
    {
        PastedCharacters.RequireHyphens(words.Skip(1));
        PastedCharacters.RequireNoBlank(words.Skip(1));
        using var hard = CancellationTokenSource.CreateLinkedTokenSource(scope.Signals.Killed);
        using var _ = stop.Register(() => hard.CancelAfter(tool.EndsItself ? Grace : TimeSpan.Zero));
        var input = io.In ?? scope.Typed ?? LineChannel.Of("");
        scope.Session.Passwords.NoteIn(words);
        var context = new ToolContext(scope.Session, [.. words.Skip(1)], io.Out, io.Error, input)
        {
            Command = words[0],
            JavaOptions = ShellVariables.ReadExported(scope.Environment ?? scope, "KAFKA_OPTS"),
            Interactive = io.In is null && scope.IsInteractive,
            Interrupted = stop,
            Signals = scope.Signals,
            Process = scope.Process,
        };
        scope.Session.Budget.StartTool();
        var keyboard = tool.BlocksTerminal ? scope.Typed as Keyboard : null;
        keyboard?.BlockedBy = tool.Name;
        try
        {
            if (scope.Session.BeforeTool is { } before) await before(hard.Token);
            return await tool.RunAsync(context, hard.Token);
        }
        catch (ToolExitException exit)
        {
            return exit.Code;
        }
        catch (OperationCanceledException) when (hard.IsCancellationRequested)
        {
            return 130;
        }
        catch (Exception fault) when (fault is KafkaClientException or MalformedMessageException or JavaException or IOException or SocketException or RegexMatchTimeoutException)
        {
            // A broker that breaks off or answers nonsense where no tool expects it.
            throw new ShellFault(1, $"{tool.Name}: 클러스터와 통신하지 못했습니다: {fault.Message}", $"{tool.Name}: could not communicate with the cluster: {fault.Message}");
        }
        finally
        {
            context.Memory.Dispose();
            scope.Session.Budget.EndTool();
            keyboard?.BlockedBy = null;
        }
    }

    private static async Task<int> RunBuiltinAsync(ShellScope scope, Builtin builtin, List<string> words, ShellIo io, CancellationToken stop)
    {
        if (words[0] is not ("echo" or "printf" or "test" or "["))
            PastedCharacters.RequireHyphens(words.Skip(1).Take(1));
        using var memory = new MemoryLease(scope.Session.Budget);
        var input = io.In ?? scope.Typed ?? LineChannel.Of("");
        try
        {
            return await builtin(new BuiltinContext(scope, words[0], [.. words.Skip(1)], input, io.Out, io.Error) { Memory = memory }, stop);
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            return 130;
        }
        catch (RegexMatchTimeoutException)
        {
            throw new ShellFault(1, $"{words[0]}: 정규 표현식이 너무 오래 걸립니다.", $"{words[0]}: the regular expression timed out.");
        }
        catch (RegexParseException e)
        {
            throw new ShellFault(2, $"{words[0]}: 정규 표현식이 올바르지 않습니다: {e.Message}", $"{words[0]}: invalid regular expression: {e.Message}");
        }
        catch (InvalidOperationException e)
        {
            // A limit of the session's files.
            throw new ShellFault(1, $"{words[0]}: {e.Message}", $"{words[0]}: {e.Message}");
        }
    }
}
