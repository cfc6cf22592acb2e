using System.Net;
using KafkaQuiz.EndToEnd.Durability;
using KafkaQuiz.EndToEnd.Support;
using KafkaQuiz.TestKit;

namespace KafkaQuiz.EndToEnd.Nodes;

/// <summary>Two nodes behind nginx, with the configuration that the product brings along.</summary>
[Trait("Category", "Long")]
public sealed class NginxTests
{
    [Fact]
    public async Task Learners_go_on_without_sticky_sessions_when_one_of_the_nodes_is_killed()
    {
        var cancel = TestContext.Current.CancellationToken;
        Nginx.SkipIfMissing();
        var environment = new Dictionary<string, string>
        {
            ["KAFKAQUIZ_DATABASE"] = await (await PostgreSqlServer.SharedAsync(cancel)).CreateDatabaseAsync(cancel),
            ["KAFKAQUIZ_TRUSTED_PROXIES"] = "127.0.0.0/8",
        };
        using var first = new TemporaryFolder();
        using var second = new TemporaryFolder();
        using var folder = new TemporaryFolder();
        using var answers = new AcknowledgedAnswers();
        await using var one = await ServerProcess.StartAsync(first.Path, cancel, environment: environment);
        await using var other = await ServerProcess.StartAsync(second.Path, cancel, environment: environment);

        var address = new Uri($"http://127.0.0.1:{ServerProcess.FreePort()}");
        var site = (await Nginx.ReadShippedSiteAsync(cancel))
            .Replace("10.0.0.2:5080", one.Address.Authority, StringComparison.Ordinal)
            .Replace("10.0.0.3:5080", other.Address.Authority, StringComparison.Ordinal)
            .Replace("listen 80;", $"listen {address.Authority};", StringComparison.Ordinal)
            .Replace("quiz.example.com", address.Host, StringComparison.Ordinal);
        // As Debian's default site does, this one takes every request that names no other.
        site += $"server {{ listen {address.Authority} default_server; server_name _; return 404; }}";
        await using var nginx = await Nginx.StartAsync(folder.Path, site, address, cancel);

        using (var anonymous = nginx.Client())
        using (var large = new ByteArrayContent(new byte[50_000_000]))
        {
            anonymous.DefaultRequestHeaders.ExpectContinue = true;
            using var refused = await anonymous.PostAsync(new Uri("/sign-in", UriKind.Relative), large, cancel);
            Assert.Equal(HttpStatusCode.RequestEntityTooLarge, refused.StatusCode);
            Assert.Contains("nginx", await refused.Content.ReadAsStringAsync(cancel), StringComparison.Ordinal);
        }

        await answers.JoinAsync(nginx, 4, cancel);
        await answers.SaveThroughAsync(one.KillAsync, 100, cancel);

        Assert.Equal(0, await answers.LostAsync(cancel));
    }
}
