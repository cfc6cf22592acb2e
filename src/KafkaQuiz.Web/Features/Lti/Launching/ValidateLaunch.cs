using System.Globalization;
using System.Text.Json;
using KafkaQuiz.Data.Lti;
using KafkaQuiz.Data.Reading;
using Microsoft.IdentityModel.JsonWebTokens;
using Microsoft.IdentityModel.Tokens;

namespace KafkaQuiz.Web.Features.Lti.Launching;

/// <summary>Either a message or a problem. The registration is null where the state does not name one.</summary>
internal sealed record ValidatedLaunch(LtiRegistration? Registration, LaunchMessage? Message, LtiProblem? Problem);

/// <summary>Checks what an LMS posts to the launch address (1EdTech Security Framework 1.0, 5.1.3).</summary>
internal sealed class ValidateLaunch(
    IDatabaseReader reader, SealedValues sealedValues, PlatformKeys keys, Nonces nonces, TimeProvider time)
{
    private const int ClockSkewSeconds = 120;

    /// <param name="form">What the LMS posted.</param>
    /// <param name="browser">The hash of the browser's cookie; null if it sent none.</param>
    /// <param name="cancellationToken">Ends the waiting.</param>
    public async Task<ValidatedLaunch> HandleAsync(IFormCollection form, string? browser, CancellationToken cancellationToken)
    {
        if (sealedValues.Open<LaunchState>(form["state"]) is not { } state) return new(null, null, LaunchProblems.State);
        var (registration, deployments) = await reader.ReadLatestAsync(
            database => database.BatchAsync(
                () => LaunchStatements.FindRegistrationAsync(database, state.Registration),
                () => LaunchStatements.DeploymentsAsync(database, state.Registration)),
            cancellationToken);
        if (registration is null) return new(null, null, LaunchProblems.Disabled);
        if (registration.DisabledAt is not null) return Refuse(LaunchProblems.Disabled);
        if (state.Browser != browser) return Refuse(LaunchProblems.State);
        if (state.ExpiresAt < time.GetUtcNow()) return Refuse(LaunchProblems.Expired);

        string? text = form["id_token"];
        if (string.IsNullOrEmpty(text)) return Refuse(LaunchProblems.PlatformError(form["error"], form["error_description"]));
        if (ReadToken(text) is not { } token) return Refuse(LaunchProblems.Malformed("id_token"));
        if (await keys.CheckSignatureAsync(registration, token, cancellationToken) is { } unsigned) return Refuse(unsigned);

        var claims = LtiJson.Parse(Base64UrlEncoder.Decode(token.EncodedPayload));
        if ((CheckParties(claims, registration) ?? CheckTimes(claims)) is { } invalid) return Refuse(invalid);
        if (claims.MemberText("nonce") != state.Nonce) return Refuse(LaunchProblems.Nonce);

        var (message, malformed) = LaunchMessage.Read(claims, registration);
        if (message is null) return Refuse(malformed!);
        if (!deployments.Contains(message.DeploymentId)) return Refuse(LaunchProblems.UnknownDeployment(message.DeploymentId));
        if (!await nonces.UseAsync(state.Nonce, state.ExpiresAt, cancellationToken)) return Refuse(LaunchProblems.UsedNonce);
        return new(registration, message, null);

        ValidatedLaunch Refuse(LtiProblem problem) => new(registration, null, problem);
    }

    private static JsonWebToken? ReadToken(string text)
    {
        try
        {
            var token = new JsonWebTokenHandler().ReadJsonWebToken(text);
            // The header's values are converted when first read, and may be of any type.
            _ = (token.Alg, token.Kid);
            return token.IsEncrypted ? null : token;
        }
        catch (Exception error) when (error is ArgumentException or SecurityTokenException or FormatException or JsonException)
        {
            return null;
        }
    }

    private static LtiProblem? CheckParties(JsonElement claims, LtiRegistration registration)
    {
        string? issuer = claims.MemberText("iss");
        if (issuer != registration.Issuer) return LaunchProblems.Issuer(issuer);

        string[] audiences = claims.MemberTexts("aud");
        string? party = claims.MemberText("azp");
        // A token for several audiences has to say which of them it was issued to.
        bool isIssuedToUs = party is null ? audiences.Length == 1 : party == registration.ClientId;
        return isIssuedToUs && audiences.Contains(registration.ClientId) ? null : LaunchProblems.Audience(audiences, party);
    }

    private LtiProblem? CheckTimes(JsonElement claims)
    {
        long now = time.GetUtcNow().ToUnixTimeSeconds();
        double? expires = ReadSeconds(claims, "exp");
        double? issued = ReadSeconds(claims, "iat");
        double notBefore = ReadSeconds(claims, "nbf") ?? 0;
        if (expires > now - ClockSkewSeconds && issued < now + ClockSkewSeconds && notBefore < now + ClockSkewSeconds) return null;

        string detail = $"iat={FromNow(issued)}, exp={FromNow(expires)}";
        return LaunchProblems.Time(notBefore == 0 ? detail : $"{detail}, nbf={FromNow(notBefore)}");

        // The difference says at a glance whose clock is wrong, and by how much.
        string FromNow(double? seconds) => seconds is { } time
            ? string.Create(CultureInfo.InvariantCulture, $"now {(time - now) / 60:+0;-0} min")
            : "missing";
    }

    private static double? ReadSeconds(JsonElement claims, string name) =>
        double.TryParse(claims.MemberText(name), NumberStyles.Float, CultureInfo.InvariantCulture, out double seconds) ? seconds : null;
}
