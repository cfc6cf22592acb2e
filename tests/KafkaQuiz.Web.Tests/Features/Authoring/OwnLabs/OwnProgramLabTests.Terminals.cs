using System.Net.WebSockets;
using Confluent.Kafka;
using KafkaQuiz.Labs.Programs;
using KafkaQuiz.Web.Features.Labs.Remote;
using KafkaQuiz.Web.Tests.Features.Authoring.Banks;

namespace KafkaQuiz.Web.Tests.Features.Authoring.OwnLabs;

// Learners who work in several terminals at once.
public sealed partial class OwnProgramLabTests
{
    [Fact]
    [Trait("Category", "External")]
    public async Task A_latest_consumer_passes_although_its_learner_has_produced_to_the_input()
    {
        static void StartAtEnd(ConsumerConfig config) =>
            (config.AutoOffsetReset, config.EnableAutoCommit) = (AutoOffsetReset.Latest, false);
        string lab = await StartRecordingAsync(("outputs", ""));
        await ConsumeAsync(await PrepareAsync(lab), StartAtEnd);
        await RequireAsync(lab);

        var bench = await PrepareAsync(lab);
        var settings = new ProducerConfig { BootstrapServers = await bench.ServersAsync() };
        using var producer = new ProducerBuilder<Null, string>(settings).Build();
        await producer.ProduceAsync("orders", new() { Value = "before" }, Token);
        var consuming = ConsumeAsync(bench, StartAtEnd);
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(500));
        while (await timer.WaitForNextTickAsync(Token) && !consuming.IsCompleted)
            await producer.ProduceAsync("orders", new() { Value = "meanwhile" }, Token);
        await consuming;

        Assert.Equal(RunEnding.Completed, (await bench.Bench.ProgramRuns.ReadAsync()).Ending);
        Assert.Null(await FindCauseAsync(bench));
    }

    [Fact]
    [Trait("Category", "External")]
    public async Task Starters_share_a_run_that_waits_for_consumers_and_each_gets_its_verdict()
    {
        string lab = await StartRecordingAsync(("outputs", ""), ("commits", ""));
        await ConsumeAsync(await PrepareAsync(lab), _ => { });
        await RequireAsync(lab, ("members", "2"));
        var bench = await PrepareAsync(lab);
        var runs = bench.Bench.ProgramRuns;
        Assert.False(await runs.TryJoinAsync(Task.CompletedTask));

        using var first = await OpenStarterAsync(bench.Session);
        using var simultaneous = await OpenStarterAsync(bench.Session);
        Assert.Equal("start", await ReadStarterCommandAsync(first));
        Assert.Equal("start", await ReadStarterCommandAsync(simultaneous));
        await ConsumeAsync(bench, _ => { }, until: "The group has 1 of 2");
        using var late = await OpenStarterAsync(bench.Session);
        Assert.Equal("start", await ReadStarterCommandAsync(late));
        await first.BaseStream.WriteAsync("exited\n"u8.ToArray(), Token);
        await ConsumeAsync(bench, _ => { }, consumers: 2);

        foreach (var starter in new[] { first, simultaneous, late }) Assert.Equal("exit 0", await ReadStarterCommandAsync(starter));
        Assert.False(await runs.TryJoinAsync(Task.CompletedTask));
    }

    [Fact]
    [Trait("Category", "External")]
    public async Task Each_consumer_that_joins_restarts_the_wait_for_the_next()
    {
        string lab = await StartRecordingAsync(("outputs", ""), ("commits", ""));
        await ConsumeAsync(await PrepareAsync(lab), _ => { });
        await RequireAsync(lab, ("members", "3"));
        var bench = await PrepareAsync(lab);
        var cluster = await bench.Bench.ClusterAsync();

        List<Task> consumers = [];
        foreach (string status in new[] { "1 of 3", "2 of 3" })
        {
            consumers.Add(ConsumeAsync(bench, _ => { }));
            await Patience.UntilAsync(
                async () => (await bench.Bench.ProgramRuns.ReadAsync()).Notice?.En.Contains(status, StringComparison.Ordinal) == true,
                $"the notice about {status} consumers");
            await cluster!.AdvanceAsync(TimeSpan.FromSeconds(25));
        }

        Assert.Contains("2 of 3", (await bench.Bench.ProgramRuns.ReadAsync()).Notice?.En, StringComparison.Ordinal);
        await Task.WhenAll([.. consumers, ConsumeAsync(bench, _ => { })]);
        Assert.Null(await FindCauseAsync(bench));
    }

    private static async Task<string?> ReadStarterCommandAsync(StreamReader lines)
    {
        while (await lines.ReadLineAsync(Token) is { } line)
        {
            if (line != "wait" && !line.StartsWith("print ", StringComparison.Ordinal)) return line;
        }

        return null;
    }

    private async Task<StreamReader> OpenStarterAsync(Guid session)
    {
        var connection = await Author.JsonAsync(HttpMethod.Get, $"/lab-sessions/{session}/practice/connection");
        var client = people.Site.Server.CreateWebSocketClient();
        client.SubProtocols.Add("kafkaquiz");
        client.SubProtocols.Add($"password.{connection.GetProperty("password").GetString()}");
        var socket = await client.ConnectAsync(new Uri($"ws://localhost{TunnelEndpoint.PathOf(session)}/run"), Token);
        return new StreamReader(WebSocketStream.Create(socket, WebSocketMessageType.Binary, ownsWebSocket: true));
    }
}
