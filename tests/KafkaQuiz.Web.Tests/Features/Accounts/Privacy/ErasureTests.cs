using System.Text.Json;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Content.Questions.Kinds;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Privacy;
using KafkaQuiz.Data.Regrades;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Accounts.Privacy;
using KafkaQuiz.Web.Tests.Features.Classes;
using KafkaQuiz.Web.Tests.Features.Insights.Analysis;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace KafkaQuiz.Web.Tests.Features.Accounts.Privacy;

/// <summary>What is left of people whose data was erased: results and figures, and nothing that tells whose they were.</summary>
[Trait("Category", "BothDatabases")]
public sealed class ErasureTests(ClassPeople people) : IClassFixture<ClassPeople>
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_deleted_account_leaves_its_result_in_the_gradebook_without_a_name()
    {
        var made = await people.ClassAsync();
        var member = made.Members[Who.Classmate];
        var email = await people.Site.DatabaseAsync(async database =>
        {
            database.Add(new AssignmentStanding { AssignmentId = made.Quiz.Id, MemberId = member.Id, Earned = 750_000, Comment = "발표도 좋았습니다" });
            database.Add(new ClassMessage { Id = Guid.NewGuid(), AssignmentId = made.Quiz.Id, MemberId = member.Id, Text = "김하나 학생, 5분 남았어요", At = people.Site.Time.GetUtcNow() });
            await database.SaveChangesAsync(Token);
            return await database.Users.Where(user => user.Id == member.UserId).Select(user => user.Email).SingleAsync(Token);
        });
        var (learner, instructor) = (people[Who.Classmate], people[Who.Instructor]);
        await learner.OpenAsync("/account");
        await learner.SubmitAsync("/account/delete", ("email", email!), ("password", AccountSteps.Password));
        // Whatever counts results anew: the work from which this one followed is gone.
        await people.Site.Services.GetRequiredService<IDurableWriter>().WriteAsync(
            async state =>
            {
                await ResultWriter.WithoutListeners.RecountAsync(
                    state, made.Quiz.Id, member.Id, ResultCause.NewWork, DateTimeOffset.MinValue);
                return true;
            },
            Token);

        await instructor.OpenAsync($"/classes/{made.Class.Id}/grades");
        var row = Assert.Single(instructor.Page.QuerySelectorAll(".gradebook tbody tr"), row => row.TextContent.Contains("삭제된 학습자", StringComparison.Ordinal));
        Assert.Contains("75", row.TextContent, StringComparison.Ordinal);
        var (left, standing) = await people.Site.DatabaseAsync(async database => (
            await database.Set<ClassMember>().AsNoTracking().SingleAsync(one => one.Id == member.Id, Token),
            await database.Set<AssignmentStanding>().AsNoTracking().SingleAsync(one => one.MemberId == member.Id, Token)));
        Assert.Null(left.UserId);
        Assert.Equal("", left.Name + left.Email + left.StudentNumber + left.Department + left.GroupName + standing.Comment);
        Assert.False(await people.Site.DatabaseAsync(database => database.Set<ClassMessage>().AnyAsync(message => message.MemberId == member.Id, Token)));
    }

    [Fact]
    public async Task The_item_analysis_still_counts_a_deleted_learner_and_what_they_typed_is_gone()
    {
        var site = people.Site;
        var question = site.Questions.OfType<ShortTextQuestion>().First();
        var learners = new Class(site);
        var learner = (await learners.EnrolAsync(1))[0];
        var attempt = await learners.AnswerAsync(learner, AttemptKind.ChapterQuiz, question.Section.Split('.')[0], (question.Vary(1), Response.Of("text", "저는 김하나입니다")));
        var now = site.Time.GetUtcNow();
        await site.DatabaseAsync(async database =>
        {
            var classroom = new Classroom { Id = Guid.NewGuid(), Name = "분산 시스템", TimeZone = "Asia/Seoul", CreatedAt = now };
            var member = new ClassMember { Id = Guid.NewGuid(), ClassId = classroom.Id, UserId = learner, AddedAt = now };
            var assignment = new Assignment { Id = Guid.NewGuid(), ClassId = classroom.Id, Scope = "4", CreatedAt = now };
            database.AddRange(
                classroom, member, assignment, new AssignedAttempt { AttemptId = attempt, AssignmentId = assignment.Id, MemberId = member.Id, HandedInAt = now },
                new RegradeRequest { Id = Guid.NewGuid(), AttemptId = attempt, Position = 1, AskedAt = now, Why = "저는 김하나입니다" });
            await database.SaveChangesAsync(Token);
            database.ChangeTracker.Clear();
            await database.InOneTransactionAsync(
                () => Erasure.AccountAsync(database, ResultWriter.WithoutListeners, learner, site.Time.GetUtcNow(), Token), Token);
            return true;
        });

        var report = await people[Who.Instructor].Http.GetFromJsonAsync<JsonElement>(new Uri($"/api/v1/analysis/questions/{question.Id}?from=quizzes", UriKind.Relative), Token);
        Assert.Equal(1, report.GetProperty("figures").GetProperty("facility").GetProperty("n").GetInt32());
        Assert.False(await site.DatabaseAsync(database => database.Set<ResponseEntry>().AnyAsync(answer => EF.Functions.Like(answer.Value, "%김하나%"), Token)));
        Assert.False(await site.DatabaseAsync(database => database.Users.AnyAsync(user => user.Id == learner, Token)));
        Assert.False(await site.DatabaseAsync(database => database.Set<RegradeRequest>().AnyAsync(request => request.AttemptId == attempt, Token)));

        // What nobody can read is not graded again.
        using var regraded = await people[Who.Administrator].CallAsync(HttpMethod.Post, "/api/v1/regrades", new { question = question.Id, mode = "full-marks", why = "…" });
        Assert.True(regraded.IsSuccessStatusCode);
        Assert.Equal(1, await site.DatabaseAsync(database => database.Set<Grade>().CountAsync(grade => grade.AttemptId == attempt, Token)));
    }

    [Fact]
    public async Task A_class_forgets_its_learners_when_it_has_been_archived_for_the_months_that_are_set()
    {
        await using var site = new TestSite().With("KAFKAQUIZ_KEEP_CLASSES_MONTHS", "6").Without<OldDataTimer>();
        var now = site.Time.GetUtcNow();
        var classes = new[] { 7, 5 }.Select(months => new Classroom { Id = Guid.NewGuid(), Name = "분산 시스템", TimeZone = "Asia/Seoul", CreatedAt = now, ArchivedAt = now.AddMonths(-months) }).ToList();
        // Somebody learns in a class that runs as well.
        var running = new Classroom { Id = Guid.NewGuid(), Name = "데이터 공학", TimeZone = "Asia/Seoul", CreatedAt = now };
        var learner = new User { Id = Guid.NewGuid(), UserName = "learner", DisplayName = "박둘", CreatedAt = now };
        await site.DatabaseAsync(async database =>
        {
            database.AddRange(classes);
            database.AddRange(running, learner);
            database.AddRange(classes.Select(one => new ClassMember { Id = Guid.NewGuid(), ClassId = one.Id, Name = "김하나", StudentNumber = "20271001", AddedAt = now }));
            database.AddRange(new[] { classes[0], running }.Select(one => new ClassMember { Id = Guid.NewGuid(), ClassId = one.Id, UserId = learner.Id, AddedAt = now }));
            return await database.SaveChangesAsync(Token);
        });

        await using var scope = site.Services.CreateAsyncScope();
        var data = scope.ServiceProvider.GetRequiredService<OldData>();
        Assert.Equal((2, 0), await data.EraseAsync(Token));
        Assert.Equal((0, 0), await data.EraseAsync(Token));

        var kept = await site.DatabaseAsync(database => database.Set<ClassMember>().AsNoTracking().SingleAsync(member => member.Name == "김하나", Token));
        Assert.Equal(classes[1].Id, kept.ClassId);
        Assert.Equal(running.Id, await site.DatabaseAsync(database => database.Set<ClassMember>().Where(member => member.UserId == learner.Id).Select(member => member.ClassId).SingleAsync(Token)));
    }
}
