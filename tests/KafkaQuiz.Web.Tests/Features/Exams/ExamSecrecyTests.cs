using System.Net;
using System.Text.Json;
using KafkaQuiz.Content.Questions.Kinds;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Web.Tests.Features.Authoring.Banks;
using KafkaQuiz.Web.Tests.Features.Quizzes;
using KafkaQuiz.Web.Tests.Hosting;
using static KafkaQuiz.Web.Tests.Features.Exams.ExamRoom;

namespace KafkaQuiz.Web.Tests.Features.Exams;

/// <summary>Who sees the keys of an exam's questions.</summary>
[Trait("Category", "BothDatabases")]
public sealed class ExamSecrecyTests
{
    [Fact]
    public async Task Picked_questions_are_out_of_a_guests_practice_while_anybody_can_still_sit_the_exam()
    {
        await using var room = await OpenAsync();
        var learner = await room.EnrolAsync();
        var guest = room.Site.Browser();
        await CallAsync(guest, HttpMethod.Post, "/api/v1/guest");
        var bank = room.Site.Questions.Where(question => question.Section == "2.1").Select(question => question.Id).ToList();
        var (free, picked) = (bank[0], bank[1..]);
        var opensAt = room.Minute.AddHours(1);
        var exam = await room.AssignAsync(
            new { what = "questions", questions = new { pick = picked }, opensAt, dueAt = opensAt.AddHours(1), release = "by-hand" });
        await CallAsync(room.Instructor, HttpMethod.Post, exam + "/time", new { members = new[] { learner.Member }, minutes = 30 });
        var (earlier, askedEarlier) = await PractiseAsync(room, guest, "section-practice", "2.1");
        await room.SubmitAsync(new Examinee(guest, Guid.Empty), earlier);
        Assert.NotEmpty(askedEarlier.Intersect(picked));

        foreach (int minutes in new[] { 61, 70 })
        {
            room.Site.Time.Advance(TimeSpan.FromMinutes(minutes));
            Assert.Equal([free], (await PractiseAsync(room, guest, "section-practice", "2.1")).Asked);
            var (quiz, askedInQuiz) = await PractiseAsync(room, guest, "chapter-quiz", "2");
            Assert.Empty(askedInQuiz.Intersect(picked));
            await room.SubmitAsync(new Examinee(guest, Guid.Empty), quiz);
            var items = (await CallAsync(guest, HttpMethod.Get, $"/api/v1/attempts/{earlier}")).GetProperty("items").EnumerateArray();
            Assert.All(
                items.Where(item => item.GetProperty("question").GetProperty("id").GetString() != free),
                item => Assert.Equal(JsonValueKind.Null, item.GetProperty("outcome").ValueKind));
        }

        // The instructor can still try it.
        var trial = await CallAsync(room.Instructor, HttpMethod.Post, exam + "/try");
        await room.SubmitAsync(new Examinee(room.Instructor, Guid.Empty), trial.GetProperty("attempt").GetGuid());

        room.Site.Time.Advance(TimeSpan.FromMinutes(20));
        Assert.NotEmpty((await PractiseAsync(room, guest, "section-practice", "2.1")).Asked.Intersect(picked));
    }

    [Fact]
    public async Task An_examinee_who_is_an_instructor_elsewhere_gets_no_key_by_any_route_until_the_release()
    {
        await using var room = await OpenAsync();
        var (examinee, classmate) = (await room.EnrolAsync(Roles.Instructor), await room.EnrolAsync());
        var question = room.Site.Questions.OfType<SingleChoiceQuestion>().First().Id;

        // Her own class has asked the same question.
        var own = (await CallAsync(examinee.Browser, HttpMethod.Post, "/api/v1/classes", new { name = "내 수업", timeZone = "Asia/Seoul" }))
            .GetProperty("id").GetGuid();
        var quizId = (await CallAsync(
            examinee.Browser, HttpMethod.Post, $"/api/v1/classes/{own}/assignments", new { what = "questions", questions = new { pick = new[] { question } } }))
            .GetProperty("id").GetGuid();
        var quiz = $"/classes/{own}/assignments/{quizId}";
        var attempt = await BeginAsync(examinee, "/api/v1" + quiz);
        await room.SubmitAsync(examinee, attempt);
        string[] reports =
            [$"/analysis/questions/{question}", $"/analysis/questions/{question}/answers", $"{quiz}/analysis/{question}", $"{quiz}/analysis/{question}/answers"];
        var preview = $"/classes/{own}/questions?question={Uri.EscapeDataString(question)}";
        string[] routes = [.. reports, .. reports.Select(report => "/api/v1" + report), preview, $"/regrades/new?class={own}&question={question}"];
        var regrade = new { question, @class = own, mode = "full-marks", why = "확인" };

        var exam = await room.AssignAsync(new { what = "questions", questions = new { pick = new[] { question } }, release = "by-hand" });

        foreach (var route in routes)
            Assert.Equal((route, HttpStatusCode.Forbidden), (route, await StatusAsync(examinee.Browser, HttpMethod.Get, route)));
        Assert.Equal(HttpStatusCode.NotFound, await StatusAsync(examinee.Browser, HttpMethod.Get, $"/api/v1/classes/{own}/attempts/{attempt}"));
        Assert.Equal(HttpStatusCode.BadRequest, await StatusAsync(examinee.Browser, HttpMethod.Post, "/api/v1/regrades/preview", regrade));
        Assert.Equal(HttpStatusCode.BadRequest, await StatusAsync(examinee.Browser, HttpMethod.Post, "/api/v1/regrades", regrade));
        Assert.Equal(HttpStatusCode.BadRequest, await StatusAsync(examinee.Browser, HttpMethod.Post, $"/api/v1{quiz}/start"));
        var bank = (await CallAsync(examinee.Browser, HttpMethod.Post, "/api/v1/banks", new { name = "내 문제" })).GetProperty("key").GetString();
        Assert.Equal(HttpStatusCode.BadRequest, await StatusAsync(examinee.Browser, HttpMethod.Post, $"/api/v1/banks/{bank}/copies", new { question }));

        // A learner cannot find out from the refusal which questions were picked, and the exam's own instructor sees them.
        Assert.Equal(HttpStatusCode.NotFound, await StatusAsync(classmate.Browser, HttpMethod.Get, preview));
        Assert.Equal(HttpStatusCode.OK, await StatusAsync(room.Instructor, HttpMethod.Get, reports[0]));

        await CallAsync(room.Instructor, HttpMethod.Post, exam + "/release");
        Assert.Equal(HttpStatusCode.Forbidden, await StatusAsync(examinee.Browser, HttpMethod.Get, preview));
        await room.SubmitAsync(examinee, await BeginAsync(examinee, exam));
        foreach (var route in routes)
            Assert.Equal((route, HttpStatusCode.OK), (route, await StatusAsync(examinee.Browser, HttpMethod.Get, route)));
    }

    [Fact]
    public async Task A_shared_bank_is_closed_to_a_colleague_while_she_sits_an_exam_from_it()
    {
        await using var room = await OpenAsync();
        var colleague = await room.EnrolAsync(Roles.Instructor);
        var email = (await CallAsync(colleague.Browser, HttpMethod.Get, "/api/v1/me")).GetProperty("email").GetString();
        var bank = await room.Instructor.CreateBankAsync();
        await room.Instructor.PublishAsync(bank, "leader");
        await CallAsync(room.Instructor, HttpMethod.Put, $"/api/v1/banks/{bank}/shares", new { email, access = "read" });
        var address = $"/api/v1/banks/{bank}/questions/leader";

        var exam = await room.AssignAsync(new { what = "questions", questions = new { pick = new[] { bank + "/leader" } }, release = "by-hand" });

        Assert.Equal(HttpStatusCode.Forbidden, await StatusAsync(colleague.Browser, HttpMethod.Get, address));
        Assert.Equal(HttpStatusCode.OK, await StatusAsync(room.Instructor, HttpMethod.Get, address));
        await CallAsync(room.Instructor, HttpMethod.Post, exam + "/release");
        Assert.Equal(HttpStatusCode.Forbidden, await StatusAsync(colleague.Browser, HttpMethod.Get, address));
        await room.SubmitAsync(colleague, await BeginAsync(colleague, exam));
        Assert.Equal(HttpStatusCode.OK, await StatusAsync(colleague.Browser, HttpMethod.Get, address));
    }

    private static async Task<(Guid Attempt, List<string> Asked)> PractiseAsync(ExamRoom room, TestBrowser browser, string kind, string scope)
    {
        var begun = await CallAsync(browser, HttpMethod.Post, "/api/v1/attempts", new { kind, scope });
        var attempt = begun.GetProperty("attempt").GetProperty("id").GetGuid();
        return (attempt, [.. (await QuizPlayer.VariantsAsync(room.Site, attempt)).Select(variant => variant.QuestionId)]);
    }
}
