using System.Globalization;
using System.Text;
using Confluent.Kafka;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.TestKit;
using KafkaQuiz.Web.Tests.Features.Labs.Remote;

namespace KafkaQuiz.Web.Tests.Features.Labs.Components;

/// <summary>The labs of chapter 17 with a real worker. A learner makes several mistakes, and recovers as the hints say.</summary>
[Trait("Category", "External")]
public sealed class ConnectLabTests(RemoteSite site) : IClassFixture<RemoteSite>
{
    private const string Tolerate = "errors.tolerance=all";
    private const string OneReplica = "errors.deadletterqueue.topic.replication.factor=1";
    private const string Headers = "errors.deadletterqueue.context.headers.enable=true";

    [Fact]
    public async Task The_source_lab_fails_with_swapped_transforms_an_envelope_or_a_new_name_and_passes_once_the_connector_resumes()
    {
        await using var lab = await DownloadedLab.StartAsync(site, "connect-source");
        string name = lab.Vars["connector"];
        string source = lab.Read("source.json");
        string[] transforms =
        [
            "transforms=wrap,tag",
            $"transforms.wrap.type={ConnectWorker.Transforms}HoistField$Value",
            "transforms.wrap.field=line",
            $"transforms.tag.type={ConnectWorker.Transforms}InsertField$Value",
            "transforms.tag.static.field=host",
            $"transforms.tag.static.value={lab.Vars["host"]}",
        ];
        Assert.Equal(0, (await lab.GradeAsync()).Points);

        await using (var worker = await ConnectWorker.StartAsync(lab))
        {
            await worker.PutAsync(name, source, [.. transforms, "transforms=tag,wrap"]);
            await ExpectMistakeAsync(lab, "register", "it was given a string", points: 1.5m);

            await worker.PutAsync(name, source, [.. transforms, "value.converter.schemas.enable=true"]);
            await ExpectMistakeAsync(lab, "transform", "the value is wrapped", points: 1.8m);

            await worker.PutAsync(name, source, transforms);
            await worker.ResetOffsetsAsync(name);
            await worker.WaitForTasksAsync(name, "RUNNING");
            Assert.Equal(6, (await lab.WaitUntilDoneAsync("register", "transform")).Points);
        }

        await lab.WaitUntilDoneAsync("stop");
        await using (var worker = await ConnectWorker.StartAsync(lab))
        {
            await worker.WaitForTasksAsync(name, "RUNNING");
            await worker.PutAsync("another-name", source, transforms);
            await ExpectMistakeAsync(lab, "resume", "from the start again", points: 0.9m);
            await worker.CallAsync(HttpMethod.Delete, "another-name");
        }

        await ExpectMistakeAsync(lab, "resume", "need not register", points: 0);
        await File.AppendAllTextAsync(Path.Combine(lab.Folder, "access.log"), lab.Read("night.log"), TestContext.Current.CancellationToken);
        await using (await ConnectWorker.StartAsync(lab))
        {
            await lab.WaitUntilPassedAsync();
        }

        Assert.True((await lab.GradeAsync()).IsComplete);
    }

    [Fact]
    public async Task The_sink_lab_fails_with_strings_dropped_records_three_replicas_or_no_headers_and_passes_with_dead_letters()
    {
        await using var lab = await DownloadedLab.StartAsync(site, "connect-dead-letters");
        await using var worker = await ConnectWorker.StartAsync(lab);
        string name = lab.Vars["connector"];
        string sink = lab.Read("sink.json");
        Assert.Equal(0, (await lab.GradeAsync()).Points);

        await worker.PutAsync(name, sink);
        Assert.Equal(2, (await lab.WaitUntilDoneAsync("fail")).Points);

        await worker.PutAsync(name, sink, Tolerate, NameQueue(lab));
        await ExpectMistakeAsync(lab, "repair", "default replication factor", points: 1.5m);

        await worker.PutAsync(name, sink, Tolerate);
        await ExpectMistakeAsync(lab, "repair", "skipped without being kept", points: 0.9m);

        await worker.PutAsync(name, sink, "value.converter=org.apache.kafka.connect.storage.StringConverter");
        await ExpectMistakeAsync(lab, "repair", "accepts anything", points: 0);

        await worker.PutAsync(name, sink, Tolerate, NameQueue(lab), OneReplica);
        await worker.ResetOffsetsAsync(name);
        await ExpectMistakeAsync(lab, "keep", "without headers", points: 1.5m);

        await worker.PutAsync(name, sink, Tolerate, NameQueue(lab), OneReplica, Headers);
        await worker.ResetOffsetsAsync(name);
        await lab.WaitUntilDoneAsync("repair", "keep");
        await Patience.UntilAsync(() => CountLedgerLines(lab) >= 2 * CountPayments(lab), "the payments are in the ledger twice");

        File.Delete(Path.Combine(lab.Folder, "ledger.txt"));
        await worker.ResetOffsetsAsync(name);
        await AnswerFromHeaderAndPassAsync(lab);
    }

    [Fact]
    public async Task The_sink_lab_passes_from_a_bridged_container()
    {
        Assert.SkipUnless(ContainerCluster.HasEngine, ContainerCluster.NoEngine);
        await using var lab = await DownloadedLab.StartAsync(site, "connect-dead-letters");
        await using var worker = await ConnectWorker.StartAsync(lab, "--docker");

        await worker.PutAsync(lab.Vars["connector"], lab.Read("sink.json"));
        await lab.WaitUntilDoneAsync("fail");
        await worker.PutAsync(lab.Vars["connector"], lab.Read("sink.json"), Tolerate, NameQueue(lab), OneReplica, Headers);

        await AnswerFromHeaderAndPassAsync(lab);
        Assert.Matches(@"bootstrap.servers=host\.\w+\.internal:", lab.Read("target/worker.properties"));
        Assert.Contains("id=C-", lab.Read("ledger.txt"), StringComparison.Ordinal);
    }

    private static string NameQueue(DownloadedLab lab) => $"errors.deadletterqueue.topic.name={lab.Vars["dead"]}";

    private static int CountPayments(DownloadedLab lab) => int.Parse(lab.Vars["valid"], CultureInfo.InvariantCulture);

    private static int CountLedgerLines(DownloadedLab lab) =>
        File.Exists(Path.Combine(lab.Folder, "ledger.txt")) ? lab.Read("ledger.txt").Count(character => character == '\n') : 0;

    private static async Task ExpectMistakeAsync(DownloadedLab lab, string id, string hint, decimal points)
    {
        var verdict = await lab.WaitForAsync(seen => seen.Tasks.Any(HasHint), hint);

        Assert.False(verdict.IsComplete);
        Assert.Equal(points, verdict.Tasks.Single(HasHint).Points);

        bool HasHint(TaskVerdict task) => task.Id == id && task.Hint?.En.Contains(hint, StringComparison.Ordinal) == true;
    }

    private static async Task AnswerFromHeaderAndPassAsync(DownloadedLab lab)
    {
        await lab.WaitUntilDoneAsync("repair", "keep");
        var config = new ConsumerConfig { BootstrapServers = await lab.Work.ServersAsync(), GroupId = "reader", EnableAutoCommit = false };
        using var consumer = new ConsumerBuilder<Ignore, string>(config).Build();
        consumer.Assign(new TopicPartitionOffset(lab.Vars["dead"], 0, Offset.Beginning));
        Message<Ignore, string> letter;
        do letter = consumer.Consume(Patience.Limit).Message;
        while (letter.Headers.Count == 0 || !letter.Value.StartsWith("CSV", StringComparison.Ordinal));

        string offset = Encoding.UTF8.GetString(letter.Headers.GetLastBytes("__connect.errors.offset"));
        await Patience.UntilAsync(() => CountLedgerLines(lab) >= CountPayments(lab), "all payments are in the ledger");
        string lines = CountLedgerLines(lab).ToString(CultureInfo.InvariantCulture);
        await lab.Work.Browser.SubmitAsync($"{lab.Work.Path}/answers", ("answer-offset", offset), ("answer-lines", lines));
        await lab.WaitUntilPassedAsync();
    }
}
