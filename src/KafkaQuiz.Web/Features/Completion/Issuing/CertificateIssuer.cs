using KafkaQuiz.Data.Completion;

namespace KafkaQuiz.Web.Features.Completion.Issuing;

/// <summary>Who issues a certificate: the organisation that its class names, or else that of the site.</summary>
internal static class CertificateIssuer
{
    /// <summary>Whether the operator has named the site's issuer.</summary>
    public static bool IsConfigured(Settings settings) => settings.Issuer != Settings.IssuerName.Default;

    public static string GetName(Settings settings, Classroom? classroom) => classroom?.Issuer ?? settings.Issuer;

    /// <summary>Empty if there is none. The site's public contact stands in only for the site's own issuer.</summary>
    public static string GetContact(Settings settings, Classroom? classroom)
    {
        bool canStandIn = classroom?.Issuer is null && settings.PrivacyContact.Length <= IssuedCertificate.IssuerMaxLength;
        return classroom?.IssuerContact ?? (canStandIn ? settings.PrivacyContact : "");
    }

    /// <summary>The site's logo and seal must not stand beside the name of an earlier issuer, or of another organisation.</summary>
    public static bool OwnsImages(Settings settings, Classroom? classroom, IssuedCertificate certificate) =>
        certificate.Issuer == settings.Issuer || (!IsConfigured(settings) && certificate.Issuer == classroom?.Issuer);
}
