using System.Text.Json;
using KafkaQuiz.Assessment;
using KafkaQuiz.Data;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Web.Features.Quizzes;
using KafkaQuiz.Web.Tests.Features.Classes;
using KafkaQuiz.Web.Tests.Features.Exams;
using KafkaQuiz.Web.Tests.Features.Quizzes;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using static KafkaQuiz.Web.Tests.Features.Exams.ExamRoom;

namespace KafkaQuiz.Web.Tests.Features.Grades;

/// <summary>Somebody outside a class has answered a question that its exam then picks.</summary>
[Trait("Category", "BothDatabases")]
public sealed class DeferredGradeTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("chapter-quiz", "4", true)]
    [InlineData("chapter-quiz", "4", false)]
    [InlineData("section-practice", "4.3", true)]
    public async Task A_stranger_submits_and_only_the_questions_of_exams_wait_for_their_ends(string kind, string scope, bool comesBack)
    {
        await using var room = await OpenAsync();
        var stranger = new Examinee(room.Site.Browser(), Guid.Empty);
        await ClassPeople.AccountAsync(room.Site, stranger.Browser, Roles.Learner);
        var begun = await CallAsync(stranger.Browser, HttpMethod.Post, "/api/v1/attempts", new { kind, scope });
        var id = begun.GetProperty("attempt").GetProperty("id").GetGuid();
        await room.AnswerAsync(stranger, id);
        var asked = (await QuizPlayer.VariantsAsync(room.Site, id)).ToList();
        string[] exams = [await AssignExamAsync(room, asked[0].QuestionId), await AssignExamAsync(room, asked[1].QuestionId)];

        var submitted = await CallAsync(stranger.Browser, HttpMethod.Post, $"/api/v1/attempts/{id}/submit");
        Assert.True(submitted.GetProperty("attempt").GetProperty("hasDeferredGrades").GetBoolean());
        var hidden = submitted.GetProperty("items").EnumerateArray()
            .Where(item => item.GetProperty("outcome").ValueKind is JsonValueKind.Null);
        Assert.Equal([1, 2], hidden.Select(item => item.GetProperty("position").GetInt32()));
        Assert.NotNull((await stranger.Browser.OpenAsync($"/attempts/{id}")).QuerySelector("#deferred-grades"));
        await AssertWaitingAsync(2);

        await CallAsync(room.Instructor, HttpMethod.Post, exams[1] + "/close");
        await AssertWaitingAsync(1);
        await CallAsync(room.Instructor, HttpMethod.Post, exams[0] + "/close");
        await AssertWaitingAsync(0);

        async Task AssertWaitingAsync(int waiting)
        {
            await using var services = room.Site.Services.CreateAsyncScope();
            var database = services.ServiceProvider.GetRequiredService<KafkaQuizDbContext>();
            var job = services.ServiceProvider.GetRequiredService<GradeDeferredAnswers>();
            if (comesBack) await stranger.Browser.OpenAsync($"/attempts/{id}");
            else await job.HandleAllAsync(GradeDeferredAnswers.FindWaiting(database), Token);

            var attempt = await database.Set<Attempt>().AsNoTracking().SingleAsync(row => row.Id == id, Token);
            Assert.Equal(Fraction.Of(asked.Skip(waiting).Sum(variant => variant.Points)), Fraction.Parse(attempt.Points!));
            Assert.Equal(waiting > 0, attempt.HasDeferredGrades);
            Assert.Equal(asked.Count - waiting, await database.Set<NewestGrade>().CountAsync(grade => grade.AttemptId == id, Token));
        }
    }

    [Fact]
    public async Task The_instructor_is_told_what_hand_picked_questions_mean_for_others_until_the_exam_closes()
    {
        await using var room = await OpenAsync();
        string exam = await AssignExamAsync(room, room.Site.Questions[0].Id);
        string page = exam["/api/v1".Length..];
        Assert.NotNull((await room.Instructor.OpenAsync(page)).QuerySelector("#effect-on-others"));

        await CallAsync(room.Instructor, HttpMethod.Post, exam + "/close");
        Assert.Null((await room.Instructor.OpenAsync(page)).QuerySelector("#effect-on-others"));
    }

    private static Task<string> AssignExamAsync(ExamRoom room, string question) =>
        room.AssignAsync(new { what = "questions", questions = new { pick = new[] { question } }, release = "by-hand" });
}
