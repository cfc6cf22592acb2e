using KafkaQuiz.Content.Notes;
using KafkaQuiz.Content.Scenes;
using KafkaQuiz.Practice;
using KafkaQuiz.Practice.Nodes;

namespace KafkaQuiz.Workbench.Playground;

/// <summary>Prepares the cluster of a study note, and types the note's examples into its terminal.</summary>
public static class NoteDriver
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(50);

    /// <summary>The workbench that a note asks for.</summary>
    public static LabEnvironmentOptions GetOptions(NoteSetup setup) =>
        PlaygroundDriver.Options with { Brokers = Math.Max(1, setup.Brokers), Machine = setup.Brokers == 0 };

    /// <summary>The brokers' addresses in the terminal, comma-separated.</summary>
    public static string GetServers(NoteSetup setup) => string.Join(',', NodeProperties.Servers(GetOptions(setup).Brokers));

    /// <summary>Prepares a new workbench that was started with <see cref="GetOptions"/>.</summary>
    /// <exception cref="InvalidOperationException">A command failed. The message has its output.</exception>
    public static async Task PrepareAsync(LabEnvironment bench, NoteSetup setup, CancellationToken cancel)
    {
        foreach (string command in setup.Commands)
        {
            await PlaygroundDriver.CompleteAsync(bench, new SceneAction.Run(command), cancel);
            await SettleAsync(bench, cancel);
        }
    }

    /// <summary>Enters an example with its input, and returns while it runs.</summary>
    public static async Task<PlaygroundOutcome> RunAsync(LabEnvironment bench, NoteCommand example)
    {
        // Lines that are pasted with a command appear one by one behind its prompt, as the note shows them.
        var outcome = await PlaygroundDriver.ActAsync(bench, new SceneAction.Run(string.Join('\n', [example.Line, .. example.Input])));
        if (outcome.Problem is null && example.Input.Count > 0) bench.Terminal.EndInput();
        return outcome;
    }

    /// <summary>
    /// Waits for the prompt, and for the cluster to take in a broker that the command started or stopped. A reader takes that long
    /// between two examples anyway, and the next one's output depends on it.
    /// </summary>
    public static async Task SettleAsync(LabEnvironment bench, CancellationToken cancel)
    {
        await bench.Terminal.WhenIdle.WaitAsync(cancel);
        while (await bench.ClusterAsync() is { } cluster && !IsSettled(await cluster.LookAsync()))
        {
            await Task.Delay(PollInterval, cancel);
        }
    }

    private static bool IsSettled(ClusterSnapshot cluster)
    {
        var running = cluster.Nodes.Where(node => node.Process == NodeProcess.Running).Select(node => node.Id).ToHashSet();
        var withLeader = cluster.Topics.SelectMany(topic => topic.Partitions).Where(partition => partition.Leader >= 0);
        return cluster.Nodes.All(node => node.Process != NodeProcess.Starting)
            && withLeader.All(partition => partition.Replicas.Where(running.Contains).ToHashSet().SetEquals(partition.Isr));
    }
}
