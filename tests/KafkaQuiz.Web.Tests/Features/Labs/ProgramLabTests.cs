using System.IO.Compression;
using System.Net;
using System.Text.Json;
using Confluent.Kafka;
using KafkaQuiz.Data;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace KafkaQuiz.Web.Tests.Features.Labs;

/// <summary>A programming lab through its page and the API.</summary>
[Trait("Category", "External")]
public sealed class ProgramLabTests
{
    private const string Lab = "at-least-once";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_flawed_run_shows_its_timeline_and_the_corrected_program_completes_the_lab()
    {
        await using var site = new TestSite();
        var work = await PracticeSession.StartAsync(site, Lab);
        Assert.NotNull(work.Browser.Page.QuerySelector("#run [data-run=waiting]"));

        var run = await RunProgramAsync(work, commitsFirst: true);
        await work.Browser.SubmitAsync($"{work.Path}/evaluate");

        Assert.Contains(run.GetProperty("timeline").EnumerateArray(), entry => entry.GetProperty("kind").GetString() == "write-held");
        var task = work.Browser.Page.QuerySelector("[data-task=safe-commits][data-state=open]")!;
        Assert.Contains("비정상 종료되었다면 주문", task.TextContent, StringComparison.Ordinal);
        Assert.Contains("커밋", task.QuerySelector(".run-timeline .violation")!.TextContent, StringComparison.Ordinal);
        using var graded = await work.Browser.CallAsync(HttpMethod.Post, $"/api/v1/lab-sessions/{work.Session}/evaluations");
        var verdict = await graded.Content.ReadFromJsonAsync<JsonElement>(Cancel);
        var timeline = verdict.GetProperty("tasks")[0].GetProperty("counterExample").GetProperty("timeline").EnumerateArray();
        Assert.Single(timeline, entry => entry.GetProperty("violation").GetBoolean());

        await work.Browser.SubmitAsync($"{work.Path}/run");
        Assert.NotNull(work.Browser.Page.QuerySelector("#run [data-run=waiting]"));
        await RunProgramAsync(work, commitsFirst: false);
        await work.Browser.SubmitAsync($"{work.Path}/evaluate");

        Assert.Contains("실습을 완료했습니다", work.Browser.Text, StringComparison.Ordinal);
        await AssertStoredEvidenceGivesTheStoredVerdictsAsync(site);
    }

    [Fact]
    public async Task Only_the_learner_downloads_a_starter_and_it_points_at_their_cluster()
    {
        await using var site = new TestSite();
        var work = await PracticeSession.StartAsync(site, Lab);
        var stranger = await PracticeSession.StartAsync(site, "first-event");
        string link = work.Browser.Page.QuerySelector("#program a[href$=python]")!.GetAttribute("href")!;
        string api = $"/api/v1/lab-sessions/{work.Session}";

        foreach (string address in new[] { link, $"{api}/starter?language=python" })
        {
            using var download = await work.Browser.CallAsync(HttpMethod.Get, address);
            await using var zip = new ZipArchive(await download.Content.ReadAsStreamAsync(Cancel));
            Assert.Equal(
                [
                    ".gitignore", "README.ko.md", "README.md", "app.py", "client.properties", "lab.properties", "lab.py", "network.py",
                    "run.py", "tunnel.py", "tunnel.properties",
                ],
                zip.Entries.Select(entry => entry.Name));
            using var settings = new StreamReader(await zip.Entries.Single(entry => entry.Name == "client.properties").OpenAsync(Cancel));
            Assert.Contains(await work.ServersAsync(), await settings.ReadToEndAsync(Cancel), StringComparison.Ordinal);
        }

        (PracticeSession Who, HttpMethod Method, string Address)[] refused =
        [
            (stranger, HttpMethod.Get, link), (stranger, HttpMethod.Get, $"{api}/run"), (stranger, HttpMethod.Put, $"{api}/run"),
            (stranger, HttpMethod.Put, $"/api/v1/lab-sessions/{stranger.Session}/run"),
            (stranger, HttpMethod.Get, $"{work.Path}/starter/credential"),
        ];
        foreach (var (who, method, address) in refused)
        {
            using var response = await who.Browser.CallAsync(method, address);
            Assert.Equal(HttpStatusCode.NotFound, response.StatusCode);
        }

        using var unknownLanguage = await work.Browser.CallAsync(HttpMethod.Get, $"{api}/starter?language=..");
        Assert.Equal(HttpStatusCode.BadRequest, unknownLanguage.StatusCode);
    }

    private static async Task AssertStoredEvidenceGivesTheStoredVerdictsAsync(TestSite site)
    {
        await using var scope = site.Services.CreateAsyncScope();
        var database = scope.ServiceProvider.GetRequiredService<KafkaQuizDbContext>();
        var evaluations = await database.Set<LabEvaluation>().Where(evaluation => evaluation.Graded).ToListAsync(Cancel);
        Assert.InRange(evaluations.Count, 2, int.MaxValue);
        Assert.All(evaluations, stored =>
        {
            var (baseline, evidence) = (EvidenceJson.Read(stored.Baseline!), EvidenceJson.Read(stored.Evidence));
            var again = LabGrader.Grade(
                TestSite.RealCourse.Lab(Lab)!.For(0), baseline, VerdictJson.ReadMemory(stored.MemoryBefore), evidence);
            Assert.Equal(stored.Verdict, VerdictJson.Write(again.Verdict));
        });
    }

    private static async Task<JsonElement> RunProgramAsync(PracticeSession work, bool commitsFirst)
    {
        string servers = await work.ServersAsync();
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(Cancel);
        var program = Task.Run(() => CopyOrdersAsync(servers, commitsFirst, stop.Token), Cancel);
        JsonElement run = default;
        await Patience.UntilAsync(
            async () =>
            {
                using var response = await work.Browser.CallAsync(HttpMethod.Get, $"/api/v1/lab-sessions/{work.Session}/run");
                run = await response.Content.ReadFromJsonAsync<JsonElement>(Cancel);
                return program.IsCompleted || run.GetProperty("state").GetString() == "finished";
            },
            "the run is finished",
            TimeSpan.FromMilliseconds(500));
        await stop.CancelAsync();
        await program;
        return run;
    }

    private static async Task CopyOrdersAsync(string servers, bool commitsFirst, CancellationToken stop)
    {
        var config = new ConsumerConfig
        {
            BootstrapServers = servers,
            GroupId = "billing",
            AutoOffsetReset = AutoOffsetReset.Earliest,
            EnableAutoCommit = false,
        };
        using var consumer = new ConsumerBuilder<Ignore, string>(config).Build();
        using var producer = new ProducerBuilder<Null, string>(new ProducerConfig { BootstrapServers = servers }).Build();
        consumer.Subscribe("orders");
        while (!stop.IsCancellationRequested)
        {
            if (consumer.Consume(100) is not { } order) continue;
            if (commitsFirst) consumer.Commit(order);
            await producer.ProduceAsync("payments", new Message<Null, string> { Value = order.Message.Value }, Cancel);
            consumer.Commit(order);
        }
        consumer.Close();
    }
}
