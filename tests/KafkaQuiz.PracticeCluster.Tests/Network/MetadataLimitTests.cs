using System.Net;
using KafkaQuiz.Basics;
using KafkaQuiz.Practice.Security.Acls;
using KafkaQuiz.Protocol;
using KafkaQuiz.Protocol.Acls;
using KafkaQuiz.Protocol.Client;
using KafkaQuiz.Protocol.Messages;

namespace KafkaQuiz.Practice.Tests.Network;

/// <summary>All that a learner can create counts. The machine has a lab's limit, which leaves 16 MiB beside the records.</summary>
[Trait("Category", "Slow")]
public sealed class MetadataLimitTests : IAsyncLifetime
{
    private const long Limit = 16 << 20;
    private const string ClusterId = "MkU3OEVBNTcwNTJENDM2Qk";
    private const string Properties = $"""
        process.roles=broker,controller
        node.id=1
        controller.quorum.voters=1@localhost:9093
        listeners=PLAINTEXT://localhost:9092,CONTROLLER://localhost:9093
        controller.listener.names=CONTROLLER
        log.dirs=/data
        offsets.topic.replication.factor=1
        authorizer.class.name={Authorizer.ClassName}
        super.users=User:ANONYMOUS

        """;

    private readonly PracticeMemory _shared = new(1L << 30);
    private PracticeMachine _machine = null!;
    private KafkaConnection _client = null!;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        _machine = new PracticeMachine(new() { MemoryLimit = 4 * Limit, Shared = _shared });
        Assert.Equal(0, (await _machine.FormatAsync(Properties, new(ClusterId))).ExitCode);
        Assert.Null((await _machine.StartAsync(Properties)).ExitCode);
        var broker = IPEndPoint.Parse((await _machine.ResolveAsync("localhost", 9092))!);
        _client = await KafkaConnection.OpenAsync(broker, new KafkaClientOptions { Timeout = TestKit.Patience.Limit }, Cancel);
    }

    public async ValueTask DisposeAsync()
    {
        await _client.DisposeAsync();
        await _machine.DisposeAsync();
    }

    [Fact]
    public async Task A_validate_only_request_has_room_for_no_more_partitions_than_a_real_one()
    {
        var creation = new CreateTopicsRequest
        {
            ValidateOnly = true,
            Topics = [.. Enumerable.Range(0, 100).Select(number => new CreateTopicsRequest.CreatableTopic
            {
                Name = $"t{number}",
                NumPartitions = 1000,
                ReplicationFactor = 1,
            })],
        };

        var validated = (await _client.SendAsync(creation, cancel: Cancel)).Topics;

        Assert.Equal((1000, (short)1), (validated[0].NumPartitions, validated[0].ReplicationFactor));
        Assert.InRange(validated.Count(topic => topic.ErrorCode == ErrorCode.None), 1, 20);
        Assert.Equal(ErrorCode.PolicyViolation, validated[^1].ErrorCode);

        creation.ValidateOnly = false;
        creation.Topics.ForEach(topic => topic.NumPartitions = 1);
        Assert.All((await _client.SendAsync(creation, cancel: Cancel)).Topics, topic => Assert.Equal(ErrorCode.None, topic.ErrorCode));
        var growth = new CreatePartitionsRequest
        {
            ValidateOnly = true,
            Topics = [.. creation.Topics.Select(topic => new CreatePartitionsRequest.CreatePartitionsTopic
            {
                Name = topic.Name,
                Count = 1000,
                Assignments = null,
            })],
        };
        Assert.InRange((await _client.SendAsync(growth, cancel: Cancel)).Results.Count(topic => topic.ErrorCode == ErrorCode.None), 1, 20);
    }

    [Theory]
    [InlineData("quotas")]
    [InlineData("acls")]
    [InlineData("users")]
    [InlineData("group configs")]
    [InlineData("metrics subscriptions")]
    [InlineData("broker configs")]
    [InlineData("topic configs")]
    [InlineData("member ids")]
    [InlineData("racks")]
    [InlineData("log directories")]
    public async Task Things_without_end_are_refused_at_the_clusters_limit(string kind)
    {
        await _client.SendAsync(new FindCoordinatorRequest { CoordinatorKeys = ["g"] }, cancel: Cancel);
        long before = GC.GetTotalMemory(forceFullCollection: true);

        int taken = await FillAsync(kind);

        long grown = GC.GetTotalMemory(forceFullCollection: true) - before;
        TestContext.Current.TestOutputHelper!.WriteLine(
            $"{kind}: {taken} taken, {_shared.Used >> 10} KiB counted, heap +{grown >> 10} KiB");
        Assert.InRange(_shared.Used, Limit * 9 / 10, Limit * 11 / 10);
    }

    [Fact]
    public async Task A_full_cluster_changes_and_removes_quotas_and_starts_again_and_removal_makes_room()
    {
        int taken = await FillAsync("quotas");

        Assert.Equal(ErrorCode.None, await SetQuotaAsync(Long(0)));
        Assert.Equal(ErrorCode.None, await SetQuotaAsync(Long(1), remove: true));
        Assert.Equal(ErrorCode.None, await SetQuotaAsync(Long(taken)));
        await (await _machine.ClustersAsync())[0].StopBrokerAsync(1);
        Assert.Null((await _machine.StartAsync(Properties)).ExitCode);
    }

    [Fact]
    public async Task Failed_starts_without_end_are_forgotten()
    {
        for (int i = 0; i < 300; i++)
            Assert.Equal(1, (await _machine.StartAsync($"node.id={i}")).ExitCode);

        Assert.InRange(_machine.Servers.Count, 2, 40);
        Assert.Null(_machine.Servers[0].ExitCode);
        Assert.Equal(1300, _machine.Servers[^1].ProcessId);
    }

    [Fact]
    public async Task The_journal_keeps_no_long_name_of_a_deleted_group()
    {
        await CreateTopicAsync("orders");
        await _client.SendAsync(new FindCoordinatorRequest { CoordinatorKeys = ["g"] }, cancel: Cancel);
        await _client.SendAsync(new OffsetCommitRequest
        {
            GroupId = Long(0),
            GenerationIdOrMemberEpoch = -1,
            RetentionTimeMs = -1,
            Topics = [new() { Name = "orders", Partitions = [new() { CommittedOffset = 1 }] }],
        }, 9, Cancel);

        var (_, commits) = await _machine.JournalAsync(entry => entry.Kind == JournalKind.Committed);
        Assert.Equal(255, Assert.Single(commits).Group!.Length);
    }

    [Fact]
    public async Task Exact_filters_remove_10000_ACLs_at_once_and_filters_that_each_search_them_all_are_refused()
    {
        var principals = Enumerable.Range(0, AclCatalog.Most).Select(i => $"User:u{i}").ToList();
        var creations = principals.ConvertAll(principal => Allow(principal, "orders"));
        await _client.SendAsync(new CreateAclsRequest { Creations = creations }, cancel: Cancel);

        Assert.All(await RemoveAsync(principals.Take(1600), topic: null), one => Assert.Equal(ErrorCode.PolicyViolation, one.ErrorCode));
        Assert.All(await RemoveAsync(new string?[50], topic: null), result => Assert.Equal(ErrorCode.PolicyViolation, result.ErrorCode));
        Assert.All(await RemoveAsync(principals, "orders"), result => Assert.Single(result.MatchingAcls));
    }

    [Fact]
    public async Task A_request_that_repeats_what_it_describes_is_not_answered()
    {
        Assert.Equal(2, (await _client.SendAsync(new DescribeGroupsRequest { Groups = ["g", "g"] }, cancel: Cancel)).Groups.Count);
        await Assert.ThrowsAsync<KafkaClientException>(() =>
            _client.SendAsync(new DescribeGroupsRequest { Groups = [.. Enumerable.Repeat("g", 1000)] }, cancel: Cancel));
    }

    private static string Long(int number, int length = 100_000) => $"{number}-".PadRight(length, 'x');

    private static CreateAclsRequest.AclCreation Allow(string principal, string topic) => new()
    {
        ResourceType = (sbyte)AclResourceType.Topic,
        ResourceName = topic,
        ResourcePatternType = (sbyte)AclPatternType.Literal,
        Principal = principal,
        Host = "*",
        Operation = (sbyte)AclOperation.Read,
        PermissionType = (sbyte)AclPermissionType.Allow,
    };

    /// <returns>How many requests were taken before the first was refused.</returns>
    private async Task<int> FillAsync(string kind)
    {
        for (int i = 0; i < 1000; i++)
        {
            var code = await CreateAsync(kind, i);
            if (code == ErrorCode.PolicyViolation)
                return i;
            Assert.Equal(ErrorCode.None, code);
        }

        throw new InvalidOperationException($"No limit for {kind}.");
    }

    private async Task<ErrorCode> CreateAsync(string kind, int i) => kind switch
    {
        "quotas" => await SetQuotaAsync(Long(i)),
        "acls" => (await _client.SendAsync(new CreateAclsRequest { Creations = [Allow("User:a", Long(i))] }, cancel: Cancel))
            .Results[0].ErrorCode,
        "users" => await AddUsersAsync(i),
        "group configs" => await SetConfigAsync(32, Long(i), "consumer.session.timeout.ms", "50000"),
        "metrics subscriptions" => await SetConfigAsync(16, Long(i), "interval.ms", "50000"),
        "broker configs" => await SetConfigAsync(4, "1", Long(i), "1"),
        "topic configs" => await CreateTopicAsync($"t{i}", string.Join(',', Enumerable.Range(10_000, 4000).Select(n => $"{n}:1"))),
        "member ids" => await JoinAsync(Long(i), rack: null),
        "racks" => await JoinAsync($"m{i}", Long(i)),
        _ => (await _machine.FormatAsync($"{Properties}log.dirs=/{Long(i)}", new(ClusterId))).ExitCode == 0
            ? ErrorCode.None
            : ErrorCode.PolicyViolation,
    };

    private async Task<ErrorCode> SetQuotaAsync(string client, bool remove = false) => (await _client.SendAsync(new AlterClientQuotasRequest
    {
        Entries =
        [
            new()
            {
                Entity = [new() { EntityType = "client-id", EntityName = client }],
                Ops = [new() { Key = "producer_byte_rate", Value = 1000, Remove = remove }],
            },
        ],
    }, cancel: Cancel)).Entries[0].ErrorCode;

    private async Task<ErrorCode> AddUsersAsync(int round) => (await _client.SendAsync(new AlterUserScramCredentialsRequest
    {
        Upsertions =
        [
            .. Enumerable.Range(round * 100, 100).Select(i => new AlterUserScramCredentialsRequest.ScramCredentialUpsertion
            {
                Name = Long(i, 1000),
                Mechanism = 1,
                Iterations = 4096,
                Salt = new byte[1000],
                SaltedPassword = new byte[32],
            }),
        ],
    }, cancel: Cancel)).Results[^1].ErrorCode;

    private async Task<ErrorCode> SetConfigAsync(sbyte type, string resource, string name, string value) =>
        (await _client.SendAsync(new IncrementalAlterConfigsRequest
        {
            Resources = [new() { ResourceType = type, ResourceName = resource, Configs = [new() { Name = name, Value = value }] }],
        }, cancel: Cancel)).Responses[0].ErrorCode;

    private async Task<ErrorCode> CreateTopicAsync(string name, string throttled = "") => (await _client.SendAsync(new CreateTopicsRequest
    {
        TimeoutMs = 60_000,
        Topics =
        [
            new()
            {
                Name = name,
                NumPartitions = 1,
                ReplicationFactor = 1,
                Configs = [new() { Name = "leader.replication.throttled.replicas", Value = throttled }],
            },
        ],
    }, cancel: Cancel)).Topics[0].ErrorCode;

    private async Task<ErrorCode> JoinAsync(string member, string? rack) => (await _client.SendAsync(new ConsumerGroupHeartbeatRequest
    {
        GroupId = "g",
        MemberId = member,
        RackId = rack,
        RebalanceTimeoutMs = 60_000,
        SubscribedTopicNames = ["orders"],
        TopicPartitions = [],
    }, cancel: Cancel)).ErrorCode;

    private async Task<List<DeleteAclsResponse.DeleteAclsFilterResult>> RemoveAsync(IEnumerable<string?> principals, string? topic)
    {
        var filters = principals.Select(principal => new DeleteAclsRequest.DeleteAclsFilter
        {
            ResourceTypeFilter = (sbyte)AclResourceType.Topic,
            ResourceNameFilter = topic,
            PatternTypeFilter = (sbyte)AclPatternType.Literal,
            PrincipalFilter = principal,
            HostFilter = "*",
            Operation = (sbyte)AclOperation.Read,
            PermissionType = (sbyte)AclPermissionType.Allow,
        });
        return (await _client.SendAsync(new DeleteAclsRequest { Filters = [.. filters] }, cancel: Cancel)).FilterResults;
    }
}
