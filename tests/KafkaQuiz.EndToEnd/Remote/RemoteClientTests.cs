using System.Net;
using System.Text.Json;
using KafkaQuiz.EndToEnd.Support;
using KafkaQuiz.TestKit;

namespace KafkaQuiz.EndToEnd.Remote;

/// <summary>
/// Learners on another computer complete a programming lab with their own programs. They reach one node of two: through its gateway, or
/// with <c>kafkaquiz connect</c> through nginx, which serves the site under a path.
/// </summary>
[Trait("Category", "External")]
public sealed class RemoteClientTests
{
    private const string Lab = "at-least-once";
    private const string SitePath = "/quiz";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Java_librdkafka_and_KafkaJS_complete_a_lab_through_the_gateway_and_the_tunnel_on_either_node()
    {
        Nginx.SkipIfMissing();
        LabClients.SkipIfMissing();
        await using var network = await LearnerNetwork.CreateAsync();
        using var folder = new TemporaryFolder();
        using var certificate = new TestCertificate(network.ServerAddress);
        var clients = new LabClients(network, "Billing", folder.Sub("classes"), certificate.CertificateFile);
        await clients.CompileAsync(Cancel);

        var front = new IPEndPoint(network.ServerAddress, ServerProcess.FreePort());
        var otherPort = ServerProcess.FreePort();
        var shared = new Dictionary<string, string>
        {
            ["KAFKAQUIZ_DATABASE"] = await (await PostgreSqlServer.SharedAsync(Cancel)).CreateDatabaseAsync(Cancel),
            ["KAFKAQUIZ_PUBLIC_URL"] = $"http://{front}{SitePath}",
            ["KAFKAQUIZ_TRUSTED_PROXIES"] = "127.0.0.0/8",
        };
        var withGateway = new Dictionary<string, string>(shared)
        {
            ["KAFKAQUIZ_KAFKA_LISTEN"] = $"{network.ServerAddress}:0",
            ["KAFKAQUIZ_KAFKA_CERTIFICATE"] = certificate.CertificateFile,
            ["KAFKAQUIZ_KAFKA_KEY"] = certificate.KeyFile,
        };
        await using var entry = await ServerProcess.StartAsync(folder.Sub("entry"), Cancel, environment: withGateway);
        shared["KAFKAQUIZ_NODE_URL"] = $"http://127.0.0.1:{otherPort}";
        await using var other = await ServerProcess.StartAsync(folder.Sub("other"), Cancel, otherPort, shared);
        await using var nginx = await StartNginxAsync(folder.Sub("nginx"), front, entry);

        foreach (var home in new[] { entry, other })
        {
            var learners =
                from client in Enum.GetValues<KafkaClientKind>()
                from usesTunnel in new[] { false, true }
                select CompleteLabAsync(home, client, usesTunnel);
            await Task.WhenAll(learners);
        }

        Assert.SkipUnless(network.IsSeparate, "Passed on loopback only: no network namespace can be made here");

        async Task CompleteLabAsync(ServerProcess home, KafkaClientKind client, bool usesTunnel)
        {
            using var http = home.Client();
            var lab = new LabCalls(http, SitePath);
            var session = await lab.StartAsync(Lab);
            var details = await http.GetFromJsonAsync<JsonElement>(new Uri(entry.Address, $"{session}/practice/connection"), Cancel);
            var work = folder.Sub(details.GetProperty("userName").GetString()!);

            await using var tunnel = usesTunnel ? clients.StartTunnel(work, details) : null;
            var config = tunnel is null
                ? clients.GatewayConfig(client, details.GetProperty("gateway"))
                : LabClients.PlainConfig(client, await tunnel.ReadAfterAsync("bootstrap.servers="));

            await using var program = new RunningProgram(clients.Prepare(client, work, config));
            var verdict = await WaitForVerdictAsync(lab, session, program);
            Assert.True(verdict.GetProperty("complete").GetBoolean(), $"{client}: {verdict}\n{program.Output}\n{tunnel?.Output}");
        }
    }

    /// <summary>The shipped configuration, changed only as its comments say.</summary>
    private static async Task<ServerProcess> StartNginxAsync(string folder, IPEndPoint front, ServerProcess node)
    {
        var health = new Uri($"http://127.0.0.1:{ServerProcess.FreePort()}");
        var site = (await Nginx.ReadShippedSiteAsync(Cancel))
            .Replace("10.0.0.2:5080", node.Address.Authority, StringComparison.Ordinal)
            .Replace("10.0.0.3:5080", node.Address.Authority, StringComparison.Ordinal)
            .Replace("listen 80;", $"listen {front};", StringComparison.Ordinal)
            .Replace("location / {", $"location {SitePath}/ {{", StringComparison.Ordinal);
        return await Nginx.StartAsync(folder, site + $"server {{ listen {health.Authority}; return 200; }}", health, Cancel);
    }

    private static async Task<JsonElement> WaitForVerdictAsync(LabCalls lab, string session, RunningProgram program)
    {
        await Patience.UntilAsync(
            async () =>
            {
                program.AssertRunning();
                var run = await lab.GetAsync($"{session}/run");
                return run.GetProperty("state").GetString() is not ("waiting" or "running");
            },
            "the run has ended",
            TimeSpan.FromSeconds(1));
        return await lab.CallAsync(HttpMethod.Post, $"{session}/evaluations");
    }
}
