using System.IO.Compression;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Engines;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.Sqlite;
using KafkaQuiz.Operations;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Data.Tests.Operations;

/// <summary>On the database of format 1, which holds a row of every table that there was.</summary>
[Trait("Category", "PostgreSql")]
public sealed class DatabaseMoveTests(TemporaryDatabase folder, PostgreSqlDatabase server) : IClassFixture<TemporaryDatabase>, IClassFixture<PostgreSqlDatabase>
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Everything_goes_to_PostgreSQL_and_back_and_a_backup_of_either_restores_on_the_other()
    {
        var old = await OldServerAsync("old");
        var back = new SqliteEngine(Path.Combine(folder.Folder, "back.db"), folder.Folder);

        await DatabaseMove.RunAsync(old, server.Engine, replace: false, null, Token);
        await DatabaseMove.RunAsync(server.Engine, back, replace: false, null, Token);
        Assert.Equal(await DigestAsync(old), await DigestAsync(server.Engine));
        Assert.Equal(await DigestAsync(old), await DigestAsync(back));

        // The next row of a table that counts gets a number of its own.
        await using (var context = server.Open())
        {
            context.DataProtectionKeys.Add(new() { FriendlyName = "new", Xml = "<key/>" });
            await context.SaveChangesAsync(Token);
        }

        await Assert.ThrowsAsync<TargetInUseException>(() => DatabaseMove.RunAsync(old, server.Engine, replace: false, null, Token));

        var file = Path.Combine(folder.Folder, "of-server.backup");
        await ServerBackup.SaveAsync(server.Engine, file, Token);
        var saved = await DigestAsync(server.Engine);
        await using (var context = server.Open()) await context.Set<Attempt>().ExecuteDeleteAsync(Token);
        var (safety, _) = await ServerBackup.RestoreAsync(
            server.Engine, file, Path.Combine(folder.Folder, "backups"), new DateTimeOffset(2026, 12, 1, 0, 0, 0, TimeSpan.Zero), Token);
        Assert.Equal(saved, await DigestAsync(server.Engine));
        Assert.True(File.Exists(safety));

        var other = new SqliteEngine(Path.Combine(folder.Folder, "other.db"), folder.Folder);
        await ServerBackup.RestoreAsync(other, file, Path.Combine(folder.Folder, "backups"), new DateTimeOffset(2026, 12, 2, 0, 0, 0, TimeSpan.Zero), Token);
        // Without the data that it replaces, a restore ends what lets anybody in.
        string[] ended = ["UserSessions", "PersonalAccessTokens", "AdministratorInvitations", "LabRelays"];
        Assert.Equal(saved.FindAll(IsKept), (await DigestAsync(other)).FindAll(IsKept));

        bool IsKept(string digest) => !ended.Contains(digest.Split(' ')[0]);
    }

    [Fact]
    public async Task Practice_clusters_that_a_server_keeps_become_files_for_a_node_on_SQLite()
    {
        var (learner, session, save) = (Guid.NewGuid(), Guid.NewGuid(), Guid.NewGuid());
        await using (var context = server.Open())
        {
            context.Add(new PracticeLease { SessionId = session, Generation = 3, Record = $$"""{"Learner":"{{learner}}"}""", Save = save });
            context.AddRange(Enumerable.Range(0, 3).Select(number => new PracticePiece { Save = save, Number = number, SessionId = session, Bytes = [(byte)number] }));
            await context.SaveChangesAsync(Token);
        }

        Assert.Equal(1, await PracticeFiles.WriteAsync(server.Engine, folder.Folder, Token));
        var file = Path.Combine(folder.Folder, "practice", learner.ToString(), session.ToString());
        Assert.Equal(new byte[] { 0, 1, 2 }, await File.ReadAllBytesAsync(file, Token));
        Assert.True(File.Exists(file + ".json"));
    }

    private async Task<IDatabaseEngine> OldServerAsync(string name)
    {
        var file = Path.Combine(folder.Folder, name + ".db");
        await using (var packed = new GZipStream(File.OpenRead(Path.Combine(AppContext.BaseDirectory, "Formats", "format-1.db.gz")), CompressionMode.Decompress))
        await using (var unpacked = File.Create(file)) await packed.CopyToAsync(unpacked, Token);
        var engine = new SqliteEngine(file, folder.Folder);
        await using var context = PostgreSqlDatabase.Open(engine);
        await engine.MigrateAsync(context, Token);
        Assert.True(await context.Set<User>().AnyAsync(Token));
        return engine;
    }

    private static async Task<List<string>> DigestAsync(IDatabaseEngine engine)
    {
        await using var context = PostgreSqlDatabase.Open(engine);
        await context.Database.OpenConnectionAsync(Token);
        List<string> tables = [];
        foreach (var table in TableCopy.Of(context)) tables.Add($"{table.Name} {await table.DigestAsync(context, Token)}");
        return [.. tables.Order(StringComparer.Ordinal)];
    }
}
