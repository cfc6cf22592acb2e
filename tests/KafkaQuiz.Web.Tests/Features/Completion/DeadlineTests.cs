using System.Globalization;
using System.Net;
using System.Text.Json;
using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Completion;
using KafkaQuiz.Web.Features.Completion;
using KafkaQuiz.Web.Features.Completion.Deadlines;
using KafkaQuiz.Web.Tests.Features.Classes;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace KafkaQuiz.Web.Tests.Features.Completion;

/// <summary>A class with two required assignments, 30 days into a plan of 50, so that the plan expects one of them.</summary>
[Trait("Category", "Slow")]
public sealed class DeadlineTests(ClassPeople people) : IClassFixture<ClassPeople>
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_page_the_report_the_API_and_the_export_agree_on_who_is_behind()
    {
        var (instructor, manager, learner) = (people[Who.Instructor], people[Who.EducationManager], people[Who.Stranger]);
        var classroom = await CreateClassAsync(people.Site, await IdAsync(instructor), await IdAsync(learner));
        string home = $"/classes/{classroom.Id}";

        await instructor.OpenAsync(home + "/grades?columns=details");
        Assert.Equal(["시작 전 3", "뒤처짐 2", "정상 진행 1", "수료 1", "기한 지남 0"], Counts());
        string download = instructor.Page.QuerySelector("a[href*='completion.csv']")!.GetAttribute("href")!;
        string[] lines = (await instructor.Http.GetStringAsync(new Uri(download, UriKind.Relative), Token))
            .Replace("\"", "", StringComparison.Ordinal)
            .Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
        Assert.EndsWith(
            "진도,과제 '보고서 1' 70점 이상 (점수),과제 '보고서 1' 70점 이상 (충족 일시),과제 '보고서 2' 70점 이상 (점수),과제 '보고서 2' 70점 이상 (충족 일시),"
            + "과제 '보고서 1' 70점 이상 (평가 방식),과제 '보고서 1' 70점 이상 (시도 차수),과제 '보고서 2' 70점 이상 (평가 방식),과제 '보고서 2' 70점 이상 (시도 차수)"
            + ",수료 기한",
            lines[0],
            StringComparison.Ordinal);
        Assert.Matches(
            $",수료,90,{Day(-20)}[^,]*,80,{Day(-10)}[^,]*,강사 입력,,강사 입력,,{Day(20)}",
            Assert.Single(lines, line => line.Contains("done", StringComparison.Ordinal)));
        Assert.Matches($",뒤처짐,40,,,,,,,,{Day(20)}", Assert.Single(lines, line => line.Contains("behind", StringComparison.Ordinal)));
        Assert.Equal(3, lines.Count(line => line.Contains(",시작 전,", StringComparison.Ordinal)));

        await manager.OpenAsync($"/completions?class={classroom.Id}");
        Assert.Equal(
            ["전체 (7) 3 2 1 1 0", "개발 (4) 0 2 1 1 0", "영업 (3) 3 0 0 0 0"],
            manager.Page.QuerySelectorAll("#pace-counts tbody tr")
                .Select(row => string.Join(' ', row.Children.SkipLast(1).Select(cell => cell.TextContent.Trim()))));
        var pace = await GetAsync(manager, home + "/completion/pace");
        Assert.Equal(2, pace.GetProperty("counts").GetProperty("behind").GetInt32());
        Assert.Equal(
            [(7, 0), (3, 0), (3, 1), (3, 1), (3, 2)],
            pace.GetProperty("timeline").EnumerateArray().Select(point => point.GetProperty("counts"))
                .Select(counts => (counts.GetProperty("notStarted").GetInt32(), counts.GetProperty("behind").GetInt32())));

        await instructor.OpenAsync(home);
        Assert.Equal(3 + 2, instructor.Page.QuerySelectorAll("#falling-behind li").Length);
        Assert.StartsWith(
            "2명", instructor.Page.QuerySelector("[data-kind=behind]:has(.write-to-them) > span")!.TextContent, StringComparison.Ordinal);
        Assert.Contains("진도 중앙값은 0%, 계획은 50%입니다.", instructor.Text, StringComparison.Ordinal);
        Assert.Contains("7명 중 1명이 수료했습니다. 시작 전 3명. 뒤처짐 2명.", instructor.Text, StringComparison.Ordinal);

        await learner.OpenAsync(home);
        Assert.Contains("뒤처짐 현재 총점이 60점 미만입니다. 계획대로라면 지금까지 조건 1개를 충족해야 합니다.", learner.Text, StringComparison.Ordinal);

        await instructor.OpenAsync(home + "/completion/deadline");
        await instructor.SubmitAsync(home + "/completion/deadline", ("completeBy", Day(-40)));
        Assert.Contains("수료 기한은 시작일보다 빠를 수 없습니다.", instructor.Text, StringComparison.Ordinal);
        await instructor.SubmitAsync(home + "/completion/deadline", ("completeBy", Day(-1)));
        await instructor.OpenAsync(instructor.Page.QuerySelector("#saved a")!.GetAttribute("href")!);
        Assert.Equal(["시작 전 0", "뒤처짐 0", "정상 진행 0", "수료 1", "기한 지남 6"], Counts());
        var group = Assert.Single((await instructor.OpenAsync(home)).QuerySelectorAll(".behind-groups > li > span"));
        Assert.Equal("6명이 수료 기한을 넘겼습니다.", group.TextContent);
        Assert.Equal("overdue", (await GetAsync(learner, home + "/completion/own")).GetProperty("pace").GetString());

        var dates = new { firstDay = Day(-30), newFirstDay = Day(70) };
        using var copied = await instructor.CallAsync(HttpMethod.Post, $"/api/v1{home}/copy", dates);
        var copy = (await copied.Content.ReadFromJsonAsync<JsonElement>(Token)).GetProperty("id");
        var moved = await GetAsync(instructor, $"/classes/{copy}/completion/deadline");
        Assert.Equal((Day(70), Day(99)), (moved.GetProperty("start").GetString(), moved.GetProperty("completeBy").GetString()));

        using var removed = await instructor.CallAsync(HttpMethod.Put, $"/api/v1{home}/completion/deadline", new { completeBy = "" });
        Assert.Equal(HttpStatusCode.NoContent, removed.StatusCode);
        await instructor.OpenAsync(home + "/grades?columns=details");
        Assert.Equal(["시작 전 3", "뒤처짐 1", "진행 중 2", "수료 1"], Counts());

        IEnumerable<string> Counts() =>
            instructor.Page.QuerySelectorAll(".completion-head a.badge").Select(badge => badge.TextContent.Trim());

        string Day(int days) =>
            people.Site.Time.GetUtcNow().AddDays(days).ToOffset(TimeSpan.FromHours(9)).ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);
    }

    [Fact]
    [Trait("Category", "PostgreSql")]
    [Trait("Category", "Long")]
    public async Task Two_nodes_remind_each_learner_who_is_behind_once_and_nobody_who_opted_out_or_waits_for_a_result()
    {
        string shared = await MigratedDatabases.CreateAsync();
        await using var first = ReminderTests.MailingSite().With("KAFKAQUIZ_DATABASE", shared);
        await using var second = ReminderTests.MailingSite().With("KAFKAQUIZ_DATABASE", shared);
        await CreateClassAsync(first, null, null);
        Assert.Equal(0, await RemindAsync(second));

        await first.DatabaseAsync(database =>
            database.Set<Classroom>().ExecuteUpdateAsync(set => set.SetProperty(row => row.RemindsOfPace, true), Token));

        // The learner who is behind may only seem so while a result of theirs is withheld or unmarked.
        await SetWaitingAsync(awaitsRelease: true, awaitsMarking: false);
        Assert.Equal(1, (await Task.WhenAll(RemindAsync(first), RemindAsync(second))).Sum());
        await SetWaitingAsync(awaitsRelease: false, awaitsMarking: true);
        Assert.Equal(0, await RemindAsync(second));
        await SetWaitingAsync(awaitsRelease: false, awaitsMarking: false);
        Assert.Equal(1, (await Task.WhenAll(RemindAsync(first), RemindAsync(second))).Sum());
        Assert.Equal(0, await RemindAsync(first));

        await Patience.UntilAsync(
            () =>
            {
                // Only one node sends at a time, and the other looks again later.
                first.Time.Advance(TimeSpan.FromSeconds(1));
                second.Time.Advance(TimeSpan.FromSeconds(1));
                return first.Letters.Count + second.Letters.Count == 2;
            },
            "the reminders leave");
        var letters = first.Letters.Concat(second.Letters).OrderBy(letter => letter.To, StringComparer.Ordinal).ToList();
        Assert.Equal(["behind@example.com", "expected@example.com"], letters.Select(letter => letter.To));
        Assert.Contains("2개 중 0개를 충족했습니다", letters[0].Text, StringComparison.Ordinal);
        Assert.Contains("You have not started yet.", letters[1].Text, StringComparison.Ordinal);
        Assert.All(letters, letter => Assert.NotNull(letter.UnsubscribeUrl));

        Task SetWaitingAsync(bool awaitsRelease, bool awaitsMarking) => first.DatabaseAsync(database =>
            database.Set<AssignmentStanding>().Where(standing => standing.Given == 400_000).ExecuteUpdateAsync(
                set => set
                    .SetProperty(standing => standing.HandedInAt, standing => standing.DecidedAt)
                    .SetProperty(standing => standing.AwaitsRelease, awaitsRelease)
                    .SetProperty(standing => standing.AwaitsMarking, awaitsMarking),
                Token));
    }

    [Fact]
    public async Task Overdue_learners_are_reminded_only_once_a_limit_is_chosen_and_then_weekly_up_to_it()
    {
        await using var site = ReminderTests.MailingSite().Without<PaceReminderTimer>();
        await CreateClassAsync(site, null, null);
        var now = site.Time.GetUtcNow();
        await site.DatabaseAsync(database => database.Set<Classroom>().ExecuteUpdateAsync(
            set => set.SetProperty(row => row.RemindsOfPace, true).SetProperty(row => row.CompleteBy, now.AddDays(-1)), Token));
        Assert.Equal(0, await RemindAsync(site));

        await site.DatabaseAsync(database =>
            database.Set<Classroom>().ExecuteUpdateAsync(set => set.SetProperty(row => row.ReminderLimit, 2), Token));
        var counts = new List<int>();
        foreach (int daysSinceLast in new[] { 0, 6, 7, 7 })
        {
            await site.DatabaseAsync(database => database.Set<ClassMailing>()
                .ExecuteUpdateAsync(set => set.SetProperty(row => row.At, now.AddDays(-daysSinceLast)), Token));
            counts.Add(await RemindAsync(site));
        }

        Assert.Equal([3, 0, 3, 0], counts);
        await Patience.UntilAsync(() => site.Letters.Count == 6, "the reminders leave");
        Assert.All(site.Letters, letter => Assert.Contains("수료 기한 지남", letter.Subject, StringComparison.Ordinal));
        Assert.Equal(2, site.Letters.Count(letter => letter.Text.Contains("/invitations/", StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData(true, false)]
    [InlineData(false, true)]
    public async Task A_pending_result_stops_reminders_only_where_it_may_turn_a_fail_into_a_pass(bool awaitsRelease, bool awaitsMarking)
    {
        await using var site = ReminderTests.MailingSite().Without<PaceReminderTimer>();
        await CreateClassAsync(site, null, null);
        var yesterday = site.Time.GetUtcNow().AddDays(-1);
        await site.DatabaseAsync(database => database.Set<Classroom>().ExecuteUpdateAsync(
            set => set
                .SetProperty(row => row.RemindsOfPace, true)
                .SetProperty(row => row.ReminderLimit, 2)
                .SetProperty(row => row.CompleteBy, yesterday),
            Token));

        // Both owe the second report. "on-track" has passed the first, and "behind" has failed it.
        await site.DatabaseAsync(database => database.Set<AssignmentStanding>().Where(standing => standing.Given < 800_000).ExecuteUpdateAsync(
            set => set
                .SetProperty(standing => standing.HandedInAt, standing => standing.DecidedAt)
                .SetProperty(standing => standing.AwaitsRelease, awaitsRelease)
                .SetProperty(standing => standing.AwaitsMarking, awaitsMarking),
            Token));

        Assert.Equal(2, await RemindAsync(site));
        await Patience.UntilAsync(() => site.Letters.Count == 2, "the reminders leave");
        Assert.Equal(["expected@example.com", "on-track@example.com"], site.Letters.Select(letter => letter.To).Order(StringComparer.Ordinal));
    }

    private static async Task<int> RemindAsync(TestSite site)
    {
        await using var scope = site.Services.CreateAsyncScope();
        return await scope.ServiceProvider.GetRequiredService<RemindOfPace>().HandleAsync(Token);
    }

    private static Task<JsonElement> GetAsync(TestBrowser browser, string path) =>
        browser.Http.GetFromJsonAsync<JsonElement>(new Uri("/api/v1" + path, UriKind.Relative), Token);

    private static async Task<Guid> IdAsync(TestBrowser browser) => (await GetAsync(browser, "/me")).GetProperty("id").GetGuid();

    /// <param name="site">Where.</param>
    /// <param name="instructor">Its instructor, if it needs one.</param>
    /// <param name="behindAccount">An existing account for the learner who is behind.</param>
    private static Task<Classroom> CreateClassAsync(
        TestSite site, Guid? instructor, Guid? behindAccount) => site.DatabaseAsync(async database =>
    {
        var now = site.Time.GetUtcNow();
        var start = now.AddDays(-30);
        var classroom = new Classroom { Id = Guid.NewGuid(), Name = "신입 교육", TimeZone = "Asia/Seoul", CreatedAt = start };
        (classroom.PaceStartsAt, classroom.CompleteBy) = (start, now.AddDays(20));
        var reports = Enumerable.Range(1, 2).Select(number => new Assignment
        {
            Id = Guid.NewGuid(),
            ClassId = classroom.Id,
            Kind = AssignmentKind.Offline,
            Title = $"보고서 {number}",
            Weight = 100,
            CreatedAt = start.AddSeconds(number),
        }).ToList();
        var rule = new ClassRule { Assignments = [.. reports.Select(report => new LeastResult(report.Id.ToString(), 70))] };
        database.Add(classroom);
        database.AddRange(reports);
        database.Add(new StoredClassRule { ClassId = classroom.Id, Rule = CompletionJson.Write(rule), ChangedAt = start });
        if (instructor is not null)
            database.Add(new ClassMember { Id = Guid.NewGuid(), ClassId = classroom.Id, UserId = instructor, Role = ClassRole.Instructor });

        AddLearner("done", AddAccount("done"), 90, 80);
        AddLearner("on-track", AddAccount("on-track"), 75);
        AddLearner("behind", behindAccount ?? AddAccount("behind"), 40);
        AddLearner("silent", AddAccount("silent", wantsMail: false));
        AddLearner("expected", null);
        database.Add(new RosterOptOut { MemberId = AddLearner("unsubscribed", null), At = now });
        AddAccount("elsewhere", wantsMail: false);
        AddLearner("elsewhere", null);
        await database.SaveChangesAsync(Token);
        return classroom;

        Guid AddAccount(string name, bool wantsMail = true) => database.Add(new User
        {
            Id = Guid.NewGuid(),
            UserName = name,
            DisplayName = name,
            Email = $"{name}@example.com",
            NoClassMail = !wantsMail,
            CreatedAt = start,
        }).Entity.Id;

        // Those with an account began 25 days ago, and got their grades 20 and 10 days ago.
        Guid AddLearner(string name, Guid? account, params int[] grades)
        {
            var id = Guid.NewGuid();
            database.Add(new ClassMember
            {
                Id = id,
                ClassId = classroom.Id,
                UserId = account,
                Name = name,
                Email = $"{name}@example.com",
                Department = account is null ? "영업" : "개발",
                AddedAt = start,
            });
            if (account is { } learner)
            {
                database.Add(new Attempt
                {
                    Id = Guid.NewGuid(),
                    LearnerId = learner,
                    Kind = AttemptKind.ChapterQuiz,
                    Scope = "1",
                    StartedAt = now.AddDays(-25),
                    MaxPoints = "1",
                });
            }

            database.AddRange(grades.Select((grade, index) => new AssignmentStanding
            {
                AssignmentId = reports[index].Id,
                MemberId = id,
                Given = grade * 10_000,
                DecidedAt = now.AddDays(-20 + (10 * index)),
            }));
            return id;
        }
    });
}
