using KafkaQuiz.Differential.Tests.Banks;

namespace KafkaQuiz.Differential.Tests.Notes;

/// <summary>What the notes say about earlier releases, as far as Kafka can still format a cluster for them.</summary>
[Collection(nameof(OwnNodes))]
public sealed class ReleaseClaimTests(KafkaTools tools)
{
    [NeedsKafka]
    public async Task Share_groups_are_on_from_release_4_2()
    {
        CourseNotes.AssertSays("1.3", "share groups (since 4.2)");
        Assert.Contains("share.version=0", await FeaturesAsync("4.1"));
        Assert.Contains("share.version=1", await FeaturesAsync("4.2"));
    }

    [NeedsKafka]
    public async Task The_new_consumer_protocol_is_on_from_release_4_0()
    {
        CourseNotes.AssertSays("4.4", "generally available since Kafka 4.0");
        Assert.Contains("group.version=0", await FeaturesAsync("3.9"));
        Assert.Contains("group.version=1", await FeaturesAsync("4.0"));
    }

    [NeedsKafka]
    public async Task A_node_does_not_start_with_the_settings_of_a_ZooKeeper_cluster()
    {
        CourseNotes.AssertSays("5.1", "Kafka 4 cannot keep this metadata in ZooKeeper");
        string file = Path.Combine(tools.Folder, "zookeeper.properties");
        string[] lines = ["broker.id=1", $"zookeeper.connect={SingleNode.ReserveAddress()}"];
        await File.WriteAllLinesAsync(file, lines, TestContext.Current.CancellationToken);

        var run = await tools.RunAsync(["kafka-server-start", file]);

        Assert.Equal(1, run.Code);
        Assert.Contains("Missing required configuration \"process.roles\"", run.Errors, StringComparison.Ordinal);
    }

    [NeedsKafka]
    public async Task The_ELR_is_on_from_release_4_1()
    {
        CourseNotes.AssertSays("5.7", "Clusters created with 4.1 or later have the ELR by default.");
        Assert.Contains("eligible.leader.replicas.version=0", await FeaturesAsync("4.0"));
        Assert.Contains("eligible.leader.replicas.version=1", await FeaturesAsync("4.1"));
    }

    [NeedsKafka]
    public async Task The_oldest_metadata_that_Kafka_supports_is_that_of_release_3_3()
    {
        CourseNotes.AssertSays("2.2", "can be upgraded straight from 3.3 or later");

        var run = await tools.RunAsync(Mapping("3.2"));

        Assert.Contains("Supported metadata.version are: 3.3-", run.Output + run.Errors, StringComparison.Ordinal);
    }

    [NeedsKafka]
    public async Task The_last_release_before_4_0_is_3_9()
    {
        CourseNotes.AssertSays("2.2", "The last release before 4.0 is 3.9.");

        var run = await tools.RunAsync(Mapping("3.10"));

        Assert.Matches(@"Unknown metadata\.version '3\.10'.* 3\.9-IV\d, 4\.0-IV0", run.Output + run.Errors);
    }

    [NeedsKafka]
    public async Task A_new_cluster_stores_its_minimum_ISR_from_release_4_1()
    {
        CourseNotes.AssertSays("5.4", "clusters created with 4.1 or later **store** `min.insync.replicas` **in the cluster**");
        const string Settings = "release.properties";
        foreach (var (release, source) in new[] { ("4.0", "STATIC_BROKER_CONFIG"), ("4.1", "DYNAMIC_DEFAULT_BROKER_CONFIG") })
        {
            await using var node = new OwnNode(tools);
            node.Files.Write(Settings);
            await tools.SucceedAsync(
                ["kafka-storage", "format", "--standalone", "--release-version", release, "-t", ToolSteps.ClusterId, "-c", Settings]);

            await node.StartAsync("min.insync.replicas=2");

            await tools.UntilAsync(
                node.Tool("kafka-configs", "--describe", "--all", "--broker", "1"), $"synonyms={{{source}:min.insync.replicas=2");
        }
    }

    private static string[] Mapping(string release) => ["kafka-storage", "version-mapping", "--release-version", release];

    /// <summary>The feature levels with which a new cluster of that release starts.</summary>
    private async Task<string[]> FeaturesAsync(string release) =>
        (await tools.SucceedAsync(Mapping(release))).Split('\n', StringSplitOptions.TrimEntries);
}
