using System.Net;
using System.Net.Sockets;
using KafkaQuiz.Protocol.Client;
using KafkaQuiz.Protocol.Messages;
using KafkaQuiz.TestKit;
using KafkaQuiz.Web.Features.Labs.Practice.Sharing;
using KafkaQuiz.Web.Features.Labs.Remote;
using KafkaQuiz.Web.Platform.Host.Nodes;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace KafkaQuiz.Web.Tests.Features.Labs.Remote;

/// <summary>Clients reach a practice cluster through a node that does not run it.</summary>
[Trait("Category", "PostgreSql")]
[Trait("Category", "Long")]
public sealed class RemoteNodesTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_node_relays_clients_to_the_one_that_runs_their_cluster_and_takes_it_over_when_that_one_cannot_be_reached()
    {
        var database = await MigratedDatabases.CreateAsync();
        await using var first = new RemoteSite(
            site => site.With("KAFKAQUIZ_DATABASE", database).With("KAFKAQUIZ_NODE_URL", "http://first.test"));
        var isReachable = true;
        await using var second = new RemoteSite(site => site.With("KAFKAQUIZ_DATABASE", database).With(services =>
            services.AddSingleton<NodeTransport>(() => new SocketsHttpHandler
            {
                UseProxy = false,
                ConnectCallback = ConnectToFirstAsync,
                PooledConnectionLifetime = TimeSpan.Zero,
            })));

        foreach (var way in Enum.GetValues<Way>())
        {
            await using var learner = await RemoteLearner.StartAsync(first, entry: second);
            await learner.UseWithLibrdkafkaAsync(way);
            await using var connection = await learner.ConnectAsync(way);
            var brokers = (await connection.SendAsync(new MetadataRequest(), cancel: Cancel)).Brokers;
            Assert.Equal(Enumerable.Range(learner.FirstPort(way) + 1, 3), brokers.Select(broker => broker.Port).Order());

            await learner.ActAsync("kill", 2);
            Assert.False(await learner.ReachesAsync(way, 2));
            if (way == Way.Tunnel) await Patience.UntilAsync(() => learner.TunnelRefusesAsync(2), "the port is closed");
            Assert.False(second.Benches.IsAwake(learner.Work.Session));
        }

        await AssertStarterRunIsPreparedAsync(first, entry: second);

        await using var moved = await RemoteLearner.StartAsync(first, entry: second);
        isReachable = false;
        await Patience.UntilAsync(
            () =>
            {
                first.Site.Time.Advance(WebNodes.Every);
                return moved.ReachesAsync(Way.Gateway);
            },
            "the second node has resumed the cluster");
        Assert.True(second.Benches.IsAwake(moved.Work.Session));

        ValueTask<Stream> ConnectToFirstAsync(SocketsHttpConnectionContext context, CancellationToken cancel) => isReachable
            ? KafkaClientOptions.ConnectDirectly(new IPEndPoint(IPAddress.Loopback, first.Address.Port), cancel)
            : throw new SocketException((int)SocketError.ConnectionRefused);
    }

    [Fact]
    public async Task A_node_resets_the_handshake_for_a_stopped_broker_on_another_node_and_does_not_take_the_cluster_over()
    {
        var database = await MigratedDatabases.CreateAsync();
        await using var first = new RemoteSite(
            site => site.With("KAFKAQUIZ_DATABASE", database).With("KAFKAQUIZ_NODE_URL", "http://first.test"), TestCertificate.Wildcard);
        var (isReachable, hangs) = (true, false);
        var asked = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        NodeTransport transport = () => new SocketsHttpHandler
        {
            UseProxy = false,
            ConnectCallback = async (_, cancel) =>
            {
                if (hangs && asked.TrySetResult()) await Task.Delay(Timeout.Infinite, cancel);
                return isReachable
                    ? await KafkaClientOptions.ConnectDirectly(new IPEndPoint(IPAddress.Loopback, first.Address.Port), cancel)
                    : throw new SocketException((int)SocketError.ConnectionRefused);
            },
            PooledConnectionLifetime = TimeSpan.Zero,
        };
        await using var second = new RemoteSite(
            site => site.With("KAFKAQUIZ_DATABASE", database).With(services => services.AddSingleton(transport)), TestCertificate.Wildcard);
        await using var learner = await RemoteLearner.StartAsync(first, entry: second);

        await learner.ActAsync("kill", 2);

        Assert.True(await learner.GatewayResetsAsync(2));
        await using var connection = await learner.ConnectAsync(Way.Gateway, 1, host: learner.Host);
        var brokers = (await connection.SendAsync(new MetadataRequest(), cancel: Cancel)).Brokers;
        Assert.Equal([learner.Host], brokers.Select(broker => broker.Host).Distinct());
        using var withoutPass = await learner.Work.Browser.Http.GetAsync(new Uri($"{learner.Details.TunnelUrl}?stopped=2"), Cancel);
        Assert.Equal(HttpStatusCode.Forbidden, withoutPass.StatusCode);

        isReachable = false;
        Assert.False(await learner.GatewayResetsAsync(2));
        hangs = true;
        var resets = learner.GatewayResetsAsync(2);
        await asked.Task.WaitAsync(Patience.Limit, Cancel);
        second.Site.Time.Advance(NodeRelay.QueryTimeout);
        Assert.False(await resets.WaitAsync(Patience.Limit, Cancel));
        var isWanted = await first.Site.Services.GetRequiredService<SharedBenches>().HeldAsync(Cancel);
        Assert.False(isWanted[learner.Work.Session]);
    }

    private static async Task AssertStarterRunIsPreparedAsync(RemoteSite site, RemoteSite entry)
    {
        var work = await PracticeSession.StartAsync(site.Site, "keep-order", site.Browser());
        using var response = await work.CallAsync(HttpMethod.Get, "/connection");
        var details = (await response.Content.ReadFromJsonAsync<ConnectionDetails>(Cancel))!;

        using var lines = await entry.ConnectStarterAsync(work.Session, details.Password);

        Assert.StartsWith("print A new run is ready", await ProgramDraftTests.ReadLineAsync(lines), StringComparison.Ordinal);
        Assert.False(entry.Benches.IsAwake(work.Session));
    }
}
