using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using KafkaQuiz.Basics;
using KafkaQuiz.Labs.Collecting;
using KafkaQuiz.Labs.Egress;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Labs.Tests.Collecting;
using KafkaQuiz.Practice;
using KafkaQuiz.Replays.LocalKafka;
using KafkaQuiz.TestKit;

namespace KafkaQuiz.Labs.Tests.Relay;

/// <summary>The Python program that runs on the learner's computer.</summary>
[Trait("Category", "External")]
public sealed class RelayScriptTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task It_forwards_to_the_advertised_brokers_and_to_no_other_address()
    {
        await using var cluster = await PracticeCluster.StartAsync(cancel: Cancel);
        using var other = new TcpListener(IPAddress.Loopback, 0);
        other.Start();
        string[] brokers = cluster.BootstrapServers.Split(',');
        await using var relay = await TestRelay.StartAsync(["--bootstrap-server", brokers[0]]);

        Assert.Null(await ConnectionCheck.RunAsync(ClusterTarget.Of(brokers[0]), relay.Link.Policy, 3, Cancel));
        await relay.Process.PrintsAsync($"Forwarding to broker 3: {brokers[2]}");

        var address = new HostPort("127.0.0.1", ((IPEndPoint)other.LocalEndpoint).Port);
        var refused = await Assert.ThrowsAsync<NotGradableException>(() => relay.Link.ConnectAsync(address, Cancel));
        Assert.Equal(NotGradableCause.RelayRefused, refused.Fault.Cause);
        Assert.False(other.Pending());
        await relay.Process.PrintsAsync($"does not advertise it: {address}");
    }

    [Fact]
    public async Task A_cluster_is_still_read_while_its_only_bootstrap_server_is_stopped()
    {
        await using var cluster = await PracticeCluster.StartAsync(cancel: Cancel);
        var brokers = ClusterTarget.Of(cluster.BootstrapServers).Bootstrap;
        await using var relay = await TestRelay.StartAsync(["--bootstrap-server", brokers[0].ToString()]);
        Assert.Null(await ConnectionCheck.RunAsync(new ClusterTarget([brokers[0]]), relay.Link.Policy, 3, Cancel));
        await cluster.StopBrokerAsync(1);

        var target = new ClusterTarget([brokers[0]]) { KnownBrokers = brokers };
        await using var connection = await ClusterConnection.OpenAsync(target, relay.Link.Policy, TimeProvider.System, Cancel);
        await Patience.UntilAsync(
            async () => (await connection.CollectAsync(new EvidenceNeeds(), null, null, Cancel)).Cluster.Value?.Brokers.Count == 2,
            "two brokers are seen");
    }

    [Fact]
    public async Task A_snapshot_during_which_the_network_stalls_is_not_evidence_about_the_cluster()
    {
        await using var cluster = await PracticeCluster.StartAsync(cancel: Cancel);
        await using var relay = await TestRelay.StartAsync(
            ["--bootstrap-server", cluster.BootstrapServers], timeouts: EvidenceTimeouts.Default);
        var target = ClusterTarget.Of(cluster.BootstrapServers);
        await using var connection = await ClusterConnection.OpenAsync(target, relay.Link.Policy, TimeProvider.System, Cancel);
        var needs = new EvidenceNeeds();
        needs.NeedQuorum();

        relay.Network.Stall();
        var evidence = await connection.CollectAsync(needs, null, null, Cancel);

        Assert.Equal(NotGradableCause.NoRelay, evidence.Cluster.Fault?.Cause);
        Assert.Null(evidence.Quorum);
    }

    [Fact]
    public async Task A_bootstrap_server_that_is_not_Kafka_fails_the_handshake_step()
    {
        using var web = new TcpListener(IPAddress.Loopback, 0);
        web.Start();
        _ = AnswerAllAsync(web, "HTTP/1.1 400 Bad Request\r\n\r\n");
        string address = web.LocalEndpoint.ToString()!;
        await using var relay = await TestRelay.StartAsync(["--bootstrap-server", address]);

        var failure = await ConnectionCheck.RunAsync(ClusterTarget.Of(address), relay.Link.Policy, 1, Cancel);

        Assert.Equal(new ConnectionFailure(ConnectionStep.Handshake, new NotGradable(NotGradableCause.NotKafka, address)), failure);
    }

    [Fact]
    public async Task It_reaches_an_https_site_through_the_proxy_of_the_environment()
    {
        using var certificate = new TestCertificate(IPAddress.Loopback);
        using var proxy = new TcpListener(IPAddress.Loopback, 0);
        proxy.Start();
        var variables = new Dictionary<string, string>
        {
            ["HTTPS_PROXY"] = $"http://ann:p%40ss@{proxy.LocalEndpoint}",
            ["SSL_CERT_FILE"] = certificate.CertificateFile,
        };
        await using var relay = RelayProcess.Run(
            TestRelay.Script("https://quiz.kafka.test/relay"), ["--bootstrap-server", Unused()], variables);

        using var client = await proxy.AcceptTcpClientAsync(Cancel).AsTask().WaitAsync(Patience.Limit, Cancel);
        var request = await TestRelay.ReadHeadAsync(client.GetStream());
        Assert.Equal("CONNECT quiz.kafka.test:443 HTTP/1.1", request[0]);
        Assert.Contains($"Proxy-Authorization: Basic {Convert.ToBase64String("ann:p@ss"u8)}", request);

        await client.GetStream().WriteAsync("HTTP/1.1 200 OK\r\n\r\n"u8.ToArray(), Cancel);
        await using var tls = new SslStream(client.GetStream());
        await tls.AuthenticateAsServerAsync(X509Certificate2.CreateFromPemFile(certificate.CertificateFile, certificate.KeyFile));
        using var socket = await TestRelay.AcceptAsync(tls);
        await relay.PrintsAsync("Connected to quiz.kafka.test");
    }

    [Theory]
    [InlineData("403 Forbidden", "blocks the WebSocket")]
    [InlineData("426 Upgrade Required", "blocks the WebSocket")]
    [InlineData("407 Proxy Authentication Required", "The proxy needs credentials")]
    [InlineData("410 Gone", "Copy a new command")]
    public async Task A_refusal_that_trying_again_cannot_change_ends_it_with_its_cause(string status, string message)
    {
        using var site = new TcpListener(IPAddress.Loopback, 0);
        site.Start();
        _ = AnswerAllAsync(site, $"HTTP/1.1 {status}\r\n\r\n");
        await using var relay = RelayProcess.Run(TestRelay.Script($"http://{site.LocalEndpoint}/relay"), ["--bootstrap-server", Unused()]);

        Assert.Equal(1, await relay.WaitForExitAsync());
        Assert.Contains(message, relay.Output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("--bootstrap-server localhost", "'localhost' is not a valid address")]
    [InlineData("--command-config missing.properties", "Cannot read missing.properties")]
    [InlineData("--ca-file missing.jks", "It must be a PEM file")]
    [InlineData("--container a --bootstrap-server a:1", "not both")]
    [InlineData("--sasl-mechanism plain", "SASL needs --sasl-user")]
    public async Task A_wrong_option_is_explained_without_a_stack_trace(string arguments, string message)
    {
        await using var relay = RelayProcess.Run(TestRelay.Script($"http://{Unused()}/relay"), arguments.Split(' '));

        Assert.Equal(1, await relay.WaitForExitAsync());
        Assert.Contains(message, relay.Output, StringComparison.Ordinal);
        Assert.DoesNotContain("Traceback", relay.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task It_does_TLS_and_every_SASL_mechanism_with_a_real_broker_and_finds_its_other_listeners()
    {
        var home = KafkaHome.Find(out var reason);
        Assert.SkipWhen(home is null, $"Needs a broker with certificates and passwords of its own: {reason}");
        await using var kafka = await SecureKafka.StartAsync(home!, Cancel);
        var folder = Directory.CreateTempSubdirectory("kafkaquiz-relay-");
        string ca = Path.Combine(folder.FullName, "ca.pem");
        string properties = Path.Combine(folder.FullName, "client.properties");
        await File.WriteAllTextAsync(ca, kafka.CaCertificate, Cancel);
        await File.WriteAllLinesAsync(
            properties,
            [
                "security.protocol = SASL_SSL\r",
                "sasl.mechanism=SCRAM-SHA-512\r",
                "sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required \\\r",
                "  username=\"ann\" password=\"right\";\r",
                $"ssl.truststore.location={ca}\r",
            ],
            Cancel);

        Assert.Null(await CheckAsync(1, "right", "--ca-file", ca));
        Assert.Null(await CheckAsync(2, "right", "--sasl-user", "ann"));
        Assert.Null(await CheckAsync(3, "right", "--ca-file", ca, "--sasl-mechanism", "scram-sha-256", "--sasl-user", "ann"));
        Assert.Null(await CheckAsync(3, "unused", "--command-config", properties));
        Assert.Equal(NotGradableCause.Sasl, await CheckAsync(2, "wrong", "--sasl-mechanism", "SCRAM-SHA-512", "--sasl-user", "ann"));
        Assert.Equal(NotGradableCause.Sasl, await CheckAsync(2, "unused"));
        Assert.Equal(NotGradableCause.Tls, await CheckAsync(1, "unused", "--tls"));
        Assert.Equal(NotGradableCause.Tls, await CheckAsync(1, "unused"));
        Assert.Equal(NotGradableCause.Tls, await CheckAsync(0, "unused", "--tls"));
        Assert.Equal(NotGradableCause.NotKafka, await CheckAsync(4, "unused"));
        folder.Delete(recursive: true);

        await using var plain = await TestRelay.StartAsync(["--bootstrap-server", $"127.0.0.1:{kafka.Ports[0]}"]);
        await using var otherListener = await plain.Link.ConnectAsync(new HostPort("127.0.0.1", kafka.Ports[2]), Cancel);
        var controller = new HostPort("127.0.0.1", kafka.Ports[4]);
        var refused = await Assert.ThrowsAsync<NotGradableException>(() => plain.Link.ConnectAsync(controller, Cancel));
        Assert.Equal(NotGradableCause.RelayRefused, refused.Fault.Cause);

        async Task<NotGradableCause?> CheckAsync(int listener, string password, params string[] options)
        {
            string address = $"127.0.0.1:{kafka.Ports[listener]}";
            var variables = new Dictionary<string, string> { ["KAFKA_PASSWORD"] = password };
            await using var relay = await TestRelay.StartAsync(["--bootstrap-server", address, .. options], variables: variables);
            ConnectionFailure? failure = null;
            // The relay gives a broker three seconds, which a cold JVM on a busy machine may exceed.
            await Patience.UntilAsync(
                async () => (failure = await ConnectionCheck.RunAsync(ClusterTarget.Of(address), relay.Link.Policy, 1, Cancel))
                    is not { Fault.Cause: NotGradableCause.TimedOut or NotGradableCause.AdvertisedAddress or NotGradableCause.RelayRefused },
                $"listener {listener} answers");
            return failure?.Fault.Cause;
        }
    }

    [Fact]
    public async Task The_mechanism_is_also_read_from_librdkafkas_plural_name()
    {
        using var broker = new TcpListener(IPAddress.Loopback, 0);
        broker.Start();
        string properties = Path.GetTempFileName();
        await File.WriteAllLinesAsync(
            properties,
            ["security.protocol=sasl_plaintext", "sasl.mechanisms=SCRAM-SHA-256", "sasl.username=a", "sasl.password=b"],
            Cancel);
        await using var relay = RelayProcess.Run(
            TestRelay.Script($"http://{Unused()}/relay"),
            ["--bootstrap-server", $"{broker.LocalEndpoint}", "--command-config", properties]);

        using var client = await broker.AcceptTcpClientAsync(Cancel).AsTask().WaitAsync(Patience.Limit, Cancel);
        File.Delete(properties);
        var handshake = new byte[256];
        int length = await client.GetStream().ReadAsync(handshake, Cancel);

        Assert.EndsWith("SCRAM-SHA-256", Encoding.ASCII.GetString(handshake, 0, length), StringComparison.Ordinal);
    }

    [Fact]
    public async Task TLS_verifies_the_chain_and_the_host_name_without_the_strict_mode_of_newer_Pythons()
    {
        // The test's Python may be older than 3.13, so it is given that version's default.
        string script = TestRelay.Script("").Replace("sys.exit(main())", "pass", StringComparison.Ordinal) + """
            strict = ssl.create_default_context()
            strict.verify_flags |= ssl.VERIFY_X509_STRICT
            ssl.create_default_context = lambda cafile: strict
            context = trusted_certificates()
            print(context.verify_mode.name, context.check_hostname, bool(context.verify_flags & ssl.VERIFY_X509_STRICT))
            """;

        await using var python = RelayProcess.Run(script, []);

        await python.PrintsAsync("CERT_REQUIRED True False");
    }

    private static string Unused() => $"127.0.0.1:{ServerPorts.Next()}";

    private static async Task AnswerAllAsync(TcpListener listener, string response)
    {
        while (true)
        {
            using var client = await listener.AcceptTcpClientAsync(Cancel);
            _ = await client.GetStream().ReadAsync(new byte[4096], Cancel);
            await client.GetStream().WriteAsync(Encoding.ASCII.GetBytes(response), Cancel);
        }
    }
}
