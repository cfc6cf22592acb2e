using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace KafkaQuiz.TestKit;

/// <summary>A self-signed server certificate for one IP address and <see cref="Wildcard"/>, as PEM files in a temporary folder.</summary>
public sealed class TestCertificate : IDisposable
{
    /// <summary>Under a top-level domain that is reserved for tests.</summary>
    public const string Wildcard = "*.kafka.test";

    private readonly string _folder = Directory.CreateTempSubdirectory("kafkaquiz-tls-").FullName;
    private readonly IPAddress _address;

    public TestCertificate(IPAddress address)
    {
        _address = address;
        Renew();
    }

    /// <summary>Clients trust this file as their CA.</summary>
    public string CertificateFile => Path.Combine(_folder, "certificate.pem");

    public string KeyFile => Path.Combine(_folder, "key.pem");

    public string Thumbprint { get; private set; } = "";

    /// <summary>Replaces both files with a new certificate and key.</summary>
    public void Renew()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=KafkaQuiz test", key, HashAlgorithmName.SHA256);
        var names = new SubjectAlternativeNameBuilder();
        names.AddIpAddress(_address);
        names.AddDnsName(Wildcard);
        request.CertificateExtensions.Add(names.Build());
        var now = TimeProvider.System.GetUtcNow();
        using var certificate = request.CreateSelfSigned(now.AddDays(-1), now.AddDays(1));
        File.WriteAllText(CertificateFile, certificate.ExportCertificatePem() + "\n");
        File.WriteAllText(KeyFile, key.ExportPkcs8PrivateKeyPem() + "\n");
        Thumbprint = certificate.Thumbprint;
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);
}
