using System.Text.Json;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Events;
using KafkaQuiz.Data.Lti;
using KafkaQuiz.Web.Features.Lti.Grades;
using KafkaQuiz.Web.Tests.Features.Classes;
using KafkaQuiz.Web.Tests.Features.Grades;
using KafkaQuiz.Web.Tests.Features.Lti.Platform;
using Microsoft.AspNetCore.Http;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace KafkaQuiz.Web.Tests.Features.Lti.Sync;

/// <summary>Grades on their way to an LMS.</summary>
[Trait("Category", "Slow")]
public sealed class LmsGradeTests(LmsPeople people) : IClassFixture<LmsPeople>
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(LmsMode.Canvas)]
    [InlineData(LmsMode.Moodle)]
    public async Task A_grade_its_correction_an_excuse_and_its_removal_all_arrive_even_within_one_second(LmsMode mode)
    {
        await using var room = await Room.OpenAsync(people, mode, columnMaximum: 20);
        async Task DecideAndSendAsync(object decision)
        {
            await room.Class.CallAsync(
                HttpMethod.Put, $"/assignments/{room.Assignment}/members/{room.Class.Member(Who.Learner)}", decision);
            await room.Class.CallAsync(HttpMethod.Post, "/lms/resend");
            await room.Linked.SendAsync(TimeSpan.Zero);
        }

        await DecideAndSendAsync(new { grade = "85.5", why = "채점" });
        Assert.Equal(17.1m, room.Result.Points);
        await DecideAndSendAsync(new { grade = "90", why = "이의 신청" });
        Assert.Equal(18, room.Result.Points);
        await DecideAndSendAsync(new { excused = true, why = "병가" });
        Assert.Equal(((decimal?)null, "면제 · Excused"), (room.Result.Points, room.Result.Comment));
        await DecideAndSendAsync(new { excused = false, grade = "40", why = "정정" });
        Assert.Equal(8, room.Result.Points);
        await DecideAndSendAsync(new { grade = "", why = "잘못 입력" });
        Assert.Null(room.Result.Points);

        await room.Linked.SendAsync();
        Assert.Equal(5, room.Linked.ScoreRequests);
        Assert.Empty(room.Linked.Lms.Refusals);
        Assert.Equal(0, room.Result.Attempts);
        // One token each for finding the column, reading results and all scores.
        Assert.Equal(3, room.Linked.Lms.Requests.Count(request => request.Path.Contains("token", StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData("not-granted")]
    [InlineData("refused")]
    public async Task A_restored_site_sends_nothing_to_an_LMS_that_it_cannot_read_until_the_staff_resume(string reading)
    {
        await using var room = await Room.OpenAsync(people, LmsMode.Moodle);
        await room.MarkRestoredAsync(canRead: reading != "not-granted");
        room.Linked.Lms.Intercept = http =>
        {
            bool isRead = http.Request.Path.Value!.EndsWith("/results", StringComparison.Ordinal);
            if (isRead) http.Response.StatusCode = StatusCodes.Status403Forbidden;
            return Task.FromResult(isRead);
        };
        await room.GradeAsync("0");

        room.Linked.Lms.IsDown = true;
        await room.Linked.SendAsync();
        room.Linked.Lms.IsDown = false;
        await room.Class.CallAsync(HttpMethod.Post, $"/lms/resend?member={room.Class.Member(Who.Learner)}");
        await room.Linked.SendAsync();
        await room.Linked.SendAsync();
        Assert.Equal((0, "restored"), (room.Linked.ScoreRequests, await room.GradeProblemAsync()));

        string page = $"/classes/{room.Linked.Link.ClassId}/lms";
        await room.Class.Instructor.OpenAsync(page);
        await room.Class.Instructor.SubmitAsync(page + "/resend");
        await room.Linked.SendAsync();
        Assert.Equal(0, room.Result.Points);
        Assert.NotEqual("restored", await room.GradeProblemAsync());
    }

    [Fact]
    public async Task A_restored_site_goes_on_by_itself_with_an_LMS_that_it_can_read()
    {
        await using var room = await Room.OpenAsync(people, LmsMode.Moodle);
        await room.MarkRestoredAsync(canRead: true);
        await room.GradeAsync("70");

        await room.Linked.SendAsync();

        Assert.Equal(70, room.Result.Points);
        Assert.Null(await room.GradeProblemAsync());
    }

    [Fact]
    public async Task A_withheld_result_is_in_neither_its_column_nor_the_total_until_its_time_has_come()
    {
        await using var room = await Room.OpenAsync(people, LmsMode.Moodle);
        var releaseAt = people.Site.Time.GetUtcNow().AddHours(1);
        var created = await room.Class.CallAsync(HttpMethod.Post, "/assignments", new { what = "quiz:5", release = "at-time", releaseAt });
        var exam = created.GetProperty("id").GetGuid();
        var (column, total) = (await room.Linked.AddColumnAsync(exam), await room.Linked.AddColumnAsync(null));
        await room.GradeAsync("100");
        await room.Class.GradeAsync(exam, Who.Learner, "50");

        await room.Linked.SendAsync();
        Assert.Empty(column.Results);
        Assert.Equal(100, total.Results[room.Learner.Subject].Points);

        await room.Linked.SendAsync(TimeSpan.FromHours(1));
        Assert.Equal(50, column.Results[room.Learner.Subject].Points);
        Assert.Equal(75, total.Results[room.Learner.Subject].Points);
    }

    [Fact]
    public async Task Canvas_is_told_when_work_was_handed_in_and_only_new_work_uses_an_attempt()
    {
        await using var room = await Room.OpenAsync(people, LmsMode.Canvas);
        room.Column.AllowedAttempts = 1;
        var handedInAt = DateTimeOffset.FromUnixTimeSeconds(people.Site.Time.GetUtcNow().ToUnixTimeSeconds() - 7200);
        await room.GradeAsync("60");
        await room.EditStandingAsync(standing => standing.HandedInAt = handedInAt);
        await room.Linked.SendAsync();
        await room.EditStandingAsync(standing => standing.Given = 700_000);
        await room.Linked.SendAsync();

        Assert.Equal((70m, handedInAt, 1), (room.Result.Points, room.Result.SubmittedAt, room.Result.Attempts));
        Assert.Empty(room.Linked.Lms.Refusals);

        // The class allows a second attempt although Canvas does not.
        await room.EditStandingAsync(standing => (standing.Given, standing.HandedInAt) = (800_000, handedInAt.AddHours(1)));
        await room.Linked.SendAsync();
        Assert.Equal((80m, 1), (room.Result.Points, room.Result.Attempts));
    }

    [Fact]
    public async Task Work_that_waits_for_a_marker_sends_nothing_and_leaves_the_earlier_score()
    {
        await using var room = await Room.OpenAsync(people, LmsMode.Canvas);
        await room.GradeAsync("60");
        await room.Linked.SendAsync();

        var now = people.Site.Time.GetUtcNow();
        await room.EditStandingAsync(standing => (standing.Given, standing.AwaitsMarking, standing.HandedInAt) = (null, true, now));
        await room.Linked.SendAsync();

        Assert.Equal((60m, 1), (room.Result.Points, room.Linked.ScoreRequests));
    }

    [Theory]
    [InlineData(LmsMode.Canvas)]
    [InlineData(LmsMode.Moodle)]
    public async Task A_refusal_is_shown_by_person_holds_up_nobody_else_and_can_be_sent_again(LmsMode mode)
    {
        await using var room = await Room.OpenAsync(people, mode);
        var classmate = await room.Linked.EnrolAsync(room.Class.Member(Who.Classmate));
        room.Linked.Course.Drop(room.Learner);
        await room.GradeAsync("70");
        await room.Class.GradeAsync(room.Assignment, Who.Classmate, "80");
        await room.Linked.SendAsync();

        Assert.Equal(classmate.Subject, Assert.Single(room.Column.Results).Key);
        Assert.Equal("not-a-learner", Assert.Single(await room.Linked.DiagnosesAsync()));
        var assistant = people[Who.Assistant];
        await assistant.OpenAsync(room.Class.Address + "/grades");
        Assert.Contains("확인 필요", assistant.Page.QuerySelector("nav.tabs a[href$='/lms']")!.TextContent, StringComparison.Ordinal);
        var overview = await assistant.OpenAsync(room.Class.Address);
        await assistant.OpenAsync(overview.QuerySelector("#needs-attention [data-kind=lms-grades] a")!.GetAttribute("href")!);
        var row = assistant.Page.QuerySelector($"tr:has(a[href$='/members/{room.Class.Member(Who.Learner)}'])")!;
        Assert.Contains("LMS에서 이 강좌의 학습자가 아닙니다", row.TextContent, StringComparison.Ordinal);

        room.Linked.Course.Enrol(room.Learner);
        await assistant.SubmitAsync(room.Class.Address + "/lms/resend", ("member", $"{room.Class.Member(Who.Learner)}"));
        await room.Linked.SendAsync(TimeSpan.Zero);

        Assert.Equal(70, room.Result.Points);
        await assistant.OpenAsync(room.Class.Address + "/lms");
        Assert.Contains("모두 LMS에 보냈습니다", assistant.Text, StringComparison.Ordinal);
        Assert.DoesNotContain("확인 필요", assistant.Page.Body!.TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_unpublished_course_is_asked_once_for_a_column_and_gets_its_grades_when_it_is_published()
    {
        await using var room = await Room.OpenAsync(people, LmsMode.Canvas);
        await room.Linked.EnrolAsync(room.Class.Member(Who.Classmate));
        room.Linked.Course.IsPublished = false;
        await room.GradeAsync("70");
        await room.Class.GradeAsync(room.Assignment, Who.Classmate, "80");
        await room.Linked.SendAsync();

        Assert.Equal(1, room.Linked.ScoreRequests);
        Assert.Equal("unpublished unpublished", string.Join(' ', await room.UnsentAsync()));

        room.Linked.Course.IsPublished = true;
        await room.Linked.SendAsync(TimeSpan.FromMinutes(1));
        Assert.Equal(2, room.Column.Results.Count);
    }

    [Fact]
    public async Task An_outage_is_logged_once_and_its_grades_wait_and_arrive_afterwards()
    {
        await using var room = await Room.OpenAsync(people, LmsMode.Moodle);
        await room.Linked.SendAsync();
        room.Linked.Lms.IsDown = true;
        await room.GradeAsync("70");
        for (int turn = 0; turn < 3; turn++) await room.Linked.SendAsync();

        int requests = room.Linked.Lms.Requests.Count;
        await room.Linked.SendAsync(TimeSpan.FromSeconds(30));
        Assert.Equal(requests, room.Linked.Lms.Requests.Count);
        Assert.Equal("waiting", Assert.Single(await room.UnsentAsync()));
        Assert.Equal("unavailable", await room.GradeProblemAsync());
        Assert.Equal("unavailable", Assert.Single(await room.Linked.DiagnosesAsync()));

        room.Linked.Lms.IsDown = false;
        await room.Linked.SendAsync(TimeSpan.FromSeconds(30));
        Assert.Equal(70, room.Result.Points);
        Assert.Null(await room.GradeProblemAsync());
    }

    [Fact]
    public async Task A_token_that_was_revoked_early_is_replaced_within_the_same_round()
    {
        await using var room = await Room.OpenAsync(people, LmsMode.Canvas);
        await room.GradeAsync("70");
        await room.Linked.SendAsync();
        room.Linked.Lms.RotateKeys();
        await room.GradeAsync("80");
        await room.Linked.SendAsync();

        var rejected = room.Linked.Lms.Requests.Where(request => request.Status == 401);
        Assert.Equal(["results", "scores"], rejected.Select(request => request.Path.Split('/')[^1]));
        Assert.Equal(80, room.Result.Points);
        Assert.Empty(await room.Linked.DiagnosesAsync());
    }

    [Fact]
    public async Task Nothing_is_sent_before_the_time_that_Retry_After_names()
    {
        await using var room = await Room.OpenAsync(people, LmsMode.Moodle);
        await room.GradeAsync("70");
        room.Linked.Lms.ServiceCallsPerMinute = 0;
        await room.Linked.SendAsync();
        Assert.Equal("rate-limited", await room.GradeProblemAsync());

        room.Linked.Lms.ServiceCallsPerMinute = 100;
        await room.Linked.SendAsync(TimeSpan.FromSeconds(59));
        Assert.Empty(room.Column.Results);
        await room.Linked.SendAsync(TimeSpan.FromSeconds(2));
        Assert.Equal(70, room.Result.Points);
    }

    [Fact]
    public async Task A_score_whose_answer_was_lost_is_overwritten_when_the_grade_returns_to_the_one_sent_before()
    {
        await using var room = await Room.OpenAsync(people, LmsMode.Moodle);
        await room.GradeAsync("70");
        await room.Linked.SendAsync();
        room.Linked.Lms.AfterScore = _ => throw new LmsRefusalException(504, "Gateway timeout");
        await room.GradeAsync("7");
        await room.Linked.SendAsync();
        Assert.Equal(7, room.Result.Points);

        room.Linked.Lms.AfterScore = null;
        await room.GradeAsync("70");
        await room.Linked.SendAsync();
        Assert.Equal(70, room.Result.Points);
    }

    [Fact]
    public async Task A_score_on_which_the_platform_always_fails_does_not_block_the_others()
    {
        await using var room = await Room.OpenAsync(people, LmsMode.Canvas);
        var other = await room.Class.AddOfflineAsync("발표");
        var otherColumn = await room.Linked.AddColumnAsync(other);
        await room.GradeAsync("70");
        await room.Class.GradeAsync(other, Who.Learner, "80");
        string? broken = null;
        room.Linked.Lms.Intercept = http =>
        {
            string path = http.Request.Path.Value!;
            if (path.EndsWith("/scores", StringComparison.Ordinal)) broken ??= path;
            return path == broken ? throw new LmsRefusalException(500, "Internal error") : Task.FromResult(false);
        };

        await room.Linked.SendAsync();
        await room.Linked.SendAsync();

        Assert.Equal(1, room.Column.Results.Count + otherColumn.Results.Count);
    }

    [Theory]
    [InlineData(LmsMode.Canvas)]
    [InlineData(LmsMode.Moodle)]
    public async Task A_deleted_column_is_created_again_only_on_request_and_no_column_is_duplicated(LmsMode mode)
    {
        await using var room = await Room.OpenAsync(people, mode);
        var course = room.Linked.Course;
        await room.Linked.EnrolAsync(room.Class.Member(Who.Classmate));
        await room.Class.GradeAsync(room.Assignment, Who.Classmate, "80");
        await room.Linked.SendAsync();
        course.LineItems.TryRemove(room.Column.Id, out _);
        await room.GradeAsync("70");
        await room.Linked.SendAsync();
        Assert.Equal("not-found", Assert.Single(await room.UnsentAsync()));
        await room.Linked.SendAsync();
        Assert.Empty(course.LineItems);

        // The quiz's column is on a later page of the list.
        for (int number = 0; number < 105; number++) course.AddLineItem($"다른 도구 {number}", 10);
        var quizColumn = course.AddLineItem("퀴즈", 10, room.Class.Made.Quiz.Id.ToString());
        var instructor = room.Class.Instructor;
        await instructor.OpenAsync(room.Class.Address + "/lms");
        await instructor.DoubleClickAsync(room.Class.Address + "/lms/columns");
        await room.Linked.SendAsync(TimeSpan.Zero);

        Assert.Equal(105 + 3, course.LineItems.Count);
        Assert.Same(quizColumn, course.Column(room.Class.Made.Quiz.Id.ToString()));
        var created = course.Column(room.Assignment.ToString())!;
        Assert.Equal(("보고서", 100m), (created.Label, created.Maximum));
        Assert.Equal(150, created.Results.Values.Sum(result => result.Points));
    }

    [Fact]
    public async Task Sending_everything_again_overwrites_what_was_edited_in_the_platform()
    {
        await using var room = await Room.OpenAsync(people, LmsMode.Canvas);
        await room.GradeAsync("70");
        await room.Linked.SendAsync();
        var editedAt = people.Site.Time.GetUtcNow().AddSeconds(30);
        room.Column.Results[room.Learner.Subject] = room.Result with { Points = 5, Timestamp = editedAt };

        await room.Class.CallAsync(HttpMethod.Post, "/lms/resend?all=true");
        await room.Linked.SendAsync(TimeSpan.Zero);
        Assert.Equal("newer-in-lms", Assert.Single(await room.UnsentAsync()));
        await room.Linked.SendAsync(TimeSpan.FromMinutes(1));

        Assert.Equal(70, room.Result.Points);
    }

    [Fact]
    public async Task A_platform_that_withholds_a_permission_or_is_disabled_gets_no_score_and_the_page_says_why()
    {
        await using var room = await Room.OpenAsync(people, LmsMode.Canvas);
        room.Linked.Lms.AllowedScopes = [TestLms.LineItemScope];
        await room.GradeAsync("70");
        await room.Linked.SendAsync();
        Assert.Equal("not-authorised", await room.GradeProblemAsync());

        var now = people.Site.Time.GetUtcNow();
        await people.Site.DatabaseAsync(database => database.Set<LtiRegistration>()
            .Where(row => row.Id == room.Linked.Link.RegistrationId)
            .ExecuteUpdateAsync(set => set.SetProperty(row => row.DisabledAt, now), Token));
        int requests = room.Linked.Lms.Requests.Count;
        await room.Linked.SendAsync();

        Assert.Equal(requests, room.Linked.Lms.Requests.Count);
        Assert.Equal("disabled", await room.GradeProblemAsync());
    }

    [Fact]
    public async Task A_column_on_an_unregistered_server_gets_neither_the_score_nor_the_token()
    {
        await using var room = await Room.OpenAsync(people, LmsMode.Canvas);
        await using var other = await TestLms.StartAsync(LmsMode.Canvas);
        room.Linked.Lms.Intercept = async http =>
        {
            if (!http.Request.Path.Value!.EndsWith("/line_items", StringComparison.Ordinal)) return false;
            await http.Response.WriteAsync($$"""[{"id":"{{other.Address}}/line_items/1","resourceId":"{{room.Assignment}}"}]""", Token);
            return true;
        };
        await room.GradeAsync("70");
        await room.Linked.SendAsync();

        Assert.Empty(other.Requests);
        Assert.Equal("misconfigured", await room.GradeProblemAsync());
        Assert.Equal("unregistered-address", Assert.Single(await room.Linked.DiagnosesAsync()));
    }

    [Fact]
    public async Task Only_a_linked_class_writes_outbox_events_and_their_reader_makes_the_course_due_at_once()
    {
        Task<List<OutboxEvent>> TakeEventsAsync() => people.Site.DatabaseAsync(async database =>
        {
            var events = await database.Set<OutboxEvent>().AsNoTracking().ToListAsync(Token);
            await database.Set<OutboxEvent>().ExecuteDeleteAsync(Token);
            return events;
        });

        await using var room = await Room.OpenAsync(people, LmsMode.Canvas);
        await room.Linked.SendAsync();
        await TakeEventsAsync();
        var unlinked = await GradedClass.CreateAsync(people);
        await unlinked.GradeAsync(await unlinked.AddOfflineAsync("보고서"), Who.Learner, "10");
        Assert.Empty(await TakeEventsAsync());

        await room.GradeAsync("70");
        await room.Linked.SendAsync(TimeSpan.Zero);
        Assert.Empty(room.Column.Results);
        var reader = ActivatorUtilities.CreateInstance<GradeEventReader>(people.Site.Services);
        int acknowledged = 0;
        await reader.DeliverAsync(await TakeEventsAsync(), _ => acknowledged++, Token);
        await room.Linked.SendAsync(TimeSpan.Zero);

        Assert.Equal((1, 70m), (acknowledged, room.Result.Points));
    }

    [Theory]
    [InlineData("roster")]
    [InlineData("day")]
    public async Task Grades_that_Moodle_deleted_with_an_enrolment_are_sent_again(string after)
    {
        await using var room = await Room.OpenAsync(people, LmsMode.Moodle);
        await room.GradeAsync("70");
        await room.Linked.SendAsync();
        room.Linked.Course.Unenrol(room.Learner);
        room.Linked.Course.Enrol(room.Learner);

        if (after == "roster") await room.ReconcileAsync();
        else await room.Linked.SendAsync(TimeSpan.FromHours(25));

        Assert.Equal((70m, 2), (room.Result.Points, room.Linked.ScoreRequests));
    }

    [Theory]
    [InlineData(LmsMode.Canvas)]
    [InlineData(LmsMode.Moodle)]
    public async Task A_grade_changed_in_the_LMS_is_reported_and_overwritten_only_on_request(LmsMode mode)
    {
        await using var room = await Room.OpenAsync(people, mode, columnMaximum: 20);
        var (staff, page) = (people[Who.Assistant], room.Class.Address + "/lms");
        await room.GradeAsync("70");
        await room.Linked.SendAsync();
        room.Column.Results[room.Learner.Subject] = room.Result with { Points = 19 };

        await room.GradeAsync("80");
        await room.Linked.SendAsync();
        Assert.Equal((80m, 95m, false), Assert.Single(await room.ChangedAsync()));
        var overview = await staff.OpenAsync(room.Class.Address);
        Assert.Equal(page, overview.QuerySelector("#needs-attention [data-kind=lms-changed] a")?.GetAttribute("href"));
        await staff.OpenAsync(page);
        Assert.Contains("확인 필요", staff.Page.QuerySelector(".lms-tab")!.TextContent, StringComparison.Ordinal);

        await staff.SubmitAsync(page + "/changed");
        Assert.DoesNotContain("확인 필요", staff.Page.QuerySelector(".lms-tab")!.TextContent, StringComparison.Ordinal);
        await room.ReconcileAsync();
        Assert.Equal((80m, 95m, true), Assert.Single(await room.ChangedAsync()));

        await room.GradeAsync("85");
        await room.Linked.SendAsync();
        Assert.Equal((85m, 95m, false), Assert.Single(await room.ChangedAsync()));
        Assert.Equal(19, room.Result.Points);

        await staff.SubmitAsync(page + "/changed", ("overwrite", "1"));
        await room.Linked.SendAsync(TimeSpan.Zero);
        Assert.Equal(17, room.Result.Points);
        Assert.Empty(await room.ChangedAsync());
    }

    [Fact]
    public async Task Rounding_is_no_change_and_a_change_that_is_undone_in_the_LMS_is_no_longer_reported()
    {
        await using var room = await Room.OpenAsync(people, LmsMode.Canvas, columnMaximum: 7);
        await room.GradeAsync("33.33");
        await room.Linked.SendAsync();
        var sent = room.Result;

        room.Column.Results[room.Learner.Subject] = sent with { Points = 7 };
        await room.ReconcileAsync();
        Assert.Equal((33.33m, 100m, false), Assert.Single(await room.ChangedAsync()));
        room.Column.Results[room.Learner.Subject] = sent;
        await room.ReconcileAsync();

        Assert.Empty(await room.ChangedAsync());
        Assert.Equal(1, room.Linked.ScoreRequests);
    }

    [Fact]
    public async Task An_excuse_in_Canvas_is_held_for_the_staff_and_replaced_only_on_request()
    {
        await using var room = await Room.OpenAsync(people, LmsMode.Canvas);
        var (staff, page) = (people[Who.Assistant], room.Class.Address + "/lms");
        await room.GradeAsync("0");
        await room.Linked.SendAsync();
        room.Column.Excuse(room.Learner);

        await room.ReconcileAsync();
        Assert.Equal((0m, null, false), Assert.Single(await room.ChangedAsync()));
        await staff.OpenAsync(page);
        Assert.Contains("면제 또는 삭제됨", staff.Text, StringComparison.Ordinal);

        await staff.SubmitAsync(page + "/changed");
        await room.ReconcileAsync();
        Assert.Equal((0m, null, true), Assert.Single(await room.ChangedAsync()));

        await room.GradeAsync("40");
        await room.Linked.SendAsync();
        Assert.Equal((40m, null, false), Assert.Single(await room.ChangedAsync()));
        Assert.True(room.Result.IsExcused);

        await staff.SubmitAsync(page + "/changed", ("overwrite", "1"));
        await room.Linked.SendAsync(TimeSpan.Zero);
        Assert.Equal((40m, false), (room.Result.Points, room.Result.IsExcused));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Excusing_a_learner_whom_Canvas_has_excused_sends_nothing(bool wasReported)
    {
        await using var room = await Room.OpenAsync(people, LmsMode.Canvas);
        await room.GradeAsync("0");
        await room.Linked.SendAsync();
        room.Column.Excuse(room.Learner);
        if (wasReported) await room.ReconcileAsync();

        await room.EditStandingAsync(standing => standing.Excused = true);
        await room.Linked.SendAsync();

        Assert.Empty(await room.ChangedAsync());
        Assert.Empty(await room.UnsentAsync());
        Assert.Equal((true, 1), (room.Result.IsExcused, room.Linked.ScoreRequests));
    }

    [Theory]
    [InlineData(LmsMode.Moodle, 10)]
    [InlineData(LmsMode.Moodle, 250)]
    [InlineData(LmsMode.Canvas, 10)]
    public async Task A_new_maximum_in_the_LMS_is_no_edit_and_a_later_edit_is_read_by_it(LmsMode mode, int maximum)
    {
        await using var room = await Room.OpenAsync(people, mode);
        await room.GradeAsync("70");
        await room.Linked.SendAsync();
        room.Column.Rescale(maximum);

        await room.ReconcileAsync();
        Assert.Empty(await room.ChangedAsync());

        var rescaled = room.Result;
        room.Column.Results[room.Learner.Subject] = rescaled with { Points = maximum * 0.9m };
        await room.ReconcileAsync();
        Assert.Equal((70m, 90m, false), Assert.Single(await room.ChangedAsync()));

        room.Column.Results[room.Learner.Subject] = rescaled;
        await room.GradeAsync("80");
        await room.Linked.SendAsync();
        Assert.Equal(maximum * 0.8m, room.Result.Points);
    }

    [Fact]
    public async Task Results_that_unordered_pages_skip_are_read_again_instead_of_being_taken_for_lost()
    {
        await using var room = await Room.OpenAsync(people, LmsMode.Canvas);
        var learners = await room.AddGradedLearnersAsync(60);
        await room.Linked.SendAsync();

        // The two pages skip the ten learners at one end of the list.
        LmsMember[] edited = [learners[0], learners[^1]];
        LmsMember[] lost = [learners[1], learners[^2]];
        foreach (var learner in edited) room.Column.Results[learner.Subject] = room.Column.Results[learner.Subject] with { Points = 95 };
        foreach (var learner in lost) room.Column.Results.TryRemove(learner.Subject, out _);
        int before = room.Linked.Lms.Requests.Count;
        await room.Linked.SendAsync(TimeSpan.FromHours(25));

        Assert.Equal(60 + lost.Length, room.Linked.ScoreRequests);
        Assert.Equal([(70m, 95m, false), (70m, 95m, false)], await room.ChangedAsync());
        Assert.All(lost, learner => Assert.Equal(70, room.Column.Results[learner.Subject].Points));

        // Two pages, eight skipped rows and the two lost ones.
        var reads = room.Linked.Lms.Requests.Skip(before).Where(request => request.Path.EndsWith("/results", StringComparison.Ordinal));
        Assert.Equal(12, reads.Count());
    }

    [Fact]
    public async Task An_LMS_that_refuses_to_show_results_still_gets_grades()
    {
        await using var room = await Room.OpenAsync(people, LmsMode.Canvas);
        room.Linked.Lms.AllowedScopes = [TestLms.LineItemScope, TestLms.ScoreScope];
        await room.GradeAsync("70");

        await room.Linked.SendAsync();

        Assert.Equal((70m, "not-authorised"), (room.Result.Points, await room.GradeProblemAsync()));
    }

    /// <summary>A linked class with one offline assignment, its column, and one learner whom both sides know.</summary>
    private sealed record Room(
        LmsPeople People, GradedClass Class, LinkedCourse Linked, Guid Assignment, LmsLineItem Column, LmsMember Learner)
        : IAsyncDisposable
    {
        public LmsResult Result => Column.Results[Learner.Subject];

        public static async Task<Room> OpenAsync(LmsPeople people, LmsMode mode, decimal columnMaximum = 100)
        {
            var graded = await GradedClass.CreateAsync(people);
            var linked = await LinkedCourse.StartAsync(people.Site, graded.Made.Class.Id, mode);
            var assignment = await graded.AddOfflineAsync("보고서");
            var column = await linked.AddColumnAsync(assignment, columnMaximum);
            return new Room(people, graded, linked, assignment, column, await linked.EnrolAsync(graded.Member(Who.Learner)));
        }

        public Task GradeAsync(string grade) => Class.GradeAsync(Assignment, Who.Learner, grade);

        /// <summary>Adds learners on both sides, each with a result of 70.</summary>
        public async Task<List<LmsMember>> AddGradedLearnersAsync(int count)
        {
            var members = Enumerable.Range(1, count)
                .Select(number => new ClassMember { Id = Guid.NewGuid(), ClassId = Class.Made.Class.Id, Name = $"학습자 {number}" })
                .ToList();
            await People.Site.DatabaseAsync(database =>
            {
                database.AddRange(members);
                database.AddRange(
                    members.Select(member => new AssignmentStanding { AssignmentId = Assignment, MemberId = member.Id, Given = 700_000 }));
                return database.SaveChangesAsync(Token);
            });
            var learners = new List<LmsMember>();
            foreach (var member in members) learners.Add(await Linked.EnrolAsync(member.Id, member.Name));
            return learners;
        }

        public Task<int> MarkRestoredAsync(bool canRead)
        {
            string scopes = canRead ? Linked.Link.GradeScopes : $"{TestLms.LineItemScope} {TestLms.ScoreScope}";
            return People.Site.DatabaseAsync(database => database.Set<LtiCourse>().Where(row => row.Id == Linked.Link.Id)
                .ExecuteUpdateAsync(
                    set => set.SetProperty(row => row.GradeProblem, LtiCourse.Restored).SetProperty(row => row.GradeScopes, scopes),
                    Token));
        }

        public async Task ReconcileAsync()
        {
            await Class.CallAsync(HttpMethod.Post, "/lms/roster");
            await Linked.SendAsync(TimeSpan.Zero);
        }

        public async Task<List<(decimal Ours, decimal? InLms, bool IsKept)>> ChangedAsync()
        {
            var changed = (await Linked.StatusAsync(Class.Instructor)).GetProperty("changed").EnumerateArray();
            return [.. changed.Select(cell => (
                cell.GetProperty("result").GetDecimal(),
                cell.GetProperty("lmsResult").Deserialize<decimal?>(),
                cell.GetProperty("kept").GetBoolean()))];
        }

        public Task<int> EditStandingAsync(Action<AssignmentStanding> edit) => People.Site.DatabaseAsync(async database =>
        {
            edit(await database.Set<AssignmentStanding>().SingleAsync(standing => standing.AssignmentId == Assignment, Token));
            return await database.SaveChangesAsync(Token);
        });

        /// <summary>For each unsent grade, the code of its refusal or "waiting".</summary>
        public async Task<List<string>> UnsentAsync()
        {
            var unsent = (await Linked.StatusAsync(Class.Instructor)).GetProperty("unsent").EnumerateArray();
            return [.. unsent.Select(grade => CodeOf(grade, "refusal") ?? "waiting")];
        }

        public async Task<string?> GradeProblemAsync() => CodeOf(await Linked.StatusAsync(Class.Instructor), "gradeProblem");

        public ValueTask DisposeAsync() => Linked.DisposeAsync();

        private static string? CodeOf(JsonElement json, string name) =>
            json.TryGetProperty(name, out var notice) && notice.ValueKind == JsonValueKind.Object
                ? notice.GetProperty("code").GetString()
                : null;
    }
}
