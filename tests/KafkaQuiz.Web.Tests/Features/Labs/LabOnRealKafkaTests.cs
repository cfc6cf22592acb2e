using Confluent.Kafka;
using Confluent.Kafka.Admin;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.TestKit;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Web.Tests.Features.Labs;

/// <summary>A learner does labs on a real cluster, with forms only and with live ticks.</summary>
[Trait("Category", "External")]
public sealed class LabOnRealKafkaTests(TestSite site, RealKafka kafka) : IClassFixture<TestSite>, IClassFixture<RealKafka>
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Connect_prepare_work_and_grade_complete_a_lab_without_a_script()
    {
        var servers = await kafka.OneBrokerAsync();
        var browser = site.Browser();
        await browser.OpenAsync("/labs/manual-commit");
        await browser.SubmitAsync("/labs/manual-commit/start");
        var path = Path(browser);
        await browser.SubmitAsync($"{path}/cluster", ("servers", servers));
        Assert.Contains("연결됨", browser.Text, StringComparison.Ordinal);
        await browser.SubmitAsync($"{path}/prepare");
        Assert.Contains("준비됨", browser.Text, StringComparison.Ordinal);
        Assert.Empty(browser.Page.QuerySelectorAll("#setup form, button[form=prepare-again]"));

        var codes = browser.Page.QuerySelectorAll(".lab-task .prose code").Select(code => code.TextContent).ToList();
        var (group, topic) = (codes[0], codes[1]);
        var payments = Payments.Read(servers, topic);
        var config = new ConsumerConfig
        {
            BootstrapServers = servers,
            GroupId = group,
            AutoOffsetReset = AutoOffsetReset.Earliest,
            EnableAutoCommit = false,
        };
        using (var consumer = new ConsumerBuilder<Ignore, Ignore>(config).Build())
        {
            consumer.Subscribe(topic);
            for (long offset = 0; offset < payments.Poison; offset++)
                consumer.Consume(Cancel);
            consumer.Commit([new TopicPartitionOffset(topic, 0, payments.Poison)]);
            consumer.Close();
        }
        await browser.SubmitAsync($"{path}/answers", ("answer-settled", $"{payments.Sum}"));

        // The task must hold for three seconds of the server's clock, which a test moves, and not so fast that looks would not follow each other.
        await site.WhileTimePassesAsync(browser.SubmitAsync($"{path}/evaluate"), TimeSpan.FromMilliseconds(100));
        Assert.Contains("실습을 완료했습니다", browser.Text, StringComparison.Ordinal);
        Assert.Contains("OffsetFetch", browser.Text, StringComparison.Ordinal);

        var completion = await site.DatabaseAsync(database => database.Set<LabCompletion>().SingleAsync(c => c.LabId == "manual-commit", Cancel));
        var evaluation = await site.DatabaseAsync(database => database.Set<LabEvaluation>().SingleAsync(e => e.Id == completion.EvaluationId, Cancel));
        Assert.True(evaluation.Complete);
        Assert.Contains(topic, evaluation.Evidence, StringComparison.Ordinal);

        // The row alone gives the same verdict: neither the cluster nor today's lab is needed.
        var session = await site.DatabaseAsync(database => database.Set<LabSession>().SingleAsync(s => s.Id == evaluation.SessionId, Cancel));
        var version = await site.DatabaseAsync(database => database.Set<LabVersion>().SingleAsync(v => v.Hash == evaluation.LabHash, Cancel));
        var lab = LabArchive.Read(version.Canonical, new LocalizedText(version.PageKo, version.PageEn)).For(unchecked((ulong)session.Seed));
        var again = Regrade.Of(
            lab, EvidenceJson.Read(evaluation.Baseline!), VerdictJson.ReadMemory(evaluation.MemoryBefore), EvidenceJson.Read(evaluation.Evidence), VerdictJson.ReadVerdict(evaluation.Verdict));
        Assert.Empty(again.Changes);
        Assert.Equal(evaluation.Verdict, VerdictJson.Write(again.Verdict));
    }

    [Fact]
    public async Task A_change_in_the_cluster_ticks_the_open_page()
    {
        var servers = await kafka.OneBrokerAsync();
        var browser = site.Browser();
        await browser.OpenAsync("/labs/cli-roundtrip");
        await browser.SubmitAsync("/labs/cli-roundtrip/start");
        await browser.SubmitAsync($"{Path(browser)}/cluster", ("servers", servers));
        var topic = browser.Page.QuerySelectorAll(".lab-task .prose code").Select(code => code.TextContent).First(text => text.StartsWith("hello-", StringComparison.Ordinal));

        using var live = await browser.Http.GetAsync(new Uri(browser.Page.QuerySelector("#live")!.GetAttribute("data-live")!, UriKind.Relative), HttpCompletionOption.ResponseHeadersRead, Cancel);
        Assert.Equal("text/event-stream", live.Content.Headers.ContentType!.MediaType);
        using var reader = new StreamReader(await live.Content.ReadAsStreamAsync(Cancel));
        await UntilAsync(reader, "data-task=\"create\" data-state=\"open\"");

        using var admin = new AdminClientBuilder(new AdminClientConfig { BootstrapServers = servers }).Build();
        await admin.CreateTopicsAsync([new TopicSpecification { Name = topic, NumPartitions = 2, ReplicationFactor = 1 }]);
        await UntilAsync(reader, "data-task=\"create\" data-state=\"done\"");
    }

    /// <summary>Reads lines until one holds the text, moving the server's clock while nothing comes.</summary>
    private async Task UntilAsync(StreamReader reader, string text)
    {
        while (true)
        {
            var line = reader.ReadLineAsync(Cancel).AsTask();
            await site.WhileTimePassesAsync(line, TimeSpan.FromMilliseconds(100));
            if ((await line ?? throw new EndOfStreamException()).Contains(text, StringComparison.Ordinal)) return;
        }
    }

    private static string Path(TestBrowser browser) =>
        browser.Page.Forms.Select(form => form.GetAttribute("action")!).First(action => action.EndsWith("/evaluate", StringComparison.Ordinal))[..^"/evaluate".Length];
}
