using Confluent.Kafka;
using Confluent.Kafka.Admin;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Content.Labs.Checks;
using KafkaQuiz.Labs.Checks;
using KafkaQuiz.Labs.Checks.Kinds;
using KafkaQuiz.Labs.Collecting;
using KafkaQuiz.Labs.Egress;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Practice;
using KafkaQuiz.Protocol.Client;
using KafkaQuiz.TestKit;
using GroupProtocol = Confluent.Kafka.GroupProtocol;

namespace KafkaQuiz.Labs.Tests.Collecting;

/// <summary>A cluster whose ACLs let the learner's user do little: the right that is missing is named, and only checks that need it are not gradable.</summary>
public sealed class MissingRightsTests : IAsyncLifetime
{
    private static readonly PracticeUser Root = new("root", "root-secret") { IsSuperUser = true };
    private static readonly PracticeUser Ann = new("ann", "ann-secret");

    private PracticeCluster _cluster = null!;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        _cluster = await PracticeCluster.StartAsync(new PracticeClusterOptions { Brokers = 1, Security = new() { Users = [Root, Ann] } }, Cancel);
        using var admin = new AdminClientBuilder(Config()).SetLogHandler((_, _) => { }).Build();
        await admin.CreateTopicsAsync([new() { Name = "orders", NumPartitions = 3 }, new() { Name = "hidden" }]);
        await admin.CreateAclsAsync([MayDescribe(ResourceType.Topic, "orders"), MayDescribe(ResourceType.Group, "readers")]);
    }

    public async ValueTask DisposeAsync() => await _cluster.DisposeAsync();

    [Fact]
    public async Task Settings_need_DescribeConfigs_and_records_need_Read_and_what_needs_neither_is_graded()
    {
        Assert.Equal(CheckOutcome.Holds, (await JudgeAsync(new TopicPartitions("orders", new(EqualTo: 3)))).Outcome);
        await LacksAsync(new TopicConfig("orders", "retention.ms", new(EqualTo: "1"), null), "Topic:DescribeConfigs");
        await LacksAsync(new BrokerConfig(null, false, "log.retention.ms", new(EqualTo: "1"), null, [], []), "Cluster:DescribeConfigs");
        // Of an empty topic there is nothing to read.
        using (var producer = new ProducerBuilder<Null, string>(Config()).SetLogHandler((_, _) => { }).Build())
            await producer.ProduceAsync("orders", new() { Value = "one" }, Cancel);
        await LacksAsync(new RecordCount("orders", null, null, null, null, new(AtLeast: 1)), "Topic:Read");
        await LacksAsync(new OpenTransactions("orders", false, new(EqualTo: 0)), "Topic:Read");
        await LacksAsync(new TopicExists("hidden"), "Topic:Describe");
    }

    [Fact]
    public async Task What_the_cluster_and_groups_tell_needs_Describe_on_them()
    {
        await LacksAsync(new QuorumLeader(true, null, null), "Cluster:Describe");
        await LacksAsync(new Reassignments(null, new(EqualTo: 0)), "Cluster:Describe");
        await LacksAsync(new LogDirs(null, null, new(AtLeast: 1)), "Cluster:Describe");
        await LacksAsync(new GroupState("others", ["empty"]), "Group:Describe");
        await LacksAsync(new CommittedOffset("others", "orders", 0, new(EqualTo: 1)), "Group:Describe");
    }

    [Fact]
    public async Task A_group_that_holds_a_topic_which_the_user_may_not_describe_is_not_called_missing()
    {
        using var consumer = new ConsumerBuilder<Ignore, Ignore>(new ConsumerConfig(Config()) { GroupId = "readers", GroupProtocol = GroupProtocol.Consumer }).SetLogHandler((_, _) => { }).Build();
        consumer.Subscribe("hidden");
        await consumer.UntilAssignedAsync(1);
        await LacksAsync(new GroupMembers("readers", null, new(EqualTo: 1)), "Topic:Describe");
        consumer.Close();
    }

    [Theory]
    [InlineData("measure-growth", AclOperation.All, "Cluster:Describe")]
    [InlineData("kraft-evidence", AclOperation.All, "Cluster:Describe")]
    [InlineData("manual-commit", AclOperation.All, "Group:Describe")]
    [InlineData("topic-override", AclOperation.Read, "Topic:DescribeConfigs")]
    [InlineData("same-key-same-partition", AclOperation.Describe, "Topic:Read")]
    [InlineData("same-key-same-partition", AclOperation.All, null)]
    public async Task The_connection_check_names_a_missing_permission_before_the_work(string id, AclOperation onTopics, string? missing)
    {
        using var admin = new AdminClientBuilder(Config()).SetLogHandler((_, _) => { }).Build();
        var topics = MayDescribe(ResourceType.Topic, "*");
        topics.Entry.Operation = onTopics;
        await admin.CreateAclsAsync([topics]);
        var lab = ShippedCourse.Loaded.Content!.Lab(id)!.For(1);
        await using var links = BrokerLinks.ForReading(Target(), new EgressPolicy { Timeouts = new(Patience.Limit, Patience.Limit) });

        var unmet = await new LabRequirements(lab, links, Cancel).FindUnmetAsync();

        Assert.Equal((missing is null, missing), (unmet is null, unmet?.Right));
    }

    private ClusterTarget Target() => ClusterTarget.Of(_cluster.BootstrapServers) with
    {
        Sasl = new SaslCredentials(KafkaQuiz.Protocol.Client.SaslMechanism.ScramSha256, Ann.Name, Ann.Password),
    };

    private async Task LacksAsync(Check check, string right)
    {
        var verdict = await JudgeAsync(check);
        Assert.Equal((CheckOutcome.NotGradable, NotGradableCause.NotAuthorized, right), (verdict.Outcome, verdict.Fault?.Cause, verdict.Fault?.Right));
        Assert.Contains($"Grant the user {right.Split(':')[1]} on ", verdict.Fault!.Message.En, StringComparison.Ordinal);
    }

    private async Task<CheckVerdict> JudgeAsync(Check check)
    {
        var needs = new EvidenceNeeds();
        CheckKinds.For(check).AddNeeds(check, needs);
        await using var connection = await ClusterConnection.OpenAsync(Target(), new EgressPolicy(), TimeProvider.System, Cancel);
        return CheckGrading.Evaluate(check, new Scene(await connection.CollectAsync(needs, null, null, Cancel), null));
    }

    private static AclBinding MayDescribe(ResourceType type, string name) => new()
    {
        Pattern = new() { Type = type, Name = name, ResourcePatternType = ResourcePatternType.Literal },
        Entry = new() { Principal = "User:ann", Host = "*", Operation = AclOperation.Describe, PermissionType = AclPermissionType.Allow },
    };

    private ClientConfig Config() => new()
    {
        BootstrapServers = _cluster.BootstrapServers,
        SecurityProtocol = SecurityProtocol.SaslPlaintext,
        SaslMechanism = Confluent.Kafka.SaslMechanism.Plain,
        SaslUsername = Root.Name,
        SaslPassword = Root.Password,
    };
}
