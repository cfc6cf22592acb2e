using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace KafkaQuiz.Web.Features.Labs.Remote;

/// <summary>The gateway's TLS certificate. Its files are read again when they change, because certificates are renewed often.</summary>
internal sealed class GatewayCertificate
{
    private static readonly TimeSpan CheckInterval = TimeSpan.FromMinutes(1);

    private readonly Lock _gate = new();
    private readonly GatewaySettings _settings;
    private readonly TimeProvider _time;
    private readonly ILogger _log;
    private (string Certificate, string Key) _pem;
    private SslStreamCertificateContext _context;
    private long _checkedAt;

    /// <exception cref="UnusableSettingException">The files cannot be read, or hold no certificate with its key.</exception>
    public GatewayCertificate(GatewaySettings settings, TimeProvider time, ILogger log)
    {
        (_settings, _time, _log) = (settings, time, log);
        _checkedAt = time.GetTimestamp();
        try
        {
            _pem = ReadFiles();
            _context = Parse(_pem);
        }
        catch (Exception exception) when (IsBadFile(exception))
        {
            string key = GatewaySettings.KeySetting.Variable;
            throw new UnusableSettingException(
                GatewaySettings.CertificateSetting,
                $"인증서나 개인 키({key})를 읽을 수 없습니다. 서버가 읽을 수 있는, 암호화하지 않은 PEM 파일을 지정하세요.",
                $"the certificate or its key ({key}) cannot be read. Specify unencrypted PEM files that the server can read.",
                exception);
        }
    }

    public SslStreamCertificateContext Current()
    {
        lock (_gate)
        {
            if (_time.GetElapsedTime(_checkedAt) >= CheckInterval)
            {
                _checkedAt = _time.GetTimestamp();
                Reload();
            }

            return _context;
        }
    }

    private static bool IsBadFile(Exception exception) =>
        exception is IOException or UnauthorizedAccessException or CryptographicException or ArgumentException;

    private void Reload()
    {
        try
        {
            var pem = ReadFiles();
            if (pem == _pem) return;
            _context = Parse(pem);
            _pem = pem;
        }
        catch (Exception exception) when (IsBadFile(exception))
        {
            // A renewal replaces the two files one after the other.
            _log.LogWarning("The Kafka gateway keeps its certificate, because the new one cannot be read: {Reason}", exception.Message);
        }
    }

    private (string Certificate, string Key) ReadFiles() =>
        (File.ReadAllText(_settings.CertificateFile), File.ReadAllText(_settings.KeyFile));

    private SslStreamCertificateContext Parse((string Certificate, string Key) pem)
    {
        using var parsed = X509Certificate2.CreateFromPem(pem.Certificate, pem.Key);
        // TLS on Windows cannot use a key that was loaded from PEM.
        var certificate = X509CertificateLoader.LoadPkcs12(parsed.Export(X509ContentType.Pkcs12), password: null);
        if (!certificate.MatchesHostname(_settings.SampleHost))
            _log.LogWarning("The Kafka gateway's certificate is not valid for {Host}, so clients will refuse it", _settings.PublicHost);
        var chain = new X509Certificate2Collection();
        chain.ImportFromPem(pem.Certificate);
        return SslStreamCertificateContext.Create(certificate, chain, offline: true);
    }
}
