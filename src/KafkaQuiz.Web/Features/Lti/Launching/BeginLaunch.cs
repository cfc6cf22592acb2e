using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Lti;
using KafkaQuiz.Data.Reading;
using Microsoft.AspNetCore.WebUtilities;

namespace KafkaQuiz.Web.Features.Lti.Launching;

/// <summary>The <c>state</c> of a launch. It is sealed, so that beginning a launch stores nothing.</summary>
/// <param name="Registration">The LMS that was asked for a token.</param>
/// <param name="Nonce">What the token must repeat.</param>
/// <param name="Browser">The browser that must bring the token.</param>
/// <param name="ExpiresAt">Until when.</param>
internal sealed record LaunchState(Guid Registration, string Nonce, string Browser, DateTimeOffset ExpiresAt);

/// <summary>The first step of a launch: the LMS names itself, and the browser is sent back to it for an ID token.</summary>
internal sealed class BeginLaunch(IDatabaseReader reader, SealedValues sealedValues, TimeProvider time)
{
    private static readonly TimeSpan Lifetime = TimeSpan.FromMinutes(10);

    /// <summary>The client id and the deployment are optional here. The deployment is checked when the token comes.</summary>
    /// <returns>Null unless exactly one registration fits.</returns>
    public async Task<LtiRegistration?> FindRegistrationAsync(
        string? issuer, string? clientId, string? deploymentId, CancellationToken cancellationToken)
    {
        // Compared here, since PostgreSQL refuses some texts that a request can hold. There are only a few rows.
        var candidates = await reader.ReadLatestAsync(state => LaunchStatements.Registrations.ReadAsync(state, ""), cancellationToken);
        candidates.RemoveAll(row => row.Issuer != issuer || (!string.IsNullOrEmpty(clientId) && row.ClientId != clientId));
        if (candidates.Count > 1)
        {
            foreach (var row in candidates.ToList())
            {
                var known = await reader.ReadLatestAsync(state => LaunchStatements.DeploymentsAsync(state, row.Id), cancellationToken);
                if (deploymentId is null || !known.Contains(deploymentId)) candidates.Remove(row);
            }
        }

        return candidates.Count == 1 ? candidates[0] : null;
    }

    public string AuthorizationAddress(
        LtiRegistration registration, string browser, string redirectUri, string loginHint, string? messageHint)
    {
        var state = new LaunchState(registration.Id, Secret.Create(), browser, time.GetUtcNow() + Lifetime);
        var query = new Dictionary<string, string?>
        {
            ["scope"] = "openid",
            ["response_type"] = "id_token",
            ["response_mode"] = "form_post",
            ["prompt"] = "none",
            ["client_id"] = registration.ClientId,
            ["redirect_uri"] = redirectUri,
            ["login_hint"] = loginHint,
            ["lti_message_hint"] = messageHint,
            ["state"] = sealedValues.Seal(state),
            ["nonce"] = state.Nonce,
        };
        var url = new Uri(registration.AuthorizationUrl);
        return QueryHelpers.AddQueryString(PlatformOrigins.ReadOrigin(registration.AuthorizationUrl) + url.PathAndQuery, query);
    }
}
