using System.Net;
using System.Text.Json;
using Confluent.Kafka;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Protocol.Client;
using KafkaQuiz.Web.Features.Labs.Remote;
using KafkaQuiz.Web.Platform.Host;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;

namespace KafkaQuiz.Web.Tests.Features.Labs.Remote;

/// <summary>A program does not fail its lab because the server refused its connection.</summary>
[Trait("Category", "Slow")]
public sealed class RefusedRunTests
{
    private const string Lab = "at-least-once";

    private volatile bool _isShortOfFiles;
    private volatile bool _isDatabaseDown;
    private volatile TaskCompletionSource? _databaseResponds;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(Way.Gateway, false)]
    [InlineData(Way.Gateway, true)]
    [InlineData(Way.Tunnel, false)]
    [InlineData(Way.Tunnel, true)]
    public async Task A_shortage_of_files_or_a_database_outage_voids_the_run_and_a_new_one_can_start(Way way, bool isOutage)
    {
        if (isOutage) TestSite.SkipOnServer();
        await using var site = new RemoteSite(site => site.With(AddReserve).With(AddFailingCredentials));
        await using var learner = await RemoteLearner.StartAsync(site, lab: Lab);
        var config = new ConsumerConfig(learner.Config(way)) { GroupId = "billing", EnableAutoCommit = false };
        using (var program = new ConsumerBuilder<Ignore, Ignore>(config).SetLogHandler((_, _) => { }).Build())
        {
            program.Commit([new TopicPartitionOffset("orders", 0, 0)]);
            Assert.Equal("running", (await ReadRunAsync(learner)).State);

            (_isShortOfFiles, _isDatabaseDown) = (!isOutage, isOutage);
            Assert.False(await learner.ReachesAsync(way));
        }

        await AssertVoidAsync(learner);
        await Patience.UntilAsync(PrepareAsync, "the program has gone, and a new run is ready");
        (_isShortOfFiles, _isDatabaseDown) = (false, false);
        Assert.True(await learner.ReachesAsync(way));

        async Task<bool> PrepareAsync()
        {
            using var response = await learner.Work.Browser.CallAsync(HttpMethod.Put, RunAddress(learner));
            return response.IsSuccessStatusCode;
        }
    }

    [Fact]
    public async Task A_wrong_password_voids_no_run_during_a_database_outage()
    {
        TestSite.SkipOnServer();
        await using var site = new RemoteSite(site => site.With(AddFailingCredentials));
        await using var learner = await RemoteLearner.StartAsync(site, lab: Lab);
        await using var classmate = await RemoteLearner.StartAsync(site, lab: Lab);
        _isDatabaseDown = true;

        foreach (string password in new[] { "guess", classmate.Details.Password })
        {
            var credentials = (learner.Details.UserName, password);
            await Assert.ThrowsAsync<KafkaClientException>(() => learner.ConnectAsync(Way.Gateway, credentials: credentials));
        }

        Assert.Equal("waiting", (await ReadRunAsync(learner)).State);
    }

    [Fact]
    public async Task A_database_that_hangs_voids_the_run()
    {
        await using var site = new RemoteSite(site => site.With(AddFailingCredentials));
        await using var learner = await RemoteLearner.StartAsync(site, lab: Lab);
        _databaseResponds = new(TaskCreationOptions.RunContinuationsAsynchronously);

        var connecting = learner.ReachesAsync(Way.Tunnel);
        await Patience.UntilAsync(
            async () =>
            {
                site.Site.Time.Advance(RemoteConnections.MaxConnectDelay);
                return (await ReadRunAsync(learner)).State != "waiting";
            },
            "the run has ended");
        _databaseResponds.SetResult();
        await connecting;

        await AssertVoidAsync(learner);
    }

    [Fact]
    [Trait("Category", "PostgreSql")]
    [Trait("Category", "Long")]
    public async Task A_node_that_refuses_a_connection_tells_the_one_that_runs_the_lab_and_nobody_else_can()
    {
        var database = await MigratedDatabases.CreateAsync();
        await using var first = new RemoteSite(
            site => site.With("KAFKAQUIZ_DATABASE", database).With("KAFKAQUIZ_NODE_URL", "http://first.test"));
        await using var second = new RemoteSite(
            site => site.With("KAFKAQUIZ_DATABASE", database).With(AddReserve).With(services => services.AddSingleton(first.Transport)));
        await using var learner = await RemoteLearner.StartAsync(first, entry: second, lab: Lab);

        using var withoutPass = await learner.Work.Browser.Http.GetAsync(new Uri($"{learner.Details.TunnelUrl}?refused=true"), Cancel);
        Assert.Equal((HttpStatusCode.Forbidden, "waiting"), (withoutPass.StatusCode, (await ReadRunAsync(learner)).State));

        _isShortOfFiles = true;
        Assert.False(await learner.ReachesAsync(Way.Tunnel));

        await AssertVoidAsync(learner);
    }

    private static string RunAddress(RemoteLearner learner) => $"/api/v1/lab-sessions/{learner.Work.Session}/run";

    private static async Task<(string? State, string? Message)> ReadRunAsync(RemoteLearner learner)
    {
        using var response = await learner.Work.Browser.CallAsync(HttpMethod.Get, RunAddress(learner));
        var run = await response.Content.ReadFromJsonAsync<JsonElement>(Cancel);
        return (run.GetProperty("state").GetString(), run.GetProperty("message").GetString());
    }

    private static async Task AssertVoidAsync(RemoteLearner learner)
    {
        var (state, message) = await ReadRunAsync(learner);
        Assert.Equal("disturbed", state);
        Assert.Contains("refused a connection, so the run does not count", message, StringComparison.Ordinal);

        await learner.Work.Browser.SubmitAsync($"{learner.Work.Path}/evaluate");
        Assert.Contains(message!, learner.Work.Browser.Text, StringComparison.Ordinal);
        Assert.Null(learner.Work.Browser.Page.QuerySelector("[data-run-failed]"));
    }

    /// <summary>Web connections are admitted by their real descriptors, so the limit is far above what the test process has open.</summary>
    private void AddReserve(IServiceCollection services) =>
        services.AddSingleton(new OpenFileReserve(1_000_000, () => _isShortOfFiles ? 900_000 : 0, TimeProvider.System));

    /// <summary>Only the check of passwords sees the outage, so that the test can still read the lab's page.</summary>
    private void AddFailingCredentials(IServiceCollection services) => services.AddSingleton(provider =>
    {
        var reader = new FailingReader(provider.GetRequiredService<IDatabaseReader>(), this);
        return ActivatorUtilities.CreateInstance<LabCredentials>(provider, reader);
    });

    private sealed class FailingReader(IDatabaseReader real, RefusedRunTests test) : IDatabaseReader
    {
        public async ValueTask<T> ReadAsync<T>(Func<IReadTransaction, T> work, CancellationToken cancellationToken)
        {
            if (test._isDatabaseDown) throw new SqliteException("database is locked", SQLitePCL.raw.SQLITE_BUSY);
            if (test._databaseResponds is { } responds) await responds.Task.WaitAsync(cancellationToken);
            return await real.ReadAsync<T>(work, cancellationToken);
        }
    }
}
