namespace KafkaQuiz.Data.Lti;

/// <summary>
/// An LMS that may launch this site by LTI 1.3. Issuer and client id identify it together, because Canvas sites share one issuer.
/// </summary>
public sealed class LtiRegistration
{
    /// <summary>The limit that LTI sets for identifiers.</summary>
    public const int IdMaxLength = 255;

    public const int UrlMaxLength = 2000;

    /// <summary>What the <see cref="LoginProvider"/> of every registration begins with.</summary>
    public const string LoginProviderPrefix = "lti:";

    public Guid Id { get; set; }

    /// <summary>What people call the LMS.</summary>
    public string Name { get; set; } = "";

    public string Issuer { get; set; } = "";

    public string ClientId { get; set; } = "";

    /// <summary>The endpoint to which the browser is redirected for an ID token.</summary>
    public string AuthorizationUrl { get; set; } = "";

    public string TokenUrl { get; set; } = "";

    /// <summary>The audience of client assertions; empty where it is <see cref="TokenUrl"/>.</summary>
    public string AuthorizationServer { get; set; } = "";

    /// <summary>The platform's JSON Web Key Set.</summary>
    public string KeysUrl { get; set; } = "";

    /// <summary>The origins of the LMS's own pages and services, separated by spaces.</summary>
    public string SiteOrigins { get; set; } = "";

    public DateTimeOffset CreatedAt { get; set; }

    /// <summary>Since when launches are refused and nothing is sent; null while the registration is in use.</summary>
    public DateTimeOffset? DisabledAt { get; set; }

    /// <summary>The provider of the rows in <c>UserLogins</c> that link this platform's subjects to accounts.</summary>
    public string LoginProvider => $"{LoginProviderPrefix}{Id}";
}

/// <summary>An installation of the tool in an LMS. A launch from any other deployment is refused.</summary>
public sealed class LtiDeployment
{
    public Guid RegistrationId { get; set; }

    public string DeploymentId { get; set; } = "";
}
