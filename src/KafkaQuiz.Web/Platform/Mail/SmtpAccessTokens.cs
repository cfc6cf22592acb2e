using System.Text.Json;
using System.Text.Json.Serialization;
using MailKit.Security;

namespace KafkaQuiz.Web.Platform.Mail;

/// <summary>Gets the access token for XOAUTH2 (RFC 6749), and keeps it until shortly before it expires.</summary>
internal sealed class SmtpAccessTokens(SmtpOAuth oauth, TimeProvider time) : IDisposable
{
    private static readonly TimeSpan ExpiryMargin = TimeSpan.FromMinutes(1);

    // No redirects: the request holds the client's secret.
    private readonly HttpClient _http = new(new SocketsHttpHandler { AllowAutoRedirect = false });

    private string _refreshToken = oauth.RefreshToken;
    private string? _accessToken;
    private DateTimeOffset _expiresAt;

    /// <exception cref="AuthenticationException">The provider refused the credentials, or gave no token.</exception>
    public async Task<string> GetAsync(CancellationToken cancellationToken)
    {
        if (_accessToken is not null && time.GetUtcNow() < _expiresAt)
            return _accessToken;

        using var form = new FormUrlEncodedContent(RequestFields().Where(field => field.Value.Length > 0));
        using var response = await _http.PostAsync(oauth.TokenUrl, form, cancellationToken);
        // An outage of the provider is no refusal.
        if ((int)response.StatusCode >= 500)
            response.EnsureSuccessStatusCode();
        var token = Parse(await response.Content.ReadAsStringAsync(cancellationToken));
        if (token?.AccessToken is not { Length: > 0 } accessToken)
            throw new AuthenticationException($"No OAuth token ({(int)response.StatusCode}). {token?.Error} {token?.ErrorDescription}".TrimEnd());

        _refreshToken = _refreshToken.Length > 0 ? token.RefreshToken ?? _refreshToken : "";
        _expiresAt = time.GetUtcNow() + TimeSpan.FromSeconds(token.ExpiresIn) - ExpiryMargin;
        return _accessToken = accessToken;
    }

    public void Forget() => _accessToken = null;

    public void Dispose() => _http.Dispose();

    private static TokenResponse? Parse(string body)
    {
        try
        {
            return JsonSerializer.Deserialize<TokenResponse>(body, JsonSerializerOptions.Web);
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private Dictionary<string, string> RequestFields() => new()
    {
        ["grant_type"] = _refreshToken.Length > 0 ? "refresh_token" : "client_credentials",
        ["client_id"] = oauth.ClientId,
        ["client_secret"] = oauth.ClientSecret,
        ["scope"] = oauth.Scope,
        ["refresh_token"] = _refreshToken,
    };

    internal sealed record TokenResponse(
        [property: JsonPropertyName("access_token")] string? AccessToken,
        [property: JsonPropertyName("expires_in")] int ExpiresIn,
        [property: JsonPropertyName("refresh_token")] string? RefreshToken,
        [property: JsonPropertyName("error")] string? Error,
        [property: JsonPropertyName("error_description")] string? ErrorDescription);
}
