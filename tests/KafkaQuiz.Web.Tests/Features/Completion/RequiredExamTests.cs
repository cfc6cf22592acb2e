using System.Net;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Web.Tests.Features.Classes.Enrolment;
using Microsoft.EntityFrameworkCore;
using static KafkaQuiz.Web.Tests.Features.Exams.ExamRoom;

namespace KafkaQuiz.Web.Tests.Features.Completion;

/// <summary>Which exams a learner must take to complete a class.</summary>
[Trait("Category", "Slow")]
[Trait("Category", "BothDatabases")]
public sealed class RequiredExamTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task In_a_new_class_the_course_is_not_enough_for_one_who_skips_the_exam_or_leaves_it_blank(bool practical)
    {
        await using var room = await OpenAsync();
        var (sitting, blank, absent) = (await room.EnrolAsync(), await room.EnrolAsync(), await room.EnrolAsync());
        string exam = await room.AssignFinalAsync(practical);
        foreach (var learner in new[] { sitting, blank, absent }) await room.PassCourseAsync(learner);

        await sitting.Browser.OpenAsync($"/classes/{room.ClassId}");
        Assert.Contains("시험 '기말고사' 응시", sitting.Browser.Text, StringComparison.Ordinal);
        Assert.False(await room.HasCompletedAsync(sitting));

        await room.SitFinalAsync(sitting, exam, practical);
        await room.SitFinalAsync(blank, exam, practical, isBlank: true);
        var grades = new[] { new { member = absent.Member, grade = "결시" } };
        await CallAsync(room.Instructor, HttpMethod.Post, exam + "/grades", new { grades, why = "결시" });

        Assert.True(await room.HasCompletedAsync(sitting));
        Assert.False(await room.HasCompletedAsync(blank));
        Assert.False(await room.HasCompletedAsync(absent));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_final_that_is_added_after_the_rule_is_required_before_it_opens_until_the_staff_exempt_it(bool practical)
    {
        await using var room = await OpenAsync();
        var learner = await room.EnrolAsync();
        await room.RequireAsync(new { chapters = new Dictionary<string, int> { ["1"] = 60 } });
        string exam = await room.AssignFinalAsync(practical);
        await CallAsync(room.Instructor, HttpMethod.Put, exam, new { opensAt = room.Minute.AddDays(30) });
        await room.PassCourseAsync(learner);
        string address = room.Address + "/completion/exams";

        var refusal = await StatusAsync(room.Instructor, HttpMethod.Put, address, new { optionalExams = new[] { Guid.NewGuid() } });
        Assert.Equal(HttpStatusCode.BadRequest, refusal);
        Assert.False(await room.HasCompletedAsync(learner));

        await CallAsync(room.Instructor, HttpMethod.Put, address, new { optionalExams = new[] { CompletionSteps.IdOf(exam) } });
        await CallAsync(room.Instructor, HttpMethod.Put, exam, new { title = "선택 시험" });
        Assert.False(await room.HasCompletedAsync(learner));
        room.Site.Time.Advance(TimeSpan.FromHours(1));
        Assert.True(await room.HasCompletedAsync(learner));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Mock_exams_drafts_excused_exams_and_those_of_other_sections_are_not_required(bool practical)
    {
        await using var room = await OpenAsync();
        var learner = await room.EnrolAsync(group: "A");
        await room.EnrolAsync(group: "B");
        foreach (object change in new object[] { new { weight = 0 }, new { draft = true }, new { audienceGroup = "B" } })
            await CallAsync(room.Instructor, HttpMethod.Put, await room.AssignFinalAsync(practical), change);
        string excused = await room.AssignFinalAsync(practical);
        await CallAsync(room.Instructor, HttpMethod.Put, $"{excused}/members/{learner.Member}", new { excused = true, why = "면제" });

        await room.PassCourseAsync(learner);

        Assert.True(await room.HasCompletedAsync(learner));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task An_existing_class_completes_as_before_and_is_warned_until_its_staff_decide(bool practical)
    {
        await using var room = await OpenAsync();
        await room.Site.DatabaseAsync(database =>
            database.Set<Classroom>().ExecuteUpdateAsync(set => set.SetProperty(row => row.NeedsExams, (bool?)null), Token));
        var (early, late) = (await room.EnrolAsync(), await room.EnrolAsync());
        await room.AssignFinalAsync(practical);
        await room.PassCourseAsync(early);
        string home = $"/classes/{room.ClassId}";

        await room.Instructor.OpenAsync(home + "/schedule");
        await room.Instructor.SubmitAsync(home + "/schedule");
        Assert.NotNull((await room.Instructor.OpenAsync(home + "/grades?columns=details")).QuerySelector("#optional-exams.alert"));
        Assert.Contains("skippable-exams", await ReadOverviewAsync(), StringComparison.Ordinal);

        await room.Instructor.OpenAsync(home + "/schedule");
        await room.Instructor.SubmitAsync(home + "/schedule", ("needsExams", "1"));
        room.Site.Time.Advance(TimeSpan.FromHours(1));
        await room.PassCourseAsync(late);

        Assert.DoesNotContain("skippable-exams", await ReadOverviewAsync(), StringComparison.Ordinal);
        Assert.Equal((true, false), (await room.HasCompletedAsync(early), await room.HasCompletedAsync(late)));

        async Task<string> ReadOverviewAsync() => (await CallAsync(room.Instructor, HttpMethod.Get, room.Address + "/overview")).ToString();
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Awaiting_approval_does_not_get_a_learner_around_the_exam_of_her_section(bool practical)
    {
        await using var room = await OpenAsync();
        var roster = new[] { new { name = "김하나", studentNumber = "1001", group = "B" } };
        await CallAsync(room.Instructor, HttpMethod.Post, room.Address + "/members", new { people = roster });
        await CallAsync(room.Instructor, HttpMethod.Put, await room.AssignFinalAsync(practical), new { audienceGroup = "B" });
        var learner = await room.EnrolAsync();
        await room.Site.DatabaseAsync(database => database.Set<ClassMember>().Where(row => row.Id == learner.Member)
            .ExecuteUpdateAsync(set => set.SetProperty(row => row.IsUnverified, true), Token));

        await room.PassCourseAsync(learner);

        Assert.Null((await room.ReadCompletionAsync(learner)).Text("completedAt"));
    }

    [Fact]
    public async Task The_first_points_of_a_practical_exam_complete_nothing_while_it_runs()
    {
        await using var room = await OpenAsync();
        var learner = await room.EnrolAsync();
        string exam = await room.AssignFinalAsync(practical: true);
        await room.PassCourseAsync(learner);

        await room.WorkOnPracticalAsync(learner, exam);
        Assert.False(await room.HasCompletedAsync(learner));

        room.Site.Time.Advance(TimeSpan.FromMinutes(31));
        Assert.True(await room.HasCompletedAsync(learner));
    }
}
