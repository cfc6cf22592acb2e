using System.IO.Compression;
using System.Net;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Labs.Programs;
using KafkaQuiz.Web.Features.Authoring.OwnLabs;
using KafkaQuiz.Web.Tests.Features.Authoring.Banks;
using KafkaQuiz.Web.Tests.Features.Classes;
using KafkaQuiz.Web.Tests.Features.Labs;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace KafkaQuiz.Web.Tests.Features.Authoring.OwnLabs;

// A recorded exercise: its settings, sharing, exams, regrades and suspension.
public sealed partial class OwnProgramLabTests
{
    private const string ModelSource = "theAuthorsModel";

    /// <summary>Neither an example nor the first wrong result.</summary>
    private const string LastResult = "3,70707003";

    private const string Head = $$"""
        kind: program
        title: Tickets
        section: "4.1"
        minutes: 5
        cluster: { brokers: 1, simple: true }
        page: Handle the tickets.
        tasks:
          - { id: same, points: 1, ask: Do it., check: { program-rule: same-results } }
          - { id: all, points: 1, ask: Finish., check: { program-rule: complete } }
        program:
          model: {{ModelSource}}
          input: { topic: orders, partitions: 1 }
          rounds: [ plain, plain ]

        """;

    private const string Tickets = Head + $$"""
          output: { topic: large-orders }
          group: mine
          exercise:
            compare: each
            samples: "${n}"
            free: [ partition ]
            inputs:
              - records:
                  - { value: "1", results: [ { topic: large-orders, value: "1,70707001" } ] }
                  - { value: "2", results: [ { topic: large-orders, value: "2,70707002" } ] }
                  - { value: "3", results: [ { topic: large-orders, value: "{{LastResult}}" } ] }

        """;

    private const string OnlyDeadLetters = Head + """
          output: { topic: no-output }
          dead-letters: large-orders
          group: mine
          exercise:
            compare: each
            samples: fine
            free: [ partition ]
            inputs: [ { records: [ { value: fine }, { value: torn up, results: [ { topic: large-orders, value: torn up } ] } ] } ]

        """;

    [Fact]
    public async Task A_reader_assigns_and_copies_an_exercise_and_an_editor_rewords_it_without_a_run()
    {
        string lab = await CreateProvenAsync(Tickets);
        var colleague = people[Who.OtherInstructor];
        string? email = (await colleague.JsonAsync(HttpMethod.Get, "/me")).GetProperty("email").GetString();
        await Author.JsonAsync(HttpMethod.Put, $"/own-labs/{lab}/shares", new { email, access = "read" });

        await colleague.AssignLabAsync(await people.ClassAsync(Who.OtherInstructor), lab);
        await colleague.OpenAsync("/own-labs");
        await colleague.OpenAsync(colleague.Page.QuerySelector($"main a[href*='{lab}']")!.GetAttribute("href")!);
        Assert.Equal(HttpStatusCode.OK, colleague.Status);
        Assert.Equal(HttpStatusCode.NotFound, await colleague.StatusAsync(HttpMethod.Put, $"/own-labs/{lab}/model", new { }));
        var copy = await colleague.JsonAsync(HttpMethod.Post, "/own-labs", new { copyOf = lab });
        await colleague.OpenAsync($"/own-labs/{copy.GetProperty("id").GetString()}/program");
        Assert.Contains(LastResult, colleague.Text, StringComparison.Ordinal);

        await Author.JsonAsync(HttpMethod.Put, $"/own-labs/{lab}/shares", new { email, access = "edit" });
        var reworded = await colleague.PublishLabAsync(lab, Tickets.Replace("Handle", "Stamp", StringComparison.Ordinal), revision: 2);
        Assert.Equal(2, reworded.GetProperty("publishedVersion").GetInt32());
    }

    [Fact]
    [Trait("Category", "External")]
    public async Task An_examinee_gets_one_expected_result_and_neither_the_others_nor_the_model()
    {
        string lab = await CreateProvenAsync(Tickets);
        var learner = people[Who.Classmate];
        string assignments = $"/classes/{(await people.ClassAsync()).Class.Id}/assignments";
        var exam = await Author.JsonAsync(HttpMethod.Post, assignments, new { what = "lab:" + lab, practicalExam = true, minutes = 30 });
        await learner.OpenAsync($"/labs/{lab}");
        Assert.DoesNotContain("70707001", learner.Text, StringComparison.Ordinal);

        await learner.JsonAsync(HttpMethod.Post, $"{assignments}/{exam.GetProperty("id").GetGuid()}/start");
        string session = $"/lab-sessions/{await FindSessionAsync(learner, lab)}";
        var failed = await RunAsync(learner, lab, value => value + ",0");
        Assert.Contains("1,70707001", failed.ToString(), StringComparison.Ordinal);
        Assert.DoesNotMatch($"{LastResult}|{ModelSource}", await ReadEverythingAsync(learner, lab, session));

        var passed = await RunAsync(learner, lab, value => $"{value},7070700{value}");
        await learner.JsonAsync(HttpMethod.Post, session + "/exam/hand-in");
        Assert.True(await HasFullMarksAsync(exam.GetProperty("id").GetGuid()), passed.ToString());
        Assert.DoesNotContain(ModelSource, await ReadEverythingAsync(learner, lab, session), StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Category", "External")]
    public async Task Restarting_after_a_failed_run_does_not_put_the_expected_results_into_the_export()
    {
        string lab = await CreateProvenAsync(Tickets);
        var learner = people[Who.Learner];
        await Author.AssignLabAsync(await people.ClassAsync(), lab);
        await PracticeSession.StartAsync(people.Site, lab, learner);
        await RunAsync(learner, lab, value => value + ",0");

        await learner.JsonAsync(HttpMethod.Post, $"/labs/{lab}/sessions", new { restart = true });

        Assert.DoesNotContain(LastResult, (await learner.JsonAsync(HttpMethod.Get, "/me/export")).ToString(), StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Category", "External")]
    public async Task A_regrade_accepts_a_run_that_differs_only_in_a_part_that_was_set_free_since()
    {
        string lab = await CreateProvenAsync(Tickets);
        var learner = people[Who.Learner];
        var assignment = Guid.Parse((await Author.AssignLabAsync(await people.ClassAsync(), lab)).Split('/')[^1]);
        await PracticeSession.StartAsync(people.Site, lab, learner);
        await RunAsync(learner, lab, value => value + ",0");
        await Author.PublishLabAsync(lab, Tickets.Replace("[ partition", "[ 'value#2', partition", StringComparison.Ordinal), revision: 2);
        Assert.False(await HasFullMarksAsync(assignment));

        await Author.OpenAsync($"/own-labs/{lab}/program");
        await Author.OpenAsync(Author.Page.QuerySelector("#lab-regrades a")!.GetAttribute("href")!);
        await Author.SubmitAsync("/regrades", ("why", "The stamp is free"));

        Assert.True(await HasFullMarksAsync(assignment));
    }

    [Theory]
    [Trait("Category", "External")]
    [InlineData(false, 2)]
    [InlineData(true, 1)]
    public async Task Failures_strike_the_dead_letters_of_an_exercise_without_an_output(bool commitsFirst, int points)
    {
        string lab = await CreateProvenAsync(OnlyDeadLetters.Replace("rule: complete", "rule: safe-commits", StringComparison.Ordinal)
            .Replace("plain, plain", "plain, stall-write, refuse-write, lose-request, malformed", StringComparison.Ordinal));
        await Author.JsonAsync(HttpMethod.Post, $"/own-labs/{lab}/trial", new { });

        var verdict = await RunAsync(Author, lab, value => value == "fine" ? null : value, commitsFirst);

        Assert.Equal(points, verdict.GetProperty("points").GetDecimal());
        var run = await Benches.FindAwake(await FindSessionAsync(Author, lab))!.Bench.ProgramRuns.ReadAsync();
        Assert.Contains(run.Events, entry => entry.Kind == RunEventKind.WriteRefused);
        Assert.Contains(run.Events, entry => entry.Kind == RunEventKind.RequestLost);
    }

    [Fact]
    [Trait("Category", "External")]
    public async Task A_refused_write_is_followed_by_another_result_of_its_key_in_its_poll_and_in_the_next()
    {
        string lab = await CreateProvenAsync(Tickets.Replace("{ value: \"1\"", "{ key: alone, value: \"1\"", StringComparison.Ordinal)
            .Replace("plain, plain", "plain, refuse-write", StringComparison.Ordinal));
        await Author.JsonAsync(HttpMethod.Post, $"/own-labs/{lab}/trial", new { });
        List<string> read = [];

        var verdict = await RunAsync(lab, value =>
        {
            read.Add(value);
            return $"{value},7070700{value}";
        });

        Assert.Equal(["2", "3", "3"], read[3..6]);
        Assert.Equal(2, verdict.GetProperty("points").GetDecimal());
    }

    [Fact]
    public async Task An_exercise_with_only_dead_letters_offers_their_rule_and_names_no_output()
    {
        await Author.OpenAsync($"/own-labs/{await CreateProvenAsync(OnlyDeadLetters)}/program");

        Assert.NotNull(Author.Page.QuerySelector("[name=rule][value=dead-letters]:enabled"));
        Assert.Null(Author.Page.QuerySelector("[name=compared]"));
        Assert.DoesNotContain("no-output", Author.Page.Body!.InnerHtml, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_pages_of_a_producer_mention_no_orders_and_recommend_no_disabled_failure()
    {
        string lab = await CreateProvenAsync(Head + """
              output: { topic: out }
              exercise: { compare: all, inputs: [ { results: [ { topic: out, value: a } ] } ] }
            """);

        await Author.OpenAsync($"/own-labs/{lab}/program");
        Assert.Contains("연결 끊김으로 시험", Author.Text, StringComparison.Ordinal);
        Assert.DoesNotContain("쓰기 거부", Author.Text, StringComparison.Ordinal);
        await Author.OpenAsync($"/own-labs/{lab}");
        Assert.Contains("빠뜨린 레코드", Author.Text, StringComparison.Ordinal);
        Assert.DoesNotContain("정상 주문", Author.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_exercise_asks_for_results_only_while_it_has_an_output()
    {
        string address = "/own-labs/" + (await CreateAsync("new-exercise")).GetProperty("id").GetString();
        await Author.OpenAsync(address + "/program");
        foreach (var (outputs, ask) in new[] { ("", "Read every record"), ("out", "Produce the described results") })
        {
            await Author.SubmitAsync(address + "/program", ("outputs", outputs));

            Assert.Contains(ask, (await Author.JsonAsync(HttpMethod.Get, address)).ToString(), StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task A_third_lab_suspends_an_idle_cluster_before_one_with_a_run_and_a_suspended_run_says_so()
    {
        var first = await PracticeSession.StartAsync(people.Site, "keep-order");
        var browser = first.Browser;
        await browser.JsonAsync(HttpMethod.Put, $"/lab-sessions/{first.Session}/run", new { });
        var runs = Benches.FindAwake(first.Session)!.Bench.ProgramRuns;
        var idle = await PracticeSession.StartAsync(people.Site, "first-event", browser);
        Benches.FindAwake(first.Session)!.UsedAt -= TimeSpan.FromMinutes(1);

        var third = await PracticeSession.StartAsync(people.Site, "at-least-once", browser);
        Assert.Equal((true, false), (Benches.IsAwake(first.Session), Benches.IsAwake(idle.Session)));

        await browser.JsonAsync(HttpMethod.Put, $"/lab-sessions/{third.Session}/run", new { });
        Benches.FindAwake(third.Session)!.Bench.ProgramRuns.NoteStarter(new TaskCompletionSource().Task);
        await browser.OpenAsync("/labs/first-event");
        Assert.Equal(RunState.Slept, (await runs.ReadAsync()).State);

        var live = new Uri($"/labs/sessions/{first.Session}/live", UriKind.Relative);
        using var events = new StreamReader(await browser.Http.GetStreamAsync(live, Token));
        string? line;
        do
        {
            line = await events.ReadLineAsync(Token).AsTask().WaitAsync(Patience.Limit, Token);
            Assert.NotNull(line);
        }
        while (line != "event: run-suspended");
    }

    /// <summary>Publishes a lab as if its model had passed.</summary>
    private async Task<string> CreateProvenAsync(string yaml)
    {
        string lab = await Author.CreateLabAsync();
        yaml = SaveLab.Normalize(yaml);
        await Author.JsonAsync(HttpMethod.Put, $"/own-labs/{lab}", new { yaml, revision = 1 });
        var reading = OwnLab.Read(yaml, lab, TestSite.RealCourse);
        Assert.True(reading.Lab is not null, string.Join('\n', reading.Problems.Select(problem => problem.Message.En)));
        await using var scope = people.Site.Services.CreateAsyncScope();
        Assert.Null(await scope.ServiceProvider.GetRequiredService<SaveLab>().PublishAsync(reading.Lab, yaml, Token));
        return lab;
    }

    private Task<bool> HasFullMarksAsync(Guid assignment) => people.Site.DatabaseAsync(database => database.Set<AssignmentStanding>()
        .AnyAsync(row => row.AssignmentId == assignment && row.Earned == AssignmentStanding.Whole, Token));

    private static async Task<string> ReadEverythingAsync(TestBrowser learner, string lab, string session)
    {
        List<string> texts = [(await learner.OpenAsync($"/labs/{lab}")).DocumentElement.OuterHtml];
        string[] parts = ["", "/verdict", "/evaluations", "/run", "/program", "/program/runs"];
        foreach (string address in parts.Select(part => session + part).Append("/me/export"))
            texts.Add((await learner.JsonAsync(HttpMethod.Get, address)).ToString());

        using var starter = await learner.CallAsync(HttpMethod.Get, $"/api/v1{session}/starter?language=node");
        await using var zip = new ZipArchive(await starter.Content.ReadAsStreamAsync(Token));
        foreach (var entry in zip.Entries)
        {
            using var file = new StreamReader(await entry.OpenAsync(Token));
            texts.Add(await file.ReadToEndAsync(Token));
        }

        return string.Join('\n', texts);
    }
}
