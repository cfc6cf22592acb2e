using KafkaQuiz.Data.Classes;
using KafkaQuiz.Web.Tests.Features.Classes;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Web.Tests.Features.Grades;

/// <summary>A change looks its members up in groups of 50, or reads the whole class if it has more than 100. Both have the same effect.</summary>
[Trait("Category", "Slow")]
[Trait("Category", "BothDatabases")]
public sealed class BulkChangeTests(ClassPeople people) : IClassFixture<ClassPeople>
{
    public static TheoryData<int> Sizes => [1, 21, 51, 100, 101];

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Theory]
    [MemberData(nameof(Sizes))]
    public async Task Extra_time_adds_up_for_the_chosen_learners_and_moves_their_attempts_and_the_release(int size)
    {
        var (term, members) = await CreateClassAsync(size);
        var dueAt = DateTimeOffset.FromUnixTimeSeconds(people.Site.Time.GetUtcNow().AddDays(1).ToUnixTimeSeconds() / 60 * 60);
        var created = await term.CallAsync(HttpMethod.Post, "/assignments", new { what = "quiz:5", minutes = 30, dueAt, release = "when-closed" });
        var exam = created.GetProperty("id").GetGuid();
        await term.CallAsync(HttpMethod.Post, $"/assignments/{exam}/start", who: Who.Learner);
        await term.CallAsync(HttpMethod.Post, $"/assignments/{exam}/time", new { members, minutes = 5, why = "정전" });
        var before = await ReadTimesAsync(exam);

        await term.CallAsync(HttpMethod.Post, $"/assignments/{exam}/time", new { members, minutes = 7, why = "정전" });

        var standings = await ReadStandingsAsync(exam);
        Assert.Equal(members.Order(), standings.Select(standing => standing.MemberId).Order());
        Assert.All(standings, standing => Assert.Equal(12, standing.MoreMinutes));
        Assert.Equal((before.AttemptEnd.AddMinutes(7), before.Release.AddMinutes(7)), await ReadTimesAsync(exam));
    }

    [Theory]
    [MemberData(nameof(Sizes))]
    public async Task Grades_replace_those_of_the_chosen_learners_only_if_they_are_as_expected(int size)
    {
        var (term, members) = await CreateClassAsync(size);
        var assignment = await term.AddOfflineAsync("시험");

        await term.CallAsync(HttpMethod.Put, "/grades", Change(expected: "", grade: "40"));
        await term.CallAsync(HttpMethod.Put, "/grades", Change(expected: "40", grade: "90"));
        string refusal = await term.RefusedAsync(HttpMethod.Put, "/grades", Change(expected: "40", grade: "10"));

        Assert.Contains("현재 90", refusal, StringComparison.Ordinal);
        var standings = await ReadStandingsAsync(assignment);
        Assert.Equal(members.Order(), standings.Select(standing => standing.MemberId).Order());
        Assert.All(standings, standing => Assert.Equal(900_000, standing.Given));

        object Change(string expected, string grade) =>
            new { cells = members.Select(member => new { assignment, member, expected, grade }), why = "채점" };
    }

    private async Task<(GradedClass Term, List<Guid> Chosen)> CreateClassAsync(int chosen)
    {
        var term = await GradedClass.CreateAsync(people);
        var now = people.Site.Time.GetUtcNow();
        var roster = Enumerable.Range(0, 110)
            .Select(number => new ClassMember { Id = Guid.NewGuid(), ClassId = term.Made.Class.Id, Name = $"Learner {number}", AddedAt = now })
            .ToList();
        await people.Site.DatabaseAsync(database =>
        {
            database.AddRange(roster);
            return database.SaveChangesAsync(Token);
        });
        return (term, [.. roster.Take(chosen - 1).Select(member => member.Id), term.Member(Who.Learner)]);
    }

    private Task<List<AssignmentStanding>> ReadStandingsAsync(Guid assignment) => people.Site.DatabaseAsync(database =>
        database.Set<AssignmentStanding>().Where(standing => standing.AssignmentId == assignment).ToListAsync(Token));

    private Task<(DateTimeOffset AttemptEnd, DateTimeOffset Release)> ReadTimesAsync(Guid exam) => people.Site.DatabaseAsync(async database =>
    {
        var attempt = await database.Set<AssignedAttempt>().SingleAsync(row => row.AssignmentId == exam, Token);
        var assignment = await database.Set<Assignment>().SingleAsync(row => row.Id == exam, Token);
        return (attempt.ClosesAt!.Value, assignment.ReleaseAt!.Value);
    });
}
