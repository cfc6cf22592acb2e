using System.Text;
using AngleSharp.Dom;
using AngleSharp.Html.Parser;
using KafkaQuiz.Practice;
using KafkaQuiz.Web.Features.Labs.Pictures;
using KafkaQuiz.Web.Features.Labs.Practice;
using KafkaQuiz.Web.Features.Labs.Watching;
using KafkaQuiz.Web.Tests.Hosting;
using static KafkaQuiz.Web.Tests.Features.Labs.Pictures.Snapshots;

namespace KafkaQuiz.Web.Tests.Features.Labs.Pictures;

/// <summary>Each replica's own log, consumers, offsets and the colours of keys.</summary>
public sealed class DiagramTests(TestSite site) : IClassFixture<TestSite>
{
    private const string Topic = "--bootstrap-server localhost:9092,localhost:9094 --topic orders";

    [Fact]
    public async Task Each_broker_shows_the_records_that_it_holds_also_when_stopped_and_without_a_leader()
    {
        var work = await PracticeSession.StartAsync(site, "six-partitions");
        await work.RunAsync($"kafka-topics.sh {Topic} --create --replica-assignment 2:3");
        await SendAsync("a:1 b:2");
        await StopAsync("3");
        await SendAsync("c:3");

        var page = work.Browser.Page;
        Assert.Equal(["0 a", "1 b", "2 c"], ReadLog(page, broker: 2));
        Assert.Equal(["0 a", "1 b", "2 missing"], ReadLog(page, broker: 3));
        Assert.Empty(ReadLog(page, broker: 1));
        Assert.Contains("브로커 3은 1건을 받지 못했고", page.QuerySelector(".picture-news")!.TextContent, StringComparison.Ordinal);
        Assert.Contains("브로커 3: 1건", page.QuerySelector(".picture-table")!.TextContent, StringComparison.Ordinal);

        await StopAsync("2");
        Assert.Null(work.Browser.Page.QuerySelector(".diagram-replica.leader"));
        Assert.Equal(["0 a", "1 b", "2 c"], ReadLog(work.Browser.Page, broker: 2));
        Assert.Equal(["0 a", "1 b", "2 missing"], ReadLog(work.Browser.Page, broker: 3));

        Task SendAsync(string records) => work.RunAsync(
            $"printf '%s\\n' {records} | kafka-console-producer.sh {Topic} --property parse.key=true --property key.separator=:");

        Task StopAsync(string broker) => work.Browser.SubmitAsync($"{work.Path}/brokers", ("node", broker), ("action", "stop"));
    }

    [Fact]
    public async Task The_high_watermark_is_drawn_only_while_it_holds_records_back()
    {
        Assert.Null((await RenderAsync(Cluster(Partition()))).QuerySelector(".diagram-watermark"));

        var page = await RenderAsync(Cluster(Partition(isr: [1]) with { HighWatermark = 5, ReplicaEnds = [7, 5, 5] }));
        Assert.Equal("5", page.QuerySelector(".leader .diagram-watermark + .pending")!.GetAttribute("data-key"));
        Assert.Contains("하이 워터마크 뒤의 2건", page.QuerySelector(".picture-news")!.TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_idle_consumer_is_drawn_in_both_layouts()
    {
        var page = await RenderAsync(Cluster(Partition()).WithGroup("Stable", Member("spare"), Member("busy", 0)));
        Assert.Equal(["busy", "spare"], page.QuerySelectorAll(".diagram-consumer bdi").Select(name => name.TextContent));
        Assert.Equal("spare", page.QuerySelector(".diagram-consumer.idle bdi")!.TextContent);
        Assert.Equal("spare", page.QuerySelector(".picture-idle .picture-client")!.TextContent);
    }

    [Fact]
    public void More_than_six_partitions_have_no_diagram()
    {
        Assert.Equal(6, DiagramRow.From(Cluster([.. Enumerable.Repeat(Partition(), 6)])).Count);
        Assert.Empty(DiagramRow.From(Cluster([.. Enumerable.Repeat(Partition(), 7)])));
    }

    [Theory]
    [InlineData(0, 2, "0–1")]
    [InlineData(0, 1, "0")]
    [InlineData(4, 9, "4–8")]
    [InlineData(0, 0, "비어 있음")]
    [InlineData(5, 5, "비어 있음, 다음 5")]
    public async Task A_row_names_the_offsets_of_its_first_and_last_record(long start, long end, string text) =>
        Assert.Equal(text, (await RenderAsync(Cluster(Partition(start: start, end: end)))).QuerySelector(".picture-offsets")!.TextContent);

    [Fact]
    public void Different_keys_never_share_a_colour_and_a_key_that_stays_keeps_its_own()
    {
        // All have the same hash.
        var records = Enumerable.Range(0, 100)
            .Select(number => new RecordPreview(number, StoredRecordKind.Data) { Key = Encoding.UTF8.GetBytes($"key-{number}") })
            .ToArray();
        var colours = KeyColours.None;
        for (int first = 0; first + KeyColours.Count <= records.Length; first += 5)
        {
            var drawn = records[first..(first + KeyColours.Count)];
            var next = colours.For(drawn);
            Assert.Equal(KeyColours.Count, drawn.Select(next.ClassesOf).Except(["plain"]).Count());
            if (first > 0) Assert.Equal(drawn[..^5].Select(colours.ClassesOf), drawn[..^5].Select(next.ClassesOf));
            colours = next;
        }

        var coloured = records.Select(colours.For(records).ClassesOf).Where(classes => classes != "plain").ToList();
        Assert.Equal(KeyColours.Count, coloured.Count);
        Assert.Distinct(coloured);
    }

    private static IEnumerable<string> ReadLog(IDocument page, int broker) =>
        page.QuerySelectorAll($"[data-broker='{broker}'] .diagram-log > [data-key]")
            .Select(slot => $"{slot.GetAttribute("data-key")} {(slot.ClassList.Contains("missing") ? "missing" : slot.TextContent)}");

    private async Task<IDocument> RenderAsync(ClusterSnapshot cluster)
    {
        string html = await Fragment.RenderAsync(
            site.Services, PicturePanel.Of(new PracticePicture(cluster, null, [], null), "/lab", live: true));
        return await new HtmlParser().ParseDocumentAsync(html, TestContext.Current.CancellationToken);
    }
}
