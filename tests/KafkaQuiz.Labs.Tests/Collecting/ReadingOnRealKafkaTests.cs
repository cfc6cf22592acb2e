using KafkaQuiz.Content.Labs;
using KafkaQuiz.Content.Labs.Steps;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Replays.LocalKafka;
using KafkaQuiz.Replays.Replay;
using KafkaQuiz.TestKit;

namespace KafkaQuiz.Labs.Tests.Collecting;

/// <summary>What <c>__consumer_offsets</c> shows of Kafka's own console consumer.</summary>
[Trait("Category", "External")]
public sealed class ReadingOnRealKafkaTests(RealKafka kafka)
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_consumer_that_started_at_the_end_has_not_read_the_message()
    {
        var lab = Draw("cli-roundtrip");
        var (topic, group) = (lab.Vars["topic"], lab.Vars["group"]);
        var attempt = lab.Wrong.Single(wrong => wrong.Name == "begun-at-the-end-and-the-partition-guessed");
        await using var cluster = await OpenAsync(lab);
        await using var look = new LabLook(lab, cluster);
        await using var runner = new StepRunner(cluster, look);

        foreach (var step in attempt.Does)
            await runner.RunAsync(step is ConsoleStep console ? Consumer(console, lab, "") with { Background = true } : step, Cancel);

        LabVerdict verdict = null!;
        await TestKit.Patience.UntilAsync(
            async () => (verdict = await look.GradeAsync(Cancel)).IsComplete || HasHint(verdict, "yet it has not read"),
            $"{group} commits the end of {topic}");
        Assert.Equal([TaskState.Done, TaskState.Done, TaskState.Open], verdict.Tasks.Select(task => task.State));
    }

    [Fact]
    public async Task Reading_counts_although_the_topic_was_deleted_before_a_snapshot_saw_it()
    {
        var lab = Draw("clean-up");
        await using var cluster = await OpenAsync(lab);
        await using var look = new LabLook(lab, cluster);
        await using var runner = new StepRunner(cluster, look);
        await look.GradeAsync(Cancel);

        // It stops within a batch, so it seeks back and commits no leader epoch.
        await cluster.RunAsync(Consumer((ConsoleStep)lab.Solution[0], lab, "--from-beginning --max-messages 10"), Cancel);
        var config = new Confluent.Kafka.AdminClientConfig { BootstrapServers = await cluster.ServersAsync(Cancel) };
        using var admin = new Confluent.Kafka.AdminClientBuilder(config).Build();
        await admin.DeleteGroupsAsync([lab.Vars["group"]]);
        await admin.DeleteTopicsAsync([lab.Vars["topic"]]);
        await runner.RunAsync(lab.Solution.OfType<Answer>().Single(), Cancel);

        Assert.All((await look.SettleAsync(patient: true, Cancel)).Tasks, task => Assert.Equal(TaskState.Done, task.State));
    }

    private static bool HasHint(LabVerdict verdict, string text) =>
        verdict.Tasks.Any(task => task.Hint?.En.Contains(text, StringComparison.Ordinal) == true);

    private static ConsoleStep Consumer(ConsoleStep step, Lab lab, string options) =>
        step with { Run = $"kafka-console-consumer.sh --topic {lab.Vars["topic"]} --group {lab.Vars["group"]} {options}", Seconds = 120 };

    /// <summary>With fresh names, because the cluster may outlive the test.</summary>
    private static Lab Draw(string id) => ShippedCourse.Loaded.Content!.Lab(id)!.For(BitConverter.ToUInt64(Guid.NewGuid().ToByteArray()));

    private async Task<IReplayCluster> OpenAsync(Lab lab)
    {
        var home = KafkaHome.Find(out string? missing);
        Assert.SkipWhen(home is null, $"Needs a real Kafka: {missing}");
        var cluster = new GivenReplayCluster(await kafka.OneBrokerAsync(), home);
        await LabReplay.PrepareAsync(lab, cluster, Cancel);
        return cluster;
    }
}
