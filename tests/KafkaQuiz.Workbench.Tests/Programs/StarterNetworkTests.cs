using System.Net;
using System.Net.Sockets;
using KafkaQuiz.Content.Labs.Programs;
using KafkaQuiz.Practice.Tests.OtherClients;
using KafkaQuiz.Workbench.Programs;

namespace KafkaQuiz.Workbench.Tests.Programs;

/// <summary>Runs each language's starter, under <c>LC_ALL=C</c>, against a <see cref="MockGateway"/>.</summary>
/// <remarks>A starter gives up after 8 s, which a JVM's first TLS handshake can take beside this project's replays.</remarks>
[Trait("Category", "External")]
[Collection(typeof(RealTimePrograms))]
public sealed class StarterNetworkTests : IDisposable
{
    private const string Site = "https://quiz.kafka.test";
    private const string Page = Site + "/labs/keep-order";

    private static readonly string[] NetworkVariables = ["http_proxy", "https_proxy", "all_proxy", "no_proxy"];

    private readonly string _folder = Directory.CreateTempSubdirectory("kafkaquiz-network-").FullName;
    private Project _project = null!;

    public static TheoryData<string> Languages => [.. StarterProject.Languages.Keys];

    private string Output => Path.Combine(_folder, "out");

    /// <summary>The variable that the language's message about an untrusted certificate must name.</summary>
    private string TrustVariable => _project.Language == "node" ? "NODE_EXTRA_CA_CERTS" : "SSL_CERT_FILE";

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Theory]
    [MemberData(nameof(Languages))]
    public async Task A_starter_gets_through_a_proxy_and_names_the_cause_of_each_failure(string language)
    {
        await BuildAsync(language);

        await CheckProxyWithLoginAndPrivateCaAsync();
        await CheckProxyFailuresAsync();
        await CheckRefusalsAsync();
    }

    [Fact]
    public async Task The_Node_starter_connects_when_the_server_answers_the_TLS_handshake_before_the_request_is_made()
    {
        await BuildAsync("node");
        using var gateway = new MockGateway();
        string slowMachine = Path.Combine(_folder, "slow-machine.js");
        const string PauseAfterClientHello = """
            const tls = require("node:tls");
            const { connect } = tls;
            tls.connect = (options) => {
              const socket = connect(options);
              Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 500);
              return socket;
            };
            """;
        await File.WriteAllTextAsync(slowMachine, PauseAfterClientHello, TestContext.Current.CancellationToken);
        string[] variables = [$"HTTPS_PROXY=http://{gateway.Address}", $"NODE_OPTIONS=--require {slowMachine}"];

        await AssertFailsAsync("certificate.node", Site, variables);
        var (code, printed) = await RunAsync(Site, [.. variables, $"{TrustVariable}={gateway.CertificateFile}"]);

        Assert.True(code == 0 && printed.Contains(MockGateway.Korean, StringComparison.Ordinal), $"Exit code {code}:\n{printed}");
    }

    [Fact]
    public void Messages_can_be_read_from_a_properties_file() =>
        Assert.All(StarterMessages.For(Page).Values, message => Assert.DoesNotMatch(@"[\\\n]", message.Ko + message.En));

    private async Task BuildAsync(string language)
    {
        string? missing = StarterBuilds.FindMissing(language);
        Assert.SkipWhen(missing is not null, missing ?? "");
        _project = Project.Create(ProgramLabs.All.Single(lab => lab.Id == "keep-order").For(1), language, isSolution: false, _folder);
        await StarterBuilds.CompileAsync(language, [_project], Directory.CreateDirectory(Output).FullName);
    }

    private async Task CheckProxyWithLoginAndPrivateCaAsync()
    {
        using var gateway = new MockGateway { Login = "ann:p@ss" };
        string proxy = $"HTTPS_PROXY=http://ann:p%40ss@{gateway.Address}";
        string trust = $"{TrustVariable}={gateway.CertificateFile}";

        await AssertFailsAsync("407", Site, $"HTTPS_PROXY=http://ann:wrong@{gateway.Address}");
        string advice = await AssertFailsAsync($"certificate.{_project.Language}", Site, proxy);
        Assert.Contains(TrustVariable, advice, StringComparison.Ordinal);
        await AssertFailsAsync("certificate.invalid", "https://quiz.other.test", proxy, trust);
        Assert.Empty(gateway.ServerSaw);

        var (code, printed) = await RunAsync(Site, proxy, trust, "NO_PROXY=afka.test,example.test");
        Assert.True(code == 0 && printed.Contains(MockGateway.Korean, StringComparison.Ordinal), $"Exit code {code}:\n{printed}");
        Assert.Contains("Authorization: KafkaQuiz-Lab secret", gateway.ServerSaw);
        Assert.Contains(gateway.ServerSaw, line => line.StartsWith("User-Agent: kafkaquiz-starter", StringComparison.Ordinal));
        Assert.DoesNotContain(gateway.ServerSaw, line => line.StartsWith("Proxy-", StringComparison.OrdinalIgnoreCase));
    }

    private async Task CheckProxyFailuresAsync()
    {
        using var filter = new MockGateway { ProxyStatus = "403 Forbidden" };
        using var stranded = new MockGateway { ProxyStatus = "502 Bad Gateway" };
        using var closed = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        closed.Bind(new IPEndPoint(IPAddress.Loopback, 0));

        await AssertFailsAsync("filter", Site, $"https_proxy={filter.Address}");
        await AssertFailsAsync("proxy.refused", Site, $"ALL_PROXY=http://{stranded.Address}");
        await AssertFailsAsync("proxy.unreachable", Site, $"HTTPS_PROXY=http://{closed.LocalEndPoint}");
        string invalid = await AssertFailsAsync("proxy.invalid", Site, $"HTTPS_PROXY=ftp://ann:hunter2@{closed.LocalEndPoint}");
        Assert.DoesNotContain("hunter2", invalid, StringComparison.Ordinal);

        // Only 127.0.0.1 is always reached directly, so it takes NO_PROXY to go past the filter to this closed port.
        string direct = $"https://127.0.0.2:{((IPEndPoint)closed.LocalEndPoint!).Port}";
        await AssertFailsAsync("unreachable", direct, $"HTTPS_PROXY={filter.Address}", "NO_PROXY=example.test, 127.0.0.2");
    }

    private async Task CheckRefusalsAsync()
    {
        using var server = new MockGateway { Refusal = "403 Forbidden\r\nKafkaQuiz-Tunnel: 1" };
        using var filter = new MockGateway { Refusal = "403 Forbidden" };
        using var portal = new MockGateway { Refusal = "200 OK" };

        await AssertFailsAsync("403", "http://quiz.kafka.test", $"HTTP_PROXY=http://{server.Address}");
        await AssertFailsAsync("filter", $"http://{filter.Address}", $"HTTP_PROXY=http://{server.Address}");
        await AssertFailsAsync("200", $"http://{portal.Address}");
    }

    private async Task<string> AssertFailsAsync(string cause, string site, params string[] variables)
    {
        var (code, printed) = await RunAsync(site, variables);
        bool isExplained = printed.Contains(StarterMessages.For(Page)["error." + cause].Ko, StringComparison.Ordinal);
        Assert.True(code == 2 && isExplained, $"Expected error.{cause}, but got exit code {code}:\n{printed}");
        return printed;
    }

    private async Task<(int Code, string Printed)> RunAsync(string site, params string[] variables)
    {
        var messages = StarterMessages.For(Page).Select(message => $"{message.Key}={message.Value.Ko}");
        await File.WriteAllLinesAsync(
            Path.Combine(_project.Folder, StarterProject.TunnelFile),
            [$"url={site}/tunnel/1", "password=secret", "language=ko", .. messages],
            TestContext.Current.CancellationToken);

        var unset = NetworkVariables.SelectMany(name => new[] { "-u", name, "-u", name.ToUpperInvariant() });
        var (program, arguments) = StarterBuilds.Command(_project, Output);
        string[] command = ["-C", _project.Folder, "-u", TrustVariable, .. unset, "LC_ALL=C", .. variables, program, .. arguments];
        var (code, output, error) = await ExternalProgram.RunAsync("env", command, "", StarterBuilds.Variables);
        return (code, output + error);
    }
}
