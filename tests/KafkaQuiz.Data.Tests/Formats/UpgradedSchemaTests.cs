using System.IO.Compression;
using KafkaQuiz.Data.PostgreSql;
using KafkaQuiz.Operations;
using KafkaQuiz.TestKit;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Data.Tests.Formats;

/// <summary>Migrations hold no copy of the model, so these tests compare what they build with the schema of the model itself.</summary>
[Trait("Category", "Slow")]
public sealed class UpgradedSchemaTests(TemporaryDatabase database) : IClassFixture<TemporaryDatabase>
{
    // Defaults and the order of columns are left out: a column that is added later needs a default, and comes last.
    private const string SqliteSchema = """
        WITH tables AS (SELECT name FROM sqlite_schema WHERE type = 'table' AND name NOT GLOB '__EF*')
        SELECT concat_ws(' ', t.name, c.name, c.type, c."notnull", c.pk) FROM tables t, pragma_table_info(t.name) c
        UNION SELECT concat_ws(' ', t.name, k."from", k."table", k."to", k.on_delete) FROM tables t, pragma_foreign_key_list(t.name) k
        UNION SELECT sql FROM sqlite_schema WHERE type = 'index' AND sql IS NOT NULL
        """;

    private const string PostgreSqlSchema = """
        SELECT concat_ws(' ', table_name, column_name, data_type, is_nullable, is_identity)
        FROM information_schema.columns WHERE table_schema = 'public'
        UNION SELECT indexdef FROM pg_indexes WHERE schemaname = 'public'
        UNION SELECT conname || ' ' || pg_get_constraintdef(oid) FROM pg_constraint WHERE connamespace = 'public'::regnamespace
        """;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Theory]
    [MemberData(nameof(FormatTests.Formats), MemberType = typeof(FormatTests))]
    public async Task Every_stored_format_is_upgraded_to_the_schema_of_the_model_on_SQLite(string format)
    {
        var file = NewFile();
        await using (var packed = File.OpenRead(Path.Combine(AppContext.BaseDirectory, "Formats", format)))
        await using (var content = new GZipStream(packed, CompressionMode.Decompress))
        await using (var unpacked = File.Create(file))
            await content.CopyToAsync(unpacked, Token);
        await using var upgraded = TemporaryDatabase.Open(file);
        await using var empty = TemporaryDatabase.Open(NewFile());

        await upgraded.Database.MigrateAsync(Token);

        await AssertSchemaOfModelAsync(upgraded, empty, SqliteSchema);
    }

    [Fact]
    [Trait("Category", "PostgreSql")]
    public async Task Every_format_can_be_backed_up_and_is_upgraded_to_the_schema_of_the_model_on_PostgreSQL()
    {
        var server = await PostgreSqlServer.SharedAsync(Token);
        await using var engine = new PostgreSqlEngine(PostgreSqlAddress.Read(await server.CreateDatabaseAsync(Token)));
        await using var emptyEngine = new PostgreSqlEngine(PostgreSqlAddress.Read(await server.CreateDatabaseAsync(Token)));
        await using var upgraded = PostgreSqlDatabase.Open(engine);
        await using var empty = PostgreSqlDatabase.Open(emptyEngine);
        upgraded.Database.SetCommandTimeout(0);
        empty.Database.SetCommandTimeout(0);

        foreach (var migration in upgraded.Database.GetMigrations())
        {
            await upgraded.Database.MigrateAsync(migration, Token);
            var backup = NewFile();
            await ServerBackup.SaveAsync(engine, backup, Token);
            Assert.Contains(("Roles", await upgraded.Roles.LongCountAsync(Token)), ServerBackup.CountRows(backup));
        }

        await AssertSchemaOfModelAsync(upgraded, empty, PostgreSqlSchema);
    }

    [Fact]
    public async Task Every_SQLite_migration_can_be_reverted()
    {
        await using var context = TemporaryDatabase.Open(NewFile());
        await context.Database.MigrateAsync(Token);

        await context.Database.MigrateAsync("0", Token);

        Assert.Empty(await context.Database.GetAppliedMigrationsAsync(Token));
    }

    private static async Task AssertSchemaOfModelAsync(KafkaQuizDbContext upgraded, KafkaQuizDbContext empty, string query)
    {
        await empty.Database.EnsureCreatedAsync(Token);
        var expected = await empty.Database.SqlQueryRaw<string>(query).ToListAsync(Token);
        var actual = await upgraded.Database.SqlQueryRaw<string>(query).ToListAsync(Token);
        actual.RemoveAll(line => line.Contains("__EFMigrations", StringComparison.Ordinal));

        Assert.NotEmpty(expected);
        Assert.Empty(expected.Except(actual));
        Assert.Empty(actual.Except(expected));
    }

    private string NewFile() => Path.Combine(database.Folder, $"{Guid.NewGuid():n}.db");
}
