using System.Globalization;
using System.Net;
using System.Text.Json;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Levels;
using KafkaQuiz.Web.Features.Insights.Levels;
using KafkaQuiz.Web.Tests.Features.Accounts;
using KafkaQuiz.Web.Tests.Features.Classes;
using KafkaQuiz.Web.Tests.Features.Completion.Finishing;
using KafkaQuiz.Web.Tests.Features.Quizzes;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace KafkaQuiz.Web.Tests.Features.Insights.Levels;

public sealed class LevelCheckTests(ClassPeople people) : IClassFixture<ClassPeople>
{
    private const string Api = "/api/v1/level-checks";

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    private TestSite Site => people.Site;

    [Fact]
    public async Task A_visitor_gets_a_map_without_progress_keeps_it_at_sign_in_and_later_sees_the_gain_with_other_questions()
    {
        var browser = Site.Browser("en");
        await browser.OpenAsync("/");
        await browser.OpenAsync(browser.Page.QuerySelector(".hero a[href='/level']")!.GetAttribute("href")!);
        await browser.DoubleClickAsync("/level");
        var first = IdOf(browser);
        while (await OpenQuestionAsync(first) is { } question)
        {
            Assert.Empty(browser.Page.QuerySelectorAll(".outcome, .outcome-title"));
            await PostAnswerAsync(browser, Chapter(question) <= 3 ? question.RightResponse() : null);
        }

        Assert.Equal(["known", "known", "known", "new", "new", "new", "new", "new", "new"], Levels(browser));
        Assert.Equal("/sections/4.1", browser.Page.QuerySelector(".next-step a")!.GetAttribute("href"));
        Assert.Equal(["1", "2", "3"], browser.Page.QuerySelectorAll(".level-map button").Select(button => button.GetAttribute("value")));
        var guest = await LearnerOfAsync(first);
        Assert.False(await Site.DatabaseAsync(database => database.Set<NewestGrade>().AnyAsync(row => row.LearnerId == guest, Token)));
        Assert.NotNull((await browser.OpenAsync("/")).QuerySelector(".level-offer a[href^='/level/']"));
        Assert.Equal("/sections/4.1", browser.Page.QuerySelector(".next-step a.primary")!.GetAttribute("href"));

        await browser.SignInAsync(await Site.Browser().SignUpByApiAsync());
        Site.Time.Advance(TimeSpan.FromSeconds(1));
        var second = await TakeAsync(browser, round: null, known: 6);

        Assert.Empty((await AskedAsync(first)).Intersect(await AskedAsync(second)));
        await browser.OpenAsync($"/level/{second}");
        Assert.Contains("Chapters known: 3 → 6", browser.Text, StringComparison.Ordinal);
        Assert.Contains("you rose in 3 chapters and fell in 0", browser.Text, StringComparison.Ordinal);
        var export = await GetAsync(browser, "/api/v1/me/export");
        Assert.Contains((await AskedAsync(first))[0], export.GetRawText(), StringComparison.Ordinal);
        var exported = export.GetProperty("levelChecks")[0];
        Assert.Equal("Known", exported.GetProperty("chapters")[0].GetProperty("level").GetString());
        Assert.All(exported.GetProperty("answers").EnumerateArray(), answer =>
        {
            Assert.NotEmpty(answer.GetProperty("question").GetString()!);
            Assert.Equal(answer.GetProperty("isRight").GetBoolean(), answer.GetProperty("text")[0].GetString() != "I don't know");
        });

        await browser.SubmitAsync("/attempts", ("scope", "1"));
        var quiz = await Site.DatabaseAsync(database => database.Set<Attempt>().FindAsync([IdOf(browser)], Token).AsTask());
        Assert.Equal((AttemptKind.ChapterQuiz, "1"), (quiz!.Kind, quiz.Scope));
    }

    [Fact]
    public async Task An_empty_repeated_or_outdated_answer_changes_nothing_and_an_early_end_gives_no_verdicts()
    {
        var browser = Site.Browser("en");
        await browser.OpenAsync("/level");
        await browser.SubmitAsync("/level");
        var id = IdOf(browser);
        var question = (await OpenQuestionAsync(id))!;

        await PostAnswerAsync(browser, Response.Empty);
        Assert.Equal(HttpStatusCode.UnprocessableEntity, browser.Status);
        Assert.Equal(HttpStatusCode.UnprocessableEntity, await PutAsync(browser, id, 1, question, Response.Of("nonsense", "1")));
        Assert.Equal(HttpStatusCode.NotFound, await PutAsync(people[Who.Stranger], id, 1, question, null));
        Assert.Equal(HttpStatusCode.Conflict, await PutAsync(browser, id, 2, question, null));
        Assert.Empty(await AskedAsync(id));

        Assert.Equal(HttpStatusCode.OK, await PutAsync(browser, id, 1, question, question.RightResponse()));
        Assert.Equal(HttpStatusCode.OK, await PutAsync(browser, id, 1, question, question.RightResponse()));
        await PostAnswerAsync(browser, null);
        Assert.Equal(HttpStatusCode.Conflict, browser.Status);
        Assert.Contains("your last answer was not counted", browser.Text, StringComparison.Ordinal);
        Assert.Single(await AskedAsync(id));

        await browser.SignUpAsync(returnUrl: $"/level/{id}");
        await browser.SubmitAsync($"/level/{id}/finish");
        Assert.Equal(Enumerable.Repeat("too-few-answers", 9), Levels(browser));
    }

    [Theory]
    [InlineData(false, 0)]
    [InlineData(false, 3)]
    [InlineData(true, 0)]
    public async Task A_question_that_a_pending_exam_picks_is_replaced_and_not_graded(bool isDraft, int opensInDays)
    {
        var (browser, classId) = await NewLearnerAsync();
        var id = await StartAsync(browser, round: null);
        var picked = (await OpenQuestionAsync(id))!;
        var now = Site.Time.GetUtcNow();
        var exam = new Assignment
        {
            Id = Guid.NewGuid(),
            ClassId = classId,
            Kind = AssignmentKind.Quiz,
            Questions = new QuizPlan { Picked = [picked.QuestionId] }.Write(),
            Release = ResultRelease.ByHand,
            IsDraft = isDraft,
            OpensAt = now.AddDays(opensInDays),
            CreatedAt = now,
        };
        await AddAsync(exam);

        Assert.Equal(HttpStatusCode.Conflict, await PutAsync(browser, id, 1, picked, picked.RightResponse()));
        Assert.NotEqual(picked.QuestionId, (await OpenQuestionAsync(id))!.QuestionId);

        // Otherwise the exam would hide its question from the other tests' learners.
        await Site.DatabaseAsync(database => database.Set<Assignment>().Where(row => row.Id == exam.Id).ExecuteDeleteAsync(Token));
    }

    [Fact]
    public async Task A_mock_exam_leaves_out_what_a_pending_exam_picks_too()
    {
        var (browser, classId) = await NewLearnerAsync();
        string[] picked = [.. TestSite.RealCourse.Bank("4.3").Concat(TestSite.RealCourse.Bank("18.1")).Select(question => question.Id)];
        var now = Site.Time.GetUtcNow();
        await AddAsync(new Assignment
        {
            Id = Guid.NewGuid(),
            ClassId = classId,
            Kind = AssignmentKind.Quiz,
            Questions = new QuizPlan { Picked = [.. picked] }.Write(),
            Release = ResultRelease.ByHand,
            IsDraft = true,
            OpensAt = now.AddDays(7),
            CreatedAt = now,
        });

        using var answer = await browser.CallAsync(HttpMethod.Post, "/api/v1/mock-exams", new { exam = "developer" });

        var id = (await QuizPlayer.ReadAsync(answer)).GetProperty("attempt").GetProperty("id").GetGuid();
        var asked = (await QuizPlayer.VariantsAsync(Site, id)).ConvertAll(variant => variant.QuestionId);
        Assert.Equal(60, asked.Count);
        Assert.Empty(asked.Intersect(picked));
    }

    [Fact]
    public async Task The_staff_see_counts_before_and_after_of_the_checks_that_present_learners_took_for_the_class()
    {
        var (learner, classId) = await NewLearnerAsync();
        var instructor = people[Who.Instructor];
        string page = $"/classes/{classId}/level-checks";
        await instructor.OpenAsync(page);
        await instructor.SubmitAsync(page, ("beforeFrom", Day(-1)), ("beforeUntil", Day(-2)));
        Assert.Contains("종료일은 시작일보다 빠를 수 없습니다.", instructor.Text, StringComparison.Ordinal);
        await instructor.SubmitAsync(page, ("beforeUntil", ""), ("afterFrom", Day(30)));
        Assert.Equal(Day(29), instructor.Page.QuerySelector("[name=beforeUntil]")!.GetAttribute("value"));
        var rounds = await RoundsAsync(classId);

        Assert.Single((await learner.OpenAsync("/")).QuerySelectorAll(".level-card"));
        Assert.Single((await learner.OpenAsync("/level")).QuerySelectorAll(".level-card"));
        Assert.Equal(HttpStatusCode.UnprocessableEntity, await StartStatusAsync(learner, rounds[1].Id));
        Assert.Equal(HttpStatusCode.NotFound, await StartStatusAsync(people[Who.Stranger], rounds[0].Id));
        var before = await TakeAsync(learner, rounds[0].Id, known: 1);
        Assert.Equal(before, await StartAsync(learner, rounds[0].Id));
        await TakeAsync(people[Who.Classmate], rounds[0].Id, known: 0);
        await TakeAsync(people[Who.Learner], round: null, known: 0);

        await instructor.SubmitAsync(page, ("beforeFrom", ""), ("beforeUntil", ""));
        Assert.Contains("이미 시작한 학습자가 있어", instructor.Text, StringComparison.Ordinal);
        await instructor.SubmitAsync(page, ("beforeFrom", Day(-1)), ("afterFrom", Day(-1)));
        await TakeAsync(learner, rounds[1].Id, known: 7);

        await instructor.OpenAsync(page);
        Assert.Contains("잘 아는 장 평균: 1개 → 7개 두 진단을 모두 마친 1명 기준입니다. 향상된 학습자: 1/1", instructor.Text, StringComparison.Ordinal);
        var firstChapter = instructor.Page.QuerySelectorAll("[data-phase=before] tbody tr:first-child td");
        Assert.Equal(["1/2", "0/2", "1/2", "0/2"], firstChapter.Select(cell => cell.TextContent));
        Assert.Equal(7, (await GetAsync(instructor, "/api/v1" + page)).GetProperty("gain").GetProperty("knownAfter").GetDouble());

        byte[] report = await instructor.Http.GetByteArrayAsync(new Uri($"/classes/{classId}/finish/report.pdf", UriKind.Relative), Token);
        FinishSteps.AssertSays(FinishSteps.ReadPages(report)[1], "1명 중 1명이 향상", "평균 1개에서 7개");

        using var copied = await instructor.CallAsync(HttpMethod.Post, $"/api/v1/classes/{classId}/copy", new { name = "사본" });
        Assert.Equal(2, (await RoundsAsync((await QuizPlayer.ReadAsync(copied)).GetProperty("id").GetGuid())).Count);

        using var left = await learner.CallAsync(HttpMethod.Post, $"/api/v1/classes/{classId}/leave");
        Assert.Null((await Site.DatabaseAsync(database => database.Set<LevelCheck>().SingleAsync(row => row.Id == before, Token))).RoundId);
        Assert.Equal(1, (await GetAsync(instructor, "/api/v1" + page)).GetProperty("rounds")[0].GetProperty("finished").GetInt32());

        await learner.OpenAsync("/account");
        string email = (await GetAsync(learner, "/api/v1/me")).GetProperty("email").GetString()!;
        await learner.SubmitAsync("/account/delete", ("email", email), ("password", AccountSteps.Password));
        Assert.Empty(await AskedAsync(before));
    }

    [Fact]
    public async Task Home_chapter_and_progress_show_the_weekly_pace_for_what_the_class_requires_by_its_date()
    {
        var (learner, classId) = await NewLearnerAsync();
        var instructor = people[Who.Instructor];
        string completion = $"/api/v1/classes/{classId}/completion";
        var rule = new { chapters = new Dictionary<string, int> { ["1"] = 70 } };
        using var ruled = await instructor.CallAsync(HttpMethod.Put, completion + "/rule", rule);
        using var dated = await instructor.CallAsync(HttpMethod.Put, completion + "/deadline", new { completeBy = Day(27) });

        // Chapter 1 takes 92.5 minutes, and the assigned quiz and lab add to that. Four weeks divide the sum.
        foreach (string address in new[] { "/", "/chapters/2", "/progress" })
        {
            string line = (await learner.OpenAsync(address)).QuerySelector(".weekly-pace")!.TextContent;
            Assert.Contains("일주일에 약 55분씩", line, StringComparison.Ordinal);
        }

        Assert.Null((await instructor.OpenAsync("/progress")).QuerySelector(".weekly-pace"));
    }

    private static Guid IdOf(TestBrowser browser) => Guid.Parse(browser.Address.Split('/', '?')[2]);

    private static int Chapter(QuestionVariant question) => int.Parse(question.QuestionId.Split('.')[0], CultureInfo.InvariantCulture);

    private static IEnumerable<string?> Levels(TestBrowser browser) =>
        browser.Page.QuerySelectorAll(".level-map li").Select(chapter => chapter.GetAttribute("data-level"));

    private static Task<JsonElement> GetAsync(TestBrowser browser, string address) =>
        browser.Http.GetFromJsonAsync<JsonElement>(new Uri(address, UriKind.Relative), Token);

    /// <summary>Fills in and sends the form of the open page; null presses "I don't know".</summary>
    private static async Task PostAnswerAsync(TestBrowser browser, Response? response)
    {
        string position = browser.Page.QuerySelector("[name=position]")!.GetAttribute("value")!;
        if (response is null or { IsEmpty: true })
        {
            await browser.SubmitAsync(browser.Address, ("action", response is null ? "unknown" : $"check:{position}"));
            return;
        }

        var hidden = browser.Page.QuerySelectorAll(".level-question input[type=hidden]")
            .Select(field => KeyValuePair.Create(field.GetAttribute("name")!, field.GetAttribute("value")!));
        var given = response.Names
            .SelectMany(field => response[field], (field, value) => KeyValuePair.Create($"q{position}.{field}", value));
        using var form = new FormUrlEncodedContent(hidden.Concat(given));
        using var answer = await browser.Http.PostAsync(new Uri(browser.Address, UriKind.Relative), form, Token);
        Assert.Equal(HttpStatusCode.SeeOther, answer.StatusCode);
        await browser.OpenAsync(browser.Address);
    }

    private static async Task<HttpStatusCode> PutAsync(
        TestBrowser browser, Guid id, int position, QuestionVariant question, Response? response)
    {
        var body = new { version = question.ContentHash, response = JsonSerializer.Deserialize<JsonElement>(response?.Json ?? "null") };
        using var answer = await browser.CallAsync(HttpMethod.Put, $"{Api}/{id}/answers/{position}", body);
        return answer.StatusCode;
    }

    private static async Task<Guid> StartAsync(TestBrowser browser, Guid? round)
    {
        using var answer = await browser.CallAsync(HttpMethod.Post, Api, new { round });
        return (await QuizPlayer.ReadAsync(answer)).GetProperty("check").GetProperty("id").GetGuid();
    }

    private static async Task<HttpStatusCode> StartStatusAsync(TestBrowser browser, Guid round)
    {
        using var answer = await browser.CallAsync(HttpMethod.Post, Api, new { round });
        return answer.StatusCode;
    }

    /// <summary>Takes a whole check through the API, knowing the chapters up to <paramref name="known"/>.</summary>
    private async Task<Guid> TakeAsync(TestBrowser browser, Guid? round, int known)
    {
        var id = await StartAsync(browser, round);
        for (int position = 1; await OpenQuestionAsync(id) is { } question; position++)
        {
            var response = Chapter(question) <= known ? question.RightResponse() : null;
            Assert.Equal(HttpStatusCode.OK, await PutAsync(browser, id, position, question, response));
        }

        return id;
    }

    private async Task<QuestionVariant?> OpenQuestionAsync(Guid id)
    {
        await using var scope = Site.Services.CreateAsyncScope();
        return (await scope.ServiceProvider.GetRequiredService<ReadLevelChecks>().FindAsync(await LearnerOfAsync(id), id, Token))!.Question;
    }

    private Task<Guid> LearnerOfAsync(Guid id) => Site.DatabaseAsync(
        database => database.Set<LevelCheck>().Where(row => row.Id == id).Select(row => row.LearnerId).SingleAsync(Token));

    private Task<List<string>> AskedAsync(Guid id) => Site.DatabaseAsync(
        database => database.Set<LevelCheckAnswer>().Where(row => row.CheckId == id).Select(row => row.QuestionId).ToListAsync(Token));

    private Task<List<LevelRound>> RoundsAsync(Guid classId) => Site.DatabaseAsync(
        database => database.Set<LevelRound>().Where(row => row.ClassId == classId).OrderBy(row => row.Phase).ToListAsync(Token));

    /// <summary>A new account that is a learner in a new class.</summary>
    private async Task<(TestBrowser Browser, Guid ClassId)> NewLearnerAsync()
    {
        var browser = Site.Browser();
        var user = await ClassPeople.AccountAsync(Site, browser, Roles.Learner);
        var classId = (await people.ClassAsync()).Class.Id;
        await AddAsync(new ClassMember { Id = Guid.NewGuid(), ClassId = classId, UserId = user, AddedAt = Site.Time.GetUtcNow() });
        return (browser, classId);
    }

    private Task<int> AddAsync(object row) => Site.DatabaseAsync(database =>
    {
        database.Add(row);
        return database.SaveChangesAsync(Token);
    });

    /// <summary>A day in the class's time zone, Seoul.</summary>
    private string Day(int fromToday) =>
        Site.Time.GetUtcNow().ToOffset(TimeSpan.FromHours(9)).AddDays(fromToday).ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);
}
