// More than 300 lines: every way in which a broker may be hostile, side by side.
using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using System.Text;
using KafkaQuiz.Basics;
using KafkaQuiz.Labs.Collecting;
using KafkaQuiz.Labs.Egress;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Labs.Tallies;
using KafkaQuiz.Protocol;
using KafkaQuiz.Protocol.Messages;

namespace KafkaQuiz.Labs.Tests.Egress;

/// <summary>A broker that names addresses it should not: no connection may leave for them, and the learner is told.</summary>
public sealed class HostileBrokerTests
{
    private static readonly CancellationToken Cancel = TestContext.Current.CancellationToken;

    [Fact]
    public async Task No_connection_reaches_the_own_ports_metadata_services_or_ipv6_loopback()
    {
        const int Web = 5080;
        await using var broker = new FakeBroker();
        broker.Names =
        [
            (1, "127.0.0.1", broker.Port), (2, "127.0.0.1", Web), (3, "localhost", Web), (4, "169.254.169.254", 80), (5, "::1", Web),
            (6, "::ffff:127.0.0.1", Web), (7, "0.0.0.0", Web), (8, "2130706433", Web),
        ];
        broker.Coordinator = ("127.0.0.1", Web);
        broker.Listeners = $"PLAINTEXT://127.0.0.1:{Web},EXTERNAL://localhost:{Web},V6://[::1]:{Web},META://169.254.169.254:80,MAPPED://[::ffff:127.0.0.1]:{Web},SECURE://127.0.0.1:{Web}";
        var names = new ConcurrentBag<string>();
        var servers = new OwnServers(broker.Port);
        var policy = servers.Policy(ownPorts: [Web], resolve: (name, _) =>
        {
            names.Add(name);
            return Task.FromResult<IPAddress[]>([IPAddress.Loopback, IPAddress.IPv6Loopback]);
        });

        await using (var connection = await OpenAsync(policy, broker.Port))
        {
            for (var i = 0; i < 2; i++) await connection.CollectAsync(Everything(), null, null, Cancel);
        }

        Assert.NotEmpty(servers.Asked);
        Assert.All(servers.Asked, endpoint => Assert.Equal(new IPEndPoint(IPAddress.Loopback, broker.Port), endpoint));
        Assert.True(names.Count == names.Distinct().Count(), "A name was resolved twice.");
    }

    [Fact]
    public async Task Control_an_advertised_address_that_is_allowed_is_connected_to()
    {
        // What the tests around this one look for would be noted, were it not for the policy.
        const int Elsewhere = 40_000;
        await using var broker = new FakeBroker();
        broker.Names = [(1, "127.0.0.1", broker.Port), (2, "127.0.0.1", Elsewhere)];
        var servers = new OwnServers(broker.Port);
        await using (var connection = await OpenAsync(servers.Policy(), broker.Port))
            await connection.CollectAsync(Everything(), null, null, Cancel);
        Assert.Contains(new IPEndPoint(IPAddress.Loopback, Elsewhere), servers.Asked);
    }

    [Fact]
    public async Task A_name_that_changes_its_address_is_reached_at_the_first_one_only()
    {
        await using var broker = new FakeBroker();
        var answers = new ConcurrentQueue<IPAddress>([IPAddress.Loopback]);
        // The second answer would be an allowed address, so only "resolved once" keeps us away from it.
        var servers = new OwnServers(broker.Port);
        var policy = servers.Policy(resolve: (_, _) => Task.FromResult<IPAddress[]>([answers.TryDequeue(out var first) ? first : IPAddress.Parse("127.0.0.9")]));
        broker.Names = [(1, "rebind.test", broker.Port), (2, "rebind.test", 40_000)];
        await using (var connection = await OpenAsync(policy, broker.Port, "rebind.test"))
        {
            await connection.CollectAsync(Everything(), null, null, Cancel);
            await connection.CollectAsync(Everything(), null, null, Cancel);
        }
        Assert.NotEmpty(servers.Asked);
        Assert.All(servers.Asked, endpoint => Assert.Equal(IPAddress.Loopback, endpoint.Address));
    }

    [Fact]
    public async Task An_advertised_address_that_is_not_allowed_is_named_to_the_learner()
    {
        await using var broker = new FakeBroker();
        broker.Names = [(1, "169.254.169.254", 9092)];
        await using var connection = await OpenAsync(new OwnServers(broker.Port).Policy(), broker.Port);
        var evidence = await connection.CollectAsync(Everything(), null, null, Cancel);
        var fault = evidence.Cluster.Fault ?? evidence.Offsets.Values.Select(r => r.Fault).FirstOrDefault();
        Assert.Equal(new NotGradable(NotGradableCause.NotAllowed, "169.254.169.254:9092"), fault);
        // As with a container's address: the learner entered localhost and never saw this one.
        Assert.Contains("advertised.listeners", fault!.Message.En, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_broker_elsewhere_that_advertises_localhost_is_told_so_and_this_machine_is_not_asked()
    {
        await using var broker = new FakeBroker();
        broker.Names = [(1, "localhost", broker.Port)];
        var servers = new OwnServers(broker.Port) { Address = IPAddress.Parse("10.0.0.5") };
        var policy = servers.Policy(allowed: [IPNetwork.Parse("10.0.0.0/8"), IPNetwork.Parse("127.0.0.0/8")]);
        await using var connection = await OpenAsync(policy, broker.Port, "10.0.0.5");
        var evidence = await connection.CollectAsync(Everything(), null, null, Cancel);
        Assert.Equal(new NotGradable(NotGradableCause.AdvertisedAddress, $"localhost:{broker.Port}"), evidence.Offsets["t"].Fault);
        Assert.All(servers.Asked, endpoint => Assert.Equal(servers.Address, endpoint.Address));
    }

    [Fact]
    public async Task Only_requests_that_look_can_be_sent()
    {
        await using var broker = new FakeBroker();
        var links = new BrokerLinks(new EgressSession(new OwnServers(broker.Port).Policy()), new ClusterTarget([new HostPort("127.0.0.1", broker.Port)]), LinkMode.ReadOnly);
        await using var _ = links;
        IRequest[] writing =
        [
            new CreateTopicsRequest(), new DeleteTopicsRequest(), new ProduceRequest(), new CreatePartitionsRequest(), new IncrementalAlterConfigsRequest(), new AlterConfigsRequest(), new DeleteRecordsRequest(),
            new OffsetCommitRequest(), new OffsetDeleteRequest(), new DeleteGroupsRequest(), new JoinGroupRequest(), new ConsumerGroupHeartbeatRequest(), new InitProducerIdRequest(), new ElectLeadersRequest(),
            new AlterPartitionReassignmentsRequest(), new AlterReplicaLogDirsRequest(), new UpdateFeaturesRequest(), new AddPartitionsToTxnRequest(), new EndTxnRequest(), new WriteTxnMarkersRequest(),
            new CreateAclsRequest(), new DeleteAclsRequest(), new AlterClientQuotasRequest(), new UnregisterBrokerRequest(), new MetadataRequest { AllowAutoTopicCreation = true },
        ];
        Assert.All(writing, request => Assert.False(LinkRules.Allows(LinkMode.ReadOnly, request), request.ApiKey.ToString()));
        await Assert.ThrowsAsync<InvalidOperationException>(() => links.AskAnyAsync(new CreateTopicsRequest(), Cancel));
        await using (var connection = await OpenAsync(new OwnServers(broker.Port).Policy(), broker.Port)) await connection.CollectAsync(Everything(), null, null, Cancel);
        Assert.Contains(ApiKey.Metadata, broker.Asked);
        Assert.Empty(broker.Asked.Intersect(writing.Select(request => request.ApiKey).Where(key => key != ApiKey.Metadata)));
    }

    [Fact]
    public async Task A_broker_too_old_to_leave_topics_uncreated_is_not_asked_for_any()
    {
        await using var broker = new FakeBroker();
        broker.Respond = request => request is ApiVersionsRequest
            ? new ApiVersionsResponse { ApiKeys = [.. Api.All.Select(api => new ApiVersionsResponse.ApiVersion { ApiKey = (short)api.Key, MinVersion = 0, MaxVersion = api.Key == ApiKey.Metadata ? (short)3 : api.MaxVersion })] }
            : null;
        Assert.Equal(NotGradableCause.NotKafka, await CauseAsync(broker.Port));
        Assert.DoesNotContain(ApiKey.Metadata, broker.Asked);
    }

    [Fact]
    public async Task A_cluster_that_names_ten_thousand_topics_and_a_thousand_brokers_costs_bounded_time_and_memory()
    {
        await using var broker = new FakeBroker();
        broker.Respond = request => request is MetadataRequest { Topics.Count: > 0 } asked
            ? new MetadataResponse
            {
                ClusterId = new string('x', 30_000),
                Brokers = [new() { NodeId = 0, Host = "127.0.0.1", Port = broker.Port }, .. Enumerable.Range(1, 1_000).Select(id => new MetadataResponse.MetadataResponseBroker { NodeId = id, Host = "127.0.0.1", Port = 1 })],
                Topics = [.. Enumerable.Range(0, 10_000).Select(n => new MetadataResponse.MetadataResponseTopic { Name = n == 0 ? asked.Topics[0].Name : $"topic-{n}", Partitions = [new() { LeaderId = 0, ReplicaNodes = [0], IsrNodes = [0] }] })],
            }
            : null;
        var needs = new EvidenceNeeds();
        needs.OffsetsOf("t");
        await using var connection = await OpenAsync(new OwnServers(broker.Port).Policy(), broker.Port);
        var evidence = await connection.CollectAsync(needs, null, null, Cancel);
        Assert.Equal(EvidenceLimits.Brokers, evidence.Cluster.Value!.Brokers.Count);
        Assert.Equal(["t"], evidence.Topics.Keys);
        Assert.InRange(EvidenceJson.Write(evidence).Length, 100, 20_000);
    }

    [Fact]
    public async Task A_topic_of_a_hundred_thousand_partitions_is_too_much_and_says_so()
    {
        await using var broker = new FakeBroker();
        broker.Respond = request => request is MetadataRequest { Topics.Count: > 0 }
            ? new MetadataResponse
            {
                ClusterId = "c",
                Brokers = [new() { NodeId = 1, Host = "127.0.0.1", Port = broker.Port }],
                Topics = [new() { Name = "t", Partitions = [.. Enumerable.Range(0, 50_000).Select(p => new MetadataResponse.MetadataResponsePartition { PartitionIndex = p, LeaderId = 1, ReplicaNodes = [1], IsrNodes = [1] })] }],
            }
            : null;
        var needs = new EvidenceNeeds();
        needs.OffsetsOf("t");
        await using var connection = await OpenAsync(new OwnServers(broker.Port).Policy(), broker.Port);
        var evidence = await connection.CollectAsync(needs, null, null, Cancel);
        Assert.Equal(NotGradableCause.TooMuch, evidence.Topics["t"].Fault!.Cause);
        Assert.Equal(NotGradableCause.TooMuch, evidence.Offsets["t"].Fault!.Cause);
    }

    [Fact]
    public async Task A_topic_of_a_million_records_is_read_in_shares_and_given_up_at_the_limit()
    {
        // A broker that has always more: every fetch is answered with the same kilobytes, further on.
        var value = Encoding.ASCII.GetBytes(new string('x', 60_000));
        await using var broker = new FakeBroker();
        broker.Respond = request => request switch
        {
            ListOffsetsRequest asked => new ListOffsetsResponse
            {
                Topics = [new() { Name = "t", Partitions = [new() { PartitionIndex = 0, Offset = asked.Topics[0].Partitions[0].Timestamp == -2 ? 0 : 1_000_000 }] }],
            },
            FetchRequest fetch => new FetchResponse
            {
                Responses = [new() { Topic = "t", Partitions = [new() { PartitionIndex = 0, Records = new Records([.. Enumerable.Range(0, 15).Select(i =>
                    (ReadOnlyMemory<byte>)new RecordBatchBuilder { BaseOffset = fetch.Topics[0].Partitions[0].FetchOffset + i }.Build([new Protocol.Record { Timestamp = 1, Value = value }]))]) }] }],
            },
            _ => null,
        };
        var needs = new EvidenceNeeds();
        needs.Ask(new CountQuestion("t", null, null, null, null));
        await using var connection = await OpenAsync(new OwnServers(broker.Port).Policy(), broker.Port);
        RecordsSeen seen;
        var looks = 0;
        do
        {
            seen = (await connection.CollectAsync(needs, null, null, Cancel)).Records["t"].Value!;
            Assert.False(seen.Digests[0].Complete);
            Assert.InRange(EvidenceJson.Write(Evidence(seen)).Length, 1, 60_000);
        }
        while (seen.GoesOn && ++looks < 50);
        Assert.InRange(looks, 10, 20);
        var fetches = broker.Asked.Count(key => key == ApiKey.Fetch);
        await connection.CollectAsync(needs, null, null, Cancel);
        Assert.Equal(fetches, broker.Asked.Count(key => key == ApiKey.Fetch));
    }

    [Fact]
    public async Task What_was_counted_is_not_fetched_again()
    {
        await using var broker = new FakeBroker();
        var end = 10_000L;
        broker.Respond = request => request switch
        {
            ListOffsetsRequest asked => new ListOffsetsResponse { Topics = [new() { Name = "t", Partitions = [new() { PartitionIndex = 0, Offset = asked.Topics[0].Partitions[0].Timestamp == -2 ? 0 : end }] }] },
            FetchRequest fetch => new FetchResponse
            {
                Responses = [new() { Topic = "t", Partitions = [new() { PartitionIndex = 0, Records = new Records(Batch(fetch.Topics[0].Partitions[0].FetchOffset, end)) }] }],
            },
            _ => null,
        };
        var needs = new EvidenceNeeds();
        needs.Ask(new SequenceQuestion("t", null, null, "order-#", 0, 10_009));
        await using var connection = await OpenAsync(new OwnServers(broker.Port).Policy(), broker.Port);
        Assert.Equal(10_000, await FoundAsync());
        var fetches = broker.Asked.Count(key => key == ApiKey.Fetch);
        for (var look = 0; look < 5; look++) Assert.Equal(10_000, await FoundAsync());
        Assert.Equal(fetches, broker.Asked.Count(key => key == ApiKey.Fetch));
        end = 10_010;
        Assert.Equal(10_010, await FoundAsync());
        Assert.Equal(fetches + 1, broker.Asked.Count(key => key == ApiKey.Fetch));
        // Cut back: what was counted may be gone, so it is counted anew.
        end = 9_000;
        Assert.Equal(9_000, await FoundAsync());

        async Task<long> FoundAsync() => (await connection.CollectAsync(needs, null, null, Cancel)).Records["t"].Value!.Digests[0].Sequence!.Found;
    }

    [Fact]
    public async Task A_never_ending_answer_is_given_up_and_the_next_looks_do_not_wait()
    {
        await using var broker = new FakeBroker();
        await using var connection = await OpenAsync(new OwnServers(broker.Port) { MayTimeOut = true }.Policy(), broker.Port);
        broker.Trickles = true;
        Assert.Equal(NotGradableCause.TimedOut, (await connection.CollectAsync(new EvidenceNeeds(), null, null, Cancel)).Cluster.Fault!.Cause);
        var waited = connection.WaitedInVain;
        for (var look = 0; look < 3; look++) Assert.Equal(NotGradableCause.TimedOut, (await connection.CollectAsync(new EvidenceNeeds(), null, null, Cancel)).Cluster.Fault!.Cause);
        Assert.Equal(waited, connection.WaitedInVain);
        broker.Trickles = false;
        await Patience.UntilAsync(async () => (await connection.CollectAsync(new EvidenceNeeds(), null, null, Cancel)).Cluster.Fault is null, "the broker is seen again");
    }

    [Fact]
    [Trait("Category", "Slow")]
    public async Task Damaged_answers_are_faults_and_never_exceptions()
    {
        // Some damage is noticed only by a timeout, so the cases wait side by side, each with a broker of its own.
        var options = new ParallelOptions { MaxDegreeOfParallelism = 10, CancellationToken = Cancel };
        await Parallel.ForEachAsync(Enumerable.Range(1, 150), options, async (seed, cancel) =>
        {
            await using var broker = new FakeBroker();
            var random = new Random(seed);
            // A damaged host name is not looked for on the network.
            var policy = new OwnServers(broker.Port) { MayTimeOut = true }.Policy(resolve: (_, _) => Task.FromResult<IPAddress[]>([]));
            await using var connection = await OpenAsync(policy, broker.Port);
            broker.Distort = answer =>
            {
                // Sizes and correlation ids stay, or every case would be the same one.
                lock (random)
                {
                    for (var flips = random.Next(1, 4); flips > 0 && answer.Length > 9; flips--) answer[random.Next(8, answer.Length)] = (byte)random.Next(256);
                }
                return answer;
            };
            var needs = Everything();
            var evidence = await connection.CollectAsync(needs, null, null, cancel);
            EvidenceJson.Read(EvidenceJson.Write(evidence));
        });
    }

    [Fact]
    public async Task Nothing_listening_is_refused()
    {
        // A port that is taken, and at which nobody listens.
        using var silent = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        silent.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        Assert.Equal(NotGradableCause.Refused, await CauseAsync(((IPEndPoint)silent.LocalEndPoint!).Port));
    }

    [Fact]
    public async Task A_web_server_is_not_kafka()
    {
        await using var broker = new FakeBroker { Nonsense = Encoding.ASCII.GetBytes("HTTP/1.1 400 Bad Request\r\n\r\n") };
        Assert.Equal(NotGradableCause.NotKafka, await CauseAsync(broker.Port));
    }

    [Fact]
    public async Task A_silent_listener_is_not_waited_for_without_end()
    {
        await using var broker = new FakeBroker { Silent = true };
        Assert.Equal(NotGradableCause.TimedOut, await CauseAsync(broker.Port, mayTimeOut: true));
    }

    [Fact]
    public async Task An_answer_of_random_bytes_is_not_kafka_and_ends_the_connection()
    {
        var bytes = new byte[400];
        new Random(7).NextBytes(bytes);
        await using var broker = new FakeBroker { Nonsense = [0, 0, 1, 0x8c, .. bytes] };
        Assert.Contains(await CauseAsync(broker.Port, mayTimeOut: true), new[] { NotGradableCause.NotKafka, NotGradableCause.TimedOut });
    }

    [Fact]
    public async Task An_answer_that_claims_two_gigabytes_is_not_waited_for()
    {
        await using var broker = new FakeBroker { Nonsense = [0x7f, 0xff, 0xff, 0xff, 0, 0, 0, 1] };
        Assert.Equal(NotGradableCause.NotKafka, await CauseAsync(broker.Port));
    }

    [Fact]
    public async Task An_address_outside_the_allowed_networks_is_not_connected_to()
    {
        var servers = new OwnServers();
        var fault = await Assert.ThrowsAsync<NotGradableException>(() => ClusterConnection.OpenAsync(
            new ClusterTarget([new HostPort("10.255.255.1", 9092)]), servers.Policy(), TimeProvider.System, Cancel));
        Assert.Empty(servers.Asked);
        Assert.Equal(NotGradableCause.NotAllowed, fault.Fault.Cause);
        Assert.Contains("KAFKAQUIZ_LAB_NETWORKS", fault.Fault.Message.Ko, StringComparison.Ordinal);
    }

    private static EvidenceNeeds Everything()
    {
        var needs = new EvidenceNeeds();
        needs.Ask(new CountQuestion("t", null, null, null, null));
        needs.CommitsOf("g");
        needs.Group("g");
        needs.CoordinatorOf("g");
        needs.EligibleOf("t");
        needs.ConfigOf("t", "retention.ms");
        needs.BrokerConfig("log.dirs");
        needs.DefaultConfig("log.retention.ms");
        needs.ProducersOf("t");
        needs.LogDirsOf("t");
        needs.OffsetAt("t", 1);
        needs.Transaction("tx");
        needs.NeedTransactions();
        needs.NeedQuorum();
        needs.NeedFeatures();
        needs.NeedReassignments();
        needs.NeedListeners();
        needs.NeedServers();
        return needs;
    }

    private static byte[] Batch(long from, long end) =>
        new RecordBatchBuilder { BaseOffset = from }.Build([.. Enumerable.Range(0, (int)Math.Min(2_500, end - from)).Select(i => new Protocol.Record { Timestamp = 1, Value = Encoding.ASCII.GetBytes($"order-{from + i}") })]);

    private static ClusterEvidence Evidence(RecordsSeen seen) => TestEvidence.Empty with { Records = new Dictionary<string, Reading<RecordsSeen>> { ["t"] = TestEvidence.Read(seen) } };

    private static Task<ClusterConnection> OpenAsync(EgressPolicy policy, int port, string host = "127.0.0.1") =>
        ClusterConnection.OpenAsync(new ClusterTarget([new HostPort(host, port)]), policy, TimeProvider.System, Cancel);

    private static async Task<NotGradableCause> CauseAsync(int port, bool mayTimeOut = false) =>
        (await Assert.ThrowsAsync<NotGradableException>(
            () => OpenAsync(new OwnServers(port) { MayTimeOut = mayTimeOut }.Policy(), port))).Fault.Cause;
}
