using System.Net.Http.Headers;
using System.Text.Json;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Lti;
using KafkaQuiz.Web.Features.Classes;

namespace KafkaQuiz.Web.Features.Lti.Registering;

/// <summary>What an administrator allowed in advance. The LMS opens the link in a frame, where nobody is signed in.</summary>
/// <param name="Id">Makes the link good for one registration.</param>
/// <param name="Name">Of the registration.</param>
/// <param name="Product">One of <see cref="LmsProducts"/>.</param>
/// <param name="Sites">The origins of the LMS.</param>
/// <param name="ExpiresAt">Until when the link works.</param>
internal sealed record RegistrationLink(string Id, string Name, string Product, string[] Sites, DateTimeOffset ExpiresAt)
{
    public string[] TrustedOrigins() => [.. Sites, .. LmsProducts.SharedOrigins(Product, Sites[0])];
}

/// <summary>LTI Dynamic Registration 1.0: the LMS and this site exchange their settings themselves.</summary>
internal sealed class DynamicRegistration(
    ManageRegistrations registrations, PlatformHttp http, SealedValues sealedValues, Nonces nonces, Settings settings, TimeProvider time)
{
    private static readonly TimeSpan LinkLifetime = TimeSpan.FromDays(7);

    public static LtiProblem InvalidLink { get; } = new(
        "invalid-link",
        "만료되었거나 이미 사용한 등록 링크입니다. KafkaQuiz 관리자 화면에서 새로 만드세요.",
        "This registration link has expired or has been used. Create a new one on KafkaQuiz's LMS page.");

    /// <returns>The address to enter in the LMS.</returns>
    public ClassAnswer<string> CreateLink(HttpRequest request, RegistrationForm form)
    {
        var draft = new LtiRegistration();
        if (form.FillSite(draft) is { Count: > 0 } errors) return errors;
        var link = new RegistrationLink(Secret.Create(), draft.Name, form.ProductOrOther, draft.Sites(), time.GetUtcNow() + LinkLifetime);
        return PublicAddress.Of(settings, request, $"/lti/register/{sealedValues.Seal(link)}");
    }

    public RegistrationLink? OpenLink(string code) =>
        sealedValues.Open<RegistrationLink>(code) is { } link && link.ExpiresAt > time.GetUtcNow() ? link : null;

    /// <returns>Null once the LMS is registered. After a problem the link can be used again.</returns>
    public async Task<LtiProblem?> HandleAsync(HttpRequest request, RegistrationLink link, string configurationUrl, string? token)
    {
        // Not cancelled with the request: the LMS may already have registered us, and its answer comes only once.
        if (!await nonces.UseAsync(link.Id, link.ExpiresAt, CancellationToken.None)) return InvalidLink;
        var problem = await RegisterAsync(request, link, configurationUrl, token);
        if (problem is not null) await nonces.ReleaseAsync(link.Id, CancellationToken.None);
        return problem;
    }

    private async Task<LtiProblem?> RegisterAsync(HttpRequest request, RegistrationLink link, string configurationUrl, string? token)
    {
        var (platform, problem) = await CallAsync(link, configurationUrl, token, body: null);
        if (problem is not null) return problem;

        string[] trusted = link.TrustedOrigins();
        string? issuer = platform.MemberText("issuer");
        // The issuer of a Canvas site is a shared name, not its address.
        bool isCanvas = LmsProducts.IsCanvas(link.Product);
        if (!isCanvas && !trusted.Cover(issuer)) return Foreign("issuer", issuer);
        string[] endpoints = ["authorization_endpoint", "token_endpoint", "jwks_uri", "registration_endpoint"];
        if (endpoints.FirstOrDefault(name => !trusted.Cover(platform.MemberText(name))) is { } foreign)
            return Foreign(foreign, platform.MemberText(foreign));

        var tool = new ToolDescription(settings, request).ForDynamicRegistration(isCanvas);
        (var client, problem) = await CallAsync(link, platform.MemberText("registration_endpoint")!, token, JsonSerializer.Serialize(tool));
        if (problem is not null) return problem;

        string? deployment =
            client.Member(ToolDescription.RegistrationSpec).MemberText("deployment_id") ?? client.MemberText("deployment_id");
        var form = new RegistrationForm(link.Name, LmsProducts.Other, link.Sites)
        {
            Issuer = issuer,
            ClientId = client.MemberText("client_id"),
            Deployments = [deployment ?? ""],
            AuthorizationUrl = platform.MemberText("authorization_endpoint"),
            TokenUrl = platform.MemberText("token_endpoint"),
            KeysUrl = platform.MemberText("jwks_uri"),
            // Canvas names its host here, but takes the token URL as the audience.
            AuthorizationServer = isCanvas ? null : platform.MemberText("authorization_server"),
        };
        var saved = await registrations.SaveAsync(null, form, CancellationToken.None);
        return saved is FormErrors errors ? Unusable(string.Join(' ', errors.Select(error => $"{error.Key}: {error.Value}"))) : null;
    }

    private async Task<(JsonElement Answer, LtiProblem? Problem)> CallAsync(
        RegistrationLink link, string address, string? token, string? body)
    {
        if (!Uri.TryCreate(address, UriKind.Absolute, out var url)) return (default, Unusable("openid_configuration"));
        if (token is not null && token.Any(letter => letter is <= ' ' or > '~')) return (default, Unusable("registration_token"));

        using var request = new HttpRequestMessage(body is null ? HttpMethod.Get : HttpMethod.Post, url);
        request.Headers.Accept.ParseAdd("application/json");
        if (!string.IsNullOrEmpty(token)) request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", token);
        if (body is not null) request.Content = new StringContent(body, new MediaTypeHeaderValue("application/json"));
        var response = await http.SendAsync(link.TrustedOrigins(), request, CancellationToken.None);
        if (response.Failure is not null) return (default, response.Failure);

        var answer = LtiJson.Parse(response.Body);
        if (response.IsSuccess && answer.ValueKind == JsonValueKind.Object) return (answer, null);
        return (default, Unusable($"{url.GetLeftPart(UriPartial.Path)}: HTTP {response.Status} {LtiText.Clip(response.Body, 300)}"));
    }

    private static LtiProblem Foreign(string name, string? address) => new(
        "unregistered-address",
        "LMS가 등록 링크에 입력한 것과 다른 주소를 반환했습니다. LMS의 주소가 맞다면 그 주소도 넣어 링크를 다시 만드세요.",
        "The LMS returned an address that the registration link does not cover. If it belongs to the LMS, create a link that includes it.",
        $"{name}={address}");

    private static LtiProblem Unusable(string detail) => new(
        "registration-refused", "LMS가 등록을 거부했거나 응답이 올바르지 않습니다.", "The LMS rejected the registration or sent an invalid response.", detail);
}
