using System.Net;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Web.Tests.Features.Classes;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Web.Tests.Features.Grades;

/// <summary>Points, the two totals, categories, extra credit, late work and the overview of an assignment.</summary>
[Trait("Category", "BothDatabases")]
public sealed class TotalsTests(ClassPeople people) : IClassFixture<ClassPeople>
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Points_are_shown_and_exported_beside_their_percentage()
    {
        var term = await GradedClass.CreateAsync(people);
        await term.GradeAsync(await term.AddOfflineAsync("기말고사", 80), Who.Learner, "33/80");

        await people[Who.Learner].OpenAsync(term.Address);
        string csv = await term.DownloadAsync("/grades.csv");

        Assert.Contains("33 / 80 (41.25 %)", people[Who.Learner].Text, StringComparison.Ordinal);
        Assert.Contains("기말고사,최종 총점,기말고사 (/80)", csv, StringComparison.Ordinal);
        Assert.Contains(",41.25,41.25,33\r\n", csv, StringComparison.Ordinal);
        Assert.Equal(33, (await term.RowAsync("/grades", Who.Learner)).GetProperty("results")[2].GetProperty("points").GetDecimal());
    }

    [Fact]
    public async Task A_new_assignment_is_the_last_column_although_the_clock_was_set_back()
    {
        var term = await GradedClass.CreateAsync(people);
        var tomorrow = people.Site.Time.GetUtcNow().AddDays(1);
        await people.Site.DatabaseAsync(database => database.Set<Assignment>()
            .Where(assignment => assignment.ClassId == term.Made.Class.Id)
            .ExecuteUpdateAsync(set => set.SetProperty(assignment => assignment.CreatedAt, tomorrow), Token));

        await term.AddOfflineAsync("중간고사");
        await term.AddOfflineAsync("기말고사");

        Assert.Contains("중간고사,기말고사,최종 총점", await term.DownloadAsync("/grades.csv"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Assignments_that_are_created_within_one_microsecond_are_stored_with_different_times()
    {
        var clock = people.Site.Time;
        if (clock.GetUtcNow().Nanosecond == 0) clock.Advance(TimeSpan.FromTicks(1));
        var term = await GradedClass.CreateAsync(people);

        await term.AddOfflineAsync("기말고사");

        var times = await people.Site.DatabaseAsync(database => database.Set<Assignment>()
            .Where(assignment => assignment.ClassId == term.Made.Class.Id).Select(assignment => assignment.CreatedAt).ToListAsync(Token));
        Assert.Equal(3, times.Distinct().Count());
    }

    [Fact]
    public async Task Correcting_the_maximum_on_the_page_keeps_the_points_that_were_entered()
    {
        var term = await GradedClass.CreateAsync(people);
        string exam = $"{term.Address}/assignments/{await term.AddOfflineAsync("기말고사")}";
        await term.GradeAsync(Guid.Parse(exam[^36..]), Who.Learner, "33");

        await term.Instructor.OpenAsync(exam);
        await term.Instructor.SubmitAsync(exam, ("maxPoints", "30"));
        Assert.Contains("이미 33점을 받은", term.Instructor.Text, StringComparison.Ordinal);
        await term.Instructor.SubmitAsync(exam, ("maxPoints", "80"));

        Assert.Equal((41.25m, 41.25m), await term.TotalsAsync(Who.Learner));
    }

    [Fact]
    public async Task A_skipped_final_is_zero_in_the_final_total_and_the_gradebook_warns_of_it()
    {
        var term = await GradedClass.CreateAsync(people);
        var midterm = await term.AddOfflineAsync("중간고사");
        var final = await term.AddOfflineAsync("기말고사");
        await term.GradeAsync(midterm, Who.Learner, "90");
        await term.GradeAsync(midterm, Who.Classmate, "80");
        await term.GradeAsync(final, Who.Classmate, "60");

        Assert.Equal((90m, 45m), await term.TotalsAsync(Who.Learner));
        Assert.Equal((70m, 70m), await term.TotalsAsync(Who.Classmate));
        var gradebook = await term.Instructor.OpenAsync(term.Address + "/grades");
        Assert.Contains("기말고사(1명)", gradebook.QuerySelector("#blanks")!.TextContent, StringComparison.Ordinal);
        var own = await people[Who.Learner].OpenAsync(term.Address);
        Assert.Equal(["현재 총점90 / 100", "최종 총점45 / 100"], own.QuerySelectorAll(".class-total > div").Select(total => total.TextContent));
    }

    [Fact]
    public async Task An_unreleased_result_is_in_neither_total_of_the_learner()
    {
        var term = await GradedClass.CreateAsync(people);
        await term.GradeAsync(await term.AddOfflineAsync("중간고사"), Who.Learner, "90");
        await term.GradeAsync(await term.AddOfflineAsync("기말고사", release: "by-hand"), Who.Learner, "70");

        var own = await term.CallAsync(HttpMethod.Get, "/grades/own", who: Who.Learner);

        Assert.Equal((90m, 45m), (own.GetProperty("currentTotal").GetDecimal(), own.GetProperty("finalTotal").GetDecimal()));
    }

    [Fact]
    public async Task Categories_drop_the_lowest_quiz_and_never_the_final_and_the_next_term_inherits_them()
    {
        var term = await GradedClass.CreateAsync(people);
        await term.CallAsync(HttpMethod.Put, "", new { dropLowest = 1 });
        var final = await term.AddOfflineAsync("기말고사");
        var first = await term.AddOfflineAsync("쪽지 1");
        var second = await term.AddOfflineAsync("쪽지 2");
        await term.GradeAsync(final, Who.Learner, "20");
        await term.GradeAsync(first, Who.Learner, "50");
        await term.GradeAsync(second, Who.Learner, "100");
        Assert.Equal((75m, 75m), await term.TotalsAsync(Who.Learner));

        string form = term.Address + "/categories";
        await term.Instructor.OpenAsync(form);
        await term.Instructor.SubmitAsync(
            form, ("weight-1", "60"), ("drop-2", "1"), ($"assignment-{first}", "2"), ($"assignment-{second}", "2"));
        Assert.Contains("합이 110%", term.Instructor.Text, StringComparison.Ordinal);
        await term.Instructor.SubmitAsync(form, ("weight-2", "40"), ("weight-3", "0"));
        Assert.Contains("75 52", term.Instructor.Text, StringComparison.Ordinal);
        await term.Instructor.SubmitAsync(form);

        Assert.Equal(HttpStatusCode.OK, term.Instructor.Status);
        Assert.Equal((52m, 52m), await term.TotalsAsync(Who.Learner));
        await people[Who.Learner].OpenAsync($"{term.Address}/assignments/{final}/members/{term.Member(Who.Learner)}");
        Assert.Contains("평가 영역: 시험 60%", people[Who.Learner].Text, StringComparison.Ordinal);

        await term.CallAsync(HttpMethod.Post, "/copy", new { name = "다음 학기의 영역" });
        var copy = await people.Site.DatabaseAsync(
            database => database.Set<Classroom>().SingleAsync(found => found.Name == "다음 학기의 영역", Token));
        Assert.Equal(["시험", "퀴즈", "실습"], copy.GetCategories().Select(category => category.Name));
    }

    [Fact]
    public async Task An_assignment_outside_the_categories_is_named_in_a_warning_and_extra_credit_adds_its_points()
    {
        var term = await GradedClass.CreateAsync(people);
        var exam = await term.AddOfflineAsync("시험");
        var talk = await term.AddOfflineAsync("발표");
        await term.CallAsync(
            HttpMethod.Put, "/categories", new { categories = new[] { new { name = "시험", weight = 100, assignments = new[] { exam } } } });
        await term.GradeAsync(exam, Who.Learner, "80");
        await term.GradeAsync(talk, Who.Learner, "50");

        var gradebook = await term.Instructor.OpenAsync(term.Address + "/grades");
        Assert.Contains("발표", gradebook.QuerySelector("#uncategorised")!.TextContent, StringComparison.Ordinal);
        Assert.Contains(
            "없는 평가 영역", await term.RefusedAsync(HttpMethod.Put, $"/assignments/{talk}", new { category = "숙제" }), StringComparison.Ordinal);
        await term.CallAsync(HttpMethod.Put, $"/assignments/{talk}", new { category = "시험" });
        Assert.Equal((65m, 65m), await term.TotalsAsync(Who.Learner));
        await term.CallAsync(HttpMethod.Put, $"/assignments/{talk}", new { bonus = 3 });
        Assert.Equal((81.5m, 81.5m), await term.TotalsAsync(Who.Learner));
    }

    [Theory]
    [InlineData(2, "받은 점수의 80%만 인정", 80)]
    [InlineData(30, "지금 제출하면 0점", 0)]
    public async Task A_learner_is_told_before_starting_what_late_work_still_earns(int hoursLate, string notice, int percent)
    {
        var term = await GradedClass.CreateAsync(people);
        var now = people.Site.Time.GetUtcNow();
        var late = new[] { new { hours = 24, percent = 80 } };
        await term.CallAsync(
            HttpMethod.Post, "/assignments", new { what = "quiz:5", dueAt = now.AddHours(-hoursLate), closesAt = now.AddDays(7), late });

        var page = await people[Who.Learner].OpenAsync(term.Address);
        var assigned = await term.CallAsync(HttpMethod.Get, "/assignments", who: Who.Learner);

        Assert.Contains(notice, Assert.Single(page.QuerySelectorAll(".late-notice")).TextContent, StringComparison.Ordinal);
        Assert.Equal(percent, assigned[0].GetProperty("lateCreditNow").GetInt32());
    }

    [Fact]
    public async Task An_assignment_opens_as_an_overview_with_who_has_a_result_the_distribution_and_its_questions()
    {
        var term = await GradedClass.CreateAsync(people);
        var questions = new { pick = new[] { "4.3/idle-consumer" } };
        var quiz = (await term.CallAsync(HttpMethod.Post, "/assignments", new { what = "questions", questions })).GetProperty("id")
            .GetGuid();
        await term.GradeAsync(quiz, Who.Learner, "69.997");

        var home = await term.Instructor.OpenAsync(term.Address);
        var page = await term.Instructor.OpenAsync(home.QuerySelector($".assigned th a[href*='{quiz}']")!.GetAttribute("href")!);
        var overview = await term.CallAsync(HttpMethod.Get, $"/assignments/{quiz}/overview");

        Assert.Equal("1 / 2", page.QuerySelector("#submissions dd")!.TextContent);
        Assert.Contains("컨슈머", page.QuerySelector("[aria-labelledby=contents-title] li")!.TextContent, StringComparison.Ordinal);
        Assert.Equal([0, 0, 0, 0, 0, 0, 0, 1, 0, 0],
            overview.GetProperty("distribution").GetProperty("bins").EnumerateArray().Select(bin => bin.GetInt32()));
        Assert.Equal(["handed-in", "not-yet"],
            overview.GetProperty("learners").EnumerateArray().Select(row => row.GetProperty("state").GetString()).Order());
    }
}
