using KafkaQuiz.Console.Terminal;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Scenes;
using KafkaQuiz.Practice;
using KafkaQuiz.Workbench.Security;

namespace KafkaQuiz.Workbench.Playground;

/// <summary>What came of an action in the playground.</summary>
/// <param name="Command">The line that was entered in the terminal; null if there was none.</param>
/// <param name="Problem">Why nothing was done; null if it was done.</param>
public sealed record PlaygroundOutcome(string? Command, LocalizedText? Problem);

/// <summary>Carries out the playground's actions by typing commands into the terminal, where they can be read and repeated.</summary>
public static class PlaygroundDriver
{
    private static readonly LocalizedText Busy = new(
        "터미널에서 다른 명령이 실행 중입니다. 끝나기를 기다리거나 터미널에서 Ctrl+C로 멈추세요.",
        "Another command is running in the terminal. Wait for it, or stop it there with Ctrl+C.");

    /// <summary>The workbench of every playground. Few offsets partitions keep it cheap, since any visitor may start one.</summary>
    public static LabEnvironmentOptions Options { get; } = new()
    {
        Brokers = SceneAction.Brokers,
        BrokerSettings = new Dictionary<string, string>(SecuritySettings.ForPlayground) { ["offsets.topic.num.partitions"] = "3" },
    };

    /// <summary>The brokers' addresses in the terminal, comma-separated.</summary>
    public static string Servers { get; } = string.Join(',', NodeProperties.Servers(SceneAction.Brokers));

    /// <summary>Prepares a new workbench that was started with <see cref="Options"/>.</summary>
    /// <exception cref="InvalidOperationException">A command failed. The message has its output.</exception>
    public static async Task PrepareAsync(LabEnvironment bench, SceneSetup setup, CancellationToken cancel)
    {
        // Tutorials on SCRAM format their broker with this user, as Kafka's documentation does.
        await LabUsers.SetPasswordAsync(bench, "admin", "admin-secret");

        // Only the first terminal shows the assignment, but commands are copied to the second too.
        foreach (var terminal in bench.Terminals) terminal.Session.Variables["BROKERS"] = Servers;
        SceneAction[] actions =
        [
            new SceneAction.Run($"BROKERS={Servers}"),
            new SceneAction.Run(PlaygroundCommands.CreateTopic(setup)),
            .. setup.Actions,
        ];
        foreach (var action in actions) await CompleteAsync(bench, action, cancel);
    }

    /// <summary>Carries out an action of a setup, and waits for its command to succeed.</summary>
    internal static async Task CompleteAsync(LabEnvironment bench, SceneAction action, CancellationToken cancel)
    {
        long start = bench.Terminal.Transcript.End;
        var outcome = await ActAsync(bench, action);
        await bench.Terminal.WhenIdle.WaitAsync(cancel);

        var printed = bench.Terminal.Transcript.From(start);
        bool hasFailed = action is not SceneAction.RemoveConsumer && printed.Any(IsFailure);
        if (hasFailed || outcome.Problem is not null)
            throw new InvalidOperationException(outcome.Problem?.En ?? string.Concat(printed.Select(chunk => chunk.Text)));

        static bool IsFailure(ConsoleChunk chunk) => chunk is { Kind: ConsoleChunkKind.Exit, Text: not "0" };
    }

    /// <summary>Enters the action's command, and returns while it runs.</summary>
    public static async Task<PlaygroundOutcome> ActAsync(LabEnvironment bench, SceneAction action)
    {
        if (action is SceneAction.Advance advance) await bench.Machine.AdvanceAsync(advance.Span);
        var outcome = await ChooseCommandAsync(bench, action);
        if (outcome.Command is not { } command) return outcome;
        return bench.Terminal.TryRun(command) ? outcome : new(null, Busy);
    }

    /// <summary>Those of the playground's topic; none if it was deleted.</summary>
    internal static IReadOnlyList<ClusterSnapshot.Partition> ListPartitions(ClusterSnapshot cluster) =>
        cluster.Topics.FirstOrDefault(topic => topic.Name == PlaygroundCommands.Topic)?.Partitions ?? [];

    private static async Task<PlaygroundOutcome> ChooseCommandAsync(LabEnvironment bench, SceneAction action)
    {
        var jobs = bench.Terminal.Session.Jobs.All;
        return action switch
        {
            SceneAction.Run run => new(run.Command, null),
            SceneAction.Send send => new(PlaygroundCommands.Send(send, await CountRecordsAsync(bench)), null),
            SceneAction.AddConsumer add => new(PlaygroundCommands.AddConsumer(add.Group, jobs), null),
            SceneAction.RemoveConsumer remove when PlaygroundCommands.RemoveConsumer(remove.Group, jobs) is { } kill => new(kill, null),
            SceneAction.RemoveConsumer remove => new(null, new(
                $"{remove.Group} 그룹에는 백그라운드에서 실행 중인 컨슈머가 없습니다.",
                $"The group {remove.Group} has no consumer running in the background.")),
            SceneAction.StopBroker stop when IsUp(bench, stop.Broker) => new(PlaygroundCommands.StopBroker(stop.Broker), null),
            SceneAction.StopBroker stop => new(null, new($"{stop.Broker}번 브로커는 이미 멈춰 있습니다.", $"Broker {stop.Broker} is already stopped.")),
            SceneAction.StartBroker start when !IsUp(bench, start.Broker) => new(PlaygroundCommands.StartBroker(start.Broker), null),
            SceneAction.StartBroker start =>
                new(null, new($"{start.Broker}번 브로커는 아직 실행 중입니다.", $"Broker {start.Broker} is still running.")),
            SceneAction.Advance => new(null, null),
        };
    }

    private static bool IsUp(LabEnvironment bench, int broker) =>
        bench.Machine.Servers.Any(server => server.NodeId == broker && server.ExitCode is null);

    private static async Task<long> CountRecordsAsync(LabEnvironment bench)
    {
        if (await bench.ClusterAsync() is not { } cluster) return 0;
        return ListPartitions(await cluster.LookAsync()).Sum(partition => Math.Max(0, partition.EndOffset));
    }
}
