using System.Text.Json;
using System.Text.Json.Nodes;
using KafkaQuiz.Credentials.Keys;
using KafkaQuiz.Credentials.Proofs;
using KafkaQuiz.Credentials.Status;

namespace KafkaQuiz.Credentials.Badges;

/// <summary>What a look at a badge found.</summary>
public enum BadgeState
{
    /// <summary>The issuer signed it, and it counts.</summary>
    Valid,

    /// <summary>It is no badge, or not as its issuer signed it.</summary>
    NotGenuine,

    /// <summary>It counts from a later time on.</summary>
    NotYetValid,

    /// <summary>The issuer took it back.</summary>
    Revoked,

    /// <summary>Its validity has ended.</summary>
    Expired,
}

/// <summary>Verifies badges as anybody can who has the file, the issuer's document and its status list (Open Badges 3.0, 9.1).</summary>
public static class BadgeReader
{
    /// <param name="badge">The file: JSON with a proof inside, or a JWT.</param>
    /// <param name="document">What stands at the issuer's address, <see cref="WebDid.Path"/>.</param>
    /// <param name="statusList">What stands where the badge says that revocation is told.</param>
    public static BadgeState Check(string badge, JsonObject document, JsonObject statusList, DateTimeOffset now)
    {
        if (Read(badge.Trim(), document) is not { } credential || !IsOf(document, credential)) return BadgeState.NotGenuine;
        if (Instant.Read(credential["validFrom"].Text()) is not { } from) return BadgeState.NotGenuine;
        if (from > now) return BadgeState.NotYetValid;

        var unlessRevoked = Instant.Read(credential["validUntil"].Text()) < now ? BadgeState.Expired : BadgeState.Valid;
        if (credential["credentialStatus"] is not JsonObject told) return unlessRevoked;
        if (StatusEntry.Read(told) is not { } entry || statusList["id"].Text() != entry.List) return BadgeState.NotGenuine;
        if (!IsOf(document, statusList) || !IsSigned(statusList, document)) return BadgeState.NotGenuine;
        return StatusList.Holds(statusList, entry.Index) ? BadgeState.Revoked : unlessRevoked;
    }

    private static JsonObject? Read(string badge, JsonObject document)
    {
        if (!badge.StartsWith('{')) return CredentialJwt.Read(badge, name => (WebDid.Find(document, name)?["publicKeyJwk"] as JsonObject)?["n"].Text());
        try
        {
            return JsonNode.Parse(badge) is JsonObject credential && IsSigned(credential, document) ? credential : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private static bool IsSigned(JsonObject credential, JsonObject document)
    {
        try
        {
            return DataIntegrity.IsSigned(credential, name => WebDid.Find(document, name)?["publicKeyMultibase"].Text());
        }
        catch (FormatException)
        {
            return false;
        }
    }

    private static bool IsOf(JsonObject document, JsonObject credential) =>
        document["id"].Text() is { } did && (credential["issuer"] is JsonObject issuer ? issuer["id"] : credential["issuer"]).Text() == did;
}
