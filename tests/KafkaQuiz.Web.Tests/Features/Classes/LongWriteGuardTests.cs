using KafkaQuiz.Data.Classes;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Tests.Features.Grades;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Web.Tests.Features.Classes;

/// <summary>Changes to a whole class while another class sits an exam.</summary>
public abstract class LongWriteGuardTests(ClassPeople people)
{
    protected const string Finalise = "/final-grades/finalise";
    protected const string Refusal = "까지 시험이 진행됩니다";

    protected ClassPeople People => people;

    protected static CancellationToken Token => TestContext.Current.CancellationToken;

    private protected async Task<GradedClass> CreateLargeClassAsync()
    {
        var term = await GradedClass.CreateAsync(people);
        var now = people.Site.Time.GetUtcNow();
        await people.Site.DatabaseAsync(database =>
        {
            database.AddRange(Enumerable.Range(0, LongWriteGuard.MaxLearners).Select(number =>
                new ClassMember { Id = Guid.NewGuid(), ClassId = term.Made.Class.Id, Name = $"Learner {number}", AddedAt = now }));
            return database.SaveChangesAsync(Token);
        });
        await term.AddOfflineAsync("시험");
        return term;
    }

    private protected Task<List<Guid>> ListLearnersAsync(GradedClass term) => people.Site.DatabaseAsync(database =>
        database.EnrolledLearners().Where(member => member.ClassId == term.Made.Class.Id).Select(member => member.Id).ToListAsync(Token));

    protected void EndExam() => people.Site.Time.Advance(TimeSpan.FromMinutes(6));

    protected async Task StartExamAsync()
    {
        var other = await GradedClass.CreateAsync(people);
        var exam = await other.CallAsync(HttpMethod.Post, "/assignments", new { what = "quiz:5", minutes = 5 });
        await other.CallAsync(HttpMethod.Post, $"/assignments/{exam.GetProperty("id")}/start", who: Who.Learner);
    }
}

[Trait("Category", "Slow")]
public sealed class LongWriteGuardOnSqliteTests(ClassPeople people) : LongWriteGuardTests(people), IClassFixture<ClassPeople>
{
    [Fact]
    public async Task Only_long_changes_to_a_large_class_are_refused_and_only_until_the_exam_ends()
    {
        TestSite.SkipOnServer();
        var (large, finalised) = (await CreateLargeClassAsync(), await CreateLargeClassAsync());
        var small = await GradedClass.CreateAsync(People);
        await small.AddOfflineAsync("시험");
        await finalised.CallAsync(HttpMethod.Post, Finalise, new { blanksAsZero = true });
        var roster = Enumerable.Range(0, 30).Select(number => new { studentNumber = $"{20990000 + number}", group = "A" }).ToList();
        await large.CallAsync(HttpMethod.Post, "/members", new { people = roster });
        var regrouped = roster.ConvertAll(person => person with { group = "Moved" });
        var everybody = await ListLearnersAsync(large);
        await StartExamAsync();

        await AssertRefusedAsync(large, Finalise, new { blanksAsZero = true });
        await AssertRefusedAsync(large, "/mail", new { members = everybody, subject = "과제", text = "제출하세요." });
        await AssertRefusedAsync(large, "/final-grades/publish", new { appealsUntil = "2099-01-01T00:00", blanksAsZero = true });
        await AssertRefusedAsync(large, "/schedule/shift", new { from = "2020-01-01", days = 7 });
        await AssertRefusedAsync(large, "/members", new { people = regrouped });
        await AssertRefusedAsync(large, $"/final-grades/{large.Member(Who.Learner)}/reply", new { reply = "확인했습니다" });
        await AssertRefusedAsync(finalised, "/final-grades/reopen", new { why = "재채점" });
        await AssertRefusedAsync(large, "/schedule", new { plan = "fifteen-weeks", firstDay = "2099-03-02", existing = "keep" });
        var crowd = Enumerable.Range(0, LongWriteGuard.MaxLearners + 1).Select(number => new { studentNumber = $"{20980000 + number}" });
        await AssertRefusedAsync(small, "/members", new { people = crowd });
        await finalised.CallAsync(HttpMethod.Put, "/archived", new { archived = true });
        Assert.Contains("까지 시험이", await finalised.RefusedAsync(HttpMethod.Put, "/archived", new { archived = false }), StringComparison.Ordinal);

        await large.CallAsync(HttpMethod.Post, "/mail", new { members = new[] { large.Member(Who.Learner) }, subject = "과제", text = "제출하세요." });
        await small.CallAsync(HttpMethod.Post, Finalise, new { blanksAsZero = true });
        await large.CallAsync(HttpMethod.Post, "/members", new { people = regrouped.Take(1) });
        Assert.Equal(1, await People.Site.DatabaseAsync(database =>
            database.Set<ClassMember>().CountAsync(member => member.GroupName == "Moved", Token)));

        EndExam();
        await large.CallAsync(HttpMethod.Post, Finalise, new { blanksAsZero = true });
    }

    private static async Task AssertRefusedAsync(GradedClass term, string path, object body) =>
        Assert.Contains(Refusal, await term.RefusedAsync(HttpMethod.Post, path, body), StringComparison.Ordinal);
}

[Trait("Category", "PostgreSql")]
[Trait("Category", "Long")]
public sealed class LongWriteGuardOnPostgreSqlTests(ClassPeopleOnPostgreSql people)
    : LongWriteGuardTests(people), IClassFixture<ClassPeopleOnPostgreSql>
{
    [Fact]
    public async Task A_large_class_is_finalised_during_an_exam()
    {
        var large = await CreateLargeClassAsync();
        await StartExamAsync();

        await large.CallAsync(HttpMethod.Post, Finalise, new { blanksAsZero = true });

        Assert.True(await People.Site.DatabaseAsync(database =>
            database.Set<Classroom>().AnyAsync(row => row.Id == large.Made.Class.Id && row.FinalisedAt != null, Token)));
    }
}
