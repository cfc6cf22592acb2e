using System.Net;
using Confluent.Kafka;
using KafkaQuiz.Web.Tests.Features.Labs.Remote;

namespace KafkaQuiz.Web.Tests.Features.Labs.Components;

/// <summary>What the notes and questions of chapter 17 say, beyond what <see cref="ConnectLabTests"/> shows, on a real worker.</summary>
[Trait("Category", "External")]
public sealed class ConnectClaimTests(RemoteSite site) : IClassFixture<RemoteSite>
{
    private const string Source = """{"connector.class":"FileStreamSource","file":"in.txt","topic":"lines"}""";
    private const string Sink = """{"connector.class":"FileStreamSink","file":"out.txt","topics":"rooms"}""";
    private const string Json = "org.apache.kafka.connect.json.JsonConverter";
    private const string NoEnvelope = "value.converter.schemas.enable=false";

    private static readonly string[] PlainJson = [$"value.converter={Json}", NoEnvelope];

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_source_resumes_by_its_name_and_path_and_only_a_stopped_one_can_be_reset()
    {
        await using var lab = await DownloadedLab.StartAsync(site, "connect-source");
        await using var worker = await ConnectWorker.StartAsync(lab);
        string file = Path.Combine(lab.Folder, "in.txt");
        await File.WriteAllTextAsync(file, "hello\nworld", Cancel);

        // One task whatever the limit, an option without its converter is ignored, and an unfinished line is not read.
        await worker.PutAsync("web", Source, "tasks.max=4", NoEnvelope);
        await worker.WaitForOffsetAsync("web", 6);
        await worker.WaitForTasksAsync("web", "RUNNING");
        Assert.Equal("""{"schema":{"type":"string","optional":false},"payload":"hello"}""", await ReadFirstAsync(lab, "lines"));

        var partial = new Dictionary<string, string> { ["tasks.max"] = "2" };
        Assert.Equal(HttpStatusCode.BadRequest, (await worker.SendAsync(HttpMethod.Put, "web/config", partial)).Status);
        await worker.CallAsync(HttpMethod.Patch, "web/config", partial);

        await worker.CallAsync(HttpMethod.Delete, "web");
        Assert.Equal(HttpStatusCode.NotFound, (await worker.SendAsync(HttpMethod.Delete, "web/offsets")).Status);
        string[] route =
        [
            "topic=shop-db-coupons", "transforms=route", $"transforms.route.type={ConnectWorker.Transforms}RegexRouter",
            "transforms.route.regex=shop-db-(.*)", "transforms.route.replacement=$1-raw",
        ];
        await worker.PutAsync("web", Source, [.. PlainJson, .. route]);
        await File.AppendAllTextAsync(file, "\n", Cancel);
        await worker.WaitForOffsetAsync("web", 12);
        Assert.Equal("\"world\"", await ReadFirstAsync(lab, "coupons-raw"));

        await worker.PutAsync("web", Source, [.. PlainJson, $"file={file}", $"topic={lab.Vars["topic"]}"]);
        Assert.Equal("\"hello\"", await ReadFirstAsync(lab, lab.Vars["topic"]));

        await worker.CallAsync(HttpMethod.Put, "web/pause");
        await worker.WaitForTasksAsync("web", "PAUSED");
        Assert.Equal(HttpStatusCode.BadRequest, (await worker.SendAsync(HttpMethod.Delete, "web/offsets")).Status);
        await worker.CallAsync(HttpMethod.Put, "web/stop");
        await worker.WaitForTasksAsync("web");
        await worker.CallAsync(HttpMethod.Delete, "web/offsets");
    }

    [Fact]
    public async Task A_sink_fails_with_the_quoted_causes_and_tolerates_only_errors_of_records()
    {
        await using var lab = await DownloadedLab.StartAsync(site, "connect-source");
        await using var worker = await ConnectWorker.StartAsync(lab);
        const string Value = """{"room":"lobby","lux":310}""";
        var config = new ProducerConfig { BootstrapServers = await lab.Work.ServersAsync() };
        using var producer = new ProducerBuilder<string, string>(config).Build();
        await producer.ProduceAsync("rooms", new() { Key = "lobby", Value = Value }, Cancel);

        await ExpectFailureAsync(worker, "key", "token 'lobby'", [.. PlainJson, $"key.converter={Json}"]);
        await ExpectFailureAsync(worker, "envelope", "requires \"schema\" and \"payload\" fields", NameQueue("untolerated"));
        Assert.Equal(Value, await ReadFirstAsync(lab, "untolerated"));

        await ExpectFailureAsync(worker, "folder", "NoSuchFileException", [.. PlainJson, "file=new/out.txt", "errors.tolerance=all"]);
        Directory.CreateDirectory(Path.Combine(lab.Folder, "new"));
        await worker.CallAsync(HttpMethod.Post, "folder/restart");
        await worker.CallAsync(HttpMethod.Post, "folder/restart?onlyFailed=true");
        await worker.CallAsync(HttpMethod.Put, "folder/resume");

        // A string has no fields to mask. There are also more tasks than partitions.
        string[] mask =
        [
            "value.converter=org.apache.kafka.connect.storage.StringConverter", "errors.tolerance=all", "tasks.max=2",
            "transforms=mask", $"transforms.mask.type={ConnectWorker.Transforms}MaskField$Value", "transforms.mask.fields=room",
        ];
        await worker.PutAsync("mask", Sink, [.. mask, .. NameQueue("tolerated")]);
        await worker.WaitForOffsetAsync("mask", 1);
        await worker.WaitForTasksAsync("mask", "RUNNING", "RUNNING");
        Assert.Equal(Value, await ReadFirstAsync(lab, "tolerated"));
        Assert.Empty(lab.Read("out.txt"));

        await worker.WaitForTasksAsync("folder", "FAILED");
        await worker.CallAsync(HttpMethod.Post, "folder/restart?includeTasks=true");
        await worker.WaitForOffsetAsync("folder", 1);
    }

    private static string[] NameQueue(string topic) =>
        [$"errors.deadletterqueue.topic.name={topic}", "errors.deadletterqueue.topic.replication.factor=1"];

    private static async Task ExpectFailureAsync(ConnectWorker worker, string name, string cause, string[] settings)
    {
        await worker.PutAsync(name, Sink, settings);
        var status = await worker.WaitForTasksAsync(name, "FAILED");
        Assert.Equal("RUNNING", (string?)status["connector"]!["state"]);
        Assert.Contains(cause, (string?)status["tasks"]![0]!["trace"], StringComparison.Ordinal);
    }

    private static async Task<string> ReadFirstAsync(DownloadedLab lab, string topic)
    {
        var config = new ConsumerConfig { BootstrapServers = await lab.Work.ServersAsync(), GroupId = "reader", EnableAutoCommit = false };
        using var consumer = new ConsumerBuilder<Ignore, string>(config).Build();
        consumer.Assign(new TopicPartitionOffset(topic, 0, Offset.Beginning));
        return consumer.Consume(Patience.Limit).Message.Value;
    }
}
