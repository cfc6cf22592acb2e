using System.Net;
using System.Text.Json;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Web.Tests.Features.Accounts;
using KafkaQuiz.Web.Tests.Features.Quizzes;
using Microsoft.EntityFrameworkCore;
using static KafkaQuiz.Web.Tests.Features.Exams.ExamRoom;

namespace KafkaQuiz.Web.Tests.Features.Exams;

/// <summary>An exam's access code, order, points, audience and log of devices.</summary>
[Trait("Category", "Slow")]
[Trait("Category", "BothDatabases")]
public sealed class ExamOptionTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(ExamKind.Quiz)]
    [InlineData(ExamKind.Practical)]
    public async Task An_access_code_is_needed_to_begin_but_not_to_continue_and_learners_read_it_nowhere(ExamKind kind)
    {
        await using var room = await OpenAsync();
        var learner = await room.EnrolAsync();
        var exam = await TestExam.AssignPlainAsync(room, kind, new { attempts = 1, accessCode = "Room 4711" });
        var page = room.Address["/api/v1".Length..];

        Assert.Equal(HttpStatusCode.BadRequest, await StatusAsync(learner.Browser, HttpMethod.Post, exam.Address + "/start"));
        Assert.Equal(
            HttpStatusCode.BadRequest,
            await StatusAsync(learner.Browser, HttpMethod.Post, exam.Address + "/start", new { accessCode = "4711" }));
        string record = $"{exam.Address}/members/{learner.Member}";
        foreach (var address in new[] { "/", page, room.Address + "/assignments", record, "/api/v1/me/export" })
            Assert.DoesNotContain("Room 4711", await learner.Browser.Http.GetStringAsync(new Uri(address, UriKind.Relative), Token), StringComparison.Ordinal);

        await learner.Browser.OpenAsync(page);
        var start = exam.Page + "/start";
        await learner.Browser.SubmitAsync(start, ("accessCode", "room 4712"));
        Assert.Equal(HttpStatusCode.UnprocessableEntity, learner.Browser.Status);
        await learner.Browser.SubmitAsync(start, ("accessCode", " ｒoom4711"));
        await exam.StartAsync(learner);
        Assert.StartsWith(exam.GetWorkPage(learner), learner.Browser.Address, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_numbered_answer_is_saved_until_the_time_is_up_and_not_after()
    {
        await using var room = await OpenAsync();
        var learner = await room.EnrolAsync();
        var attempt = await BeginAsync(learner, await room.AssignAsync(new { what = "quiz:4", minutes = 10 }));
        string address = $"/api/v1/attempts/{attempt}/responses/1";

        await CallAsync(learner.Browser, HttpMethod.Put, address, new { sequence = 1, response = new { } });
        room.Site.Time.Advance(TimeSpan.FromMinutes(10));
        var late = await StatusAsync(learner.Browser, HttpMethod.Put, address, new { sequence = 2, response = new { } });

        Assert.Equal(HttpStatusCode.Conflict, late);
        Assert.Equal(1, await room.Site.DatabaseAsync(database => database.Set<ResponseEntry>().CountAsync(Token)));
    }

    [Fact]
    public async Task Everybody_gets_a_fixed_order_and_the_points_that_were_set_also_in_a_regrade()
    {
        await using var room = await OpenAsync();
        var picked = room.Site.Questions.Where(question => question.Section == "1.1").Take(4).Select(question => question.Id).Reverse().ToList();
        var points = new Dictionary<string, decimal> { [picked[0]] = 10, [picked[1]] = 2.5m, [picked[2]] = 1, [picked[3]] = 0.5m, ["4.3"] = 3 };
        var draw = new[] { new { @from = "4.3", count = 2 } };
        var exam = await room.AssignAsync(new { what = "questions", questions = new { pick = picked, draw, fixedOrder = true, points } });
        Examinee[] learners = [await room.EnrolAsync(), await room.EnrolAsync()];

        foreach (var learner in learners)
        {
            var attempt = await BeginAsync(learner, exam);
            var asked = (await CallAsync(learner.Browser, HttpMethod.Get, $"/api/v1/attempts/{attempt}")).GetProperty("items").EnumerateArray()
                .Select(item => item.GetProperty("question")).ToList();
            Assert.Equal(picked, asked.Take(4).Select(question => question.GetProperty("id").GetString()));
            Assert.Equal([10, 2.5m, 1, 0.5m, 3, 3], asked.Select(question => question.GetProperty("points").GetDecimal()));
            await room.SubmitAsync(learner, attempt, knows: id => id == picked[0]);
            Assert.Equal(50m, await ResultAsync(learner, exam));
        }

        await CallAsync(room.Instructor, HttpMethod.Post, "/api/v1/regrades", new { question = picked[1], @class = room.ClassId, mode = "full-marks", why = "오류" });
        Assert.Equal(62.5m, await ResultAsync(learners[0], exam));

        // Another quiz asks the same question for its own points, and the analysis still sees three right answers.
        var plain = await room.AssignAsync(new { what = "questions", questions = new { pick = picked.Take(1) } });
        var third = await room.EnrolAsync();
        var other = await BeginAsync(third, plain);
        Assert.NotEqual(10, Assert.Single(await QuizPlayer.VariantsAsync(room.Site, other)).Points);
        await room.SubmitAsync(third, other);
        var report = await CallAsync(room.Instructor, HttpMethod.Get, $"/api/v1/analysis/questions/{picked[0]}?from=quizzes");
        var facility = report.GetProperty("figures").GetProperty("facility");
        Assert.Equal((3, 1.0), (facility.GetProperty("n").GetInt32(), facility.GetProperty("value").GetDouble()));
    }

    [Theory]
    [InlineData("4.3", "0")]
    [InlineData("4.3", "1.005")]
    [InlineData("4.3", "1001")]
    [InlineData("4.2", "1")]
    public async Task Points_that_are_out_of_range_or_for_nothing_are_refused(string entry, string points)
    {
        await using var room = await OpenAsync();
        var questions = new
        {
            draw = new[] { new { @from = "4.3", count = 2 } },
            points = new Dictionary<string, decimal> { [entry] = JsonSerializer.Deserialize<decimal>(points) },
        };

        var status = await StatusAsync(room.Instructor, HttpMethod.Post, room.Address + "/assignments", new { what = "questions", questions });

        Assert.Equal(HttpStatusCode.BadRequest, status);
    }

    [Fact]
    public async Task The_form_sets_order_points_code_and_audience_and_keeps_them_when_it_is_saved_again()
    {
        await using var room = await OpenAsync();
        await room.EnrolAsync(group: "A", team: "1조");
        var picked = room.Site.Questions.Take(2).Select(question => question.Id).ToList();
        var form = (await room.AssignAsync(new { what = "questions", questions = new { pick = picked } }))["/api/v1".Length..];

        await room.Instructor.OpenAsync(form);
        await room.Instructor.SubmitAsync(
            form, ("fixedOrder", "1"), ($"number.{picked[0]}", "3"), ($"points.{picked[1]}", "2.5"), ("accessCode", "kafka"), ("audienceTeam", "1조"));
        await room.Instructor.OpenAsync(form);
        await room.Instructor.SubmitAsync(form, ("draw.4.3", "1"));

        var stored = await room.Site.DatabaseAsync(database => database.Set<Assignment>().SingleAsync(Token));
        var plan = QuizPlan.Read(stored.Questions);
        Assert.Equal([picked[1], picked[0]], plan.Picked);
        Assert.Equal((true, 3, new KeyValuePair<string, decimal>(picked[1], 2.5m)), (plan.FixedOrder, plan.Count, Assert.Single(plan.Points)));
        Assert.Equal(("kafka", "", "1조"), (stored.AccessCode, stored.AudienceGroup, stored.AudienceTeam));
    }

    [Theory]
    [InlineData(ExamKind.Quiz)]
    [InlineData(ExamKind.Practical)]
    public async Task An_assignment_for_one_section_is_neither_shown_to_another_nor_missing_there(ExamKind kind)
    {
        await using var room = await OpenAsync();
        var (inside, absent, outside) = (await room.EnrolAsync(group: "A"), await room.EnrolAsync(group: "A"), await room.EnrolAsync(group: "B"));
        var misspelt = new { what = "quiz:4", audienceGroup = "C" };
        Assert.Equal(HttpStatusCode.BadRequest, await StatusAsync(room.Instructor, HttpMethod.Post, room.Address + "/assignments", misspelt));
        var exam = await TestExam.AssignPlainAsync(room, kind, new { audienceGroup = "A" });

        Assert.Empty((await CallAsync(outside.Browser, HttpMethod.Get, room.Address + "/assignments")).EnumerateArray());
        Assert.Equal(HttpStatusCode.NotFound, await StatusAsync(outside.Browser, HttpMethod.Post, exam.Address + "/start"));
        Assert.Equal(
            HttpStatusCode.NotFound,
            await StatusAsync(outside.Browser, HttpMethod.Get, $"{exam.Address}/members/{outside.Member}"));
        Assert.DoesNotContain(
            $"{outside.Member}",
            (await CallAsync(room.Instructor, HttpMethod.Get, exam.Address + "/live")).GetRawText(), StringComparison.Ordinal);
        await exam.SitAsync(inside);
        room.Site.Time.Advance(TimeSpan.FromSeconds(1));
        await exam.PostAsync("/close");

        var missing = (await CallAsync(room.Instructor, HttpMethod.Get, room.Address + "/grades")).GetProperty("learners").EnumerateArray()
            .Where(row => row.GetProperty("results")[0].GetProperty("missing").GetBoolean());
        Assert.Equal(absent.Member, Assert.Single(missing).GetProperty("member").GetGuid());

        // A learner who is no longer in the audience keeps the grade.
        await exam.EditAsync(new { audienceGroup = "B" });
        Assert.Equal(100m, await exam.ReadResultAsync(inside));
    }

    [Fact]
    public async Task A_second_sign_in_during_an_exam_is_logged_once_and_none_after_it()
    {
        await using var room = await OpenAsync();
        var learner = await room.EnrolAsync();
        var email = await room.Site.DatabaseAsync(database => (
            from member in database.Set<ClassMember>()
            where member.Id == learner.Member
            join user in database.Users on member.UserId equals (Guid?)user.Id
            select user.Email!).SingleAsync(Token));
        var (phone, later) = (room.Site.Browser(), room.Site.Browser());
        await phone.SignInAsync(email);
        var exam = await room.AssignAsync(new { what = "quiz:4", minutes = 60 });
        var attempt = await BeginAsync(learner, exam);
        await learner.Browser.OpenAsync($"/attempts/{attempt}");
        Assert.Equal(1, await DeviceCountAsync());

        await phone.OpenAsync($"/attempts/{attempt}");
        await room.SubmitAsync(learner with { Browser = phone }, attempt);
        await later.SignInAsync(email);
        await later.OpenAsync($"/attempts/{attempt}");

        Assert.Equal(2, await DeviceCountAsync());
        await room.Instructor.OpenAsync(exam["/api/v1".Length..] + "/live");
        await room.Instructor.OpenAsync(room.Instructor.Page.QuerySelector("#second-devices a")!.GetAttribute("href")!);
        Assert.Contains("기기 2대에서 접속", room.Instructor.Text, StringComparison.Ordinal);

        async Task<int> DeviceCountAsync() =>
            (await CallAsync(room.Instructor, HttpMethod.Get, $"{exam}/members/{learner.Member}")).GetProperty("devices").GetArrayLength();
    }
}
