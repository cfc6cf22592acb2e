using System.Net;
using System.Text.Json;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Web.Features.Labs.Playground;
using KafkaQuiz.Web.Tests.Features.Accounts;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Web.Tests.Features.Labs;

/// <summary>The playground without JavaScript, and through the API.</summary>
[Trait("Category", "Slow")]
public sealed class PlaygroundTests(TestSite site) : IClassFixture<TestSite>
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_guest_goes_from_a_note_to_its_scene_predicts_and_only_then_gets_the_steps_and_the_answer()
    {
        var browser = site.Browser();
        var note = await browser.OpenAsync("/sections/3.4");
        int awake = TwoNodes.Benches(site).Awake.Count;
        await browser.OpenAsync(note.QuerySelector(".scene-card a")!.GetAttribute("href")!);
        Assert.Equal(awake, TwoNodes.Benches(site).Awake.Count);

        await browser.SubmitAsync("/playground");
        var work = Find(browser);
        Assert.Null(browser.Page.QuerySelector(".scene-steps, .scene-explanation"));

        await browser.SubmitAsync($"/playground/sessions/{work.Session}/prediction", ("choice", "0"));
        await browser.SubmitAsync($"/playground/sessions/{work.Session}/actions", ("do", "step"));

        Assert.Contains("kim:order-3 | kafka-console-producer.sh", ReadTranscript(browser), StringComparison.Ordinal);
        Assert.True(browser.Page.QuerySelector(".scene-steps li")!.HasAttribute("data-done"));
        Assert.Single((await browser.OpenAsync("/playground")).QuerySelectorAll(".scene-steps [data-done]"));
        string verdict = browser.Page.QuerySelector(".scene-explanation .alert.weak")!.TextContent;
        Assert.Contains("한 파티션에 6건", verdict, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_playground_is_no_lab_it_cannot_be_graded_and_is_in_no_list()
    {
        var browser = site.Browser();
        await browser.SignUpAsync();
        var work = await StartAsync(browser);

        using var graded = await browser.CallAsync(HttpMethod.Post, $"/api/v1/lab-sessions/{work.Session}/evaluations");
        using var started = await browser.CallAsync(HttpMethod.Post, $"/api/v1/labs/{LabSession.PlaygroundId}/sessions", new { });
        using var connection = await work.CallAsync(HttpMethod.Get, "/connection");
        using var export = await browser.CallAsync(HttpMethod.Get, "/api/v1/me/export");

        Assert.All([graded, started, connection], response => Assert.Equal(HttpStatusCode.NotFound, response.StatusCode));
        var labs = (await export.Content.ReadFromJsonAsync<JsonElement>(Cancel)).GetProperty("labs");
        Assert.Equal((0, 1), (labs.GetProperty("sessions").GetArrayLength(), labs.GetProperty("playgrounds").GetArrayLength()));
        foreach (string address in (string[])["/", "/labs", "/attempts", "/progress", "/review"])
        {
            var page = await browser.OpenAsync(address);
            Assert.Equal(HttpStatusCode.OK, browser.Status);
            Assert.DoesNotContain(LabSession.PlaygroundId, page.Body!.InnerHtml, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task The_forms_of_the_terminal_and_of_time_lead_back_to_the_playground_also_when_refused()
    {
        var work = await StartAsync(site.Browser());

        await work.RunAsync("kafka-topics.sh --bootstrap-server $BROKERS --describe");
        Assert.StartsWith("/playground", work.Browser.Address, StringComparison.Ordinal);
        Assert.Contains("PartitionCount: 3", ReadTranscript(work.Browser), StringComparison.Ordinal);

        await work.Browser.SubmitAsync($"{work.Path}/time", ("seconds", "7"));
        Assert.Equal(HttpStatusCode.UnprocessableEntity, work.Browser.Status);
        Assert.NotNull(work.Browser.Page.QuerySelector(".playground .alert.bad"));
    }

    [Fact]
    public async Task A_start_that_is_sent_twice_makes_one_playground_and_a_new_start_deletes_it()
    {
        var browser = site.Browser();
        await browser.SignUpAsync();
        var first = await StartAsync(browser);
        await browser.SendAgainAsync();
        Assert.Equal(first.Session, Find(browser).Session);

        await browser.SubmitAsync("/playground");

        Assert.NotEqual(first.Session, Find(browser).Session);
        Assert.False(await TwoNodes.Benches(site).HasAsync(first.Session, Cancel));
        Assert.False(await site.DatabaseAsync(database => database.Set<LabSession>().AnyAsync(row => row.Id == first.Session, Cancel)));
    }

    [Fact]
    public async Task An_action_returns_its_command_to_the_owner_and_is_not_found_for_anybody_else()
    {
        var work = await StartAsync(site.Browser());
        var stranger = site.Browser();
        await stranger.SignUpAsync();
        string actions = $"/api/v1/playground/sessions/{work.Session}/actions";

        using var foreign = await stranger.CallAsync(HttpMethod.Post, actions, new { action = "stop-broker", broker = 2 });
        using var foreignTerminal = await (work with { Browser = stranger }).CallAsync(HttpMethod.Get, "/terminal");
        using var own = await work.Browser.CallAsync(HttpMethod.Post, actions, new { action = "stop-broker", broker = 2 });

        Assert.All([foreign, foreignTerminal], response => Assert.Equal(HttpStatusCode.NotFound, response.StatusCode));
        Assert.Contains("kafka-server-stop.sh --node-id=2", await own.Content.ReadAsStringAsync(Cancel), StringComparison.Ordinal);
        await Patience.UntilAsync(async () => await work.ProcessAsync(2) == "stopped", "broker 2 to stop");
    }

    [Theory]
    [InlineData("send", 31, null)]
    [InlineData("send", 1, "a; jobs")]
    [InlineData("add-consumer", 1, "billing\n")]
    [InlineData("remove-consumer", 1, null)]
    [InlineData("stop-broker", 4, null)]
    [InlineData("step", 0, null)]
    [InlineData("run", 1, "jobs")]
    public void An_action_outside_its_limits_is_refused(string action, int number, string? name) =>
        Assert.Null(new PlaygroundAction(action, number, name, name, number, number).Parse(scene: null));

    [Fact]
    public async Task A_full_server_refuses_a_playground_and_stores_nothing_of_it()
    {
        await using var small = new TestSite().With("KAFKAQUIZ_PRACTICE_CLUSTERS", "1");
        await PracticeSession.StartAsync(small, "first-event");
        var browser = small.Browser();

        await browser.OpenAsync("/playground");
        await browser.SubmitAsync("/playground");

        Assert.Equal(HttpStatusCode.UnprocessableEntity, browser.Status);
        Assert.Contains("모두 사용 중", browser.Text, StringComparison.Ordinal);
        Assert.Equal(1, await small.DatabaseAsync(database => database.Set<LabSession>().CountAsync(Cancel)));
    }

    [Fact]
    public async Task A_playground_that_slept_wakes_with_its_records_and_its_buttons_work()
    {
        var work = await StartAsync(site.Browser());
        var benches = TwoNodes.Benches(site);
        await benches.HandOverAsync(benches.FindAwake(work.Session)!);
        Assert.False(benches.IsAwake(work.Session));

        await work.Browser.SubmitAsync($"/playground/sessions/{work.Session}/actions", ("records", "1"));

        Assert.Contains("kang:order-7 |", ReadTranscript(work.Browser), StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Category", "PostgreSql")]
    [Trait("Category", "Long")]
    public async Task Another_node_passes_the_page_and_its_buttons_on_to_the_node_that_runs_the_playground()
    {
        await using var nodes = await TwoNodes.StartAsync();
        var (here, there) = await nodes.SignInAsync();
        var work = await StartAsync(here);

        await there.OpenAsync("/playground");
        await there.SubmitAsync($"/playground/sessions/{work.Session}/actions", ("records", "1"));

        Assert.Contains("kang:order-7 |", ReadTranscript(there), StringComparison.Ordinal);
        Assert.Equal((true, false), nodes.IsAwake(work.Session));
    }

    [Fact]
    public async Task A_scene_and_a_note_keep_the_users_files_and_get_a_configuration_of_their_own()
    {
        var browser = site.Browser();
        var first = await StartAsync(browser);
        await first.RunAsync("mkdir mine; echo kept > mine/notes.txt; echo edited > config/server-1.properties");

        await browser.OpenAsync("/playground?scene=same-key");
        await browser.SubmitAsync("/playground");
        var scene = await Find(browser).ReadFilesAsync();
        await browser.OpenAsync("/sections/1.4");
        await browser.SubmitAsync("/playground", ("note", "1.4"));
        var note = await Find(browser).ReadFilesAsync();

        Assert.False(await TwoNodes.Benches(site).HasAsync(first.Session, Cancel));
        Assert.All([scene, note], files =>
        {
            Assert.Equal("kept\n", files["mine/notes.txt"]);
            Assert.Contains("node.id=1", files["config/server-1.properties"], StringComparison.Ordinal);
            Assert.Equal("edited\n", Assert.Single(files, file => file.Key.EndsWith(".old", StringComparison.Ordinal)).Value);
        });
    }

    [Fact]
    public async Task A_playground_stays_if_a_new_one_finds_no_room()
    {
        await using var full = new TestSite().With("KAFKAQUIZ_PRACTICE_CLUSTERS", "1");
        var browser = full.Browser();
        var work = await StartAsync(browser);
        await work.RunAsync("echo kept > notes.txt");
        await browser.OpenAsync("/playground?scene=same-key");
        full.Time.Advance(TimeSpan.FromMinutes(6));
        await StartAsync(full.Browser());

        await browser.SubmitAsync("/playground");

        Assert.Equal(HttpStatusCode.UnprocessableEntity, browser.Status);
        full.Time.Advance(TimeSpan.FromMinutes(6));
        Assert.Equal("kept\n", (await work.ReadFilesAsync())["notes.txt"]);
    }

    [Fact]
    public async Task A_damaged_playground_says_so_and_the_next_one_has_its_files()
    {
        TestSite.SkipOnServer();
        var browser = site.Browser();
        var work = await StartAsync(browser);
        await work.RunAsync("echo kept > notes.txt");
        await File.WriteAllTextAsync(await work.SuspendAsync(site), "nonsense", Cancel);

        await browser.OpenAsync("/playground");
        Assert.Contains("손상되어 열 수 없습니다", browser.Text, StringComparison.Ordinal);
        await browser.SubmitAsync("/playground");

        Assert.Equal("kept\n", (await Find(browser).ReadFilesAsync())["notes.txt"]);
    }

    private static async Task<PracticeSession> StartAsync(TestBrowser browser)
    {
        await browser.OpenAsync("/playground");
        await browser.SubmitAsync("/playground");
        Assert.Equal(HttpStatusCode.OK, browser.Status);
        return Find(browser);
    }

    private static PracticeSession Find(TestBrowser browser)
    {
        string path = browser.Page.QuerySelector("#prompt")!.GetAttribute("action")![..^"/terminal".Length];
        return new PracticeSession(browser, Guid.Parse(path.Split('/')[^1]), path);
    }

    private static string ReadTranscript(TestBrowser browser) => browser.Page.QuerySelector("#transcript")!.TextContent;
}
