using System.Net;
using System.Text.Json;
using KafkaQuiz.Web.Features.Grades.Regrades.Pages;
using KafkaQuiz.Web.Tests.Features.Classes;
using KafkaQuiz.Web.Tests.Hosting;
using static KafkaQuiz.Web.Tests.Features.Authoring.Banks.BankSteps;

namespace KafkaQuiz.Web.Tests.Features.Authoring.Banks;

[Trait("Category", "Slow")]
public sealed class ReleaseLevelOnSqliteTests(ClassPeople people) : ReleaseLevelTests(people), IClassFixture<ClassPeople>;

[Trait("Category", "PostgreSql")]
[Trait("Category", "Long")]
public sealed class ReleaseLevelOnPostgreSqlTests(ClassPeopleOnPostgreSql people)
    : ReleaseLevelTests(people), IClassFixture<ClassPeopleOnPostgreSql>;

/// <summary>How much a release shows, and to whom an exam stays secret after it.</summary>
public abstract class ReleaseLevelTests(ClassPeople people)
{
    private TestBrowser Instructor => people[Who.Instructor];

    private TestBrowser Learner => people[Who.Learner];

    [Theory]
    [InlineData("score", false, false)]
    [InlineData("answers", true, false)]
    [InlineData("keys", true, true)]
    public async Task A_release_shows_what_its_level_allows_on_the_page_in_the_API_and_in_the_export(string level, bool answers, bool keys)
    {
        var (made, bank) = await PrepareAsync();
        string exam = await ExamAsync(made, bank);
        var attempt = await people.TakeAsync(Who.Learner, exam, Follower);

        await Instructor.OpenAsync(exam + "/overview");
        await Instructor.SubmitAsync(exam + "/release", ("releaseLevel", level));

        var page = await Learner.OpenAsync($"/attempts/{attempt}");
        Assert.NotNull(page.QuerySelector(".points"));
        Assert.Equal(answers, page.DocumentElement.OuterHtml.Contains(Secret, StringComparison.Ordinal));
        Assert.Equal(keys, page.QuerySelector(".choice.right") is not null);
        Assert.Equal(level == "answers", page.QuerySelector("fieldset[disabled] input[checked]") is not null);

        var json = await Learner.JsonAsync(HttpMethod.Get, $"/attempts/{attempt}");
        Assert.Equal("0", json.GetProperty("attempt").GetProperty("points").GetString());
        Assert.Equal((answers, keys), (json.GetRawText().Contains(Secret, StringComparison.Ordinal), ShowsKey(json)));
        Assert.All(json.GetProperty("items").EnumerateArray(), item => Assert.Equal(0, item.GetProperty("points").GetDecimal()));
        Assert.Equal(answers ? 1 : 0, await CountExportedGradesAsync(attempt));

        await Learner.OpenAsync(RequestPages.Ask(attempt, 1));
        Assert.Equal(answers ? HttpStatusCode.OK : HttpStatusCode.NotFound, Learner.Status);
        Assert.True(ShowsKey(await Instructor.JsonAsync(HttpMethod.Get, $"/classes/{made.Class.Id}/attempts/{attempt}")));
    }

    [Fact]
    public async Task Letters_are_published_after_a_release_of_scores_and_the_keys_can_follow_after_finalising()
    {
        var (made, bank) = await PrepareAsync();
        string exam = await ExamAsync(made, bank, level: "score");
        var attempt = await people.TakeAsync(Who.Learner, exam, Follower);
        string grades = $"/classes/{made.Class.Id}/final-grades";
        var scale = new { method = "cutoffs", bands = new[] { new { letter = "P", limit = 60 } } };
        await Instructor.JsonAsync(HttpMethod.Put, grades + "/scale", scale);
        await Instructor.JsonAsync(HttpMethod.Post, exam + "/release");

        await Instructor.JsonAsync(HttpMethod.Post, grades + "/publish", new { appealsUntil = "2099-06-25T18:00", blanksAsZero = true });
        await Instructor.JsonAsync(HttpMethod.Post, grades + "/finalise", new { blanksAsZero = true, endAppeals = true });
        Assert.False(await ShowsKeyAsync(attempt));

        Assert.Equal(HttpStatusCode.BadRequest, await Instructor.StatusAsync(HttpMethod.Post, exam + "/release?releaseLevel=all"));
        await Instructor.OpenAsync(exam + "/overview");
        await Instructor.SubmitAsync(exam + "/release", ("releaseLevel", "keys"));
        Assert.True(await ShowsKeyAsync(attempt));
    }

    [Fact]
    public async Task The_form_sets_the_level_and_other_edits_and_a_copy_of_the_class_keep_it()
    {
        var (made, bank) = await PrepareAsync();
        string exam = await ExamAsync(made, bank);

        await Instructor.OpenAsync(exam);
        await Instructor.SubmitAsync(exam, ("releaseLevel", "answers"));
        await Instructor.JsonAsync(HttpMethod.Put, exam, new { title = "기말고사" });

        var copy = await Instructor.JsonAsync(HttpMethod.Post, $"/classes/{made.Class.Id}/copy", new { name = "다음 학기" });
        var copied = (await Instructor.JsonAsync(HttpMethod.Get, $"/classes/{copy.GetProperty("id").GetGuid()}/assignments"))
            .EnumerateArray().Select(work => work.GetProperty("assignment"))
            .Single(assignment => assignment.GetProperty("title").GetString() == "기말고사");
        Assert.Equal("answers", copied.GetProperty("releaseLevel").GetString());
    }

    [Fact]
    public async Task Homework_hides_the_keys_that_an_exam_has_not_released_but_another_sections_answers_stay_visible()
    {
        var (made, bank) = await PrepareAsync();
        var homework = await people.TakeAsync(Who.Learner, await Instructor.AssignAsync(made, Draw(bank)), Follower);
        string[] exams = [await ExamAsync(made, bank, level: "answers"), await ExamAsync(made, bank, level: "answers")];
        var attempt = await people.TakeAsync(Who.Learner, exams[0], Follower);
        foreach (string exam in exams) await CloseAndReleaseAsync(exam);

        Assert.False(await ShowsKeyAsync(homework));
        await Learner.OpenAsync($"/attempts/{attempt}");
        Assert.Contains(Secret, Learner.Text, StringComparison.Ordinal);

        foreach (string exam in exams) await Instructor.JsonAsync(HttpMethod.Post, exam + "/release?releaseLevel=keys");
        Assert.True(await ShowsKeyAsync(homework));
    }

    [Theory]
    [InlineData("score")]
    [InlineData("answers")]
    public async Task Leaving_the_class_reveals_no_key(string level)
    {
        var (made, bank) = await PrepareAsync();
        string exam = await ExamAsync(made, bank, level: level);
        var attempt = await people.TakeAsync(Who.Learner, exam, Follower);
        await CloseAndReleaseAsync(exam);

        await Learner.JsonAsync(HttpMethod.Post, $"/classes/{made.Class.Id}/leave");

        Assert.Equal(HttpStatusCode.NotFound, await Learner.StatusAsync(HttpMethod.Get, $"/classes/{made.Class.Id}"));
        var json = await Learner.JsonAsync(HttpMethod.Get, $"/attempts/{attempt}");
        Assert.Equal((level, false), (json.GetProperty("releaseLevel").GetString(), ShowsKey(json)));
        Assert.Equal(level == "score" ? 0 : 1, await CountExportedGradesAsync(attempt));
        Assert.NotNull((await Learner.OpenAsync($"/attempts/{attempt}")).QuerySelector("#release-level"));
    }

    [Theory]
    [InlineData("by-hand", 0)]
    [InlineData("by-hand", 30)]
    [InlineData("at-once", 30)]
    public async Task Blank_homework_shows_no_key_to_a_learner_with_an_extension_until_they_have_sat_the_exam(string release, int minutes)
    {
        var (made, bank) = await PrepareAsync();
        string homework = await Instructor.AssignAsync(made, Draw(bank));
        string exam = await ExamAsync(made, bank, release, minutes: minutes);
        await people.TakeAsync(Who.Classmate, exam, Follower);
        await CloseAndReleaseAsync(exam);
        await ExtendAsync(made, exam, moreAttempts: 0);

        var blank = await StartAsync(Learner, homework);
        Assert.False(ShowsKey(await Learner.JsonAsync(HttpMethod.Post, $"/attempts/{blank}/submit")));
        var classmate = people[Who.Classmate];
        Assert.True(ShowsKey(await classmate.JsonAsync(HttpMethod.Post, $"/attempts/{await StartAsync(classmate, homework)}/submit")));

        var makeUp = await StartAsync(Learner, exam);
        Assert.False(await ShowsKeyAsync(blank));
        Assert.True(ShowsKey(await Learner.JsonAsync(HttpMethod.Post, $"/attempts/{makeUp}/submit")));
        Assert.True(await ShowsKeyAsync(blank));
    }

    [Theory]
    [InlineData("by-hand", 1)]
    [InlineData("at-once", 1)]
    [InlineData("by-hand", 0)]
    public async Task A_make_up_hides_the_keys_in_the_learners_own_first_attempt(string release, int attempts)
    {
        var (made, bank) = await PrepareAsync();
        string exam = await ExamAsync(made, bank, release, attempts: attempts);
        var first = await people.TakeAsync(Who.Learner, exam, Follower);
        await CloseAndReleaseAsync(exam);
        Assert.True(await ShowsKeyAsync(first));

        await ExtendAsync(made, exam, moreAttempts: attempts);
        Assert.False(await ShowsKeyAsync(first));
        Assert.Equal(0, await CountExportedGradesAsync(first));

        await Instructor.JsonAsync(HttpMethod.Post, exam + "/close");
        Assert.True(await ShowsKeyAsync(first));
    }

    [Theory]
    [InlineData("by-hand")]
    [InlineData("at-once")]
    public async Task A_learner_with_a_make_up_cannot_practise_the_course_questions_that_the_exam_picks(string release)
    {
        var made = await people.ClassAsync();
        string[] pick = [.. people.Site.Questions.Where(question => question.Section == "2.1").Select(question => question.Id).Skip(1)];
        var settings = new { what = "questions", questions = new { pick }, release, minutes = 30, attempts = 1 };
        string exam = await CreateAsync(made, settings);
        await people.TakeAsync(Who.Classmate, exam, variant => variant.RightResponse());
        await CloseAndReleaseAsync(exam);
        await ExtendAsync(made, exam, moreAttempts: 0);

        Assert.Empty((await PractiseAsync(Learner)).Intersect(pick));
        Assert.NotEmpty((await PractiseAsync(people[Who.Classmate])).Intersect(pick));
        await Instructor.JsonAsync(HttpMethod.Post, exam + "/close");
        Assert.NotEmpty((await PractiseAsync(Learner)).Intersect(pick));

        static async Task<List<string?>> PractiseAsync(TestBrowser learner)
        {
            var practice = await learner.JsonAsync(HttpMethod.Post, "/attempts", new { kind = "section-practice", scope = "2.1" });
            var items = practice.GetProperty("items").EnumerateArray();
            return [.. items.Select(item => item.GetProperty("question").GetProperty("id").GetString())];
        }
    }

    private static Dictionary<string, object> Draw(string bank) => new() { ["draw"] = new[] { new { from = bank, count = 1 } } };

    private static bool ShowsKey(JsonElement attempt) =>
        attempt.GetProperty("items").EnumerateArray().Any(item => item.GetProperty("outcome").ValueKind != JsonValueKind.Null);

    private static async Task<Guid> StartAsync(TestBrowser learner, string assignment) =>
        (await learner.JsonAsync(HttpMethod.Post, assignment + "/start")).GetProperty("attempt").GetGuid();

    private async Task<bool> ShowsKeyAsync(Guid attempt) => ShowsKey(await Learner.JsonAsync(HttpMethod.Get, $"/attempts/{attempt}"));

    private async Task<int> CountExportedGradesAsync(Guid attempt) => (await Learner.JsonAsync(HttpMethod.Get, "/me/export"))
        .GetProperty("attempts").EnumerateArray().Single(entry => entry.GetProperty("attempt").GetProperty("id").GetGuid() == attempt)
        .GetProperty("grades").GetArrayLength();

    private async Task<(NewClass Made, string Bank)> PrepareAsync()
    {
        string bank = await Instructor.CreateBankAsync();
        await Instructor.PublishAsync(bank, "leader");
        return (await people.ClassAsync(), bank);
    }

    private Task<string> ExamAsync(
        NewClass made, string bank, string release = "by-hand", string? level = null, int minutes = 30, int attempts = 1) =>
        CreateAsync(made, new { what = "questions", questions = Draw(bank), release, releaseLevel = level, minutes, attempts });

    private async Task<string> CreateAsync(NewClass made, object settings)
    {
        string address = $"/classes/{made.Class.Id}/assignments";
        return $"{address}/{(await Instructor.JsonAsync(HttpMethod.Post, address, settings)).GetProperty("id").GetGuid()}";
    }

    private async Task CloseAndReleaseAsync(string exam)
    {
        await Instructor.JsonAsync(HttpMethod.Post, exam + "/close");
        await Instructor.JsonAsync(HttpMethod.Post, exam + "/release");
    }

    private Task<JsonElement> ExtendAsync(NewClass made, string exam, int moreAttempts) => Instructor.JsonAsync(
        HttpMethod.Put, $"{exam}/members/{made.Members[Who.Learner].Id}", new { dueAt = "2099-03-12T09:00", moreAttempts });
}
