using KafkaQuiz.Data.PostgreSql;
using KafkaQuiz.Data.Sqlite;
using KafkaQuiz.Operations;
using KafkaQuiz.TestKit;
using Microsoft.EntityFrameworkCore;
using UnknownSchemaException = KafkaQuiz.Data.Engines.UnknownSchemaException;

namespace KafkaQuiz.Data.Tests.Operations;

/// <summary>A backup only reads its source.</summary>
[Trait("Category", "PostgreSql")]
public sealed class ServerBackupTests(TemporaryDatabase folder) : IClassFixture<TemporaryDatabase>
{
    private readonly string _file = Path.Combine(folder.Folder, $"{Guid.NewGuid()}.backup");

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task An_empty_PostgreSQL_database_is_refused_and_stays_empty()
    {
        await using var engine = await EmptyServerAsync();

        await Assert.ThrowsAsync<EmptyDatabaseException>(() => ServerBackup.SaveAsync(engine, _file, Token));

        await using var tables = engine.Source.CreateCommand("SELECT COUNT(*) FROM pg_tables WHERE schemaname = 'public'");
        Assert.Equal(0L, await tables.ExecuteScalarAsync(Token));
        Assert.False(File.Exists(_file));
    }

    [Fact]
    public async Task An_empty_SQLite_file_is_refused()
    {
        var empty = Path.Combine(folder.Folder, "empty.db");
        await File.WriteAllBytesAsync(empty, [], Token);

        await Assert.ThrowsAsync<EmptyDatabaseException>(
            () => ServerBackup.SaveAsync(new SqliteEngine(empty, folder.Folder), _file, Token));
    }

    [Theory]
    [InlineData("Initial", "_Completion")]
    [InlineData("Announcements", "_Announcements")]
    public async Task Tables_of_an_older_version_are_saved_as_they_are_and_not_migrated(string migration, string savedAs)
    {
        await using var engine = await EmptyServerAsync();
        await using var context = PostgreSqlDatabase.Open(engine);
        context.Database.SetCommandTimeout(0);
        await context.Database.MigrateAsync(migration, Token);
        await context.Database.ExecuteSqlRawAsync(
            """INSERT INTO "DataProtectionKeys" ("FriendlyName", "Xml") VALUES ('old', '<key/>')""", Token);
        var applied = await context.Database.GetAppliedMigrationsAsync(Token);

        await ServerBackup.SaveAsync(engine, _file, Token);

        Assert.Equal(applied, await context.Database.GetAppliedMigrationsAsync(Token));
        Assert.Contains(("DataProtectionKeys", 1L), ServerBackup.CountRows(_file));
        await using var saved = TemporaryDatabase.Open(_file);
        Assert.EndsWith(savedAs, (await saved.Database.GetAppliedMigrationsAsync(Token)).Last(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Tables_of_a_newer_version_are_refused_rather_than_saved_in_part()
    {
        await using var engine = await EmptyServerAsync();
        await using var context = PostgreSqlDatabase.Open(engine);
        await engine.MigrateAsync(context, Token);
        await context.Database.ExecuteSqlRawAsync("""INSERT INTO "__EFMigrationsHistory" VALUES ('29990101000000_Future', '99')""", Token);

        await Assert.ThrowsAsync<UnknownSchemaException>(() => ServerBackup.SaveAsync(engine, _file, Token));
    }

    private static async Task<PostgreSqlEngine> EmptyServerAsync() =>
        new(PostgreSqlAddress.Read(await (await PostgreSqlServer.SharedAsync(Token)).CreateDatabaseAsync(Token)));
}
