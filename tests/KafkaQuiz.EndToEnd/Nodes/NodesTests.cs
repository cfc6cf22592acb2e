using System.Net;
using System.Text.Json;
using System.Text.RegularExpressions;
using KafkaQuiz.EndToEnd.Durability;
using KafkaQuiz.EndToEnd.Support;
using KafkaQuiz.TestKit;

namespace KafkaQuiz.EndToEnd.Nodes;

/// <summary>Two web nodes with one PostgreSQL server, behind one address.</summary>
[Trait("Category", "Long")]
public sealed partial class NodesTests
{
    [Fact]
    public async Task Learners_go_on_at_the_other_node_when_one_is_killed_and_nothing_acknowledged_is_lost()
    {
        var cancel = TestContext.Current.CancellationToken;
        var database = new Dictionary<string, string> { ["KAFKAQUIZ_DATABASE"] = await (await PostgreSqlServer.SharedAsync(cancel)).CreateDatabaseAsync(cancel) };
        using var first = new TemporaryFolder();
        using var second = new TemporaryFolder();
        int[] ports = [ServerProcess.FreePort(), ServerProcess.FreePort()];
        await using var front = new Front(ports);
        using var answers = new AcknowledgedAnswers();

        await using var one = await ServerProcess.StartAsync(first.Path, cancel, ports[0], database);
        await using var other = await ServerProcess.StartAsync(second.Path, cancel, ports[1], database);
        await answers.JoinAsync(front.Browser, 8, cancel);
        await answers.SaveThroughAsync(one.KillAsync, 200, cancel);

        // Nobody signed in again, and whoever was at the node that is gone is served by the other.
        Assert.Equal(0, await answers.LostAsync(cancel));
        await using var again = await ServerProcess.StartAsync(first.Path, cancel, ports[0], database);
        await answers.SaveThroughAsync(other.KillAsync, 200, cancel);
        Assert.Equal(0, await answers.LostAsync(cancel));
    }

    [Fact]
    public async Task A_lab_goes_on_when_the_node_is_killed_that_runs_its_practice_cluster()
    {
        var cancel = TestContext.Current.CancellationToken;
        var database = await (await PostgreSqlServer.SharedAsync(cancel)).CreateDatabaseAsync(cancel);
        using var first = new TemporaryFolder();
        using var second = new TemporaryFolder();
        int[] ports = [ServerProcess.FreePort(), ServerProcess.FreePort()];
        await using var front = new Front(ports);
        using var browser = front.Browser();
        // So that one request comes to this node and the next to the other.
        browser.DefaultRequestHeaders.ConnectionClose = true;

        // The first node is alone when the lab begins, and runs it.
        await using var one = await ServerProcess.StartAsync(first.Path, cancel, ports[0], Node(ports[0], database));
        var token = TokenField().Match(await browser.GetStringAsync(new Uri("/labs/manual-commit", UriKind.Relative), cancel)).Groups[1].Value;
        using var form = new FormUrlEncodedContent([new("__RequestVerificationToken", token), new("cluster", "practice")]);
        using (var begun = await browser.PostAsync(new Uri("/labs/manual-commit/start", UriKind.Relative), form, cancel)) begun.EnsureSuccessStatusCode();
        var session = (await browser.GetFromJsonAsync<JsonElement>(new Uri("/api/v1/labs/manual-commit/session", UriKind.Relative), cancel)).GetProperty("id").GetGuid();
        await using var other = await ServerProcess.StartAsync(second.Path, cancel, ports[1], Node(ports[1], database));
        for (var turn = 0; turn < 4; turn++) Assert.Contains("payments-", await LookAsync(), StringComparison.Ordinal);

        await one.KillAsync();

        // The prepared topic is there, and the grader sees it.
        Assert.Contains("payments-", await LookAsync(), StringComparison.Ordinal);
        var header = await browser.GetFromJsonAsync<JsonElement>(new Uri("/api/v1/anti-forgery-token", UriKind.Relative), cancel);
        browser.DefaultRequestHeaders.Add(header.GetProperty("header").GetString()!, header.GetProperty("token").GetString());
        var evaluations = new Uri($"/api/v1/lab-sessions/{session}/evaluations", UriKind.Relative);
        // On a busy machine the first look of a process may take longer than the grader waits.
        await Patience.UntilAsync(
            async () =>
            {
                using var graded = await browser.PostAsync(evaluations, null, cancel);
                var verdict = await graded.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<JsonElement>(cancel);
                return verdict.GetProperty("notGradable").ValueKind == JsonValueKind.Null;
            },
            "the grader sees the cluster");

        async Task<string> LookAsync()
        {
            var seen = "";
            await Patience.UntilAsync(
                async () =>
                {
                    using var answer = await browser.GetAsync(new Uri($"/api/v1/lab-sessions/{session}/practice", UriKind.Relative), cancel);
                    // On a busy machine it may take longer to find out that a node is gone than a request waits.
                    if (answer.StatusCode == HttpStatusCode.ServiceUnavailable) return false;
                    seen = await answer.EnsureSuccessStatusCode().Content.ReadAsStringAsync(cancel);
                    return true;
                },
                "a node answers for the practice cluster");
            return seen;
        }
    }

    [Fact]
    public async Task A_database_server_that_is_killed_and_comes_back_costs_no_acknowledged_answer_and_nobody_a_sign_in()
    {
        var cancel = TestContext.Current.CancellationToken;
        await using var server = await PostgreSqlServer.StartAsync(cancel);
        using var folder = new TemporaryFolder();
        using var answers = new AcknowledgedAnswers();
        await using var node = await ServerProcess.StartAsync(
            folder.Path, cancel, environment: new Dictionary<string, string> { ["KAFKAQUIZ_DATABASE"] = await server.CreateDatabaseAsync(cancel) });
        await answers.JoinAsync(node, 8, cancel);

        await answers.SaveThroughAsync(
            async () =>
            {
                await server.KillAsync();
                await server.ContinueAsync(cancel);
            },
            200, cancel);

        Assert.Equal(0, await answers.LostAsync(cancel));
    }

    private static Dictionary<string, string> Node(int port, string database) =>
        new() { ["KAFKAQUIZ_DATABASE"] = database, ["KAFKAQUIZ_NODE_URL"] = $"http://127.0.0.1:{port}" };

    [GeneratedRegex("name=\"__RequestVerificationToken\"[^>]*value=\"([^\"]+)\"")]
    private static partial Regex TokenField();
}
