using System.Text.RegularExpressions;
using KafkaQuiz.Console.Jobs;
using KafkaQuiz.Console.Terminal;
using KafkaQuiz.Content.Scenes;
using KafkaQuiz.Practice;
using KafkaQuiz.Practice.Nodes;
using KafkaQuiz.TestKit;
using KafkaQuiz.Workbench.Playground;

namespace KafkaQuiz.Workbench.Tests;

public sealed class PlaygroundSceneTests
{
    public static TheoryData<string> SceneIds => new(Scenes.Select(scene => scene.Id));

    private static IReadOnlyList<PlaygroundScene> Scenes => ShippedCourse.Loaded.Content!.Scenes.WithoutLevels();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [Trait("Category", "Slow")]
    [Trait("Category", "Long")]
    [MemberData(nameof(SceneIds))]
    public async Task What_happens_in_a_scene_fits_its_right_prediction_and_no_other(string id)
    {
        var scene = Scenes.Single(candidate => candidate.Id == id);
        await using var bench = await StartAsync(scene.Setup);

        string output = "";
        foreach (var step in scene.Steps) output = await ActAsync(bench, step.Action);

        Assert.All(scene.Choices, choice => Assert.True(
            Regex.IsMatch(output, choice.Output) == choice.IsRight,
            $"\"{choice.Text.En}\" is marked {(choice.IsRight ? "right" : "wrong")}, but the last step printed:\n{output}"));
    }

    [Fact]
    public async Task An_action_that_cannot_be_done_says_why_and_enters_nothing()
    {
        await using var bench = await StartAsync(SceneSetup.Default);

        var noConsumer = await PlaygroundDriver.ActAsync(bench, new SceneAction.RemoveConsumer("billing"));
        var running = await PlaygroundDriver.ActAsync(bench, new SceneAction.StartBroker(1));
        bench.Terminal.Enter("cat");
        var busy = await PlaygroundDriver.ActAsync(bench, new SceneAction.Send(1, null));

        Assert.Contains("no consumer", noConsumer.Problem!.En, StringComparison.Ordinal);
        Assert.Contains("still running", running.Problem!.En, StringComparison.Ordinal);
        Assert.Contains("Ctrl+C", busy.Problem!.En, StringComparison.Ordinal);
        Assert.Equal("cat\n", bench.Terminal.Transcript.From(0)[^1].Text);
    }

    [Fact]
    public async Task A_setup_whose_command_fails_is_reported_with_the_output()
    {
        await using var bench = await LabEnvironment.StartAsync(PlaygroundDriver.Options, Cancel);
        var setup = SceneSetup.Default with { Config = new Dictionary<string, string> { ["no.such.setting"] = "1" } };

        var error = await Assert.ThrowsAsync<InvalidOperationException>(() => PlaygroundDriver.PrepareAsync(bench, setup, Cancel));

        Assert.Contains("Unknown topic config name", error.Message, StringComparison.Ordinal);
    }

    private static async Task<LabEnvironment> StartAsync(SceneSetup setup)
    {
        var bench = await LabEnvironment.StartAsync(PlaygroundDriver.Options, Cancel);
        await PlaygroundDriver.PrepareAsync(bench, setup, Cancel);
        return bench;
    }

    /// <summary>Waits for the cluster to settle first, as a learner who watches it does.</summary>
    /// <returns>What the command printed.</returns>
    private static async Task<string> ActAsync(LabEnvironment bench, SceneAction action)
    {
        var cluster = (await bench.ClusterAsync())!;
        await Patience.UntilAsync(async () => IsSettled(bench, await cluster.LookAsync()), "the groups and replicas to settle");

        long start = bench.Terminal.Transcript.End;
        Assert.Null((await PlaygroundDriver.ActAsync(bench, action)).Problem);
        await bench.Terminal.WhenIdle.WaitAsync(Patience.Limit, Cancel);
        if (action is SceneAction.StopBroker stop)
            await Patience.UntilAsync(async () => !RunningNodes(await cluster.LookAsync()).Contains(stop.Broker), "the broker to stop");
        if (action is SceneAction.StartBroker started)
            await Patience.UntilAsync(async () => RunningNodes(await cluster.LookAsync()).Contains(started.Broker), "the broker to start");

        var printed = bench.Terminal.Transcript.From(start)
            .Where(chunk => chunk is { Job: 0, Kind: ConsoleChunkKind.Output or ConsoleChunkKind.Error });
        return string.Concat(printed.Select(chunk => chunk.Text));
    }

    private static bool IsSettled(LabEnvironment bench, ClusterSnapshot cluster)
    {
        int consumers = bench.Terminal.Session.Jobs.All.Count(job => job.State == ConsoleJobState.Running);
        var running = RunningNodes(cluster);
        bool hasQuorum = running.Count * 2 > SceneAction.Brokers;
        var partitions = cluster.Topics.Where(topic => topic.Name == PlaygroundCommands.Topic).SelectMany(topic => topic.Partitions);
        return cluster.Groups.All(group => group.State is "Stable" or "Empty")
            && cluster.Groups.Sum(group => group.Members.Count) == consumers
            && (!hasQuorum || partitions.All(partition => running.SetEquals(partition.Isr)));
    }

    private static HashSet<int> RunningNodes(ClusterSnapshot cluster) =>
        [.. cluster.Nodes.Where(node => node.Process == NodeProcess.Running).Select(node => node.Id)];
}
