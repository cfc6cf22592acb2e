using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Text.Json.Nodes;
using Confluent.Kafka;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Workbench;
using Microsoft.AspNetCore.Builder;

namespace KafkaQuiz.Cli.Tests.Labs;

/// <summary><c>lab check</c> without a server, on a cluster of one's own: full marks for correct work, or a word on what is needed.</summary>
[Trait("Category", "Slow")]
[Trait("Category", "Long")]
public sealed class LabCheckTests : IDisposable
{
    private static readonly Lazy<CourseContent> content = new(() => ContentLoader.Load(CliProgram.Repository).Content!);

    private readonly string _home = Directory.CreateTempSubdirectory("kafkaquiz-check-").FullName;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public void Dispose() => Directory.Delete(_home, recursive: true);

    [Fact]
    public async Task Work_that_was_done_before_the_first_check_gets_full_marks()
    {
        await using var bench = await LabEnvironment.StartAsync(new LabEnvironmentOptions(), Cancel);
        var servers = (await bench.ServersAsync([]))!;
        var lab = Lab("first-event");
        using (var admin = new AdminClientBuilder(new AdminClientConfig { BootstrapServers = servers }).Build())
            await admin.CreateTopicsAsync([new() { Name = lab.Vars["topic"], NumPartitions = 1, ReplicationFactor = 1 }]);
        using (var producer = new ProducerBuilder<Null, string>(new ProducerConfig { BootstrapServers = servers }).Build())
            await producer.ProduceAsync(lab.Vars["topic"], new() { Value = lab.Vars["token"] }, Cancel);
        var (code, output) = await CheckAsync("first-event", "--bootstrap-server", servers);
        Assert.True(code == 0, output);
        Assert.Contains("점수 3/3", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task What_was_read_is_answered_on_the_command_line()
    {
        await using var bench = await LabEnvironment.StartAsync(new LabEnvironmentOptions(), Cancel);
        var servers = (await bench.ServersAsync([]))!;
        var unprepared = await CheckAsync("manual-commit", "--bootstrap-server", servers);
        Assert.Equal(2, unprepared.Code);
        Assert.Contains("lab check manual-commit --prepare", Assert.Single(unprepared.Output.Split('\n', StringSplitOptions.RemoveEmptyEntries)), StringComparison.Ordinal);

        var prepared = await CheckAsync("manual-commit", "--bootstrap-server", servers, "--prepare");
        Assert.Equal(1, prepared.Code);
        Assert.Contains("--answer settled=", prepared.Output, StringComparison.Ordinal);
        var lab = Lab("manual-commit");
        Assert.DoesNotContain(lab.Vars["settled"], prepared.Output, StringComparison.Ordinal);

        var settled = 0L;
        using (var consumer = new ConsumerBuilder<Ignore, string>(new ConsumerConfig { BootstrapServers = servers, GroupId = lab.Vars["group"], AutoOffsetReset = AutoOffsetReset.Earliest, EnableAutoCommit = false }).Build())
        {
            consumer.Subscribe(lab.Vars["topic"]);
            for (ConsumeResult<Ignore, string> record; (record = consumer.Consume(Cancel)).Message.Value != "poison";)
            {
                settled += long.Parse(record.Message.Value, CultureInfo.InvariantCulture);
                consumer.Commit(record);
            }
            consumer.Close();
        }
        var (code, output) = await CheckAsync("manual-commit", "--bootstrap-server", servers, "--answer", FormattableString.Invariant($"settled={settled}"));
        Assert.True(code == 0, output);
    }

    [Fact]
    public async Task A_lab_that_changed_since_the_last_check_says_that_it_starts_again()
    {
        await using var bench = await LabEnvironment.StartAsync(new LabEnvironmentOptions(), Cancel);
        var servers = (await bench.ServersAsync([]))!;
        var first = await CheckAsync("manual-commit", "--bootstrap-server", servers, "--prepare");
        var file = Assert.Single(Directory.GetFiles(_home, "manual-commit-*.json", SearchOption.AllDirectories));
        var saved = JsonNode.Parse(await File.ReadAllTextAsync(file, Cancel))!;
        saved["labHash"] = "an earlier version";
        await File.WriteAllTextAsync(file, saved.ToJsonString(), Cancel);

        var second = await CheckAsync("manual-commit", "--bootstrap-server", servers);

        Assert.DoesNotContain("실습이 바뀌어", first.Output, StringComparison.Ordinal);
        Assert.Contains("실습이 바뀌어 처음부터 다시 시작합니다", second.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_lab_that_needs_a_practice_cluster_says_so_in_one_line()
    {
        // A port that is taken, and at which nobody listens.
        using var silent = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        silent.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        var (code, output) = await CheckAsync("two-readers", "--bootstrap-server", $"{silent.LocalEndPoint}");
        Assert.Equal(2, code);
        Assert.Contains("lab try two-readers", Assert.Single(output.Split('\n', StringSplitOptions.RemoveEmptyEntries)), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_outdated_server_is_refused_with_a_request_to_update()
    {
        await using var server = WebApplication.CreateSlimBuilder(["--urls=http://127.0.0.1:0", "--Logging:LogLevel:Default=None"]).Build();
        server.MapGet("/api/v1/labs/first-event/session", () => new { id = Guid.NewGuid() });
        server.MapGet("/api/v1/lab-sessions/{session}/collecting", () => new { lab = "first-event", labHash = "", seed = 1 });
        await server.StartAsync(Cancel);
        var start = CliProgram.Start(["lab", "check", "first-event", "--server", server.Urls.Single(), "--lang", "en"]);
        start.Environment["KAFKAQUIZ_ROOT"] = CliProgram.Repository;
        start.Environment["KAFKAQUIZ_TOKEN"] = "kqp_unknown";

        var (code, output) = await CliProgram.RunAsync(start);

        Assert.Equal(2, code);
        Assert.Contains("ask its operator to update it", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_server_under_a_path_is_called_under_that_path()
    {
        using var server = new TcpListener(IPAddress.Loopback, 0);
        server.Start();
        var start = CliProgram.Start(["lab", "check", "first-event", "--server", $"http://{server.LocalEndpoint}/cs/quiz"]);
        start.Environment["KAFKAQUIZ_ROOT"] = CliProgram.Repository;
        start.Environment["KAFKAQUIZ_TOKEN"] = "kqp_unknown";
        var running = CliProgram.RunAsync(start);
        var connecting = server.AcceptTcpClientAsync(Cancel).AsTask();
        if (await Task.WhenAny(connecting, running) == running) Assert.Fail($"The server was not called: {(await running).Output}");

        using var client = await connecting;
        using var request = new StreamReader(client.GetStream());
        string? firstLine = await request.ReadLineAsync(Cancel);
        await client.GetStream().WriteAsync("HTTP/1.1 401 Unauthorized\r\nContent-Length: 0\r\n\r\n"u8.ToArray(), Cancel);

        Assert.Equal("GET /cs/quiz/api/v1/labs/first-event/session HTTP/1.1", firstLine);
        Assert.Equal(2, (await running).Code);
    }

    private static Lab Lab(string id) => content.Value.Lab(id)!.For(1);

    private Task<(int Code, string Output)> CheckAsync(string lab, params string[] arguments)
    {
        var start = CliProgram.Start(["lab", "check", lab, .. arguments]);
        start.Environment["KAFKAQUIZ_ROOT"] = CliProgram.Repository;
        // What is remembered between runs lies in the user's own folder.
        start.Environment["HOME"] = start.Environment["XDG_DATA_HOME"] = start.Environment["LOCALAPPDATA"] = _home;
        return CliProgram.RunAsync(start);
    }
}
