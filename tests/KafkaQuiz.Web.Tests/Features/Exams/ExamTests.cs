using System.Net;
using System.Net.ServerSentEvents;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.RegularExpressions;
using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Classes.Exams;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Exams.Releases;
using KafkaQuiz.Web.Tests.Features.Classes;
using KafkaQuiz.Web.Tests.Features.Quizzes;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.AspNetCore.Routing;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace KafkaQuiz.Web.Tests.Features.Exams;

[Trait("Category", "Slow")]
public sealed class ExamsOnSqliteTests(ClassPeople people) : ExamTests(people), IClassFixture<ClassPeople>;

[Trait("Category", "PostgreSql")]
[Trait("Category", "Long")]
public sealed class ExamsOnPostgreSqlTests(ClassPeopleOnPostgreSql people) : ExamTests(people), IClassFixture<ClassPeopleOnPostgreSql>;

/// <summary>Quizzes that an instructor composes, results that are held back, and what a lab's result rests on. No clock moves here.</summary>
public abstract partial class ExamTests(ClassPeople people)
{
    private static readonly JsonSerializerOptions readable = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_composed_quiz_asks_everybody_what_was_picked_and_draws_the_rest()
    {
        var made = await people.ClassAsync();
        var picked = people.Site.Questions.Where(question => question.Section == "1.1").Take(2).Select(question => question.Id).ToList();
        var assignment = await AssignAsync(made, new
        {
            what = "questions",
            questions = new { draw = new[] { new { @from = "4.3", count = 2 }, new { @from = "5", count = 3 } }, pick = picked, levels = new[] { "apply", "analyse" } },
        });

        foreach (var who in (Who[])[Who.Learner, Who.Classmate])
        {
            var attempt = await BeginAsync(who, assignment);
            var asked = (await QuizPlayer.VariantsAsync(people.Site, attempt)).Select(variant => variant.QuestionId).ToList();
            Assert.Equal((7, 2, 3), (asked.Distinct().Count(), asked.Count(id => id.StartsWith("4.3/", StringComparison.Ordinal)), asked.Count(id => id.StartsWith("5.", StringComparison.Ordinal))));
            Assert.Empty(picked.Except(asked));
            await SubmitAllRightAsync(who, attempt);
            Assert.Equal(AttemptKind.ClassQuiz, await people.Site.DatabaseAsync(database => database.Set<Attempt>().Where(one => one.Id == attempt).Select(one => one.Kind).SingleAsync(Token)));
        }

        Assert.Equal(2, await people.Site.DatabaseAsync(database => database.Set<AssignmentStanding>().CountAsync(
            standing => standing.Earned == AssignmentStanding.Whole && standing.AssignmentId == IdOf(assignment), Token)));
    }

    [Fact]
    public async Task An_instructor_composes_a_quiz_with_a_form_alone()
    {
        var made = await people.ClassAsync();
        var (browser, address) = (people[Who.Instructor], $"/classes/{made.Class.Id}");
        await browser.OpenAsync(address + "/assignments/new?what=questions&list=all");
        var form = browser.Address;
        var picked = browser.Page.QuerySelector("input[name=pick]")!.GetAttribute("value")!;
        Assert.DoesNotContain("**", browser.Page.QuerySelector(".quiz-parts")!.TextContent, StringComparison.Ordinal);
        await browser.OpenAsync(browser.Page.QuerySelector(".quiz-picks a")!.GetAttribute("href")!);
        Assert.Equal(picked, browser.Page.QuerySelector("main h2")!.TextContent);

        await browser.OpenAsync(form);
        await browser.SubmitAsync(address + "/assignments", ("draw.4.3", "1000"), ("pick", picked));
        Assert.Equal(HttpStatusCode.UnprocessableEntity, browser.Status);
        Assert.Equal("1000", browser.Page.QuerySelector("input[name='draw.4.3']")!.GetAttribute("value"));
        await browser.SubmitAsync(address + "/assignments", ("draw.4.3", "2"), ("minutes", "30"));
        Assert.Equal(address, browser.Address);

        var assignment = await people.Site.DatabaseAsync(database => database.Set<Assignment>().AsNoTracking().SingleAsync(one => one.ClassId == made.Class.Id && one.Kind == AssignmentKind.Quiz, Token));
        var plan = QuizPlan.Read(assignment.Questions);
        Assert.Equal((new QuizPart("4.3", 2), picked, 30), (Assert.Single(plan.Parts), Assert.Single(plan.Picked), assignment.Minutes));
    }

    [Fact]
    public async Task A_quiz_that_names_a_retired_question_still_asks_it_and_its_mark_counts()
    {
        var made = await people.ClassAsync();
        var (instructor, retired) = (people[Who.Instructor], TestSite.RealCourse.Retired[0]);
        var assignment = await AssignAsync(made, new { what = "questions", questions = new { pick = new[] { retired.Id } } });

        // Its form keeps it, and no other one offers it.
        await instructor.OpenAsync($"/classes/{made.Class.Id}/assignments/{IdOf(assignment)}");
        Assert.Equal(retired.Id, Assert.Single(instructor.Page.QuerySelectorAll("input[name=pick][checked]")).GetAttribute("value"));
        await instructor.OpenAsync($"/classes/{made.Class.Id}/assignments/new?what=questions&list=all");
        Assert.Null(instructor.Page.QuerySelector($"input[name=pick][value='{retired.Id}']"));

        var attempt = await BeginAsync(Who.Learner, assignment);
        Assert.Equal(retired.Id, Assert.Single(await QuizPlayer.VariantsAsync(people.Site, attempt)).QuestionId);
        await SubmitAllRightAsync(Who.Learner, attempt);
        var progress = await people[Who.Learner].Http.GetFromJsonAsync<JsonElement>(new Uri("/api/v1/progress", UriKind.Relative), Token);
        var section = progress.GetProperty("chapters").EnumerateArray().SelectMany(chapter => chapter.GetProperty("sections").EnumerateArray())
            .Single(one => one.GetProperty("id").GetString() == retired.Section);
        Assert.Equal(1, section.GetProperty("retired").GetInt32());
        Assert.NotEqual("0", section.GetProperty("mastery").GetString());
    }

    [Theory]
    [InlineData(ExamKind.Quiz)]
    [InlineData(ExamKind.Practical)]
    public async Task A_draft_is_nowhere_for_learners_until_it_is_published_and_stays_published_once_it_is_begun(ExamKind kind)
    {
        var made = await people.ClassAsync();
        var (instructor, address, title) = (people[Who.Instructor], $"/classes/{made.Class.Id}", $"draft-{Guid.NewGuid():n}");
        var bank = people.Site.Questions.Where(question => question.Section == "3.1").Select(question => question.Id).ToList();
        object settings = kind == ExamKind.Quiz
            ? new { what = "questions", title, questions = new { pick = bank }, minutes = 60, release = "by-hand", draft = true }
            : new { what = "lab:six-partitions", title, practicalExam = true, minutes = 60, release = "by-hand", draft = true };
        var draft = await AssignAsync(made, settings);
        var exam = new TestExam(ExamRoom.Borrow(people, made), kind, draft);
        var id = IdOf(draft).ToString();
        // The class cannot be completed without it, which is not told either.
        using (var ruled = await instructor.CallAsync(HttpMethod.Put, $"/api/v1{address}/completion/rule", new { labs = new[] { "first-event" }, assignments = new Dictionary<string, int> { [id] = 60 } }))
            Assert.Equal(HttpStatusCode.NoContent, ruled.StatusCode);

        var telling = new List<string>();
        foreach (var who in (Who[])[Who.Learner, Who.Classmate])
        {
            foreach (var own in OwnAddresses(made, draft, made.Attempt))
            {
                var text = await TextAsync(people[who], own);
                // A page that was not found may repeat its address.
                if (text.Contains(title, StringComparison.Ordinal) || (!own.Contains(id, StringComparison.Ordinal) && text.Contains(id, StringComparison.Ordinal))) telling.Add($"{who}: {own}");
            }

            using var begun = await people[who].CallAsync(HttpMethod.Post, draft + "/start");
            Assert.Equal(HttpStatusCode.NotFound, begun.StatusCode);
            // Were its questions withheld, that would tell of it.
            using var practice = await people[who].CallAsync(HttpMethod.Post, "/api/v1/attempts", new { kind = "section-practice", scope = "3.1" });
            Assert.Equal(HttpStatusCode.Created, practice.StatusCode);
        }

        Assert.Empty(telling);
        Assert.DoesNotContain(id, await TextAsync(instructor, $"/api/v1{address}/grades"), StringComparison.Ordinal);
        await people[Who.Assistant].OpenAsync(address);
        Assert.Contains(title, people[Who.Assistant].Text, StringComparison.Ordinal);
        Assert.Equal("초안", people[Who.Assistant].Page.QuerySelector(".assigned .badge")!.TextContent);

        // Published, taken back and published again.
        var form = $"{address}/assignments/{id}";
        await instructor.OpenAsync(address);
        await instructor.SubmitAsync(form + "/publish");
        Assert.Contains(title, await TextAsync(people[Who.Learner], address), StringComparison.Ordinal);
        await instructor.OpenAsync(form);
        await instructor.SubmitAsync(form + "/publish");
        Assert.DoesNotContain(title, await TextAsync(people[Who.Learner], address), StringComparison.Ordinal);
        await instructor.OpenAsync(form);
        await instructor.SubmitAsync(form, ("minutes", "45"), ("draft", "0"));
        await exam.StartAsync(GetExaminee(made, Who.Classmate));
        await instructor.OpenAsync(form);
        await instructor.SubmitAsync(form + "/publish");
        Assert.Equal(HttpStatusCode.UnprocessableEntity, instructor.Status);
        Assert.Contains("초안으로 되돌릴 수 없습니다", instructor.Text, StringComparison.Ordinal);
        await exam.PostAsync("/close");
        await ReleaseAsync(draft);
    }

    [Fact]
    public async Task A_lab_that_was_done_before_counts_from_when_its_assignment_is_published()
    {
        var made = await people.ClassAsync();
        var lab = await AssignAsync(made, new { what = "lab:first-event", draft = true });
        Assert.Equal(0, await people.Site.DatabaseAsync(database => database.Set<AssignmentStanding>().CountAsync(standing => standing.AssignmentId == IdOf(lab), Token)));

        using (var published = await people[Who.Instructor].CallAsync(HttpMethod.Put, lab, new { draft = false })) Assert.Equal(HttpStatusCode.OK, published.StatusCode);
        Assert.NotNull(await ResultAsync(people[Who.Learner], lab, made));
    }

    [Fact]
    public async Task An_instructor_tries_an_exam_that_learners_cannot_see_yet_and_leaves_no_trace()
    {
        var made = await people.ClassAsync();
        var instructor = people[Who.Instructor];
        var exam = await AssignAsync(made, new { what = "quiz:6", minutes = 60, attempts = 1, release = "by-hand", draft = true });
        var before = await TextAsync(instructor, "/api/v1/progress");
        var form = $"/classes/{made.Class.Id}/assignments/{IdOf(exam)}";
        await instructor.OpenAsync(form);
        await instructor.SubmitAsync(form + "/try");
        var attempt = Guid.Parse(instructor.Address.Split('/', '?')[2]);
        await SubmitAllRightAsync(Who.Instructor, attempt);

        await instructor.OpenAsync($"/attempts/{attempt}");
        Assert.Contains("모두 맞혔습니다", instructor.Text, StringComparison.Ordinal);
        Assert.Equal(before, await TextAsync(instructor, "/api/v1/progress"));
        Assert.Empty(await GainsAsync(attempt));
        // Nor is it what they had learned before they practise.
        var section = (await QuizPlayer.VariantsAsync(people.Site, attempt))[0].QuestionId.Split('/')[0];
        using (var begun = await instructor.CallAsync(HttpMethod.Post, "/api/v1/attempts", new { kind = "section-practice", scope = section }))
        {
            var practice = (await QuizPlayer.ReadAsync(begun)).GetProperty("attempt").GetProperty("id").GetGuid();
            await SubmitAllRightAsync(Who.Instructor, practice);
            Assert.Equal("0", Assert.Single(await GainsAsync(practice)).GetProperty("before").GetString());
        }

        using (var others = await people[Who.Learner].CallAsync(HttpMethod.Get, $"/api/v1/attempts/{attempt}")) Assert.Equal(HttpStatusCode.NotFound, others.StatusCode);
        using var deleted = await instructor.CallAsync(HttpMethod.Delete, exam);
        Assert.Equal(HttpStatusCode.NoContent, deleted.StatusCode);

        async Task<List<JsonElement>> GainsAsync(Guid of) =>
            [.. (await instructor.Http.GetFromJsonAsync<JsonElement>(new Uri($"/api/v1/attempts/{of}", UriKind.Relative), Token)).GetProperty("gains").EnumerateArray()];
    }

    [Fact]
    public async Task Until_the_results_are_released_nothing_tells_a_learner_what_came_of_an_exam()
    {
        var made = await people.ClassAsync();
        var (learner, instructor) = (people[Who.Learner], people[Who.Instructor]);
        var assignment = await AssignAsync(made, new { what = "quiz:5", minutes = 60, release = "by-hand" });
        var before = await TextAsync(learner, "/api/v1/progress");
        var known = await TextAsync(learner, "/api/v1/review") + await TextAsync(learner, "/api/v1/me/export");
        var attempt = await BeginAsync(Who.Learner, assignment);
        // What an objective or the learner's own answer named before the exam is no secret of it: a setting that is a mistake
        // in one question, such as default.replication.factor, is the right answer to another.
        var secrets = AnswerSecrets.Of(await QuizPlayer.VariantsAsync(people.Site, attempt)).Where(secret => !known.Contains(secret, StringComparison.Ordinal)).ToList();
        Assert.NotEmpty(secrets);
        await SubmitAllRightAsync(Who.Learner, attempt);

        var addresses = OwnAddresses(made, assignment, attempt);
        Assert.Empty(((string[])["/", $"/attempts/{attempt}", $"/api/v1/attempts/{attempt}", "/account/export", $"/classes/{made.Class.Id}"]).Except(addresses));
        var telling = new List<string>();
        foreach (var address in addresses)
        {
            var text = await TextAsync(learner, address);
            if (secrets.Any(secret => text.Contains(secret, StringComparison.Ordinal))) telling.Add(address);
        }

        Assert.Empty(telling);
        Assert.Equal(before, await TextAsync(learner, "/api/v1/progress"));
        var told = await learner.Http.GetFromJsonAsync<JsonElement>(new Uri($"/api/v1/attempts/{attempt}", UriKind.Relative), Token);
        Assert.Equal(JsonValueKind.Null, told.GetProperty("attempt").GetProperty("points").ValueKind);
        Assert.All(told.GetProperty("items").EnumerateArray(), item => Assert.Equal(JsonValueKind.Null, item.GetProperty("outcome").ValueKind));
        var listed = await learner.Http.GetFromJsonAsync<JsonElement>(new Uri("/api/v1/attempts", UriKind.Relative), Token);
        Assert.Equal(JsonValueKind.Null, listed.GetProperty("attempts").EnumerateArray().Single(one => one.GetProperty("id").GetGuid() == attempt).GetProperty("points").ValueKind);
        var export = await learner.Http.GetFromJsonAsync<JsonElement>(new Uri("/api/v1/me/export", UriKind.Relative), Token);
        Assert.Empty(export.GetProperty("attempts").EnumerateArray().Single(one => one.GetProperty("attempt").GetProperty("id").GetGuid() == attempt).GetProperty("grades").EnumerateArray());
        Assert.Null(await ResultAsync(learner, assignment, made));
        using (var again = await learner.CallAsync(HttpMethod.Post, $"/api/v1/attempts/{attempt}/retry")) Assert.Equal(HttpStatusCode.UnprocessableEntity, again.StatusCode);
        await learner.OpenAsync($"/classes/{made.Class.Id}");
        Assert.Contains("강사가 공개하면", learner.Text, StringComparison.Ordinal);

        // Whoever teaches the class sees all of it.
        Assert.Equal(100m, await ResultAsync(instructor, assignment, made));
        var answers = await TextAsync(instructor, $"/classes/{made.Class.Id}/attempts/{attempt}");
        Assert.Contains(secrets, secret => answers.Contains(secret, StringComparison.Ordinal));

        await ReleaseAsync(assignment);
        Assert.Equal(100m, await ResultAsync(learner, assignment, made));
        var result = await TextAsync(learner, $"/attempts/{attempt}");
        Assert.Contains(secrets, secret => result.Contains(secret, StringComparison.Ordinal));
        await using var scope = people.Site.Services.CreateAsyncScope();
        await scope.ServiceProvider.GetRequiredService<ReleasedResults>().TellAsync(Token);
        var progress = await learner.Http.GetFromJsonAsync<JsonElement>(new Uri("/api/v1/progress", UriKind.Relative), Token);
        Assert.True(progress.GetProperty("chapters").EnumerateArray().Single(chapter => chapter.GetProperty("number").GetInt32() == 5).GetProperty("passed").GetBoolean());
    }

    [Fact]
    public async Task Who_leaves_a_class_keeps_the_answers_whose_results_are_out_and_no_others()
    {
        var made = await people.ClassAsync();
        var (told, held) = (await AssignAsync(made, new { what = "quiz:4", release = "by-hand" }), await AssignAsync(made, new { what = "quiz:5", release = "by-hand" }));
        List<Guid> attempts = [await BeginAsync(Who.Classmate, told), await BeginAsync(Who.Classmate, held)];
        foreach (var attempt in attempts) await SubmitAllRightAsync(Who.Classmate, attempt);
        await ReleaseAsync(told);

        using (var left = await people[Who.Classmate].CallAsync(HttpMethod.Post, $"/api/v1/classes/{made.Class.Id}/leave")) Assert.Equal(HttpStatusCode.NoContent, left.StatusCode);
        Assert.Equal([attempts[0]], await people.Site.DatabaseAsync(database => database.Set<Attempt>().Where(one => attempts.Contains(one.Id)).Select(one => one.Id).ToListAsync(Token)));
    }

    [Fact]
    public async Task What_an_exam_asks_is_checked_in_no_practice_until_its_results_are_out()
    {
        var made = await people.ClassAsync();
        var learner = people[Who.Classmate];
        using var begun = await learner.CallAsync(HttpMethod.Post, "/api/v1/attempts", new { kind = "section-practice", scope = "2.1", feedback = "each" });
        var practice = (await QuizPlayer.ReadAsync(begun)).GetProperty("attempt").GetProperty("id").GetGuid();
        await SaveAllRightAsync(Who.Classmate, practice);
        var second = await ExamRoom.CallAsync(
            learner, HttpMethod.Post, "/api/v1/attempts", new { kind = "section-practice", scope = "2.1" });
        var toSubmit = second.GetProperty("attempt").GetProperty("id").GetGuid();
        await SaveAllRightAsync(Who.Classmate, toSubmit);
        var bank = people.Site.Questions.Where(question => question.Section == "2.1").Select(question => question.Id);
        var assignment = await AssignAsync(made, new { what = "questions", questions = new { pick = bank }, release = "by-hand" });

        using (var check = await learner.CallAsync(HttpMethod.Post, $"/api/v1/attempts/{practice}/items/1/check")) Assert.Equal(HttpStatusCode.Conflict, check.StatusCode);
        var submitted = await ExamRoom.CallAsync(learner, HttpMethod.Post, $"/api/v1/attempts/{toSubmit}/submit");
        Assert.Equal("0", submitted.GetProperty("attempt").GetProperty("points").GetString());
        using (var other = await learner.CallAsync(HttpMethod.Post, "/api/v1/attempts", new { kind = "section-practice", scope = "2.1" })) Assert.Equal(HttpStatusCode.UnprocessableEntity, other.StatusCode);

        // After the release too, for as long as this learner can still sit it.
        await ReleaseAsync(assignment);
        var status = await ExamRoom.StatusAsync(learner, HttpMethod.Post, $"/api/v1/attempts/{practice}/items/1/check");
        Assert.Equal(HttpStatusCode.Conflict, status);
        await SubmitAllRightAsync(Who.Classmate, await BeginAsync(Who.Classmate, assignment));
        using (var check = await learner.CallAsync(HttpMethod.Post, $"/api/v1/attempts/{practice}/items/1/check")) Assert.Equal(HttpStatusCode.OK, check.StatusCode);
    }

    [Theory]
    [InlineData(ExamKind.Quiz)]
    [InlineData(ExamKind.Practical)]
    public async Task An_assignment_that_is_closed_hands_in_what_runs_extensions_included(ExamKind kind)
    {
        var made = await people.ClassAsync();
        var exam = await TestExam.AssignPlainAsync(ExamRoom.Borrow(people, made), kind, new { minutes = 60 });
        string assignment = exam.Address;
        Examinee[] learners = [GetExaminee(made, Who.Learner), GetExaminee(made, Who.Classmate)];
        foreach (var learner in learners) await exam.StartAsync(learner);
        using (var given = await people[Who.Assistant].CallAsync(HttpMethod.Post, assignment + "/time", new { members = new[] { made.Members[Who.Learner].Id }, minutes = 30 }))
            Assert.Equal(1, (await QuizPlayer.ReadAsync(given)).GetProperty("members").GetInt32());

        using (var closed = await people[Who.Instructor].CallAsync(HttpMethod.Post, assignment + "/close"))
            Assert.Equal(2, (await QuizPlayer.ReadAsync(closed)).GetProperty("running").GetInt32());
        Assert.Empty(await ListUnfinishedAsync(made, exam));
        Assert.False(await exam.TryStartAsync(learners[0]));
        var again = await ExamRoom.StatusAsync(people[Who.Learner], HttpMethod.Post, assignment + "/start");
        // A practical exam that is over still leads to its lab.
        Assert.Equal(kind == ExamKind.Quiz ? HttpStatusCode.BadRequest : HttpStatusCode.OK, again);
    }

    [Fact]
    public async Task An_exam_that_was_handed_in_by_mistake_goes_on_with_the_time_that_was_left_and_tells_nothing()
    {
        var made = await people.ClassAsync();
        var (learner, instructor) = (people[Who.Learner], people[Who.Instructor]);
        var assignment = await AssignAsync(made, new { what = "quiz:4", minutes = 60, attempts = 1, release = "by-hand" });
        var attempt = await BeginAsync(Who.Learner, assignment);
        await SubmitAllRightAsync(Who.Learner, attempt);
        var reopen = $"/api/v1/classes/{made.Class.Id}/attempts/{attempt}/reopen";
        using (var refused = await learner.CallAsync(HttpMethod.Post, reopen)) Assert.Equal(HttpStatusCode.NotFound, refused.StatusCode);
        using (var opened = await people[Who.Assistant].CallAsync(HttpMethod.Post, reopen)) Assert.Equal(HttpStatusCode.NoContent, opened.StatusCode);

        Assert.Null(await ResultAsync(instructor, assignment, made));
        var clock = await learner.Http.GetFromJsonAsync<JsonElement>(new Uri($"/api/v1/attempts/{attempt}/time", UriKind.Relative), Token);
        Assert.InRange((clock.GetProperty("closesAt").GetDateTimeOffset() - people.Site.Time.GetUtcNow()).TotalMinutes, 60, 61);
        var running = await learner.Http.GetFromJsonAsync<JsonElement>(new Uri($"/api/v1/attempts/{attempt}", UriKind.Relative), Token);
        Assert.All(running.GetProperty("items").EnumerateArray(), item => Assert.Equal(JsonValueKind.Null, item.GetProperty("outcome").ValueKind));

        // One answer is taken back, and the attempt is graded by what it holds then.
        using (var saved = await learner.CallAsync(HttpMethod.Post, $"/api/v1/attempts/{attempt}/responses", new { responses = new[] { new { position = 1, response = new { } } } }))
            Assert.Equal(HttpStatusCode.OK, saved.StatusCode);
        using (var submitted = await learner.CallAsync(HttpMethod.Post, $"/api/v1/attempts/{attempt}/submit")) Assert.Equal(HttpStatusCode.OK, submitted.StatusCode);
        var result = await ResultAsync(instructor, assignment, made);
        Assert.InRange(result!.Value, 80m, 99.99m);
        await instructor.OpenAsync($"/classes/{made.Class.Id}/attempts/{attempt}");
        Assert.DoesNotContain("재채점:", instructor.Text, StringComparison.Ordinal);

        await ReleaseAsync(assignment);
        Assert.Equal(result, await ResultAsync(learner, assignment, made));
        using var late = await people[Who.Assistant].CallAsync(HttpMethod.Post, reopen);
        Assert.Equal(HttpStatusCode.BadRequest, late.StatusCode);
    }

    [Theory]
    [InlineData(ExamKind.Quiz)]
    [InlineData(ExamKind.Practical)]
    public async Task What_the_instructor_hands_in_for_one_learner_leaves_the_others_at_work(ExamKind kind)
    {
        var made = await people.ClassAsync();
        var exam = await TestExam.AssignAsync(ExamRoom.Borrow(people, made), kind);
        string assignment = exam.Address;
        Examinee[] learners = [GetExaminee(made, Who.Learner), GetExaminee(made, Who.Classmate)];
        foreach (var learner in learners) await exam.StartAsync(learner);
        // A misspelt name must not hand in everybody's.
        using (var misspelt = await people[Who.Instructor].CallAsync(HttpMethod.Post, assignment + "/close", new { member = new[] { made.Members[Who.Learner].Id } })) Assert.Equal(HttpStatusCode.BadRequest, misspelt.StatusCode);
        using (var closed = await people[Who.Instructor].CallAsync(HttpMethod.Post, assignment + "/close", new { members = new[] { made.Members[Who.Learner].Id } }))
            Assert.Equal(1, (await QuizPlayer.ReadAsync(closed)).GetProperty("running").GetInt32());

        Assert.Equal([learners[1].Member], await ListUnfinishedAsync(made, exam));
        // The other tests share this learner, who can take only one exam of a lab at a time.
        await exam.HandInAsync(learners[1]);
    }

    [Fact]
    public async Task A_lab_counts_by_the_evidence_that_its_assignment_takes_and_the_gradebook_says_which_it_was()
    {
        var made = await people.ClassAsync();
        // The one that the class begins with rests on a practice cluster and earned nothing; this one rests on what the learner sent.
        await people.Site.DatabaseAsync(async database =>
        {
            var sent = await database.Set<LabEvaluation>().AsNoTracking().SingleAsync(look => look.Id == made.Evaluation, Token);
            (sent.Id, sent.By, sent.Points, sent.VerifiedBy) = (Guid.NewGuid(), LabEvaluationBy.SelfReported, sent.MaxPoints, LabEvidence.SelfReported);
            database.Add(sent);
            return await database.SaveChangesAsync(Token);
        });
        var assignment = await AssignAsync(made, new { what = "lab:first-event", evidence = new[] { "practice-cluster", "own-cluster" } });
        Assert.Equal(0m, await ResultAsync(people[Who.Learner], assignment, made));

        using (var changed = await people[Who.Instructor].CallAsync(HttpMethod.Put, assignment, new { evidence = new[] { "practice-cluster", "self-reported" } }))
            Assert.Equal(HttpStatusCode.OK, changed.StatusCode);
        Assert.Equal(100m, await ResultAsync(people[Who.Learner], assignment, made));
        await people[Who.Learner].OpenAsync($"/classes/{made.Class.Id}");
        Assert.Contains("학습자가 제출한 채점 근거", people[Who.Learner].Text, StringComparison.Ordinal);
        await people[Who.Instructor].OpenAsync($"/classes/{made.Class.Id}/grades");
        Assert.Contains("100 미검증", people[Who.Instructor].Text, StringComparison.Ordinal);
    }

    /// <returns>The address of the new assignment in the API.</returns>
    private async Task<string> AssignAsync(NewClass made, object assignment)
    {
        var address = $"/api/v1/classes/{made.Class.Id}/assignments";
        using var answer = await people[Who.Instructor].CallAsync(HttpMethod.Post, address, assignment);
        Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
        return $"{address}/{(await QuizPlayer.ReadAsync(answer)).GetProperty("id").GetGuid()}";
    }

    private Examinee GetExaminee(NewClass made, Who who) => new(people[who], made.Members[who].Id);

    /// <summary>Reads what is stored: a request for an expired attempt would submit it.</summary>
    private Task<List<Guid>> ListUnfinishedAsync(NewClass made, TestExam exam) => people.Site.DatabaseAsync(database =>
        database.InOneTransactionAsync(
            async () =>
            {
                var stored = await database.Set<Assignment>().SingleAsync(row => row.Id == exam.Id, Token);
                var members = await ExamAttempts.ReadUnfinishedMembersAsync(
                    new ContextStatements(database), made.Class.Id, [stored], people.Site.Time.GetUtcNow());
                return members[exam.Id].ToList();
            },
            Token));

    private static Guid IdOf(string assignment) => Guid.Parse(assignment.Split('/')[^1]);

    private async Task<Guid> BeginAsync(Who who, string assignment)
    {
        using var begun = await people[who].CallAsync(HttpMethod.Post, assignment + "/start");
        return (await QuizPlayer.ReadAsync(begun)).GetProperty("attempt").GetGuid();
    }

    private async Task SaveAllRightAsync(Who who, Guid attempt)
    {
        var responses = (await QuizPlayer.VariantsAsync(people.Site, attempt))
            .Select((variant, at) => new { position = at + 1, response = JsonSerializer.Deserialize<JsonElement>(variant.RightResponse().Json) });
        using var saved = await people[who].CallAsync(HttpMethod.Post, $"/api/v1/attempts/{attempt}/responses", new { responses });
        Assert.Equal(HttpStatusCode.OK, saved.StatusCode);
    }

    private async Task SubmitAllRightAsync(Who who, Guid attempt)
    {
        await SaveAllRightAsync(who, attempt);
        using var submitted = await people[who].CallAsync(HttpMethod.Post, $"/api/v1/attempts/{attempt}/submit");
        Assert.Equal(HttpStatusCode.OK, submitted.StatusCode);
    }

    private async Task ReleaseAsync(string assignment)
    {
        using var released = await people[Who.Instructor].CallAsync(HttpMethod.Post, assignment + "/release");
        Assert.Equal(HttpStatusCode.OK, released.StatusCode);
    }

    /// <summary>The learner's result as somebody is told it; null for none.</summary>
    private static async Task<decimal?> ResultAsync(TestBrowser reader, string assignment, NewClass made)
    {
        var work = await reader.Http.GetFromJsonAsync<JsonElement>(new Uri($"{assignment}/members/{made.Members[Who.Learner].Id}", UriKind.Relative), Token);
        return work.GetProperty("result").Deserialize<decimal?>();
    }

    /// <summary>Every address that a learner may open, those that are yet to be written too; but not the course's own texts, which everybody may read.</summary>
    private List<string> OwnAddresses(NewClass made, string assignment, Guid attempt) =>
        [.. from route in people.Site.Services.GetRequiredService<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>()
            where route.Metadata.GetMetadata<IHttpMethodMetadata>()?.HttpMethods.Contains("GET") == true
            let path = "/" + Constraint().Replace(route.RoutePattern.RawText!.Trim('/'), "}")
            where !Course().IsMatch(path)
            let address = path.Replace("{assignment}", IdOf(assignment).ToString(), StringComparison.Ordinal)
                .Replace("{member}", made.Members[Who.Learner].Id.ToString(), StringComparison.Ordinal)
                .Replace("{attempt}", attempt.ToString(), StringComparison.Ordinal)
                .Replace("{evaluation}", made.Evaluation.ToString(), StringComparison.Ordinal)
                .Replace("{id}", (path.Contains("/classes/", StringComparison.Ordinal) ? made.Class.Id : attempt).ToString(), StringComparison.Ordinal)
            where !address.Contains('{', StringComparison.Ordinal)
            select address];

    /// <summary>What somebody reads at an address, without the ways in which HTML and JSON write letters.</summary>
    private static async Task<string> TextAsync(TestBrowser browser, string address)
    {
        using var answer = await browser.Http.GetAsync(new Uri(address, UriKind.Relative), HttpCompletionOption.ResponseHeadersRead, Token);
        if (answer.Content.Headers.ContentType?.MediaType == "text/event-stream")
        {
            // A stream does not end. Its first event holds the whole state.
            await foreach (var item in SseParser.Create(await answer.Content.ReadAsStreamAsync(Token)).EnumerateAsync(Token))
            {
                return item.EventType == "lesson"
                    ? WebUtility.HtmlDecode(item.Data)
                    : JsonSerializer.Serialize(JsonSerializer.Deserialize<JsonElement>(item.Data), readable);
            }

            return "";
        }

        var text = await answer.Content.ReadAsStringAsync(Token);
        return answer.Content.Headers.ContentType?.MediaType?.EndsWith("json", StringComparison.Ordinal) == true && text.Length > 0
            ? JsonSerializer.Serialize(JsonSerializer.Deserialize<JsonElement>(text), readable)
            : WebUtility.HtmlDecode(text);
    }

    [GeneratedRegex("^(/api/v1)?/(course|chapters|sections|glossary|errors|labs|figures)(/|$)")]
    private static partial Regex Course();

    [GeneratedRegex(":[a-z]+}")]
    private static partial Regex Constraint();
}
