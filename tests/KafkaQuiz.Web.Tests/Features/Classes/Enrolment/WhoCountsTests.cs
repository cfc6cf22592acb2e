using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Web.Tests.Features.Exams;
using KafkaQuiz.Web.Tests.Features.Quizzes;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Web.Tests.Features.Classes.Enrolment;

/// <summary>The class page, the overview, means, analysis, regrades and final grades agree on who counts.</summary>
[Trait("Category", "Slow")]
[Trait("Category", "BothDatabases")]
public sealed class WhoCountsTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task An_account_that_awaits_approval_is_in_no_figure_and_holds_up_finalising_until_it_is_approved()
    {
        await using var room = await ExamRoom.OpenAsync();
        var course = await RosteredClass.CreateAsync(room.Site, room.Instructor);
        await course.ImportRosterAsync("학번,이름\n20260001,김하나\n20260002,박둘\n");
        var quiz = (await course.PostAsync("/assignments", new { what = "quiz:4" })).GetProperty("id").GetGuid();
        await course.PostAsync($"/assignments/{quiz}/grades", new { grades = new[] { new { member = await course.EntryAsync("20260002"), grade = "50" } } });
        await course.PutAsync("/final-grades/scale", new { method = "cutoffs", bands = new[] { new { letter = "P", limit = 60 } } });
        var hana = await RosteredClass.SignUpAsync(room.Site, "김하나");
        var examinee = new Examinee(hana.Browser, await course.JoinAsync(hana, "20260001"));
        await room.SubmitAsync(examinee, await ExamRoom.BeginAsync(examinee, $"{course.Api}/assignments/{quiz}"));

        Assert.Equal(new Figures("1 / 2", "1 / 2", "50", 50, Analysed: 0, Graded: 2), await ReadFiguresAsync(course, quiz));
        string[] pages = ["/grades", "/final-grades", "/analysis", "/grades?columns=details", $"/assignments/{quiz}/overview"];
        foreach (string page in pages)
        {
            Assert.NotNull((await course.Instructor.OpenAsync(course.Page + page)).GetElementById("unapproved"));
        }

        await course.Instructor.OpenAsync(course.Page + "/grades?columns=details");
        Assert.Contains("학습자 2명", course.Instructor.Text, StringComparison.Ordinal);
        using var refused = await course.Instructor.CallAsync(HttpMethod.Post, course.Api + "/final-grades/finalise", new { blanksAsZero = true });
        Assert.Contains("승인 대기", (await QuizPlayer.ReadAsync(refused)).ToString(), StringComparison.Ordinal);

        await course.IdentifyAllAsync();
        Assert.Equal(new Figures("2 / 2", "2 / 2", "75", 75, Analysed: 1, Graded: 2), await ReadFiguresAsync(course, quiz));
        await course.PostAsync("/final-grades/finalise", new { blanksAsZero = false });
    }

    [Fact]
    public async Task Handed_in_is_counted_of_the_audience_and_of_those_who_left_it_with_a_result()
    {
        await using var room = await ExamRoom.OpenAsync();
        var course = new RosteredClass(room.Site, room.Instructor, room.ClassId, "");
        var moving = await room.EnrolAsync(group: "A");
        await room.EnrolAsync(group: "A");
        await room.EnrolAsync(group: "B");
        string exam = await room.AssignAsync(new { what = "quiz:4", audienceGroup = "A" });
        await room.SubmitAsync(moving, await ExamRoom.BeginAsync(moving, exam));
        var expected = new Figures("1 / 2", "1 / 2", "100", 100, Analysed: 1, Graded: 3);

        Assert.Equal(expected, await ReadFiguresAsync(course, Guid.Parse(exam[^36..])));
        await course.PutAsync($"/members/{moving.Member}", new { group = "B" });
        Assert.Equal(expected, await ReadFiguresAsync(course, Guid.Parse(exam[^36..])));
    }

    [Fact]
    public async Task A_removed_learner_is_in_no_figure_and_a_regrade_of_the_class_skips_their_answer()
    {
        await using var room = await ExamRoom.OpenAsync();
        var course = new RosteredClass(room.Site, room.Instructor, room.ClassId, "");
        string question = room.Site.Questions.First(found => found.Section == "1.1").Id;
        string exam = await room.AssignAsync(new { what = "questions", questions = new { pick = new[] { question } } });
        var (present, removed) = (await room.EnrolAsync(), await room.EnrolAsync());
        await room.SubmitAsync(present, await ExamRoom.BeginAsync(present, exam), knows: _ => false);
        var skipped = await ExamRoom.BeginAsync(removed, exam);
        await room.SubmitAsync(removed, skipped, knows: _ => false);
        await room.Instructor.OpenAsync($"{course.Page}/members/{removed.Member}");
        await room.Instructor.SubmitAsync($"{course.Page}/members/{removed.Member}/remove");

        var regrade = new { question, @class = room.ClassId, mode = "full-marks", why = "문제 오류" };
        await ExamRoom.CallAsync(room.Instructor, HttpMethod.Post, "/api/v1/regrades", regrade);

        Assert.Equal(new Figures("1 / 1", "1 / 1", "100", 100, Analysed: 1, Graded: 1), await ReadFiguresAsync(course, Guid.Parse(exam[^36..])));
        Assert.Equal(1, await room.Site.DatabaseAsync(database => database.Set<Grade>().CountAsync(grade => grade.AttemptId == skipped, Token)));
    }

    /// <summary>For a class with one assignment.</summary>
    private static async Task<Figures> ReadFiguresAsync(RosteredClass course, Guid assignment)
    {
        var staff = course.Instructor;
        string onClassPage = (await staff.OpenAsync(course.Page)).QuerySelector(".assigned td.number span")!.TextContent;
        string overview = $"/assignments/{assignment}/overview";
        string inOverview = (await staff.OpenAsync(course.Page + overview)).QuerySelector("#submissions dd")!.TextContent;

        // A gradebook with one row has no row of means.
        var gradebook = await staff.OpenAsync(course.Page + "/grades");
        string mean = (gradebook.QuerySelector("tfoot strong") ?? gradebook.QuerySelector("tbody strong"))!.TextContent;
        return new(
            onClassPage,
            inOverview,
            mean,
            (await course.GetAsync(overview)).GetProperty("distribution").Number("mean"),
            (await course.GetAsync("/analysis"))[0].GetProperty("learners").GetInt32(),
            (await course.GetAsync("/final-grades")).GetProperty("learners").GetArrayLength());
    }

    private sealed record Figures(string OnClassPage, string InOverview, string GradebookMean, decimal? OverviewMean, int Analysed, int Graded);
}
