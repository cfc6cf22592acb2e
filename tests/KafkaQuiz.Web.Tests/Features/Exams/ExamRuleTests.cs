using System.Net;
using KafkaQuiz.Assessment.Plans;
using KafkaQuiz.Data;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Classes.Exams;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Classes.Announcements;
using KafkaQuiz.Web.Features.Classes.Enrolment;
using KafkaQuiz.Web.Features.Exams.Outages;
using KafkaQuiz.Web.Features.Exams.Sittings;
using KafkaQuiz.Web.Tests.Features.Classes;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using static KafkaQuiz.Web.Tests.Features.Exams.ExamRoom;

namespace KafkaQuiz.Web.Tests.Features.Exams;

[Trait("Category", "Slow")]
public sealed class QuizExamRuleTests() : ExamRuleTests(ExamKind.Quiz);

[Trait("Category", "Slow")]
[Trait("Category", "BothDatabases")]
public sealed class PracticalExamRuleTests() : ExamRuleTests(ExamKind.Practical);

/// <summary>The rules that hold for every exam. Each runs once for a quiz and once for a practical exam.</summary>
public abstract partial class ExamRuleTests(ExamKind kind) : IAsyncLifetime
{
    private static readonly string[] SectionB = ["B"];

    private ExamRoom _room = null!;
    private Examinee _learner = null!;
    private TestExam _exam = null!;
    private DateTimeOffset _start;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    private TestBrowser Staff => _room.Instructor;

    /// <summary>An exam of 30 minutes, which is open now and due in an hour.</summary>
    public async ValueTask InitializeAsync() => await SetUpAsync(await OpenAsync());

    public async ValueTask DisposeAsync()
    {
        await _room.DisposeAsync();
        GC.SuppressFinalize(this);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task An_extension_stands_when_the_late_deadline_is_cleared(bool isReversed)
    {
        await _exam.EditAsync(new { closesAt = At(300) });
        await RunBothAsync(isReversed, () => _exam.ExtendAsync(_learner, At(120)), () => _exam.EditAsync(new { closesAt = "" }));

        GoTo(100);
        await _exam.StartAsync(_learner);
        await AssertEndAsync(20, "연장된 마감");
        await _exam.SitAsync(_learner);
        Assert.Equal(100, await _exam.ReadResultAsync(_learner));
    }

    [Fact]
    public async Task An_extension_from_before_format_19_stands_too()
    {
        await _exam.EditAsync(new { closesAt = At(300) });
        var older = new AssignmentStanding { AssignmentId = _exam.Id, MemberId = _learner.Member, DueAt = At(120) };
        await _room.Site.DatabaseAsync(database => database.Add(older).Context.SaveChangesAsync(Token));

        await _exam.EditAsync(new { closesAt = "" });

        GoTo(100);
        Assert.True(await _exam.TryStartAsync(_learner));
    }

    [Fact]
    public async Task An_extension_returns_when_a_later_make_up_is_deleted()
    {
        await _exam.ExtendAsync(_learner, At(120));
        await CallAsync(Staff, HttpMethod.Delete, await _exam.AddMakeUpAsync(_learner, At(200)));

        GoTo(100);
        await _exam.StartAsync(_learner);
        await AssertEndAsync(20, "연장된 마감");
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task An_accommodation_applies_when_an_extension_reopens_the_exam(bool isReversed)
    {
        GoTo(70);
        await RunBothAsync(isReversed, AccommodateAsync, () => _exam.ExtendAsync(_learner, At(200)));

        await _exam.StartAsync(_learner);
        await AssertEndAsync(45, "제한 시간 30분 + 개인별 시험 시간 15분");
    }

    [Fact]
    public async Task Learner_and_staff_see_every_cause_of_the_end_while_results_are_withheld()
    {
        await _exam.EditAsync(new { release = "by-hand" });
        await _exam.StartAsync(_learner);
        await AccommodateAsync();
        await _exam.AddMinutesAsync(_learner, 5);
        await HaveOutageAsync(from: 1, until: 5);

        await AssertEndAsync(50, "제한 시간 30분 + 개인별 시험 시간 15분 + 서버 장애 보상 5분 + 추가 시간 5분");
    }

    [Fact]
    public async Task Withdrawing_an_extension_leaves_the_time_of_an_outage()
    {
        GoTo(50);
        await _exam.StartAsync(_learner);
        await HaveOutageAsync(from: 51, until: 55);

        await _exam.ExtendAsync(_learner, At(120));
        await _exam.PostAsync("/time", new { dueAt = "" });

        Assert.Equal(TimeSpan.FromMinutes(10), await _exam.ReadTimeLeftAsync(_learner));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_form_refuses_a_limit_that_would_end_a_running_attempt(bool hasAccommodation)
    {
        if (hasAccommodation) await AccommodateAsync();
        await _exam.StartAsync(_learner);
        GoTo(10);

        await Staff.OpenAsync(_exam.Page);
        await Staff.SubmitAsync(_exam.Page, ("minutes", "1"));

        Assert.Contains("응시 중인 1명", Staff.Text, StringComparison.Ordinal);
        Assert.Equal(TimeSpan.FromMinutes(hasAccommodation ? 35 : 20), await _exam.ReadTimeLeftAsync(_learner));
    }

    [Fact]
    public async Task A_running_exam_cannot_be_made_a_draft_deleted_or_left_with_the_class()
    {
        await _exam.StartAsync(_learner);

        Assert.Equal(HttpStatusCode.BadRequest, await StatusAsync(Staff, HttpMethod.Put, _exam.Address, new { draft = true }));
        Assert.Equal(HttpStatusCode.BadRequest, await StatusAsync(Staff, HttpMethod.Delete, _exam.Address));
        Assert.Equal(HttpStatusCode.BadRequest, await StatusAsync(_learner.Browser, HttpMethod.Post, _room.Address + "/leave"));

        await _exam.HandInAsync(_learner);
        await CallAsync(_learner.Browser, HttpMethod.Post, _room.Address + "/leave");
    }

    [Fact]
    public async Task Closing_for_some_members_submits_only_them_and_closing_for_all_the_rest()
    {
        var other = await _room.EnrolAsync();
        await _exam.StartAsync(_learner);
        await _exam.StartAsync(other);
        await _exam.SolveAsync(_learner);
        await _exam.AddMinutesAsync(other, 10);
        GoTo(5);

        Assert.Equal(1, await CloseAsync(new { members = new[] { _learner.Member } }));
        Assert.Equal(0, await CloseAsync(new { members = new[] { _learner.Member } }));
        Assert.Equal(100, await _exam.ReadResultAsync(_learner));
        Assert.False(await _exam.TryStartAsync(_learner));
        Assert.Equal(TimeSpan.FromMinutes(35), await _exam.ReadTimeLeftAsync(other));

        Assert.Equal(1, await CloseAsync(null));
        Assert.Equal(TimeSpan.Zero, await _exam.ReadTimeLeftAsync(other));

        async Task<int> CloseAsync(object? body) => (await _exam.PostAsync("/close", body)).EnumerateObject().Single().Value.GetInt32();
    }

    [Fact]
    public async Task An_unused_retake_leaves_the_first_result()
    {
        await _exam.SitAsync(_learner);
        await _exam.AddMakeUpAsync(_learner, At(70));
        Assert.Equal(100, await _exam.ReadResultAsync(_learner));
        Assert.Equal(WorkState.ToDo, Assert.Single(await ListCandidatesAsync()).Status);

        GoTo(140);
        await _exam.EditAsync(new { weight = 2 });

        Assert.Equal(100, await _exam.ReadResultAsync(_learner));
        Assert.False(await _room.Site.DatabaseAsync(database => database.Set<GradeChange>()
            .AnyAsync(change => change.Earned != AssignmentStanding.Whole, Token)));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Naming_an_absent_learner_in_a_make_up_is_enough(bool isReversed)
    {
        GoTo(70);
        await RunBothAsync(isReversed, () => _exam.MarkAbsentAsync(_learner), () => _exam.AddMakeUpAsync(_learner, At(80)));

        GoTo(80);
        var home = await _learner.Browser.OpenAsync("/");
        Assert.Contains("중간고사", home.QuerySelector("#next-title")!.TextContent, StringComparison.Ordinal);
        await _exam.SitAsync(_learner);
        Assert.Equal(100, await _exam.ReadResultAsync(_learner));
    }

    [Fact]
    public async Task An_absent_learner_is_mailed_her_make_up_and_reminded_of_it()
    {
        // A site with mail needs a host of its own, which the other tests do without.
        await _room.DisposeAsync();
        await SetUpAsync(await OpenOnAsync(ReminderTests.MailingSite()));
        await _room.Site.DatabaseAsync(database =>
            database.Set<User>().ExecuteUpdateAsync(set => set.SetProperty(user => user.EmailConfirmed, true), Token));
        await CallAsync(Staff, HttpMethod.Put, _room.Address, new { remindsOfDue = true });

        await _exam.MarkAbsentAsync(_learner);
        await _exam.AddMakeUpAsync(_learner, At(80));

        var account = await CallAsync(_learner.Browser, HttpMethod.Get, "/api/v1/me");
        await _room.Site.MailedLinkAsync(account.GetProperty("email").GetString()!, "추가 시험에 배정되었습니다");
        await using var scope = _room.Site.Services.CreateAsyncScope();
        Assert.Equal(1, await scope.ServiceProvider.GetRequiredService<RemindOfDue>().HandleAsync(Token));
    }

    [Fact]
    public async Task An_account_that_awaits_approval_opens_neither_the_exam_nor_its_waiting_room_and_the_staff_see_it()
    {
        const string Refusal = "계정이 승인되어야 시험에 응시할 수 있습니다";
        await AwaitApprovalAsync();
        await _exam.EditAsync(new { opensAt = At(10) });

        await _learner.Browser.OpenAsync(_exam.Page + "/waiting-room");
        Assert.Contains(Refusal, _learner.Browser.Text, StringComparison.Ordinal);
        GoTo(10);
        Assert.False(await _exam.TryStartAsync(_learner));
        using var form = new FormUrlEncodedContent([new("attempt", $"{Guid.NewGuid()}")]);
        using var refused = await _learner.Browser.SendAsync(HttpMethod.Post, _exam.Page + "/start", form);
        var candidate = Assert.Single(await ListCandidatesAsync());
        Assert.True(candidate is { NeedsApproval: true, Attempt: null });
        await Staff.OpenAsync(_exam.Page + "/live");
        Assert.Contains("강사의 계정 승인을 기다리는 중", Staff.Text, StringComparison.Ordinal);
        await Staff.OpenAsync($"/classes/{_room.ClassId}");
        Assert.Contains("승인 전에는 시험에 응시할 수 없습니다", Staff.Text, StringComparison.Ordinal);

        await ApproveAsync();
        await _exam.StartAsync(_learner);
    }

    [Fact]
    public async Task Without_a_roster_an_exam_needs_no_approval_and_a_roster_ends_no_running_attempt()
    {
        await _room.Site.DatabaseAsync(database => database.Set<ClassMember>().Where(member => member.Id == _learner.Member)
            .ExecuteUpdateAsync(set => set.SetProperty(member => member.IsUnverified, true), Token));
        await _exam.StartAsync(_learner);

        await AwaitApprovalAsync();

        await _exam.SitAsync(_learner);
    }

    [Fact]
    public async Task A_learner_who_awaits_approval_is_told_so_in_both_sittings_and_is_expected_once_in_her_own()
    {
        await AwaitApprovalAsync();
        var sitting = await _exam.PostAsync("/sittings", new { opensAt = At(70), closesAt = At(90), groups = SectionB });

        foreach (int minute in (int[])[1, 70])
        {
            GoTo(minute);
            Assert.False(await _exam.TryStartAsync(_learner));
            foreach (string page in (string[])[$"/classes/{_room.ClassId}", $"{_exam.Page}/members/{_learner.Member}"])
            {
                await _learner.Browser.OpenAsync(page);
                Assert.Contains("계정이 승인되어야 시험에 응시할 수 있습니다", _learner.Browser.Text, StringComparison.Ordinal);
            }

            var candidate = Assert.Single(await ListCandidatesAsync());
            Assert.Equal((true, WorkState.ToDo), (candidate.NeedsApproval, candidate.Status));
            Assert.Equal(sitting.GetProperty("id").GetGuid(), candidate.SittingId);
        }

        await ApproveAsync();
        await _exam.StartAsync(_learner);
        await AssertEndAsync(20, "회차 종료 시각");
    }

    [Fact]
    public async Task Starting_needs_the_opening_time_the_audience_and_the_code_but_continuing_does_not()
    {
        var code = new { accessCode = "room 4711" };
        var invited = await _room.EnrolAsync(group: "B");
        await _exam.EditAsync(new { opensAt = At(5), code.accessCode, audienceGroup = "B" });
        Assert.False(await _exam.TryStartAsync(invited, code));

        GoTo(5);
        Assert.False(await _exam.TryStartAsync(_learner, code));
        Assert.False(await _exam.TryStartAsync(invited));
        Assert.True(await _exam.TryStartAsync(invited, code));
        Assert.True(await _exam.TryStartAsync(invited));
    }

    [Fact]
    public async Task Outside_the_allowed_network_only_an_admitted_learner_starts()
    {
        await _exam.EditAsync(new { allowedNetworks = (string[])["203.0.113.0/24"] });
        Assert.False(await _exam.TryStartAsync(_learner));

        await _exam.PostAsync("/admissions", new { members = new[] { _learner.Member } });
        Assert.True(await _exam.TryStartAsync(_learner));
    }

    [Fact]
    public async Task A_release_waits_for_a_running_attempt()
    {
        var slower = await _room.EnrolAsync();
        await _exam.EditAsync(new { release = "by-hand" });
        await _exam.SitAsync(_learner);
        await _exam.StartAsync(slower);

        await _exam.PostAsync("/release");
        Assert.Null(await _exam.ReadResultAsync(_learner));

        await _exam.PostAsync("/close", new { members = new[] { slower.Member } });
        Assert.Equal(100, await _exam.ReadResultAsync(_learner));
    }

    [Fact]
    public async Task A_learner_who_leaves_the_audience_during_the_exam_can_continue_and_stays_in_the_live_view()
    {
        await _room.EnrolAsync(group: "B");
        await _exam.StartAsync(_learner);

        await _exam.EditAsync(new { audienceGroup = "B" });

        Assert.Single((await CallAsync(_learner.Browser, HttpMethod.Get, _room.Address + "/assignments")).EnumerateArray());
        Assert.Equal(HttpStatusCode.OK, await StatusAsync(_learner.Browser, HttpMethod.Get, $"{_exam.Address}/members/{_learner.Member}"));
        var live = await CallAsync(Staff, HttpMethod.Get, _exam.Address + "/live");
        Assert.Contains($"{_learner.Member}", live.GetRawText(), StringComparison.Ordinal);
        await _exam.SitAsync(_learner);
        Assert.Equal(100, await _exam.ReadResultAsync(_learner));
    }

    [Fact]
    public async Task A_draft_is_neither_listed_nor_started_until_it_is_published()
    {
        await _exam.EditAsync(new { draft = true });
        Assert.Empty((await CallAsync(_learner.Browser, HttpMethod.Get, _room.Address + "/assignments")).EnumerateArray());
        Assert.Equal(HttpStatusCode.NotFound, await StatusAsync(_learner.Browser, HttpMethod.Post, _exam.Address + "/start"));

        await _exam.EditAsync(new { draft = false });
        Assert.True(await _exam.TryStartAsync(_learner));
    }

    [Fact]
    public async Task An_extra_attempt_is_either_usable_or_refused()
    {
        string record = $"{_exam.Address}/members/{_learner.Member}";
        bool isGranted = kind == ExamKind.Quiz;
        await _exam.SitAsync(_learner);

        using var answer = await Staff.CallAsync(HttpMethod.Put, record, new { moreAttempts = 1 });

        Assert.Equal(isGranted ? HttpStatusCode.NoContent : HttpStatusCode.BadRequest, answer.StatusCode);
        Assert.Equal(isGranted ? 1 : 0, (await CallAsync(Staff, HttpMethod.Get, record)).GetProperty("moreAttempts").GetInt32());
        Assert.Equal(isGranted, await _exam.TryStartAsync(_learner));
    }

    [Fact]
    public async Task Retakes_that_are_worse_withdrawn_or_abandoned_leave_the_best_result()
    {
        await _exam.SitAsync(_learner);
        string first = await _exam.AddMakeUpAsync(_learner, At(70));
        GoTo(70);
        await _exam.SitBlankAsync(_learner);
        Assert.Equal(100, await _exam.ReadResultAsync(_learner));

        await CallAsync(Staff, HttpMethod.Delete, await _exam.AddMakeUpAsync(_learner, At(140)));
        Assert.Equal(100, await _exam.ReadResultAsync(_learner));
        Assert.False(await _exam.TryStartAsync(_learner));

        await _exam.AddMakeUpAsync(_learner, At(140));
        GoTo(140);
        await _exam.StartAsync(_learner);
        await _learner.Browser.OpenAsync(_exam.GetWorkPage(_learner));
        GoTo(210);
        await _learner.Browser.OpenAsync(_exam.GetWorkPage(_learner));

        // The first attempt at a practical exam counts through that sitting.
        var deletion = kind == ExamKind.Quiz ? HttpStatusCode.NoContent : HttpStatusCode.BadRequest;
        Assert.Equal(deletion, await StatusAsync(Staff, HttpMethod.Delete, first));
        await _exam.EditAsync(new { weight = 2 });
        Assert.Equal(100, await _exam.ReadResultAsync(_learner));
    }

    [Theory]
    [InlineData(false, 15)]
    [InlineData(false, 100)]
    [InlineData(true, 15)]
    public async Task An_exam_without_dates_can_be_retaken_but_has_no_sittings_for_sections(bool isClosed, int minute)
    {
        await _room.EnrolAsync(group: "B");
        var exam = await TestExam.AssignAsync(_room, kind);
        await exam.SitBlankAsync(_learner);
        GoTo(1);
        if (isClosed) await exam.PostAsync("/close");
        var ofSection = new { opensAt = At(10), closesAt = At(70), groups = SectionB };
        Assert.Equal(HttpStatusCode.BadRequest, await StatusAsync(Staff, HttpMethod.Post, exam.Address + "/sittings", ofSection));

        await exam.AddMakeUpAsync(_learner, At(10));
        Assert.False(await exam.TryStartAsync(_learner));
        var overview = await CallAsync(Staff, HttpMethod.Get, _room.Address + "/overview");
        Assert.DoesNotContain("early-sitting", overview.GetRawText(), StringComparison.Ordinal);

        GoTo(minute);
        await exam.SitAsync(_learner);
        Assert.Equal(100, await exam.ReadResultAsync(_learner));
        Assert.False(await exam.TryStartAsync(_learner));
    }

    [Fact]
    public async Task A_withheld_result_is_shown_to_the_staff_and_the_learner_is_told_to_wait()
    {
        await _exam.EditAsync(new { release = "by-hand" });
        await _exam.SitAsync(_learner);

        Assert.Null(await _exam.ReadResultAsync(_learner));
        Assert.Equal(100, await _exam.ReadResultAsync(_learner with { Browser = Staff }));
        await _learner.Browser.OpenAsync($"/classes/{_room.ClassId}");
        Assert.Contains("강사가 공개하면", _learner.Browser.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_running_attempt_blocks_the_final_grades_until_it_is_handed_in()
    {
        var scale = new { method = "cutoffs", bands = new[] { new { letter = "P", limit = 60 } } };
        await CallAsync(Staff, HttpMethod.Put, _room.Address + "/final-grades/scale", scale);
        await _exam.StartAsync(_learner);
        await Staff.OpenAsync($"/classes/{_room.ClassId}/final-grades");
        Assert.Contains("진행 중인 시도가 1개", Staff.Text, StringComparison.Ordinal);

        await _exam.HandInAsync(_learner);
        await Staff.OpenAsync($"/classes/{_room.ClassId}/final-grades");
        Assert.DoesNotContain("진행 중인 시도가", Staff.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_running_attempt_survives_a_mistyped_due_date_and_a_later_opening()
    {
        await _exam.StartAsync(_learner);
        await Staff.OpenAsync(_exam.Page);
        await Staff.SubmitAsync(_exam.Page, ("dueAt", "2020-03-02T10:00"));
        Assert.Contains("응시 중인 1명", Staff.Text, StringComparison.Ordinal);

        await _exam.EditAsync(new { opensAt = At(20) });

        await _exam.SitAsync(_learner);
        Assert.Equal(100, await _exam.ReadResultAsync(_learner));
    }

    [Fact]
    public async Task An_accommodation_is_shown_to_learner_and_proctor_and_its_end_leaves_the_staffs_minutes()
    {
        await _exam.StartAsync(_learner);
        await AccommodateAsync();
        await _learner.Browser.OpenAsync($"/classes/{_room.ClassId}");
        Assert.Contains("1.5배의 시간", _learner.Browser.Text, StringComparison.Ordinal);
        await Staff.OpenAsync(_exam.Page + "/live");
        Assert.Contains("시험 시간 1.5배", Staff.Text, StringComparison.Ordinal);

        await _exam.AddMinutesAsync(_learner, 10);
        await CallAsync(Staff, HttpMethod.Put, $"{_room.Address}/members/{_learner.Member}", new { timeFactor = 1 });

        await AssertEndAsync(40, "제한 시간 30분 + 추가 시간 10분");
    }

    private static async Task RunBothAsync(bool isReversed, Func<Task> first, Func<Task> second)
    {
        await (isReversed ? second : first)();
        await (isReversed ? first : second)();
    }

    private async Task SetUpAsync(ExamRoom room)
    {
        _room = room;
        _learner = await _room.EnrolAsync();
        _start = _room.Minute.AddMinutes(1);
        GoTo(0);
        _exam = await TestExam.AssignAsync(_room, kind, new { title = "중간고사", dueAt = At(60) });
    }

    private DateTimeOffset At(int minute) => _start.AddMinutes(minute);

    private void GoTo(int minute) => _room.Site.Time.SetUtcNow(At(minute));

    private async Task AccommodateAsync() =>
        await CallAsync(Staff, HttpMethod.Put, $"{_room.Address}/members/{_learner.Member}", new { timeFactor = 1.5 });

    /// <summary>The learner becomes an account that claims a roster entry of section B.</summary>
    private async Task AwaitApprovalAsync()
    {
        var people = new[] { new { name = "홍길동", studentNumber = "20271001", group = "B" } };
        await CallAsync(Staff, HttpMethod.Post, _room.Address + "/members", new { people });
        await _room.Site.DatabaseAsync(async database =>
        {
            var joined = await database.Set<ClassMember>().AsTracking().SingleAsync(member => member.Id == _learner.Member, Token);
            (joined.IsUnverified, joined.StudentNumber) = (true, "20271001");
            (await database.Set<User>().AsTracking().SingleAsync(user => user.Id == joined.UserId, Token)).DisplayName = "홍길동";
            return await database.SaveChangesAsync(Token);
        });
    }

    private async Task ApproveAsync()
    {
        var claim = (await CallAsync(Staff, HttpMethod.Get, _room.Address + "/members/review")).GetProperty("claims")[0];
        var identified = new[] { new { member = _learner.Member, entry = claim.GetProperty("entry").GetGuid() } };
        await CallAsync(Staff, HttpMethod.Post, _room.Address + "/members/approve", new { identified });
    }

    private async Task AssertEndAsync(int minutesLeft, string reason)
    {
        Assert.Equal(TimeSpan.FromMinutes(minutesLeft), await _exam.ReadTimeLeftAsync(_learner));
        string record = $"{_exam.Page}/members/{_learner.Member}";
        Assert.Equal(reason, (await _exam.ReadClockAsync(_learner)).GetProperty("endReason").GetString());
        var views = new[] { (Staff, record), (_learner.Browser, record), (_learner.Browser, _exam.GetWorkPage(_learner)) };
        foreach (var (browser, page) in views)
            Assert.Equal(reason, (await browser.OpenAsync(page)).QuerySelector("#end-reason")?.TextContent.Trim('(', ')'));
    }

    /// <summary>It gives back one minute more than it lasted, for reconnecting.</summary>
    private async Task HaveOutageAsync(int from, int until)
    {
        GoTo(until);
        await InTransactionAsync(async (services, statements) => await services.GetRequiredService<ExtendExams>()
            .HandleAsync(statements, await RunningExams.ReadAsync(statements, At(from)), At(from), At(until)));
    }

    private Task<List<ExamCandidate>> ListCandidatesAsync() => InTransactionAsync(async (services, statements) =>
    {
        var roll = await ExamRoll.ReadAsync(statements, (await ClassLookups.FindAssignmentAsync(statements, _room.ClassId, _exam.Id))!);
        var entries = await services.GetRequiredService<ClassMembers>().OfAsync(_room.ClassId, Token);
        return roll.ListCandidates(entries, _room.Site.Time.GetUtcNow()).ConvertAll(listed => listed.Candidate);
    });

    private async Task<T> InTransactionAsync<T>(Func<IServiceProvider, ContextStatements, Task<T>> work)
    {
        await using var scope = _room.Site.Services.CreateAsyncScope();
        var database = scope.ServiceProvider.GetRequiredService<KafkaQuizDbContext>();
        return await database.InOneTransactionAsync(() => work(scope.ServiceProvider, new ContextStatements(database)), Token);
    }
}
