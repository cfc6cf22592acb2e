using KafkaQuiz.Content.Labs;
using KafkaQuiz.Labs.Collecting;
using KafkaQuiz.Labs.Egress;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Practice;
using KafkaQuiz.Replays.Replay;
using KafkaQuiz.TestKit;

namespace KafkaQuiz.Workbench.Tests.OwnClusters;

/// <summary>Two labs on 2.8's API versions; with <c>KAFKAQUIZ_TEST_VERSIONS=4.0,3.9,2.8</c>, every lab that allows an own cluster.</summary>
[Trait("Category", "Slow")]
[Trait("Category", "Long")]
public sealed class LabsOnOlderKafkaTests
{
    private const ulong Seed = 20261230;

    private static readonly string[] NeedKRaft =
    [
        "kraft-evidence", "who-is-who", "controller-failover", "lose-the-quorum",
        "three-node-cluster", "separate-roles", "broker-wide-defaults",
    ];

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public static TheoryData<string, string> Cases()
    {
        if (Environment.GetEnvironmentVariable("KAFKAQUIZ_TEST_VERSIONS") is not { Length: > 0 } releases)
            return new() { { "2.8", "clean-up" }, { "2.8", "controller-failover" } };

        var labs = ShippedCourse.Loaded.Content!.LabsOfKind(LabKind.Standard)
            .Where(lab => lab is { IsPracticeOnly: false, Cluster.Brokers: > 0 });
        return [.. releases.Split(',').SelectMany(release => labs.Select(lab => (release, lab.Id)))];
    }

    [Theory]
    [MemberData(nameof(Cases))]
    public async Task The_solution_passes_or_the_connection_check_names_the_version_needed(string release, string id)
    {
        var definition = ShippedCourse.Loaded.Content!.Lab(id)!;
        var proxy = new VersionProxy(release);

        var failure = await CheckConnectionAsync(definition.For(Seed), proxy);
        if (release == "2.8" && NeedKRaft.Contains(id))
        {
            Assert.Equal(new NotGradable(NotGradableCause.VersionTooOld, "3.3 (KRaft)"), failure?.Fault);
        }
        else
        {
            Assert.Null(failure);
            var replay = new LabReplay(new OlderReplayHost(proxy));
            var result = await replay.RunAsync(definition, Seed, name => name == LabReplay.Solution, Cancel);
            var tasks = result.Solution?.Tasks.Select(task => $"{task.Id} {task.State}: {task.Check.Observed.En}") ?? [];
            Assert.True(result.SolutionAccepted, $"{result.NotRun}{result.Solution?.Fault} {string.Join("; ", tasks)}");
        }

        Assert.Empty(proxy.Refused);
    }

    private static async Task<ConnectionFailure?> CheckConnectionAsync(Lab lab, VersionProxy proxy)
    {
        await using var cluster = await PracticeCluster.StartAsync(new() { Brokers = lab.Definition.Cluster.Brokers }, Cancel);
        var policy = new EgressPolicy(connect: proxy.ConnectAsync) { Timeouts = new(TestKit.Patience.Limit, TestKit.Patience.Limit) };
        return await ConnectionCheck.RunAsync(ClusterTarget.Of(cluster.BootstrapServers), policy, lab, Cancel);
    }
}
