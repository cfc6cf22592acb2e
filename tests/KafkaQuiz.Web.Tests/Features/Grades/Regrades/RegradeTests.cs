using System.Net;
using System.Text.Json;
using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Content.Questions.Kinds;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.Privacy;
using KafkaQuiz.Data.Regrades;
using KafkaQuiz.Data.Reviews;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Grades.Regrades;
using KafkaQuiz.Web.Features.Quizzes;
using KafkaQuiz.Web.Tests.Features.Classes;
using KafkaQuiz.Web.Tests.Features.Insights.Analysis;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace KafkaQuiz.Web.Tests.Features.Grades.Regrades;

/// <summary>A question is corrected after it was answered. Each test has a chapter of its own, whose first single choice had another right answer before.</summary>
[Trait("Category", "Slow")]
[Trait("Category", "BothDatabases")]
public sealed class RegradeTests(TestSite site) : IClassFixture<TestSite>
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_corrected_answer_raises_and_lowers_as_the_dry_run_says_and_undoing_restores_every_point()
    {
        var (question, then, today) = Corrected(1);
        var (raised, lowered, learner) = await TwoAnswersAsync("1", then, today);
        var administrator = await RoleSteps.BrowserAsync(site, Roles.Administrator);

        await administrator.OpenAsync($"/regrades/new?question={question.Id}");
        Assert.Contains("상승 1건, 하락 1건", administrator.Text, StringComparison.Ordinal);
        Assert.Contains("정답이 공개된 뒤에만 학습자에게 보입니다.", administrator.Text, StringComparison.Ordinal);
        Assert.True(await site.DatabaseAsync(database => database.Set<AccessRecord>().AnyAsync(look => look.Kind == AccessKind.Regrades && look.Subject == question.Id, Token)));
        await administrator.SubmitAsync("/regrades", ("why", "정답이 잘못되어 있었습니다"));
        var regrade = administrator.Address;

        Assert.Equal(("2", "1"), (await PointsAsync(raised), await PointsAsync(lowered)));
        var grade = (await GradesAsync(raised))[^1];
        Assert.Equal((2, "1", "정답이 잘못되어 있었습니다", question.ContentHash), (grade.Revision, grade.Fraction, grade.Reason, grade.KeyHash));
        Assert.NotNull(grade.GradedBy);
        // When to review it follows from the new grade.
        Assert.True(await site.DatabaseAsync(database => database.Set<StaleMemory>().AnyAsync(stale => stale.LearnerId == learner, Token)));
        // The learner reads today's answer in the question that was shown.
        var item = (await ReadAsync(learner, raised)).Items[0];
        Assert.Equal((then.ContentHash, true), (item.Variant.ContentHash, item.Judge().IsRight));
        await administrator.OpenAsync($"/regrades/new?question={question.Id}");
        Assert.Contains("점수 변동이 없습니다", administrator.Text, StringComparison.Ordinal);

        await administrator.OpenAsync(regrade);
        await administrator.SubmitAsync(regrade + "/undo");

        Assert.Contains("되돌림", administrator.Text, StringComparison.Ordinal);
        Assert.Equal(("1", "2"), (await PointsAsync(raised), await PointsAsync(lowered)));
        Assert.Equal(["0", "1", "0"], (await GradesAsync(raised)).Select(one => one.Fraction));
        Assert.False((await ReadAsync(learner, raised)).Items[0].Judge().IsRight);
    }

    [Fact]
    public async Task Nobody_is_lowered_where_that_is_wanted_but_the_corrected_answer_is_told()
    {
        var (question, then, today) = Corrected(2);
        var (raised, lowered, _) = await TwoAnswersAsync("2", then, today);

        await RegradeAsync(await RoleSteps.BrowserAsync(site, Roles.Administrator), new { question = question.Id, neverLower = true, why = "…" });

        Assert.Equal(("2", "2"), (await PointsAsync(raised), await PointsAsync(lowered)));
        Assert.Equal(question.ContentHash, (await GradesAsync(lowered))[^1].KeyHash);
    }

    [Fact]
    public async Task The_best_quiz_of_a_chapter_is_found_again()
    {
        var (question, then, today) = Corrected(3);
        var learners = new Class(site);
        var learner = (await learners.EnrolAsync(1))[0];
        var better = await learners.AnswerAsync(learner, AttemptKind.ChapterQuiz, "3", (then, then.RightResponse()));
        var worse = await learners.AnswerAsync(learner, AttemptKind.ChapterQuiz, "3", (then, today.RightResponse()));
        Assert.Equal(better, await BestAsync(learner));

        await RegradeAsync(await RoleSteps.BrowserAsync(site, Roles.Administrator), new { question = question.Id, why = "…" });

        Assert.Equal(worse, await BestAsync(learner));
    }

    [Fact]
    public async Task What_was_asked_with_other_words_is_left_with_the_reason()
    {
        var (question, then, today) = Corrected(4);
        var other = then with { Head = then.Head with { Ask = new("다른 질문", "another question") } };
        var (left, _, _) = await TwoAnswersAsync("4", other, today);
        var administrator = await RoleSteps.BrowserAsync(site, Roles.Administrator);

        var dry = await CallAsync(administrator, "/api/v1/regrades/preview", new { question = question.Id });
        Assert.Equal((2, 0, 0), (dry.GetProperty("unlike").GetInt32(), dry.GetProperty("raised").GetInt32(), dry.GetProperty("lowered").GetInt32()));
        Assert.Contains("바뀌었습니다", dry.GetProperty("changes")[0].GetProperty("unlike").GetString(), StringComparison.Ordinal);
        var regrade = await RegradeAsync(administrator, new { question = question.Id, why = "…" });

        Assert.Equal(2, regrade.GetProperty("unlike").GetInt32());
        Assert.Single(await GradesAsync(left));
    }

    [Fact]
    public async Task One_more_answer_counts_for_who_gave_it_and_full_marks_go_to_everybody()
    {
        var question = site.Questions.First(one => one is ShortTextQuestion && !one.IsParameterised && one.Points == 1);
        var learners = new Class(site);
        var ids = await learners.EnrolAsync(2);
        string chapter = question.Section.Split('.')[0];
        var given = await learners.AnswerAsync(ids[0], AttemptKind.ChapterQuiz, chapter, (question.Vary(3), Response.Of("text", "둘째 정답")));
        var open = await learners.AnswerAsync(ids[1], AttemptKind.ChapterQuiz, chapter, (question.Vary(3), Response.Empty));
        var administrator = await RoleSteps.BrowserAsync(site, Roles.Administrator);

        await RegradeAsync(administrator, new { question = question.Id, mode = "accepted", accepted = "둘째 정답", why = "…" });
        Assert.Equal(("1", "0"), (await PointsAsync(given), await PointsAsync(open)));
        await RegradeAsync(administrator, new { question = question.Id, mode = "full-marks", why = "…" });
        Assert.Equal(("1", "1"), (await PointsAsync(given), await PointsAsync(open)));
    }

    [Fact]
    public async Task Undoing_a_regrade_leaves_what_another_one_gives_until_that_is_undone_too()
    {
        var question = site.Questions.Where(one => one is ShortTextQuestion && !one.IsParameterised && one.Points == 1).ElementAt(1);
        var learners = new Class(site);
        var ids = await learners.EnrolAsync(2);
        string chapter = question.Section.Split('.')[0];
        var given = await learners.AnswerAsync(ids[0], AttemptKind.ChapterQuiz, chapter, (question.Vary(3), Response.Of("text", "둘째 정답")));
        var open = await learners.AnswerAsync(ids[1], AttemptKind.ChapterQuiz, chapter, (question.Vary(3), Response.Empty));
        var administrator = await RoleSteps.BrowserAsync(site, Roles.Administrator);
        site.Time.Advance(TimeSpan.FromMinutes(1));
        var accepted = await RegradeAsync(administrator, new { question = question.Id, mode = "accepted", accepted = "둘째 정답", why = "…" });
        site.Time.Advance(TimeSpan.FromMinutes(1));
        var full = await RegradeAsync(administrator, new { question = question.Id, mode = "full-marks", why = "…" });

        await UndoAsync(administrator, accepted);
        Assert.Equal(("1", "1"), (await PointsAsync(given), await PointsAsync(open)));
        await UndoAsync(administrator, full);
        Assert.Equal(("0", "0"), (await PointsAsync(given), await PointsAsync(open)));
    }

    [Fact]
    public async Task Full_marks_by_mistake_are_taken_back_also_after_the_corrected_answer_was_graded()
    {
        var (question, then, today) = Corrected(9);
        var learners = new Class(site);
        // Neither right then nor today.
        var wrong = Response.Of("choice", today.Choices.Last(choice => !choice.Correct).Key);
        var attempt = await learners.AnswerAsync((await learners.EnrolAsync(1))[0], AttemptKind.ChapterQuiz, "9", (then, wrong), Other(9));
        var administrator = await RoleSteps.BrowserAsync(site, Roles.Administrator);
        site.Time.Advance(TimeSpan.FromMinutes(1));
        var mistake = await RegradeAsync(administrator, new { question = question.Id, mode = "full-marks", why = "…" });
        site.Time.Advance(TimeSpan.FromMinutes(1));
        await RegradeAsync(administrator, new { question = question.Id, why = "…" });
        // What a person gave is not lowered by a regrade.
        Assert.Equal("2", await PointsAsync(attempt));

        await UndoAsync(administrator, mistake);

        Assert.Equal("1", await PointsAsync(attempt));
        Assert.Equal(question.ContentHash, (await GradesAsync(attempt))[^1].KeyHash);
    }

    [Fact]
    public async Task A_regrade_that_was_killed_goes_on_and_gives_every_answer_one_grade_however_many_nodes_take_it_up()
    {
        var (question, then, today) = Corrected(5);
        var learners = new Class(site);
        var attempts = new List<Guid>();
        foreach (var learner in await learners.EnrolAsync(12)) attempts.Add(await learners.AnswerAsync(learner, AttemptKind.ChapterQuiz, "5", (then, today.RightResponse())));
        var now = site.Time.GetUtcNow();
        var run = new RegradeRun { Id = Guid.NewGuid(), Subject = question.Id, ContentHash = question.ContentHash, Canonical = question.Info.Canonical, Why = "…", At = now, TouchedAt = now };
        await site.Services.GetRequiredService<IDurableWriter>().WriteAsync(state => RegradeWrites.StartAsync(state, run), Token);

        Assert.False(await RunAsync(run.Id, 1));
        // The oldest came first.
        Assert.Equal((2, 1), ((await GradesAsync(attempts[0])).Count, (await GradesAsync(attempts[1])).Count));
        Assert.All(await Task.WhenAll(Enumerable.Range(0, 3).Select(_ => RunAsync(run.Id, 100))), done => Assert.True(done));

        foreach (var attempt in attempts) Assert.Equal(["0", "1"], (await GradesAsync(attempt)).Select(grade => grade.Fraction));
        Assert.NotNull(await site.DatabaseAsync(database => database.Set<RegradeRun>().Where(one => one.Id == run.Id).Select(one => one.FinishedAt).SingleAsync(Token)));
    }

    [Fact]
    public async Task In_a_class_results_follow_with_late_credit_and_mean_and_the_work_of_others_stays()
    {
        var (question, then, today) = Corrected(6);
        var instructor = site.Browser();
        var (teacher, learners) = (await ClassPeople.AccountAsync(site, instructor, Roles.Instructor), new Class(site));
        var ids = await learners.EnrolAsync(2);
        var now = site.Time.GetUtcNow();
        // The second attempt is late and earns half.
        var first = await learners.AnswerAsync(ids[0], AttemptKind.ChapterQuiz, "6", (then, today.RightResponse()), Other(6));
        var second = await learners.AnswerAsync(ids[0], AttemptKind.ChapterQuiz, "6", (then, today.RightResponse()), Other(6));
        var outside = await learners.AnswerAsync(ids[1], AttemptKind.ChapterQuiz, "6", (then, today.RightResponse()), Other(6));
        var assignment = new Assignment { Scope = "6", Counting = AttemptCounting.Mean, DueAt = now.AddMilliseconds(1500), ClosesAt = now.AddDays(2), LateCredit = "24:50" };
        var member = await AssignAsync(teacher, ids[0], assignment, first, second);
        Assert.Equal(375_000, await EarnedAsync(member));

        using (var all = await instructor.CallAsync(HttpMethod.Post, "/api/v1/regrades", new { question = question.Id, why = "…" })) Assert.Equal(HttpStatusCode.NotFound, all.StatusCode);
        await instructor.OpenAsync($"/regrades/new?question={question.Id}&class={assignment.ClassId}");
        Assert.Contains("37.5 → 75", instructor.Text, StringComparison.Ordinal);
        // There may be another learner of that name.
        Assert.Contains("20270001", instructor.Text, StringComparison.Ordinal);
        await instructor.SubmitAsync("/regrades", ("why", "정답이 잘못되어 있었습니다"));

        Assert.Equal(750_000, await EarnedAsync(member));
        Assert.Single(await GradesAsync(outside));
        await instructor.SubmitAsync(instructor.Address + "/undo");
        Assert.Equal(375_000, await EarnedAsync(member));
    }

    [Fact]
    public async Task A_learner_asks_about_an_answer_the_instructor_gives_other_points_and_the_learner_reads_why()
    {
        const string Typed = "<b>제 답도 맞습니다</b>";
        var (_, _, today) = Corrected(7);
        var (instructor, learner, learners) = (site.Browser(), site.Browser(), new Class(site));
        var (teacher, id) = (await ClassPeople.AccountAsync(site, instructor, Roles.Instructor), await ClassPeople.AccountAsync(site, learner, Roles.Learner));
        var attempt = await learners.AnswerAsync(id, AttemptKind.ChapterQuiz, "7", (today, Response.Of("choice", today.Choices.First(choice => !choice.Correct).Key)));
        var assignment = new Assignment { Scope = "7" };
        var member = await AssignAsync(teacher, id, assignment, attempt);

        await learner.OpenAsync($"/attempts/{attempt}");
        await learner.OpenAsync(learner.Page.QuerySelector("a[href^='/regrades/requests/new']")!.GetAttribute("href")!);
        await learner.SubmitAsync("/regrades/requests", ("why", "900101-1234567, 홍길동"));
        Assert.Equal(HttpStatusCode.UnprocessableEntity, learner.Status);
        await learner.SubmitAsync("/regrades/requests", ("why", Typed));
        // A second click is answered as the first one.
        await learner.SendAgainAsync();
        Assert.Contains("강사의 답변을 기다리고 있습니다", learner.Text, StringComparison.Ordinal);
        Assert.Null(learner.Page.QuerySelector("a[href^='/regrades/requests/new']"));
        using (var again = await learner.CallAsync(HttpMethod.Post, "/api/v1/regrades/requests", new { attempt, position = 1, why = "…" })) Assert.Equal(HttpStatusCode.BadRequest, again.StatusCode);

        await instructor.OpenAsync($"/classes/{assignment.ClassId}");
        Assert.StartsWith("1", instructor.Page.QuerySelector("#inbox-count")!.TextContent, StringComparison.Ordinal);
        await instructor.OpenAsync($"/regrades/requests?class={assignment.ClassId}");
        var request = instructor.Page.QuerySelector("ul.stack a")!.GetAttribute("href")!;
        await instructor.OpenAsync(request);
        Assert.Contains(Typed, instructor.Text, StringComparison.Ordinal);
        Assert.True(await site.DatabaseAsync(database => database.Set<AccessRecord>().AnyAsync(look => look.Kind == AccessKind.Requests && look.MemberId == member, Token)));
        await instructor.SubmitAsync(request, ("points", "2"), ("why", "반은 맞습니다"));
        Assert.Equal(HttpStatusCode.UnprocessableEntity, instructor.Status);
        await instructor.SubmitAsync(request, ("points", "0.5"), ("why", "반은 맞습니다"));
        await instructor.SendAgainAsync();
        Assert.Equal(HttpStatusCode.OK, instructor.Status);

        await learner.OpenAsync($"/attempts/{attempt}");
        Assert.Contains("점수가 바뀌었습니다", learner.Text, StringComparison.Ordinal);
        Assert.Contains("반은 맞습니다", learner.Text, StringComparison.Ordinal);
        Assert.Contains("· 홍길동", learner.Text, StringComparison.Ordinal);
        Assert.Equal(("1/2", 500_000), (await PointsAsync(attempt), await EarnedAsync(member)));
        Assert.Equal(teacher, (await GradesAsync(attempt))[^1].GradedBy);

        // The points that the answer has already are no new ones.
        using (var more = await learner.CallAsync(HttpMethod.Post, "/api/v1/regrades/requests", new { attempt, position = 1, why = "나머지 반도 맞습니다" })) Assert.Equal(HttpStatusCode.NoContent, more.StatusCode);
        await instructor.OpenAsync($"/regrades/requests?class={assignment.ClassId}");
        request = instructor.Page.QuerySelector("ul.stack a")!.GetAttribute("href")!;
        await instructor.OpenAsync(request);
        await instructor.SubmitAsync(request, ("points", "0.5"), ("why", "나머지 반은 아닙니다"));
        Assert.Contains("점수를 그대로 두었습니다", instructor.Text, StringComparison.Ordinal);

        // While the same question is in an exam, what was said of it is not told.
        await learner.OpenAsync("/regrades/requests");
        Assert.Contains("반은 맞습니다", learner.Text, StringComparison.Ordinal);
        await site.DatabaseAsync(database =>
        {
            var exam = new QuizPlan { Picked = [today.QuestionId] };
            database.Add(new Assignment { Id = Guid.NewGuid(), ClassId = assignment.ClassId, Kind = AssignmentKind.Quiz, Questions = exam.Write(), Release = ResultRelease.ByHand, CreatedAt = site.Time.GetUtcNow() });
            return database.SaveChangesAsync(Token);
        });
        foreach (var address in (string[])["/regrades/requests", $"/attempts/{attempt}"])
        {
            await learner.OpenAsync(address);
            Assert.DoesNotContain("반은 맞습니다", learner.Text, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task A_learner_reads_in_both_languages_how_a_late_grade_came_about_that_was_corrected_and_changed()
    {
        var (question, then, today) = Corrected(8);
        var (instructor, learner) = (site.Browser(), site.Browser());
        var (teacher, id) = (await ClassPeople.AccountAsync(site, instructor, Roles.Instructor), await ClassPeople.AccountAsync(site, learner, Roles.Learner));
        var attempt = await new Class(site).AnswerAsync(id, AttemptKind.ChapterQuiz, "8", (then, today.RightResponse()), Other(8));
        var assignment = new Assignment { Scope = "8", DueAt = site.Time.GetUtcNow().AddHours(-1), LateCredit = "24:50" };
        var member = await AssignAsync(teacher, id, assignment, attempt);
        var work = $"/classes/{assignment.ClassId}/assignments/{assignment.Id}/members/{member}";
        await ReadsAsync(learner, work, ("지각 제출, 50점의 50%인 25점", "late, so 50% of 50: 25"));

        await RegradeAsync(await RoleSteps.BrowserAsync(site, Roles.Administrator), new { question = question.Id, why = "…" });
        await ReadsAsync(learner, work, ("지각 제출, 100점의 50%인 50점", "late, so 50% of 100: 50"));

        using (var decided = await instructor.CallAsync(HttpMethod.Put, "/api/v1" + work, new { grade = "80", why = "결석계를 냈습니다" })) Assert.Equal(HttpStatusCode.NoContent, decided.StatusCode);
        await ReadsAsync(learner, work, ("홍길동 님이 80점으로 정했습니다. 사유: 결석계를 냈습니다", "홍길동 set the grade to 80. Reason: 결석계를 냈습니다"));
    }

    [Fact]
    public async Task A_learner_reads_in_both_languages_on_what_evidence_a_lab_counts_and_why_it_was_graded_again()
    {
        var (instructor, learner) = (site.Browser(), site.Browser());
        var (teacher, id) = (await ClassPeople.AccountAsync(site, instructor, Roles.Instructor), await ClassPeople.AccountAsync(site, learner, Roles.Learner));
        var session = await CallAsync(learner, "/api/v1/labs/first-event/sessions", new { });
        var look = new LabEvaluation
        {
            Id = Guid.NewGuid(),
            SessionId = session.GetProperty("id").GetGuid(),
            TakenAt = site.Time.GetUtcNow(),
            By = LabEvaluationBy.SelfReported,
            VerifiedBy = LabEvidence.SelfReported,
            Graded = true,
            Points = 100,
            MaxPoints = 200,
        };
        await site.DatabaseAsync(database =>
        {
            database.AddRange(look, new LabRegrading { Id = Guid.NewGuid(), EvaluationId = look.Id, At = look.TakenAt, By = $"{teacher}", Why = "검사가 틀렸습니다", Points = 200, MaxPoints = 200 });
            return database.SaveChangesAsync(Token);
        });
        var assignment = new Assignment { Kind = AssignmentKind.Lab, Scope = "first-event" };
        var member = await AssignAsync(teacher, id, assignment);

        await ReadsAsync(
            learner, $"/classes/{assignment.ClassId}/assignments/{assignment.Id}/members/{member}",
            ("마감 전 제출, 100점", "submitted on time: 100"),
            ("학습자가 제출한 채점 근거", "Evidence submitted by the learner"),
            ("재채점: 1 → 2. 사유: 검사가 틀렸습니다", "Regraded: 1 → 2. Reason: 검사가 틀렸습니다"));
    }

    /// <summary>The first single choice of a chapter as it was before its correction, and as it is.</summary>
    private (SingleChoiceQuestion Question, SingleChoiceVariant Then, SingleChoiceVariant Today) Corrected(int chapter)
    {
        var question = Choices(chapter).First();
        var today = (SingleChoiceVariant)question.Vary(7);
        return (question, today.BeforeCorrection(), today);
    }

    private IEnumerable<SingleChoiceQuestion> Choices(int chapter) => site.Questions.OfType<SingleChoiceQuestion>()
        .Where(question => !question.IsParameterised && question.Points == 1 && question.Info.Figure is null && question.Section.StartsWith($"{chapter}.", StringComparison.Ordinal));

    private (QuestionVariant, Response) Other(int chapter) => (Choices(chapter).ElementAt(1).Vary(1), Choices(chapter).ElementAt(1).Vary(1).RightResponse());

    /// <summary>Two learners, each with another question right: one gave what is right today, the other what was right then.</summary>
    private async Task<(Guid Raised, Guid Lowered, Guid Learner)> TwoAnswersAsync(string chapter, SingleChoiceVariant then, SingleChoiceVariant today)
    {
        var learners = new Class(site);
        var ids = await learners.EnrolAsync(2);
        var other = Other(int.Parse(chapter, provider: null));
        return (
            await learners.AnswerAsync(ids[0], AttemptKind.ChapterQuiz, chapter, (then, today.RightResponse()), other),
            await learners.AnswerAsync(ids[1], AttemptKind.ChapterQuiz, chapter, (then, then.RightResponse()), other),
            ids[0]);
    }

    /// <summary>A class with one learner, whose attempts were handed in for the assignment.</summary>
    /// <returns>The member.</returns>
    private async Task<Guid> AssignAsync(Guid teacher, Guid learner, Assignment assignment, params Guid[] attempts)
    {
        var now = site.Time.GetUtcNow();
        var classroom = new Classroom { Id = Guid.NewGuid(), Name = "분산 시스템", TimeZone = "Asia/Seoul", CreatedAt = now };
        var member = new ClassMember { Id = Guid.NewGuid(), ClassId = classroom.Id, UserId = learner, StudentNumber = "20270001", AddedAt = now };
        (assignment.Id, assignment.ClassId, assignment.Weight, assignment.CreatedAt) = (Guid.NewGuid(), classroom.Id, 100, now);
        await site.DatabaseAsync(async database =>
        {
            database.AddRange(classroom, member, assignment, new ClassMember { Id = Guid.NewGuid(), ClassId = classroom.Id, UserId = teacher, Role = ClassRole.Instructor, AddedAt = now });
            database.AddRange(attempts.Select(attempt => new AssignedAttempt { AttemptId = attempt, AssignmentId = assignment.Id, MemberId = member.Id, HandedInAt = now }));
            return await database.SaveChangesAsync(Token);
        });
        return await site.Services.GetRequiredService<IDurableWriter>().WriteAsync(
            async state =>
            {
                await ResultWriter.WithoutListeners.RecountAsync(
                    state, assignment.Id, member.Id, ResultCause.NewWork, DateTimeOffset.MinValue);
                return member.Id;
            },
            Token);
    }

    /// <summary>Opens a page in either language, where the reader finds each of these.</summary>
    private static async Task ReadsAsync(TestBrowser reader, string address, params (string Korean, string English)[] facts)
    {
        foreach (var isEnglish in (bool[])[true, false])
        {
            reader.Http.DefaultRequestHeaders.AcceptLanguage.Clear();
            reader.Http.DefaultRequestHeaders.AcceptLanguage.Add(new(isEnglish ? "en" : "ko"));
            await reader.OpenAsync(address);
            Assert.All(facts, fact => Assert.Contains(isEnglish ? fact.English : fact.Korean, reader.Text, StringComparison.Ordinal));
        }
    }

    private static Task<JsonElement> RegradeAsync(TestBrowser browser, object body) => CallAsync(browser, "/api/v1/regrades", body);

    private static async Task<JsonElement> CallAsync(TestBrowser browser, string address, object body)
    {
        using var answer = await browser.CallAsync(HttpMethod.Post, address, body);
        Assert.True(answer.IsSuccessStatusCode, await answer.Content.ReadAsStringAsync(Token));
        return await answer.Content.ReadFromJsonAsync<JsonElement>(Token);
    }

    private static async Task UndoAsync(TestBrowser browser, JsonElement regrade)
    {
        using var answer = await browser.CallAsync(HttpMethod.Post, $"/api/v1/regrades/{regrade.GetProperty("id").GetGuid()}/undo");
        Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
    }

    private async Task<bool> RunAsync(Guid regrade, int most)
    {
        await using var scope = site.Services.CreateAsyncScope();
        return await scope.ServiceProvider.GetRequiredService<RunRegrade>().HandleAsync(regrade, most, Token);
    }

    private async Task<RunAttempt> ReadAsync(Guid learner, Guid attempt)
    {
        await using var scope = site.Services.CreateAsyncScope();
        return (await scope.ServiceProvider.GetRequiredService<AttemptReader>().FindAsync(learner, attempt, Token))!;
    }

    private Task<string?> PointsAsync(Guid attempt) => site.DatabaseAsync(database => database.Set<Attempt>().Where(one => one.Id == attempt).Select(one => one.Points).SingleAsync(Token));

    private Task<Guid> BestAsync(Guid learner) => site.DatabaseAsync(database => database.Set<QuizStanding>().Where(one => one.LearnerId == learner).Select(one => one.BestAttemptId).SingleAsync(Token));

    private Task<int?> EarnedAsync(Guid member) => site.DatabaseAsync(database => database.Set<AssignmentStanding>().Where(one => one.MemberId == member).Select(one => one.Earned).SingleAsync(Token));

    /// <summary>The grades of an attempt's first question.</summary>
    private Task<List<Grade>> GradesAsync(Guid attempt) => site.DatabaseAsync(database =>
        database.Set<Grade>().AsNoTracking().Where(grade => grade.AttemptId == attempt && grade.Position == 1).OrderBy(grade => grade.Revision).ToListAsync(Token));
}
