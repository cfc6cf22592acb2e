using System.Net;
using System.Text.Json;
using Confluent.Kafka;
using KafkaQuiz.TestKit;
using KafkaQuiz.Web.Features.Labs.Programs;
using KafkaQuiz.Web.Platform.Host;
using KafkaQuiz.Web.Platform.Host.Nodes;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;

namespace KafkaQuiz.Web.Tests.Features.Labs.Remote;

/// <summary>A program does not fail its lab because of an outage, even if the cluster's node never saw it being refused.</summary>
[Trait("Category", "Slow")]
public sealed class OutageRunTests
{
    private const string Lab = "at-least-once";
    private const string Message = "The server had an outage during the run";

    /// <summary>Enough to evict a correct program of <c>slow-processing</c>.</summary>
    private static readonly TimeSpan ShortStall = TimeSpan.FromSeconds(3.1);

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    [Trait("Category", "PostgreSql")]
    [Trait("Category", "Long")]
    public async Task A_program_that_another_node_refuses_while_PostgreSQL_is_down_gets_no_verdict()
    {
        await using var server = await PostgreSqlServer.StartAsync(Cancel);
        string database = await server.CreateDatabaseAsync(Cancel);
        await using var first = new RemoteSite(
            site => site.With("KAFKAQUIZ_DATABASE", database).With("KAFKAQUIZ_NODE_URL", "http://first.test"));
        await using var second = new RemoteSite(
            site => site.With("KAFKAQUIZ_DATABASE", database).With(services => services.AddSingleton(first.Transport)));
        await using var learner = await RemoteLearner.StartAsync(first, entry: second, lab: Lab);
        using var starter = await ConnectStarterAsync(second, learner);
        await StartProgramAsync(learner);

        await server.KillAsync();

        // The probe's timer stands still with the site's clock, but a silent run ends in real time, which a busy machine may reach.
        await first.Site.Services.GetRequiredService<OutageProbe>().ProbeAsync(Cancel);
        Assert.False(await learner.ReachesAsync(Way.Tunnel));
        await AssertExitGetsNoVerdictAsync(starter);

        await server.ContinueAsync(Cancel);
        var address = new Uri($"/api/v1/lab-sessions/{learner.Work.Session}/run", UriKind.Relative);
        JsonElement run = default;
        await Patience.UntilAsync(
            async () =>
            {
                using var response = await learner.Work.Browser.Http.GetAsync(address, Cancel);
                run = await response.Content.ReadFromJsonAsync<JsonElement>(Cancel);
                return response.IsSuccessStatusCode;
            },
            "the database is back");
        Assert.Equal("disturbed", run.GetProperty("state").GetString());
        Assert.StartsWith(Message, run.GetProperty("message").GetString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_program_that_exits_after_the_server_was_frozen_is_not_blamed(bool hasStarted)
    {
        await using var site = new RemoteSite();
        await using var learner = await RemoteLearner.StartAsync(site, lab: Lab);
        using var starter = await ConnectStarterAsync(site, learner);
        if (hasStarted) await StartProgramAsync(learner);

        site.Site.Time.Advance(ShortStall);

        await AssertExitGetsNoVerdictAsync(starter);
    }

    [Fact]
    [Trait("Category", "PostgreSql")]
    [Trait("Category", "Long")]
    public async Task Another_node_that_misses_two_heartbeats_or_stops_is_an_outage()
    {
        string database = await MigratedDatabases.CreateAsync();
        await using var site = new TestSite().With("KAFKAQUIZ_DATABASE", database);
        var other = site.Services.GetRequiredService<WebNodes>();
        var time = new FakeTimeProvider();
        var outages = new OutageCounter(new FakeTimeProvider());
        var observer = ActivatorUtilities.CreateInstance<WebNodes>(site.Services, outages, time);

        Assert.False(await SeesOutageAsync());
        Assert.False(await SeesOutageAsync());
        Assert.True(await SeesOutageAsync());

        await other.BeatAsync();
        Assert.False(await SeesOutageAsync());

        await other.EndAsync();
        Assert.True(await SeesOutageAsync());
        Assert.False(await SeesOutageAsync());

        async Task<bool> SeesOutageAsync()
        {
            long before = outages.Read();
            time.Advance(WebNodes.Every);
            await observer.BeatAsync();
            bool seesOutage = outages.Read() != before;
            Assert.Equal(seesOutage, outages.TakeNodeLoss() is not null);
            return seesOutage;
        }
    }

    [Fact]
    [Trait("Category", "PostgreSql")]
    [Trait("Category", "Long")]
    public async Task A_node_that_stalled_while_relaying_tells_the_one_that_runs_the_lab_and_nobody_else_can()
    {
        string database = await MigratedDatabases.CreateAsync();
        await using var first = new RemoteSite(
            site => site.With("KAFKAQUIZ_DATABASE", database).With("KAFKAQUIZ_NODE_URL", "http://first.test"));
        await using var second = new RemoteSite(
            site => site.With("KAFKAQUIZ_DATABASE", database).With(services => services.AddSingleton(first.Transport)));
        await using var learner = await RemoteLearner.StartAsync(first, entry: second, lab: Lab);
        await using var connection = await learner.ConnectAsync(Way.Gateway);
        var outages = first.Site.Services.GetRequiredService<OutageCounter>();

        using var withoutPass = await learner.Work.Browser.Http.GetAsync(new Uri($"{learner.Details.TunnelUrl}?stalled=true"), Cancel);
        Assert.Equal((HttpStatusCode.Forbidden, 0), (withoutPass.StatusCode, outages.Read()));

        second.Site.Time.Advance(ShortStall);
        await Patience.UntilAsync(() => Task.FromResult(outages.Read() > 0), "the first node knows of the stall");
    }

    [Fact]
    public void An_overdue_probe_is_an_outage_until_it_returns()
    {
        var time = new FakeTimeProvider();
        var outages = new OutageCounter(time);
        time.Advance(OutageCounter.MaxProbeGap);
        Assert.Equal(0, outages.Read());

        time.Advance(OutageProbe.Interval);
        long whileOverdue = outages.Read();
        Assert.True(outages.Read() > whileOverdue);

        outages.ReportHealthy();
        long afterwards = outages.Read();
        time.Advance(OutageProbe.Interval);
        Assert.Equal(afterwards, outages.Read());
    }

    /// <summary>A commit starts the run. It bypasses the tunnel, so that no connection is still being admitted afterwards.</summary>
    private static async Task StartProgramAsync(RemoteLearner learner)
    {
        var config = new ConsumerConfig { BootstrapServers = await learner.Work.ServersAsync(), GroupId = "billing" };
        using var program = new ConsumerBuilder<Ignore, Ignore>(config).SetLogHandler((_, _) => { }).Build();
        program.Commit([new TopicPartitionOffset("orders", 0, 0)]);
    }

    private static async Task<StreamReader> ConnectStarterAsync(RemoteSite entry, RemoteLearner learner)
    {
        var starter = await entry.ConnectStarterAsync(learner.Work.Session, learner.Details.Password);
        Assert.StartsWith("print A new run is ready", await ProgramDraftTests.ReadLineAsync(starter), StringComparison.Ordinal);
        Assert.Equal("start", await ProgramDraftTests.ReadLineAsync(starter));
        return starter;
    }

    private static async Task AssertExitGetsNoVerdictAsync(StreamReader starter)
    {
        await starter.BaseStream.WriteAsync("exited\n"u8.ToArray(), Cancel);
        string? line = await ProgramDraftTests.ReadLineAsync(starter);
        if (line?.StartsWith("print Running", StringComparison.Ordinal) == true) line = await ProgramDraftTests.ReadLineAsync(starter);
        Assert.StartsWith($"print {Message}", line, StringComparison.Ordinal);
        Assert.Equal("exit 2", await ProgramDraftTests.ReadLineAsync(starter));
    }
}
