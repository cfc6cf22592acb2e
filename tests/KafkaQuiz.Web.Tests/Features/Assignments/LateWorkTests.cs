using System.Net;
using System.Text.Json;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Migrating;
using KafkaQuiz.Web.Tests.Features.Exams;
using KafkaQuiz.Web.Tests.Features.Grades.Regrades;
using Microsoft.EntityFrameworkCore;
using static KafkaQuiz.Web.Tests.Features.Exams.ExamRoom;

namespace KafkaQuiz.Web.Tests.Features.Assignments;

/// <summary>When work is late, and which attempts count. Late work keeps half for an hour. Times are seconds after the due time.</summary>
[Trait("Category", "Slow")]
[Trait("Category", "BothDatabases")]
public sealed class LateWorkTests : IAsyncLifetime
{
    private static readonly object[] Half = [new { hours = 24, percent = 50 }];

    private ExamRoom _room = null!;
    private Examinee _learner = null!;
    private TestExam _quiz = null!;
    private DateTimeOffset _due;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        _room = await OpenAsync();
        _learner = await _room.EnrolAsync();
        _due = _room.Minute.AddMinutes(10);
        _quiz = await TestExam.AssignPlainAsync(_room, ExamKind.Quiz, new { dueAt = _due, closesAt = _due.AddHours(1), late = Half });
    }

    public ValueTask DisposeAsync() => _room.DisposeAsync();

    [Theory]
    [InlineData("time", -60, 100)]
    [InlineData("time", 120, 50)]
    [InlineData("close", -60, 100)]
    [InlineData("staff", -60, 100)]
    [InlineData("staff", 120, 50)]
    [InlineData("learner", -60, 100)]
    [InlineData("learner", 120, 50)]
    public async Task An_attempt_is_as_late_as_its_last_answer_whoever_submits_it(string endedBy, int answeredAt, int result)
    {
        await _quiz.StartAsync(_learner);
        GoTo(answeredAt);
        await _quiz.SolveAsync(_learner);
        GoTo(600);
        await (endedBy switch
        {
            "time" => LetTimeRunOutAsync(),
            "close" => _quiz.PostAsync("/close"),
            "staff" => _quiz.PostAsync("/close", new { members = new[] { _learner.Member } }),
            _ => _quiz.HandInAsync(_learner),
        });

        Assert.Equal(result, await _quiz.ReadResultAsync(_learner));
        Assert.Contains(result == 100 ? "모든 답을 마감 전에 저장함" : "50%인 50점", await ReadExplanationAsync(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("last", false)]
    [InlineData("last", true)]
    [InlineData("mean", false)]
    public async Task An_untouched_attempt_replaces_nothing(string counting, bool isSubmittedByLearner)
    {
        await _quiz.EditAsync(new { counting });
        await _quiz.SitAsync(_learner);
        await _quiz.StartAsync(_learner);

        // Without JavaScript, every button sends the empty fields of all questions.
        await _learner.Browser.OpenAsync(_quiz.GetWorkPage(_learner));
        await _learner.Browser.SubmitAsync(_quiz.GetWorkPage(_learner), ("action", "review"));
        await (isSubmittedByLearner ? _quiz.HandInAsync(_learner) : LetTimeRunOutAsync());

        Assert.Equal(100, await _quiz.ReadResultAsync(_learner));
        Assert.Contains("입력하지 않은 시도는 제외", await ReadExplanationAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_untouched_attempt_alone_earns_0()
    {
        await _quiz.SitBlankAsync(_learner);
        Assert.Equal(0, await _quiz.ReadResultAsync(_learner));
    }

    [Theory]
    [InlineData(0, 6, 100)]
    [InlineData(0, 59, 100)]
    [InlineData(0, 60, 50)]
    [InlineData(30, 31, 50)]
    public async Task A_due_time_includes_its_minute_unless_it_has_seconds(int dueAt, int submittedAt, int result)
    {
        await _quiz.EditAsync(new { dueAt = _due.AddSeconds(dueAt) });
        GoTo(submittedAt);
        await _quiz.SitAsync(_learner);
        Assert.Equal(result, await _quiz.ReadResultAsync(_learner));
    }

    [Fact]
    public async Task Homework_without_late_work_stays_open_and_unreleased_through_its_minute()
    {
        var quiz = await TestExam.AssignPlainAsync(_room, ExamKind.Quiz, new { dueAt = _due, release = "when-closed" });
        GoTo(6);
        await quiz.SitAsync(_learner);
        Assert.Null(await quiz.ReadResultAsync(_learner));

        GoTo(60);
        Assert.False(await quiz.TryStartAsync(_learner));
        Assert.Equal(100, await quiz.ReadResultAsync(_learner));
    }

    [Theory]
    [InlineData(-60, false)]
    [InlineData(0, false)]
    [InlineData(20, false)]
    [InlineData(140, true)]
    public async Task Closing_now_takes_effect_at_once_even_within_the_minute_of_a_deadline(int closedAt, bool isExtended)
    {
        var quiz = await TestExam.AssignPlainAsync(_room, ExamKind.Quiz, new { dueAt = _due });
        if (isExtended) await quiz.ExtendAsync(_learner, _due.AddMinutes(2));
        await quiz.StartAsync(_learner);
        GoTo(closedAt);
        await quiz.PostAsync("/close");

        Assert.Equal(TimeSpan.Zero, await quiz.ReadTimeLeftAsync(_learner));
        Assert.Equal(HttpStatusCode.BadRequest, await StatusAsync(_learner.Browser, HttpMethod.Post, quiz.Address + "/start"));
    }

    [Theory]
    [InlineData("abandoned", 50)]
    [InlineData("untouched", 0)]
    [InlineData("due minute", 50)]
    public async Task A_quiz_result_of_an_earlier_version_changes_only_through_the_grade_check(string work, int earlier)
    {
        await _quiz.EditAsync(new { counting = "last" });
        if (work == "due minute") GoTo(6);
        await _quiz.StartAsync(_learner);
        await _quiz.SolveAsync(_learner);
        await (work == "abandoned" ? LetTimeRunOutAsync() : _quiz.HandInAsync(_learner));
        if (work == "untouched") await _quiz.SitBlankAsync(_learner);

        await AssertOnlyOfferedAsync(_quiz.Address, "quizzes", earlier);
    }

    [Theory]
    [InlineData(1, 50)]
    [InlineData(0, null)]
    public async Task A_lab_counts_in_the_due_minute_and_an_earlier_result_waits_for_the_grade_check(int lateHours, int? earlier)
    {
        var settings = new { what = "lab:" + FaultyLab.Id, dueAt = _due, closesAt = _due.AddHours(lateHours), late = Half };
        string lab = await _room.AssignAsync(settings);
        var user = (await CallAsync(_learner.Browser, HttpMethod.Get, "/api/v1/me")).GetProperty("id").GetGuid();
        var session = await FaultyLab.StartAsync(_room.Site, user);
        GoTo(6);
        await FaultyLab.GradeAsync(_room.Site, session.Id, partitions: 12, _due.AddSeconds(6));
        Assert.Equal(100, await ResultAsync(_learner, lab));

        await AssertOnlyOfferedAsync(lab, "labs", earlier);
    }

    /// <summary>Stores the result as the earlier version counted it, and runs the statement of the upgrade.</summary>
    private async Task AssertOnlyOfferedAsync(string assignment, string list, int? earlier)
    {
        await _room.Site.DatabaseAsync(async database =>
        {
            await database.Set<AssignmentStanding>().ExecuteUpdateAsync(set => set.SetProperty(row => row.Earned, earlier * 10_000), Token);
            // It stored no row for work that did not count.
            if (earlier is null) await database.Set<AssignmentStanding>().ExecuteDeleteAsync(Token);
            return await database.Database.ExecuteSqlRawAsync(EarlierRulesFill.Statement.Replace("{}", "{{}}"), Token);
        });
        await CallAsync(_room.Instructor, HttpMethod.Put, assignment, new { weight = 2 });
        await CallAsync(_room.Instructor, HttpMethod.Put, $"{assignment}/members/{_learner.Member}", new { comment = "확인" });
        Assert.Equal(earlier, await ResultAsync(_learner, assignment));

        string check = $"/regrades/check/{_room.ClassId}";
        Assert.Equal(100, Assert.Single(await ListAsync()).GetProperty("newResult").GetDecimal());
        await _room.Instructor.OpenAsync(check);
        await _room.Instructor.SubmitAsync(check);
        Assert.Equal(100, await ResultAsync(_learner, assignment));
        Assert.Empty(await ListAsync());

        async Task<List<JsonElement>> ListAsync() =>
            [.. (await CallAsync(_room.Instructor, HttpMethod.Get, "/api/v1" + check)).GetProperty(list).EnumerateArray()];
    }

    private void GoTo(int second) => _room.Site.Time.SetUtcNow(_due.AddSeconds(second));

    private async Task LetTimeRunOutAsync()
    {
        GoTo(4000);
        await CallAsync(_learner.Browser, HttpMethod.Get, _quiz.GetWorkAddress(_learner));
    }

    private async Task<string> ReadExplanationAsync() =>
        (await _learner.Browser.OpenAsync($"{_quiz.Page}/members/{_learner.Member}")).QuerySelector("#reasons-title + ol")!.TextContent;
}
