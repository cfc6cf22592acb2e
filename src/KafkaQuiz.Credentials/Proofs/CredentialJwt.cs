using System.Buffers.Text;
using System.Text.Json.Nodes;
using KafkaQuiz.Credentials.Keys;
using Microsoft.IdentityModel.JsonWebTokens;
using Microsoft.IdentityModel.Tokens;

namespace KafkaQuiz.Credentials.Proofs;

/// <summary>A credential as a signed JWT, which readers without JSON-LD understand (Open Badges 3.0, 8.2).</summary>
public static class CredentialJwt
{
    private static readonly JsonWebTokenHandler tokens = new();

    /// <summary>Signs a credential without a proof of its own.</summary>
    public static string Sign(JsonObject credential, IssuerKey key, string did)
    {
        var payload = (JsonObject)credential.DeepClone();
        foreach (var (claim, value) in Claims(credential)) payload[claim] = value?.DeepClone();
        return tokens.CreateToken(payload.ToJsonString(), key.ForJwt(WebDid.Name(did, key.Public.RsaName)));
    }

    /// <summary>Reads a JWT and checks its signature, and that its claims say what the credential says.</summary>
    /// <param name="jwt">Three parts with dots between.</param>
    /// <param name="modulusOf">The RSA key of a name, or null where it is none of the issuer's.</param>
    /// <returns>The credential, or null where anything is wrong.</returns>
    internal static JsonObject? Read(string jwt, Func<string, string?> modulusOf)
    {
        var rules = new TokenValidationParameters
        {
            ValidAlgorithms = [PublicIssuerKey.CredentialJwtAlgorithm],
            IssuerSigningKeyResolver = (_, _, name, _) => name is not null && modulusOf(name) is { } modulus ? [PublicIssuerKey.ForJwt(modulus)] : [],
            // A badge has an issuer and a time in both of its forms: BadgeReader looks at them. It is for nobody in particular.
            ValidateIssuer = false,
            ValidateLifetime = false,
            ValidateAudience = false,
        };
        // Nothing is fetched, so this does not wait.
        var read = tokens.ValidateTokenAsync(jwt, rules).GetAwaiter().GetResult();
        if (read is not { IsValid: true, SecurityToken: JsonWebToken token }) return null;
        if (JsonNode.Parse(Base64Url.DecodeFromChars(token.EncodedPayload)) is not JsonObject credential) return null;
        var told = Claims(credential);
        if (told.Any(claim => claim.Value is null || claim.Value.ToJsonString() != credential[claim.Key]?.ToJsonString())) return null;
        foreach (var claim in told.Keys) credential.Remove(claim);
        return credential;
    }

    /// <summary>What a JWT repeats of its credential.</summary>
    private static Dictionary<string, JsonNode?> Claims(JsonObject credential)
    {
        var claims = new Dictionary<string, JsonNode?>
        {
            ["iss"] = credential["issuer"] is JsonObject issuer ? issuer["id"] : credential["issuer"],
            ["jti"] = credential["id"],
            ["sub"] = (credential["credentialSubject"] as JsonObject)?["id"],
            ["nbf"] = Instant.Read(credential["validFrom"].Text())?.ToUnixTimeSeconds(),
        };
        if (Instant.Read(credential["validUntil"].Text()) is { } until) claims["exp"] = until.ToUnixTimeSeconds();
        return claims;
    }
}
