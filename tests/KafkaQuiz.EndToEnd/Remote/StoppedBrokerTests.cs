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

/// <summary>A producer fares the same locally, at the gateway and in the tunnel when a leader stops, hangs or is cut off.</summary>
[Trait("Category", "External")]
public sealed class StoppedBrokerTests
{
    private const int Failing = 3;

    private enum Way
    {
        Local,
        Gateway,
        Tunnel,
    }

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Each_record_is_stored_once_when_its_leader_fails_and_the_client_uses_the_broker_again_when_it_is_back()
    {
        LabClients.SkipIfMissing();
        using var folder = new TemporaryFolder();
        using var certificate = new TestCertificate(IPAddress.Loopback);
        var clients = new LabClients(LearnerNetwork.ThisComputer, "Send", folder.Sub("classes"), certificate.CertificateFile);
        await clients.CompileAsync(Cancel);
        var settings = new Dictionary<string, string>
        {
            ["KAFKAQUIZ_KAFKA_LISTEN"] = "127.0.0.1:0",
            ["KAFKAQUIZ_KAFKA_PUBLIC_ADDRESS"] = "127.0.0.1",
            ["KAFKAQUIZ_KAFKA_CERTIFICATE"] = certificate.CertificateFile,
            ["KAFKAQUIZ_KAFKA_KEY"] = certificate.KeyFile,
        };
        await using var server = await ServerProcess.StartAsync(folder.Sub("server"), Cancel, environment: settings);

        // These mostly wait for a timeout, so they run beside the others.
        var connecting = Task.WhenAll(Enum.GetValues<Way>().Select(ConnectToHungBrokerAsync));
        List<string> outcomes = [];
        foreach (var client in Enum.GetValues<KafkaClientKind>())
            outcomes.AddRange(await Task.WhenAll(Enum.GetValues<Way>().Select(way => SendAsync(client, way))));

        const string Stored = ": spread 2 1 1, pinned 1, hang 1 1, cut-off 1 1";
        Assert.All(outcomes, outcome => Assert.EndsWith(Stored, outcome, StringComparison.Ordinal));
        Assert.All(await connecting, outcome => Assert.EndsWith(": spread 0 0 1", outcome, StringComparison.Ordinal));

        async Task<string> SendAsync(KafkaClientKind client, Way way)
        {
            await using var cluster = await Cluster.StartAsync(server, clients, way, folder.Sub($"{client}-{way}"));
            await cluster.CreateTopicAsync("pinned", [Failing]);
            await using var program = cluster.StartProgram(client);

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

            return $"{client}, {way}: {await cluster.CountRecordsAsync()}";
        }

        // librdkafka gives up on the new connection, and sends the record to the next leader without having to retry it.
        async Task<string> ConnectToHungBrokerAsync(Way way)
        {
            await using var cluster = await Cluster.StartAsync(server, clients, way, folder.Sub($"hung-{way}"));
            await cluster.ActAsync("hang");
            await using var program = cluster.StartProgram(KafkaClientKind.Librdkafka);
            await AskAsync(program, "spread 2");
            await cluster.ActAsync("start");
            return $"{way}: {await cluster.CountRecordsAsync()}";
        }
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

        public RunningProgram StartProgram(KafkaClientKind client)
        {
            var config = way == Way.Gateway
                ? clients.GatewayConfig(client, _details.GetProperty("gateway"))
                : LabClients.PlainConfig(client, Servers);
            var start = clients.Prepare(client, folder, config);
            start.RedirectStandardInput = true;
            return new RunningProgram(start);
        }

        public async Task ActAsync(string action) =>
            await _lab.CallAsync(HttpMethod.Post, $"{_practice}/brokers/{Failing}", new { action });

        public async Task CreateTopicAsync(string name, params List<int>[] replicas)
        {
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

        /// <summary>Skips the broker's session timeout. Only the first broker is asked: the failing one is silent or out of date.</summary>
        public async Task AwaitFailoverAsync(string topic)
        {
            await _lab.CallAsync(HttpMethod.Post, $"{_practice}/time", new { seconds = 10 });
            var first = new IPEndPoint(IPAddress.Loopback, new Uri($"tcp://{_local}").Port);
            await using var broker = await KafkaConnection.OpenAsync(first, new() { Timeout = Patience.Limit }, Cancel);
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
