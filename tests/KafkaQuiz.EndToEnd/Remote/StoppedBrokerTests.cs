using System.Net;
using System.Net.Sockets;
using Confluent.Kafka;
using Confluent.Kafka.Admin;
using KafkaQuiz.EndToEnd.Support;
using KafkaQuiz.TestKit;

namespace KafkaQuiz.EndToEnd.Remote;

/// <summary>A producer whose metadata still names a stopped broker fares the same locally, at the gateway and in the tunnel.</summary>
[Trait("Category", "External")]
public sealed class StoppedBrokerTests
{
    private const int Stopped = 3;

    private enum Way
    {
        Local,
        Gateway,
        Tunnel,
    }

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_send_across_brokers_stores_each_record_once_and_the_client_uses_the_broker_again_when_it_is_back()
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

        List<string> outcomes = [];
        foreach (var client in Enum.GetValues<KafkaClientKind>())
            outcomes.AddRange(await Task.WhenAll(Enum.GetValues<Way>().Select(way => SendAsync(client, way))));

        Assert.All(outcomes, outcome => Assert.EndsWith(": 2, 1, 1, 1", outcome, StringComparison.Ordinal));

        async Task<string> SendAsync(KafkaClientKind client, Way way)
        {
            using var http = server.Client();
            var lab = new LabCalls(http);
            var practice = await lab.StartAsync("six-partitions") + "/practice";
            var details = await lab.GetAsync($"{practice}/connection");
            var local = (await lab.GetAsync(practice)).GetProperty("servers").GetString()!.Split(',')[0];
            await CreateTopicsAsync(local);
            var work = folder.Sub($"{client}-{way}");
            await using var tunnel = way == Way.Tunnel ? clients.StartTunnel(work, details) : null;
            var servers = tunnel is null ? local : await tunnel.ReadAfterAsync("bootstrap.servers=");
            var config = way == Way.Gateway
                ? clients.GatewayConfig(client, details.GetProperty("gateway"))
                : LabClients.PlainConfig(client, servers);
            var start = clients.Prepare(client, work, config);
            start.RedirectStandardInput = true;
            await using var program = new RunningProgram(start);

            // The client learns all leaders, but needs no connection to the broker that stops.
            await AskAsync(program, "spread 0");
            await lab.CallAsync(HttpMethod.Post, $"{practice}/brokers/{Stopped}", new { action = "stop" });
            if (tunnel is not null)
                await Patience.UntilAsync(() => RefusesAsync(new Uri($"tcp://{servers}").Port + Stopped), "the tunnel knows");
            await AskAsync(program, "spread 0 1 2");
            await lab.CallAsync(HttpMethod.Post, $"{practice}/brokers/{Stopped}", new { action = "start" });
            await AskAsync(program, "pinned 0");
            return $"{client}, {way}: {await CountRecordsAsync(local)}";
        }
    }

    /// <summary>The broker that stops leads one partition of <c>spread</c>, and has the only replica of <c>pinned</c>.</summary>
    private static async Task CreateTopicsAsync(string servers)
    {
        using var admin = new AdminClientBuilder(new AdminClientConfig { BootstrapServers = servers }).SetLogHandler((_, _) => { }).Build();
        await admin.CreateTopicsAsync(
            [Topic("spread", [1, 2, Stopped], [2, 1, Stopped], [Stopped, 1, 2]), Topic("pinned", [Stopped])],
            new() { RequestTimeout = Patience.Limit });

        static TopicSpecification Topic(string name, params List<int>[] replicas) => new()
        {
            Name = name,
            NumPartitions = replicas.Length,
            ReplicasAssignments = replicas.Index().ToDictionary(partition => partition.Index, partition => partition.Item),
        };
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

    private static Task<string> CountRecordsAsync(string servers) => Task.Run(() =>
    {
        var config = new ConsumerConfig { BootstrapServers = servers, GroupId = "unused" };
        using var consumer = new ConsumerBuilder<Ignore, Ignore>(config).SetLogHandler((_, _) => { }).Build();
        TopicPartition[] partitions = [new("spread", 0), new("spread", 1), new("spread", 2), new("pinned", 0)];
        return string.Join(", ", partitions.Select(partition => consumer.QueryWatermarkOffsets(partition, Patience.Limit).High.Value));
    });
}
