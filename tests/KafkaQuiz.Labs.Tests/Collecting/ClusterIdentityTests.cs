using System.Text.RegularExpressions;
using KafkaQuiz.Content.Labs.Checks;
using KafkaQuiz.Content.Labs.Steps;
using KafkaQuiz.Labs.Collecting;
using KafkaQuiz.Labs.Egress;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Labs.Setup;
using KafkaQuiz.Practice;
using KafkaQuiz.TestKit;

namespace KafkaQuiz.Labs.Tests.Collecting;

/// <summary>Evidence shows which cluster a learner has named.</summary>
public sealed partial class ClusterIdentityTests(RealKafka kafka)
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_practice_cluster_is_recognised()
    {
        await using var cluster = await PracticeCluster.StartAsync(new PracticeClusterOptions { Brokers = 1 }, Cancel);
        await using var connection = await ConnectAsync(cluster.BootstrapServers);

        Assert.True((await CollectAsync(connection, "orders")).Cluster.Value!.IsPractice);
    }

    [Fact]
    [Trait("Category", "External")]
    public async Task A_real_Kafka_is_not_taken_for_a_practice_cluster()
    {
        await using var connection = await ConnectAsync(await kafka.OneBrokerAsync());

        Assert.False((await CollectAsync(connection, "orders")).Cluster.Value!.IsPractice);
    }

    [Fact]
    public async Task Two_learners_on_one_cluster_have_a_topic_id_in_common_but_no_name()
    {
        await using var cluster = await PracticeCluster.StartAsync(new PracticeClusterOptions { Brokers = 1 }, Cancel);
        await using var first = await ConnectAsync(cluster.BootstrapServers);
        await using var second = await ConnectAsync(cluster.BootstrapServers);
        Assert.Empty(ClusterIds.TopicIdsIn(await CollectAsync(second, "of-second")));

        await CreateAsync(cluster, "of-first");
        var ofFirst = await CollectAsync(first, "of-first");
        await CreateAsync(cluster, "of-second");
        var ofSecond = await CollectAsync(second, "of-second");

        Assert.Single(ClusterIds.TopicIdsIn(ofFirst).Intersect(ClusterIds.TopicIdsIn(ofSecond)));
        Assert.DoesNotContain("of-first", EvidenceJson.Write(ofSecond), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("fMCL8kv1SWm87L_Md-I2hg", true)]
    [InlineData("5L6g3nShT-eMCtK--X86sw", false)]
    [InlineData("my-cluster", false)]
    [InlineData("", false)]
    public void Only_a_generated_cluster_id_is_unique(string id, bool isUnique) => Assert.Equal(isUnique, ClusterIds.IsUnique(id));

    [Fact]
    public void No_cluster_id_of_our_compose_files_is_unique()
    {
        var files = Directory.GetFiles(Path.Combine(Repository.Root, "labs"), "compose*.yaml", SearchOption.AllDirectories);
        var ids = files.SelectMany(file => ClusterIdSetting().Matches(File.ReadAllText(file))).Select(match => match.Groups[1].Value);

        Assert.NotEmpty(files);
        Assert.DoesNotContain(ids, ClusterIds.IsUnique);
    }

    private static Task<ClusterConnection> ConnectAsync(string servers) =>
        ClusterConnection.OpenAsync(ClusterTarget.Of(servers), new EgressPolicy(), TimeProvider.System, Cancel);

    private static Task<ClusterEvidence> CollectAsync(ClusterConnection connection, string topic) =>
        connection.CollectAsync(EvidenceNeeds.Of(TestLab.Of(TestLab.Task("created", new TopicExists(topic)))), null, null, Cancel);

    private static async Task CreateAsync(PracticeCluster cluster, string topic)
    {
        var lab = TestLab.Of() with { Setup = [new CreateTopic(topic, 1, 1, new Dictionary<string, string>())] };
        Assert.True((await LabSetup.RunAsync(lab, ClusterTarget.Of(cluster.BootstrapServers), new EgressPolicy(), Cancel)).Done);
    }

    [GeneratedRegex(@"CLUSTER_ID\W+([\w-]{22})")]
    private static partial Regex ClusterIdSetting();
}
