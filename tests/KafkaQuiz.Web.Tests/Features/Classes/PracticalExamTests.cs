using System.Globalization;
using System.Net;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Web.Tests.Labs;
using Microsoft.EntityFrameworkCore;
using static KafkaQuiz.Web.Tests.Features.Classes.ExamRoom;

namespace KafkaQuiz.Web.Tests.Features.Classes;

/// <summary>A lab with a time limit: one attempt on a fresh cluster, without hints, and without a review until the release.</summary>
public sealed class PracticalExamTests
{
    private const string Lab = IncidentPageTests.Lab;

    [Fact]
    public async Task An_exam_has_a_fresh_cluster_and_no_hint_review_or_restart_until_its_results_are_released()
    {
        await using var room = await OpenAsync();
        var learner = await room.EnrolAsync();
        var browser = learner.Browser;
        var practice = await PracticeSession.StartAsync(room.Site, Lab, browser);
        await IncidentPageTests.SolveAsync(room.Site, practice);
        await browser.SubmitAsync($"{practice.Path}/evaluate");
        var exam = await room.AssignAsync(new { what = $"lab:{Lab}", practicalExam = true, minutes = 30, release = "by-hand" });

        var work = await BeginExamAsync(room, learner, exam);
        var session = $"/api/v1/lab-sessions/{work.Session}";
        var verdict = await CallAsync(browser, HttpMethod.Post, session + "/evaluations");
        var restarted = await CallAsync(browser, HttpMethod.Post, $"/api/v1/labs/{Lab}/sessions", new { restart = true });

        Assert.NotEqual(practice.Session, work.Session);
        Assert.Equal(0, verdict.GetProperty("points").GetDecimal());
        Assert.All(verdict.GetProperty("tasks").EnumerateArray(), task => Assert.Null(task.GetProperty("hint").GetString()));
        Assert.Equal(work.Session, restarted.GetProperty("id").GetGuid());
        Assert.Equal(HttpStatusCode.NotFound, await StatusAsync(browser, HttpMethod.Delete, session + "/cluster"));
        Assert.Equal(work.Session, (await BeginExamAsync(room, learner, exam)).Session);

        await IncidentPageTests.SolveAsync(room.Site, work);
        await browser.SubmitAsync($"{work.Path}/evaluate");
        var change = await StatusAsync(browser, HttpMethod.Put, session + "/answers", new { answers = new { evidence = "another guess" } });
        Assert.InRange((int)change, 400, 422);
        room.Site.Time.Advance(TimeSpan.FromMinutes(31));
        await browser.OpenAsync($"/labs/{Lab}");
        Assert.DoesNotContain(IncidentPageTests.ReviewHeading, browser.Text, StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.UnprocessableEntity, await StatusAsync(browser, HttpMethod.Post, session + "/review"));
        Assert.Null(await ResultAsync(learner, exam));

        await StatusAsync(room.Instructor, HttpMethod.Post, exam + "/release");
        await CallAsync(browser, HttpMethod.Post, session + "/review");
        await browser.OpenAsync($"/labs/{Lab}");
        Assert.Contains(IncidentPageTests.ReviewHeading, browser.Text, StringComparison.Ordinal);
        Assert.InRange((await ResultAsync(learner, exam))!.Value, 1, 100);
    }

    [Fact]
    public async Task An_exam_shows_no_time_estimate_no_advice_to_restart_and_no_kind_of_cluster_beside_its_score()
    {
        await using var room = await OpenAsync();
        var learner = await room.EnrolAsync();
        var browser = learner.Browser;
        await PracticeSession.StartAsync(room.Site, Lab, browser);
        await browser.OpenAsync($"/labs/{Lab}");
        Assert.Contains("예상 소요 시간", browser.Page.QuerySelector(".lab-header")!.TextContent, StringComparison.Ordinal);
        Assert.Contains("다시 시작", browser.Page.QuerySelector(".lab")!.TextContent, StringComparison.Ordinal);

        var exam = await room.AssignAsync(new { what = $"lab:{Lab}", practicalExam = true, minutes = 10 });
        var work = await BeginExamAsync(room, learner, exam);
        await browser.SubmitAsync($"{work.Path}/evaluate");
        Assert.DoesNotContain("예상 소요 시간", browser.Page.QuerySelector(".lab-header")!.TextContent, StringComparison.Ordinal);
        Assert.DoesNotContain("다시 시작", browser.Page.QuerySelector(".lab")!.TextContent, StringComparison.Ordinal);

        await IncidentPageTests.SolveAsync(room.Site, work);
        await browser.SubmitAsync($"{work.Path}/evaluate");
        room.Site.Time.Advance(TimeSpan.FromMinutes(11));
        await browser.OpenAsync($"/classes/{room.ClassId}");
        Assert.Matches(@"\d", browser.Page.QuerySelector(".work .badge.accent")!.TextContent);
        Assert.DoesNotContain("연습 클러스터", browser.Page.QuerySelector(".work")!.TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Neither_earlier_practice_nor_work_after_the_time_limit_counts_and_there_is_no_second_attempt()
    {
        await using var room = await OpenAsync();
        var learner = await room.EnrolAsync();
        var exam = await room.AssignAsync(new { what = $"lab:{Lab}", practicalExam = true, minutes = 10, accessCode = "room 4711" });
        var practice = await PracticeSession.StartAsync(room.Site, Lab, learner.Browser);
        await IncidentPageTests.SolveAsync(room.Site, practice);
        await learner.Browser.SubmitAsync($"{practice.Path}/evaluate");
        Assert.Equal(HttpStatusCode.BadRequest, await StatusAsync(learner.Browser, HttpMethod.Post, exam + "/start"));

        var work = await BeginExamAsync(room, learner, exam, new { accessCode = "room 4711" });
        await learner.Browser.SubmitAsync($"{work.Path}/evaluate");
        Assert.Null(learner.Browser.Page.QuerySelector(".lab-header .badge.good"));
        await learner.Browser.OpenAsync($"/classes/{room.ClassId}");
        await learner.Browser.OpenAsync(learner.Browser.Page.QuerySelector(".work h3 a")!.GetAttribute("href")!);
        var listed = learner.Browser.Page.QuerySelectorAll(".work-attempts li > a + span");
        Assert.NotEmpty(listed);
        Assert.All(listed, points => Assert.StartsWith("0 / ", points.TextContent, StringComparison.Ordinal));
        await learner.Browser.OpenAsync($"/labs/{Lab}");
        Assert.Equal("in-progress", await AssignedLabTests.StateAsync(room, exam));
        room.Site.Time.Advance(TimeSpan.FromMinutes(10));
        Assert.Equal("handed-in", await AssignedLabTests.StateAsync(room, exam));
        await IncidentPageTests.SolveAsync(room.Site, work);
        await learner.Browser.SubmitAsync($"{work.Path}/evaluate");

        Assert.Contains("실습을 완료했습니다", learner.Browser.Text, StringComparison.Ordinal);
        Assert.Equal(0, await ResultAsync(learner, exam));
        await CallAsync(learner.Browser, HttpMethod.Post, $"/api/v1/labs/{Lab}/sessions", new { restart = true });
        var second = await StatusAsync(learner.Browser, HttpMethod.Post, exam + "/start", new { accessCode = "room 4711" });
        Assert.Equal(HttpStatusCode.BadRequest, second);
    }

    [Fact]
    public async Task Home_and_the_class_page_lead_back_to_a_running_exam_and_offer_no_start_after_its_end()
    {
        await using var room = await OpenAsync();
        var browser = (await room.EnrolAsync()).Browser;
        var exam = await room.AssignAsync(new { what = "lab:first-event", practicalExam = true, minutes = 10 });
        await CallAsync(browser, HttpMethod.Post, exam + "/start");

        await browser.OpenAsync("/");
        Assert.Equal("시험 응시 중", browser.Page.QuerySelector(".next-step .eyebrow")!.TextContent);
        Assert.Equal("/labs/first-event", browser.Page.QuerySelector(".next-step a.primary")!.GetAttribute("href"));
        await browser.OpenAsync($"/classes/{room.ClassId}");
        Assert.Contains("종료 시각", browser.Page.QuerySelector(".work")!.TextContent, StringComparison.Ordinal);
        Assert.Equal("이어서 풀기", browser.Page.QuerySelector(".work button")!.TextContent);

        room.Site.Time.Advance(TimeSpan.FromMinutes(10));
        await browser.OpenAsync($"/classes/{room.ClassId}");
        Assert.Null(browser.Page.QuerySelector(".work form"));
        Assert.NotNull(browser.Page.QuerySelector(".work a[href='/labs/first-event']"));
        await browser.OpenAsync("/");
        Assert.DoesNotContain("시험 응시 중", browser.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("at-once")]
    [InlineData("by-hand")]
    public async Task The_result_page_links_to_the_review_once_the_exam_is_over_and_released_and_offers_no_second_start(string release)
    {
        const string Review = $"a[href='/labs/{Lab}#review']";
        await using var room = await OpenAsync();
        var browser = (await room.EnrolAsync()).Browser;
        var exam = await room.AssignAsync(new { what = $"lab:{Lab}", practicalExam = true, minutes = 10, release });
        await CallAsync(browser, HttpMethod.Post, exam + "/start");
        await browser.OpenAsync($"/classes/{room.ClassId}");
        string result = browser.Page.QuerySelector(".work h3 a")!.GetAttribute("href")!;

        await browser.OpenAsync(result);
        Assert.Null(browser.Page.QuerySelector(Review));
        Assert.Equal("이어서 풀기", browser.Page.QuerySelector("form[action$='/start'] button")!.TextContent);

        room.Site.Time.Advance(TimeSpan.FromMinutes(10));
        if (release == "by-hand")
        {
            await browser.OpenAsync(result);
            Assert.Null(browser.Page.QuerySelector(Review));
            await StatusAsync(room.Instructor, HttpMethod.Post, exam + "/release");
        }

        await browser.OpenAsync(result);
        Assert.NotNull(browser.Page.QuerySelector(Review));
        Assert.Null(browser.Page.QuerySelector("form[action$='/start']"));
    }

    [Fact]
    public async Task An_untitled_exam_is_called_a_practical_exam_and_keeps_its_header_in_the_exported_gradebook()
    {
        await using var room = await OpenAsync();
        var browser = (await room.EnrolAsync()).Browser;
        await room.AssignAsync(new { what = $"lab:{Lab}", practicalExam = true, minutes = 10 });

        await browser.OpenAsync($"/classes/{room.ClassId}");
        string title = browser.Page.QuerySelector(".work h3")!.TextContent;
        var export = new Uri($"/classes/{room.ClassId}/grades.csv", UriKind.Relative);
        string file = await room.Instructor.Http.GetStringAsync(export, TestContext.Current.CancellationToken);

        Assert.StartsWith("실기 시험: ", title, StringComparison.Ordinal);
        Assert.Contains($"\"실습: {title["실기 시험: ".Length..]}\"", file, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_wrong_access_code_is_asked_for_again_and_a_running_exam_is_not_called_submitted()
    {
        await using var room = await OpenAsync();
        var browser = (await room.EnrolAsync()).Browser;
        var exam = await room.AssignAsync(
            new { what = $"lab:{Lab}", practicalExam = true, minutes = 30, release = "by-hand", accessCode = "4711" });
        string start = exam["/api/v1".Length..] + "/start";

        await browser.OpenAsync($"/classes/{room.ClassId}");
        await browser.SubmitAsync(start, ("accessCode", "1147"));
        Assert.Contains("응시 코드가 맞지 않습니다", browser.Text, StringComparison.Ordinal);
        await browser.SubmitAsync(start, ("accessCode", "4711"));
        var work = PracticeSession.Of(room.Site, Lab, browser);
        await IncidentPageTests.SolveAsync(room.Site, work);
        await browser.SubmitAsync($"{work.Path}/evaluate");

        Assert.Contains("제출하지 않아도 이 점수가 반영됩니다", browser.Page.QuerySelector(".lab-done")!.TextContent, StringComparison.Ordinal);
        Assert.Null(browser.Page.QuerySelector(".lab-done a"));
        await browser.OpenAsync($"/classes/{room.ClassId}");
        Assert.Equal("결과 공개 전", browser.Page.QuerySelector(".work .badge")!.TextContent);
    }

    [Fact]
    public async Task A_release_waits_until_the_time_of_a_learner_who_began_later_is_up()
    {
        await using var room = await OpenAsync();
        var (early, late) = (await room.EnrolAsync(), await room.EnrolAsync());
        var releaseAt = room.Minute.AddMinutes(20);
        var exam = await room.AssignAsync(new { what = $"lab:{Lab}", practicalExam = true, minutes = 10, release = "at-time", releaseAt });
        var work = await BeginExamAsync(room, early, exam);
        await early.Browser.SubmitAsync($"{work.Path}/evaluate");
        room.Site.Time.Advance(TimeSpan.FromMinutes(15));
        await BeginExamAsync(room, late, exam);

        room.Site.Time.Advance(TimeSpan.FromMinutes(9));
        Assert.Null(await ResultAsync(early, exam));
        room.Site.Time.Advance(TimeSpan.FromMinutes(3));
        Assert.Equal(0, await ResultAsync(early, exam));
    }

    [Fact]
    public async Task The_lab_page_and_the_exam_page_count_down_to_an_end_that_extra_time_moves()
    {
        await using var room = await OpenAsync();
        var browser = (await room.EnrolAsync()).Browser;
        var exam = await room.AssignAsync(new { what = "lab:first-event", practicalExam = true, minutes = 10 });
        await CallAsync(browser, HttpMethod.Post, exam + "/start");
        await browser.OpenAsync($"/classes/{room.ClassId}");
        string[] pages = ["/labs/first-event", browser.Page.QuerySelector(".work h3 a")!.GetAttribute("href")!];

        foreach (var page in pages)
        {
            var clock = (await browser.OpenAsync(page)).QuerySelector("#exam [data-clock]")!;
            // The database keeps fewer digits of the start than the clock has.
            Assert.InRange(long.Parse(clock.GetAttribute("data-left")!, CultureInfo.InvariantCulture), 599_999, 600_000);
            Assert.Equal(page, clock.GetAttribute("data-page"));
            Assert.NotNull(clock.QuerySelector("[data-clock-end]:not([hidden]) time"));
        }

        string address = browser.Page.QuerySelector("[data-clock]")!.GetAttribute("data-clock")!;
        var before = await CallAsync(browser, HttpMethod.Get, address);
        await StatusAsync(room.Instructor, HttpMethod.Post, exam + "/time", new { minutes = 5, why = "정전" });
        var after = await CallAsync(browser, HttpMethod.Get, address);
        Assert.Equal(before.GetProperty("closesAt").GetDateTimeOffset().AddMinutes(5), after.GetProperty("closesAt").GetDateTimeOffset());
        Assert.Equal(HttpStatusCode.NotFound, await StatusAsync(room.Instructor, HttpMethod.Get, address));
        Assert.Equal(HttpStatusCode.NotFound, await StatusAsync(room.Instructor, HttpMethod.Post, address + "/hand-in"));

        room.Site.Time.Advance(TimeSpan.FromMinutes(15));
        Assert.Equal(HttpStatusCode.NoContent, await StatusAsync(browser, HttpMethod.Post, address + "/hand-in"));
        Assert.Empty(await HandInsAsync(room));
        Assert.Contains("시간이 다 되어", (await browser.OpenAsync(pages[0])).QuerySelector("#exam")!.TextContent, StringComparison.Ordinal);
        Assert.Null(browser.Page.QuerySelector("[data-clock], #hand-in"));
        Assert.Contains("실기 시험 종료", (await browser.OpenAsync(pages[1])).QuerySelector("#exam")!.TextContent, StringComparison.Ordinal);
        Assert.Null(browser.Page.QuerySelector("[data-clock]"));
    }

    [Fact]
    public async Task Handing_in_grades_once_more_ends_the_exam_for_good_and_lets_the_release_go_ahead()
    {
        await using var room = await OpenAsync();
        var (solver, quitter) = (await room.EnrolAsync(), await room.EnrolAsync());
        var releaseAt = room.Minute.AddMinutes(5);
        var exam = await room.AssignAsync(new { what = $"lab:{Lab}", practicalExam = true, minutes = 60, release = "at-time", releaseAt });
        var (solved, quit) = (await BeginExamAsync(room, solver, exam), await BeginExamAsync(room, quitter, exam));
        string api = $"/api/v1/lab-sessions/{quit.Session}/exam";

        await quitter.Browser.SubmitAsync($"{quit.Path}/hand-in");
        Assert.Contains("실기 시험을 제출했습니다", quitter.Browser.Page.QuerySelector("#exam")!.TextContent, StringComparison.Ordinal);
        Assert.Null(quitter.Browser.Page.QuerySelector("[data-clock], #hand-in"));
        room.Site.Time.Advance(TimeSpan.FromMinutes(6));
        await quitter.Browser.SendAgainAsync();
        Assert.Equal(HttpStatusCode.NoContent, await StatusAsync(quitter.Browser, HttpMethod.Post, api + "/hand-in"));
        var entry = Assert.Single(await HandInsAsync(room));
        Assert.Equal(Guid.Empty, entry.By);
        Assert.Equal(entry.At, (await CallAsync(quitter.Browser, HttpMethod.Get, api)).GetProperty("submittedAt").GetDateTimeOffset());

        // Neither extra time nor later work changes it, and the review waits for the release.
        await StatusAsync(room.Instructor, HttpMethod.Post, exam + "/time", new { minutes = 5, why = "정전" });
        await IncidentPageTests.SolveAsync(room.Site, quit);
        await quitter.Browser.SubmitAsync($"{quit.Path}/evaluate");
        Assert.Contains("실습을 완료했습니다", quitter.Browser.Text, StringComparison.Ordinal);
        Assert.DoesNotContain(IncidentPageTests.ReviewHeading, quitter.Browser.Text, StringComparison.Ordinal);
        Assert.Null(await ResultAsync(quitter, exam));

        await IncidentPageTests.SolveAsync(room.Site, solved);
        await StatusAsync(solver.Browser, HttpMethod.Post, $"/api/v1/lab-sessions/{solved.Session}/exam/hand-in");
        Assert.Equal(0, await ResultAsync(quitter, exam));
        Assert.InRange((await ResultAsync(solver, exam))!.Value, 1, 100);
        await solver.Browser.OpenAsync("/");
        Assert.DoesNotContain("시험 응시 중", solver.Browser.Text, StringComparison.Ordinal);
        await solver.Browser.OpenAsync($"/classes/{room.ClassId}");
        Assert.Null(solver.Browser.Page.QuerySelector(".work form"));
        await solver.Browser.OpenAsync(solver.Browser.Page.QuerySelector(".work h3 a")!.GetAttribute("href")!);
        Assert.Contains("실기 시험을 미리 제출했습니다", solver.Browser.Text, StringComparison.Ordinal);
        Assert.Null(solver.Browser.Page.QuerySelector("[data-clock], form[action$='/start']"));
    }

    [Fact]
    public async Task Without_a_free_cluster_the_exam_does_not_start_and_the_attempt_is_kept()
    {
        await using var room = await OpenAsync(site => site.With("KAFKAQUIZ_PRACTICE_CLUSTERS", "1"));
        var (other, learner) = (await room.EnrolAsync(), await room.EnrolAsync());
        var exam = await room.AssignAsync(new { what = $"lab:{Lab}", practicalExam = true, minutes = 10 });
        var occupying = await PracticeSession.StartAsync(room.Site, "first-event", other.Browser);

        Assert.Equal(HttpStatusCode.BadRequest, await StatusAsync(learner.Browser, HttpMethod.Post, exam + "/start"));

        await CallAsync(other.Browser, HttpMethod.Delete, $"/api/v1/lab-sessions/{occupying.Session}/cluster");
        room.Site.Time.Advance(TimeSpan.FromMinutes(11));
        var work = await BeginExamAsync(room, learner, exam);
        await learner.Browser.SubmitAsync($"{work.Path}/evaluate");
        Assert.Equal(0, await ResultAsync(learner, exam));
    }

    [Fact]
    public async Task A_start_postpones_the_release_unless_it_finds_no_cluster()
    {
        await using var room = await OpenAsync(site => site.With("KAFKAQUIZ_PRACTICE_CLUSTERS", "1"));
        var (first, second) = (await room.EnrolAsync(), await room.EnrolAsync());
        var releaseAt = room.Minute.AddMinutes(5);
        var exam = await room.AssignAsync(
            new { what = "lab:first-event", practicalExam = true, minutes = 10, release = "at-time", releaseAt });
        Task<Assignment> ReadAsync() => room.Site.DatabaseAsync(database => database.Set<Assignment>().AsNoTracking()
            .SingleAsync(assignment => assignment.ClassId == room.ClassId, TestContext.Current.CancellationToken));
        var occupying = await PracticeSession.StartAsync(room.Site, "six-partitions", first.Browser);

        Assert.Equal(HttpStatusCode.BadRequest, await StatusAsync(second.Browser, HttpMethod.Post, exam + "/start"));
        Assert.Equal(releaseAt, (await ReadAsync()).ReleaseAt);

        await CallAsync(first.Browser, HttpMethod.Delete, $"/api/v1/lab-sessions/{occupying.Session}/cluster");
        await CallAsync(second.Browser, HttpMethod.Post, exam + "/start");
        Assert.True((await ReadAsync()).ReleaseAt >= releaseAt.AddMinutes(5));
    }

    [Fact]
    public async Task A_script_that_sends_minutes_with_every_assignment_still_gets_an_ordinary_lab()
    {
        await using var room = await OpenAsync();

        await room.AssignAsync(new { what = "lab:first-event", minutes = 30, release = "by-hand" });

        var stored = await room.Site.DatabaseAsync(database => database.Set<Assignment>()
            .SingleAsync(assignment => assignment.ClassId == room.ClassId, TestContext.Current.CancellationToken));
        Assert.Equal(0, stored.Minutes);
        Assert.Equal(ResultRelease.AtOnce, stored.Release);
    }

    private static Task<List<GradeChange>> HandInsAsync(ExamRoom room) => room.Site.DatabaseAsync(database =>
        database.Set<GradeChange>().AsNoTracking().Where(change => change.Kind == GradeChangeKind.HandedInEarly)
            .ToListAsync(TestContext.Current.CancellationToken));

    private static async Task<PracticeSession> BeginExamAsync(ExamRoom room, Examinee learner, string exam, object? body = null)
    {
        await CallAsync(learner.Browser, HttpMethod.Post, exam + "/start", body);
        await learner.Browser.OpenAsync($"/labs/{Lab}");
        Assert.NotNull(learner.Browser.Page.QuerySelector("#exam"));
        return PracticeSession.Of(room.Site, Lab, learner.Browser);
    }
}
