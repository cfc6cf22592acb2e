using System.Net;
using System.Text.Json;
using KafkaQuiz.Web.Tests.Features.Authoring.Banks;
using KafkaQuiz.Web.Tests.Features.Authoring.OwnLabs;
using KafkaQuiz.Web.Tests.Features.Grades.Regrades;
using static KafkaQuiz.Web.Tests.Features.Exams.ExamRoom;

namespace KafkaQuiz.Web.Tests.Features.Exams;

/// <summary>The work done in an exam is neither lost nor shown early when the exam, its content or its learner's entry changes.</summary>
[Trait("Category", "Slow")]
[Trait("Category", "BothDatabases")]
public sealed class ExamWorkTests
{
    [Fact]
    public async Task An_own_lab_cannot_be_deleted_while_it_is_a_later_part_of_an_exam_and_can_afterwards()
    {
        await using var room = await OpenAsync();
        string lab = await room.Instructor.CreateLabAsync();
        await room.Instructor.PublishLabAsync(lab, OwnLabSteps.AnswerLab());
        object[] parts = [new { lab = FaultyLab.Id }, new { lab }];
        var exam = await TestExam.AssignAsync(room, ExamKind.Practical, new { parts });

        Assert.Equal(HttpStatusCode.BadRequest, await room.Instructor.StatusAsync(HttpMethod.Delete, $"/own-labs/{lab}"));

        await CallAsync(room.Instructor, HttpMethod.Delete, exam.Address);
        Assert.Equal(HttpStatusCode.NoContent, await room.Instructor.StatusAsync(HttpMethod.Delete, $"/own-labs/{lab}"));
    }

    [Theory]
    [InlineData(ExamKind.Practical, "limit")]
    [InlineData(ExamKind.Practical, "closing time")]
    [InlineData(ExamKind.Practical, "accommodation")]
    [InlineData(ExamKind.Quiz, "limit")]
    [InlineData(ExamKind.Quiz, "closing time")]
    [InlineData(ExamKind.Quiz, "accommodation")]
    public async Task Less_time_than_has_passed_ends_an_attempt_now_and_keeps_its_work(ExamKind kind, string cut)
    {
        await using var room = await OpenAsync();
        var learner = await room.EnrolAsync();
        string member = $"{room.Address}/members/{learner.Member}";
        await CallAsync(room.Instructor, HttpMethod.Put, member, new { timeFactor = 2 });
        var exam = await TestExam.AssignAsync(room, kind, new { minutes = 10 });
        await exam.StartAsync(learner);
        room.Site.Time.Advance(TimeSpan.FromMinutes(15));
        await exam.SolveAsync(learner);
        room.Site.Time.Advance(TimeSpan.FromMinutes(1));

        var past = room.Minute.AddMinutes(-14);
        await (cut switch
        {
            "limit" => exam.EditAsync(new { minutes = 1 }),
            "closing time" => exam.EditAsync(new { dueAt = past, closesAt = past }),
            _ => CallAsync(room.Instructor, HttpMethod.Put, member, new { timeFactor = 1 }),
        });

        var clock = await exam.ReadClockAsync(learner);
        var end = clock.GetProperty("submittedAt").Deserialize<DateTimeOffset?>() ?? clock.GetProperty("closesAt").GetDateTimeOffset();
        Assert.Equal(room.Site.Time.GetUtcNow(), end, TimeSpan.FromSeconds(1));
        if (kind == ExamKind.Quiz) await StatusAsync(learner.Browser, HttpMethod.Post, exam.GetWorkAddress(learner) + "/submit");
        Assert.Equal(100, await exam.ReadResultAsync(learner));
    }

    [Fact]
    public async Task A_shorter_limit_takes_nothing_from_a_practical_exam_that_has_timed_out()
    {
        await using var room = await OpenAsync();
        var learner = await room.EnrolAsync();
        var exam = await TestExam.AssignAsync(room, ExamKind.Practical, new { minutes = 20 });
        await exam.StartAsync(learner);
        room.Site.Time.Advance(TimeSpan.FromMinutes(11));
        await exam.SolveAsync(learner);
        room.Site.Time.Advance(TimeSpan.FromMinutes(30));

        await exam.EditAsync(new { minutes = 5 });

        Assert.Equal(100, await exam.ReadResultAsync(learner));
    }

    [Fact]
    public async Task The_attempt_before_a_make_up_stays_withheld_in_its_log_the_export_and_homework_until_the_release()
    {
        await using var room = await OpenAsync();
        var learner = await room.EnrolAsync();
        string homework = await room.AssignAsync(new { what = "lab:" + FaultyLab.Id });
        var exam = await SitWithheldExamAsync(room, learner);

        await exam.AddMakeUpAsync(learner, room.Minute.AddHours(2));
        await CallAsync(room.Instructor, HttpMethod.Put, homework, new { weight = 2 });

        var earlier = (await ExportLabsAsync(learner)).GetProperty("sessions")[0].GetProperty("id").GetGuid();
        string log = $"/api/v1/lab-sessions/{earlier}/log";
        Assert.NotEqual(HttpStatusCode.OK, await StatusAsync(learner.Browser, HttpMethod.Get, log));
        Assert.Empty((await ExportLabsAsync(learner)).GetProperty("evaluations").EnumerateArray());
        Assert.Null(await ResultAsync(learner, homework));

        room.Site.Time.Advance(TimeSpan.FromHours(4));
        await exam.PostAsync("/release");
        Assert.Equal(HttpStatusCode.OK, await StatusAsync(learner.Browser, HttpMethod.Get, log));
        Assert.NotEmpty((await ExportLabsAsync(learner)).GetProperty("evaluations").EnumerateArray());
    }

    [Theory]
    [InlineData(false, false)]
    [InlineData(false, true)]
    [InlineData(true, false)]
    [InlineData(true, true)]
    public async Task A_merge_shows_no_withheld_score_in_homework_on_the_same_lab(bool hasKeptSat, bool hasMakeUp)
    {
        await using var room = await OpenAsync();
        var (kept, other) = (await room.EnrolAsync(), await room.EnrolAsync());
        string homework = await room.AssignAsync(new { what = "lab:" + FaultyLab.Id });
        var exam = await SitWithheldExamAsync(room, other);
        if (hasKeptSat) await exam.SitBlankAsync(kept);
        if (hasMakeUp) await exam.AddMakeUpAsync(other, room.Minute.AddHours(2));

        await CallAsync(room.Instructor, HttpMethod.Post, $"{room.Address}/members/{kept.Member}/merge/{other.Member}?keep=member");

        Assert.Null(await ResultAsync(kept, homework));
        Assert.DoesNotContain(
            (await ExportLabsAsync(kept)).GetProperty("evaluations").EnumerateArray(),
                grading => grading.GetProperty("complete").GetBoolean());
    }

    [Fact]
    public async Task Releasing_homework_with_attempts_left_says_what_stays_hidden_and_offers_to_close_it()
    {
        await using var room = await OpenAsync();
        var learner = await room.EnrolAsync();
        string bank = await room.Instructor.CreateBankAsync();
        await room.Instructor.PublishAsync(bank, "leader");
        var questions = new { draw = new[] { new { from = bank, count = 1 } } };
        string homework = await room.AssignAsync(new { what = "questions", questions, attempts = 2, release = "by-hand" });
        var attempt = await BeginAsync(learner, homework);
        await room.SubmitAsync(learner, attempt);
        string page = homework["/api/v1".Length..];

        Assert.NotNull((await room.Instructor.OpenAsync(page)).QuerySelector("#attempts-left-warning"));
        var released = await room.Instructor.SubmitAsync(page + "/release");
        await learner.Browser.OpenAsync($"/attempts/{attempt}");

        Assert.Contains(
            "시도가 남은 학습자에게는 직접 고른 문제와 비공개 문제의 결과가 총점으로만",
            released.QuerySelector("#confirmation")!.TextContent,
            StringComparison.Ordinal);
        Assert.Contains("이 과제를 다시 풀 수 있어", learner.Browser.Text, StringComparison.Ordinal);
        await room.Instructor.SubmitAsync(page + "/close");
        await learner.Browser.OpenAsync($"/attempts/{attempt}");
        Assert.Contains(BankSteps.Secret, learner.Browser.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Releasing_homework_that_draws_public_questions_hides_none_and_does_not_say_so()
    {
        await using var room = await OpenAsync();
        var learner = await room.EnrolAsync();
        var questions = new { draw = new[] { new { from = "4.3", count = 1 } } };
        string homework = await room.AssignAsync(new { what = "questions", questions, attempts = 2, release = "by-hand" });
        var attempt = await BeginAsync(learner, homework);
        await room.SubmitAsync(learner, attempt);
        string page = homework["/api/v1".Length..];

        Assert.Null((await room.Instructor.OpenAsync(page)).QuerySelector("#attempts-left-warning"));
        await room.Instructor.SubmitAsync(page + "/release");

        var result = await learner.Browser.OpenAsync($"/attempts/{attempt}");
        Assert.NotNull(result.QuerySelector(".score .points"));
        Assert.Null(result.QuerySelector("#hidden-questions"));
    }

    private static async Task<TestExam> SitWithheldExamAsync(ExamRoom room, Examinee learner)
    {
        var exam = await TestExam.AssignAsync(room, ExamKind.Practical, new { release = "by-hand", dueAt = room.Minute.AddHours(1) });
        await exam.SitAsync(learner);
        return exam;
    }

    private static async Task<JsonElement> ExportLabsAsync(Examinee learner) =>
        (await CallAsync(learner.Browser, HttpMethod.Get, "/api/v1/me/export")).GetProperty("labs");
}
