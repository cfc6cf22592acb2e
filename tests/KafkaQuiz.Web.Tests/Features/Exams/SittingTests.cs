using System.Net;
using System.Text.Json;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Web.Tests.Features.Classes;
using KafkaQuiz.Web.Tests.Features.Labs;
using Microsoft.EntityFrameworkCore;
using static KafkaQuiz.Web.Tests.Features.Exams.ExamRoom;

namespace KafkaQuiz.Web.Tests.Features.Exams;

[Trait("Category", "Slow")]
[Trait("Category", "BothDatabases")]
public sealed class SittingTests(ClassPeople people) : IClassFixture<ClassPeople>
{
    private static readonly string[] SectionB = ["B"];
    private static readonly object Morning = new { accessCode = "morning" };
    private static readonly object Afternoon = new { accessCode = "afternoon" };

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(ExamKind.Quiz)]
    [InlineData(ExamKind.Practical)]
    public async Task Each_section_has_its_times_and_code_and_a_learner_who_changes_section_sits_once(ExamKind kind)
    {
        await using var room = await OpenAsync();
        var early = await room.EnrolAsync(group: "A");
        var absent = await room.EnrolAsync(group: "A");
        var late = await room.EnrolAsync(group: "B");
        var exam = await AssignWithSittingAsync(room, kind);

        Assert.False(await exam.TryStartAsync(late, Afternoon));
        await exam.SitAsync(early, Morning);
        await MoveAsync(room, early, "B");
        await MoveAsync(room, absent, "B");
        room.Site.Time.Advance(TimeSpan.FromHours(3.5));
        await CallAsync(late.Browser, HttpMethod.Post, exam.Address + "/waiting-room", Afternoon);
        Assert.Null(await ResultAsync(early, exam.Address));

        room.Site.Time.Advance(TimeSpan.FromHours(0.5));
        Assert.False(await exam.TryStartAsync(early, Afternoon));
        Assert.False(await exam.TryStartAsync(late, Morning));
        await exam.SitAsync(absent, Afternoon);
        await exam.StartAsync(late, Afternoon);
        await MoveAsync(room, late, "A");
        await exam.SitAsync(late);

        room.Site.Time.Advance(TimeSpan.FromHours(1));
        foreach (var learner in new[] { early, absent, late })
        {
            var own = await ReadOwnAsync(room, learner);
            Assert.Equal((100, false), (own.GetProperty("result").GetDecimal(), own.GetProperty("late").GetBoolean()));
        }
    }

    [Theory]
    [InlineData(ExamKind.Quiz)]
    [InlineData(ExamKind.Practical)]
    public async Task Minutes_messages_and_closing_for_everybody_concern_only_the_sitting_in_progress(ExamKind kind)
    {
        await using var room = await OpenAsync();
        await room.EnrolAsync(group: "A");
        var late = await room.EnrolAsync(group: "B");
        var exam = await AssignWithSittingAsync(room, kind);

        await CallAsync(room.Instructor, HttpMethod.Post, exam.Address + "/time", new { minutes = 10 });
        await CallAsync(room.Instructor, HttpMethod.Post, exam.Address + "/messages", new { text = "10분 남았습니다" });
        await CallAsync(room.Instructor, HttpMethod.Post, exam.Address + "/close");
        room.Site.Time.Advance(TimeSpan.FromHours(4));
        await exam.StartAsync(late, Afternoon);

        await late.Browser.OpenAsync(exam.GetWorkPage(late));
        var clock = await exam.ReadClockAsync(late);
        Assert.Empty(clock.GetProperty("messages").EnumerateArray());
        Assert.Equal(30, (await ReadOwnAsync(room, late)).GetProperty("assignment").GetProperty("minutes").GetInt32());

        room.Site.Time.Advance(TimeSpan.FromMinutes(5));
        await room.Instructor.OpenAsync(exam.Page + "/live");
        await room.Instructor.SubmitAsync(exam.Page + "/close");
        Assert.Equal(0, await ResultAsync(late, exam.Address));
        Assert.False((await ReadOwnAsync(room, late)).GetProperty("late").GetBoolean());
    }

    [Theory]
    [InlineData(ExamKind.Quiz)]
    [InlineData(ExamKind.Practical)]
    public async Task A_sitting_outlasts_a_withdrawn_extension_and_follows_an_import_a_shift_and_a_copy(ExamKind kind)
    {
        await using var room = await OpenAsync();
        var late = await room.EnrolAsync(group: "B");
        var exam = await AssignWithSittingAsync(room, kind);
        var end = room.Minute.AddHours(5);
        Guid[] members = [late.Member];

        await CallAsync(room.Instructor, HttpMethod.Post, exam.Address + "/time", new { members, dueAt = end.AddHours(1) });
        await CallAsync(room.Instructor, HttpMethod.Post, exam.Address + "/time", new { members, dueAt = "" });
        var roster = new[] { new { name = "홍길동", studentNumber = "20271001", group = "B" } };
        await CallAsync(room.Instructor, HttpMethod.Post, room.Address + "/members", new { people = roster });
        Assert.Equal([end, end], await ReadClosingTimesAsync());

        await CallAsync(room.Instructor, HttpMethod.Post, room.Address + "/schedule/shift", new { from = "2020-01-01", days = 7 });
        Assert.Equal([end.AddDays(7), end.AddDays(7)], await ReadClosingTimesAsync());

        await CallAsync(
            room.Instructor, HttpMethod.Post, room.Address + "/copy", new { firstDay = "2030-01-01", newFirstDay = "2030-01-11" });
        var copy = await room.Site.DatabaseAsync(
            database => database.Set<Assignment>().SingleAsync(row => row.ClassId != room.ClassId, Token));
        Assert.Equal(end.AddDays(17), Assert.Single(copy.GetSittings()).ClosesAt);

        await CallAsync(room.Instructor, HttpMethod.Put, exam.Address, new { dueAt = end.AddDays(30) });
        Assert.Contains("early-sitting", await ReadOverviewAsync(room), StringComparison.Ordinal);

        Task<List<DateTimeOffset?>> ReadClosingTimesAsync() =>
            room.Site.DatabaseAsync(database => database.Set<AssignmentStanding>().Select(row => row.ClosesAt).ToListAsync(Token));
    }

    [Theory]
    [InlineData(ExamKind.Quiz)]
    [InlineData(ExamKind.Practical)]
    public async Task The_page_adds_and_deletes_a_sitting_and_says_what_is_wrong(ExamKind kind)
    {
        await using var room = await OpenAsync();
        var learner = await room.EnrolAsync(group: "B");
        var exam = await TestExam.AssignAsync(room, kind, new { dueAt = "2099-03-02T11:00" });
        string page = exam.Page + "/sittings";
        var instructor = room.Instructor;

        await instructor.OpenAsync(page);
        await instructor.SubmitAsync(page, ("opensAt", "2099-03-01T14:00"), ("closesAt", "2099-03-01T15:00"), ("group", "B"));
        Assert.Contains("1회차보다 먼저", instructor.Text, StringComparison.Ordinal);
        await instructor.SubmitAsync(page, ("opensAt", "2099-03-02T14:00"), ("closesAt", "2099-03-02T15:00"));
        Assert.False(await exam.TryStartAsync(learner, Morning));
        await instructor.SubmitAsync(page, ("opensAt", "2099-03-03T14:00"), ("closesAt", "2099-03-03T15:00"), ("group", "B"));
        Assert.Contains("이미 다른 회차에", instructor.Text, StringComparison.Ordinal);

        await instructor.OpenAsync(instructor.Page.QuerySelector("#sittings a[href*='?sitting=']")!.GetAttribute("href")!.Split('#')[0]);
        await instructor.SubmitAsync(page, ("delete", "1"));
        Assert.True(await exam.TryStartAsync(learner, Morning));
    }

    [Fact]
    public async Task A_make_up_of_a_practical_exam_admits_the_absent_and_gives_a_retake_a_fresh_cluster()
    {
        await using var room = await OpenAsync();
        var absent = await room.EnrolAsync();
        var unlucky = await room.EnrolAsync();
        var settings = new { what = "lab:first-event", minutes = 30, release = "at-once", dueAt = room.Minute.AddHours(1) };
        string exam = await room.AssignAsync(settings);
        await CallAsync(unlucky.Browser, HttpMethod.Post, exam + "/start");
        string session = $"/api/v1/lab-sessions/{PracticalExams.SessionId(Guid.Parse(exam.Split('/')[^1]), unlucky.Member)}";
        await CallAsync(unlucky.Browser, HttpMethod.Post, session + "/practice/terminal", new { line = "echo first-try" });
        await CallAsync(unlucky.Browser, HttpMethod.Post, session + "/exam/hand-in");
        Guid[] members = [absent.Member, unlucky.Member];
        var makeUp = new { opensAt = room.Minute.AddMinutes(1), closesAt = room.Minute.AddHours(3), members, retake = false };

        Assert.Equal(HttpStatusCode.BadRequest, await StatusAsync(room.Instructor, HttpMethod.Post, exam + "/sittings", makeUp));
        Assert.Equal(0, await ResultAsync(unlucky, exam));
        var sitting = await CallAsync(room.Instructor, HttpMethod.Post, exam + "/sittings", makeUp with { retake = true });
        Assert.Equal(0, await ResultAsync(unlucky, exam));
        Assert.False(await MayStartAsync(unlucky, exam, Morning));

        room.Site.Time.Advance(TimeSpan.FromMinutes(1));
        Assert.True(await MayStartAsync(unlucky, exam, Morning));
        var terminal = await CallAsync(unlucky.Browser, HttpMethod.Get, session + "/practice/terminal");
        Assert.DoesNotContain("first-try", terminal.GetRawText(), StringComparison.Ordinal);
        await CallAsync(unlucky.Browser, HttpMethod.Post, session + "/exam/hand-in");
        Assert.Equal(0, await ResultAsync(unlucky, exam));

        room.Site.Time.Advance(TimeSpan.FromHours(1));
        Assert.True(await MayStartAsync(absent, exam, Morning));
        var deleted = await StatusAsync(room.Instructor, HttpMethod.Delete, $"{exam}/sittings/{sitting.GetProperty("id")}");
        Assert.Equal(HttpStatusCode.BadRequest, deleted);
    }

    [Fact]
    public async Task A_retake_does_not_open_the_review_of_the_earlier_attempt()
    {
        const string Incident = IncidentPageTests.Lab;
        await using var room = await OpenAsync();
        var learner = await room.EnrolAsync();
        string exam = await room.AssignAsync(
            new { what = $"lab:{Incident}", practicalExam = true, minutes = 30, release = "by-hand", dueAt = room.Minute.AddHours(1) });
        await CallAsync(learner.Browser, HttpMethod.Post, exam + "/start");
        await CallAsync(room.Instructor, HttpMethod.Post, exam + "/close");
        Assert.Equal(HttpStatusCode.UnprocessableEntity, await OpenReviewAsync());

        await AddMakeUpAsync(room, exam, learner, inHours: 2);

        Assert.Equal(HttpStatusCode.NotFound, await OpenReviewAsync());

        async Task<HttpStatusCode> OpenReviewAsync()
        {
            var session = await room.Site.DatabaseAsync(database => database.Set<LabSession>().SingleAsync(Token));
            return await StatusAsync(learner.Browser, HttpMethod.Post, $"/api/v1/lab-sessions/{session.Id}/review");
        }
    }

    [Theory]
    [InlineData(ExamKind.Quiz)]
    [InlineData(ExamKind.Practical)]
    public async Task A_retake_that_is_moved_to_another_make_up_is_still_one_attempt(ExamKind kind)
    {
        await using var room = await OpenAsync();
        var learner = await room.EnrolAsync();
        var exam = await TestExam.AssignAsync(room, kind, new { dueAt = room.Minute.AddHours(1) });
        await exam.SitAsync(learner);

        await AddMakeUpAsync(room, exam.Address, learner, inHours: 2);
        await AddMakeUpAsync(room, exam.Address, learner, inHours: 4);
        room.Site.Time.Advance(TimeSpan.FromHours(4));

        await exam.SitAsync(learner);
        Assert.False(await exam.TryStartAsync(learner, Morning));
    }

    [Theory]
    [InlineData(ExamKind.Quiz, false)]
    [InlineData(ExamKind.Quiz, true)]
    [InlineData(ExamKind.Practical, false)]
    [InlineData(ExamKind.Practical, true)]
    public async Task A_make_up_follows_a_merge_and_its_undo_unless_the_person_has_taken_the_exam(ExamKind kind, bool hasTaken)
    {
        await using var room = await OpenAsync();
        var kept = await room.EnrolAsync();
        var other = await room.EnrolAsync();
        var exam = await TestExam.AssignAsync(room, kind, new { dueAt = room.Minute.AddHours(1) });
        if (hasTaken) await exam.SitAsync(kept);
        await AddMakeUpAsync(room, exam.Address, other, inHours: 2);

        var merge = await CallAsync(room.Instructor, HttpMethod.Post, $"{room.Address}/members/{kept.Member}/merge/{other.Member}");
        Assert.Equal(hasTaken ? null : kept.Member, await FindPlacedAsync());

        await CallAsync(room.Instructor, HttpMethod.Post, $"{room.Address}/roster-changes/{merge.GetProperty("id")}/undo");
        Assert.Equal(other.Member, await FindPlacedAsync());

        Task<Guid?> FindPlacedAsync() => room.Site.DatabaseAsync(database => database.Set<AssignmentStanding>()
            .Where(row => row.SittingId != null).Select(row => (Guid?)row.MemberId).SingleOrDefaultAsync(Token));
    }

    [Theory]
    [InlineData(ExamKind.Quiz, false)]
    [InlineData(ExamKind.Quiz, true)]
    [InlineData(ExamKind.Practical, false)]
    [InlineData(ExamKind.Practical, true)]
    public async Task Deleting_a_make_up_restores_the_result(ExamKind kind, bool wasMoved)
    {
        await using var room = await OpenAsync();
        var learner = await room.EnrolAsync();
        var exam = await TestExam.AssignAsync(room, kind, new { dueAt = room.Minute.AddHours(1) });
        await exam.SitBlankAsync(learner);
        var before = await ReadStandingAsync(room, learner);
        Assert.NotNull(before.Earned);

        var makeUp = await AddMakeUpAsync(room, exam.Address, learner, inHours: 2);
        if (wasMoved) makeUp = await AddMakeUpAsync(room, exam.Address, learner, inHours: 4);
        string address = $"{exam.Address}/sittings/{makeUp.GetProperty("id")}";
        await CallAsync(room.Instructor, HttpMethod.Put, address, new { closesAt = room.Minute.AddHours(6) });
        Assert.Equal(0, await exam.ReadResultAsync(learner));
        Assert.Equal(HttpStatusCode.NoContent, await StatusAsync(room.Instructor, HttpMethod.Delete, address));

        var after = await ReadStandingAsync(room, learner);
        Assert.Equal((before.Earned, before.WorkId, before.ExamHandedInAt), (after.Earned, after.WorkId, after.ExamHandedInAt));
        Assert.Equal(0, after.MoreAttempts);
    }

    [Theory]
    [InlineData(ExamKind.Quiz, "LEARNER/merge/OTHER", false, false)]
    [InlineData(ExamKind.Quiz, "OTHER/merge/LEARNER", false, true)]
    [InlineData(ExamKind.Quiz, "OTHER/merge/LEARNER", true, false)]
    [InlineData(ExamKind.Quiz, "LEARNER/swap/OTHER", false, false)]
    [InlineData(ExamKind.Quiz, "LEARNER/split", false, false)]
    [InlineData(ExamKind.Quiz, "LEARNER/split", true, false)]
    [InlineData(ExamKind.Practical, "LEARNER/merge/OTHER", false, false)]
    [InlineData(ExamKind.Practical, "OTHER/merge/LEARNER", false, true)]
    [InlineData(ExamKind.Practical, "OTHER/merge/LEARNER", true, false)]
    [InlineData(ExamKind.Practical, "LEARNER/swap/OTHER", false, false)]
    [InlineData(ExamKind.Practical, "LEARNER/split", false, false)]
    [InlineData(ExamKind.Practical, "LEARNER/split", true, false)]
    public async Task A_retake_that_is_withdrawn_after_a_roster_change_restores_the_result(
        ExamKind kind, string change, bool isUndone, bool movesWork)
    {
        await using var room = await OpenAsync();
        var (learner, other) = (await room.EnrolAsync(), await room.EnrolAsync());
        await room.Site.DatabaseAsync(database => database.Set<ClassMember>().Where(row => row.Id == learner.Member)
            .ExecuteUpdateAsync(set => set.SetProperty(row => row.StudentNumber, "20260001"), Token));
        var exam = await TestExam.AssignAsync(room, kind, new { dueAt = room.Minute.AddHours(1) });
        await exam.SitBlankAsync(learner);
        var before = await ReadStandingAsync(room, learner);
        var makeUp = await AddMakeUpAsync(room, exam.Address, learner, inHours: 2);

        string path = change.Replace("LEARNER", $"{learner.Member}", StringComparison.Ordinal)
            .Replace("OTHER", $"{other.Member}", StringComparison.Ordinal);
        var changed = await CallAsync(room.Instructor, HttpMethod.Post, $"{room.Address}/members/{path}");
        if (isUndone) await CallAsync(room.Instructor, HttpMethod.Post, $"{room.Address}/roster-changes/{changed.GetProperty("id")}/undo");
        var holder = movesWork ? other : learner;
        Assert.Equal(makeUp.GetProperty("id").GetGuid(), (await ReadStandingAsync(room, holder)).SittingId);
        var deleted = await StatusAsync(room.Instructor, HttpMethod.Delete, $"{exam.Address}/sittings/{makeUp.GetProperty("id")}");

        Assert.Equal(HttpStatusCode.NoContent, deleted);
        var after = await ReadStandingAsync(room, holder);
        Assert.NotNull(after.Earned);
        Assert.Equal((before.Earned, before.WorkId, 0), (after.Earned, after.WorkId, after.MoreAttempts));
    }

    [Theory]
    [InlineData(ExamKind.Quiz, false)]
    [InlineData(ExamKind.Quiz, true)]
    [InlineData(ExamKind.Practical, false)]
    [InlineData(ExamKind.Practical, true)]
    public async Task Taking_a_learner_off_a_make_up_takes_back_only_an_unused_attempt(ExamKind kind, bool wasUsed)
    {
        await using var room = await OpenAsync();
        var learner = await room.EnrolAsync();
        Guid[] members = [(await room.EnrolAsync()).Member];
        var exam = await TestExam.AssignAsync(room, kind, new { dueAt = room.Minute.AddHours(1) });
        await exam.SitAsync(learner);
        var makeUp = await AddMakeUpAsync(room, exam.Address, learner, inHours: 2);
        room.Site.Time.Advance(TimeSpan.FromHours(2));
        if (wasUsed) await exam.SitAsync(learner);

        await CallAsync(room.Instructor, HttpMethod.Put, $"{exam.Address}/sittings/{makeUp.GetProperty("id")}", new { members });

        Assert.Equal(wasUsed ? 1 : 0, (await ReadStandingAsync(room, learner)).MoreAttempts);
        Assert.Equal(100, await ResultAsync(learner, exam.Address));
    }

    [Theory]
    [InlineData(ExamKind.Quiz)]
    [InlineData(ExamKind.Practical)]
    public async Task A_withdrawn_retake_restores_the_extension_that_the_earlier_attempt_needed(ExamKind kind)
    {
        await using var room = await OpenAsync();
        var learner = await room.EnrolAsync();
        Guid[] members = [learner.Member];
        var exam = await TestExam.AssignAsync(room, kind, new { dueAt = room.Minute.AddHours(1) });
        var dueAt = room.Minute.AddHours(3);
        await CallAsync(room.Instructor, HttpMethod.Post, exam.Address + "/time", new { members, dueAt });
        room.Site.Time.Advance(TimeSpan.FromHours(2));
        await exam.SitAsync(learner);
        var makeUp = await AddMakeUpAsync(room, exam.Address, learner, inHours: 4);

        await StatusAsync(room.Instructor, HttpMethod.Delete, $"{exam.Address}/sittings/{makeUp.GetProperty("id")}");

        Assert.Equal(dueAt, (await ReadStandingAsync(room, learner)).DueAt);
        Assert.Equal(100, await ResultAsync(learner, exam.Address));
        Assert.False(await exam.TryStartAsync(learner, Morning));
    }

    [Theory]
    [InlineData(ExamKind.Quiz)]
    [InlineData(ExamKind.Practical)]
    public async Task The_staff_are_told_of_one_exam_for_each_section_and_of_a_learner_who_sat_both(ExamKind kind)
    {
        await using var room = await OpenAsync();
        var learner = await room.EnrolAsync(group: "A");
        await room.EnrolAsync(group: "B");
        var first = await TestExam.AssignAsync(room, kind, new { audienceGroup = "A" });
        Assert.DoesNotContain("exam-per-section", await ReadOverviewAsync(room), StringComparison.Ordinal);
        var second = await TestExam.AssignAsync(room, kind, new { audienceGroup = "B" });
        Assert.Contains("exam-per-section", await ReadOverviewAsync(room), StringComparison.Ordinal);

        await first.SitAsync(learner);
        await MoveAsync(room, learner, "B");
        await second.SitAsync(learner);

        Assert.Contains("exam-sat-twice", await ReadOverviewAsync(room), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(ExamKind.Quiz)]
    [InlineData(ExamKind.Practical)]
    public async Task Only_instructors_change_sittings_and_only_the_staff_admit_learners(ExamKind kind)
    {
        var made = await people.ClassAsync();
        string exam = (await TestExam.AssignAsync(Borrow(people, made), kind, new { dueAt = "2099-03-02T11:00" })).Address;
        Guid[] members = [made.Members[Who.Classmate].Id];
        var sitting = new { opensAt = "2099-03-03T10:00", closesAt = "2099-03-03T11:00", members };
        foreach (var who in Enum.GetValues<Who>())
        {
            var id = (await CallAsync(people[Who.Instructor], HttpMethod.Post, exam + "/sittings", sitting)).GetProperty("id");
            bool manages = who is Who.Instructor or Who.Administrator;

            Assert.Equal(manages, await MayAsync(HttpMethod.Put, $"/sittings/{id}", sitting));
            Assert.Equal(manages, await MayAsync(HttpMethod.Delete, $"/sittings/{id}", null));
            Assert.Equal(manages, await MayAsync(HttpMethod.Post, "/sittings", sitting));
            Assert.Equal(manages || who == Who.Assistant, await MayAsync(HttpMethod.Post, "/admissions", new { members }));

            async Task<bool> MayAsync(HttpMethod method, string path, object? body) =>
                await StatusAsync(people[who], method, exam + path, body) is HttpStatusCode.OK or HttpStatusCode.NoContent;
        }
    }

    [Fact]
    public async Task A_practical_retake_of_an_earlier_version_still_replaces_the_first_result_also_after_another_retake()
    {
        await using var room = await OpenAsync();
        var learner = await room.EnrolAsync();
        var exam = await TestExam.AssignAsync(room, ExamKind.Practical, new { dueAt = room.Minute.AddHours(1) });
        await exam.SitAsync(learner);
        await AddMakeUpAsync(room, exam.Address, learner, inHours: 2);
        await room.Site.DatabaseAsync(async database =>
        {
            var stored = await database.Set<Assignment>().AsTracking().SingleAsync(Token);
            stored.Sittings = stored.Sittings.Replace(",\"keepsEarlierAttempt\":true", "", StringComparison.Ordinal);
            await database.Set<LabSession>().ExecuteUpdateAsync(
                set => set.SetProperty(row => row.CountsUntil, (DateTimeOffset?)null),
                Token);
            return await database.SaveChangesAsync(Token);
        });
        room.Site.Time.Advance(TimeSpan.FromHours(2));

        await exam.SitBlankAsync(learner);
        Assert.Equal(0, await exam.ReadResultAsync(learner));

        await AddMakeUpAsync(room, exam.Address, learner, inHours: 2);
        Assert.Equal(0, await exam.ReadResultAsync(learner));
    }

    /// <summary>An exam that is open for an hour from now, and for section B four hours later.</summary>
    private static async Task<TestExam> AssignWithSittingAsync(ExamRoom room, ExamKind kind)
    {
        var now = room.Minute;
        var exam = await TestExam.AssignAsync(room, kind, new { release = "when-closed", dueAt = now.AddHours(1), accessCode = "morning" });
        var sitting = new { opensAt = now.AddHours(4), closesAt = now.AddHours(5), accessCode = "afternoon", groups = SectionB };
        await exam.PostAsync("/sittings", sitting);
        return exam;
    }

    private static Task<JsonElement> AddMakeUpAsync(ExamRoom room, string exam, Examinee learner, int inHours)
    {
        var opensAt = room.Minute.AddHours(inHours);
        var makeUp = new { opensAt, closesAt = opensAt.AddHours(1), members = new[] { learner.Member }, retake = true };
        return CallAsync(room.Instructor, HttpMethod.Post, exam + "/sittings", makeUp);
    }

    private static Task<AssignmentStanding> ReadStandingAsync(ExamRoom room, Examinee learner) =>
        room.Site.DatabaseAsync(database => database.Set<AssignmentStanding>().SingleAsync(row => row.MemberId == learner.Member, Token));

    private static async Task<bool> MayStartAsync(Examinee learner, string exam, object code) =>
        await StatusAsync(learner.Browser, HttpMethod.Post, exam + "/start", code) == HttpStatusCode.OK;

    private static Task<JsonElement> MoveAsync(ExamRoom room, Examinee learner, string group) =>
        CallAsync(room.Instructor, HttpMethod.Put, $"{room.Address}/members/{learner.Member}", new { group });

    private static async Task<JsonElement> ReadOwnAsync(ExamRoom room, Examinee learner) =>
        Assert.Single((await CallAsync(learner.Browser, HttpMethod.Get, room.Address + "/assignments")).EnumerateArray());

    private static async Task<string> ReadOverviewAsync(ExamRoom room) =>
        (await CallAsync(room.Instructor, HttpMethod.Get, room.Address + "/overview")).GetRawText();
}
