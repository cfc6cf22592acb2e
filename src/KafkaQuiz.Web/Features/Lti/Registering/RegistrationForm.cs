using KafkaQuiz.Data.Lti;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Platform.Api;

namespace KafkaQuiz.Web.Features.Lti.Registering;

/// <summary>The LMS settings entered by an administrator.</summary>
/// <param name="Name">What people call it.</param>
/// <param name="Product">
/// <c>canvas-cloud</c>, <c>canvas</c> (self-hosted) and <c>moodle</c> supply defaults for an omitted issuer and URLs; <c>other</c> does
/// not.
/// </param>
/// <param name="Sites">The URLs at which users open the LMS, primary first.</param>
public sealed record RegistrationForm(
    string? Name,
    [Values(LmsProducts.CanvasCloud, LmsProducts.Canvas, LmsProducts.Moodle, LmsProducts.Other)] string? Product,
    IReadOnlyList<string>? Sites)
{
    private const int MaxSites = 10;
    private const int MaxDeployments = 1000;

    /// <summary>The client id that the LMS assigned to this tool.</summary>
    public string? ClientId { get; init; }

    /// <summary>The deployment ids from which launches are accepted.</summary>
    public IReadOnlyList<string>? Deployments { get; init; }

    /// <summary>The issuer of the LMS's tokens.</summary>
    public string? Issuer { get; init; }

    /// <summary>The endpoint to which the browser is redirected for an ID token.</summary>
    public string? AuthorizationUrl { get; init; }

    /// <summary>The endpoint for requesting access tokens.</summary>
    public string? TokenUrl { get; init; }

    /// <summary>The LMS's public key set.</summary>
    public string? KeysUrl { get; init; }

    /// <summary>The audience of token requests, if it differs from the token URL.</summary>
    public string? AuthorizationServer { get; init; }

    /// <summary>Whether launches are refused and nothing is sent to the LMS.</summary>
    public bool? Disabled { get; init; }

    internal string ProductOrOther => string.IsNullOrWhiteSpace(Product) ? LmsProducts.Other : Product;

    internal List<string> DeploymentIds => Clean(Deployments);

    private static string AddressError => T(
        "https://로 시작하는 전체 주소를 입력해 주세요. http://는 이 컴퓨터(localhost)에만 쓸 수 있습니다.",
        "Enter a full address that starts with https://. Plain http:// is allowed for this computer (localhost) only.");

    private static string IdError => T(
        $"LMS에 표시된 값을 그대로 입력해 주세요({LtiRegistration.IdMaxLength}자 이내).",
        $"Enter the value as the LMS shows it, up to {LtiRegistration.IdMaxLength} characters.");

    internal static RegistrationForm From(LtiRegistration registration, IReadOnlyList<string> deployments) =>
        new(registration.Name, LmsProducts.Other, registration.Sites())
        {
            ClientId = registration.ClientId,
            Deployments = deployments,
            Issuer = registration.Issuer,
            AuthorizationUrl = registration.AuthorizationUrl,
            TokenUrl = registration.TokenUrl,
            KeysUrl = registration.KeysUrl,
            AuthorizationServer = registration.AuthorizationServer,
            Disabled = registration.DisabledAt is not null,
        };

    /// <summary>Writes name and sites, which is all that dynamic registration needs beforehand.</summary>
    internal FormErrors FillSite(LtiRegistration registration)
    {
        var errors = new FormErrors();
        if (DisplayName.Read(Name, out string nameError) is { } name) registration.Name = name;
        else errors["name"] = nameError;
        if (!LmsProducts.IsKnown(ProductOrOther))
            errors["product"] = T("canvas-cloud, canvas, moodle, other 중 하나여야 합니다.", "Must be canvas-cloud, canvas, moodle or other.");

        var origins = Clean(Sites).ConvertAll(PlatformOrigins.ReadOrigin);
        if (origins.Count == 0 || origins.Contains(null)) errors["sites"] = AddressError;
        else if (origins.Count > MaxSites) errors["sites"] = T($"주소는 {MaxSites}개까지 입력할 수 있습니다.", $"Enter up to {MaxSites} addresses.");
        else registration.SiteOrigins = string.Join(' ', origins.Distinct());
        return errors;
    }

    internal FormErrors Fill(LtiRegistration registration)
    {
        var errors = FillSite(registration);
        if (errors.Count > 0) return errors;

        var usual = LmsProducts.Endpoints(ProductOrOther, LmsProducts.ReadSite(ProductOrOther, Clean(Sites)[0]));
        registration.ClientId = ReadId("clientId", ClientId, "");
        registration.Issuer = ReadId("issuer", Issuer, usual.Issuer);
        registration.AuthorizationUrl = ReadUrl("authorizationUrl", AuthorizationUrl, usual.AuthorizationUrl);
        registration.TokenUrl = ReadUrl("tokenUrl", TokenUrl, usual.TokenUrl);
        registration.KeysUrl = ReadUrl("keysUrl", KeysUrl, usual.KeysUrl);
        registration.AuthorizationServer =
            string.IsNullOrWhiteSpace(AuthorizationServer) ? "" : ReadId("authorizationServer", AuthorizationServer, "");
        if (DeploymentIds.Count > MaxDeployments)
            errors["deployments"] = T($"배포 ID는 {MaxDeployments}개까지 입력할 수 있습니다.", $"Enter up to {MaxDeployments} deployment ids.");
        else if (!DeploymentIds.TrueForAll(IsId)) errors["deployments"] = IdError;
        return errors;

        string ReadId(string field, string? typed, string otherwise)
        {
            string id = string.IsNullOrWhiteSpace(typed) ? otherwise : Visible.Text(typed).Trim();
            if (!IsId(id)) errors[field] = IdError;
            return id;
        }

        string ReadUrl(string field, string? typed, string otherwise)
        {
            string url = string.IsNullOrWhiteSpace(typed) ? otherwise : Visible.Text(typed).Trim();
            if (PlatformOrigins.ReadOrigin(url) is null) errors[field] = AddressError;
            return url;
        }
    }

    private static bool IsId(string id) => id.Length is > 0 and <= LtiRegistration.IdMaxLength && !id.Any(char.IsControl);

    private static List<string> Clean(IReadOnlyList<string>? lines) =>
        [.. (lines ?? []).Select(line => Visible.Text(line ?? "").Trim()).Where(line => line.Length > 0).Distinct()];
}
