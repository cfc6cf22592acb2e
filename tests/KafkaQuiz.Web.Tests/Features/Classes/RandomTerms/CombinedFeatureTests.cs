using System.Net;
using System.Text.Json;
using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Completion;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.Privacy;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Data.Regrades;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Classes.Enrolment.Rosters;
using KafkaQuiz.Web.Features.Completion;
using KafkaQuiz.Web.Features.Quizzes;
using KafkaQuiz.Web.Platform.Host;
using KafkaQuiz.Web.Tests.Features.Authoring.Banks;
using KafkaQuiz.Web.Tests.Features.Classes.Enrolment;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace KafkaQuiz.Web.Tests.Features.Classes.RandomTerms;

/// <summary>Grades where two features meet, each with its right value written out.</summary>
[Collection(nameof(TermSite))]
[Trait("Category", "Slow")]
[Trait("Category", "BothDatabases")]
public sealed class CombinedFeatureTests(TermSite host) : IAsyncLifetime
{
    private const string Text = "서술형 답안";

    private Term _term = null!;

    private TermModel Model => _term.Model;

    private TermLearner First => Model.Learners[0];

    private TermLearner Second => Model.Learners[1];

    private TestBrowser Staff => _term.Staff;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync() => _term = await Term.CreateAsync(host.Site, learners: 2);

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Fact]
    public async Task Merged_work_is_marked_regraded_and_improved_like_any_other_and_undo_gives_it_back()
    {
        var attempt = await _term.SitAsync(Second, Column.Exam, "B", Text);
        var undo = await _term.MergeAsync(First, Second);

        await _term.MarkAsync(attempt.Answers[1], hasItem: true, adjustment: 3);
        Assert.Equal(40, await ExamAsync(First));
        await _term.RegradeAsync(Model.Choice, "accepted", "B");
        Assert.Equal(90, await ExamAsync(First));
        await _term.MarkAsync((await _term.SitAsync(First, Column.Exam, "A", Text)).Answers[1], hasItem: true, adjustment: 5);
        Assert.Equal(100, await ExamAsync(First));

        await undo();
        Assert.Equal((100m, 90m), (await ExamAsync(First), await ExamAsync(Second)));
    }

    [Fact]
    public async Task A_merge_brings_lab_results_and_the_completion_along_and_undo_takes_them_back()
    {
        await _term.GradeLabAsync(Second, partitions: 12);
        var completion = new CompletedCourse { Id = Guid.NewGuid(), ClassId = _term.Course.Id, LearnerId = Second.Student.UserId };
        completion.Record = CompletionJson.Write(new ClassRecord(host.Site.Time.GetUtcNow(), null, [], null));
        await host.Site.DatabaseAsync(database => database.Add(completion).Context.SaveChangesAsync(Token));

        var undo = await _term.MergeAsync(First, Second);
        Assert.Equal((100m, true, true), await ReadAsync(First.Student.UserId));
        await undo();
        Assert.Equal((null, false, false), await ReadAsync(First.Student.UserId));

        Task<(decimal?, bool, bool)> ReadAsync(Guid account) => host.Site.DatabaseAsync(async database => (
            await _term.ResultAsync(First, Column.Lab),
            await database.Set<LabCompletion>().AnyAsync(row => row.LearnerId == account, Token),
            await database.Set<CompletedCourse>().AnyAsync(row => row.LearnerId == account, Token)));
    }

    [Fact]
    public async Task A_merge_that_would_exceed_the_attempt_limit_asks_whose_work_counts()
    {
        await _term.SitAsync(First, Column.Exam, "A");
        await _term.SitAsync(Second, Column.Exam, "B");
        await _term.SitAsync(Second, Column.Exam, "C");

        Assert.Equal(HttpStatusCode.BadRequest, await _term.Course.TryPostAsync($"/members/{First.Member}/merge/{Second.Member}"));
        await _term.MergeAsync(First, Second, keep: "other");
        Assert.Equal(0, await ExamAsync(First));
    }

    [Fact]
    public async Task A_resubmission_keeps_the_corrected_key_and_the_mark_of_an_unchanged_essay()
    {
        var attempt = await _term.SitAsync(First, Column.Exam, "B", Text);
        await _term.MarkAsync(attempt.Answers[1], hasItem: true, adjustment: 1);
        await _term.PublishAsync(Model.Choice, "B");
        await _term.RegradeAsync(Model.Choice, "corrected");

        await _term.ReopenAsync(attempt);
        await _term.SubmitAsync(attempt, "B", Text);
        Assert.Equal(80, await ExamAsync(First));

        await _term.ReopenAsync(attempt);
        await _term.SubmitAsync(attempt, "B", "다른 답안");
        Assert.Null(await ExamAsync(First));
    }

    [Fact]
    public async Task An_accepted_answer_counts_for_a_make_up_candidate_whom_the_regrade_lists_with_the_time_of_submission()
    {
        await _term.SitAsync(First, Column.Exam, "C");
        var regrade = await _term.RegradeAsync(Model.Choice, "accepted", "B");
        var makeUp = await _term.SitAsync(Second, Column.Exam, "B");

        Assert.Equal((0m, 50m), (await ExamAsync(First), await ExamAsync(Second)));
        var listed = Assert.Single((await Term.GetAsync(Staff, $"/regrades/{regrade.Id}")).GetProperty("marks").EnumerateArray());
        var attempt = (await Term.GetAsync(Second.Student.Browser, $"/attempts/{makeUp.Id}")).GetProperty("attempt");
        Assert.Equal(attempt.Text("submittedAt"), listed.Text("at"));
        Assert.Equal("재채점: choice 문제에 답하세요.", (await Staff.OpenAsync($"/regrades/{regrade.Id}")).QuerySelector("h1")!.TextContent);
    }

    [Fact]
    public async Task Full_marks_do_not_reach_an_assignment_that_nobody_had_begun()
    {
        await _term.RegradeAsync(Model.Choice, "full-marks");
        await _term.SitAsync(First, Column.Exam, "B");

        Assert.Equal(0, await ExamAsync(First));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Full_marks_reach_a_make_up_candidate_after_every_earlier_one_deleted_their_account(bool hasSubmitted)
    {
        var attempt = await _term.StartAsync(First, Column.Exam);
        if (hasSubmitted) await _term.SubmitAsync(attempt, "B");
        await _term.RegradeAsync(Model.Choice, "full-marks");
        await _term.DeleteAccountAsync(First);

        await _term.SitAsync(Second, Column.Exam, "B");

        Assert.Equal(50, await ExamAsync(Second));
    }

    [Fact]
    public async Task Full_marks_reach_a_make_up_candidate_after_the_only_earlier_one_left_with_a_withheld_attempt()
    {
        await host.Site.DatabaseAsync(database => database.Set<ClassMember>().Where(member => member.Id == First.Member)
            .ExecuteUpdateAsync(set => set.SetProperty(member => member.RecordYears, 0), Token));
        var attempt = await _term.SitAsync(First, Column.Exam, "B");
        await _term.RegradeAsync(Model.Choice, "full-marks");
        await First.Student.Browser.JsonAsync(HttpMethod.Post, _term.Course.Page + "/leave");
        Assert.False(await host.Site.DatabaseAsync(database => database.Set<Attempt>().AnyAsync(row => row.Id == attempt.Id, Token)));

        await _term.SitAsync(Second, Column.Exam, "B");

        Assert.Equal(50, await ExamAsync(Second));
    }

    [Fact]
    public async Task A_release_stops_waiting_for_a_candidate_who_deletes_their_account()
    {
        await _term.SitAsync(First, Column.Exam, "A");
        await _term.StartAsync(Second, Column.Exam);
        await _term.ReleaseExamAsync();
        var exam = _term.Assignments[Column.Exam];
        Assert.Null(await _term.Course.ResultAsync(exam, First.Member, First.Student));

        await _term.DeleteAccountAsync(Second);

        Assert.Equal(50, await _term.Course.ResultAsync(exam, First.Member, First.Student));
    }

    [Fact]
    public async Task A_release_stops_waiting_for_a_deleted_account_whose_earlier_attempt_is_kept_for_marking()
    {
        await _term.SitAsync(First, Column.Exam, "A");
        await _term.SitAsync(Second, Column.Exam, "A", "아직 채점하지 않은 답");
        await _term.StartAsync(Second, Column.Exam);
        await _term.ReleaseExamAsync();
        var exam = _term.Assignments[Column.Exam];
        Assert.Null(await _term.Course.ResultAsync(exam, First.Member, First.Student));

        await _term.DeleteAccountAsync(Second);

        Assert.Equal(50, await _term.Course.ResultAsync(exam, First.Member, First.Student));
    }

    [Fact]
    public async Task A_key_corrected_together_with_a_rewritten_distractor_is_regraded_once_the_meaning_is_confirmed()
    {
        await _term.SitAsync(First, Column.Exam, "B");
        await _term.RewriteChoicesAsync(["A", "B", "전혀 다른 보기"], key: "B");
        Assert.Equal(["key"], await DifferencesAsync());

        await RegradeAsSameQuestionAsync();

        Assert.Equal(50, await ExamAsync(First));
        Assert.Empty(await DifferencesAsync());
    }

    [Fact]
    public async Task A_key_corrected_to_a_rewritten_choice_is_reported_before_finalising_until_it_is_regraded_in_the_old_wording()
    {
        await _term.SitAsync(First, Column.Exam, "C");
        await _term.RewriteChoicesAsync(["전혀 다른 보기", "B", "C"], key: "전혀 다른 보기");
        Assert.Empty(await DifferencesAsync());

        await _term.RewriteChoicesAsync(["A", "B", "전혀 다른 보기"], key: "전혀 다른 보기");
        await _term.ApplyCheckAsync();
        await RegradeAsSameQuestionAsync();
        Assert.Equal(0, await ExamAsync(First));
        Assert.Equal(["rewritten"], await DifferencesAsync());
        await Staff.OpenAsync(_term.Course.Page + "/final-grades");
        Assert.Contains("맞지 않는 점수가 1건", Staff.Text, StringComparison.Ordinal);

        await _term.PublishAsync(Model.Choice, "C");
        await _term.RegradeAsync(Model.Choice, "corrected");
        await _term.RewriteChoicesAsync(["A", "B", "전혀 다른 보기"], key: "전혀 다른 보기");
        Assert.Equal(50, await ExamAsync(First));
        Assert.Empty(await DifferencesAsync());
    }

    [Fact]
    public async Task A_lab_regrade_reaches_later_gradings_of_an_open_session_until_it_is_undone()
    {
        await _term.GradeLabAsync(First, partitions: 3);
        await _term.GradeLabAsync(Second, partitions: 3);
        var regrade = await _term.RegradeLabAsync();

        await _term.GradeLabAsync(First, partitions: 6);
        await _term.GradeLabAsync(Second, partitions: 12);
        Assert.Equal((100m, 50m), (await LabAsync(First), await LabAsync(Second)));
        var learner = First.Student.UserId;
        Assert.True(await host.Site.DatabaseAsync(database =>
            database.Set<LabCompletion>().AnyAsync(row => row.LearnerId == learner, Token)));

        await _term.UndoAsync(regrade);
        Assert.Equal((50m, 100m), (await LabAsync(First), await LabAsync(Second)));
    }

    [Fact]
    public async Task A_lab_regrade_reaches_a_learner_who_is_restored_to_the_class()
    {
        await _term.GradeLabAsync(First, partitions: 6);
        await _term.DecideAsync(HttpMethod.Delete, $"{_term.Course.Page}/members/{First.Member}");
        await _term.RegradeLabAsync();

        await _term.Course.PostAsync($"/members/{First.Member}/restore");

        Assert.Equal(100, await LabAsync(First));
    }

    [Fact]
    public async Task Undoing_a_lab_regrade_keeps_another_that_a_restored_learner_had_missed()
    {
        await _term.GradeLabAsync(First, partitions: 6);
        var siteWide = await _term.RegradeLabAsync(isSiteWide: true);
        var ofClass = await _term.RegradeLabAsync();
        await _term.DecideAsync(HttpMethod.Delete, $"{_term.Course.Page}/members/{First.Member}");
        await _term.RegradeLabAsync();
        await _term.UndoAsync(siteWide);
        await _term.Course.PostAsync($"/members/{First.Member}/restore");

        await _term.UndoAsync(ofClass);

        Assert.Equal(100, await LabAsync(First));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_site_wide_lab_regrade_and_a_grading_that_races_with_the_lock_count_only_once_they_are_applied(bool finalise)
    {
        await _term.GradeLabAsync(First, partitions: 6);
        var beforeTheLock = host.Site.Time.GetUtcNow();
        await (finalise ? _term.FinaliseAsync() : _term.ArchiveAsync());
        await _term.GradeLabAsync(Second, partitions: 3, takenAt: beforeTheLock);
        await _term.RegradeLabAsync(isSiteWide: true);

        await _term.UnlockAsync();
        Assert.Equal((50m, null), (await LabAsync(First), await LabAsync(Second)));
        await Staff.OpenAsync(_term.Course.Page + "/final-grades");
        Assert.Contains("맞지 않는 점수가 2건", Staff.Text, StringComparison.Ordinal);

        await Staff.OpenAsync(_term.CheckAddress);
        await Staff.SubmitAsync(_term.CheckAddress);
        Assert.Equal((100m, 50m), (await LabAsync(First), await LabAsync(Second)));
        Assert.NotNull(Staff.Page.GetElementById("grades-current"));
    }

    [Fact]
    public async Task A_lab_result_that_was_kept_at_unlocking_outlasts_an_extension_and_follows_a_new_grading()
    {
        await _term.GradeLabAsync(First, partitions: 6);
        await _term.GradeLabAsync(Second, partitions: 6);
        await _term.FinaliseAsync();
        await _term.RegradeLabAsync(isSiteWide: true);
        await _term.UnlockAsync();

        string own = $"{_term.Address(Column.Lab)}/members/{First.Member}";
        await _term.DecideAsync(HttpMethod.Put, own, new { dueAt = _term.Day(400), why = Term.Why });
        await _term.GradeLabAsync(Second, partitions: 6);

        Assert.Equal((50m, 100m), (await LabAsync(First), await LabAsync(Second)));
        Assert.Equal([First.Member], await _term.ApplyLabResultsAsync());
        Assert.Equal(100m, await LabAsync(First));
    }

    [Fact]
    public async Task A_first_lab_result_that_the_lock_kept_out_is_not_applied_by_an_edit_of_the_assignment()
    {
        await _term.FinaliseAsync();
        await _term.GradeLabAsync(First, partitions: 12);
        await _term.UnlockAsync();

        await MakeLabWorkLateAsync();

        Assert.Null(await LabAsync(First));
        Assert.Equal([First.Member], await _term.ApplyLabResultsAsync());
        Assert.Equal(50, await LabAsync(First));
    }

    [Theory]
    [InlineData("the regrade is undone")]
    [InlineData("the result is applied and then returns to its value")]
    [InlineData("the regrade is undone under a second lock")]
    public async Task An_edit_counts_at_once_when_a_lab_result_that_was_kept_at_unlocking_is_current_again(string how)
    {
        await _term.GradeLabAsync(First, partitions: 6);
        await _term.FinaliseAsync();
        var regrade = await _term.RegradeLabAsync(isSiteWide: true);
        await _term.UnlockAsync();
        if (how == "the result is applied and then returns to its value") await _term.ApplyLabResultsAsync();
        if (how == "the regrade is undone under a second lock") await _term.ArchiveAsync();
        await _term.UndoAsync(regrade);
        await _term.UnlockAsync();
        Assert.Equal(50, await LabAsync(First));

        await MakeLabWorkLateAsync();

        Assert.Equal(25, await LabAsync(First));
        Assert.Empty(await _term.ApplyLabResultsAsync());
    }

    [Fact]
    public async Task A_lab_result_that_is_still_outdated_stays_in_the_grade_check_through_a_second_lock()
    {
        await _term.GradeLabAsync(First, partitions: 6);
        await _term.FinaliseAsync();
        await _term.RegradeLabAsync(isSiteWide: true);
        await _term.UnlockAsync();
        await _term.ArchiveAsync();
        await _term.UnlockAsync();

        Assert.Equal(50, await LabAsync(First));
        Assert.Equal([First.Member], await _term.ApplyLabResultsAsync());
        Assert.Equal(100, await LabAsync(First));
    }

    [Fact]
    public async Task A_deadline_stands_in_the_zone_of_the_class_on_the_pages_that_also_have_it_in_a_form()
    {
        await _term.Course.PutAsync("", new { timeZone = "America/New_York" });
        string own = $"{_term.Address(Column.Homework)}/members/{First.Member}";
        await _term.DecideAsync(HttpMethod.Put, own, new { dueAt = "2099-03-02T23:59:00-05:00", why = Term.Why });
        await _term.ReleaseExamAsync();
        await _term.Course.PostAsync("/final-grades/publish", new { appealsUntil = "2099-03-02T23:59:00-05:00", blanksAsZero = true });

        foreach (string page in (string[])[own, _term.Address(Column.Homework) + "/time", _term.Course.Page + "/final-grades/appeals"])
        {
            await Staff.OpenAsync(page);
            Assert.Contains("2099. 3. 2. 23:59 (America/New York)", Staff.Text, StringComparison.Ordinal);
            Assert.DoesNotContain("2099. 3. 3.", Staff.Text, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task A_key_and_points_that_change_between_sittings_are_shown_to_the_staff_with_their_remedies()
    {
        await _term.SitAsync(First, Column.Exam, "B");
        await _term.PublishAsync(Model.Choice, "B");
        await _term.SetQuestionPointsAsync(Model.Choice, 15);
        await _term.SitAsync(Second, Column.Exam, "B");
        Assert.NotNull((await Staff.OpenAsync(_term.Address(Column.Exam) + "/overview")).GetElementById("outdated-grades"));
        await Staff.OpenAsync(_term.Course.Page + "/final-grades");
        Assert.Contains("맞지 않는 점수가 2건", Staff.Text, StringComparison.Ordinal);

        await Staff.OpenAsync(_term.CheckAddress);
        Assert.Contains(First.Number, Staff.Text, StringComparison.Ordinal);
        Assert.DoesNotContain(Second.Number, Staff.Text, StringComparison.Ordinal);
        await Staff.SubmitAsync(_term.CheckAddress);
        await Staff.OpenAsync(Staff.Page.QuerySelector("a[href^='/regrades/new']")!.GetAttribute("href")!);
        await Staff.SubmitAsync("/regrades", ("why", Term.Why));

        Assert.Equal((60m, 60m), (await ExamAsync(First), await ExamAsync(Second)));
        Assert.NotNull((await Staff.OpenAsync(_term.CheckAddress)).GetElementById("grades-current"));
    }

    [Fact]
    public async Task A_granted_appeal_outlasts_a_new_comment_until_it_is_withdrawn()
    {
        var essay = (await _term.SitAsync(First, Column.Exam, "A", Text)).Answers[1];
        await _term.MarkAsync(essay, hasItem: true, adjustment: 2);
        await _term.CloseExamAsync();
        await _term.ReleaseExamAsync();
        await _term.OverrideAsync(essay, 0.9m, await _term.AppealAsync(essay));

        await _term.MarkAsync(essay, hasItem: true, adjustment: 2, comment: "고친 코멘트");
        Assert.Equal(95, await ExamAsync(First));
        Assert.NotNull((await Staff.OpenAsync($"{_term.MarkingAddress}?attempt={essay.Attempt.Id}")).GetElementById("mark-outranked"));

        await _term.WithdrawOverrideAsync(essay);
        Assert.Equal(85, await ExamAsync(First));
    }

    [Fact]
    public async Task The_staff_change_one_answers_points_and_the_learner_reads_why_once()
    {
        var attempt = await _term.SitAsync(First, Column.Homework, "B");
        await Staff.OpenAsync($"{_term.Course.Page}/attempts/{attempt.Id}");
        string address = Staff.Page.QuerySelector("a[href^='/regrades/answers']")!.GetAttribute("href")!;
        await Staff.OpenAsync(address);

        await Staff.SubmitAsync(address, ("points", "11"), ("why", "mark"));
        Assert.Equal(HttpStatusCode.UnprocessableEntity, Staff.Status);
        await Staff.SubmitAsync(address, ("points", "7.5"), ("why", "mark"));
        await Staff.SendAgainAsync();

        Assert.Equal(75, await _term.ResultAsync(First, Column.Homework));
        var history = (await First.Student.Browser.OpenAsync($"/attempts/{attempt.Id}")).QuerySelectorAll(".decisions li");
        Assert.Contains("mark", Assert.Single(history).TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_finalised_class_refuses_appeals_and_undo_with_the_way_to_unlock_and_reopening_changes_nothing()
    {
        var disputed = (await _term.SitAsync(First, Column.Homework, "C")).Answers[0];
        await _term.SitAsync(Second, Column.Homework, "B");
        var regrade = await _term.RegradeAsync(Model.Exercise, "accepted", "B");
        string appeal = await _term.AppealAsync(disputed);
        await _term.FinaliseAsync();

        await Staff.OpenAsync(appeal);
        await Staff.SubmitAsync(appeal, ("points", "5"), ("why", Term.Why));
        Assert.Contains("마무리를 취소", Staff.Text, StringComparison.Ordinal);
        await Staff.OpenAsync($"/regrades/{regrade.Id}");
        await Staff.SubmitAsync($"/regrades/{regrade.Id}/undo");
        Assert.Contains("마무리를 취소", Staff.Text, StringComparison.Ordinal);

        await _term.UnlockAsync();
        Assert.Equal((0m, 100m), (await _term.ResultAsync(First, Column.Homework), await _term.ResultAsync(Second, Column.Homework)));
        await _term.OverrideAsync(disputed, 0.5m, appeal);
        Assert.Equal(50, await _term.ResultAsync(First, Column.Homework));
    }

    [Fact]
    public async Task A_regrade_of_the_whole_site_reaches_a_finalised_class_only_when_its_instructor_applies_it()
    {
        await _term.SitAsync(First, Column.Homework, "B");
        await _term.FinaliseAsync();
        var administrator = host.Site.Browser();
        await ClassPeople.AccountAsync(host.Site, administrator, Roles.Administrator);
        var regrade = new { question = _term.Id(Model.Exercise), mode = "full-marks", why = Term.Why };
        await administrator.JsonAsync(HttpMethod.Post, "/regrades", regrade);

        await _term.UnlockAsync();
        Assert.Equal(0, await _term.ResultAsync(First, Column.Homework));
        await _term.ApplyCheckAsync();
        Assert.Equal(100, await _term.ResultAsync(First, Column.Homework));
    }

    [Fact]
    public async Task Grades_cannot_be_finalised_without_a_submission_that_waits_in_the_queue()
    {
        var attempt = await _term.StartAsync(First, Column.Homework);
        var queue = host.Site.Services.GetRequiredKeyedService<RequestQueue>(SubmitAttempt.QueueKey);
        var backlog = host.Site.Services.GetRequiredService<RequestBacklog>();
        var gate = new TaskCompletionSource<bool>(TaskCreationOptions.RunContinuationsAsynchronously);
        var ahead = Enumerable.Range(0, RequestQueue.MaxRunning).Select(_ => queue.RunAsync(() => gate.Task, Token)).ToList();
        var submission = _term.SubmitAsync(attempt, "A");
        await Patience.UntilAsync(() => backlog.Count == 1, "the submission waits");

        var status = await Staff.StatusAsync(HttpMethod.Post, _term.Course.Page + "/final-grades/finalise", new { blanksAsZero = true });
        gate.SetResult(true);
        await Task.WhenAll([.. ahead, submission]);
        await _term.FinaliseAsync();

        Assert.Equal(HttpStatusCode.BadRequest, status);
        Assert.Equal(100, await _term.ResultAsync(First, Column.Homework));
    }

    [Theory]
    [InlineData(-1, true)]
    [InlineData(0, false)]
    public async Task The_live_view_and_the_gradebook_agree_on_a_grading_at_the_end_of_a_practical_exam(int microseconds, bool counts)
    {
        var exam = await SitPracticalExamAsync(First, _term.Day(-1), gradedAfter: TimeSpan.FromMinutes(10, microseconds: microseconds));

        var live = await host.Site.Services.GetRequiredService<IDatabaseReader>()
            .ReadAsync(state => LiveReads.AtPracticalExamAsync(state, exam, exam.Scope), Token);
        Assert.Equal(counts, live.Single(learner => learner.Member == First.Member).Mark is not null);
        Assert.Equal(counts, await _term.Course.ResultAsync(exam.Id, First.Member) is not null);
    }

    [Fact]
    public async Task A_running_practical_exam_holds_up_finalising_and_merging_and_moves_with_the_merge_once_it_is_over()
    {
        var exam = await SitPracticalExamAsync(Second, _term.Day(0), gradedAfter: TimeSpan.Zero);
        var status = await Staff.StatusAsync(HttpMethod.Post, _term.Course.Page + "/final-grades/finalise", new { blanksAsZero = true });
        Assert.Equal(HttpStatusCode.BadRequest, status);
        Assert.Equal(HttpStatusCode.BadRequest, await _term.Course.TryPostAsync($"/members/{First.Member}/merge/{Second.Member}"));

        await _term.Course.PostAsync($"/assignments/{exam.Id}/close");
        var undo = await _term.MergeAsync(First, Second);
        Assert.Equal(75, await _term.Course.ResultAsync(exam.Id, First.Member));
        await undo();
        Assert.Null(await _term.Course.ResultAsync(exam.Id, First.Member));
        Assert.Equal(75, await _term.Course.ResultAsync(exam.Id, Second.Member));
    }

    [Fact]
    public async Task A_start_that_reaches_the_database_after_finalising_is_refused()
    {
        await _term.FinaliseAsync();

        var (outcome, _, _) = await host.Site.Services.GetRequiredService<IDatabaseReader>().ReadAsync(
            state => AssignmentWrites.MayBeginAsync(state, _term.Assignments[Column.Exam], First.Member, _term.Day(0)), Token);
        Assert.Equal(AssignedStart.Closed, outcome);
    }

    [Fact]
    public async Task Unmarked_work_outlives_its_account_until_it_is_marked_and_its_grade_stays()
    {
        var attempt = await _term.SitAsync(First, Column.Exam, "A", Text);
        await _term.DeleteAccountAsync(First);
        Assert.True(await SurvivesCleanUpAsync());

        await _term.MarkAsync(attempt.Answers[1], hasItem: true, adjustment: 0);
        Assert.False(await SurvivesCleanUpAsync());
        await _term.SetQuestionPointsAsync(Model.Choice, 20);
        Assert.Equal(75, await ExamAsync(First));

        Task<bool> SurvivesCleanUpAsync() => host.Site.DatabaseAsync(async database =>
        {
            await database.InOneTransactionAsync(() => UnmarkedWork.DeleteMarkedAsync(database, Token), Token);
            return await database.Set<ResponseEntry>().AnyAsync(entry => entry.AttemptId == attempt.Id, Token);
        });
    }

    [Fact]
    public async Task Erasing_a_kept_record_deletes_its_unmarked_work()
    {
        var attempt = await _term.SitAsync(First, Column.Exam, "A", Text);
        await _term.DeleteAccountAsync(First);

        Assert.False(await host.Site.DatabaseAsync(async database =>
        {
            await database.InOneTransactionAsync(
                () => Erasure.PlacesAsync(
                    database, ResultWriter.WithoutListeners, _term.Course.Id, [First.Member], haveLeft: false,
                    _term.Day(0), Token),
                Token);
            return await database.Set<ResponseEntry>().AnyAsync(entry => entry.AttemptId == attempt.Id, Token);
        }));
    }

    [Fact]
    public async Task An_appeal_that_an_earlier_version_overwrote_is_listed_and_restored_on_request()
    {
        var essay = (await _term.SitAsync(First, Column.Exam, "A", Text)).Answers[1];
        await _term.MarkAsync(essay, hasItem: true, adjustment: 2);
        await _term.OverrideAsync(essay, 0.9m);
        await host.Site.Services.GetRequiredService<IDurableWriter>().WriteAsync(
            async state =>
            {
                var commentEdit = new Grade { Fraction = "7/10", Reason = "mark", GradedBy = Guid.NewGuid(), GradedAt = _term.Day(1) };
                var answer = (await RegradeReads.AnswerAsync(state, essay.Attempt.Id, 2))!;
                await RegradeWrites.AppendGradeAsync(state, answer, commentEdit);
                await RegradeWrites.RecountAssignedAsync(state, ResultWriter.WithoutListeners, answer, ResultCause.Regrade, _term.Day(1));
                return true;
            },
            Token);

        var listed = (await Term.GetAsync(Staff, _term.CheckAddress)).GetProperty("differences")[0].GetProperty("answers")[0];
        Assert.Equal((7m, 9m, 85m), (listed.Number("points"), listed.Number("newPoints"), await ExamAsync(First)));
        await _term.ApplyCheckAsync();
        Assert.Equal(95, await ExamAsync(First));
    }

    [Fact]
    public async Task A_merge_of_an_earlier_version_is_listed_and_completed_on_request()
    {
        await _term.SitAsync(Second, Column.Homework, "B");
        await MergeAsEarlierVersionAsync();
        await _term.RegradeAsync(Model.Exercise, "accepted", "B");
        await Staff.OpenAsync(_term.CheckAddress);
        Assert.Equal(0, await _term.ResultAsync(First, Column.Homework));

        await Staff.SubmitAsync(_term.CheckAddress);

        Assert.Equal(100, await _term.ResultAsync(First, Column.Homework));
        Assert.NotNull(Staff.Page.GetElementById("grades-current"));
    }

    private Task<decimal?> ExamAsync(TermLearner learner) => _term.ResultAsync(learner, Column.Exam);

    /// <summary>Moves the lab's deadline into the past, which halves what its gradings earn.</summary>
    private async Task MakeLabWorkLateAsync()
    {
        var late = new[] { new { hours = 240, percent = 50 } };
        await _term.DecideAsync(HttpMethod.Put, _term.Address(Column.Lab), new { dueAt = _term.Day(-1), closesAt = _term.Day(5), late });
    }

    private Task<decimal?> LabAsync(TermLearner learner) => _term.ResultAsync(learner, Column.Lab);

    private async Task<List<string?>> DifferencesAsync()
    {
        var differences = (await Term.GetAsync(Staff, _term.CheckAddress)).GetProperty("differences");
        return [.. differences.EnumerateArray().Select(entry => entry.Text("kind"))];
    }

    private Task<bool> RegradeAsSameQuestionAsync() => _term.DecideAsync(
        HttpMethod.Post,
        "/regrades",
        new { question = _term.Id(Model.Choice), @class = _term.Course.Id, mode = "corrected", reworded = true, why = Term.Why });

    /// <summary>Assigns a practical exam of ten minutes, and stores a session with one grading of 75.</summary>
    private async Task<Assignment> SitPracticalExamAsync(TermLearner learner, DateTimeOffset startedAt, TimeSpan gradedAfter)
    {
        var created = await _term.Course.PostAsync("/assignments", new { what = "lab:keep-order", practicalExam = true, minutes = 10 });
        var id = created.GetProperty("id").GetGuid();
        var evaluation = new LabEvaluation
        {
            Id = Guid.NewGuid(),
            TakenAt = startedAt + gradedAfter,
            Graded = true,
            Points = 75,
            MaxPoints = 100,
            Session = new LabSession
            {
                Id = PracticalExams.SessionId(id, learner.Member),
                LearnerId = learner.Student.UserId,
                LabId = "keep-order",
                StartedAt = startedAt,
            },
        };
        return await host.Site.DatabaseAsync(database => database.InOneTransactionAsync(
            async () =>
            {
                database.Add(evaluation);
                await database.SaveChangesAsync(Token);
                await ResultWriter.WithoutListeners.RecountAsync(
                    new ContextStatements(database), id, learner.Member, ResultCause.NewWork, DateTimeOffset.MinValue);
                return await database.Set<Assignment>().AsNoTracking().SingleAsync(assignment => assignment.Id == id, Token);
            },
            Token));
    }

    /// <summary>It entered the second account's result as a manual grade, and removed that account with its work.</summary>
    private async Task MergeAsEarlierVersionAsync()
    {
        var before = await ReadBothAsync();
        await _term.DecideAsync(HttpMethod.Put, $"{_term.Address(Column.Homework)}/members/{First.Member}", new { grade = "0", why = "…" });
        await _term.DecideAsync(HttpMethod.Delete, $"{_term.Course.Page}/members/{Second.Member}");
        var snapshot = new { before, after = await ReadBothAsync(), movesIdentity = false };
        var change = new RosterChange { Id = Guid.NewGuid(), ClassId = _term.Course.Id, MemberId = First.Member, OtherId = Second.Member };
        change.Snapshot = JsonSerializer.Serialize(snapshot, JsonSerializerOptions.Web);
        await host.Site.DatabaseAsync(database => database.Add(change).Context.SaveChangesAsync(Token));

        async Task<MemberRecord?[]> ReadBothAsync()
        {
            await using var scope = host.Site.Services.CreateAsyncScope();
            var records = scope.ServiceProvider.GetRequiredService<MemberRecords>();
            var classId = _term.Course.Id;
            return [await records.ReadAsync(classId, First.Member, Token), await records.ReadAsync(classId, Second.Member, Token)];
        }
    }
}
