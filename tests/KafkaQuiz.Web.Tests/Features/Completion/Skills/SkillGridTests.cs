using System.IO.Compression;
using System.Net;
using System.Text.Json;
using AngleSharp.Dom;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Privacy;
using KafkaQuiz.Data.WorkLogs;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Tests.Features.Classes;
using KafkaQuiz.Web.Tests.Features.Exams;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.EntityFrameworkCore;
using static KafkaQuiz.Web.Tests.Features.Completion.Skills.SkillSteps;
using static KafkaQuiz.Web.Tests.Features.Exams.ExamRoom;

namespace KafkaQuiz.Web.Tests.Features.Completion.Skills;

/// <summary>What a manager finds on the grid, and does from it.</summary>
[Trait("Category", "Slow")]
[Trait("Category", "BothDatabases")]
public sealed class SkillGridTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_manager_finds_by_links_who_is_qualified_who_expires_and_what_each_team_is_weakest_at()
    {
        await using var room = await OpenAsync();
        var manager = await room.AddManagerAsync();
        string lab = await room.AssignAsync(new { what = $"lab:{ResetLab}" });
        await room.AssignAsync(new { what = $"lab:{DesignLab}" });
        await room.RequireScoreAsync(lab, 60);
        var (ann, bob) = (await room.AddLearnerAsync("Ann", "Data"), await room.AddLearnerAsync("Bob", "Data"));
        var (cho, dan) = (await room.AddLearnerAsync("Cho", "Data Platform"), await room.AddLearnerAsync("Dan", "Data Platform"));
        var session = await room.PassAsync(ann, ResetLab, usedHints: false);
        await room.PassAsync(bob, ResetLab, usedHints: false);
        await room.PassAsync(dan, DesignLab, usedHints: false);
        await room.CompleteAsync(ann, done => done.ValidUntil = room.Minute.AddYears(1));
        await room.CompleteAsync(bob, done => done.ValidUntil = room.Minute.AddDays(20));
        await room.CompleteAsync(cho, done => done.ValidUntil = room.Minute.AddDays(-1));
        await room.CompleteAsync(dan, done => done.RevokedAt = room.Minute);

        var page = await manager.OpenAsync("/skills");
        Assert.Equal("4명 중 2명", page.QuerySelector(".skill-figure")!.TextContent);
        Assert.Contains("토픽 설계", page.QuerySelector("#weakest")!.TextContent, StringComparison.Ordinal);
        Assert.Equal(["토픽 설계", "오프셋 재설정"], page.QuerySelectorAll(".weakest").Select(cell => ReadColumnTitle(page, cell)));
        Assert.Equal(["Ann", "Bob"], await FollowAsync(".skill-figure a"));
        Assert.Equal(["Bob"], await FollowAsync("#qualified a[href$=expiring]"));
        Assert.Equal(["Cho"], await FollowAsync("#needs-you a[href$=expired]"));
        Assert.Equal(["Ann", "Bob"], await FollowAsync(".skill-department th a"));

        // A cell tells a manager which lab and when, and opens the work log for the staff.
        await FollowAsync("a.unaided");
        Assert.Contains("2", manager.Page.QuerySelector($"#{Reset} time")!.TextContent, StringComparison.Ordinal);
        Assert.Empty(manager.Page.QuerySelectorAll("a[href*='/log']"));
        var cell = (await room.Instructor.OpenAsync(room.GridPage())).QuerySelector("a.unaided")!;
        Assert.Equal($"{lab["/api/v1".Length..]}/members/{ann.Member}/log?session={session}", cell.GetAttribute("href"));

        // The API, the workbook and the report of completions agree with the page.
        var grid = await CallAsync(manager, HttpMethod.Get, room.GridApi());
        var report = await CallAsync(manager, HttpMethod.Get, $"/api/v1/completions?of=classes&state=all&class={room.ClassId}");
        string[] statuses = ["Ann completed", "Bob completed", "Cho expired", "Dan revoked"];
        Assert.Equal(statuses, ListStatuses(grid.GetProperty("people")));
        Assert.Equal(statuses, ListStatuses(report.GetProperty("completions")));
        string workbook = await ReadWorkbookAsync(manager, room.GridApi() + "/grid.xlsx?status=qualified");
        Assert.Contains("Bob", workbook, StringComparison.Ordinal);
        Assert.DoesNotContain("Cho", workbook, StringComparison.Ordinal);

        async Task<List<string>> FollowAsync(string link)
        {
            var next = await manager.OpenAsync(page.QuerySelector(link)!.GetAttribute("href")!);
            return [.. next.QuerySelectorAll(".skill-person th").Select(name => name.TextContent)];
        }
    }

    [Fact]
    public async Task A_team_has_no_weakest_skill_while_its_skills_are_level_or_all_strong()
    {
        await using var room = await OpenAsync();
        await room.RequireScoreAsync(await room.AssignAsync(new { what = $"lab:{ResetLab}" }), 60);
        await room.AssignAsync(new { what = $"lab:{DesignLab}" });
        await room.AddLearnerAsync("Ann", "Not started");
        await room.PassAsync(await room.AddLearnerAsync("Bob", "Uneven"), ResetLab, usedHints: false);
        for (int number = 0; number < 4; number++)
        {
            var learner = await room.AddLearnerAsync($"Employee {number}", "Strong");
            await room.PassAsync(learner, ResetLab, usedHints: false);
            await room.PassAsync(learner, DesignLab, usedHints: number == 0);
        }

        var marked = Assert.Single((await room.Instructor.OpenAsync(room.GridPage())).QuerySelectorAll(".weakest"));

        Assert.Contains("Uneven", marked.Closest("tr")!.TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_weakest_skill_has_a_common_mistake_once_two_people_made_it_in_assigned_work()
    {
        await using var room = await OpenAsync();
        var manager = await room.AddManagerAsync();
        await room.RequireScoreAsync(await room.AssignAsync(new { what = $"lab:{ResetLab}" }), 60);

        await MakeMistakeAsync(isAssigned: true);
        await MakeMistakeAsync(isAssigned: false);
        Assert.Null((await manager.OpenAsync(room.GridPage())).QuerySelector("#common-mistake"));

        await MakeMistakeAsync(isAssigned: true);
        var mistake = (await manager.OpenAsync(room.GridPage())).QuerySelector("#common-mistake")!;
        Assert.Contains("2명", mistake.TextContent, StringComparison.Ordinal);
        Assert.NotNull(mistake.QuerySelector(".skill-ask"));
        Assert.DoesNotContain("own-group", mistake.TextContent, StringComparison.Ordinal);

        async Task MakeMistakeAsync(bool isAssigned)
        {
            var learner = await room.EnrolAsync();
            var session = await room.PassAsync(learner, ResetLab, usedHints: true, row => row.StartedAsAssigned = isAssigned);
            var at = room.Site.Time.GetUtcNow();
            const string Text = "kafka-consumer-groups.sh --group own-group --reset-offsets --to-latest --execute";
            var effects = new[] { new { kind = "failed", task = "read-all" } };
            string content = JsonSerializer.Serialize(new { number = 1, at, kind = "command", text = Text, effects });
            var step = new WorkLogStep { SessionId = session, Number = 1, At = at, IsKey = true, IsHarmful = true, Content = content };
            await room.StoreWorkAsync(learner, [step]);
        }
    }

    [Fact]
    public async Task Only_the_staff_and_education_managers_are_let_in_and_their_look_is_logged()
    {
        await using var room = await OpenAsync();
        var (learner, manager, stranger) = (await room.AddLearnerAsync("Ann", "Data"), await room.AddManagerAsync(), room.Site.Browser());
        await ClassPeople.AccountAsync(room.Site, stranger, Roles.Instructor);
        string[] paths = ["", "/grid.xlsx", $"/members/{learner.Member}"];
        string[] addresses = [.. paths.SelectMany(path => new[] { room.GridPage() + path, room.GridApi() + path })];

        foreach (string address in addresses)
        {
            int logged = await CountLooksAsync();
            Assert.Equal(HttpStatusCode.NotFound, await StatusAsync(learner.Browser, HttpMethod.Get, address));
            Assert.Equal(HttpStatusCode.NotFound, await StatusAsync(stranger, HttpMethod.Get, address));
            Assert.Equal(HttpStatusCode.OK, await StatusAsync(manager, HttpMethod.Get, address));
            Assert.Equal(logged + 1, await CountLooksAsync());
        }

        Assert.Equal(HttpStatusCode.NotFound, await SetDeadlineAsync(room, learner.Browser, "Data", Day(room, 3)));
        Assert.Equal(HttpStatusCode.NotFound, await SetDeadlineAsync(room, stranger, "Data", Day(room, 3)));
        await CallAsync(room.Instructor, HttpMethod.Put, room.Address + "/completion/rule", new { noCompletion = true });
        foreach (string address in addresses)
        {
            Assert.Equal(HttpStatusCode.NotFound, await StatusAsync(manager, HttpMethod.Get, address));
            Assert.Equal(HttpStatusCode.OK, await StatusAsync(room.Instructor, HttpMethod.Get, address));
        }

        Task<int> CountLooksAsync() => room.Site.DatabaseAsync(database => database.Set<AccessRecord>().CountAsync(Token));
    }

    [Fact]
    public async Task A_departments_deadline_applies_to_exactly_its_people_and_to_later_ones_but_moves_no_personal_date()
    {
        await using var room = await OpenAsync();
        var manager = await room.AddManagerAsync();
        var (ann, bob) = (await room.AddLearnerAsync("Ann", "Data"), await room.AddLearnerAsync("Bob", "Data"));
        var other = await room.AddLearnerAsync("Cho", "Data Platform", Roles.EducationManager);

        var page = await manager.OpenAsync(room.GridPage());
        await manager.OpenAsync(page.QuerySelector("#needs-you a.button")!.GetAttribute("href")!);
        await manager.SubmitAsync(room.GridPage() + "/department-deadline", ("completeBy", Day(room, 10)));
        await CallAsync(manager, HttpMethod.Put, $"{room.Address}/completion/{bob.Member}/deadline", new { completeBy = Day(room, 30) });
        var later = await room.AddLearnerAsync("Dan", "Data");
        Assert.Equal(HttpStatusCode.NoContent, await SetDeadlineAsync(room, manager, "Data", Day(room, 5)));

        Assert.Equal((Day(room, 5), Day(room, 5)), (await ReadDeadlineAsync(ann), await ReadDeadlineAsync(later)));
        Assert.Equal((Day(room, 30), ""), (await ReadDeadlineAsync(bob), await ReadDeadlineAsync(other)));
        foreach (var learner in new[] { ann, other }) await learner.Browser.OpenAsync($"/classes/{room.ClassId}");
        Assert.Equal(HttpStatusCode.BadRequest, await SetDeadlineAsync(room, other.Browser, "Data Platform", Day(room, 5)));
        (string?, string?)[] wrong = [("Dat", Day(room, 5)), ("", Day(room, 5)), (null, Day(room, 5)), ("Data", null), ("Data", Day(room, -1))];
        foreach (var (department, day) in wrong) Assert.Equal(HttpStatusCode.BadRequest, await SetDeadlineAsync(room, manager, department, day));

        room.Site.Time.Advance(TimeSpan.FromDays(7));
        manager = await room.AddManagerAsync();
        await room.AddLearnerAsync("Eve", "Data");
        Assert.Equal(2, await CountAsync(manager, room.GridApi() + "?status=overdue"));
        Assert.Equal(2, await CountAsync(manager, "/api/v1/completions?state=overdue"));
        Assert.Equal(HttpStatusCode.NoContent, await SetDeadlineAsync(room, manager, "Data", ""));
        Assert.Equal(0, await CountAsync(manager, room.GridApi() + "?status=overdue"));

        async Task<string> ReadDeadlineAsync(Examinee learner)
        {
            var own = await CallAsync(learner.Browser, HttpMethod.Get, room.Address + "/completion/own");
            var at = own.GetProperty("completeBy").Deserialize<DateTimeOffset?>();
            return at is null ? "" : ClassCalendar.WriteDay(Seoul.GetDay(at.Value));
        }
    }

    [Fact]
    public async Task A_bulk_issue_for_one_department_takes_no_similar_name_and_its_certificates_can_be_found_later()
    {
        await using var room = await OpenAsync();
        var manager = await room.AddManagerAsync();
        foreach (var (name, department) in new[] { ("Ann", "Data"), ("Bob", "Data Platform"), ("Cho", "") })
            await room.CompleteAsync(await room.AddLearnerAsync(name, department));
        await room.AddLearnerAsync("Dan", "Data");
        await room.AddLearnerAsync("Eve", "Data Platform");
        const string Report = "/api/v1/completions?of=classes";
        Assert.Equal(2, await CountAsync(manager, Report + "&state=all&department=Data"));
        Assert.Equal(1, await CountAsync(manager, Report + "&state=all&department=-"));

        await manager.OpenAsync("/completions?of=classes&department=Data");
        await manager.SubmitAsync("/completions/certificates");
        string first = manager.Page.QuerySelector("#made")!.GetAttribute("href")!;
        var rest = await CallAsync(manager, HttpMethod.Post, "/api/v1/completions/certificates?of=classes");

        Assert.Equal(2, rest.GetProperty("certificates").GetArrayLength());
        Assert.Equal(2, await CountAsync(manager, $"{Report}&batch={rest.GetProperty("batch").GetGuid()}"));
        var page = await manager.OpenAsync(first);
        Assert.Equal(["Ann"], page.QuerySelectorAll("tbody th").Select(name => name.TextContent));
        Assert.Equal(2, page.QuerySelectorAll("#batches li").Length);
        var again = await CallAsync(manager, HttpMethod.Post, "/api/v1/completions/certificates?of=classes");
        Assert.Equal(JsonValueKind.Null, again.GetProperty("batch").ValueKind);
    }

    [Fact]
    public async Task A_large_class_opens_with_its_departments_pages_its_people_and_shows_them_as_they_are_now()
    {
        await using var room = await OpenAsync();
        await room.AssignAsync(new { what = $"lab:{ResetLab}" });
        var learner = await room.AddLearnerAsync("Ann", "Data");
        await room.StoreAsync(Enumerable.Range(100, 120).Select(number => new ClassMember
        {
            Id = Guid.NewGuid(),
            ClassId = room.ClassId,
            Name = $"Employee {number}",
            Department = "Payments",
            AddedAt = room.Minute,
        }));

        var page = await room.Instructor.OpenAsync(room.GridPage());
        Assert.Equal((2, 0), (page.QuerySelectorAll(".skill-department").Length, page.QuerySelectorAll(".skill-person").Length));
        page = await room.Instructor.OpenAsync(room.GridPage() + "?department=Payments&page=3");
        Assert.Equal(20, page.QuerySelectorAll(".skill-person").Length);
        await room.PassAsync(learner, ResetLab, usedHints: false);
        page = await room.Instructor.OpenAsync(room.GridPage() + "?department=Data");
        Assert.Contains("100%", page.QuerySelector(".skill-share.high")!.TextContent, StringComparison.Ordinal);
        Assert.Single(page.QuerySelectorAll("a.unaided"));
    }

    private static ClassCalendar Seoul => new(new Classroom { TimeZone = "Asia/Seoul" });

    private static string Day(ExamRoom room, int days) => ClassCalendar.WriteDay(Seoul.GetDay(room.Minute).AddDays(days));

    private static Task<HttpStatusCode> SetDeadlineAsync(ExamRoom room, TestBrowser browser, string? department, string? completeBy) =>
        StatusAsync(browser, HttpMethod.Put, room.GridApi() + "/department-deadline", new { department, completeBy });

    private static async Task<int> CountAsync(TestBrowser browser, string address) =>
        (await CallAsync(browser, HttpMethod.Get, address)).GetProperty("total").GetInt32();

    private static IEnumerable<string> ListStatuses(JsonElement people) =>
        people.EnumerateArray().Select(person => $"{person.GetProperty("name")} {person.GetProperty("status")}").Order(StringComparer.Ordinal);

    private static string ReadColumnTitle(IDocument page, IElement share)
    {
        int column = share.Closest("tr")!.Children.ToList().IndexOf(share.Closest("td")!);
        return page.QuerySelectorAll("#skill-grid thead th")[column].TextContent;
    }

    private static async Task<string> ReadWorkbookAsync(TestBrowser browser, string address)
    {
        using var file = new MemoryStream(await browser.Http.GetByteArrayAsync(new Uri(address, UriKind.Relative), Token));
        await using var archive = new ZipArchive(file);
        var parts = new List<string>();
        foreach (var entry in archive.Entries.Where(entry => entry.FullName.StartsWith("xl/", StringComparison.Ordinal)))
        {
            using var reader = new StreamReader(await entry.OpenAsync(Token));
            parts.Add(await reader.ReadToEndAsync(Token));
        }

        return string.Concat(parts);
    }
}
