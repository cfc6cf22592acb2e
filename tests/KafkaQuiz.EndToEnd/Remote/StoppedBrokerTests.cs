using System.Net;
using System.Net.Sockets;
using System.Text.Json;
using Confluent.Kafka;
using Confluent.Kafka.Admin;
using KafkaQuiz.EndToEnd.Support;
using KafkaQuiz.Protocol.Client;
using KafkaQuiz.Protocol.Messages;
using KafkaQuiz.TestKit;

namespace KafkaQuiz.EndToEnd.Remote;

/// <summary>Clients fare the same locally, at the gateway and in the tunnel when a leader stops, hangs or is cut off.</summary>
[Trait("Category", "External")]
public sealed class StoppedBrokerTests
{
    private const int Failing = 3;

    private enum Way
    {
        Local,

        /// <summary>Under one host name for all learners. The page gives KafkaJS a PLAIN of its own there.</summary>
        Gateway,

        /// <summary>Under a host name for each session. KafkaJS uses its built-in PLAIN.</summary>
        WildcardGateway,
        Tunnel,
    }

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Each_record_is_stored_and_read_once_when_its_leader_fails_and_the_client_uses_the_broker_again_when_it_is_back()
    {
        LabClients.SkipIfMissing();
        using var folder = new TemporaryFolder();
        using var certificate = new TestCertificate(IPAddress.Loopback);
        var clients = new LabClients(LearnerNetwork.ThisComputer, "Send", folder.Sub("classes"), certificate.CertificateFile);
        var resolver = await clients.CompileResolverAsync(Cancel);
        await clients.CompileAsync(Cancel);
        await using var server = await StartServerAsync(folder.Sub("server"), "127.0.0.1", certificate);
        await using var wildcardServer = await StartServerAsync(folder.Sub("wildcard"), TestCertificate.Wildcard, certificate);

        // These mostly wait for a timeout, so they run beside the others.
        var connecting = Task.WhenAll(Enum.GetValues<Way>().Select(ConnectToHungBrokerAsync));
        List<string> outcomes = [];
        foreach (var client in Enum.GetValues<KafkaClientKind>())
            outcomes.AddRange(await Task.WhenAll(Enum.GetValues<Way>().Select(way => SendAndReadAsync(client, way))));

        const string Stored = ": spread 2 1 1, pinned 1, hang 1 1, cut-off 1 1";
        const string Read = "; read-stop 0 before, read-stop 1 during, read-stop 2 after, "
            + "read-cut-off 0 before, read-cut-off 1 during, read-cut-off 2 after";
        Assert.All(outcomes, outcome => Assert.EndsWith(Stored + Read, outcome, StringComparison.Ordinal));
        Assert.All(await connecting, outcome => Assert.EndsWith(": spread 0 0 1", outcome, StringComparison.Ordinal));

        Task<Cluster> StartClusterAsync(string name, Way way) =>
            Cluster.StartAsync(way == Way.WildcardGateway ? wildcardServer : server, clients, way, folder.Sub($"{name}-{way}"));

        async Task<string> SendAndReadAsync(KafkaClientKind client, Way way)
        {
            await using var cluster = await StartClusterAsync($"{client}", way);
            await cluster.CreateTopicAsync("pinned", [Failing]);
            await using var program = cluster.StartProgram(client, resolver);

            // The client learns all leaders, but needs no connection to the broker that stops.
            await AskAsync(program, "spread 0");
            await cluster.ActAsync("stop");
            if (way == Way.Tunnel)
                await Patience.UntilAsync(() => RefusesAsync(new Uri($"tcp://{cluster.Servers}").Port + Failing), "the tunnel knows");
            await AskAsync(program, "spread 0 1 2");
            await cluster.ActAsync("start");
            await AskAsync(program, "pinned 0");

            // One partition at a time: here KafkaJS loses records of a send across brokers, also locally.
            foreach (var (fault, repair) in new[] { ("hang", "start"), ("cut-off", "heal") })
            {
                await cluster.CreateTopicAsync(fault, [Failing, 1, 2], [Failing, 1, 2]);
                await AskAsync(program, $"{fault} 0");
                await cluster.ActAsync(fault);
                await program.WriteLineAsync($"{fault} 1");
                await cluster.AwaitFailoverAsync(fault);
                await cluster.ActAsync(repair);
                await program.ReadAfterAsync($"sent {fault} 1");
            }

            var stored = await cluster.CountRecordsAsync();
            await ReadThroughFaultAsync(cluster, program, "stop", "start");
            await ReadThroughFaultAsync(cluster, program, "cut-off", "heal");
            return $"{client}, {way}: {stored}; {string.Join(", ", program.LinesAfter("read "))}";
        }

        // librdkafka gives up on the new connection, and sends the record to the next leader without having to retry it.
        async Task<string> ConnectToHungBrokerAsync(Way way)
        {
            await using var cluster = await StartClusterAsync("hung", way);
            await cluster.ActAsync("hang");
            await using var program = cluster.StartProgram(KafkaClientKind.Librdkafka, resolver);
            await AskAsync(program, "spread 2");
            await cluster.ActAsync("start");
            return $"{way}: {await cluster.CountRecordsAsync()}";
        }
    }

    private static Task<ServerProcess> StartServerAsync(string folder, string publicAddress, TestCertificate certificate) =>
        ServerProcess.StartAsync(folder, Cancel, environment: new Dictionary<string, string>
        {
            ["KAFKAQUIZ_KAFKA_LISTEN"] = "127.0.0.1:0",
            ["KAFKAQUIZ_KAFKA_PUBLIC_ADDRESS"] = publicAddress,
            ["KAFKAQUIZ_KAFKA_CERTIFICATE"] = certificate.CertificateFile,
            ["KAFKAQUIZ_KAFKA_KEY"] = certificate.KeyFile,
        });

    /// <summary>A consumer reads a partition that gets a record before its leader fails, one meanwhile, and one afterwards.</summary>
    private static async Task ReadThroughFaultAsync(Cluster cluster, RunningProgram program, string fault, string repair)
    {
        var topic = $"read-{fault}";
        await cluster.CreateTopicAsync(topic, [Failing, 1, 2]);
        await cluster.WriteAsync(topic, "before");
        await program.WriteLineAsync($"read {topic} {await cluster.ChooseGroupAsync(topic)}");
        await program.ReadAfterAsync($"read {topic} 0");

        await cluster.ActAsync(fault);
        await cluster.AwaitFailoverAsync(topic);
        await cluster.WriteAsync(topic, "during");
        // A cut-off leader keeps answering its consumers, which therefore look for no other.
        if (fault == "stop") await program.ReadAfterAsync($"read {topic} 1");

        await cluster.ActAsync(repair);
        await cluster.WriteAsync(topic, "after");
        await program.ReadAfterAsync($"read {topic} 2");
    }

    private static async Task AskAsync(RunningProgram program, string line)
    {
        await program.WriteLineAsync(line);
        await program.ReadAfterAsync($"sent {line}");
    }

    private static async Task<bool> RefusesAsync(int port)
    {
        using var client = new TcpClient();
        try
        {
            await client.ConnectAsync(IPAddress.Loopback, port, Cancel);
            return false;
        }
        catch (SocketException exception)
        {
            return exception.SocketErrorCode == SocketError.ConnectionRefused;
        }
    }

    /// <summary>A learner's three brokers and one way to them. The failing broker leads one partition of the topic <c>spread</c>.</summary>
    private sealed class Cluster(HttpClient http, LabClients clients, Way way, string folder) : IAsyncDisposable
    {
        private readonly LabCalls _lab = new(http);
        private readonly List<TopicSpecification> _topics = [];
        private string _practice = "";
        private string _local = "";
        private JsonElement _details;
        private RunningProgram? _tunnel;

        /// <summary>Of the tunnel, or else the first broker.</summary>
        public string Servers { get; private set; } = "";

        public static async Task<Cluster> StartAsync(ServerProcess server, LabClients clients, Way way, string folder)
        {
            var cluster = new Cluster(server.Client(), clients, way, folder);
            await cluster.StartAsync();
            return cluster;
        }

        public RunningProgram StartProgram(KafkaClientKind client, string resolver)
        {
            var config = way is Way.Gateway or Way.WildcardGateway
                ? clients.GatewayConfig(client, _details.GetProperty("gateway"))
                : LabClients.PlainConfig(client, Servers);
            if (way == Way.WildcardGateway) Assert.DoesNotContain("authenticationProvider", config, StringComparison.Ordinal);
            var start = clients.Prepare(client, folder, config);
            start.Environment["LD_PRELOAD"] = resolver;
            start.RedirectStandardInput = true;
            return new RunningProgram(start);
        }

        public async Task ActAsync(string action) =>
            await _lab.CallAsync(HttpMethod.Post, $"{_practice}/brokers/{Failing}", new { action });

        public async Task CreateTopicAsync(string name, params List<int>[] replicas)
        {
            // A broker that has only just come back would not become the leader.
            await using var broker = await ConnectToFirstAsync();
            await Patience.UntilAsync(
                async () => (await broker.SendAsync(new MetadataRequest(), cancel: Cancel)).Brokers.Count == 3, "all brokers are in");
            var config = new AdminClientConfig { BootstrapServers = _local };
            using var admin = new AdminClientBuilder(config).SetLogHandler((_, _) => { }).Build();
            var topic = new TopicSpecification
            {
                Name = name,
                NumPartitions = replicas.Length,
                ReplicasAssignments = replicas.Index().ToDictionary(partition => partition.Index, partition => partition.Item),
            };
            await admin.CreateTopicsAsync([topic], new() { RequestTimeout = Patience.Limit });
            _topics.Add(topic);
        }

        public async Task WriteAsync(string topic, string value)
        {
            var config = new ProducerConfig { BootstrapServers = _local, EnableIdempotence = true };
            using var producer = new ProducerBuilder<Null, string>(config).SetLogHandler((_, _) => { }).Build();
            await producer.ProduceAsync(topic, new() { Value = value }, Cancel);
        }

        /// <summary>One that the failing broker does not coordinate, or chance would decide which records are read twice.</summary>
        public async Task<string> ChooseGroupAsync(string prefix)
        {
            await using var broker = await ConnectToFirstAsync();
            var request = new FindCoordinatorRequest();
            var attempt = 0;
            await Patience.UntilAsync(
                async () =>
                {
                    request = new FindCoordinatorRequest { Key = $"{prefix}-{attempt++}" };
                    return (await broker.SendAsync(request, 3, Cancel)).NodeId is > 0 and not Failing;
                },
                "a group has another coordinator");
            return request.Key;
        }

        /// <summary>Skips the broker's session timeout. Only the first broker is asked: the failing one is silent or out of date.</summary>
        public async Task AwaitFailoverAsync(string topic)
        {
            await _lab.CallAsync(HttpMethod.Post, $"{_practice}/time", new { seconds = 10 });
            await using var broker = await ConnectToFirstAsync();
            await Patience.UntilAsync(
                async () => (await broker.SendAsync(new MetadataRequest { Topics = [new() { Name = topic }] }, cancel: Cancel))
                    .Topics[0].Partitions.All(partition => partition.LeaderId != Failing),
                "another broker leads");
        }

        /// <summary>Each topic's name, and the end offsets of its partitions.</summary>
        public Task<string> CountRecordsAsync() => Task.Run(() =>
        {
            var config = new ConsumerConfig { BootstrapServers = _local, GroupId = "unused" };
            using var consumer = new ConsumerBuilder<Ignore, Ignore>(config).SetLogHandler((_, _) => { }).Build();
            return string.Join(", ", _topics.Select(topic => $"{topic.Name} {string.Join(' ', EndOffsets(topic))}"));

            IEnumerable<long> EndOffsets(TopicSpecification topic) => Enumerable.Range(0, topic.NumPartitions)
                .Select(partition => consumer.QueryWatermarkOffsets(new TopicPartition(topic.Name, partition), Patience.Limit).High.Value);
        });

        public async ValueTask DisposeAsync()
        {
            if (_tunnel is not null) await _tunnel.DisposeAsync();
            http.Dispose();
        }

        private Task<KafkaConnection> ConnectToFirstAsync() => KafkaConnection.OpenAsync(
            new IPEndPoint(IPAddress.Loopback, new Uri($"tcp://{_local}").Port), new() { Timeout = Patience.Limit }, Cancel);

        private async Task StartAsync()
        {
            _practice = await _lab.StartAsync("six-partitions") + "/practice";
            _details = await _lab.GetAsync($"{_practice}/connection");
            _local = (await _lab.GetAsync(_practice)).GetProperty("servers").GetString()!.Split(',')[0];
            await CreateTopicAsync("spread", [1, 2, Failing], [2, 1, Failing], [Failing, 1, 2]);
            _tunnel = way == Way.Tunnel ? clients.StartTunnel(folder, _details) : null;
            Servers = _tunnel is null ? _local : await _tunnel.ReadAfterAsync("bootstrap.servers=");
        }
    }
}
