using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Web.Tests.Features.Authoring.Banks;
using KafkaQuiz.Web.Tests.Features.Classes;
using KafkaQuiz.Web.Tests.Features.Classes.Enrolment;
using KafkaQuiz.Web.Tests.Features.Completion;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.EntityFrameworkCore;
using static KafkaQuiz.Web.Tests.Features.Exams.ExamRoom;

namespace KafkaQuiz.Web.Tests.Features.Exams;

/// <summary>What the learners of another class or term already know about an exam.</summary>
[Trait("Category", "Slow")]
[Trait("Category", "BothDatabases")]
public sealed class ExamReuseTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_copy_has_new_access_codes_and_reports_a_sitting_until_its_section_has_learners(bool practical)
    {
        await using var room = await OpenAsync();
        await room.EnrolAsync(group: "B");
        string exam = await room.AssignFinalAsync(practical);
        var end = room.Minute.AddHours(2);
        var times = new { opensAt = end.AddHours(-1), dueAt = end, closesAt = end, accessCode = "first", release = "by-hand" };
        await CallAsync(room.Instructor, HttpMethod.Put, exam, times);
        string[] groups = ["B"];
        var sitting = new { opensAt = end, closesAt = end.AddHours(1), accessCode = "second", groups };
        await CallAsync(room.Instructor, HttpMethod.Post, exam + "/sittings", sitting);

        string copy = "/classes/" + (await CallAsync(room.Instructor, HttpMethod.Post, room.Address + "/copy")).Text("id");

        var exams = await room.Site.DatabaseAsync(database => database.Set<Assignment>().ToListAsync(Token));
        var codes = exams.SelectMany(found => new[] { found.AccessCode, Assert.Single(found.GetSittings()).AccessCode });
        Assert.Equal(4, codes.Where(code => code.Length > 0).Distinct().Count());
        await room.Instructor.OpenAsync(copy);
        Assert.Contains("분반(B)에 학습자가 없습니다", room.Instructor.Text, StringComparison.Ordinal);
        Assert.Contains("empty-sitting", await ReadOverviewAsync(), StringComparison.Ordinal);

        var people = new[] { new { name = "홍길동", studentNumber = "1001", group = "b" } };
        await CallAsync(room.Instructor, HttpMethod.Post, $"/api/v1{copy}/members", new { people });
        Assert.DoesNotContain("empty-sitting", await ReadOverviewAsync(), StringComparison.Ordinal);

        async Task<string> ReadOverviewAsync() => (await CallAsync(room.Instructor, HttpMethod.Get, $"/api/v1{copy}/overview")).ToString();
    }

    [Theory]
    [InlineData("keys", 8, 18, "18문제 중 8문제")]
    [InlineData("answers", 18, 12, "12문제 중 12문제")]
    [InlineData("keys", 1, 1, "1문제 중 0~1문제")]
    [InlineData("score", 8, 18, "18문제 중 0문제")]
    public async Task Questions_in_a_colleagues_released_exam_can_be_looked_up(string releaseLevel, int released, int asked, string line)
    {
        await using var room = await OpenAsync();
        var learner = await room.EnrolAsync();
        string earlier = await room.AssignAsync(FromPool(released));
        await room.SubmitAsync(learner, await BeginAsync(learner, earlier));
        var colleague = room.Site.Browser();
        await ClassPeople.AccountAsync(room.Site, colleague, Roles.Instructor);
        var other = await RosteredClass.CreateAsync(room.Site, colleague);
        string exam = $"{other.Api}/assignments/{(await other.PostAsync("/assignments", FromPool(asked))).Text("id")}";
        Assert.EndsWith("중 0문제", await ReadLineAsync(colleague, exam), StringComparison.Ordinal);

        await CallAsync(room.Instructor, HttpMethod.Post, earlier + "/release");

        Assert.EndsWith(line, await ReadLineAsync(colleague, exam), StringComparison.Ordinal);
        string overview = (await other.GetAsync("/overview")).ToString();
        Assert.Equal(releaseLevel != "score", overview.Contains(line, StringComparison.Ordinal));

        object FromPool(int count)
        {
            var questions = new { examPool = true, draw = new[] { new { from = "2", count } } };
            return new { what = "questions", questions, minutes = 30, attempts = 1, release = "by-hand", releaseLevel };
        }
    }

    [Theory]
    [InlineData("at-once", "1문제 중 1문제")]
    [InlineData("by-hand", "1문제 중 0문제")]
    public async Task A_private_question_from_homework_counts_unless_the_pending_exam_hides_it(string release, string line)
    {
        await using var room = await OpenAsync();
        var learner = await room.EnrolAsync();
        string bank = await room.Instructor.CreateBankAsync();
        await room.Instructor.PublishAsync(bank, "leader");
        var questions = new { draw = new[] { new { from = bank, count = 1 } } };
        var homework = await BeginAsync(learner, await room.AssignAsync(new { what = "questions", questions, release = "at-once" }));
        await CallAsync(learner.Browser, HttpMethod.Post, $"/api/v1/attempts/{homework}/submit");

        string exam = await room.AssignAsync(new { what = "questions", questions, minutes = 30, release });

        Assert.EndsWith(line, await ReadLineAsync(room.Instructor, exam), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_practical_exam_says_that_its_lab_is_public()
    {
        await using var room = await OpenAsync();

        Assert.Contains(
            "공개 실습", await ReadLineAsync(room.Instructor, await room.AssignFinalAsync(practical: true)), StringComparison.Ordinal);
    }

    private static async Task<string> ReadLineAsync(TestBrowser staff, string exam) =>
        (await staff.OpenAsync(exam["/api/v1".Length..] + "/overview")).QuerySelector("#public-questions")!.TextContent;
}
