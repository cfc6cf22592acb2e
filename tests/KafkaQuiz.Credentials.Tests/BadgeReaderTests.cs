using System.Buffers.Text;
using System.Text;
using System.Text.Json.Nodes;
using KafkaQuiz.Credentials.Badges;
using KafkaQuiz.Credentials.Keys;
using KafkaQuiz.Credentials.Proofs;
using KafkaQuiz.Credentials.Status;

namespace KafkaQuiz.Credentials.Tests;

/// <summary>Whoever has a badge finds out whether it is genuine and still counts.</summary>
[Trait("Category", "Slow")]
public sealed class BadgeReaderTests
{
    private static readonly IssuerKey key = IssuerKey.Create();

    private static JsonObject Document => WebDid.Document(Samples.Did, [key.Public]);

    public static TheoryData<string, Action<JsonObject>> Changes => new()
    {
        { "another name", badge => badge["credentialSubject"]!["identifier"]![0]!["identityHash"] = "임꺽정" },
        { "another number", badge => badge["credentialSubject"]!["licenseNumber"] = "2026-00000-00000" },
        { "no status", badge => badge.Remove("credentialStatus") },
        { "a word that nothing defines", badge => badge["honours"] = "summa cum laude" },
        { "another context", badge => badge["@context"]![1] = "https://contexts.example/own" },
        { "no proof", badge => badge.Remove("proof") },
        { "a broken proof", badge => badge["proof"]!["proofValue"] = "z111" },
        { "two proofs", badge => badge["proof"] = new JsonArray(badge["proof"]!.DeepClone(), badge["proof"]!.DeepClone()) },
        { "another purpose", badge => badge["proof"]!["proofPurpose"] = "authentication" },
        { "a number for a text", badge => badge["proof"]!["cryptosuite"] = 2022 },
    };

    [Theory]
    [InlineData(0)]
    [InlineData(CourseBadge.CurrentForm)]
    public void Both_files_of_a_badge_are_genuine_whichever_program_issued_it(int form)
    {
        var certificate = Samples.Certificate with { BadgeForm = form };
        var badge = Samples.BadgeOf(certificate);

        Assert.Equal(BadgeState.Valid, Check(CourseBadge.Sign(certificate, badge, key, Samples.Did).ToJsonString()));
        Assert.Equal(BadgeState.Valid, Check(CredentialJwt.Sign(badge, key, Samples.Did)));
    }

    [Theory]
    [MemberData(nameof(Changes))]
    public void A_badge_that_somebody_changed_is_not_genuine(string what, Action<JsonObject> change)
    {
        var badge = Signed();
        change(badge);

        Assert.True(Check(badge.ToJsonString()) == BadgeState.NotGenuine, what);
    }

    [Fact]
    public void A_JWT_that_somebody_changed_is_not_genuine()
    {
        var parts = CredentialJwt.Sign(Samples.Badge, key, Samples.Did).Split('.');
        var payload = Encoding.UTF8.GetString(Base64Url.DecodeFromChars(parts[1]));
        var changed = Base64Url.EncodeToString(Encoding.UTF8.GetBytes(payload.Replace("7F3KQ", "7F3KR", StringComparison.Ordinal)));
        var unsigned = Base64Url.EncodeToString("""{"alg":"none"}"""u8);

        Assert.Equal(BadgeState.NotGenuine, Check($"{parts[0]}.{changed}.{parts[2]}"));
        Assert.Equal(BadgeState.NotGenuine, Check($"{unsigned}.{parts[1]}."));
        Assert.Equal(BadgeState.NotGenuine, Check($"{parts[0]}.{parts[1]}"));
        Assert.Equal(BadgeState.NotGenuine, Check("no badge at all"));
        Assert.Equal(BadgeState.NotGenuine, Check("{"));
    }

    [Fact]
    public void A_JWT_has_the_header_and_the_claims_that_Open_Badges_names_and_no_more()
    {
        var parts = CredentialJwt.Sign(Samples.Badge, key, Samples.Did).Split('.');
        var claims = JsonNode.Parse(Base64Url.DecodeFromChars(parts[1]))!.AsObject().Select(claim => claim.Key).Except(Samples.Badge.Select(part => part.Key));

        Assert.Equal($$"""{"alg":"RS256","kid":"{{Samples.Did}}#{{key.Public.RsaName}}","typ":"JWT"}""", Encoding.UTF8.GetString(Base64Url.DecodeFromChars(parts[0])));
        Assert.Equal(["iss", "jti", "sub", "nbf"], claims);
    }

    [Fact]
    public void A_key_that_is_read_anew_for_each_JWT_signs_them_all()
    {
        for (var time = 0; time < 2; time++)
        {
            using var again = IssuerKey.Import(key.Export());
            Assert.Equal(BadgeState.Valid, Check(CredentialJwt.Sign(Samples.Badge, again, Samples.Did)));
        }
    }

    [Fact]
    public void Thekey_of_another_issuer_signs_nothing_here()
    {
        using var other = IssuerKey.Create();

        Assert.Equal(BadgeState.NotGenuine, Check(DataIntegrity.Sign(Samples.Badge, other, Samples.Did, Samples.IssuedAt).ToJsonString()));
        Assert.Equal(BadgeState.NotGenuine, Check(CredentialJwt.Sign(Samples.Badge, other, Samples.Did)));
    }

    [Fact]
    public void A_badge_stays_genuine_when_its_issuer_has_taken_a_newkey()
    {
        var badge = Signed().ToJsonString();
        using var next = IssuerKey.Create();

        var state = BadgeReader.Check(badge, WebDid.Document(Samples.Did, [key.Public, next.Public]), Samples.StatusOf(next), Samples.IssuedAt);

        Assert.Equal(BadgeState.Valid, state);
    }

    [Fact]
    public void A_badge_counts_from_its_day_until_it_is_revoked()
    {
        var badge = Signed().ToJsonString();

        Assert.Equal(BadgeState.NotYetValid, BadgeReader.Check(badge, Document, Samples.StatusOf(key), Samples.IssuedAt.AddSeconds(-1)));
        Assert.Equal(BadgeState.Valid, BadgeReader.Check(badge, Document, Samples.StatusOf(key, Samples.Place - 1, Samples.Place + 1), Samples.IssuedAt));
        Assert.Equal(BadgeState.Revoked, BadgeReader.Check(badge, Document, Samples.StatusOf(key, Samples.Place), Samples.IssuedAt));
    }

    [Fact]
    public void A_status_list_that_the_issuer_did_not_sign_vouches_for_nothing()
    {
        var list = StatusList.Of(Samples.Did, Samples.List, [], Samples.IssuedAt);

        Assert.Equal(BadgeState.NotGenuine, BadgeReader.Check(Signed().ToJsonString(), Document, list, Samples.IssuedAt));
    }

    [Fact]
    public void The_first_bit_of_a_status_list_is_the_leftmost_one()
    {
        var list = StatusList.Of(Samples.Did, Samples.List, [0, 9, StatusList.Length - 1], Samples.IssuedAt);

        Assert.Equal([0, 9, StatusList.Length - 1], new[] { 0, 1, 7, 8, 9, 10, 15, StatusList.Length - 8, StatusList.Length - 1 }.Where(index => StatusList.Holds(list, index)));
        list["credentialSubject"]!["encodedList"] = "uH4sIAAAAAAAAA";
        Assert.True(StatusList.Holds(list, 5));
    }

    private static JsonObject Signed() => DataIntegrity.Sign(Samples.Badge, key, Samples.Did, Samples.IssuedAt);

    private static BadgeState Check(string badge) => BadgeReader.Check(badge, Document, Samples.StatusOf(key), Samples.IssuedAt);
}
