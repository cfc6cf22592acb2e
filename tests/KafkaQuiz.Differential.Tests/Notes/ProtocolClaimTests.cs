using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using KafkaQuiz.Differential.Tests.Banks;
using KafkaQuiz.Protocol.Client;
using KafkaQuiz.Protocol.Messages;

namespace KafkaQuiz.Differential.Tests.Notes;

/// <summary>The table of security protocols in note 7.4, tried on one node that has a listener for each.</summary>
[Collection(nameof(OwnNodes))]
public sealed class ProtocolClaimTests(KafkaTools tools) : IAsyncDisposable
{
    private const string Login = "org.apache.kafka.common.security.plain.PlainLoginModule required user_ann=\"right\";";

    private readonly OwnNode _node = new(tools);

    public ValueTask DisposeAsync() => _node.DisposeAsync();

    [NeedsKafka]
    public async Task Each_protocol_encrypts_and_authenticates_as_the_table_says_and_SSL_can_require_a_client_certificate()
    {
        CourseNotes.AssertSays(
            "7.4",
            "| `PLAINTEXT` | – | – | | `SSL` | yes | possible, by certificate | | `SASL_PLAINTEXT` | – | yes | | `SASL_SSL` | yes | yes |");
        using X509Certificate2 broker = Certificate("broker"), trusted = Certificate("ann"), untrusted = Certificate("ann");
        var listeners = await StartAsync(broker, trusted);
        var password = new SaslCredentials(SaslMechanism.Plain, "ann", "right");
        var plain = new KafkaClientOptions { Timeout = Patience.Limit };
        var clients = new Dictionary<string, KafkaClientOptions>
        {
            ["plain"] = plain,
            ["password"] = plain with { Sasl = password },
            ["TLS"] = plain with { Tls = Tls(broker, null) },
            ["TLS and password"] = plain with { Tls = Tls(broker, null), Sasl = password },
            ["trusted certificate"] = plain with { Tls = Tls(broker, trusted) },
            ["untrusted certificate"] = plain with { Tls = Tls(broker, untrusted) },
        };

        Assert.Equal(["plain"], await ServedAsync(listeners["PLAINTEXT"], clients));
        Assert.Equal(["TLS", "trusted certificate", "untrusted certificate"], await ServedAsync(listeners["SSL"], clients));
        Assert.Equal(["trusted certificate"], await ServedAsync(listeners["MUTUAL"], clients));
        Assert.Equal(["password"], await ServedAsync(listeners["SASL_PLAINTEXT"], clients));
        Assert.Equal(["TLS and password"], await ServedAsync(listeners["SASL_SSL"], clients));
    }

    /// <summary>The names of the clients whose request for metadata a listener answers.</summary>
    private static async Task<List<string>> ServedAsync(string listener, Dictionary<string, KafkaClientOptions> clients)
    {
        var served = new List<string>();
        foreach (var (name, options) in clients)
        {
            try
            {
                await using var connection = await KafkaConnection.OpenAsync(IPEndPoint.Parse(listener), options);
                await connection.SendAsync(new MetadataRequest { Topics = [] });
                served.Add(name);
            }
            catch (KafkaClientException refused) when (refused.Fault != KafkaClientFault.TimedOut)
            {
                TestContext.Current.TestOutputHelper!.WriteLine($"{listener}, {name}: {refused.Message}");
            }
        }

        return served;
    }

    private static SslClientAuthenticationOptions Tls(X509Certificate2 broker, X509Certificate2? own) => new()
    {
        TargetHost = "127.0.0.1",
        CertificateChainPolicy = new()
        {
            TrustMode = X509ChainTrustMode.CustomRootTrust,
            CustomTrustStore = { broker },
            RevocationMode = X509RevocationMode.NoCheck,
        },
        ClientCertificateContext = own is null ? null : SslStreamCertificateContext.Create(own, null, offline: true),
    };

    /// <summary>A self-signed certificate for the loopback address, with its key.</summary>
    private static X509Certificate2 Certificate(string name)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest($"CN={name}", key, HashAlgorithmName.SHA256);
        var addresses = new SubjectAlternativeNameBuilder();
        addresses.AddIpAddress(IPAddress.Loopback);
        request.CertificateExtensions.Add(addresses.Build());
        var now = TimeProvider.System.GetUtcNow();
        return request.CreateSelfSigned(now.AddDays(-1), now.AddDays(1));
    }

    /// <returns>The address of each listener. MUTUAL is a second SSL listener, which requires a client certificate.</returns>
    private async Task<Dictionary<string, string>> StartAsync(X509Certificate2 broker, X509Certificate2 trusted)
    {
        using var key = broker.GetECDsaPrivateKey()!;
        string keystore = $"{key.ExportPkcs8PrivateKeyPem()}\n{broker.ExportCertificatePem()}";
        await File.WriteAllTextAsync(Path.Combine(tools.Folder, "keystore.pem"), keystore);
        await File.WriteAllTextAsync(Path.Combine(tools.Folder, "truststore.pem"), trusted.ExportCertificatePem());
        var listeners = new Dictionary<string, string>
        {
            ["PLAINTEXT"] = _node.Files.Servers,
            ["CONTROLLER"] = _node.Files.Controller,
            ["SSL"] = SingleNode.ReserveAddress(),
            ["MUTUAL"] = SingleNode.ReserveAddress(),
            ["SASL_PLAINTEXT"] = SingleNode.ReserveAddress(),
            ["SASL_SSL"] = SingleNode.ReserveAddress(),
        };
        await _node.StartAsync(
            "listeners=" + string.Join(',', listeners.Select(listener => $"{listener.Key}://{listener.Value}")),
            "listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SSL:SSL,MUTUAL:SSL,"
            + "SASL_PLAINTEXT:SASL_PLAINTEXT,SASL_SSL:SASL_SSL",
            "ssl.keystore.type=PEM", "ssl.keystore.location=keystore.pem",
            "ssl.truststore.type=PEM", "ssl.truststore.location=truststore.pem", "listener.name.mutual.ssl.client.auth=required",
            "sasl.enabled.mechanisms=PLAIN", $"listener.name.sasl_plaintext.plain.sasl.jaas.config={Login}",
            $"listener.name.sasl_ssl.plain.sasl.jaas.config={Login}");

        // The listeners open one after the other, and a closed port would look like a refusal.
        foreach (string address in listeners.Values)
            await Patience.UntilAsync(() => IsOpenAsync(address), $"{address} accepts connections");
        return listeners;
    }

    private static async Task<bool> IsOpenAsync(string address)
    {
        try
        {
            using var client = new TcpClient();
            await client.ConnectAsync(IPEndPoint.Parse(address));
            return true;
        }
        catch (SocketException)
        {
            return false;
        }
    }
}
