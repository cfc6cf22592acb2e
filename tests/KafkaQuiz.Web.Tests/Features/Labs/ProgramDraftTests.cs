using System.Net;
using System.Net.WebSockets;
using System.Text.Json;
using Confluent.Kafka;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Web.Features.Labs.Programs;
using KafkaQuiz.Web.Features.Labs.Remote;
using KafkaQuiz.Web.Tests.Features.Accounts;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using static KafkaQuiz.Web.Tests.Features.Exams.ExamRoom;

namespace KafkaQuiz.Web.Tests.Features.Labs;

/// <summary>The server's side of a program that is written and run in the lab's page.</summary>
[Trait("Category", "Slow")]
public sealed class ProgramDraftTests(TestSite site) : IClassFixture<TestSite>
{
    private const string Lab = "at-least-once";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_draft_begins_as_the_starter_outlasts_a_restart_and_a_save_never_replaces_that_of_another_window()
    {
        var work = await PracticeSession.StartAsync(site, Lab);
        var first = await CallAsync(work.Browser, HttpMethod.Get, DraftAddress(work));
        Assert.Contains("require(\"./lab\")", first.GetProperty("source").GetString(), StringComparison.Ordinal);

        Assert.Equal(HttpStatusCode.OK, await SaveAsync(work, "one", revision: 0));
        Assert.Equal(HttpStatusCode.OK, await SaveAsync(work, "one", revision: 0));
        Assert.Equal(HttpStatusCode.Conflict, await SaveAsync(work, "another window's", revision: 0));
        Assert.Equal(HttpStatusCode.OK, await SaveAsync(work, "\n</textarea>\"둘\"", revision: 1));

        var page = await work.Browser.OpenAsync($"/labs/{Lab}");
        var shown = JsonElement.Parse(page.QuerySelector("#editor")!.GetAttribute("data-program")!).GetProperty("draft");
        Assert.Equal(new DraftJson("\n</textarea>\"둘\"", 2), shown.Deserialize<DraftJson>(JsonSerializerOptions.Web));

        await work.Browser.SubmitAsync($"/labs/{Lab}/start", ("restart", "1"));
        var restarted = PracticeSession.Of(site, Lab, work.Browser);
        var kept = await CallAsync(work.Browser, HttpMethod.Get, DraftAddress(restarted));
        Assert.Equal(new DraftJson("\n</textarea>\"둘\"", 0), kept.Deserialize<DraftJson>(JsonSerializerOptions.Web));
    }

    [Fact]
    public async Task Only_its_learner_reads_or_saves_a_draft_and_only_within_the_limit()
    {
        var work = await PracticeSession.StartAsync(site, Lab);
        var stranger = await PracticeSession.StartAsync(site, "first-event");

        Assert.Equal(HttpStatusCode.UnprocessableEntity, await SaveAsync(work, new string('가', ProgramDraft.MaxLength + 1), revision: 0));
        Assert.Equal(HttpStatusCode.UnprocessableEntity, await SaveAsync(work, "\0", revision: 0));
        Assert.Equal(HttpStatusCode.OK, await SaveAsync(work, new string('가', ProgramDraft.MaxLength), revision: 0));
        Assert.Equal(HttpStatusCode.NotFound, await SaveAsync(work with { Browser = stranger.Browser }, "mine", revision: 1));
        Assert.Equal(HttpStatusCode.NotFound, await SaveAsync(stranger, "no programming lab", revision: 0));
        foreach (string address in new[] { DraftAddress(work), $"{DraftAddress(work)}/runs" })
            Assert.Equal(HttpStatusCode.NotFound, await StatusAsync(stranger.Browser, HttpMethod.Get, address));
    }

    [Fact]
    public async Task A_run_needs_the_sessions_password_and_the_stored_revision()
    {
        var work = await PracticeSession.StartAsync(site, Lab);
        var other = await PracticeSession.StartAsync(site, Lab);
        await SaveAsync(work, "one", revision: 0);

        string otherPassword = await PasswordAsync(other);
        var refusal = await Assert.ThrowsAsync<InvalidOperationException>(() => OpenRunAsync(site, work, revision: 1, otherPassword));
        using var socket = await OpenRunAsync(site, work, revision: 2, await PasswordAsync(work));
        using var lines = new StreamReader(WebSocketStream.Create(socket, WebSocketMessageType.Binary));

        Assert.Contains("403", refusal.Message, StringComparison.Ordinal);
        Assert.StartsWith("print ", await ReadLineAsync(lines), StringComparison.Ordinal);
        Assert.Equal("exit 2", await ReadLineAsync(lines));
        Assert.Empty(await ListRunsAsync(work));
    }

    [Fact]
    public async Task The_sandbox_has_an_opaque_origin_and_may_request_nothing()
    {
        using var response = await site.Browser().CallAsync(HttpMethod.Get, SandboxPage.Address);

        Assert.Matches(
            "^sandbox allow-scripts; default-src 'none'; script-src 'sha256-[^ ]+'; worker-src blob:; form-action 'none'; base-uri 'none'$",
            response.Headers.GetValues("Content-Security-Policy").Single());
    }

    [Fact]
    public async Task A_site_without_the_libraries_offers_the_downloads_and_plain_textareas()
    {
        await using var plain = new TestSite().With(services => services.AddSingleton(new BrowserLibraries(AreBuilt: false)));

        var page = (await PracticeSession.StartAsync(plain, Lab)).Browser.Page;
        var pageWithFiles = (await PracticeSession.StartAsync(plain, "six-partitions")).Browser.Page;

        Assert.Null(page.QuerySelector("#editor"));
        Assert.Equal(4, page.QuerySelectorAll(".workspace-panel:first-child a[href*='starter?language=']").Length);
        Assert.NotNull(page.QuerySelector("#program #run"));
        Assert.NotNull(pageWithFiles.QuerySelector("#file-list:not([data-editor-url]) textarea"));
    }

    [Fact]
    [Trait("Category", "External")]
    public async Task In_an_exam_the_staff_read_each_runs_source_as_text_until_the_account_is_deleted()
    {
        const string Source = "<script>alert('시험')</script>";
        await using var room = await OpenAsync();
        var learner = await room.EnrolAsync();
        var practice = await PracticeSession.StartAsync(room.Site, Lab, learner.Browser);
        await SaveAsync(practice, "practised", revision: 0);
        var practised = await RunAsync(room.Site, practice, revision: 1);
        string exam = await room.AssignAsync(new { what = $"lab:{Lab}", practicalExam = true, minutes = 30 });
        await CallAsync(learner.Browser, HttpMethod.Post, $"{exam}/start");
        var page = await learner.Browser.OpenAsync($"/labs/{Lab}");
        Assert.DoesNotContain("practised", page.QuerySelector("#editor")!.OuterHtml, StringComparison.Ordinal);
        var work = PracticeSession.Of(room.Site, Lab, learner.Browser);

        await SaveAsync(work, Source, revision: 0);
        var inPage = await RunAsync(room.Site, work, revision: 1);
        await SaveAsync(work, "changed afterwards", revision: 1);
        var downloaded = await RunAsync(room.Site, work, revision: null);

        string evaluations = $"{exam}/members/{learner.Member}/evaluations";
        var evidence = await room.Instructor.OpenAsync($"{exam["/api/v1".Length..]}/members/{learner.Member}?grading={inPage}");
        Assert.Equal(Source, evidence.QuerySelector("#run-source code")!.TextContent);
        var json = await CallAsync(room.Instructor, HttpMethod.Get, $"{evaluations}/{inPage}");
        Assert.Equal(Source, json.GetProperty("source").GetString());
        Assert.Null((await CallAsync(room.Instructor, HttpMethod.Get, $"{evaluations}/{downloaded}")).GetProperty("source").GetString());
        var ofPractice = await CallAsync(room.Instructor, HttpMethod.Get, $"{evaluations}/{practised}");
        Assert.Null(ofPractice.GetProperty("source").GetString());
        var listed = Assert.Single(await ListRunsAsync(work));
        Assert.Equal((Source, false), (listed.Source, listed.Passed));

        string export = (await CallAsync(learner.Browser, HttpMethod.Get, "/api/v1/me/export")).GetRawText();
        Assert.All(["practised", "changed afterwards", "alert("], text => Assert.Contains(text, export, StringComparison.Ordinal));
        string? email = (await CallAsync(learner.Browser, HttpMethod.Get, "/api/v1/me")).GetProperty("email").GetString();
        var confirmation = new { email, password = AccountSteps.Password };
        Assert.Equal(HttpStatusCode.NoContent, await StatusAsync(learner.Browser, HttpMethod.Post, "/api/v1/me/delete", confirmation));
        Assert.False(await room.Site.DatabaseAsync(database => database.Set<ProgramSource>().AnyAsync(Cancel)));
        Assert.False(await room.Site.DatabaseAsync(database => database.Set<ProgramDraft>().AnyAsync(Cancel)));
    }

    private static string DraftAddress(PracticeSession work) => $"/api/v1/lab-sessions/{work.Session}/program";

    private static Task<HttpStatusCode> SaveAsync(PracticeSession work, string source, int revision) =>
        StatusAsync(work.Browser, HttpMethod.Put, DraftAddress(work), new { source, revision });

    private static async Task<List<RunSourceJson>> ListRunsAsync(PracticeSession work) =>
        (await CallAsync(work.Browser, HttpMethod.Get, $"{DraftAddress(work)}/runs"))
            .GetProperty("runs").Deserialize<List<RunSourceJson>>(JsonSerializerOptions.Web)!;

    private static async Task<string> PasswordAsync(PracticeSession work) =>
        (await CallAsync(work.Browser, HttpMethod.Get, $"/api/v1/lab-sessions/{work.Session}/practice/connection"))
            .GetProperty("password").GetString()!;

    private static Task<WebSocket> OpenRunAsync(TestSite host, PracticeSession work, int? revision, string password)
    {
        var client = host.Server.CreateWebSocketClient();
        client.SubProtocols.Add("kafkaquiz");
        client.SubProtocols.Add($"password.{password}");
        string query = revision is null ? "" : $"?draft={revision}";
        return client.ConnectAsync(new Uri($"ws://localhost{TunnelEndpoint.PathOf(work.Session)}/run{query}"), Cancel);
    }

    /// <summary>Runs a program that writes one record and exits.</summary>
    /// <returns>The id of its evaluation.</returns>
    private static async Task<Guid> RunAsync(TestSite host, PracticeSession work, int? revision)
    {
        host.Time.Advance(TimeSpan.FromSeconds(1));
        using var socket = await OpenRunAsync(host, work, revision, await PasswordAsync(work));
        using var lines = new StreamReader(WebSocketStream.Create(socket, WebSocketMessageType.Binary));
        Assert.Equal("start", await ReadCommandAsync(lines));
        var config = new ProducerConfig { BootstrapServers = await work.ServersAsync() };
        using (var producer = new ProducerBuilder<Null, string>(config).Build())
            await producer.ProduceAsync("payments", new Message<Null, string> { Value = "1,c1,1" }, Cancel);
        await socket.SendAsync("exited\n"u8.ToArray(), WebSocketMessageType.Binary, endOfMessage: true, Cancel);
        Assert.Equal("exit 1", await ReadCommandAsync(lines));

        return await host.DatabaseAsync(database => database.Set<LabEvaluation>()
            .Where(evaluation => evaluation.SessionId == work.Session && evaluation.Graded)
            .OrderByDescending(evaluation => evaluation.TakenAt).Select(evaluation => evaluation.Id).FirstAsync(Cancel));
    }

    private static async Task<string?> ReadCommandAsync(StreamReader lines)
    {
        while (await ReadLineAsync(lines) is { } line)
        {
            if (!line.StartsWith("print ", StringComparison.Ordinal)) return line;
        }
        return null;
    }

    /// <summary>Skips keep-alives.</summary>
    internal static async Task<string?> ReadLineAsync(StreamReader lines)
    {
        while (await lines.ReadLineAsync(Cancel) is { } line)
        {
            if (line != "wait") return line;
        }
        return null;
    }
}
