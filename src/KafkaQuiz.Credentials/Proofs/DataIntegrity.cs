using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using KafkaQuiz.Credentials.Keys;

namespace KafkaQuiz.Credentials.Proofs;

/// <summary>Proofs that stand inside a credential, by the cryptosuite <c>eddsa-rdfc-2022</c> (Data Integrity EdDSA Cryptosuites 1.0, 3.2).</summary>
public static class DataIntegrity
{
    private const string Suite = "eddsa-rdfc-2022";
    private const string Purpose = "assertionMethod";

    /// <summary>Adds a proof to a credential.</summary>
    /// <returns>A copy with <c>proof</c>.</returns>
    /// <exception cref="FormatException">The credential holds something that no proof would cover.</exception>
    public static JsonObject Sign(JsonObject credential, IssuerKey key, string did, DateTimeOffset created) =>
        Sign(credential, key.SignProof, WebDid.Name(did, key.Public.Multikey), created);

    /// <summary>The same by whatever signs.</summary>
    internal static JsonObject Sign(JsonObject credential, Func<byte[], byte[]> sign, string method, DateTimeOffset created)
    {
        var signed = (JsonObject)credential.DeepClone();
        var proof = new JsonObject
        {
            ["type"] = "DataIntegrityProof",
            ["cryptosuite"] = Suite,
            ["created"] = Instant.Text(created),
            ["verificationMethod"] = method,
            ["proofPurpose"] = Purpose,
        };
        proof["proofValue"] = Multibase.Encode(sign(Message(signed, proof)));
        signed["proof"] = proof;
        return signed;
    }

    /// <summary>Whether the credential is as the owner of a key signed it.</summary>
    /// <param name="credential">With its proof.</param>
    /// <param name="multikeyOf">The Ed25519 key of a name, or null where it is none of the issuer's.</param>
    internal static bool IsSigned(JsonObject credential, Func<string, string?> multikeyOf)
    {
        // One proof may stand in a list or alone.
        if ((credential["proof"] is JsonArray { Count: 1 } list ? list[0] : credential["proof"]) is not JsonObject given || given["type"].Text() != "DataIntegrityProof"
            || given["cryptosuite"].Text() != Suite || given["proofPurpose"].Text() != Purpose) return false;
        if (given["verificationMethod"].Text() is not { } method || multikeyOf(method) is not { } multikey) return false;
        if (Multibase.Decode(given["proofValue"].Text() ?? "") is not { } signature) return false;

        var unsigned = (JsonObject)credential.DeepClone();
        unsigned.Remove("proof");
        var proof = (JsonObject)given.DeepClone();
        proof.Remove("proofValue");
        return PublicIssuerKey.IsProof(multikey, Message(unsigned, proof), signature);
    }

    /// <summary>What is signed: the hash of the proof's own statements, then that of the credential's.</summary>
    internal static byte[] Message(JsonObject credential, JsonObject proof)
    {
        var settings = (JsonObject)proof.DeepClone();
        settings["@context"] = credential["@context"]?.DeepClone();
        return [.. Hash(settings), .. Hash(credential)];
    }

    private static byte[] Hash(JsonObject document) => SHA256.HashData(Encoding.UTF8.GetBytes(CanonicalForm.Of(document)));
}
