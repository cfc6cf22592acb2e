using System.Globalization;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.PostgreSql;
using KafkaQuiz.Operations;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Data.Tests.PostgreSql;

/// <summary>What a restore leaves on a PostgreSQL server, also one that was killed.</summary>
[Trait("Category", "Slow")]
public sealed class SchemaBesideTests(PostgreSqlDatabase database) : IClassFixture<PostgreSqlDatabase>
{
    private static readonly DateTimeOffset Now = new(2026, 12, 1, 9, 0, 0, TimeSpan.Zero);

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    private PostgreSqlEngine Engine => (PostgreSqlEngine)database.Engine;

    [Fact]
    public async Task A_restore_leaves_the_same_tables_with_their_keys_indexes_options_and_rights()
    {
        const string Made =
            """
            SELECT format('%s %s %s %s', relname, relkind, reloptions, relacl) FROM pg_class WHERE relnamespace = 'public'::regnamespace
            UNION ALL SELECT indexdef FROM pg_indexes WHERE schemaname = 'public'
            UNION ALL SELECT format('%s %s', conname, pg_get_constraintdef(oid)) FROM pg_constraint WHERE connamespace = 'public'::regnamespace AND contype <> 'n'
            UNION ALL SELECT format('%s.%s %s %s %s %s', table_name, column_name, data_type, is_nullable, is_identity, column_default) FROM information_schema.columns WHERE table_schema = 'public'
            ORDER BY 1
            """;
        await RunAsync("""GRANT SELECT ON "Grades" TO PUBLIC""");
        await NextAsync();
        long given = await NextAsync();
        var before = await ReadAsync(Made);
        Assert.Contains(before, line => line.StartsWith("Attempts r {fillfactor=80}", StringComparison.Ordinal));

        await InFolderAsync(async folder => await ServerBackup.RestoreAsync(Engine, await BackupAsync(folder), folder, Now, Token));

        Assert.Equal(before, await ReadAsync(Made));
        Assert.True(await NextAsync() > given, "A number is given twice.");
        Assert.Empty(await SchemasAsync());
    }

    [Fact]
    public async Task A_node_starts_while_a_backup_is_copied_and_what_never_came_into_use_is_taken_out()
    {
        await using var context = database.Open();

        // It would wait for ever if it had to change something.
        await using (await SchemaBeside.MakeAsync(Engine, Tables(context), Token)) await Engine.MigrateAsync(context, Token);

        Assert.Empty(await SchemasAsync());
    }

    [Fact]
    public async Task What_a_killed_restore_replaced_is_saved_by_the_next_one_and_left_alone_where_it_is_of_an_earlier_version()
    {
        var learner = Guid.NewGuid();
        await using var context = database.Open();
        context.Add(new User { Id = learner, UserName = $"{learner}", DisplayName = "학습자", CreatedAt = Now });
        await context.SaveChangesAsync(Token);

        await InFolderAsync(async folder =>
        {
            var backup = await BackupAsync(folder);
            await using (var beside = await SchemaBeside.MakeAsync(Engine, Tables(context), Token)) await beside.ExchangeAsync("before_restore_20261130_120000", Token);
            await RunAsync("""CREATE SCHEMA before_restore_20260101_120000; CREATE TABLE before_restore_20260101_120000."Users" ("Id" uuid)""");

            await ServerBackup.RestoreAsync(Engine, backup, folder, Now, Token);

            await using var saved = TemporaryDatabase.Open(Path.Combine(folder, "before-restore-20261130-120000.db"));
            Assert.True(await saved.Users.AnyAsync(user => user.Id == learner, Token));
        });

        Assert.Equal(["before_restore_20260101_120000"], await SchemasAsync());
        await RunAsync("DROP SCHEMA before_restore_20260101_120000 CASCADE");
    }

    private static List<string> Tables(KafkaQuizDbContext context) => TableCopy.Of(context).ConvertAll(table => table.Name);

    private static async Task InFolderAsync(Func<string, Task> use)
    {
        var folder = Directory.CreateTempSubdirectory("kafkaquiz-beside-").FullName;
        await use(folder);
        Directory.Delete(folder, recursive: true);
    }

    private async Task<string> BackupAsync(string folder)
    {
        var file = Path.Combine(folder, "backup.db");
        await ServerBackup.SaveAsync(Engine, file, Token);
        return file;
    }

    /// <summary>Those that a restore makes.</summary>
    private Task<List<string>> SchemasAsync() => ReadAsync("SELECT nspname::text FROM pg_namespace WHERE nspname ~ '^(kafkaquiz|before)_' ORDER BY 1");

    /// <summary>The number that the next event would have.</summary>
    private async Task<long> NextAsync() =>
        long.Parse((await ReadAsync("""SELECT nextval(pg_get_serial_sequence('"OutboxEvents"', 'Sequence'))::text"""))[0], CultureInfo.InvariantCulture);

    private async Task RunAsync(string sql)
    {
        await using var command = Engine.Source.CreateCommand(sql);
        await command.ExecuteNonQueryAsync(Token);
    }

    private async Task<List<string>> ReadAsync(string sql)
    {
        await using var command = Engine.Source.CreateCommand(sql);
        await using var rows = await command.ExecuteReaderAsync(Token);
        var found = new List<string>();
        while (await rows.ReadAsync(Token)) found.Add(rows.GetString(0));
        return found;
    }
}
