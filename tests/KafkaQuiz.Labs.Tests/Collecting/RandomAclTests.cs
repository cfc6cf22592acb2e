using System.Net;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Practice;
using KafkaQuiz.Protocol;
using KafkaQuiz.Protocol.Acls;
using KafkaQuiz.Protocol.Client;
using KafkaQuiz.Protocol.Messages;
using KafkaQuiz.Replays.LocalKafka;

namespace KafkaQuiz.Labs.Tests.Collecting;

/// <summary>Random sets of ACLs have the same effect on real Kafka, on the practice cluster and in the grader's evidence.</summary>
[Trait("Category", "External")]
public sealed class RandomAclTests
{
    private const int Seed = 112_358;
    private const int Sets = 200;
    private const string Authorizer =
        "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer\nsuper.users=User:ANONYMOUS\n";

    private static readonly SaslCredentials ann = new(SaslMechanism.Plain, "ann", "right");
    private static readonly string[] names = ["pay", "pay.eu", "payroll", "orders"];
    private static readonly AclResourceType[] types =
        [AclResourceType.Topic, AclResourceType.Topic, AclResourceType.Topic, AclResourceType.Group, AclResourceType.Cluster];

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Kafka_the_practice_cluster_and_the_grader_allow_the_same_requests()
    {
        var home = KafkaHome.Find(out var reason);
        Assert.SkipWhen(home is null, reason);
        await using var kafka = await SecureKafka.StartAsync(home!, Authorizer, Cancel);
        PracticeUser[] users = [new("root", "root-secret") { IsSuperUser = true }, new(ann.Username, ann.Password)];
        await using var practice = await PracticeCluster.StartAsync(new() { Brokers = 1, Security = new() { Users = users } }, Cancel);
        int practicePort = IPEndPoint.Parse(practice.BootstrapServers).Port;
        await using var realAdmin = await OpenAsync(kafka.Ports[0], null);
        await using var realUser = await OpenAsync(kafka.Ports[2], ann);
        await using var practiceAdmin = await OpenAsync(practicePort, new(SaslMechanism.Plain, "root", "root-secret"));
        await using var practiceUser = await OpenAsync(practicePort, ann);
        await CreateTopicsAsync(realAdmin);
        await CreateTopicsAsync(practiceAdmin);

        var random = new Random(Seed);
        var (allowed, total) = (0, 0);
        for (int set = 0; set < Sets; set++)
        {
            List<Acl> acls = [.. Enumerable.Range(0, random.Next(1, 13)).Select(_ => Draw(random)).Distinct()];
            await ReplaceAclsAsync(realAdmin, acls, set);
            await ReplaceAclsAsync(practiceAdmin, acls, set);

            var real = await TryRequestsAsync(realUser);
            string context = $"Set {set}:\n{string.Join('\n', acls)}";
            Assert.True(real.SequenceEqual(await TryRequestsAsync(practiceUser)), $"The practice cluster differs. {context}");
            var seen = new SecuritySeen(acls, [new(IsEnabled: true, [], IsOpenWithoutAcls: false)], []);
            Assert.All(real, one => Assert.True(
                one.IsAllowed == seen.AlwaysAllows(ann.Username, one.Operation, one.Type, one.Name), $"The grader differs. {context}"));
            (allowed, total) = (allowed + real.Count(one => one.IsAllowed), total + real.Count);
        }

        TestContext.Current.TestOutputHelper?.WriteLine($"{allowed} of {total} requests were allowed.");
        Assert.InRange(allowed, total / 20, total - (total / 20));
    }

    private static Task<KafkaConnection> OpenAsync(int port, SaslCredentials? login) =>
        KafkaConnection.OpenAsync(new IPEndPoint(IPAddress.Loopback, port), new() { Sasl = login, Timeout = Patience.Limit }, Cancel);

    private static Acl Draw(Random random)
    {
        var type = Pick(types);
        bool isCluster = type == AclResourceType.Cluster;
        return new(
            type,
            isCluster ? Acl.Cluster : Pick<string>([.. names, "p", "pay.", "pay*", "*", "*"]),
            isCluster || random.Next(2) == 0 ? AclPatternType.Literal : AclPatternType.Prefixed,
            Pick("User:ann", "User:ann", "User:ann", "User:*", "User:Ann", "User:bob"),
            Pick("*", "*", "*", "127.0.0.1", "192.0.2.7"),
            Pick<AclOperation>([.. AclRule.ListOperations(type), AclOperation.All, AclOperation.All]),
            random.Next(4) == 0 ? AclPermissionType.Deny : AclPermissionType.Allow);

        T Pick<T>(params T[] choices) => choices[random.Next(choices.Length)];
    }

    private static async Task CreateTopicsAsync(KafkaConnection admin)
    {
        var created = await admin.SendAsync(CreateTopics(validateOnly: false), cancel: Cancel);
        Assert.All(created.Topics, topic => Assert.Equal(ErrorCode.None, topic.ErrorCode));
    }

    private static CreateTopicsRequest CreateTopics(bool validateOnly) => new()
    {
        Topics = [.. names.Select(name =>
            new CreateTopicsRequest.CreatableTopic { Name = name, NumPartitions = 1, ReplicationFactor = 1 })],
        TimeoutMs = (int)Patience.Limit.TotalMilliseconds,
        ValidateOnly = validateOnly,
    };

    /// <summary>Kafka applies ACLs in order, a moment after it has accepted them. A last, idle one marks the set.</summary>
    private static async Task ReplaceAclsAsync(KafkaConnection admin, List<Acl> acls, int set)
    {
        const sbyte Any = 1;
        var everything = new DeleteAclsRequest.DeleteAclsFilter
        {
            ResourceTypeFilter = Any,
            ResourceNameFilter = null,
            PatternTypeFilter = Any,
            PrincipalFilter = null,
            HostFilter = null,
            Operation = Any,
            PermissionType = Any,
        };
        await admin.SendAsync(new DeleteAclsRequest { Filters = [everything] }, cancel: Cancel);
        var marker = new Acl(
            AclResourceType.Group, $"set-{set}", AclPatternType.Literal, "User:-", "*", AclOperation.Read, AclPermissionType.Allow);
        var creations = acls.Append(marker).Select(acl => new CreateAclsRequest.AclCreation
        {
            ResourceType = (sbyte)acl.Type,
            ResourceName = acl.Name,
            ResourcePatternType = (sbyte)acl.Pattern,
            Principal = acl.Principal,
            Host = acl.Host,
            Operation = (sbyte)acl.Operation,
            PermissionType = (sbyte)acl.Permission,
        });
        var created = await admin.SendAsync(new CreateAclsRequest { Creations = [.. creations] }, cancel: Cancel);
        Assert.All(created.Results, result => Assert.Equal(ErrorCode.None, result.ErrorCode));

        var describe = new DescribeAclsRequest
        {
            ResourceTypeFilter = Any,
            ResourceNameFilter = marker.Name,
            PatternTypeFilter = Any,
            PrincipalFilter = null,
            HostFilter = null,
            Operation = Any,
            PermissionType = Any,
        };
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(Cancel);
        limit.CancelAfter(Patience.Limit);
        while ((await admin.SendAsync(describe, cancel: limit.Token)).Resources.Count == 0)
            limit.Token.ThrowIfCancellationRequested();
    }

    /// <summary>Requests that change nothing. Any error but a refusal means that the authorizer let the request pass.</summary>
    private static async Task<List<Outcome>> TryRequestsAsync(KafkaConnection user)
    {
        List<Outcome> outcomes = [];
        var created = await user.SendAsync(CreateTopics(validateOnly: true), cancel: Cancel);
        foreach (string name in names)
        {
            Add(AclOperation.Create, AclResourceType.Topic, name, created.Topics.Single(topic => topic.Name == name).ErrorCode);

            var metadata = new MetadataRequest { Topics = [new() { Name = name }], AllowAutoTopicCreation = false };
            Add(AclOperation.Describe, AclResourceType.Topic, name, (await user.SendAsync(metadata, cancel: Cancel)).Topics[0].ErrorCode);

            byte[] batch = new RecordBatchBuilder().Build([new Protocol.Record()]);
            var produce = new ProduceRequest
            {
                Acks = 1,
                TimeoutMs = 1000,
                TopicData = [new() { Name = name, PartitionData = [new() { Index = 99, Records = new Records(batch) }] }],
            };
            var produced = await user.SendAsync(produce, 9, Cancel);
            Add(AclOperation.Write, AclResourceType.Topic, name, produced.Responses[0].PartitionResponses[0].ErrorCode);

            var fetch = new FetchRequest { Topics = [new() { Topic = name, Partitions = [new() { Partition = 99 }] }] };
            Add(AclOperation.Read, AclResourceType.Topic, name,
                (await user.SendAsync(fetch, 12, Cancel)).Responses[0].Partitions[0].ErrorCode);

            var configs = new DescribeConfigsRequest { Resources = [new() { ResourceType = 2, ResourceName = name }] };
            Add(AclOperation.DescribeConfigs, AclResourceType.Topic, name,
                (await user.SendAsync(configs, cancel: Cancel)).Results[0].ErrorCode);

            var heartbeat = new HeartbeatRequest { GroupId = name, MemberId = "nobody" };
            Add(AclOperation.Read, AclResourceType.Group, name, (await user.SendAsync(heartbeat, cancel: Cancel)).ErrorCode);

            var group = new DescribeGroupsRequest { Groups = [name] };
            Add(AclOperation.Describe, AclResourceType.Group, name, (await user.SendAsync(group, cancel: Cancel)).Groups[0].ErrorCode);
        }

        var credentials = await user.SendAsync(new DescribeUserScramCredentialsRequest(), cancel: Cancel);
        Add(AclOperation.Describe, AclResourceType.Cluster, Acl.Cluster, credentials.ErrorCode);
        return outcomes;

        void Add(AclOperation operation, AclResourceType type, string name, ErrorCode code) => outcomes.Add(new(
            operation,
            type,
            name,
            code is not (ErrorCode.TopicAuthorizationFailed or ErrorCode.GroupAuthorizationFailed
                or ErrorCode.ClusterAuthorizationFailed)));
    }

    private sealed record Outcome(AclOperation Operation, AclResourceType Type, string Name, bool IsAllowed);
}
