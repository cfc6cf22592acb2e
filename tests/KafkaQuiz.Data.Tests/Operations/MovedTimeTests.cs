using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.PostgreSql;
using KafkaQuiz.Operations;
using KafkaQuiz.TestKit;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Data.Tests.Operations;

[Trait("Category", "PostgreSql")]
public sealed class MovedTimeTests(TemporaryDatabase file) : IClassFixture<TemporaryDatabase>
{
    private static readonly DateTimeOffset Now = new(2026, 12, 1, 9, 0, 0, TimeSpan.Zero);

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Times_between_empty_ones_are_the_same_on_a_server_whose_time_zone_is_not_UTC()
    {
        var user = new User { Id = Guid.NewGuid(), CreatedAt = Now };
        var sessions = Enumerable.Range(0, 170).Select(number => new UserSession
        {
            Id = new Guid(number + 1, 0, 0, new byte[8]),
            UserId = user.Id,
            CreatedAt = Now,
            LastSeenAt = Now.AddSeconds(number),
            EndedAt = number % 3 == 0 ? Now : null,
        }).ToList();
        await using var source = file.Open();
        source.AddRange([user, .. sessions]);
        await source.SaveChangesAsync(Token);
        await using var server = await CreateServerInSeoulAsync();

        await DatabaseMove.RunAsync(file.Engine, server, replace: false, progress: null, Token);

        await using var target = PostgreSqlDatabase.Open(server);
        var moved = await target.Set<UserSession>().OrderBy(row => row.LastSeenAt).ToListAsync(Token);
        Assert.Equal(sessions.Select(row => (row.LastSeenAt, row.EndedAt)), moved.Select(row => (row.LastSeenAt, row.EndedAt)));
    }

    private static async Task<PostgreSqlEngine> CreateServerInSeoulAsync()
    {
        string address = await (await PostgreSqlServer.SharedAsync(Token)).CreateDatabaseAsync(Token);
        // The setting holds for later connections only, so it has an engine of its own.
        await using var setup = new PostgreSqlEngine(PostgreSqlAddress.Read(address));
        await using var command = setup.Source.CreateCommand(
            "DO $$ BEGIN EXECUTE format('ALTER DATABASE %I SET timezone = %L', current_database(), 'Asia/Seoul'); END $$");
        await command.ExecuteNonQueryAsync(Token);
        return new PostgreSqlEngine(PostgreSqlAddress.Read(address));
    }
}
