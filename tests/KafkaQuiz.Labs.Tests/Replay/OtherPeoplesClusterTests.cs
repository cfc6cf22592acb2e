using Confluent.Kafka;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Content.Labs.Steps;
using KafkaQuiz.Practice;
using KafkaQuiz.Replays.LocalKafka;
using KafkaQuiz.Replays.Replay;
using KafkaQuiz.Testing;
using KafkaQuiz.TestKit;

namespace KafkaQuiz.Labs.Tests.Replay;

public sealed class OtherPeoplesClusterTests
{
    private static readonly SharedClusterRule Rule = new(new HashSet<string> { "orders", "billing", "web-logs" });

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    [Trait("Category", "External")]
    public async Task A_cluster_named_in_the_environment_is_not_given_to_tests()
    {
        await using var contributors = await PracticeCluster.StartAsync(new() { Brokers = 1 }, Cancel);
        await using var kafka = new RealKafka();
        Environment.SetEnvironmentVariable("KAFKA_BOOTSTRAP", contributors.BootstrapServers);
        try
        {
            Assert.NotEqual(contributors.BootstrapServers, await kafka.OneBrokerAsync());
        }
        finally
        {
            InheritedEnvironment.Clear();
        }

        Assert.Null(Environment.GetEnvironmentVariable("KAFKA_BOOTSTRAP"));
    }

    [Theory]
    [InlineData("KAFKAQUIZ_DATABASE", true)]
    [InlineData("KAFKAQUIZ_DATA", true)]
    [InlineData("KAFKAQUIZ_SMTP", true)]
    [InlineData("KAFKAQUIZ_EVENTS", true)]
    [InlineData("PGHOSTADDR", true)]
    [InlineData("COMPOSE_PROJECT_NAME", true)]
    [InlineData("KAFKAQUIZ_TEST_DATABASE", false)]
    [InlineData("KAFKA_HOME", false)]
    public void Tests_do_not_inherit_variables_that_name_a_contributors_services(string name, bool isRemoved) =>
        Assert.Equal(isRemoved, InheritedEnvironment.IsRemoved(name));

    [Fact]
    public async Task A_replay_leaves_a_topic_alone_that_the_given_cluster_already_had()
    {
        var lab = ShippedCourse.Loaded.Content!.Lab("six-partitions")!;
        string topic = lab.For(7).Vars["topic"];
        await using var cluster = await PracticeCluster.StartAsync(new() { Brokers = 3 }, Cancel);
        using var admin = new AdminClientBuilder(new AdminClientConfig { BootstrapServers = cluster.BootstrapServers }).Build();
        await admin.CreateTopicsAsync([new() { Name = topic, NumPartitions = 1, ReplicationFactor = 1 }]);

        var result = await new LabReplay(new GivenReplayHost(cluster.BootstrapServers, home: null)).RunAsync(lab, 7, Cancel);

        Assert.Contains("the replay did not create", result.NotRun, StringComparison.Ordinal);
        Assert.Single(admin.GetMetadata(topic, TestKit.Patience.Limit).Topics[0].Partitions);
    }

    [Theory]
    [InlineData("kafka-topics.sh --delete --topic orders")]
    [InlineData("kafka-topics.sh --delete --topic='ord.*'")]
    [InlineData("kafka-topics.sh --delete --topic web.logs")]
    [InlineData("kafka-console-producer.sh --topic orders")]
    [InlineData("kafka-console-consumer.sh --topic new --command-property group.id=billing")]
    [InlineData("kafka-consumer-groups.sh --delete --all-groups")]
    [InlineData("kafka-configs.sh --alter --entity-type brokers --entity-default --add-config log.retention.ms=1")]
    [InlineData("kafka-configs.sh --alter --broker 1 --add-config log.retention.ms=1")]
    [InlineData("kafka-leader-election.sh --election-type unclean --all-topic-partitions")]
    [InlineData("kafka-server-stop.sh")]
    public void A_command_that_could_change_what_was_there_is_refused(string command) =>
        Assert.NotNull(Rule.FindObjection(new ConsoleStep(command, null, false, 30)));

    [Theory]
    [InlineData("kafka-topics.sh --delete --topic orders-x7k2")]
    [InlineData("kafka-topics.sh --describe --topic orders")]
    [InlineData("kafka-configs.sh --alter --entity-type topics --entity-name orders-x7k2 --add-config retention.ms=1")]
    [InlineData("kafka-metadata-quorum.sh describe --status")]
    public void A_command_that_reads_or_changes_a_new_topic_is_allowed(string command) =>
        Assert.Null(Rule.FindObjection(new ConsoleStep(command, null, false, 30)));

    [Fact]
    public void Other_steps_are_refused_for_existing_names_too()
    {
        LabStep[] steps =
        [
            new DeleteTopic("orders"), new CommitOffset("billing", "new", 0, 0), new WriteFile("move.json", """{"topic":"orders"}"""),
        ];

        Assert.All(steps, step => Assert.NotNull(Rule.FindObjection(step)));
    }
}
