using System.Globalization;
using System.Text.Json;
using System.Text.RegularExpressions;
using AngleSharp.Dom;
using KafkaQuiz.Assessment.Progress.Queue;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Labs;
using KafkaQuiz.Web.Tests.Features.Accounts;
using KafkaQuiz.Web.Tests.Features.Labs;
using KafkaQuiz.Web.Tests.Features.Quizzes;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace KafkaQuiz.Web.Tests.Features.Home;

/// <summary>The pages follow one queue, and the map shows where it leads.</summary>
public sealed class StudyQueuePageTests(TestSite site) : IClassFixture<TestSite>
{
    /// <summary>The seed fixes what the learner does; the server draws the questions.</summary>
    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public async Task Whatever_a_learner_does_all_pages_name_the_same_next_step_and_time_left(int seed)
    {
        var random = new Random(seed);
        var sections = TestSite.RealCourse.Course.Sections.Where(section => section.Chapter <= 4).ToList();
        var player = new QuizPlayer(site, "en");
        var browser = player.Browser;
        await browser.SignUpByApiAsync();
        var results = new List<string>();
        for (int turn = 0; turn < 9; turn++)
        {
            site.Time.Advance(TimeSpan.FromHours(random.Next(3) == 0 ? 25 : 1));
            if (turn == 4)
            {
                string day = site.Time.GetUtcNow().AddDays(14).ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);
                (await browser.CallAsync(HttpMethod.Put, "/api/v1/review/exam", new { day, minutesPerDay = 10 * seed })).Dispose();
            }

            var section = sections[random.Next(sections.Count)];
            bool isQuiz = random.Next(3) == 0;
            await (isQuiz
                ? player.StartAsync($"/chapters/{section.Chapter}", AttemptKind.ChapterQuiz, FeedbackTiming.End)
                : player.StartAsync($"/sections/{section.Id}", AttemptKind.SectionPractice, FeedbackTiming.End));
            if (turn != 2 * seed)
            {
                await AnswerAsync(player, right: random.Next(isQuiz ? 21 : 11));
                results.Add($"/attempts/{player.Attempt}");
            }

            if (random.Next(4) == 0) results.Add(await SitMockExamAsync(browser, random));

            var home = await browser.OpenAsync("/");
            await AssertOneTimeLeftAsync(browser, home, section.Chapter);
            string step = ReadStep(home);
            foreach (string address in results.TakeLast(2).Concat(["/progress", "/review"]))
                Assert.Equal((address, step), (address, ReadStep(await browser.OpenAsync(address))));

            if (step.Split('/', '#') is not [_, "sections" or "chapters", var scope, ..]) continue;

            // A mock exam may lead to an optional chapter, which the map does not have.
            if (!TestSite.RealCourse.IsOptional(scope))
                Assert.StartsWith(step.Split('#')[0], Assert.Single(home.QuerySelectorAll(".map [aria-current]")).GetAttribute("href"));
            Assert.Equal(scope, (await GetAsync(browser, "/progress")).GetProperty("next").GetProperty("scope").GetString());
            if (scope.Split('.') is [var chapter, _]) Assert.Equal(step, ReadStep(await browser.OpenAsync($"/chapters/{chapter}")));
        }
    }

    [Fact]
    public async Task After_a_failed_quiz_its_weakest_idea_comes_before_an_old_review_and_the_questions_are_folded()
    {
        var player = new QuizPlayer(site, "en");
        await player.StartAsync("/sections/1.1", AttemptKind.SectionPractice, FeedbackTiming.End);
        await AnswerAsync(player, right: 0);
        site.Time.Advance(TimeSpan.FromDays(1));
        (await player.Browser.CallAsync(HttpMethod.Post, "/api/v1/review", new { questions = 5 })).Dispose();
        Assert.StartsWith("/attempts/", ReadStep(await player.Browser.OpenAsync("/")));
        site.Time.Advance(TimeSpan.FromDays(1));

        await player.StartAsync("/chapters/4", AttemptKind.ChapterQuiz, FeedbackTiming.End);
        await AnswerAsync(player, right: 6);

        var result = player.Browser.Page;
        Assert.Matches(@"^/sections/4\.\d#practice$", ReadStep(result));
        Assert.Matches(@"^\d+%$", result.QuerySelector(".score .meter span")!.TextContent);
        Assert.Equal(14, result.QuerySelectorAll(".missed-answer:not([open]) > .question").Length);
        Assert.Empty(result.QuerySelectorAll(".quiz > .question"));
        var home = await player.Browser.OpenAsync("/");
        Assert.Equal(ReadStep(result), ReadStep(home));
        Assert.StartsWith("/attempts/", home.QuerySelector(".queue li a")!.GetAttribute("href"));
        await player.Browser.OpenAsync("/review");
        Assert.DoesNotContain("nothing to review", player.Browser.Text, StringComparison.OrdinalIgnoreCase);
    }

    [Fact]
    public async Task A_finished_lab_leads_to_the_weak_idea_that_the_home_page_names()
    {
        var player = new QuizPlayer(site);
        await player.StartAsync("/sections/4.3", AttemptKind.SectionPractice, FeedbackTiming.End);
        await AnswerAsync(player, right: 2);
        var learner = (await GetAsync(player.Browser, "/me")).GetProperty("id").GetGuid();
        await using var scope = site.Services.CreateAsyncScope();

        var next = await scope.ServiceProvider.GetRequiredService<NextSteps>()
            .AfterAsync(learner, TestSite.RealCourse.Lab("share-the-load")!, TestContext.Current.CancellationToken);

        Assert.Equal(ReadStep(await player.Browser.OpenAsync("/")), next.InPlan!.Href);
        Assert.NotNull((await player.Browser.OpenAsync("/sections/4.3")).QuerySelector("#practice button[name=objective]"));
    }

    [Theory]
    [InlineData("read-the-alerts", "21.2", "21.1")]
    [InlineData("six-partitions", "3.3", "3.1")]
    public async Task A_finished_lab_leads_to_its_own_section_and_says_so_if_it_goes_back_instead(string id, string own, string earlier)
    {
        var player = new QuizPlayer(site);
        await player.Browser.SignUpByApiAsync();
        var learner = (await GetAsync(player.Browser, "/me")).GetProperty("id").GetGuid();
        Assert.Equal((own, null), await FindNextAsync());

        await player.StartAsync($"/sections/{own}", AttemptKind.SectionPractice, FeedbackTiming.End);
        await AnswerAsync(player, right: int.MaxValue);
        Assert.Equal((earlier, earlier), await FindNextAsync());

        async Task<(string Step, string? GoesBackTo)> FindNextAsync()
        {
            await using var scope = site.Services.CreateAsyncScope();
            var next = await scope.ServiceProvider.GetRequiredService<NextSteps>()
                .AfterAsync(learner, TestSite.RealCourse.Lab(id)!, TestContext.Current.CancellationToken);
            return (next.Step!.Scope, next.FindEarlierSection(TestSite.RealCourse));
        }
    }

    [Fact]
    public async Task The_page_of_a_finished_lab_explains_a_step_back()
    {
        var player = new QuizPlayer(site, "en");
        await player.StartAsync("/sections/3.3", AttemptKind.SectionPractice, FeedbackTiming.End);
        await AnswerAsync(player, right: int.MaxValue);
        var work = await PracticeSession.StartAsync(site, "six-partitions", player.Browser);
        await work.RunAsync(
            $"kafka-topics.sh --bootstrap-server localhost:9092 --create --topic {work.Topic} --partitions 6 --replication-factor 3");

        var page = await work.Browser.SubmitAsync($"{work.Path}/evaluate");

        Assert.Equal("/sections/3.1", page.QuerySelector(".lab-done a")!.GetAttribute("href"));
        Assert.Contains("goes back to section 3.1", page.QuerySelector("[data-goes-back]")!.TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_perfect_quiz_shows_every_section_of_its_chapter_as_known()
    {
        var player = new QuizPlayer(site, "en");
        await player.StartAsync("/chapters/1", AttemptKind.ChapterQuiz, FeedbackTiming.End);

        await AnswerAsync(player, right: 20);

        Assert.Equal(5, (await player.Browser.OpenAsync("/")).QuerySelectorAll(".map a.is-section.done").Length);
        foreach (string address in new[] { "/chapters/1", "/progress" })
        {
            await player.Browser.OpenAsync(address);
            Assert.Contains("Sections known: 5 / 5", player.Browser.Text, StringComparison.Ordinal);
        }
    }

    [Theory]
    [InlineData(1)]
    [InlineData(4)]
    [InlineData(17)]
    public async Task An_unread_chapter_starts_with_its_first_section_and_its_quiz_is_one_click_away(int chapter)
    {
        var page = await site.Browser().OpenAsync($"/chapters/{chapter}");

        Assert.Equal($"/sections/{chapter}.1", Assert.Single(page.QuerySelectorAll("main .primary")).GetAttribute("href"));
        Assert.NotNull(page.QuerySelector("form:has([name=kind][value=ChapterQuiz]) button"));
    }

    [Fact]
    public async Task A_visitors_map_has_every_step_in_the_order_of_the_queue()
    {
        var content = TestSite.RealCourse;
        var queue = CourseWalk.List(content, ProgressReader.OfNobody(content).Course, []).SkipLast(1);

        var page = await site.Browser().OpenAsync("/");

        Assert.Equal(
            queue.Select(item => CourseTexts.Of(item.Step!, content).Href),
            page.QuerySelectorAll(".map a.stop").Select(stop => stop.GetAttribute("href")!.Split('#')[0]));
    }

    [Fact]
    public async Task A_quiz_that_was_left_for_other_work_does_not_hold_the_main_button()
    {
        var player = new QuizPlayer(site, "en");
        await player.StartAsync("/chapters/3", AttemptKind.ChapterQuiz, FeedbackTiming.End);
        var left = player.Attempt;
        site.Time.Advance(TimeSpan.FromMinutes(5));
        await player.StartAsync("/sections/3.1", AttemptKind.SectionPractice, FeedbackTiming.End);
        await AnswerAsync(player, right: int.MaxValue);

        var home = await player.Browser.OpenAsync("/");

        Assert.Equal("/sections/3.2", ReadStep(home));
        Assert.NotNull(home.QuerySelector($".queue li a[href='/attempts/{left}']"));
    }

    /// <returns>The address of its result.</returns>
    private async Task<string> SitMockExamAsync(TestBrowser browser, Random random)
    {
        using var started = await browser.CallAsync(HttpMethod.Post, "/api/v1/mock-exams", new { exam = "developer" });
        var id = (await QuizPlayer.ReadAsync(started)).GetProperty("attempt").GetProperty("id").GetGuid();
        var responses = (await QuizPlayer.VariantsAsync(site, id)).Select((variant, index) => new
        {
            position = index + 1,
            sequence = 1,
            response = JsonDocument.Parse((random.Next(3) > 0 ? variant.RightResponse() : Response.Of(variant.Fields[0], "x")).Json),
        });
        (await browser.CallAsync(HttpMethod.Post, $"/api/v1/attempts/{id}/responses", new { responses = responses.ToList() })).Dispose();
        (await browser.CallAsync(HttpMethod.Post, $"/api/v1/attempts/{id}/submit")).Dispose();
        return $"/attempts/{id}";
    }

    private static async Task AssertOneTimeLeftAsync(TestBrowser browser, IDocument home, int chapter)
    {
        var onChapter = ReadTimes((await browser.OpenAsync($"/chapters/{chapter}")).QuerySelector(".time-left"));
        Assert.Equal([onChapter[^1]], ReadTimes((await browser.OpenAsync("/progress")).QuerySelector(".time-left")));
        if (home.QuerySelector(".time-left") is { } whole) Assert.Equal([onChapter[^1]], ReadTimes(whole));
        if (home.QuerySelector($".map > li:has(h3 a[href='/chapters/{chapter}']) > .minutes") is { } onMap)
            Assert.Equal([onChapter[0]], ReadTimes(onMap));

        static List<string> ReadTimes(IElement? element) =>
            [.. Regex.Matches(element!.TextContent, @"[\d.]+ [hm]").Select(match => match.Value)];
    }

    private static string ReadStep(IDocument page) => Assert.Single(page.QuerySelectorAll("main .primary[data-step-url]")).GetAttribute("data-step-url")!;

    private static async Task AnswerAsync(QuizPlayer player, int right)
    {
        var answers = (await player.VariantsAsync()).Select(
            (variant, index) => (index + 1, index < right ? variant.RightResponse() : Response.Of(variant.Fields[0], "x")));
        await player.AnswerAsync("submit", [.. answers]);
    }

    private static async Task<JsonElement> GetAsync(TestBrowser browser, string address)
    {
        using var answer = await browser.CallAsync(HttpMethod.Get, "/api/v1" + address);
        return await QuizPlayer.ReadAsync(answer);
    }
}
