using System.Text;
using KafkaQuiz.Credentials.Paper;

namespace KafkaQuiz.Web.Features.Completion.Issuing;

/// <summary>Warns the operator at start if certificates cannot print the issuer's name. Learners may issue one at any time.</summary>
internal sealed class IssuerNameCheck(Settings settings, ILogger<IssuerNameCheck> log) : BackgroundService
{
    protected override Task ExecuteAsync(CancellationToken stoppingToken)
    {
        // The usual name needs no look at the font, which takes a moment to unpack.
        if (Ascii.IsValid(settings.Issuer)) return Task.CompletedTask;
        string missing = string.Join(' ', CertificateFont.Missing(settings.Issuer));
        if (missing.Length > 0) log.LogWarning("Certificates print a ? for these characters of KAFKAQUIZ_ISSUER: {Characters}", missing);
        return Task.CompletedTask;
    }
}
