using System.Net;
using KafkaQuiz.Basics;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Practice.Remote;
using KafkaQuiz.Protocol.Client;
using KafkaQuiz.Protocol.Messages;
using KafkaQuiz.Web.Features.Labs.Remote;
using KafkaQuiz.Web.Tests.Features.Accounts;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Web.Tests.Features.Labs.Remote;

/// <summary>A learner's own clients reach their practice cluster, and no other, through the gateway and through the tunnel.</summary>
[Trait("Category", "Slow")]
public sealed class RemoteAccessTests(RemoteSite site) : IClassFixture<RemoteSite>
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(Way.Gateway)]
    [InlineData(Way.Tunnel)]
    public async Task Librdkafka_completes_a_lab_and_uses_transactions_and_groups(Way way)
    {
        await using var learner = await RemoteLearner.StartAsync(site);

        await learner.UseWithLibrdkafkaAsync(way);

        await learner.Work.Browser.SubmitAsync($"{learner.Work.Path}/evaluate");
        Assert.NotNull(learner.Work.Browser.Page.QuerySelector(".lab-header .badge.good"));
        Assert.DoesNotContain(site.Log, line => line.Contains("Kafka gateway failed", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(Way.Gateway)]
    [InlineData(Way.Tunnel)]
    public async Task Responses_name_the_remote_ports_to_a_remote_client_and_the_local_ones_to_a_local_client(Way way)
    {
        await using var learner = await RemoteLearner.StartAsync(site);
        var remote = Enumerable.Range(1, 3).ToDictionary(id => id, id => $"127.0.0.1:{learner.FirstPort(way) + id}");
        await using var connection = await learner.ConnectAsync(way);

        var metadata = await connection.SendAsync(new MetadataRequest(), cancel: Cancel);
        Assert.Equal(remote, metadata.Brokers.ToDictionary(broker => broker.NodeId, broker => $"{broker.Host}:{broker.Port}"));
        var cluster = await connection.SendAsync(new DescribeClusterRequest(), cancel: Cancel);
        Assert.Equal(remote, cluster.Brokers.ToDictionary(broker => broker.BrokerId, broker => $"{broker.Host}:{broker.Port}"));
        var quorum = await connection.SendAsync(
            new DescribeQuorumRequest { Topics = [new() { TopicName = "__cluster_metadata", Partitions = [new()] }] }, cancel: Cancel);
        Assert.Equal(remote, quorum.Nodes.ToDictionary(node => node.NodeId, node => $"{node.Listeners[0].Host}:{node.Listeners[0].Port}"));

        FindCoordinatorResponse found = null!;
        await Patience.UntilAsync(
            async () => (found = await connection.SendAsync(new FindCoordinatorRequest { Key = "readers" }, 3, Cancel)).NodeId > 0,
            "the group has a coordinator");
        Assert.Equal(remote[found.NodeId], $"{found.Host}:{found.Port}");

        var local = (await learner.Work.ServersAsync()).Replace("localhost", "127.0.0.1", StringComparison.Ordinal).Split(',');
        await using var direct = await KafkaConnection.OpenAsync(IPEndPoint.Parse(local[0]), new() { Timeout = Patience.Limit }, Cancel);
        var seen = await direct.SendAsync(new MetadataRequest(), cancel: Cancel);
        Assert.Equal(local.Order(), seen.Brokers.Select(broker => $"{broker.Host}:{broker.Port}").Order());
    }

    [Theory]
    [InlineData(Way.Gateway)]
    [InlineData(Way.Tunnel)]
    public async Task A_stopped_broker_closes_its_connections_and_the_bootstrap_port_leads_to_another(Way way)
    {
        await using var learner = await RemoteLearner.StartAsync(site);
        await using var connection = await learner.ConnectAsync(way, 1);
        await connection.SendAsync(new MetadataRequest(), cancel: Cancel);

        await learner.ActAsync("stop", 1);

        await AssertClosesAsync(connection);
        Assert.False(await learner.ReachesAsync(way, 1));
        if (way == Way.Tunnel) await Patience.UntilAsync(() => learner.TunnelRefusesAsync(1), "the port is closed");
        Assert.True(await learner.ReachesAsync(way, 2));
        Assert.True(await learner.ReachesAsync(way, 0));
        Assert.False(await learner.ReachesAsync(way, 4));

        await learner.ActAsync("start", 1);
        await Patience.UntilAsync(() => learner.ReachesAsync(way, 1), "the broker is back");
    }

    [Fact]
    public async Task A_tunnel_opens_the_port_of_a_stopped_broker_while_the_cluster_sleeps_and_closes_it_after_a_client_woke_it()
    {
        await using var learner = await RemoteLearner.StartAsync(site);
        await learner.ActAsync("kill", 3);
        Assert.True(await learner.ReachesAsync(Way.Tunnel));
        await Patience.UntilAsync(() => learner.TunnelRefusesAsync(3), "the port is closed");

        await site.Benches.HandOverAsync(site.Benches.Awake.Single(awake => awake.Session == learner.Work.Session));

        await Patience.UntilAsync(async () => !await learner.TunnelRefusesAsync(3), "the port is open");
        await Patience.UntilAsync(() => learner.TunnelRefusesAsync(3), "these connections have woken the cluster, and the port is closed");
    }

    [Theory]
    [InlineData(Way.Gateway)]
    [InlineData(Way.Tunnel)]
    public async Task A_hung_broker_holds_a_request_until_it_resumes(Way way)
    {
        await using var learner = await RemoteLearner.StartAsync(site);
        await using var connection = await learner.ConnectAsync(way, 1);
        await connection.SendAsync(new MetadataRequest(), cancel: Cancel);
        await learner.ActAsync("hang", 1);

        var pending = connection.SendAsync(new MetadataRequest(), cancel: Cancel);
        Assert.True(await learner.ReachesAsync(way, 0));
        Assert.False(pending.IsCompleted);

        await learner.ActAsync("start", 1);
        Assert.NotEmpty((await pending).Brokers);
    }

    [Fact]
    public async Task A_cut_off_broker_still_answers_with_its_stale_metadata()
    {
        await using var learner = await RemoteLearner.StartAsync(site);
        await learner.ActAsync("cut-off", 1);
        await using var bootstrap = await learner.ConnectAsync(Way.Gateway);
        var create = new CreateTopicsRequest
        {
            Topics = [new() { Name = "later", NumPartitions = 1, ReplicationFactor = 1 }],
            TimeoutMs = Patience.Milliseconds,
        };
        await bootstrap.SendAsync(create, cancel: Cancel);

        await using var isolated = await learner.ConnectAsync(Way.Gateway, 1);

        Assert.Contains("later", await TopicsAsync(bootstrap));
        Assert.DoesNotContain("later", await TopicsAsync(isolated));
    }

    [Theory]
    [InlineData(Way.Gateway)]
    [InlineData(Way.Tunnel)]
    [Trait("Category", "External")]
    public async Task Records_without_acknowledgement_arrive_although_the_client_leaves_at_once(Way way)
    {
        await using var learner = await RemoteLearner.StartAsync(site);
        await learner.Work.RunAsync("kafka-topics.sh --bootstrap-server localhost:9092 --create --topic quick --partitions 1");
        var config = new Confluent.Kafka.ProducerConfig(learner.Config(way)) { Acks = Confluent.Kafka.Acks.None };
        using (var producer = new Confluent.Kafka.ProducerBuilder<string, string>(config).Build())
        {
            for (var number = 0; number < 500; number++)
                producer.Produce("quick", new() { Key = "key", Value = new string('x', 1000) });
            producer.Flush(Cancel);
        }

        var bench = site.Benches.Awake.Single(awake => awake.Session == learner.Work.Session);
        await Patience.UntilAsync(
            async () => (await bench.LookAsync()).Cluster!.Topics.Single(topic => topic.Name == "quick").Partitions[0].EndOffset == 500,
            "all records are in the log");
    }

    [Fact]
    public async Task Credentials_open_their_own_cluster_and_no_other()
    {
        await using var first = await RemoteLearner.StartAsync(site);
        await using var second = await RemoteLearner.StartAsync(site);
        var (user, password) = (first.Details.UserName, first.Details.Password);
        (string, string)[] wrong =
        [
            (user, second.Details.Password), (user, "wrong"), (user, password[..^8]), (user, "!" + password), (user, ""),
            (Guid.NewGuid().ToString("N"), password), ("admin", password),
        ];

        foreach (var credentials in wrong)
        {
            var refusal = await Assert.ThrowsAsync<KafkaClientException>(() => first.ConnectAsync(Way.Gateway, 0, credentials));
            Assert.Equal(KafkaClientFault.AuthenticationFailed, refusal.Fault);
            Assert.Contains("Invalid username or password", refusal.Message, StringComparison.Ordinal);
        }

        Assert.Equal(TunnelStatus.WrongCredentials, await ProbeAsync(first.Details.TunnelUrl, second.Details.Password));
        Assert.Equal(TunnelStatus.Open, await ProbeAsync(first.Details.TunnelUrl, password));
        foreach (var learner in new[] { first, second })
        {
            await using var connection = await learner.ConnectAsync(Way.Gateway);
            var own = (await learner.Work.LookAsync()).GetProperty("cluster").GetRawText();
            Assert.Contains((await connection.SendAsync(new MetadataRequest(), cancel: Cancel)).ClusterId!, own, StringComparison.Ordinal);
        }

        using var foreign = await (first.Work with { Browser = second.Work.Browser }).CallAsync(HttpMethod.Get, "/connection");
        Assert.Equal(HttpStatusCode.NotFound, foreign.StatusCode);
    }

    [Fact]
    public async Task The_tunnel_ignores_cookies_and_names_a_request_that_lost_its_upgrade()
    {
        await using var learner = await RemoteLearner.StartAsync(site);
        var url = new Uri(learner.Details.TunnelUrl);

        using var withCookie = await learner.Work.Browser.Http.GetAsync(url, Cancel);
        using var request = new HttpRequestMessage(HttpMethod.Get, url);
        request.Headers.Authorization = new("KafkaQuiz-Lab", learner.Details.Password);
        using var withoutUpgrade = await learner.Work.Browser.Http.SendAsync(request, Cancel);

        Assert.Equal(HttpStatusCode.Forbidden, withCookie.StatusCode);
        Assert.Equal(HttpStatusCode.UpgradeRequired, withoutUpgrade.StatusCode);
    }

    [Theory]
    [InlineData(Way.Gateway)]
    [InlineData(Way.Tunnel)]
    public async Task Restarting_the_lab_ends_its_connections_and_its_credentials(Way way)
    {
        await using var learner = await RemoteLearner.StartAsync(site);
        await using var connection = await learner.ConnectAsync(way);
        await connection.SendAsync(new MetadataRequest(), cancel: Cancel);

        await learner.Work.Browser.SubmitAsync($"/labs/{RemoteLearner.Lab}/start", ("restart", "1"));

        await AssertClosesAsync(connection);
        var refusal = await Assert.ThrowsAsync<KafkaClientException>(() => learner.ConnectAsync(way));
        if (way == Way.Gateway) Assert.Equal(KafkaClientFault.AuthenticationFailed, refusal.Fault);
        else Assert.Equal(TunnelStatus.WrongCredentials, learner.LastTunnelStatus);
    }

    [Fact]
    public async Task Signing_out_other_browsers_ends_their_passwords_and_connections()
    {
        var (here, there) = (site.Browser(), site.Browser());
        await there.SignInAsync(await here.SignUpAsync());
        await using var learner = await RemoteLearner.StartAsync(site, browser: there);
        await using var connection = await learner.ConnectAsync(Way.Gateway);
        using var issued = await (learner.Work with { Browser = here }).CallAsync(HttpMethod.Get, "/connection");
        var own = (await issued.Content.ReadFromJsonAsync<ConnectionDetails>(Cancel))!;

        using var ended = await here.CallAsync(HttpMethod.Post, "/api/v1/me/sessions/end-others");

        Assert.Equal(TunnelStatus.WrongCredentials, await ProbeAsync(own.TunnelUrl, learner.Details.Password));
        Assert.Equal(TunnelStatus.Open, await ProbeAsync(own.TunnelUrl, own.Password));
        await AssertClosesAsync(connection, () => site.Site.Time.Advance(RemoteConnections.RenewalInterval));
    }

    [Fact]
    public async Task Changing_the_account_password_ends_the_lab_passwords_of_browsers_and_tokens()
    {
        var browser = site.Browser();
        await browser.SignUpAsync();
        await using var learner = await RemoteLearner.StartAsync(site, browser: browser);
        var writer = new { name = "writer", scopes = new[] { "read", "write" } };
        using var created = await browser.CallAsync(HttpMethod.Post, "/api/v1/me/tokens", writer);
        var token = (await created.Content.ReadFromJsonAsync<System.Text.Json.JsonElement>(Cancel)).GetProperty("token").GetString();
        using var http = new HttpClient { BaseAddress = site.Address, Timeout = Patience.Limit };
        http.DefaultRequestHeaders.Authorization = new("Bearer", token);
        var address = new Uri($"/api/v1/lab-sessions/{learner.Work.Session}/practice/connection", UriKind.Relative);
        var ofToken = (await http.GetFromJsonAsync<ConnectionDetails>(address, Cancel))!;
        Assert.Equal(TunnelStatus.Open, await ProbeAsync(ofToken.TunnelUrl, ofToken.Password));

        var change = new { current = AccountSteps.Password, @new = "새로 정한 긴 비밀번호 31" };
        using var changed = await browser.CallAsync(HttpMethod.Put, "/api/v1/me/password", change);
        changed.EnsureSuccessStatusCode();

        Assert.Equal(TunnelStatus.WrongCredentials, await ProbeAsync(ofToken.TunnelUrl, ofToken.Password));
        var refusal = await Assert.ThrowsAsync<KafkaClientException>(() => learner.ConnectAsync(Way.Gateway));
        Assert.Equal(KafkaClientFault.AuthenticationFailed, refusal.Fault);
    }

    [Fact]
    public async Task An_open_connection_keeps_the_bench_awake_and_ends_when_its_session_is_gone()
    {
        await using var learner = await RemoteLearner.StartAsync(site);
        await using var connection = await learner.ConnectAsync(Way.Gateway);
        await connection.SendAsync(new MetadataRequest(), cancel: Cancel);
        var bench = site.Benches.Awake.Single(awake => awake.Session == learner.Work.Session);
        var usedAt = bench.UsedAt;

        site.Site.Time.Advance(RemoteConnections.RenewalInterval);
        await Patience.UntilAsync(() => bench.UsedAt > usedAt, "the connection counts as use");

        await EndSessionAsync(learner);
        await AssertClosesAsync(connection, () => site.Site.Time.Advance(RemoteConnections.RenewalInterval));
    }

    [Fact]
    public async Task Watching_the_stopped_brokers_does_not_keep_the_bench_awake_and_ends_with_the_session()
    {
        await using var learner = await RemoteLearner.StartAsync(site);
        await learner.ActAsync("kill", 2);
        using var http = new HttpMessageInvoker(new SocketsHttpHandler());
        var port = new RemotePort(new HostPort("localhost", 9092), RemotePort.StatusIndex);
        var opened = await TunnelProtocol.OpenAsync(http, new Uri(learner.Details.TunnelUrl), learner.Details.Password, port, null, Cancel);
        await using var status = opened.Stream!;
        var stopped = new byte[1];
        await status.ReadExactlyAsync(stopped, Cancel);
        Assert.Equal(1 << 2, stopped[0]);
        var bench = site.Benches.Awake.Single(awake => awake.Session == learner.Work.Session);
        var usedAt = bench.UsedAt;

        await EndSessionAsync(learner);
        var reading = status.CopyToAsync(Stream.Null, Cancel);
        await Patience.UntilAsync(
            () =>
            {
                site.Site.Time.Advance(RemoteConnections.RenewalInterval);
                return reading.IsCompleted;
            },
            "the watch has ended");

        Assert.Equal(usedAt, bench.UsedAt);
    }

    [Theory]
    [InlineData(Way.Gateway)]
    [InlineData(Way.Tunnel)]
    public async Task A_client_wakes_a_sleeping_bench(Way way)
    {
        await using var learner = await RemoteLearner.StartAsync(site);
        await learner.Work.RunAsync("kafka-topics.sh --bootstrap-server localhost:9092 --create --topic kept");
        await site.Benches.HandOverAsync(site.Benches.Awake.Single(awake => awake.Session == learner.Work.Session));
        Assert.False(site.Benches.IsAwake(learner.Work.Session));

        await using var connection = await learner.ConnectAsync(way);

        Assert.Contains("kept", await TopicsAsync(connection));
    }

    [Fact]
    public async Task A_learner_has_a_limited_number_of_connections_which_does_not_affect_others()
    {
        await using var greedy = await RemoteLearner.StartAsync(site);
        await using var other = await RemoteLearner.StartAsync(site);
        var connections = new List<KafkaConnection>();
        while (connections.Count < RemoteConnections.MaxPerLearner) connections.Add(await greedy.ConnectAsync(Way.Tunnel));

        Assert.False(await greedy.ReachesAsync(Way.Gateway));
        Assert.False(await greedy.ReachesAsync(Way.Tunnel));
        Assert.Equal(TunnelStatus.TooManyConnections, greedy.LastTunnelStatus);
        Assert.True(await other.ReachesAsync(Way.Gateway));

        foreach (var connection in connections) await connection.DisposeAsync();
        await Patience.UntilAsync(() => greedy.ReachesAsync(Way.Gateway), "closed connections no longer count");
    }

    [Fact]
    public async Task The_page_shows_working_configurations()
    {
        await using var learner = await RemoteLearner.StartAsync(site);
        string Shown(string id) => learner.Work.Browser.Page.GetElementById(id)!.TextContent;
        var (user, password) = (learner.Details.UserName, Shown("connect-password"));
        var expected = GatewayConfig.Create($"127.0.0.1:{site.GatewayPort}", user, password);

        Assert.Equal(expected.Java, Shown("connect-java"));
        Assert.Equal(expected.Librdkafka, Shown("connect-librdkafka"));
        Assert.Equal(expected.KafkaJs, Shown("connect-kafkajs"));
        Assert.Equal($"kafkaquiz connect {site.Address}tunnel/{user}", Shown("connect-command"));
        await using var connection = await learner.ConnectAsync(Way.Gateway, 0, (user, password));
        Assert.Equal(3, (await connection.SendAsync(new MetadataRequest(), cancel: Cancel)).Brokers.Count);
    }

    [Fact]
    public async Task The_password_is_in_no_log_or_export_and_a_token_that_only_reads_does_not_get_it()
    {
        var browser = site.Browser();
        await browser.SignUpAsync();
        await using var learner = await RemoteLearner.StartAsync(site, browser: browser);
        Assert.True(await learner.ReachesAsync(Way.Gateway));
        Assert.True(await learner.ReachesAsync(Way.Tunnel));
        var secret = learner.Details.Password[^40..^8];
        Assert.Equal(TunnelStatus.WrongCredentials, await ProbeAsync(learner.Details.TunnelUrl, learner.Details.Password[..^4]));

        using var export = await browser.CallAsync(HttpMethod.Get, "/api/v1/me/export");
        var exported = await export.Content.ReadAsStringAsync(Cancel);
        Assert.Contains(RemoteLearner.Lab, exported, StringComparison.Ordinal);
        Assert.DoesNotContain(secret, exported, StringComparison.Ordinal);
        Assert.Contains(site.Log, line => line.Contains("/tunnel/", StringComparison.Ordinal));
        Assert.DoesNotContain(site.Log, line => line.Contains(secret, StringComparison.Ordinal));

        var reader = new { name = "reader", scopes = new[] { "read" } };
        using var created = await browser.CallAsync(HttpMethod.Post, "/api/v1/me/tokens", reader);
        var token = (await created.Content.ReadFromJsonAsync<System.Text.Json.JsonElement>(Cancel)).GetProperty("token").GetString();
        using var http = new HttpClient { BaseAddress = site.Address, Timeout = Patience.Limit };
        http.DefaultRequestHeaders.Authorization = new("Bearer", token);
        var address = new Uri($"/api/v1/lab-sessions/{learner.Work.Session}/practice/connection", UriKind.Relative);
        using var refused = await http.GetAsync(address, Cancel);
        Assert.Equal(HttpStatusCode.Forbidden, refused.StatusCode);
    }

    [Fact]
    public async Task A_renewed_certificate_is_used_without_a_restart_and_a_broken_one_is_not()
    {
        await using var learner = await RemoteLearner.StartAsync(site);
        await File.WriteAllTextAsync(site.Certificate.KeyFile, "not a key", Cancel);
        site.Site.Time.Advance(TimeSpan.FromMinutes(1));
        Assert.True(await learner.ReachesAsync(Way.Gateway));

        site.Certificate.Renew();
        site.Site.Time.Advance(TimeSpan.FromMinutes(1));

        Assert.True(await learner.ReachesAsync(Way.Gateway));
    }

    private async Task EndSessionAsync(RemoteLearner learner)
    {
        var now = site.Site.Time.GetUtcNow();
        await site.Site.DatabaseAsync(database => database.Set<LabSession>().Where(row => row.Id == learner.Work.Session)
            .ExecuteUpdateAsync(set => set.SetProperty(row => row.EndedAt, now), Cancel));
    }

    private static async Task<List<string?>> TopicsAsync(KafkaConnection connection) =>
        [.. (await connection.SendAsync(new MetadataRequest { Topics = null }, cancel: Cancel)).Topics.Select(topic => topic.Name)];

    private static async Task<TunnelStatus> ProbeAsync(string url, string password)
    {
        using var http = new HttpMessageInvoker(new SocketsHttpHandler());
        var port = new RemotePort(new HostPort("localhost", 9092), 0);
        var result = await TunnelProtocol.OpenAsync(http, new Uri(url), password, port, null, Cancel);
        await using var stream = result.Stream;
        Assert.False(result.IsFiltered, "The server's own refusal was taken for a web filter's.");
        return result.Status;
    }

    private static async Task AssertClosesAsync(KafkaConnection connection, Action? meanwhile = null)
    {
        var failure = await Assert.ThrowsAsync<KafkaClientException>(() => Patience.UntilAsync(
            async () =>
            {
                meanwhile?.Invoke();
                await connection.SendAsync(new MetadataRequest(), cancel: Cancel);
                return false;
            },
            "the connection is closed"));
        Assert.Equal(KafkaClientFault.Closed, failure.Fault);
    }
}
