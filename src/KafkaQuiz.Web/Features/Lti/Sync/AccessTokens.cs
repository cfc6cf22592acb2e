using System.Collections.Concurrent;
using System.Globalization;
using KafkaQuiz.Data.Lti;

namespace KafkaQuiz.Web.Features.Lti.Sync;

/// <summary>
/// Gets access tokens by the client credentials grant (1EdTech Security Framework, section 4.1), and keeps them in this node's memory,
/// because platforms limit the rate of token requests.
/// </summary>
internal sealed class AccessTokens(PlatformHttp http, Scoped<ToolKeys> toolKeys, TimeProvider time)
{
    private const int DefaultLifetimeSeconds = 3600;

    private readonly ConcurrentDictionary<(Guid Registration, string Scope), Entry> _entries = new();

    /// <param name="registration">The platform.</param>
    /// <param name="scope">One scope. A platform may refuse a whole request for a scope that the tool was not given.</param>
    /// <param name="rejected">A token that the platform no longer accepts; null for none.</param>
    /// <param name="cancellationToken">Ends the waiting.</param>
    /// <exception cref="LmsException">The platform gave no token.</exception>
    public async Task<string> GetAsync(LtiRegistration registration, string scope, string? rejected, CancellationToken cancellationToken)
    {
        var entry = _entries.GetOrAdd((registration.Id, scope), _ => new Entry());
        await entry.Gate.WaitAsync(cancellationToken);
        try
        {
            if (entry.Token == rejected || entry.RenewAt <= time.GetUtcNow())
                (entry.Token, entry.RenewAt) = await RequestAsync(registration, scope, cancellationToken);
            return entry.Token;
        }
        finally
        {
            entry.Gate.Release();
        }
    }

    private async Task<(string Token, DateTimeOffset RenewAt)> RequestAsync(
        LtiRegistration registration, string scope, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        using var request = new HttpRequestMessage(HttpMethod.Post, registration.TokenUrl);
        request.Headers.Accept.ParseAdd("application/json");
        request.Content = new FormUrlEncodedContent(new Dictionary<string, string>
        {
            ["grant_type"] = "client_credentials",
            ["client_assertion_type"] = "urn:ietf:params:oauth:client-assertion-type:jwt-bearer",
            ["client_assertion"] = await SignAssertionAsync(registration, now, cancellationToken),
            ["scope"] = scope,
        });
        var response = await http.SendAsync(registration, request, cancellationToken);
        if (!response.IsSuccess)
        {
            var error = LmsException.FromResponse(response);
            if (error.Problem is LmsProblem.Unavailable or LmsProblem.RateLimited or LmsProblem.Misconfigured) throw error;
            throw new LmsException(LmsProblem.NotAuthorised, $"Token request for {scope}: {error.Detail}") { AffectsCourse = true };
        }

        var json = response.ReadJson();
        // The token goes into a header.
        if (json.MemberText("access_token") is not { Length: > 0 } token || token.Any(letter => letter is <= ' ' or > '~'))
            throw new LmsException(LmsProblem.InvalidResponse, "The token response has no usable access_token") { AffectsCourse = true };
        bool hasLifetime = int.TryParse(json.MemberText("expires_in"), CultureInfo.InvariantCulture, out int seconds) && seconds > 0;
        return (token, now.AddSeconds((hasLifetime ? seconds : DefaultLifetimeSeconds) * 0.9));
    }

    private Task<string> SignAssertionAsync(LtiRegistration registration, DateTimeOffset now, CancellationToken cancellationToken)
    {
        var claims = new Dictionary<string, object>
        {
            ["iss"] = registration.ClientId,
            ["sub"] = registration.ClientId,
            ["aud"] = registration.AuthorizationServer.Length > 0 ? registration.AuthorizationServer : registration.TokenUrl,
            // A platform whose clock is a little behind would refuse a token from its future.
            ["iat"] = now.AddSeconds(-10).ToUnixTimeSeconds(),
            ["exp"] = now.AddMinutes(4).ToUnixTimeSeconds(),
            ["jti"] = Guid.NewGuid().ToString(),
        };
        return toolKeys.RunAsync(keys => keys.SignAsync(claims, cancellationToken));
    }

    private sealed class Entry
    {
        public SemaphoreSlim Gate { get; } = new(1, 1);

        public string Token { get; set; } = "";

        public DateTimeOffset RenewAt { get; set; }
    }
}
