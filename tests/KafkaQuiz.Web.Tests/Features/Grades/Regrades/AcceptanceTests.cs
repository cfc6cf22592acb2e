using System.Net;
using System.Text.Json;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.Privacy;
using KafkaQuiz.Web.Features.Labs;
using KafkaQuiz.Web.Features.Labs.Practice;
using KafkaQuiz.Web.Tests.Features.Authoring.Banks;
using KafkaQuiz.Web.Tests.Features.Authoring.OwnLabs;
using KafkaQuiz.Web.Tests.Features.Classes;
using KafkaQuiz.Web.Tests.Features.Labs;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace KafkaQuiz.Web.Tests.Features.Grades.Regrades;

/// <summary>"Accept this too", with learners on practice clusters.</summary>
[Trait("Category", "BothDatabases")]
public sealed class AcceptanceTests : IAsyncLifetime
{
    private const string CourseLab = "six-partitions";

    private const string RecordsLab = """
        title: 인사 보내기
        section: "3.1"
        minutes: 5
        cluster: { brokers: 1 }
        page: 인사를 보냅니다.
        setup:
          - create-topic: { topic: words, partitions: 1 }
        tasks:
          - { id: greet, points: 1, ask: hello를 보내세요., check: { record-count: { topic: words, value: hello, at-least: 1 } } }
          - id: more
            points: 1
            after: [greet]
            ask: bye를 보내세요.
            check: { record-count: { topic: words, value: bye, at-least: 1 } }
        solution:
          - produce: { topic: words, records: [hello, bye] }
        """;

    private NewClass _class = null!;
    private Guid _assignment;

    private ClassPeople People { get; } = new();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    private TestBrowser Instructor => People[Who.Instructor];

    private string Stuck => $"/regrades/stuck/{_class.Class.Id}/{_assignment}";

    public async ValueTask InitializeAsync()
    {
        await People.InitializeAsync();
        _class = await People.ClassAsync();
    }

    public ValueTask DisposeAsync() => People.DisposeAsync();

    [Fact]
    public async Task Three_clicks_accept_what_a_group_did_and_the_learners_pages_show_the_task_as_done()
    {
        string assignment = await AssignAsync(CourseLab);
        await CreateTopicAsync(Who.Learner, partitions: 8);
        await CreateTopicAsync(Who.Classmate, partitions: 8);
        await Instructor.OpenAsync(assignment + "/overview");

        await ClickAsync("a[href^='/regrades/stuck/']");
        Assert.Contains("orders 토픽의 파티션은 8개입니다.", Assert.Single(Instructor.Page.QuerySelectorAll("[data-observation]")).TextContent);
        await ClickAsync("[data-observation] a.button");
        Assert.Equal(2, Instructor.Page.QuerySelectorAll("#changes tbody tr").Length);
        Assert.Null(Instructor.Page.QuerySelector("#untouched, [name=allClasses]"));
        Assert.Equal(50, await ReadPercentAsync(Who.Learner));
        await Instructor.DoubleClickAsync(Stuck);

        Assert.Single(Instructor.Page.QuerySelectorAll("form[id^=accepted-]"));
        Assert.Empty(Instructor.Page.QuerySelectorAll("[data-observation]"));
        Assert.Equal((100, 100), (await ReadPercentAsync(Who.Learner), await ReadPercentAsync(Who.Classmate)));
        Assert.Equal("done done", await ReadStatesAsync(Who.Learner, CourseLab));
        Assert.Single(People[Who.Learner].Page.QuerySelectorAll("[data-accepted]"));
        Assert.Null(People[Who.Learner].Page.QuerySelector("#lab-regraded"));
    }

    [Fact]
    public async Task A_range_is_previewed_with_the_learners_commands_then_accepted_and_undone()
    {
        await AssignAsync(CourseLab);

        // Only a session that began after the assignment is shared, and the test's clock stands still.
        People.Site.Time.Advance(TimeSpan.FromSeconds(1));
        await CreateTopicAsync(Who.Learner, partitions: 12);
        await CreateTopicAsync(Who.Classmate, partitions: 8);
        await CreateTopicAsync(Who.Instructor, partitions: 12);

        await Instructor.OpenAsync($"{Stuck}/preview?observation={await FindGroupAsync("12개")}");
        Assert.Single(Instructor.Page.QuerySelectorAll("#changes tbody tr"));
        Assert.Equal("6 이상 12 이하를 모두 인정", Instructor.Page.QuerySelector("#range")!.TextContent);
        await ClickAsync("#range");
        Assert.Equal(2, Instructor.Page.QuerySelectorAll("#changes tbody tr").Length);
        Assert.Contains("--partitions 12", Assert.Single(Instructor.Page.QuerySelectorAll("[data-commands] pre")).TextContent);
        await Instructor.DoubleClickAsync(Stuck);

        var accepted = Assert.Single(Instructor.Page.QuerySelectorAll("form[id^=accepted-]"));
        Assert.Contains("6 이상 12 이하의 값을 모두 인정합니다.", accepted.TextContent);
        Assert.Equal((100, 100), (await ReadPercentAsync(Who.Learner), await ReadPercentAsync(Who.Classmate)));

        await Instructor.JsonAsync(HttpMethod.Post, $"/regrades/{accepted.Id!["accepted-".Length..]}/undo");
        Assert.Equal((50, 50), (await ReadPercentAsync(Who.Learner), await ReadPercentAsync(Who.Classmate)));
    }

    [Fact]
    public async Task The_API_offers_the_range_up_to_what_is_already_accepted()
    {
        await AssignAsync(CourseLab);
        await CreateTopicAsync(Who.Learner, partitions: 3);
        await CreateTopicAsync(Who.Classmate, partitions: 8);
        await AcceptAsync("파티션은 3개");

        var range = (await Instructor.JsonAsync(HttpMethod.Get, Stuck)).GetProperty("groups")[0].GetProperty("range");
        await Instructor.JsonAsync(HttpMethod.Post, Stuck, new { observation = range.GetProperty("observation").GetString() });

        Assert.Equal((3, 8), (range.GetProperty("min").GetInt32(), range.GetProperty("max").GetInt32()));
        Assert.Equal(100, await ReadPercentAsync(Who.Classmate));
    }

    [Fact]
    public async Task Commands_are_masked_are_read_from_a_suspended_cluster_and_are_never_those_of_private_practice()
    {
        var practice = await CreateTopicAsync(Who.Classmate, partitions: 8);
        People.Site.Time.Advance(TimeSpan.FromMinutes(1));
        await AssignAsync(CourseLab);
        await GradeAsync(practice);
        var work = await CreateTopicAsync(Who.Learner, partitions: 8);
        await work.RunAsync("echo sasl.password=hunter2");
        var benches = People.Site.Services.GetRequiredService<PracticeBenches>();
        await benches.HandOverAsync(benches.FindAwake(work.Session)!);

        await Instructor.OpenAsync($"{Stuck}/preview?observation={await FindGroupAsync("8개")}");

        Assert.Equal(2, Instructor.Page.QuerySelectorAll("#changes tbody tr").Length);
        string commands = Assert.Single(Instructor.Page.QuerySelectorAll("[data-commands] pre")).TextContent;
        Assert.Contains(work.Topic, commands);
        Assert.DoesNotContain("hunter2", commands);
        Assert.False(benches.IsAwake(work.Session));
    }

    [Fact]
    public async Task Only_a_learner_whose_commands_the_preview_shows_finds_a_view_of_their_workspace_in_the_access_log()
    {
        var practice = await CreateTopicAsync(Who.Classmate, partitions: 8);
        People.Site.Time.Advance(TimeSpan.FromMinutes(1));
        await AssignAsync(CourseLab);
        await GradeAsync(practice);
        await CreateTopicAsync(Who.Learner, partitions: 8);
        string preview = $"{Stuck}/preview?observation={await FindGroupAsync("8개")}";
        await Instructor.JsonAsync(HttpMethod.Get, preview);
        Assert.Equal(0, await CountViewsAsync(AccessKind.Workspace));

        await Instructor.OpenAsync(preview);

        Assert.Equal(1, await CountViewsAsync(AccessKind.Workspace));
        Assert.Contains("내 작업 공간", (await People[Who.Learner].OpenAsync("/account")).Body!.TextContent);
        Assert.DoesNotContain("내 작업 공간", (await People[Who.Classmate].OpenAsync("/account")).Body!.TextContent);
    }

    [Fact]
    public async Task The_list_that_a_refused_preview_or_acceptance_shows_is_in_the_access_log()
    {
        await AssignAsync(CourseLab);
        await CreateTopicAsync(Who.Learner, partitions: 8);
        await Instructor.OpenAsync($"{Stuck}/preview?observation={await FindGroupAsync("8개")}");
        int before = await CountViewsAsync(AccessKind.Regrades);

        await Instructor.SubmitAsync(Stuck, ("observation", "gone"));
        await Instructor.OpenAsync($"{Stuck}/preview?observation=gone");

        Assert.Equal(before + 2, await CountViewsAsync(AccessKind.Regrades));
    }

    [Fact]
    public async Task Later_learners_of_the_class_pass_too_until_it_is_undone_and_outsiders_never_do()
    {
        await AssignAsync(CourseLab);
        await CreateTopicAsync(Who.Learner, partitions: 8);
        var regrade = await AcceptAsync("8개");

        var later = await CreateTopicAsync(Who.Classmate, partitions: 8);
        await CreateTopicAsync(Who.Stranger, partitions: 8);
        Assert.Equal(100, await ReadPercentAsync(Who.Classmate));
        Assert.Equal("open done", await ReadStatesAsync(Who.Stranger, CourseLab));

        await Instructor.JsonAsync(HttpMethod.Post, $"/regrades/{regrade}/undo");
        Assert.Equal("open done", await ReadStatesAsync(Who.Learner, CourseLab));
        await GradeAsync(later);
        Assert.Equal((50, 50), (await ReadPercentAsync(Who.Learner), await ReadPercentAsync(Who.Classmate)));
    }

    [Fact]
    public async Task Acceptances_are_independent_of_each_other_and_of_a_regrade()
    {
        await AssignAsync(CourseLab);
        await CreateTopicAsync(Who.Learner, partitions: 8);
        await CreateTopicAsync(Who.Classmate, partitions: 12);
        var eight = await AcceptAsync("8개");
        Assert.Equal(50, await ReadPercentAsync(Who.Classmate));
        await AcceptAsync("12개");

        var regrade = await Instructor.JsonAsync(
            HttpMethod.Post, "/regrades", new { lab = CourseLab, @class = _class.Class.Id, why = "…" });
        Assert.Equal(100, await ReadPercentAsync(Who.Learner));
        await Instructor.JsonAsync(HttpMethod.Post, $"/regrades/{eight}/undo");
        await Instructor.JsonAsync(HttpMethod.Post, $"/regrades/{regrade.GetProperty("id")}/undo");

        Assert.Equal((50, 100), (await ReadPercentAsync(Who.Learner), await ReadPercentAsync(Who.Classmate)));
    }

    [Fact]
    public async Task A_session_that_missed_an_acceptance_gets_it_with_its_next_grading()
    {
        await AssignAsync(CourseLab);
        await CreateTopicAsync(Who.Learner, partitions: 8);
        await AcceptAsync("8개");
        var work = await CreateTopicAsync(Who.Removed, partitions: 8);
        var member = _class.Members[Who.Removed].Id;
        await People.Site.DatabaseAsync(database => database.Set<ClassMember>().Where(row => row.Id == member)
            .ExecuteUpdateAsync(set => set.SetProperty(row => row.RemovedAt, (DateTimeOffset?)null), Token));

        await GradeAsync(work);

        Assert.Equal(100, await ReadPercentAsync(Who.Removed));
        Assert.Equal("done done", await ReadStatesAsync(Who.Removed, CourseLab));
    }

    [Fact]
    public async Task In_an_own_lab_another_record_is_told_from_none_and_the_next_task_opens()
    {
        string lab = await Instructor.CreateLabAsync();
        await Instructor.PublishLabAsync(lab, RecordsLab);
        await AssignAsync(lab);
        var work = await PracticeSession.StartAsync(People.Site, lab, People[Who.Learner]);
        await SendAsync(work, "Hello");
        await GradeAsync(await PracticeSession.StartAsync(People.Site, lab, People[Who.Classmate]));

        await Instructor.OpenAsync(Stuck);
        await ClickAsync("details [data-observation] a.button");
        Assert.NotNull(Instructor.Page.QuerySelector("#untouched"));
        await AcceptAsync("'Hello'");

        Assert.Equal("open waiting", await ReadStatesAsync(Who.Classmate, lab));
        Assert.Equal("done open", await ReadStatesAsync(Who.Learner, lab));
        await SendAsync(work, "bye");
        Assert.Equal(100, await ReadPercentAsync(Who.Learner));
    }

    [Theory]
    [InlineData(true, "done open")]
    [InlineData(false, "open waiting")]
    public async Task The_author_chooses_whether_it_counts_outside_the_class(bool allClasses, string states)
    {
        string lab = await Instructor.CreateLabAsync();
        await Instructor.PublishLabAsync(lab, RecordsLab);
        await AssignAsync(lab);
        await SendAsync(await PracticeSession.StartAsync(People.Site, lab, People[Who.Learner]), "Hello");
        var regrade = await AcceptAsync("'Hello'", allClasses);

        var other = await People.ClassAsync();
        var member = other.Members[Who.Removed].Id;
        await People.Site.DatabaseAsync(database => database.Set<ClassMember>().Where(row => row.Id == member)
            .ExecuteUpdateAsync(set => set.SetProperty(row => row.RemovedAt, (DateTimeOffset?)null), Token));
        await Instructor.AssignLabAsync(other, lab);
        await SendAsync(await PracticeSession.StartAsync(People.Site, lab, People[Who.Removed]), "Hello");
        Assert.Equal(states, await ReadStatesAsync(Who.Removed, lab));

        await Instructor.JsonAsync(HttpMethod.Post, $"/regrades/{regrade}/undo");
        Assert.Equal("open waiting", await ReadStatesAsync(Who.Removed, lab));
    }

    [Fact]
    public async Task An_unknown_observation_a_course_lab_for_all_classes_and_a_locked_class_are_refused()
    {
        await AssignAsync(CourseLab);
        await CreateTopicAsync(Who.Learner, partitions: 8);
        string observation = await FindGroupAsync("8개");

        Assert.Equal(HttpStatusCode.BadRequest, await Instructor.StatusAsync(HttpMethod.Post, Stuck, new { observation = "none" }));
        Assert.Equal(
            HttpStatusCode.BadRequest, await Instructor.StatusAsync(HttpMethod.Post, Stuck, new { observation, allClasses = true }));
        await Instructor.StatusAsync(HttpMethod.Put, $"/classes/{_class.Class.Id}/archived", new { archived = true });
        Assert.Equal(HttpStatusCode.BadRequest, await Instructor.StatusAsync(HttpMethod.Post, Stuck, new { observation }));

        Assert.False(await People.Site.DatabaseAsync(
            database => database.Set<LabSession>().AnyAsync(session => session.AcceptedFindings != "", Token)));
    }

    [Fact]
    public async Task A_learner_is_listed_even_if_the_session_id_looks_like_an_exams()
    {
        await AssignAsync(CourseLab);
        var id = PracticalExams.SessionId(Guid.NewGuid(), Guid.NewGuid());
        await using var scope = People.Site.Services.CreateAsyncScope();
        var learner = _class.Members[Who.Learner].UserId!.Value;
        await scope.ServiceProvider.GetRequiredService<StartLab>().HandleAsync(learner, CourseLab, restart: true, id, Token);
        await scope.ServiceProvider.GetRequiredService<StartPractice>().HandleAsync(learner, id, Token);
        var work = new PracticeSession(People[Who.Learner], id, $"/labs/{CourseLab}/sessions/{id}");

        await GradeAsync(work);

        Assert.NotEmpty((await Instructor.JsonAsync(HttpMethod.Get, Stuck)).GetProperty("groups").EnumerateArray());
    }

    private async Task<string> AssignAsync(string lab)
    {
        string address = await Instructor.AssignLabAsync(_class, lab);
        _assignment = Guid.Parse(address.Split('/')[^1]);
        return address;
    }

    private Task<int> CountViewsAsync(AccessKind kind) => People.Site.DatabaseAsync(database =>
        database.Set<AccessRecord>().CountAsync(view => view.ClassId == _class.Class.Id && view.Kind == kind, Token));

    private async Task ClickAsync(string link) => await Instructor.OpenAsync(Instructor.Page.QuerySelector(link)!.GetAttribute("href")!);

    private async Task<PracticeSession> CreateTopicAsync(Who who, int partitions)
    {
        var work = await PracticeSession.StartAsync(People.Site, CourseLab, People[who]);
        string options = $"--topic {work.Topic} --partitions {partitions} --replication-factor 3";
        await work.RunAsync($"kafka-topics.sh --bootstrap-server localhost:9092 --create {options}");
        await GradeAsync(work);
        return work;
    }

    private async Task SendAsync(PracticeSession work, string value)
    {
        await work.RunAsync($"echo {value} | kafka-console-producer.sh --bootstrap-server localhost:9092 --topic words");
        await GradeAsync(work);
    }

    private Task<JsonElement> GradeAsync(PracticeSession work)
    {
        People.Site.Time.Advance(TimeSpan.FromSeconds(3));
        return work.Browser.JsonAsync(HttpMethod.Post, $"/lab-sessions/{work.Session}/evaluations");
    }

    private async Task<string> FindGroupAsync(string observed)
    {
        var groups = (await Instructor.JsonAsync(HttpMethod.Get, Stuck)).GetProperty("groups").EnumerateArray();
        var found = Assert.Single(
            groups, group => group.GetProperty("findings")[0].GetProperty("observed").GetString()!.Contains(observed));
        return found.GetProperty("observation").GetString()!;
    }

    private async Task<Guid> AcceptAsync(string observed, bool allClasses = false)
    {
        var regrade = await Instructor.JsonAsync(HttpMethod.Post, Stuck, new { observation = await FindGroupAsync(observed), allClasses });
        People.Site.Time.Advance(TimeSpan.FromSeconds(1));
        return regrade.GetProperty("id").GetGuid();
    }

    private async Task<string> ReadStatesAsync(Who who, string lab) => string.Join(
        ' ', (await People[who].OpenAsync($"/labs/{lab}")).QuerySelectorAll(".lab-task").Select(task => task.GetAttribute("data-state")));

    private async Task<int> ReadPercentAsync(Who who)
    {
        var member = _class.Members[who].Id;
        var standing = await People.Site.DatabaseAsync(database =>
            database.Set<AssignmentStanding>().SingleAsync(row => row.AssignmentId == _assignment && row.MemberId == member, Token));
        return standing.Earned!.Value * 100 / AssignmentStanding.Whole;
    }
}
