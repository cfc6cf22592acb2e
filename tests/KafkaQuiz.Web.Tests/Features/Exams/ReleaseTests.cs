using System.Net;
using System.Text.Json;
using AngleSharp.Dom;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Web.Features.Exams.Releases;
using KafkaQuiz.Web.Tests.Features.Quizzes;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using static KafkaQuiz.Web.Tests.Features.Exams.ExamRoom;

namespace KafkaQuiz.Web.Tests.Features.Exams;

/// <summary>When results are released, and what closing and releasing leave of an assignment's settings.</summary>
[Trait("Category", "Slow")]
[Trait("Category", "BothDatabases")]
public sealed class ReleaseTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(ExamKind.Quiz, "at-time")]
    [InlineData(ExamKind.Quiz, "when-closed")]
    [InlineData(ExamKind.Practical, "at-time")]
    [InlineData(ExamKind.Practical, "when-closed")]
    public async Task Results_due_at_the_closing_time_wait_for_extra_time_and_stay_out_after_a_make_up_extension(
        ExamKind kind, string release)
    {
        await using var room = await OpenAsync();
        var (quick, slow, absent) = (await room.EnrolAsync(), await room.EnrolAsync(), await room.EnrolAsync());
        var closes = room.Minute.AddHours(1);
        var exam = await TestExam.AssignPlainAsync(
            room, kind, new { minutes = 60, attempts = 1, dueAt = closes, release, releaseAt = closes });
        await exam.PostAsync("/time", new { members = new[] { slow.Member }, minutes = 30 });
        await exam.SitAsync(quick);
        await exam.StartAsync(slow);

        room.Site.Time.Advance(TimeSpan.FromMinutes(70));
        Assert.Null(await exam.ReadResultAsync(quick));

        room.Site.Time.Advance(TimeSpan.FromMinutes(21));
        Assert.Equal(100m, await exam.ReadResultAsync(quick));

        await exam.PostAsync("/time", new { members = new[] { absent.Member }, dueAt = closes.AddDays(7) });
        Assert.Equal(100m, await exam.ReadResultAsync(quick));
        await exam.EditAsync(new { title = "중간시험", dueAt = closes.AddDays(1) });
        Assert.Equal(100m, await exam.ReadResultAsync(quick));
    }

    [Theory]
    [InlineData(ExamKind.Quiz, "by-hand", "at-time")]
    [InlineData(ExamKind.Quiz, "when-closed", "by-hand")]
    [InlineData(ExamKind.Quiz, "at-once", "by-hand")]
    [InlineData(ExamKind.Practical, "by-hand", "at-time")]
    [InlineData(ExamKind.Practical, "when-closed", "by-hand")]
    [InlineData(ExamKind.Practical, "at-once", "by-hand")]
    public async Task Released_results_stay_out_when_the_release_setting_changes_unless_they_are_withheld_again(
        ExamKind kind, string before, string after)
    {
        await using var room = await OpenAsync();
        var learner = await room.EnrolAsync();
        var exam = await TestExam.AssignPlainAsync(room, kind, new { dueAt = room.Minute.AddHours(1), release = before });
        await exam.SitAsync(learner);
        room.Site.Time.Advance(TimeSpan.FromSeconds(1));
        await exam.PostAsync("/close");
        await exam.PostAsync("/release");

        var changed = await exam.EditAsync(new { release = after, releaseAt = room.Minute.AddDays(7) });
        Assert.Equal(after, changed.GetProperty("release").GetString());
        Assert.Equal(100m, await exam.ReadResultAsync(learner));

        await exam.EditAsync(new { withholdAgain = true });
        Assert.Null(await exam.ReadResultAsync(learner));
    }

    [Theory]
    [InlineData(ExamKind.Quiz)]
    [InlineData(ExamKind.Practical)]
    public async Task Delaying_the_results_of_an_open_exam_that_showed_some_at_once_needs_the_instructors_word(ExamKind kind)
    {
        await using var room = await OpenAsync();
        var learner = await room.EnrolAsync();
        var exam = await TestExam.AssignPlainAsync(room, kind);
        string page = exam.Page;
        Assert.Null((await room.Instructor.OpenAsync(page)).QuerySelector("[name=withholdAgain]"));
        await exam.SitAsync(learner);

        await room.Instructor.OpenAsync(page);
        await room.Instructor.SubmitAsync(page, ("release", "by-hand"));
        Assert.Equal(HttpStatusCode.UnprocessableEntity, room.Instructor.Status);
        Assert.Equal(100m, await exam.ReadResultAsync(learner));

        await room.Instructor.SubmitAsync(page, ("withholdAgain", "1"));
        Assert.Null(await exam.ReadResultAsync(learner));
    }

    [Theory]
    [InlineData(ExamKind.Quiz)]
    [InlineData(ExamKind.Practical)]
    public async Task A_program_that_delays_the_results_of_an_open_exam_needs_no_further_field(ExamKind kind)
    {
        await using var room = await OpenAsync();
        var learner = await room.EnrolAsync();
        var exam = await TestExam.AssignPlainAsync(room, kind);
        await exam.SitAsync(learner);

        await exam.EditAsync(new { release = "by-hand" });

        Assert.Null(await exam.ReadResultAsync(learner));
    }

    [Theory]
    [InlineData(ExamKind.Quiz)]
    [InlineData(ExamKind.Practical)]
    public async Task A_release_stops_waiting_for_the_extension_of_a_removed_learner_and_waits_again_once_they_are_readmitted(ExamKind kind)
    {
        await using var room = await OpenAsync();
        var absent = await room.EnrolAsync();
        var closes = room.Minute.AddHours(1);
        var exam = await TestExam.AssignPlainAsync(room, kind, new { dueAt = closes, release = "when-closed" });
        await exam.PostAsync("/time", new { members = new[] { absent.Member }, dueAt = closes.AddDays(7) });
        string member = $"/classes/{room.ClassId}/members/{absent.Member}";

        await room.Instructor.OpenAsync(member);
        await room.Instructor.SubmitAsync(member + "/remove");
        // The quiz has no time limit, so it stays open through its closing minute.
        var end = kind == ExamKind.Quiz ? closes.AddMilliseconds(59_999) : closes;
        Assert.Equal(end, await ReleaseTimeAsync());

        await room.Instructor.SubmitAsync(member + "/restore");
        Assert.Equal(end.AddDays(7), await ReleaseTimeAsync());

        Task<DateTimeOffset?> ReleaseTimeAsync() =>
            room.Site.DatabaseAsync(database => database.Set<Assignment>().Select(assignment => assignment.ReleaseAt).SingleAsync(Token));
    }

    [Theory]
    [InlineData(ExamKind.Quiz)]
    [InlineData(ExamKind.Practical)]
    public async Task Release_now_waits_for_the_attempt_in_progress_and_no_longer(ExamKind kind)
    {
        await using var room = await OpenAsync();
        var (quick, slow) = (await room.EnrolAsync(), await room.EnrolAsync());
        var exam = await TestExam.AssignPlainAsync(room, kind, new { minutes = 60, release = "by-hand" });
        await exam.SitAsync(quick);
        await exam.StartAsync(slow);

        await exam.PostAsync("/release");
        Assert.Null(await exam.ReadResultAsync(quick));

        await exam.SitAsync(slow);
        Assert.Equal((100m, 100m), (await exam.ReadResultAsync(quick), await exam.ReadResultAsync(slow)));
    }

    [Theory]
    [InlineData(ExamKind.Quiz)]
    [InlineData(ExamKind.Practical)]
    public async Task The_page_says_whether_release_now_has_released_or_waits_also_for_an_attempt_without_an_end(ExamKind kind)
    {
        await using var room = await OpenAsync();
        var (quick, slow) = (await room.EnrolAsync(), await room.EnrolAsync());
        var exam = await TestExam.AssignPlainAsync(room, kind, new { release = "by-hand" });
        string page = exam.Page;
        await exam.SitAsync(quick);
        await exam.StartAsync(slow);

        await room.Instructor.OpenAsync(page + "/overview");
        Assert.Contains("모두 제출하거나 시간이 끝나면", Confirmation(await room.Instructor.SubmitAsync(page + "/release")), StringComparison.Ordinal);
        Assert.Null(await exam.ReadResultAsync(quick));

        await exam.SitAsync(slow);
        Assert.Equal(100m, await exam.ReadResultAsync(quick));
        var reloaded = await room.Instructor.OpenAsync($"/classes/{room.ClassId}?released={exam.Id}");
        Assert.Contains("결과를 공개했습니다", Confirmation(reloaded), StringComparison.Ordinal);

        await room.Instructor.OpenAsync(page);
        Assert.Contains("모든 학습자의 과제를 마감했습니다", Confirmation(await room.Instructor.SubmitAsync(page + "/close")), StringComparison.Ordinal);

        static string Confirmation(IDocument shown) => shown.GetElementById("confirmation")!.TextContent;
    }

    [Fact]
    public async Task A_release_waits_for_an_attempt_without_an_end_until_an_hour_after_its_last_answer()
    {
        await using var room = await OpenAsync();
        var (quick, slow) = (await room.EnrolAsync(), await room.EnrolAsync());
        var exam = await room.AssignAsync(new { what = "quiz:4", release = "at-time", releaseAt = room.Minute.AddMinutes(30) });
        await room.SubmitAsync(quick, await BeginAsync(quick, exam));
        var running = await BeginAsync(slow, exam);

        room.Site.Time.Advance(TimeSpan.FromMinutes(55));
        Assert.Null(await ResultAsync(quick, exam));
        string answer = (await QuizPlayer.VariantsAsync(room.Site, running))[0].RightResponse().Json;
        var responses = new[] { new { position = 1, response = JsonSerializer.Deserialize<JsonElement>(answer) } };
        await CallAsync(slow.Browser, HttpMethod.Post, $"/api/v1/attempts/{running}/responses", new { responses });
        await using (var scope = room.Site.Services.CreateAsyncScope())
        {
            var pending = scope.ServiceProvider.GetRequiredService<PendingReleases>();
            Assert.True(await pending.AnyAsync(Token));
            await pending.PostponeAsync(Token);
        }

        room.Site.Time.Advance(TimeSpan.FromMinutes(59));
        Assert.Null(await ResultAsync(quick, exam));
        room.Site.Time.Advance(TimeSpan.FromMinutes(2));
        Assert.Equal(100m, await ResultAsync(quick, exam));
    }

    [Fact]
    public async Task Release_now_waits_for_an_attempt_without_an_end_that_was_reopened_long_after_its_last_answer()
    {
        await using var room = await OpenAsync();
        var (finished, reopened) = (await room.EnrolAsync(), await room.EnrolAsync());
        var exam = await room.AssignAsync(new { what = "quiz:4", release = "by-hand" });
        await room.SubmitAsync(finished, await BeginAsync(finished, exam));
        var attempt = await BeginAsync(reopened, exam);
        await room.SubmitAsync(reopened, attempt);
        room.Site.Time.Advance(TimeSpan.FromHours(2));

        string reopen = $"/api/v1/classes/{room.ClassId}/attempts/{attempt}/reopen";
        using (var answer = await room.Instructor.CallAsync(HttpMethod.Post, reopen, new { })) answer.EnsureSuccessStatusCode();
        using (var answer = await room.Instructor.CallAsync(HttpMethod.Post, exam + "/release")) answer.EnsureSuccessStatusCode();

        Assert.Null(await ResultAsync(finished, exam));
        await room.SubmitAsync(reopened, attempt);
        Assert.Equal(100m, await ResultAsync(finished, exam));
    }

    [Theory]
    [InlineData(ExamKind.Quiz)]
    [InlineData(ExamKind.Practical)]
    public async Task An_exam_that_closed_before_anybody_sat_it_withholds_results_again_when_it_is_moved(ExamKind kind)
    {
        await using var room = await OpenAsync();
        var learner = await room.EnrolAsync();
        var exam = await TestExam.AssignPlainAsync(room, kind, new { dueAt = room.Minute.AddDays(-1), release = "when-closed" });

        await exam.EditAsync(new { dueAt = room.Minute.AddDays(1) });
        await exam.SitAsync(learner);

        Assert.Null(await exam.ReadResultAsync(learner));
    }

    [Theory]
    [InlineData(ExamKind.Quiz)]
    [InlineData(ExamKind.Practical)]
    public async Task A_copy_inherits_the_planned_times_after_close_now_and_release_now(ExamKind kind)
    {
        await using var room = await OpenAsync();
        var (dueAt, closesAt, releaseAt) = (room.Minute.AddDays(1), room.Minute.AddDays(2), room.Minute.AddDays(3));
        var exam = await TestExam.AssignPlainAsync(room, kind, new { dueAt, closesAt, release = "at-time", releaseAt });
        await exam.PostAsync("/close");
        var released = await exam.PostAsync("/release");
        Assert.True(released.GetProperty("closesAt").GetDateTimeOffset() < dueAt);
        Assert.True(released.GetProperty("releaseAt").GetDateTimeOffset() < dueAt);

        var copy = (await CallAsync(room.Instructor, HttpMethod.Post, room.Address + "/copy", new { term = "2학기" })).GetProperty("id").GetGuid();

        var copied = await room.Site.DatabaseAsync(database => database.Set<Assignment>().SingleAsync(row => row.ClassId == copy, Token));
        Assert.Equal(ResultRelease.AtTime, copied.Release);
        Assert.Equal<DateTimeOffset?>([dueAt, closesAt, releaseAt], [copied.DueAt, copied.ClosesAt, copied.ReleaseAt]);
        Assert.Null(copied.ReleaseRequestedAt);
    }

    [Fact]
    public async Task The_last_attempt_counts_and_is_in_the_live_view_although_the_clock_was_set_back_before_it()
    {
        await using var room = await OpenAsync();
        var learner = await room.EnrolAsync();
        var quiz = await room.AssignAsync(new { what = "quiz:4", counting = "last" });
        var first = await BeginAsync(learner, quiz);
        await room.SubmitOneAnswerAsync(learner, first);

        // The test's clock only runs forward, so the first attempt is moved ahead of it.
        var ahead = room.Minute.AddHours(1);
        await room.Site.DatabaseAsync(database => database.Set<Attempt>().Where(attempt => attempt.Id == first).ExecuteUpdateAsync(
            set => set.SetProperty(attempt => attempt.StartedAt, ahead).SetProperty(attempt => attempt.SubmittedAt, ahead), Token));
        var second = await BeginAsync(learner, quiz);
        var live = await room.Instructor.OpenAsync(quiz["/api/v1".Length..] + "/live");
        await room.SubmitAsync(learner, second);

        string? shown = live.GetElementById($"see-{learner.Member}")!.GetAttribute("href");
        Assert.EndsWith($"/attempts/{second}", shown, StringComparison.Ordinal);
        Assert.Equal(100m, await ResultAsync(learner, quiz));
    }
}
