using System.Globalization;
using System.Net;
using System.Text.Json;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Grades;
using KafkaQuiz.Web.Tests.Features.Classes;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace KafkaQuiz.Web.Tests.Features.Grades;

[Trait("Category", "Slow")]
public sealed class GradebookOnSqliteTests(ClassPeople people) : GradebookTests(people), IClassFixture<ClassPeople>;

[Trait("Category", "PostgreSql")]
[Trait("Category", "Long")]
public sealed class GradebookOnPostgreSqlTests(ClassPeopleOnPostgreSql people) : GradebookTests(people), IClassFixture<ClassPeopleOnPostgreSql>;

/// <summary>A small class through a term, written into the ledger as learners would have done it.</summary>
public abstract class GradebookTests(ClassPeople people)
{
    private const int Learners = 12;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_term_with_late_work_overrides_and_an_excuse_adds_up_to_what_is_computed_by_hand()
    {
        var made = await people.ClassAsync();
        var learners = await LearnersAsync(made.Class.Id);
        var now = people.Site.Time.GetUtcNow();
        // Closed: best of all, mean with late credit, last. Open: counts only for those who handed in.
        Assignment[] assignments =
        [
            Quiz(made, now.AddDays(-30), AttemptCounting.Best, 100, ""),
            Quiz(made, now.AddDays(-20), AttemptCounting.Mean, 250, "24:80"),
            Quiz(made, now.AddDays(-10), AttemptCounting.Last, 50, ""),
            Quiz(made, now.AddDays(10), AttemptCounting.Best, 100, ""),
        ];
        await people.Site.DatabaseAsync(async database =>
        {
            database.AddRange(assignments);
            return await database.SaveChangesAsync(Token);
        });

        var expected = new Dictionary<Guid, List<(decimal Weight, decimal Result)>>();
        foreach (var (learner, at) in learners.Select((learner, at) => (learner, at)))
        {
            var counted = expected[learner.Id] = [];
            for (int column = 0; column < assignments.Length; column++)
            {
                var assignment = assignments[column];
                // Learner 3 never hands in; the open one is done by every second.
                if (at == 3 || (column == 3 && at % 2 == 0))
                {
                    if (column < 3) counted.Add((assignment.Weight, 0));
                    continue;
                }

                (int Right, bool Late)[] attempts = [(at + column, false), ((at * 7 + column) % 13, column == 1 && at % 3 == 0)];
                foreach (var ((right, late), hour) in attempts.Select((attempt, hour) => (attempt, hour)))
                    await HandInAsync(learner, assignment, right, assignment.DueAt!.Value.AddHours(late ? 3 : hour - 24));
                var shares = attempts.Select(attempt => attempt.Right / 18m * (attempt.Late ? 0.8m : 1m)).ToList();
                decimal result = assignment.Counting switch { AttemptCounting.Best => shares.Max(), AttemptCounting.Last => shares[^1], _ => shares.Average() };
                counted.Add((assignment.Weight, decimal.Round(result, 6, MidpointRounding.AwayFromZero)));
            }
        }

        // Learner 0 was given 95.5 for the first one; learner 1 is excused from the second.
        await DecideAsync(made, assignments[0], learners[0], new { grade = "95.5", why = "다시 채점했습니다" });
        expected[learners[0].Id][0] = (assignments[0].Weight, 0.955m);
        await DecideAsync(made, assignments[1], learners[1], new { excused = true, why = "예비군 훈련" });
        expected[learners[1].Id].RemoveAt(1);

        var table = await people[Who.Instructor].Http.GetFromJsonAsync<JsonElement>(new Uri($"/api/v1/classes/{made.Class.Id}/grades?sort=-total", UriKind.Relative), Token);
        var totals = table.GetProperty("learners").EnumerateArray().Where(row => learners.Any(learner => learner.Id == row.GetProperty("member").GetGuid()))
            .Select(row => (Member: row.GetProperty("member").GetGuid(), Total: row.GetProperty("total").GetDecimal())).ToList();
        Assert.Equal(Learners, totals.Count);
        Assert.Equal(totals.OrderByDescending(row => row.Total).Select(row => row.Total), totals.Select(row => row.Total));
        Assert.All(totals, row =>
        {
            var counted = expected[row.Member];
            decimal total = counted.Sum(one => one.Weight * one.Result) / counted.Sum(one => one.Weight);
            Assert.Equal(decimal.Round(total, 6, MidpointRounding.AwayFromZero) * 100, row.Total);
        });
    }

    [Fact]
    public async Task From_a_cell_the_assistant_comes_to_the_answers_and_the_learner_reads_who_changed_the_grade_and_why()
    {
        var made = await people.ClassAsync();
        var assignment = Quiz(made, people.Site.Time.GetUtcNow().AddDays(1), AttemptCounting.Best, 100, "");
        await people.Site.DatabaseAsync(async database =>
        {
            database.Add(assignment);
            return await database.SaveChangesAsync(Token);
        });
        var (assistant, learner, address) = (people[Who.Assistant], people[Who.Learner], $"/classes/{made.Class.Id}");
        using var begun = await learner.CallAsync(HttpMethod.Post, $"/api/v1{address}/assignments/{assignment.Id}/start");
        var attempt = (await begun.Content.ReadFromJsonAsync<JsonElement>(Token)).GetProperty("attempt").GetGuid();
        using (var submitted = await learner.CallAsync(HttpMethod.Post, $"/api/v1/attempts/{attempt}/submit")) Assert.Equal(HttpStatusCode.OK, submitted.StatusCode);

        await assistant.OpenAsync(address + "/grades");
        await assistant.OpenAsync(assistant.Page.QuerySelector($".gradebook a[href='{address}/assignments/{assignment.Id}/members/{made.Members[Who.Learner].Id}']")!.GetAttribute("href")!);
        var cell = assistant.Address;
        await assistant.OpenAsync(assistant.Page.QuerySelector(".work-attempts a")!.GetAttribute("href")!);
        Assert.Equal(20, assistant.Page.QuerySelectorAll(".question").Length);
        Assert.Empty(assistant.Page.QuerySelectorAll("main form"));

        await assistant.OpenAsync(cell);
        await assistant.SubmitAsync(cell, ("grade", "70"));
        Assert.Equal(HttpStatusCode.UnprocessableEntity, assistant.Status);
        await assistant.SubmitAsync(cell, ("grade", "70"), ("why", "구두로 설명함"), ("comment", "수고했어요 <b>!</b>"));
        await learner.OpenAsync(cell);
        Assert.Contains("70 / 100점", learner.Text, StringComparison.Ordinal);
        Assert.Contains("사유: 구두로 설명함", learner.Text, StringComparison.Ordinal);
        Assert.Contains("홍길동 님이 70점으로 정했습니다.", learner.Text, StringComparison.Ordinal);
        Assert.Contains("수고했어요 <b>!</b>", learner.Text, StringComparison.Ordinal);
        await learner.OpenAsync(address);
        Assert.Contains("70 / 100", learner.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_gradebook_finds_learners_by_number_and_group()
    {
        var made = await people.ClassAsync();
        var learners = await LearnersAsync(made.Class.Id);
        var browser = people[Who.Instructor];

        await browser.OpenAsync($"/classes/{made.Class.Id}/grades?search={learners[4].StudentNumber}");
        Assert.Single(browser.Page.QuerySelectorAll(".gradebook tbody tr"));
        await browser.OpenAsync($"/classes/{made.Class.Id}/grades?group=2조&sort=-number");
        Assert.Equal(Learners / 3, browser.Page.QuerySelectorAll(".gradebook tbody tr").Length);
        Assert.Equal(learners.Last(one => one.GroupName == "2조").StudentNumber, browser.Page.QuerySelector(".gradebook tbody td")!.TextContent);
    }

    [Fact]
    public async Task Who_has_missed_something_is_found_and_a_learners_results_stand_on_one_page()
    {
        var made = await people.ClassAsync();
        var learners = await LearnersAsync(made.Class.Id);
        var assignment = Quiz(made, people.Site.Time.GetUtcNow().AddDays(-30), AttemptCounting.Best, 100, "");
        await people.Site.DatabaseAsync(async database =>
        {
            database.Add(assignment);
            return await database.SaveChangesAsync(Token);
        });
        await HandInAsync(learners[0], assignment, 18, assignment.DueAt!.Value.AddHours(-24));
        var (browser, address) = (people[Who.Instructor], $"/classes/{made.Class.Id}");

        await browser.OpenAsync(address + "/grades?state=missing");
        var numbers = browser.Page.QuerySelectorAll(".gradebook tbody td:nth-child(2)").Select(cell => cell.TextContent).ToList();
        Assert.Equal(learners.Skip(1).Select(learner => learner.StudentNumber), numbers.Where(number => number.Length > 0));
        // Who earned nothing has a 0.
        Assert.Equal("미제출", browser.Page.QuerySelector($".gradebook a[href$='/assignments/{assignment.Id}/members/{learners[1].Id}']")!.TextContent);

        await browser.OpenAsync(address + "/grades");
        await browser.OpenAsync(browser.Page.QuerySelector($".gradebook tbody th a[href$='{learners[0].Id}']")!.GetAttribute("href")!);
        await browser.OpenAsync(browser.Page.QuerySelector($"a[href$='/assignments/{assignment.Id}/members/{learners[0].Id}']")!.GetAttribute("href")!);
        Assert.NotNull(browser.Page.QuerySelector($".pager a[href$='/members/{learners[1].Id}']"));
    }

    [Fact]
    public async Task Who_joined_late_is_excused_from_what_had_closed_with_one_press()
    {
        var made = await people.ClassAsync();
        var (assistant, member) = (people[Who.Assistant], $"/classes/{made.Class.Id}/members/{made.Members[Who.Learner].Id}");
        var earlier = Quiz(made, people.Site.Time.GetUtcNow().AddDays(-30), AttemptCounting.Best, 100, "");
        await people.Site.DatabaseAsync(async database =>
        {
            database.Add(earlier);
            return await database.SaveChangesAsync(Token);
        });

        await assistant.OpenAsync(member);
        Assert.Contains("참여하기 전에 마감된 과제 1개", assistant.Text, StringComparison.Ordinal);
        await assistant.SubmitAsync(member + "/excuse");
        Assert.Equal(member, assistant.Address);
        Assert.DoesNotContain("참여하기 전에 마감된 과제", assistant.Text, StringComparison.Ordinal);
        await people[Who.Learner].OpenAsync($"/classes/{made.Class.Id}/assignments/{earlier.Id}/members/{made.Members[Who.Learner].Id}");
        Assert.Contains("면제", people[Who.Learner].Text, StringComparison.Ordinal);
        Assert.Contains("사유: 참여하기 전에 마감된 과제입니다", people[Who.Learner].Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task What_closes_after_a_learner_was_erased_lowers_neither_their_total_nor_the_mean()
    {
        var made = await people.ClassAsync();
        var now = people.Site.Time.GetUtcNow();
        Assignment[] closed = [Quiz(made, now.AddDays(-30), AttemptCounting.Best, 100, ""), Quiz(made, now.AddDays(-10), AttemptCounting.Best, 100, "")];
        var (erased, learner) = (made.Members[Who.Classmate], made.Members[Who.Learner]);
        erased.ErasedAt = now.AddDays(-20);
        await people.Site.DatabaseAsync(database =>
        {
            database.AddRange(closed);
            database.Add(new AssignmentStanding { AssignmentId = made.Quiz.Id, MemberId = erased.Id, Earned = 800_000 });
            return database.SaveChangesAsync(Token);
        });

        await using var scope = people.Site.Services.CreateAsyncScope();
        var (_, rows) = await scope.ServiceProvider.GetRequiredService<Gradebook>().OfAsync(made.Class, [new(erased, "", ""), new(learner, "", "")], Token);

        // By due time, what closed comes first.
        Assert.Equal((int?[])[0, null], rows[0].Cells.Take(2).Select(cell => cell.Counted));
        Assert.Equal((int?[])[0, 0], rows[1].Cells.Take(2).Select(cell => cell.Counted));
        Assert.Equal(400_000, rows[0].Total);
    }

    [Fact]
    public async Task Of_two_who_have_the_same_form_open_neither_takes_back_what_the_other_one_changed()
    {
        var made = await people.ClassAsync();
        var (instructor, assistant, administrator) = (people[Who.Instructor], people[Who.Assistant], people[Who.Administrator]);
        var (address, member) = ($"/classes/{made.Class.Id}/assignments", made.Members[Who.Learner].Id);
        var work = $"{address}/{made.Quiz.Id}/members/{member}";
        await assistant.OpenAsync(work);
        using (var given = await instructor.CallAsync(HttpMethod.Post, $"/api/v1{address}/{made.Quiz.Id}/time", new { minutes = 10 })) Assert.Equal(HttpStatusCode.OK, given.StatusCode);
        // Refused once: the form still knows what it had shown.
        await assistant.SubmitAsync(work, ("grade", "70"), ("comment", "잘했어요"));
        Assert.Equal(HttpStatusCode.UnprocessableEntity, assistant.Status);
        await assistant.SubmitAsync(work, ("why", "구두로 설명함"));
        var standing = await people.Site.DatabaseAsync(database => database.Set<AssignmentStanding>().AsNoTracking().SingleAsync(one => one.AssignmentId == made.Quiz.Id && one.MemberId == member, Token));
        Assert.Equal((10, 700_000, "잘했어요"), (standing.MoreMinutes, standing.Given, standing.Comment));

        using var created = await instructor.CallAsync(HttpMethod.Post, $"/api/v1{address}", new { what = "quiz:5", release = "by-hand", late = new[] { new { hours = 24, percent = 90 } } });
        var exam = (await created.Content.ReadFromJsonAsync<JsonElement>(Token)).GetProperty("id").GetGuid();
        await instructor.OpenAsync($"{address}/{exam}");
        using (var released = await administrator.CallAsync(HttpMethod.Post, $"/api/v1{address}/{exam}/release")) Assert.Equal(HttpStatusCode.OK, released.StatusCode);
        await instructor.SubmitAsync($"{address}/{exam}", ("title", "중간시험"));
        var changed = await people.Site.DatabaseAsync(database => database.Set<Assignment>().AsNoTracking().SingleAsync(one => one.Id == exam, Token));
        Assert.Equal(("중간시험", "24:90", false), (changed.Title, changed.LateCredit, changed.HoldsResults(people.Site.Time.GetUtcNow())));
    }

    [Fact]
    public async Task A_page_from_before_an_update_takes_an_excuse_back()
    {
        var made = await people.ClassAsync();
        var (instructor, member) = (people[Who.Instructor], made.Members[Who.Learner].Id);
        var work = $"/classes/{made.Class.Id}/assignments/{made.Quiz.Id}/members/{member}";
        using (var excused = await instructor.CallAsync(HttpMethod.Put, "/api/v1" + work, new { excused = true, why = "예비군 훈련" })) Assert.Equal(HttpStatusCode.NoContent, excused.StatusCode);

        using var form = new FormUrlEncodedContent(new Dictionary<string, string>
        {
            ["grade"] = "",
            ["comment"] = "",
            ["dueAt"] = "",
            ["moreAttempts"] = "0",
            ["moreMinutes"] = "0",
            ["why"] = "훈련이 취소됨",
        });
        using var decided = await instructor.SendAsync(HttpMethod.Post, work, form);
        Assert.Equal(HttpStatusCode.SeeOther, decided.StatusCode);
        Assert.False(await people.Site.DatabaseAsync(database =>
            database.Set<AssignmentStanding>().Where(one => one.AssignmentId == made.Quiz.Id && one.MemberId == member).Select(one => one.Excused).SingleAsync(Token)));
    }

    private static Assignment Quiz(NewClass made, DateTimeOffset due, AttemptCounting counting, int weight, string late) => new()
    {
        Id = Guid.NewGuid(),
        ClassId = made.Class.Id,
        Kind = AssignmentKind.ChapterQuiz,
        Scope = "4",
        DueAt = due,
        ClosesAt = due.AddDays(3),
        Counting = counting,
        Weight = weight,
        LateCredit = late,
        CreatedAt = due,
    };

    private Task<List<ClassMember>> LearnersAsync(Guid classId) => people.Site.DatabaseAsync(async database =>
    {
        var learners = new List<ClassMember>();
        for (int at = 0; at < Learners; at++)
        {
            var user = new User { Id = Guid.NewGuid(), UserName = Guid.NewGuid().ToString(), DisplayName = $"학습자 {at}", CreatedAt = people.Site.Time.GetUtcNow() };
            database.Add(user);
            learners.Add(new ClassMember
            {
                Id = Guid.NewGuid(),
                ClassId = classId,
                UserId = user.Id,
                StudentNumber = (20270000 + at).ToString(CultureInfo.InvariantCulture),
                GroupName = $"{(at % 3) + 1}조",
                AddedAt = user.CreatedAt,
            });
        }

        database.AddRange(learners);
        await database.SaveChangesAsync(Token);
        return learners;
    });

    /// <summary>An attempt of 18 questions of which so many were right.</summary>
    private async Task HandInAsync(ClassMember learner, Assignment assignment, int right, DateTimeOffset at)
    {
        var attempt = new Attempt
        {
            Id = Guid.NewGuid(),
            LearnerId = learner.UserId!.Value,
            Kind = AttemptKind.ChapterQuiz,
            Scope = "4",
            Feedback = FeedbackTiming.End,
            ItemCount = 18,
            StartedAt = at.AddMinutes(-20),
            MaxPoints = "18",
        };
        await people.Site.Services.GetRequiredService<IDurableWriter>().WriteAsync(
            async database =>
            {
                await AttemptWrites.StartAsync(database, new NewAttempt(attempt, [], [], []));
                await AssignmentWrites.BeginAsync(database, new AssignedAttempt { AttemptId = attempt.Id, AssignmentId = assignment.Id, MemberId = learner.Id, ClosesAt = assignment.ClosesAt });
                return await AttemptWrites.GradeAsync(
                    database, ResultWriter.WithoutListeners, attempt.LearnerId, attempt.Id,
                    new NewGrades([], 0, 0, right.ToString(CultureInfo.InvariantCulture)), at);
            },
            Token);
    }

    private async Task DecideAsync(NewClass made, Assignment assignment, ClassMember learner, object decision)
    {
        using var answer = await people[Who.Instructor].CallAsync(HttpMethod.Put, $"/api/v1/classes/{made.Class.Id}/assignments/{assignment.Id}/members/{learner.Id}", decision);
        Assert.Equal(HttpStatusCode.NoContent, answer.StatusCode);
    }
}
