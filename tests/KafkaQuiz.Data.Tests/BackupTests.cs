using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Sqlite;
using KafkaQuiz.Data.Writing;
using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Data.Tests;

[Trait("Category", "Slow")]
public sealed class BackupTests(TemporaryDatabase database) : IClassFixture<TemporaryDatabase>
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    private static DateTimeOffset Now => TimeProvider.System.GetUtcNow();

    private string NewFile() => Path.Combine(database.Folder, $"{Guid.NewGuid():n}.db");

    [Fact]
    public async Task A_backup_under_concurrent_writes_holds_everything_acknowledged_before_it_and_no_torn_pair()
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(Token);
        var acknowledged = 0;
        // Each transaction writes two rows that belong together.
        var writer = Task.Run(async () =>
        {
            for (var number = 0; !stop.IsCancellationRequested; number++)
            {
                await using var context = database.Open();
                context.Add(NewUser($"pair-{number}-a"));
                context.Add(NewUser($"pair-{number}-b"));
                await context.SaveChangesAsync(Token);
                Interlocked.Increment(ref acknowledged);
            }
        }, Token);
        await Patience.UntilAsync(() => Volatile.Read(ref acknowledged) >= 20 || writer.IsCompleted, "twenty transactions are written", TimeSpan.Zero);

        var before = Volatile.Read(ref acknowledged);
        var file = NewFile();
        SqliteBackup.Save(database.File, file);
        await stop.CancelAsync();
        await writer;

        await using var copy = TemporaryDatabase.Open(file);
        var names = await copy.Users.Where(user => user.DisplayName.StartsWith("pair-")).Select(user => user.DisplayName).ToListAsync(Token);
        Assert.InRange(names.Count / 2, before, acknowledged);
        Assert.All(names.GroupBy(name => name[..^2]), pair => Assert.Equal(2, pair.Count()));
    }

    [Fact]
    public async Task Restoring_under_concurrent_writes_loses_nothing_that_was_acknowledged_and_open_connections_see_the_restored_state()
    {
        var live = NewFile();
        await MigrateAsync(live);
        await AddAsync(live, "kept");
        var backup = NewFile();
        SqliteBackup.Save(live, backup);
        await AddAsync(live, "after the backup");
        await using var open = TemporaryDatabase.Open(live);
        await open.Database.OpenConnectionAsync(Token);
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(Token);
        List<string> written = [];
        var writer = Task.Run(async () =>
        {
            for (var number = 0; !stop.IsCancellationRequested; number++)
            {
                await AddAsync(live, $"during-{number}");
                lock (written) written.Add($"during-{number}");
            }
        }, Token);
        await Patience.UntilAsync(() => Count() >= 10 || writer.IsCompleted, "ten rows are written", TimeSpan.Zero);

        var safety = await SqliteRestore.RunAsync(backup, live, database.Folder, Now, Token);
        await stop.CancelAsync();
        await writer;

        var now = await open.Users.AsNoTracking().Select(user => user.DisplayName).ToListAsync(Token);
        await using var saved = TemporaryDatabase.Open(safety!);
        var old = await saved.Users.Select(user => user.DisplayName).ToListAsync(Token);
        Assert.Contains("kept", now);
        Assert.DoesNotContain("after the backup", now);
        Assert.Contains("after the backup", old);
        Assert.DoesNotContain("during-0", now);
        // Every acknowledged write is in the old state or came after the restore: none fell between the two.
        Assert.All(written, name => Assert.True(old.Contains(name) != now.Contains(name), name));

        int Count()
        {
            lock (written) return written.Count;
        }
    }

    [Fact]
    public async Task Others_write_while_a_restore_reads_checks_and_copies_and_wait_only_while_it_exchanges_the_tables()
    {
        var (live, backup, restored) = (NewFile(), NewFile(), NewFile());
        await MigrateAsync(live);
        await MigrateAsync(backup);
        using (var writing = SqliteBackup.Open(live, SqliteOpenMode.ReadWrite))
        using (writing.BeginTransaction(deferred: false))
        {
            await SqliteRestore.StageAsync(backup, restored, Token);
            SqliteBackup.Check(live);
        }

        // It gives up as soon as it finds the database locked.
        await using var writer = new GroupCommit(live, TimeSpan.Zero);
        List<Exception?> whileCopying = [];
        Exception? whileExchanging = null;
        using (var connection = SqliteBackup.Open(live, SqliteOpenMode.ReadWrite))
        {
            connection.Run("PRAGMA foreign_keys=OFF");
            await TablesBeside.FillAsync(connection, restored, new Told(() => whileCopying.Add(Write(writer))), Token);
            TablesBeside.Exchange(connection, NewFile(), _ => whileExchanging = Write(writer));
        }

        Assert.NotEmpty(whileCopying);
        Assert.All(whileCopying, fault => Assert.Null(fault));
        Assert.Equal(StorageFault.Busy, SqliteFaults.Of(whileExchanging));
        Assert.Null(Write(writer));
    }

    [Fact]
    public async Task A_restore_without_a_database_makes_one()
    {
        var live = NewFile();

        Assert.Null(await SqliteRestore.RunAsync(database.File, live, database.Folder, Now, Token));

        await using var context = TemporaryDatabase.Open(live);
        Assert.Equal(Roles.All.Count, await context.Roles.CountAsync(Token));
    }

    [Fact]
    public async Task A_damaged_or_foreign_file_is_refused_and_the_database_stays_as_it_was()
    {
        var live = NewFile();
        await MigrateAsync(live);
        await AddAsync(live, "kept");
        var damaged = NewFile();
        SqliteBackup.Save(live, damaged);
        var bytes = await File.ReadAllBytesAsync(damaged, Token);
        bytes.AsSpan(bytes.Length / 2, 4096).Fill(0xAB);
        await File.WriteAllBytesAsync(damaged, bytes, Token);
        var text = NewFile();
        await File.WriteAllTextAsync(text, string.Concat(Enumerable.Repeat("no database at all ", 500)), Token);

        await Assert.ThrowsAsync<InvalidDataException>(() => SqliteRestore.RunAsync(damaged, live, database.Folder, Now, Token));
        await Assert.ThrowsAsync<InvalidDataException>(() => SqliteRestore.RunAsync(text, live, database.Folder, Now, Token));

        await using var context = TemporaryDatabase.Open(live);
        Assert.Equal("kept", await context.Users.Select(user => user.DisplayName).SingleAsync(Token));
        Assert.Empty(Directory.GetFiles(database.Folder, "restoring-*"));
    }

    [Fact]
    public async Task A_restore_keeps_the_keys_of_today_beside_those_of_the_backup()
    {
        var (live, other) = (NewFile(), NewFile());
        await MigrateAsync(live);
        await MigrateAsync(other);
        await AddKeysAsync(live, "shared", "today");
        await AddKeysAsync(other, "backup", "shared", "older");
        var backup = NewFile();
        SqliteBackup.Save(other, backup);

        await SqliteRestore.RunAsync(backup, live, database.Folder, Now, Token);

        await using var context = TemporaryDatabase.Open(live);
        Assert.Equal(["backup", "shared", "older", "today"], await context.DataProtectionKeys.OrderBy(key => key.Id).Select(key => key.Xml!).ToListAsync(Token));
        context.DataProtectionKeys.Add(new() { Xml = "next" });
        await context.SaveChangesAsync(Token);
    }

    [Fact]
    public async Task A_restore_leaves_a_sound_database_with_the_same_tables_and_indexes()
    {
        var live = NewFile();
        await MigrateAsync(live);
        await AddAsync(live, "old");
        var before = Schema(live);

        await SqliteRestore.RunAsync(database.File, live, database.Folder, Now, Token);

        Assert.Equal(before, Schema(live));
        SqliteBackup.Check(live);
        await AddAsync(live, "new");
        SqliteBackup.Check(live);
    }

    [Fact]
    public async Task A_restore_that_was_killed_while_it_copied_changed_nothing_and_the_next_start_clears_up()
    {
        var live = NewFile();
        await MigrateAsync(live);
        var before = Schema(live);
        await AddAsync(live, "kept");
        using (var connection = SqliteBackup.Open(live, SqliteOpenMode.ReadWrite)) await TablesBeside.FillAsync(connection, database.File, null, Token);

        await MigrateAsync(live);

        Assert.Equal(["kept"], await NamesAsync(live));
        Assert.Equal(before, Schema(live));
    }

    [Fact]
    public async Task A_restore_that_was_killed_before_the_old_state_was_saved_is_finished_by_the_next_start()
    {
        var (live, other, safety) = (NewFile(), NewFile(), NewFile());
        await MigrateAsync(live);
        var before = Schema(live);
        await AddAsync(live, "old");
        await MigrateAsync(other);
        await AddAsync(other, "new");
        using (var connection = SqliteBackup.Open(live, SqliteOpenMode.ReadWrite))
        {
            connection.Run("PRAGMA foreign_keys=OFF");
            await TablesBeside.FillAsync(connection, other, null, Token);
            TablesBeside.Exchange(connection, safety, _ => { });
        }

        await MigrateAsync(live);

        Assert.Equal(["new"], await NamesAsync(live));
        Assert.Equal(["old"], await NamesAsync(safety));
        Assert.Equal(before, Schema(live));
        Assert.Equal(before, Schema(safety));
    }

    /// <returns>Why it was not written, or null.</returns>
    private static SqliteException? Write(GroupCommit writer)
    {
        try
        {
            writer.WriteAsync(open => open.Execute("""INSERT INTO "Roles" ("Id", "NormalizedName") VALUES (@p1, @p2)""", Guid.NewGuid(), $"{Guid.NewGuid()}"), Token).GetAwaiter().GetResult();
            return null;
        }
        catch (SqliteException fault)
        {
            return fault;
        }
    }

    private static List<string> Schema(string file)
    {
        using var connection = SqliteBackup.Open(file, SqliteOpenMode.ReadWrite);
        return connection.Names("SELECT type || name || tbl_name || coalesce(sql, '') FROM sqlite_schema WHERE name <> '__EFMigrationsLock' AND tbl_name <> '__EFMigrationsLock' ORDER BY 1");
    }

    private static async Task<List<string>> NamesAsync(string file)
    {
        await using var context = TemporaryDatabase.Open(file);
        return await context.Users.Select(user => user.DisplayName).ToListAsync(Token);
    }

    private static async Task AddKeysAsync(string file, params string[] keys)
    {
        await using var context = TemporaryDatabase.Open(file);
        foreach (var key in keys)
        {
            context.DataProtectionKeys.Add(new() { FriendlyName = key, Xml = key });
            await context.SaveChangesAsync(Token);
        }
    }

    private static User NewUser(string name) => new() { Id = Guid.NewGuid(), DisplayName = name, CreatedAt = Now };

    private static async Task AddAsync(string file, string name)
    {
        await using var context = TemporaryDatabase.Open(file);
        context.Add(NewUser(name));
        await context.SaveChangesAsync(Token);
    }

    private async Task MigrateAsync(string file)
    {
        await using var context = TemporaryDatabase.Open(file);
        await SqliteMigration.RunAsync(context, database.Folder, Token);
    }

    private sealed class Told(Action told) : IProgress<(string Table, long Rows)>
    {
        public void Report((string Table, long Rows) value) => told();
    }
}
