using System.Diagnostics;
using System.Text.Json.Nodes;
using KafkaQuiz.Credentials.Badges;
using KafkaQuiz.Credentials.Keys;
using KafkaQuiz.Credentials.Proofs;
using KafkaQuiz.Credentials.Status;

namespace KafkaQuiz.Credentials.Tests;

/// <summary>The JavaScript libraries that wallets are built on read what we sign. OtherReaders/check.mjs asks them; eng/test-tools.sh installs them.</summary>
[Trait("Category", "Slow")]
public sealed class OtherReaderTests
{
    private const int Revoked = 7;

    // They look at the machine's clock: by every clock this is over.
    private static readonly DateTimeOffset issuedAt = new(2025, 1, 2, 3, 4, 5, TimeSpan.Zero);

    private static readonly string packages = Path.Combine(
        Environment.GetEnvironmentVariable("XDG_CACHE_HOME") is { Length: > 0 } cache ? cache : Path.Combine(Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), ".cache"),
        "kafkaquiz", "badge-readers", "node_modules");

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task They_take_a_badge_in_both_forms_and_neither_a_changed_nor_a_revoked_one()
    {
        var path = Environment.GetEnvironmentVariable("PATH") ?? "";
        Assert.SkipUnless(path.Split(Path.PathSeparator).Any(folder => File.Exists(Path.Combine(folder, "node"))), "Node.js is not on the PATH");
        Assert.SkipUnless(Directory.Exists(packages), "The libraries of wallets are not installed: run eng/test-tools.sh once");
        using var key = IssuerKey.Create();
        var certificate = Samples.Certificate with { CompletedAt = issuedAt, IssuedAt = issuedAt, BadgeForm = CourseBadge.CurrentForm };
        var badge = Samples.BadgeOf(certificate);
        var revoked = (JsonObject)badge.DeepClone();
        revoked["credentialStatus"] = new StatusEntry(Samples.List, Revoked).ToJson();
        var signed = CourseBadge.Sign(certificate, badge, key, Samples.Did).ToJsonString();
        var jwt = CredentialJwt.Sign(badge, key, Samples.Did);
        var inPayload = jwt.IndexOf('.', StringComparison.Ordinal) + 20;

        var said = await CheckAsync(
            ("did.json", WebDid.Document(Samples.Did, [key.Public]).ToJsonString()),
            ("status.json", DataIntegrity.Sign(StatusList.Of(Samples.Did, Samples.List, [Revoked], issuedAt), key, Samples.Did, issuedAt).ToJsonString()),
            ("badge.json", signed),
            ("badge.jwt", jwt),
            ("changed.json", signed.Replace("7F3KQ", "7F3KR", StringComparison.Ordinal)),
            ("changed.jwt", jwt[..inPayload] + (jwt[inPayload] == 'A' ? "B" : "A") + jwt[(inPayload + 1)..]),
            ("revoked.json", CourseBadge.Sign(certificate, revoked, key, Samples.Did).ToJsonString()),
            ("revoked.jwt", CredentialJwt.Sign(revoked, key, Samples.Did)));

        Assert.Equal(
            """
            status.json: valid
            badge.json: valid
            badge.jwt: valid
            changed.json: Invalid signature.
            changed.jwt: signature verification failed
            revoked.json: It was revoked.
            revoked.jwt: It was revoked.
            """,
            said.TrimEnd());
    }

    /// <summary>What the program says of these files, or why it could not run.</summary>
    private static async Task<string> CheckAsync(params (string Name, string Text)[] files)
    {
        var folder = Directory.CreateTempSubdirectory("kafkaquiz-badges-").FullName;
        try
        {
            foreach (var (name, text) in files) await File.WriteAllTextAsync(Path.Combine(folder, name), text, Token);
            File.Copy(Path.Combine(AppContext.BaseDirectory, "OtherReaders", "check.mjs"), Path.Combine(folder, "check.mjs"));
            Directory.CreateSymbolicLink(Path.Combine(folder, "node_modules"), packages);
            var start = new ProcessStartInfo("node", ["check.mjs", .. files.Select(file => file.Name)])
            {
                WorkingDirectory = folder,
                RedirectStandardOutput = true,
                RedirectStandardError = true,
            };
            using var node = Process.Start(start)!;
            var fault = node.StandardError.ReadToEndAsync(Token);
            var said = await node.StandardOutput.ReadToEndAsync(Token);
            return said + await fault;
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }
}
