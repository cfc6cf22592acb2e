using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Web.Features.Labs;
using KafkaQuiz.Web.Features.Labs.Watching;
using KafkaQuiz.Web.Tests.Features.Classes;
using KafkaQuiz.Web.Tests.Features.Grades.Regrades;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using static KafkaQuiz.Web.Tests.Features.Exams.ExamRoom;

namespace KafkaQuiz.Web.Tests.Features.Labs;

/// <summary>The staff and regrades get a session's latest work, although it earned nothing and nobody pressed "Grade now".</summary>
[Trait("Category", "Slow")]
[Trait("Category", "BothDatabases")]
public sealed class LatestEvidenceTests(TestSite site) : IClassFixture<TestSite>
{
    private const string Topics = "kafka-topics.sh --bootstrap-server localhost:9092";

    private readonly TestBrowser _instructor = site.Browser();
    private readonly TestBrowser _learner = site.Browser();
    private readonly ClassMember _member = new() { Id = Guid.NewGuid(), ClassId = Guid.NewGuid() };

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_staff_read_the_last_of_many_quick_changes_and_only_one_row_is_added()
    {
        await AssignAsync(new() { Scope = FaultyLab.Id });
        var work = await PracticeSession.StartAsync(site, FaultyLab.Id, _learner);
        await WaitUntilIdleAsync(work);

        await work.RunAsync($"{Topics} --create --topic {work.Topic} --partitions 7 --replication-factor 1");
        for (int partitions = 8; partitions <= 15; partitions++)
        {
            await WaitUntilIdleAsync(work);
            await work.RunAsync($"{Topics} --alter --topic {work.Topic} --partitions {partitions}");
        }

        await Patience.UntilAsync(
            async () =>
            {
                site.Time.Advance(TimeSpan.FromSeconds(1));
                await _instructor.OpenAsync(Workspace(work));
                return _instructor.Text.Contains("파티션은 15개입니다", StringComparison.Ordinal);
            },
            "the staff read the present state");
        Assert.Equal([(0, false), (0, true)], (await ListAsync(work.Session)).Select(row => (row.Points, row.IsInterim)));
    }

    [Theory]
    [InlineData("six-partitions")]
    [InlineData("who-is-who")]
    [InlineData("two-readers")]
    [InlineData("measure-growth")]
    public async Task A_cluster_that_nobody_changes_is_stored_once(string lab)
    {
        var work = await PracticeSession.StartAsync(site, lab);
        await RefreshAsync();
        var stored = (await ListAsync(work.Session)).Select(row => row.TakenAt);

        await work.RunAsync($"{Topics} --describe");
        await RefreshAsync();

        Assert.Equal(stored, (await ListAsync(work.Session)).Select(row => row.TakenAt));

        async Task RefreshAsync()
        {
            site.Time.Advance(TimeSpan.FromSeconds(1));
            await using var scope = site.Services.CreateAsyncScope();
            var run = await scope.ServiceProvider.GetRequiredService<LabSessions>().OpenAsync(work.Session, Cancel);
            Assert.NotNull(await scope.ServiceProvider.GetRequiredService<LabGrading>().RefreshAsync(run!, Cancel));
        }
    }

    [Fact]
    public async Task A_regrade_finds_work_that_the_faulty_check_gave_nothing_for_and_that_evaluation_then_stays()
    {
        var session = await StartFaultyAsync(new());
        await WatchAsync(session, 1, 2);
        var id = (await ListAsync(session))[^1].Id;
        await WatchAsync(session, 3, 6);
        Assert.Equal(id, (await ListAsync(session))[^1].Id);

        await RegradeAsync();
        await WatchAsync(session, 7, 8, 9);

        Assert.Equal(AssignmentStanding.Whole, await ReadEarnedAsync());
        Assert.Equal([1, 6, 7, 9], await ListPartitionsAsync(session));
    }

    [Fact]
    public async Task After_a_regrade_an_open_session_earns_the_corrected_points_without_the_button()
    {
        var session = await StartFaultyAsync(new());
        await WatchAsync(session, 12);
        await RegradeAsync();

        await WatchAsync(session, 1, 2, 6, 7);

        Assert.Equal(AssignmentStanding.Whole, await ReadEarnedAsync());
        Assert.Equal([12, 1, 6, 7], await ListPartitionsAsync(session));
    }

    [Theory]
    [InlineData("due date")]
    [InlineData("closing time")]
    [InlineData("end of an exam")]
    public async Task The_last_evidence_before_a_deadline_is_not_replaced_by_later_work(string deadline)
    {
        var end = site.Time.GetUtcNow().AddMinutes(5);
        var session = await StartFaultyAsync(deadline switch
        {
            "due date" => new() { DueAt = end, LateCredit = "24:50" },
            "closing time" => new() { ClosesAt = end },
            _ => new() { Minutes = 5 },
        });
        await WatchAsync(session, 1, 2, 6);

        site.Time.Advance(TimeSpan.FromMinutes(5));
        await WatchAsync(session, 7, 8);
        await RegradeAsync();

        Assert.Equal([1, 6, 8], await ListPartitionsAsync(session));
        Assert.Equal(AssignmentStanding.Whole, await ReadEarnedAsync());
    }

    [Fact]
    public async Task An_evaluation_that_the_staff_accepted_is_not_replaced()
    {
        var session = await StartFaultyAsync(new());
        await WatchAsync(session, 1, 2);
        var accepted = (await ListAsync(session))[^1].Id;
        await site.DatabaseAsync(database => database.Set<AssignmentStanding>().Where(row => row.MemberId == _member.Id)
            .ExecuteUpdateAsync(set => set.SetProperty(row => row.AcceptedEvaluationId, accepted), Cancel));

        await WatchAsync(session, 3, 4);

        Assert.Equal([1, 2, 4], await ListPartitionsAsync(session));
    }

    [Fact]
    public async Task Asking_for_help_updates_the_verdict_of_a_page_without_javascript()
    {
        await AssignAsync(new() { Scope = FaultyLab.Id });
        var work = await PracticeSession.StartAsync(site, FaultyLab.Id, _learner);
        await work.RunAsync($"{Topics} --create --topic {work.Topic} --partitions 7 --replication-factor 1");
        // Gradings of the same moment have no order.
        site.Time.Advance(TimeSpan.FromSeconds(1));

        await AskAsync(work);

        await _instructor.OpenAsync(Workspace(work));
        Assert.Contains("파티션은 7개입니다", _instructor.Text, StringComparison.Ordinal);
        Assert.Null(_instructor.Page.QuerySelector("#program-title"));
    }

    [Fact]
    public async Task A_request_for_help_shows_the_present_code_until_the_assignment_closes_and_the_learner_is_told()
    {
        await AssignAsync(new() { Scope = "at-least-once", ClosesAt = site.Time.GetUtcNow().AddMinutes(1) });
        var work = await PracticeSession.StartAsync(site, "at-least-once", _learner);
        Assert.Contains("요청을 보내면 강사와 조교가 이 페이지 편집기의 코드를", _learner.Text, StringComparison.Ordinal);
        await SaveAsync("first();", revision: 0);
        Assert.Null(await ReadCodeAsync());

        await AskAsync(work);
        Assert.Contains("편집기의 현재 코드도 볼 수 있습니다", _learner.Text, StringComparison.Ordinal);
        Assert.Equal("first();\n", await ReadCodeAsync());

        await SaveAsync("// <b>둘째</b>\nconnect({ password: 'hunter2' });", revision: 1);
        const string Masked = "// <b>둘째</b>\nconnect({ password: **** });";
        Assert.Equal(Masked + "\n", await ReadCodeAsync());
        var json = await CallAsync(_instructor, HttpMethod.Get, "/api/v1" + Workspace(work));
        Assert.Equal(Masked, json.GetProperty("program").GetProperty("source").GetString());

        site.Time.Advance(TimeSpan.FromMinutes(1));
        Assert.Null(await ReadCodeAsync());

        Task SaveAsync(string source, int revision) =>
            CallAsync(_learner, HttpMethod.Put, $"/api/v1/lab-sessions/{work.Session}/program", new { source, revision });

        async Task<string?> ReadCodeAsync() =>
            (await _instructor.OpenAsync(Workspace(work))).QuerySelector(".seen-program")!.QuerySelector("pre")?.TextContent;
    }

    private string Workspace(PracticeSession work) => $"/classes/{_member.ClassId}/members/{_member.Id}/labs/{work.Session}/workspace";

    private async Task AskAsync(PracticeSession work) => await _learner.SubmitAsync(
        $"/classes/{_member.ClassId}/labs/{work.Session}/help",
        ("task", _learner.Page.QuerySelector(".own-help option")!.GetAttribute("value")!));

    private async Task AssignAsync(Assignment lab)
    {
        var now = site.Time.GetUtcNow();
        var teacher = await ClassPeople.AccountAsync(site, _instructor, Roles.Instructor);
        (_member.UserId, _member.AddedAt) = (await ClassPeople.AccountAsync(site, _learner, Roles.Learner), now);
        (lab.Id, lab.ClassId, lab.Kind, lab.Weight, lab.CreatedAt) = (Guid.NewGuid(), _member.ClassId, AssignmentKind.Lab, 100, now);
        await site.DatabaseAsync(database =>
        {
            database.Add(new Classroom { Id = lab.ClassId, Name = "분산 시스템", TimeZone = "Asia/Seoul", CreatedAt = now });
            database.Add(new ClassMember { Id = Guid.NewGuid(), ClassId = lab.ClassId, UserId = teacher, Role = ClassRole.Instructor });
            database.AddRange(_member, lab);
            return database.SaveChangesAsync(Cancel);
        });
        site.Time.Advance(TimeSpan.FromSeconds(1));
    }

    private async Task<Guid> StartFaultyAsync(Assignment lab)
    {
        lab.Scope = FaultyLab.Id;
        await AssignAsync(lab);
        var started = await FaultyLab.StartAsync(site, _member.UserId!.Value);
        var id = lab.IsPracticalExam() ? PracticalExams.SessionId(lab.Id, _member.Id) : started.Id;
        await site.DatabaseAsync(database => database.Set<LabSession>().Where(row => row.Id == started.Id).ExecuteUpdateAsync(
            set => set.SetProperty(row => row.Id, id).SetProperty(row => row.Servers, LabSession.PracticeServers), Cancel));

        // The first snapshot becomes the baseline, in which the topic must not exist.
        await WatchAsync(id, 0);
        return id;
    }

    /// <summary>Grades one snapshot after another as a watch does, in which the topic has so many partitions; 0 for no topic.</summary>
    private async Task WatchAsync(Guid session, params int[] snapshots)
    {
        foreach (int partitions in snapshots)
        {
            site.Time.Advance(TimeSpan.FromSeconds(1));
            await using var scope = site.Services.CreateAsyncScope();
            var services = scope.ServiceProvider;
            var run = (await services.GetRequiredService<LabSessions>().OpenAsync(session, Cancel))!;
            var stored = await services.GetRequiredService<ListEvaluations>().ReadStoredAsync(session, Cancel);
            var evidence = FaultyLab.Evidence(run.Lab, partitions, site.Time.GetUtcNow());
            var noTopics = evidence.Topics.ToDictionary(pair => pair.Key, pair => pair.Value with { Value = null });
            if (partitions == 0) evidence = evidence with { Topics = noTopics };
            await services.GetRequiredService<LabGrading>().JudgeAsync(run, evidence, LabEvaluationBy.Watch, stored, Cancel);
        }
    }

    private Task WaitUntilIdleAsync(PracticeSession work) => Patience.UntilAsync(
        () =>
        {
            var watches = site.Services.GetRequiredService<LabWatches>();
            watches.Keep(work.Session);
            site.Time.Advance(TimeSpan.FromMilliseconds(125));
            return watches.IsIdle(work.Session);
        },
        "the watch sleeps");

    private async Task RegradeAsync()
    {
        var form = new { lab = FaultyLab.Id, @class = _member.ClassId, why = "12개가 아니라 6개입니다" };
        await CallAsync(_instructor, HttpMethod.Post, "/api/v1/regrades", form);
    }

    private Task<int?> ReadEarnedAsync() => site.DatabaseAsync(database =>
        database.Set<AssignmentStanding>().Where(row => row.MemberId == _member.Id).Select(row => row.Earned).SingleAsync(Cancel));

    private Task<List<LabEvaluation>> ListAsync(Guid session) => site.DatabaseAsync(database =>
        database.Set<LabEvaluation>().Where(row => row.SessionId == session).OrderBy(row => row.TakenAt).ToListAsync(Cancel));

    private async Task<IEnumerable<int>> ListPartitionsAsync(Guid session) => (await ListAsync(session))
        .SelectMany(row => EvidenceJson.Read(row.Evidence).Topics.Values)
        .Select(topic => topic.Value?.Partitions.Count)
        .OfType<int>();
}
