using KafkaQuiz.Assessment.Assignments;
using KafkaQuiz.Data.Classes;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Data.Tests.Classes;

public sealed class WithheldAssignmentsOnSqliteTests(TemporaryDatabase database)
    : WithheldAssignmentsTests(database), IClassFixture<TemporaryDatabase>;

[Trait("Category", "PostgreSql")]
public sealed class WithheldAssignmentsOnPostgreSqlTests(PostgreSqlDatabase database)
    : WithheldAssignmentsTests(database), IClassFixture<PostgreSqlDatabase>;

public abstract class WithheldAssignmentsTests(ITestDatabase database)
{
    private static readonly DateTimeOffset origin = new(2027, 3, 2, 9, 0, 0, TimeSpan.Zero);

    /// <summary>Small steps make equal and nearly equal times frequent, which is where a comparison of stored times goes wrong.</summary>
    private static readonly TimeSpan[] steps =
        [TimeSpan.FromMicroseconds(1), TimeSpan.FromMilliseconds(100), TimeSpan.FromSeconds(1), TimeSpan.FromDays(200)];

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task SQL_and_LINQ_withhold_exactly_what_the_rule_withholds()
    {
        var random = new Random(21);
        var classroom = new Classroom { Id = Guid.NewGuid(), Name = "분산 시스템", TimeZone = "Asia/Seoul", CreatedAt = origin };
        var modes = Enum.GetValues<ResultRelease>();
        var assignments = Enumerable.Range(0, 200).Select(_ => new Assignment
        {
            Id = Guid.NewGuid(),
            ClassId = classroom.Id,
            Release = modes[random.Next(modes.Length)],
            ReleaseAt = random.Next(5) == 0 ? null : AnyTime(random),
            CreatedAt = origin,
        }).ToList();
        await using var context = database.Open();
        context.Add(classroom);
        context.AddRange(assignments);
        await context.SaveChangesAsync(Token);
        var reader = database.Engine.CreateReader();
        using var disposal = (IDisposable)reader;
        var withheldSql = $"""SELECT assignment."Id" FROM "Assignments" AS assignment WHERE {WithheldAssignments.Condition("@p1")}""";
        var releasedSql = $"""SELECT assignment."Id" FROM "Assignments" AS assignment WHERE NOT {WithheldAssignments.Condition("@p1")}""";

        for (int round = 0; round < 40; round++)
        {
            var now = AnyTime(random);
            var expected = assignments.ToLookup(
                assignment => ReleaseRule.IsWithheld(assignment.Release != ResultRelease.AtOnce, assignment.ReleaseAt, now),
                assignment => assignment.Id);

            var withheld = await reader.ReadAsync(state => state.QueryAsync(withheldSql, row => row.GetGuid(0), now), Token);
            var released = await reader.ReadAsync(state => state.QueryAsync(releasedSql, row => row.GetGuid(0), now), Token);
            var byLinq = await context.Withheld(now).Select(assignment => assignment.Id).ToListAsync(Token);

            Assert.Equal(expected[true].Order(), withheld.Order());
            Assert.Equal(expected[false].Order(), released.Order());
            Assert.Equal(expected[true].Order(), byLinq.Order());
        }
    }

    private static DateTimeOffset AnyTime(Random random) => origin + (steps[random.Next(steps.Length)] * random.Next(-2, 3));
}
