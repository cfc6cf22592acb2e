using System.Net;
using System.Text;
using AngleSharp.Dom;
using Confluent.Kafka;
using KafkaQuiz.Web.Features.Labs.Pictures;
using KafkaQuiz.Web.Features.Labs.Practice;
using KafkaQuiz.Web.Features.Labs.Watching;
using KafkaQuiz.Web.Tests.Hosting;
using KafkaQuiz.Workbench;
using Microsoft.Extensions.DependencyInjection;

namespace KafkaQuiz.Web.Tests.Features.Labs.Pictures;

/// <summary>Records of a real client in the picture and on their own page, without a script.</summary>
[Trait("Category", "Slow")]
public sealed class PictureRecordTests(TestSite site) : IClassFixture<TestSite>
{
    private const string Tool = "--bootstrap-server localhost:9092";

    private static readonly TopicPartition First = new("orders", 0);

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("a", "a")]
    [InlineData("", "\"\"")]
    [InlineData("yoon", "yoon")]
    [InlineData("alice", "ali")]
    [InlineData("user-7", "u7")]
    [InlineData("customer-1328", "c28")]
    [InlineData("20260105", "105")]
    [InlineData("김", "김")]
    [InlineData("김민수", "김민")]
    [InlineData("😀😀😀", "😀😀")]
    public void A_key_is_abbreviated_to_what_tends_to_differ(string key, string label) => Assert.Equal(label, RecordCell.Abbreviate(key));

    [Theory]
    [InlineData("hello-k3f9", "hello-k3f9")]
    [InlineData("order-10", "order-10")]
    [InlineData("customer-order-1042", "custom…-1042")]
    [InlineData("-42", "-42")]
    [InlineData("{\"id\":7}", "{\"id\":7}")]
    [InlineData("안녕하세요", "안녕하세요")]
    [InlineData("안녕하세요 여러분", "안녕하…러분")]
    [InlineData("", "\"\"")]
    [InlineData("   ", "…")]
    public void A_value_is_shown_whole_or_with_both_ends(string value, string label) => Assert.Equal(label, RecordCell.Shorten(value));

    [Fact]
    public void Text_that_is_cut_inside_a_character_stays_text() =>
        Assert.Equal(new BytesText("가", IsBinary: false, IsCut: true), BytesText.From("가나"u8[..4], 6));

    [Fact]
    public async Task A_row_shows_the_producer_the_keys_and_where_a_group_stands()
    {
        var work = await StartAsync(partitions: 1);
        using var producer = await ProducerAsync(work, new() { ClientId = "checkout" });
        foreach (string key in new[] { "a", "b", "a" }) await producer.ProduceAsync(First, new() { Key = Utf8(key), Value = [1] }, Cancel);
        await work.RunAsync($"kafka-consumer-groups.sh {Tool} --group billing --topic orders --reset-offsets --to-offset 1 --execute");

        var page = work.Browser.Page;
        var records = page.QuerySelectorAll("a.picture-record");
        Assert.Equal(["a", "b", "a"], records.Select(record => record.TextContent));
        Assert.Equal(records[0].ClassName, records[2].ClassName);
        Assert.NotEqual(records[0].ClassName, records[1].ClassName);
        Assert.Equal("checkout", page.QuerySelector(".picture-producers .picture-client")!.TextContent);
        Assert.Single(page.QuerySelectorAll(".picture-lane i"));
        Assert.Equal("남은 레코드 2", page.QuerySelector(".picture-lag")!.TextContent);
        Assert.Contains("orders-0: 1 (남은 레코드 2)", page.QuerySelector(".picture-table")!.TextContent, StringComparison.Ordinal);

        await work.RunAsync("echo '{\"version\":1,\"partitions\":[{\"topic\":\"orders\",\"partition\":0,\"offset\":2}]}' > cut.json");
        await work.RunAsync($"kafka-delete-records.sh {Tool} --offset-json-file cut.json");
        Assert.Equal(["2"], work.Browser.Page.QuerySelectorAll("a.picture-record").Select(record => record.GetAttribute("data-key")));
        Assert.Contains("오프셋 2 앞의 레코드가 삭제", work.Browser.Page.QuerySelector(".picture-news")!.TextContent, StringComparison.Ordinal);
        Assert.Contains("레코드가 없습니다", (await OpenAsync(work, 1)).TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Binary_numbers_and_registered_Avro_are_decoded_and_the_picture_cuts_the_key_of_a_source_offset()
    {
        var work = await StartAsync(partitions: 1);
        using var producer = await ProducerAsync(work, new());
        var (key, schema) = (Utf8("""{"keytype":"SCHEMA","subject":"s","version":1}"""), Utf8("""{"id":1,"schema":"\"string\""}"""));
        await producer.ProduceAsync("_schemas", new() { Key = key, Value = schema }, Cancel);
        await producer.ProduceAsync(First, new() { Key = [0, 0, 0, 42], Value = [0, 0, 0, 0, 1, 6, .. "<b>"u8] }, Cancel);
        await producer.ProduceAsync(First, new() { Key = Utf8("""["db",{"url":"kim/hunter2"}]"""), Value = [] }, Cancel);

        string picture = (await work.Browser.OpenAsync(work.Browser.Address)).GetElementById("picture")!.InnerHtml;
        Assert.Contains("키 42", picture, StringComparison.Ordinal);
        Assert.DoesNotContain("hunter2", picture, StringComparison.Ordinal);
        Assert.Equal(["42", "<b>"], (await OpenAsync(work, 0)).QuerySelectorAll("[data-decoded] bdi").Select(text => text.TextContent));
    }

    [Fact]
    public async Task The_logs_are_opened_only_for_a_record_with_a_schema_id()
    {
        var work = await StartAsync(partitions: 1);
        await work.RunAsync($"echo paid | kafka-console-producer.sh {Tool} --topic orders");
        var cluster = (await site.Services.GetRequiredService<PracticeBenches>().FindAwake(work.Session)!.Bench.ClusterAsync())!;
        byte[] withSchemaId = [0, 0, 0, 0, 1, 2];

        Assert.Empty((await ClusterRecords.OpenToDecodeAsync(cluster, null, Utf8("paid"))).Read("orders"));
        Assert.Single((await ClusterRecords.OpenToDecodeAsync(cluster, withSchemaId, Utf8("paid"))).Read("orders"));
    }

    [Fact]
    public async Task Markup_binary_null_and_huge_records_are_shown_as_text()
    {
        const string markup = "<img src=x>\"<b>";
        var work = await StartAsync(partitions: 1);
        using var producer = await ProducerAsync(work, new() { CompressionType = CompressionType.Gzip, ClientId = markup });
        Headers headers = new() { { markup, Utf8(markup) }, { "empty", null } };
        await producer.ProduceAsync(First, new() { Key = Utf8(markup), Value = Utf8(markup), Headers = headers }, Cancel);
        await producer.ProduceAsync(First, new() { Key = [0, 0xff], Value = null }, Cancel);
        await producer.ProduceAsync(First, new() { Key = null, Value = Utf8(new string('x', 900_000)) }, Cancel);

        await work.Browser.OpenAsync(work.Browser.Address);
        Assert.Empty(work.Browser.Page.QuerySelectorAll("#picture img, #picture b"));
        Assert.Equal(
            [$"<im: 오프셋 0, 키 {markup}", "xff: 오프셋 1, 키 00 ff, 툼스톤", $"xxxxxx…: 오프셋 2, 키 없음, 값 {new string('x', 64)}…"],
            work.Browser.Page.QuerySelectorAll("a.picture-record").Select(record => record.GetAttribute("aria-label")));

        var text = await OpenAsync(work, 0);
        Assert.Empty(text.QuerySelectorAll("img, b"));
        Assert.Equal([markup, markup, markup], text.QuerySelectorAll(".record-bytes").Select(bytes => bytes.TextContent));
        Assert.Contains("empty: null", Field(text, "headers"), StringComparison.Ordinal);

        var binary = await OpenAsync(work, 1);
        Assert.StartsWith("00 ff", Field(binary, "key"), StringComparison.Ordinal);
        Assert.Contains("툼스톤", Field(binary, "value"), StringComparison.Ordinal);

        var huge = await OpenAsync(work, 2);
        Assert.Equal(("null", "2", "gzip"), (Field(huge, "key"), Field(huge, "offset"), Field(huge, "compression")));
        Assert.Equal(8192, huge.QuerySelector(".record-bytes")!.TextContent.Length);
        Assert.Contains("900000바이트, 앞부분만 표시", Field(huge, "value"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Transactions_show_their_markers_and_their_outcome()
    {
        var work = await StartAsync(partitions: 1);
        using var producer = await ProducerAsync(work, new() { TransactionalId = "checkout" });
        producer.InitTransactions(Patience.Limit);
        await WriteAsync();
        producer.CommitTransaction(Patience.Limit);
        await WriteAsync();
        producer.AbortTransaction(Patience.Limit);
        await WriteAsync();

        await work.Browser.OpenAsync(work.Browser.Address);
        Assert.Equal(
            ["오프셋 0, 키 k", "오프셋 1, 커밋 마커", "오프셋 2, 키 k, 중단된 트랜잭션", "오프셋 3, 중단 마커", "오프셋 4, 키 k, 진행 중인 트랜잭션"],
            work.Browser.Page.QuerySelectorAll("a.picture-record").Select(record => record.GetAttribute("aria-label")));
        Assert.Equal("커밋됨", Field(await OpenAsync(work, 0), "transaction"));
        Assert.Contains("트랜잭션 중단 마커", (await OpenAsync(work, 3)).TextContent, StringComparison.Ordinal);

        Task WriteAsync()
        {
            producer.BeginTransaction();
            return producer.ProduceAsync(First, new() { Key = Utf8("k"), Value = [1] }, Cancel);
        }
    }

    [Fact]
    public async Task Fifty_partitions_show_their_newest_records_within_a_fixed_budget()
    {
        var work = await StartAsync(partitions: 50);
        using var producer = await ProducerAsync(work, new());
        for (int i = 0; i < 5000; i++) producer.Produce(new TopicPartition("orders", i % 50), new() { Key = Utf8($"k{i}"), Value = [1] });
        producer.Flush(Cancel);

        await work.Browser.OpenAsync(work.Browser.Address);
        var rows = work.Browser.Page.QuerySelectorAll(".picture-partition");
        Assert.Equal(50, rows.Length);
        Assert.All(rows, row => Assert.Equal(
            ["94", "95", "96", "97", "98", "99"],
            row.QuerySelectorAll(".picture-record").Select(record => record.GetAttribute("data-key"))));
        Assert.Equal(50, work.Browser.Page.QuerySelectorAll(".picture-table tbody tr").Length);
        Assert.StartsWith("k50", Field(await OpenAsync(work, 1), "key"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Records_are_shown_to_their_learner_only_and_never_from_an_internal_topic()
    {
        var work = await StartAsync(partitions: 1);
        using var producer = await ProducerAsync(work, new());
        await producer.ProduceAsync(First, new() { Key = Utf8("private"), Value = [1] }, Cancel);
        await work.RunAsync($"kafka-consumer-groups.sh {Tool} --group billing --topic orders --reset-offsets --to-latest --execute");

        var picture = await site.Services.GetRequiredService<PracticeBenches>().FindAwake(work.Session)!.LookAsync();
        string forStaff = await Fragment.RenderAsync(site.Services, PicturePanel.Of(picture, "", isOnlySeen: true));
        Assert.Contains("picture-record", forStaff, StringComparison.Ordinal);
        Assert.DoesNotContain("private", forStaff, StringComparison.Ordinal);

        var stranger = await PracticeSession.StartAsync(site, "first-event");
        await stranger.Browser.OpenAsync(RecordEndpoint.Address(work.Path, "orders", 0, 0));
        Assert.Equal(HttpStatusCode.NotFound, stranger.Browser.Status);
        (string, int, long)[] refused = [("__consumer_offsets", 0, 0), ("orders", 1, 0), ("orders", -1, 0), ("orders", 0, -1)];
        foreach (var (topic, partition, offset) in refused)
        {
            await work.Browser.OpenAsync(RecordEndpoint.Address(work.Path, topic, partition, offset));
            Assert.Equal(HttpStatusCode.NotFound, work.Browser.Status);
        }
    }

    private async Task<PracticeSession> StartAsync(int partitions)
    {
        var work = await PracticeSession.StartAsync(site, "six-partitions");
        await work.RunAsync($"kafka-topics.sh {Tool} --create --topic orders --partitions {partitions}");
        return work;
    }

    private static async Task<IProducer<byte[]?, byte[]?>> ProducerAsync(PracticeSession work, ProducerConfig config)
    {
        config.BootstrapServers = await work.ServersAsync();
        return new ProducerBuilder<byte[]?, byte[]?>(config).Build();
    }

    private static async Task<IElement> OpenAsync(PracticeSession work, long offset) =>
        (await work.Browser.OpenAsync(RecordEndpoint.Address(work.Path, "orders", 0, offset))).QuerySelector("#record")!;

    private static string Field(IElement record, string name) => record.QuerySelector($"[data-field={name}]")!.TextContent.Trim();

    private static byte[] Utf8(string text) => Encoding.UTF8.GetBytes(text);
}
