using KafkaQuiz.Console.Terminal;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Content.Scenes;
using KafkaQuiz.Labs.Checks;
using KafkaQuiz.Labs.Checks.Kinds;
using KafkaQuiz.Labs.Collecting;
using KafkaQuiz.Labs.Egress;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Practice;
using KafkaQuiz.Practice.Nodes;

namespace KafkaQuiz.Workbench.Playground;

/// <summary>
/// Plays the steps of a level. A level has no Ctrl+C and no live picture, so each action returns only when its effect can be drawn.
/// </summary>
public static class LevelDriver
{
    private const string InterruptedExitCode = "130";

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(50);

    /// <summary>Long enough for a consumer to join its group and read. A command that still runs then is waiting for more.</summary>
    private static readonly TimeSpan CommandTimeout = TimeSpan.FromSeconds(10);

    private static readonly TimeSpan SettleTimeout = TimeSpan.FromSeconds(20);

    private static readonly LocalizedText NotYet = new(
        "아직 목표대로 되지 않았습니다. 다시 실행하거나 이 레벨을 처음부터 다시 하세요.",
        "That has not reached the goal yet. Run it again, or restart the level.");

    /// <summary>Carries out an action, and lets the lab grader decide whether the step is done.</summary>
    /// <param name="bench">The playground.</param>
    /// <param name="policy">Lets the grader reach it.</param>
    /// <param name="action">The step's own action, or the line that the learner typed.</param>
    /// <param name="step">The step whose check must hold afterwards; null for none.</param>
    /// <param name="cancel">Ends the waiting, but not the command.</param>
    public static async Task<PlaygroundOutcome> PlayAsync(
        LabEnvironment bench, EgressPolicy policy, SceneAction action, SceneStep? step, CancellationToken cancel)
    {
        var outcome = await CompleteAsync(bench, action, cancel);
        if (outcome.Problem is not null || step?.Check is not { } check || await HoldsAsync(bench, policy, check, cancel)) return outcome;

        // A background consumer with a misspelt option may not have failed yet, and the page quotes its error.
        await WaitUntilAsync(bench, HaveConsumersJoinedOrFailed, cancel);
        return outcome with { Problem = step.IsTyped ? LevelMistakes.Describe(step.Parts, outcome.Command ?? "") : NotYet };
    }

    /// <summary>Sends one more order, and first gives each group whose consumer has ended a new one, so that the order is read.</summary>
    public static async Task<PlaygroundOutcome> FlowAsync(LabEnvironment bench, CancellationToken cancel)
    {
        var sketch = await LevelSketch.DrawAsync(bench, SketchDetail.Groups);
        var ended = sketch.Consumers.Where(consumer => consumer.Member is null).Select(consumer => consumer.Group).OfType<string>();
        foreach (string group in ended.Where(SceneAction.IsName)) await CompleteAsync(bench, new SceneAction.AddConsumer(group), cancel);
        return await CompleteAsync(bench, new SceneAction.Send(1, null), cancel);
    }

    /// <summary>Waits until the groups have rebalanced and read everything, and the replicas are in sync. It gives up silently.</summary>
    public static async Task SettleAsync(LabEnvironment bench, CancellationToken cancel)
    {
        await WaitUntilAsync(bench, IsSettled, cancel);
    }

    /// <summary>The last line that was entered, and what it printed. Of background commands, only errors count.</summary>
    /// <param name="bench">The playground.</param>
    /// <param name="withErrors">Whether to include standard error, where a command that works prints only notes for experts.</param>
    /// <returns>With the first line of its complaint in <c>Error</c>, which is empty unless a command failed.</returns>
    public static (string Line, string Output, string Error) ReadLastCommand(LabEnvironment bench, bool withErrors)
    {
        var chunks = bench.Terminal.Transcript.From(0).ToList();
        int typed = chunks.FindLastIndex(chunk => chunk is { Job: 0, Kind: ConsoleChunkKind.Typed, Text: not "^C\n" });
        if (typed < 0) return ("", "", "");
        var since = chunks.Skip(typed).ToList();
        var printed = since.Where(chunk =>
            chunk is { Job: 0, Kind: ConsoleChunkKind.Output } || (withErrors && chunk.Kind == ConsoleChunkKind.Error));
        string output = string.Concat(printed.Select(chunk => chunk.Text)).TrimEnd();

        // The shell first prints a background command's numbers, such as "[2] 4711", which are no complaint.
        string complaint = output.Split('\n').FirstOrDefault(line => line.Any(char.IsLetter), "");
        string error = withErrors && since.Exists(IsFailure) ? complaint : "";
        return (chunks[typed].Text.Trim().Split('\n')[0], output, error);

        // A background command ends with the shell's notice, such as "[2]+ Exit 1".
        static bool IsFailure(ConsoleChunk chunk) => chunk is { Kind: ConsoleChunkKind.Exit, Text: not ("0" or InterruptedExitCode) }
            || (chunk.Kind == ConsoleChunkKind.Notice && chunk.Text.Contains(" Exit ", StringComparison.Ordinal));
    }

    private static async Task<PlaygroundOutcome> CompleteAsync(LabEnvironment bench, SceneAction action, CancellationToken cancel)
    {
        // The previous request may have been abandoned while its command ran.
        await InterruptAsync(bench, cancel);
        var outcome = await PlaygroundDriver.ActAsync(bench, action);
        if (outcome.Problem is not null) return outcome;

        await Task.WhenAny(bench.Terminal.WhenIdle, Task.Delay(CommandTimeout, cancel));
        await InterruptAsync(bench, cancel);
        await SettleAsync(bench, cancel);
        return outcome;
    }

    private static async Task InterruptAsync(LabEnvironment bench, CancellationToken cancel)
    {
        if (!bench.Terminal.IsBusy && !bench.Terminal.IsContinuing) return;
        bench.Terminal.Interrupt();
        await Task.WhenAny(bench.Terminal.WhenIdle, Task.Delay(CommandTimeout, cancel));
    }

    private static async Task WaitUntilAsync(
        LabEnvironment bench, Func<LabEnvironment, ClusterSnapshot, bool> holds, CancellationToken cancel)
    {
        for (var waited = TimeSpan.Zero; waited < SettleTimeout; waited += PollInterval)
        {
            if (await bench.ClusterAsync() is not { } cluster || holds(bench, await cluster.LookAsync())) return;
            await Task.Delay(PollInterval, cancel);
        }
    }

    private static bool HaveConsumersJoinedOrFailed(LabEnvironment bench, ClusterSnapshot cluster) =>
        cluster.Groups.Sum(group => group.Members.Count) >= PlaygroundCommands.CountSubscribingConsumers(bench.Terminal.Session.Jobs.All);

    private static bool IsSettled(LabEnvironment bench, ClusterSnapshot cluster)
    {
        var running = cluster.Nodes.Where(node => node.Process == NodeProcess.Running).Select(node => node.Id).ToHashSet();
        var partitions = PlaygroundDriver.ListPartitions(cluster);
        bool hasQuorum = running.Count * 2 > SceneAction.Brokers;
        if (!hasQuorum) return true;

        bool isStopping = bench.Machine.Servers.Count(server => server.ExitCode is null) != running.Count;
        return !isStopping
            && partitions.All(partition => running.SetEquals(partition.Isr) && partition.HighWatermark == partition.EndOffset)
            && cluster.Groups.Sum(group => group.Members.Count) >= PlaygroundCommands.CountConsumers(bench.Terminal.Session.Jobs.All)
            && cluster.Groups.All(group => group.State == "Empty" || (group.State == "Stable" && HasReadAll(group)));

        bool HasReadAll(ClusterSnapshot.Group group) => group.Members.Count == 0 || partitions.All(partition =>
        {
            var commit = group.Offsets.FirstOrDefault(offset => offset.Partition == partition.Index);
            long position = cluster.FindRead(group.Id, PlaygroundCommands.Topic, partition.Index) ?? commit?.Offset ?? 0;
            return position >= partition.HighWatermark;
        });
    }

    private static async Task<bool> HoldsAsync(LabEnvironment bench, EgressPolicy policy, Check check, CancellationToken cancel)
    {
        if (await bench.ServingAsync([]) is not { } servers) return false;
        var needs = new EvidenceNeeds();
        foreach (var part in check.Everything()) CheckKinds.For(part).AddNeeds(part, needs);

        var target = ClusterTarget.Of(servers) with { Where = bench.WhereAsync, Journal = bench.JournalAsync, Access = bench.GraderAccess };
        try
        {
            await using var connection = await ClusterConnection.OpenAsync(target, policy, bench.Time, cancel);
            var evidence = await connection.CollectAsync(needs, baseline: null, memory: null, cancel);
            return CheckGrading.Evaluate(check, new Scene(evidence, null)).Outcome == CheckOutcome.Holds;
        }
        catch (NotGradableException)
        {
            return false;
        }
    }
}
