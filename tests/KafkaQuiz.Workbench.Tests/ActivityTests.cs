using System.Net;
using KafkaQuiz.Console;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Content.Labs.Steps;
using KafkaQuiz.Labs.Collecting;
using KafkaQuiz.Labs.Egress;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Labs.Setup;
using KafkaQuiz.Practice;
using KafkaQuiz.Protocol;
using KafkaQuiz.Protocol.Client;
using KafkaQuiz.Protocol.Messages;
using KafkaQuiz.TestKit;
using Microsoft.Extensions.Time.Testing;

namespace KafkaQuiz.Workbench.Tests;

/// <summary>
/// What lets a grader sleep: <see cref="PracticeMachine.WhenActive"/> reports everything but its own reads, and
/// <see cref="ClusterEvidence.ValidFor"/> says when time alone matters.
/// </summary>
public sealed class ActivityTests
{
    private const string Orders = "--bootstrap-server localhost:9092 --topic orders";

    /// <summary>It moves only when a test says so: no timer of a cluster fires by chance.</summary>
    private readonly FakeTimeProvider _time = new(TimeProvider.System.GetUtcNow());

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("kafka-topics.sh " + Orders + " --alter --partitions 4")]
    [InlineData("kafka-topics.sh " + Orders + " --delete")]
    [InlineData("kafka-configs.sh " + Orders + " --alter --add-config retention.ms=1000")]
    [InlineData("echo paid | kafka-console-producer.sh " + Orders)]
    [InlineData("kafka-console-consumer.sh " + Orders + " --partition 0 --offset earliest --max-messages 1")]
    [InlineData("kafka-consumer-groups.sh " + Orders + " --group billing --reset-offsets --to-earliest --execute")]
    [InlineData("echo paid | kafka-console-producer.sh " + Orders + " --producer-property client.id=kafkaquiz")]
    public async Task A_command_is_activity_even_if_it_only_reads_records_or_uses_the_graders_client_id(string command)
    {
        await using var bench = await StartWithOrdersAsync(TimeProvider.System);
        var activity = await WaitUntilIdleAsync(bench);

        await RunAsync(bench, command);

        await activity.WaitAsync(Patience.Limit, Cancel);
    }

    [Fact]
    public async Task Every_action_on_a_broker_and_the_end_of_the_machine_are_activity()
    {
        foreach (var action in LabEnvironment.Actions.Values)
        {
            await using var bench = await StartWithOrdersAsync(_time);
            if (action == BrokerAction.Start) await bench.ActAsync(BrokerAction.Stop, 2);
            var activity = await WaitUntilIdleAsync(bench);
            await bench.ActAsync(action, 2);
            await activity.WaitAsync(Patience.Limit, Cancel);

            activity = await WaitUntilIdleAsync(bench);
            await bench.DisposeAsync();
            await activity.WaitAsync(Patience.Limit, Cancel);
        }
    }

    [Fact]
    public async Task Retention_is_activity_although_no_client_is_connected()
    {
        await using var bench = await StartWithOrdersAsync(_time);
        await RunAsync(bench, $"kafka-configs.sh {Orders} --alter --add-config retention.ms=1000");

        await AssertSeenOnActivityAsync(bench, cluster => cluster.Topics.Single().Partitions[0].StartOffset == 1);
    }

    [Fact]
    public async Task The_session_timeout_of_a_killed_leader_and_the_later_preferred_election_are_activity()
    {
        await using var bench = await StartWithOrdersAsync(_time);

        await bench.ActAsync(BrokerAction.Kill, 2);
        await AssertSeenOnActivityAsync(bench, cluster => cluster.Topics.Single().Partitions[0].Leader is 1 or 3);

        await bench.ActAsync(BrokerAction.Start, 2);
        await AssertSeenOnActivityAsync(bench, cluster => cluster.Topics.Single().Partitions[0].Leader == 2);
    }

    [Fact]
    public async Task The_session_timeout_of_a_consumer_that_vanished_is_activity()
    {
        await using var bench = await LabEnvironment.StartAsync(new LabEnvironmentOptions { Time = _time }, Cancel);
        await using (var consumer = await OpenConsumerAsync(bench))
        {
            await consumer.SendAsync(new FindCoordinatorRequest { CoordinatorKeys = ["billing"] }, cancel: Cancel);
            var join = new ConsumerGroupHeartbeatRequest
            {
                GroupId = "billing",
                MemberId = "member",
                RebalanceTimeoutMs = 300_000,
                SubscribedTopicNames = ["orders"],
                TopicPartitions = [],
            };
            Assert.Equal(ErrorCode.None, (await consumer.SendAsync(join, cancel: Cancel)).ErrorCode);
        }

        await AssertSeenOnActivityAsync(bench, cluster => cluster.Groups.All(group => group.Members.Count == 0));
    }

    [Fact]
    public async Task The_requests_of_an_idle_consumer_are_no_activity_unless_they_create_a_topic()
    {
        await using var bench = await LabEnvironment.StartAsync(new LabEnvironmentOptions { Time = _time }, Cancel);
        await using var consumer = await OpenConsumerAsync(bench);
        var activity = await WaitUntilIdleAsync(bench);

        await consumer.SendAsync(new HeartbeatRequest { GroupId = "billing", MemberId = "member" }, cancel: Cancel);
        await consumer.SendAsync(new MetadataRequest { Topics = [] }, cancel: Cancel);
        await LookAsync(bench);
        Assert.False(activity.IsCompleted);

        await consumer.SendAsync(new MetadataRequest { Topics = [new() { Name = "orders" }], AllowAutoTopicCreation = true }, cancel: Cancel);
        await activity.WaitAsync(Patience.Limit, Cancel);
    }

    [Fact]
    public async Task Finding_a_coordinator_is_activity_only_when_it_creates_the_offsets_topic()
    {
        await using var bench = await LabEnvironment.StartAsync(new LabEnvironmentOptions { Time = _time }, Cancel);
        await using var consumer = await OpenConsumerAsync(bench);
        var request = new FindCoordinatorRequest { CoordinatorKeys = ["billing"] };
        var activity = await WaitUntilIdleAsync(bench);
        await consumer.SendAsync(request, cancel: Cancel);
        await activity.WaitAsync(Patience.Limit, Cancel);

        activity = await WaitUntilIdleAsync(bench);
        await consumer.SendAsync(request, cancel: Cancel);
        await LookAsync(bench);

        Assert.False(activity.IsCompleted);
    }

    [Fact]
    public async Task An_empty_heartbeat_of_the_consumer_protocol_is_activity_only_when_it_brings_a_new_assignment()
    {
        await using var bench = await LabEnvironment.StartAsync(new LabEnvironmentOptions { Time = _time }, Cancel);
        await using var consumer = await OpenConsumerAsync(bench);
        await consumer.SendAsync(new FindCoordinatorRequest { CoordinatorKeys = ["billing"] }, cancel: Cancel);
        var join = new ConsumerGroupHeartbeatRequest
        {
            GroupId = "billing",
            MemberId = "member",
            RebalanceTimeoutMs = 300_000,
            SubscribedTopicNames = ["orders"],
            TopicPartitions = [],
        };
        int epoch = (await consumer.SendAsync(join, cancel: Cancel)).MemberEpoch;
        var heartbeat = new ConsumerGroupHeartbeatRequest { GroupId = "billing", MemberId = "member", MemberEpoch = epoch };

        var activity = await WaitUntilIdleAsync(bench);
        Assert.Equal(epoch, (await consumer.SendAsync(heartbeat, cancel: Cancel)).MemberEpoch);
        await LookAsync(bench);
        Assert.False(activity.IsCompleted);

        var creation = new MetadataRequest { Topics = [new() { Name = "orders" }], AllowAutoTopicCreation = true };
        await consumer.SendAsync(creation, cancel: Cancel);
        _time.Advance(TimeSpan.FromSeconds(5));
        activity = await WaitUntilIdleAsync(bench);
        Assert.NotNull((await consumer.SendAsync(heartbeat, cancel: Cancel)).Assignment);
        await activity.WaitAsync(Patience.Limit, Cancel);
    }

    [Fact]
    public async Task The_election_after_a_killed_controller_is_activity()
    {
        await using var bench = await StartWithOrdersAsync(_time);
        int controller = (await LookAsync(bench)).Controller;

        await bench.ActAsync(BrokerAction.Kill, controller);

        await AssertSeenOnActivityAsync(bench, cluster => cluster.Controller >= 0 && cluster.Controller != controller);
    }

    [Fact]
    public async Task Grading_an_untouched_standard_lab_is_no_activity_and_needs_no_timer()
    {
        var definitions = ShippedCourse.Loaded.Content!.LabsOfKind(LabKind.Standard);
        foreach (var definition in definitions.Where(definition => definition.Cluster is { Brokers: > 0, Machine: false }))
        {
            var lab = definition.For(1);
            await using var bench = await LabEnvironment.StartAsync(LabEnvironmentOptions.For(lab) with { Time = _time }, Cancel);
            await using var grader = await ConnectAsync(bench);
            Assert.True((await LabSetup.RunAsync(lab, await TargetAsync(bench), new EgressPolicy(), Cancel)).Done);
            var baseline = await grader.CollectAsync(EvidenceNeeds.Of(lab), null, null, Cancel);

            await Patience.UntilAsync(
                async () =>
                {
                    var activity = await WaitUntilIdleAsync(bench);
                    var evidence = await grader.CollectAsync(EvidenceNeeds.Of(lab), baseline, null, Cancel);
                    await LookAsync(bench);
                    return evidence.ValidFor > TimeSpan.Zero && !activity.IsCompleted;
                },
                $"the grader of {definition.Id} may sleep");
        }
    }

    [Theory]
    [InlineData("controller-failover", BrokerAction.Stop)]
    [InlineData("first-event", BrokerAction.Hang)]
    public async Task Evidence_with_a_silent_voter_or_a_broker_that_does_not_answer_is_valid_for_no_time(string id, BrokerAction action)
    {
        var lab = ShippedCourse.Loaded.Content!.LabsOfKind(LabKind.Standard).Single(definition => definition.Id == id).For(1);
        await using var bench = await LabEnvironment.StartAsync(new LabEnvironmentOptions { Brokers = 3, Time = _time }, Cancel);
        await using var grader = await ConnectAsync(bench);
        Assert.Equal(TimeSpan.MaxValue, (await grader.CollectAsync(EvidenceNeeds.Of(lab), null, null, Cancel)).ValidFor);

        // The grader asks the first broker until that fails.
        await bench.ActAsync(action, action == BrokerAction.Hang ? 1 : 3);
        _time.Advance(TimeSpan.FromSeconds(1));

        Assert.Equal(TimeSpan.Zero, (await grader.CollectAsync(EvidenceNeeds.Of(lab), null, null, Cancel)).ValidFor);
    }

    [Fact]
    public async Task A_count_that_builds_on_an_earlier_look_expires_because_compaction_moves_no_offset()
    {
        var lab = ShippedCourse.Loaded.Content!.LabsOfKind(LabKind.Standard).Single(definition => definition.Id == "first-event").For(1);
        var needs = EvidenceNeeds.Of(lab);
        await using var bench = await LabEnvironment.StartAsync(LabEnvironmentOptions.For(lab), Cancel);
        await RunAsync(bench, $"echo paid | kafka-console-producer.sh --bootstrap-server localhost:9092 --topic {needs.Topics.First()}");
        await using var grader = await ConnectAsync(bench);

        Assert.Equal(TimeSpan.MaxValue, (await grader.CollectAsync(needs, null, null, Cancel)).ValidFor);
        Assert.InRange((await grader.CollectAsync(needs, null, null, Cancel)).ValidFor, TimeSpan.Zero, TimeSpan.FromMinutes(1));
    }

    private static async Task<LabEnvironment> StartWithOrdersAsync(TimeProvider time)
    {
        var bench = await LabEnvironment.StartAsync(new LabEnvironmentOptions { Brokers = 3, Time = time }, Cancel);
        await RunAsync(bench, $"kafka-topics.sh {Orders} --create --replica-assignment 2:1:3");
        await RunAsync(bench, $"echo created | kafka-console-producer.sh {Orders}");
        return bench;
    }

    private static async Task<KafkaConnection> OpenConsumerAsync(LabEnvironment bench) => await KafkaConnection.OpenAsync(
        IPEndPoint.Parse((await bench.ServersAsync(["localhost:9092"]))!), new KafkaClientOptions { ClientId = "consumer" }, Cancel);

    private static async Task RunAsync(LabEnvironment bench, string line) =>
        Assert.Equal(0, await KafkaConsole.RunAsync(line, bench.Terminal.Session, new(TextWriter.Null, TextWriter.Null), Cancel));

    private static async Task<ClusterSnapshot> LookAsync(LabEnvironment bench) => await (await bench.ClusterAsync())!.LookAsync();

    private static async Task<ClusterTarget> TargetAsync(LabEnvironment bench) =>
        ClusterTarget.Of((await bench.ServersAsync([]))!) with
        {
            Where = bench.WhereAsync,
            Journal = bench.JournalAsync,
            Change = bench.ChangeAsync,
        };

    private static async Task<ClusterConnection> ConnectAsync(LabEnvironment bench) =>
        await ClusterConnection.OpenAsync(await TargetAsync(bench), new EgressPolicy(), TimeProvider.System, Cancel);

    /// <summary>The machine's next activity, once the work that is queued now has run.</summary>
    private static async Task<Task> WaitUntilIdleAsync(LabEnvironment bench)
    {
        while (true)
        {
            var activity = bench.Machine.WhenActive;
            await LookAsync(bench);
            if (!activity.IsCompleted) return activity;
        }
    }

    /// <summary>Lets the wall clock run, and looks only after activity, as a sleeping grader does.</summary>
    private async Task AssertSeenOnActivityAsync(LabEnvironment bench, Func<ClusterSnapshot, bool> isReached)
    {
        var activity = await WaitUntilIdleAsync(bench);
        Assert.False(isReached(await LookAsync(bench)));
        await Patience.UntilAsync(
            async () =>
            {
                _time.Advance(TimeSpan.FromSeconds(30));
                if (!activity.IsCompleted) return false;
                activity = bench.Machine.WhenActive;
                return isReached(await LookAsync(bench));
            },
            "the change is seen");
    }
}
