using System.Net;
using System.Text.Json;
using KafkaQuiz.Data;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.Privacy;
using KafkaQuiz.Web.Features.Labs.Practice;
using KafkaQuiz.Web.Tests.Features.Classes;
using KafkaQuiz.Web.Tests.Features.Labs;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace KafkaQuiz.Web.Tests.Features.Teaching;

/// <summary>A learner asks for help, and the staff see the workspace of an assigned lab and no other.</summary>
[Trait("Category", "Slow")]
public sealed class HelpRequestTests(ClassPeople people) : IClassFixture<ClassPeople>
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_staff_find_a_request_see_the_masked_terminal_and_reply_and_the_text_is_exported_and_erased()
    {
        var made = await people.ClassAsync();
        var (learner, assistant) = (people[Who.Classmate], people[Who.Assistant]);
        var member = made.Members[Who.Classmate].Id;
        var work = await PracticeSession.StartAsync(people.Site, made.Lab.Scope, learner);
        string home = $"/classes/{made.Class.Id}";
        string workspace = $"{home}/members/{member}/labs/{work.Session}/workspace";
        Assert.Contains("강사와 조교가 내 명령과 출력, 클러스터를 볼 수 있습니다", learner.Text, StringComparison.Ordinal);

        await work.RunAsync("echo '<b>stuck</b>' password=hunter2");
        await learner.DoubleClickAsync($"{home}/labs/{work.Session}/help", ("task", "event"), ("text", "왜 안 되나요? password=hunter2"));
        Assert.Single(learner.Page.QuerySelectorAll(".help-exchange[data-about=event][data-waiting]"));
        await assistant.OpenAsync($"{home}/assignments/{made.Lab.Id}/live");
        Assert.Equal(workspace, assistant.Page.QuerySelector(".live-table tbody tr:first-child a.state")?.GetAttribute("href"));
        Assert.NotNull((await assistant.OpenAsync("/")).QuerySelector($".taught [data-kind=help-requests] a[href='{home}?live=1#live']"));
        Assert.NotNull((await assistant.OpenAsync(home)).QuerySelector($"#needs-attention a[href='{home}?live=1#live']"));
        Assert.NotNull((await assistant.OpenAsync($"/regrades/requests?class={made.Class.Id}")).QuerySelector("#help-waiting a"));
        await assistant.OpenAsync(home);
        await assistant.OpenAsync(assistant.Page.QuerySelector("main a[href$='?live=1#live']")!.GetAttribute("href")!);
        await assistant.OpenAsync(assistant.Page.QuerySelector("tbody th a")!.GetAttribute("href")!);
        Assert.Equal(workspace, assistant.Address);
        Assert.Contains("$ echo '<b>stuck</b>' password=****", assistant.Text, StringComparison.Ordinal);
        Assert.DoesNotContain("hunter2", assistant.Page.Source.Text, StringComparison.Ordinal);
        Assert.NotEmpty(assistant.Page.QuerySelectorAll("#picture [data-node]"));
        Assert.Equal("help-reply", Assert.Single(assistant.Page.QuerySelectorAll("main form")).Id);
        var views = await people.Site.DatabaseAsync(database =>
            database.Set<AccessRecord>().CountAsync(view => view.MemberId == member && view.Kind == AccessKind.Workspace, Token));
        Assert.Equal(1, views);

        string request = assistant.Page.QuerySelector("[name=request]")!.GetAttribute("value")!;
        foreach (var who in Enum.GetValues<Who>().Except([Who.Assistant, Who.Instructor, Who.Administrator]))
        {
            using var seen = await people[who].CallAsync(HttpMethod.Get, "/api/v1" + workspace);
            using var replied = await people[who].CallAsync(
                HttpMethod.Post, $"/api/v1{home}/members/{member}/help-replies", new { request, text = "가짜" });
            Assert.False(seen.IsSuccessStatusCode || replied.IsSuccessStatusCode, $"{who} was let in");
        }

        // A suspended cluster is not woken, and the request still shows what was typed.
        var benches = people.Site.Services.GetRequiredService<PracticeBenches>();
        await benches.EndAsync(work.Session);
        await assistant.OpenAsync(workspace);
        Assert.Contains("도움을 요청했을 때의 터미널 $ echo '<b>stuck</b>' password=****", assistant.Text, StringComparison.Ordinal);
        Assert.False(benches.IsAwake(work.Session));

        using (var reply = await assistant.CallAsync(
            HttpMethod.Post, $"/api/v1{home}/members/{member}/help-replies", new { request, text = "토픽을 먼저 만드세요" }))
        {
            Assert.Equal(HttpStatusCode.NoContent, reply.StatusCode);
        }

        Assert.Empty((await GetAsync(assistant, home + "/help")).EnumerateArray());
        await learner.OpenAsync($"/labs/{made.Lab.Scope}");
        Assert.Contains("토픽을 먼저 만드세요", learner.Page.QuerySelector("#tasks .help-reply")!.TextContent, StringComparison.Ordinal);
        var exported = Assert.Single((await GetAsync(learner, "/me/export")).GetProperty("helpRequests").EnumerateArray());
        Assert.Contains("stuck", exported.GetProperty("transcript").GetString(), StringComparison.Ordinal);
        Assert.Equal("토픽을 먼저 만드세요", exported.GetProperty("replies")[0].GetProperty("text").GetString());

        using var left = await learner.CallAsync(HttpMethod.Post, $"/api/v1{home}/leave");
        left.EnsureSuccessStatusCode();
        var id = Guid.Parse(request);
        Assert.False(await people.Site.DatabaseAsync(database => database.Set<HelpRequest>().AnyAsync(row => row.Id == id, Token)));
        Assert.False(await people.Site.DatabaseAsync(database => database.Set<HelpReply>().AnyAsync(row => row.RequestId == id, Token)));
    }

    [Fact]
    public async Task Private_practice_the_playground_and_work_after_closing_are_never_shown()
    {
        const string Lab = "six-partitions";
        var made = await people.ClassAsync();
        var (learner, instructor) = (people[Who.Learner], people[Who.Instructor]);
        string home = $"/classes/{made.Class.Id}";
        var assignment = new Assignment
        {
            Id = Guid.NewGuid(),
            ClassId = made.Class.Id,
            Kind = AssignmentKind.Lab,
            Scope = Lab,
            IsDraft = true,
            CreatedAt = people.Site.Time.GetUtcNow(),
        };
        await people.Site.DatabaseAsync(database => database.Add(assignment).Context.SaveChangesAsync(Token));
        var practice = await PracticeSession.StartAsync(people.Site, Lab, learner);
        Assert.Empty(learner.Page.QuerySelectorAll(".own-help"));
        Assert.Null(await WatchAsync(practice.Session));

        using var started = await learner.CallAsync(HttpMethod.Post, "/api/v1/playground", new { });
        var playground = await people.Site.DatabaseAsync(database => database.Set<LabSession>()
            .Where(session => session.LabId == LabSession.PlaygroundId).Select(session => session.Id).SingleAsync(Token));
        Assert.Null(await WatchAsync(playground));

        // What began as practice stays private once the lab is assigned, until the learner asks.
        await people.Site.DatabaseAsync(database =>
            Stored(database).ExecuteUpdateAsync(set => set.SetProperty(row => row.IsDraft, false), Token));
        Assert.Null(await WatchAsync(practice.Session));
        await learner.OpenAsync($"/labs/{Lab}");
        Assert.Contains("도움을 요청하면", learner.Text, StringComparison.Ordinal);
        await learner.SubmitAsync($"{home}/labs/{practice.Session}/help");
        Assert.Equal(JsonValueKind.Array, await WatchAsync(practice.Session));

        var now = people.Site.Time.GetUtcNow();
        await people.Site.DatabaseAsync(database =>
            Stored(database).ExecuteUpdateAsync(set => set.SetProperty(row => row.ClosesAt, now), Token));
        Assert.Equal(JsonValueKind.Null, await WatchAsync(practice.Session));
        await learner.SubmitAsync($"{home}/labs/{practice.Session}/help/withdraw");
        Assert.Empty((await GetAsync(instructor, home + "/help")).EnumerateArray());
        Assert.NotNull((await learner.OpenAsync($"/labs/{Lab}")).QuerySelector(".help-paused"));

        IQueryable<Assignment> Stored(KafkaQuizDbContext database) => database.Set<Assignment>().Where(row => row.Id == assignment.Id);

        // Null if there is no such workspace, else what it has for terminals.
        async Task<JsonValueKind?> WatchAsync(Guid session)
        {
            string address = $"/api/v1{home}/members/{made.Members[Who.Learner].Id}/labs/{session}/workspace";
            using var answer = await instructor.CallAsync(HttpMethod.Get, address);
            if (answer.StatusCode == HttpStatusCode.NotFound) return null;
            return (await answer.Content.ReadFromJsonAsync<JsonElement>(Token)).GetProperty("terminals").ValueKind;
        }
    }

    [Fact]
    [Trait("Category", "PostgreSql")]
    [Trait("Category", "Long")]
    public async Task A_request_and_the_workspace_reach_the_node_that_runs_the_cluster()
    {
        await using var nodes = await TwoNodes.StartAsync();
        var (learner, elsewhere) = await nodes.SignInAsync();
        var instructor = nodes.Second.Browser();
        var teacher = await ClassPeople.AccountAsync(nodes.Second, instructor, Roles.Instructor);
        var now = nodes.First.Time.GetUtcNow();
        var classroom = new Classroom { Id = Guid.NewGuid(), Name = "분산 시스템", TimeZone = "Asia/Seoul", CreatedAt = now };
        var member = new ClassMember { Id = Guid.NewGuid(), ClassId = classroom.Id, AddedAt = now.AddDays(-1) };
        member.UserId = (await GetAsync(learner, "/me")).GetProperty("id").GetGuid();
        await nodes.First.DatabaseAsync(database =>
        {
            database.AddRange(classroom, member);
            database.Add(new ClassMember { Id = Guid.NewGuid(), ClassId = classroom.Id, UserId = teacher, Role = ClassRole.Instructor });
            database.Add(new Assignment { Id = Guid.NewGuid(), ClassId = classroom.Id, Kind = AssignmentKind.Lab, Scope = "first-event" });
            return database.SaveChangesAsync(Token);
        });
        var work = await PracticeSession.StartAsync(nodes.First, "first-event", learner);
        await work.RunAsync("echo on-the-first-node");

        string home = $"/classes/{classroom.Id}";
        using var asked = await elsewhere.CallAsync(HttpMethod.Post, $"/api/v1{home}/labs/{work.Session}/help", new { task = "event" });
        Assert.Equal(HttpStatusCode.NoContent, asked.StatusCode);
        var waiting = Assert.Single((await GetAsync(instructor, home + "/help")).EnumerateArray());
        var seen = await GetAsync(instructor, $"{home}/members/{member.Id}/labs/{waiting.GetProperty("session")}/workspace");

        Assert.Contains("on-the-first-node", seen.GetProperty("terminals")[0].GetString(), StringComparison.Ordinal);
        var stored = await nodes.Second.DatabaseAsync(database => database.Set<HelpRequest>().SingleAsync(Token));
        Assert.Contains("on-the-first-node", stored.Transcript, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Finishing_the_lab_closes_a_request_but_not_one_that_was_made_afterwards()
    {
        var made = await people.ClassAsync();
        // The shared learners already have a session of this lab.
        var learner = people.Site.Browser();
        var account = await ClassPeople.AccountAsync(people.Site, learner, Roles.Learner);
        var member = new ClassMember { Id = Guid.NewGuid(), ClassId = made.Class.Id, UserId = account, Role = ClassRole.Learner };
        await people.Site.DatabaseAsync(database => database.Add(member).Context.SaveChangesAsync(Token));
        var work = await PracticeSession.StartAsync(people.Site, made.Lab.Scope, learner);
        string home = $"/classes/{made.Class.Id}";
        var values = learner.Page.QuerySelectorAll(".lab-task code").Select(code => code.TextContent).ToList();

        await AskAsync();
        Assert.Equal(1, await CheckAndCountWaitingAsync());
        await work.RunAsync($"echo {values[1]} | kafka-console-producer.sh --bootstrap-server localhost:9092 --topic {values[0]}");
        await work.RunAsync(
            $"kafka-console-consumer.sh --bootstrap-server localhost:9092 --topic {values[0]} --from-beginning --max-messages 1");
        Assert.Equal(0, await CheckAndCountWaitingAsync());
        await AskAsync();
        Assert.Equal(1, await CheckAndCountWaitingAsync());

        Task AskAsync() => PostAsync($"{home}/labs/{work.Session}/help", new { task = "event" });

        async Task<int> CheckAndCountWaitingAsync()
        {
            await PostAsync($"/lab-sessions/{work.Session}/evaluations", null);
            return (await GetAsync(people[Who.Assistant], home + "/help")).GetArrayLength();
        }

        async Task PostAsync(string path, object? body)
        {
            using var answer = await learner.CallAsync(HttpMethod.Post, "/api/v1" + path, body);
            answer.EnsureSuccessStatusCode();
        }
    }

    private static Task<JsonElement> GetAsync(TestBrowser browser, string path) =>
        browser.Http.GetFromJsonAsync<JsonElement>(new Uri("/api/v1" + path, UriKind.Relative), Token);
}
