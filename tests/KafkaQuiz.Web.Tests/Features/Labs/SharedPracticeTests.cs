using System.Net;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Web.Platform.Host.Nodes;
using KafkaQuiz.Web.Tests.Features.Classes;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Web.Tests.Features.Labs;

/// <summary>A practice cluster belongs to its learner, whichever of several web nodes answers.</summary>
[Trait("Category", "PostgreSql")]
[Trait("Category", "Long")]
public sealed class SharedPracticeTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Either_node_shows_the_same_practice_cluster_and_passes_on_all_that_is_done_there()
    {
        await using var nodes = await TwoNodes.StartAsync();
        var (here, there) = await nodes.SignInAsync();
        var work = await PracticeSession.StartAsync(nodes.First, "six-partitions", here);
        await there.OpenAsync("/labs/six-partitions");
        var same = PracticeSession.Of(nodes.Second, "six-partitions", there);
        Assert.Equal(work.Session, same.Session);
        Assert.Equal((true, false), nodes.IsAwake(work.Session));

        // The terminal, files, the open page's stream and the grader.
        await same.RunAsync($"kafka-topics.sh --bootstrap-server localhost:9092 --create --topic {same.Topic} --partitions 6 --replication-factor 3");
        Assert.Contains($"Created topic {same.Topic}.", Transcript(there), StringComparison.Ordinal);
        using (var saved = await same.CallAsync(HttpMethod.Put, "/files", new { path = "note.txt", text = "written-there\n" })) Assert.Equal(HttpStatusCode.NoContent, saved.StatusCode);
        await work.RunAsync("cat note.txt");
        Assert.Contains("written-there", Transcript(here), StringComparison.Ordinal);
        await SeeLiveAsync(same, work);
        await there.SubmitAsync($"{same.Path}/evaluate");
        Assert.Contains("실습을 완료했습니다", there.Text, StringComparison.Ordinal);
        Assert.Equal((true, false), nodes.IsAwake(work.Session));

        // The header by which nodes know each other is worth nothing to somebody else, elsewhere, or made up.
        var (path, pass) = nodes.PassedOn.First(one => one.Path.EndsWith("/live", StringComparison.Ordinal));
        foreach (var (address, header) in new[] { (path, pass), ("/labs", pass), ("/labs", "made-up") })
        {
            using var request = new HttpRequestMessage(HttpMethod.Get, new Uri(address, UriKind.Relative));
            request.Headers.Add(NodePass.Header, header);
            using var refused = await nodes.First.Browser().Http.SendAsync(request, Cancel);
            Assert.Equal(HttpStatusCode.Forbidden, refused.StatusCode);
        }
    }

    [Fact]
    public async Task The_verdict_on_a_diagnosis_is_stored_whichever_node_the_api_call_reaches()
    {
        await using var nodes = await TwoNodes.StartAsync();
        var (here, there) = await nodes.SignInAsync();
        var work = await PracticeSession.StartAsync(nodes.First, IncidentPageTests.Lab, here);

        var answers = new { answers = new { cause = "hot-key", evidence = "a guess" } };
        using var saved = await there.CallAsync(HttpMethod.Put, $"/api/v1/lab-sessions/{work.Session}/answers", answers);
        await here.OpenAsync(here.Address);

        Assert.Equal(HttpStatusCode.OK, saved.StatusCode);
        Assert.Contains("원인이나 근거가 맞지 않습니다", here.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_other_node_goes_on_from_the_last_save_of_one_that_is_gone_and_that_one_can_overwrite_nothing()
    {
        await using var nodes = await TwoNodes.StartAsync();
        var (here, there) = await nodes.SignInAsync();
        var work = await PracticeSession.StartAsync(nodes.First, "cli-roundtrip", here);
        await work.RunAsync("echo said-before");
        await TwoNodes.Benches(nodes.First).TendAsync();
        await work.RunAsync("echo said-after");

        await nodes.LoseFirstAsync();
        await there.OpenAsync("/labs/cli-roundtrip");
        Assert.Contains("said-before", Transcript(there), StringComparison.Ordinal);
        Assert.DoesNotContain("said-after", Transcript(there), StringComparison.Ordinal);
        Assert.Contains("상태로 되돌렸습니다", there.Page.QuerySelector("#picture")!.TextContent, StringComparison.Ordinal);
        await PracticeSession.Of(nodes.Second, "cli-roundtrip", there).RunAsync("echo said-there");

        // It was only away: its copy is no longer the learner's.
        Assert.Equal((true, true), nodes.IsAwake(work.Session));
        await TwoNodes.Benches(nodes.First).TendAsync();
        Assert.Equal((false, true), nodes.IsAwake(work.Session));
        nodes.Second.Time.Advance(TimeSpan.FromMinutes(31));
        await TwoNodes.Benches(nodes.Second).TendAsync();
        Assert.Equal((false, false), nodes.IsAwake(work.Session));
        await there.OpenAsync("/labs/cli-roundtrip");
        Assert.Contains("said-there", Transcript(there), StringComparison.Ordinal);
        Assert.DoesNotContain("said-after", Transcript(there), StringComparison.Ordinal);
        Assert.DoesNotContain("상태로 되돌렸습니다", there.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Nodes_that_cannot_reach_each_other_hand_a_practice_cluster_over_as_it_is_with_its_undo()
    {
        await using var nodes = await TwoNodes.StartAsync(haveAddresses: false);
        var (here, there) = await nodes.SignInAsync();
        var work = await PracticeSession.StartAsync(nodes.First, "cli-roundtrip", here);
        await work.RunAsync("kafka-topics.sh --bootstrap-server localhost:9092 --create --topic a-slip; echo said-last");

        // The first looks every two seconds of its clock, which stands still, whether somebody asks.
        var opened = there.OpenAsync("/labs/cli-roundtrip");
        await nodes.First.WhileTimePassesAsync(opened, WebNodes.Every);
        Assert.Contains("said-last", Transcript(there), StringComparison.Ordinal);
        Assert.Equal((false, true), nodes.IsAwake(work.Session));

        Assert.Contains("a-slip", there.Page.QuerySelector("#picture")!.TextContent, StringComparison.Ordinal);
        await there.SubmitAsync($"{work.Path}/undo");
        Assert.DoesNotContain("a-slip", there.Page.QuerySelector("#picture")!.TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_damaged_save_that_one_node_has_found_is_recovered_through_the_other()
    {
        await using var nodes = await TwoNodes.StartAsync();
        var (here, there) = await nodes.SignInAsync();
        var work = await PracticeSession.StartAsync(nodes.First, "cli-roundtrip", here);
        await work.RunAsync("echo kept > notes.txt");
        await work.SuspendAsync(nodes.First);
        await nodes.First.DatabaseAsync(database => database.Set<PracticePiece>().Where(piece => piece.Ending == "")
            .ExecuteUpdateAsync(set => set.SetProperty(piece => piece.Bytes, new byte[64]), Cancel));

        Assert.NotNull((await here.OpenAsync("/labs/cli-roundtrip")).QuerySelector("#damaged"));
        await TwoNodes.Benches(nodes.First).TendAsync();
        Assert.NotNull((await there.OpenAsync("/labs/cli-roundtrip")).QuerySelector("#damaged"));
        await there.SubmitAsync($"{work.Path}/practice?recover=true");

        Assert.Contains("단계를 마친 시점", Transcript(there), StringComparison.Ordinal);
        Assert.Equal("kept\n", (await work.ReadFilesAsync())["notes.txt"]);
    }

    [Fact]
    public async Task Staff_sees_from_one_node_the_cluster_that_another_runs_and_it_stays_there()
    {
        await using var nodes = await TwoNodes.StartAsync();
        var (here, staff) = (nodes.First.Browser(), nodes.Second.Browser());
        var learner = await ClassPeople.AccountAsync(nodes.First, here, Roles.Learner);
        var teacher = await ClassPeople.AccountAsync(nodes.Second, staff, Roles.Instructor);
        var now = nodes.Second.Time.GetUtcNow().AddDays(-1);
        var classroom = new Classroom { Id = Guid.NewGuid(), Name = "분산 시스템", TimeZone = "Asia/Seoul", CreatedAt = now };
        ClassMember[] members =
        [
            new() { Id = Guid.NewGuid(), ClassId = classroom.Id, UserId = learner, AddedAt = now },
            new() { Id = Guid.NewGuid(), ClassId = classroom.Id, UserId = teacher, Role = ClassRole.Instructor, AddedAt = now },
        ];
        await nodes.Second.DatabaseAsync(async database =>
        {
            database.Add(classroom);
            database.AddRange(members);
            database.Add(new Assignment
            {
                Id = Guid.NewGuid(),
                ClassId = classroom.Id,
                Kind = AssignmentKind.Lab,
                Scope = "six-partitions",
                CreatedAt = now,
            });
            return await database.SaveChangesAsync(Cancel);
        });
        var work = await PracticeSession.StartAsync(nodes.First, "six-partitions", here);

        await staff.OpenAsync($"/classes/{classroom.Id}/members/{members[0].Id}/labs/{work.Session}");
        Assert.NotEmpty(staff.Page.QuerySelectorAll("#picture [data-node]"));
        Assert.Equal((true, false), nodes.IsAwake(work.Session));
    }

    private static string Transcript(TestBrowser browser) => browser.Page.QuerySelector("#transcript")!.TextContent;

    /// <summary>A page that is open at one node is told what is typed at the other.</summary>
    private static async Task SeeLiveAsync(PracticeSession open, PracticeSession typing)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(Cancel);
        limit.CancelAfter(Patience.Limit);
        using var answer = await open.Browser.Http.GetAsync(new Uri($"/labs/sessions/{open.Session}/live", UriKind.Relative), HttpCompletionOption.ResponseHeadersRead, limit.Token);
        Assert.Equal("text/event-stream", answer.Content.Headers.ContentType?.MediaType);
        using var events = new StreamReader(await answer.Content.ReadAsStreamAsync(limit.Token));
        using var entered = await typing.CallAsync(HttpMethod.Post, "/terminal", new { line = "echo seen-live" });
        Assert.Equal(HttpStatusCode.NoContent, entered.StatusCode);
        string line;
        do line = await events.ReadLineAsync(limit.Token) ?? throw new EndOfStreamException("The live stream ended.");
        while (!line.Contains("seen-live", StringComparison.Ordinal));
    }
}
