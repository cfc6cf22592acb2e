using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Classes;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Data.Tests.Classes;

public sealed class RosterRuleOnSqliteTests(TemporaryDatabase database) : RosterRuleTests(database), IClassFixture<TemporaryDatabase>;

[Trait("Category", "PostgreSql")]
public sealed class RosterRuleOnPostgreSqlTests(PostgreSqlDatabase database) : RosterRuleTests(database), IClassFixture<PostgreSqlDatabase>;

public abstract class RosterRuleTests(ITestDatabase database)
{
    private static readonly DateTimeOffset now = new(2027, 3, 2, 9, 0, 0, TimeSpan.Zero);

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task SQL_and_LINQ_find_a_roster_exactly_where_the_rule_does()
    {
        var user = new User { Id = Guid.NewGuid(), UserName = "learner", DisplayName = "학습자", CreatedAt = now };
        var members = EveryKindOfMember(user.Id);
        await using var context = database.Open();
        context.Add(user);
        context.AddRange(members.Select(member => new Classroom { Id = member.ClassId, TimeZone = "Asia/Seoul", CreatedAt = now }));
        context.AddRange(members);
        await context.SaveChangesAsync(Token);
        var reader = database.Engine.CreateReader();
        using var disposal = (IDisposable)reader;

        Assert.Equal(3, members.Count(RosterRule.IsEntry));
        foreach (var member in members)
        {
            bool expected = RosterRule.IsEntry(member);
            Assert.Equal(expected, await RosterRule.Entries(context.Set<ClassMember>(), member.ClassId).AnyAsync(Token));
            Assert.Equal(expected, await reader.ReadAsync(state => ClassLookups.HasRosterAsync(state, member.ClassId), Token));
        }
    }

    /// <summary>Every combination of the fields that the rule reads, each as the only member of a class.</summary>
    private static List<ClassMember> EveryKindOfMember(Guid user) =>
    [
        .. from role in Enum.GetValues<ClassRole>()
           from isUnverified in (bool[])[false, true]
           from isErased in (bool[])[false, true]
           from hasAccount in (bool[])[false, true]
           from name in (string[])["", "학습자"]
           select new ClassMember
           {
               Id = Guid.NewGuid(),
               ClassId = Guid.NewGuid(),
               UserId = hasAccount ? user : null,
               Role = role,
               Name = name,
               IsUnverified = isUnverified,
               ErasedAt = isErased ? now : null,
               AddedAt = now,
           },
    ];
}
