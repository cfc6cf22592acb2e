using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Privacy;
using KafkaQuiz.Web.Tests.Features.Classes;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Web.Tests.Features.Home;

public sealed class DashboardTests(ClassPeople people) : IClassFixture<ClassPeople>
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Only_the_staff_see_who_is_falling_behind_and_that_access_is_logged()
    {
        var term = await GradedClass.CreateAsync(people);
        Assert.Null((await term.Instructor.OpenAsync(term.Address)).QuerySelector(".dashboard"));
        var exam = await term.AddOfflineAsync("중간고사");
        await term.GradeAsync(exam, Who.Learner, "59");
        await term.GradeAsync(exam, Who.Classmate, "60");

        var link = Assert.Single((await term.Instructor.OpenAsync(term.Address)).QuerySelectorAll("#falling-behind a"));
        Assert.False(link.Closest("details")!.HasAttribute("open"));
        Assert.Equal($"{term.Address}/members/{term.Member(Who.Learner)}", link.GetAttribute("href"));
        Assert.Null((await people[Who.Classmate].OpenAsync(term.Address)).QuerySelector(".dashboard"));
        var access = await people.Site.DatabaseAsync(database =>
            database.Set<AccessRecord>().SingleAsync(record => record.ClassId == term.Made.Class.Id, Token));
        Assert.Equal(AccessKind.Grades, access.Kind);
    }

    [Fact]
    public async Task Two_missing_assignments_mean_falling_behind_unless_they_are_optional()
    {
        var term = await GradedClass.CreateAsync(people);
        var exam = await term.AddOfflineAsync("중간고사");
        await term.GradeAsync(exam, Who.Learner, "100");
        await term.GradeAsync(exam, Who.Classmate, "100");

        foreach (var (weight, behind) in new[] { (0.1m, 0), (0m, 0), (0.1m, 2) })
        {
            await term.CallAsync(HttpMethod.Post, "/assignments", new { what = "quiz:1", dueAt = "2020-01-01T00:00", weight });
            Assert.Equal(behind, (await term.CallAsync(HttpMethod.Get, "/overview")).GetProperty("fallingBehind").GetArrayLength());
        }
    }

    [Fact]
    public async Task An_assignment_that_learners_cannot_start_is_one_click_from_its_form()
    {
        var term = await GradedClass.CreateAsync(people);
        await people.Site.DatabaseAsync(database => database.Set<Assignment>()
            .Where(found => found.Id == term.Made.Lab.Id)
            .ExecuteUpdateAsync(set => set.SetProperty(found => found.Scope, "withdrawn-lab"), Token));

        var remedy = Assert.Single((await term.Instructor.OpenAsync(term.Address)).QuerySelectorAll("#needs-attention a"));
        Assert.Equal($"{term.Address}/assignments/{term.Made.Lab.Id}", remedy.GetAttribute("href"));
        Assert.Empty((await people[Who.Assistant].OpenAsync(term.Address)).QuerySelectorAll("#needs-attention a"));
    }

    [Fact]
    public async Task Weighted_work_outside_every_category_is_reported_on_the_overview_and_before_finalising()
    {
        var term = await GradedClass.CreateAsync(people);
        await term.AddOfflineAsync("중간고사");
        await term.CallAsync(HttpMethod.Put, "/categories", new { categories = new[] { new { name = "시험", weight = 100 } } });

        foreach (string address in new[] { term.Address, term.Address + "/final-grades" })
        {
            var item = Assert.Single((await term.Instructor.OpenAsync(address)).QuerySelectorAll("[data-kind=uncategorised]"));
            Assert.Contains("1개", item.TextContent, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task A_weak_section_needs_ten_answers_and_is_one_click_from_a_review_quiz()
    {
        var term = await GradedClass.CreateAsync(people);
        var questions = new { draw = new[] { new { from = "4.3", count = 5 } } };
        var quiz = (await term.CallAsync(HttpMethod.Post, "/assignments", new { what = "questions", questions })).GetProperty("id");
        foreach (var who in new[] { Who.Learner, Who.Classmate })
        {
            Assert.Empty((await term.CallAsync(HttpMethod.Get, "/overview")).GetProperty("weakSections").EnumerateArray());
            var begun = await term.CallAsync(HttpMethod.Post, $"/assignments/{quiz}/start", who: who);
            await ExamRoom.CallAsync(people[who], HttpMethod.Post, $"/api/v1/attempts/{begun.GetProperty("attempt")}/submit");
        }

        var remedy = Assert.Single((await term.Instructor.OpenAsync(term.Address)).QuerySelectorAll("#weak-sections .button"));
        await term.Instructor.OpenAsync(remedy.GetAttribute("href")!);
        await term.Instructor.SubmitAsync(term.Address + "/assignments");

        var review = await people.Site.DatabaseAsync(database =>
            database.Set<Assignment>().SingleAsync(found => found.ClassId == term.Made.Class.Id && found.Title == "4.3절 복습", Token));
        Assert.Equal((new QuizPart("4.3", 8), 0), (Assert.Single(QuizPlan.Read(review.Questions).Parts), review.Weight));
    }
}
