using KafkaQuiz.Data.Engines;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Operations;
using KafkaQuiz.Web.Features.Labs.Practice;
using KafkaQuiz.Web.Platform.Host;
using KafkaQuiz.Web.Platform.Operations;
using KafkaQuiz.Web.Tests.Features.Accounts;
using KafkaQuiz.Web.Tests.Features.Labs;
using KafkaQuiz.Web.Tests.Hosting;
using KafkaQuiz.Workbench.Saving;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;

namespace KafkaQuiz.Web.Tests.Platform.Storage;

public sealed class DailyBackupTests : IDisposable
{
    private const string Lab = "six-partitions";

    private readonly string _folder = Directory.CreateTempSubdirectory("kafkaquiz-backups-").FullName;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public async Task Only_expired_daily_backups_are_deleted_and_only_the_owner_can_read_new_files()
    {
        await using var site = CreateSite("");
        var backups = site.Services.GetRequiredService<DailyBackups>();
        string manual = Path.Combine(_folder, "kafkaquiz-20200101-000000.db");
        await File.WriteAllTextAsync(manual, "", Token);

        foreach (var (days, kept) in ((int, int)[])[(0, 1), (1, 2), (13, 2), (1, 3), (30, 2), (14, 2)])
        {
            site.Time.Advance(TimeSpan.FromDays(days));
            Assert.True(backups.IsDue);
            await backups.TakeAsync(Token);
            Assert.False(backups.IsDue);
            Assert.Equal(kept, backups.List().Count);
        }

        Assert.True(File.Exists(manual));
        if (OperatingSystem.IsWindows()) return;
        string database = Path.Combine(site.Data, "kafkaquiz.db");
        foreach (string file in (string[])[backups.List()[0].File.FullName, database, database + "-wal"])
            Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(file));
    }

    [Theory]
    [InlineData(null, null, true)]
    [InlineData("off", null, false)]
    [InlineData("", null, false)]
    [InlineData(null, "Host=db;Database=kafkaquiz", false)]
    public void A_server_on_SQLite_makes_backups_in_its_data_folder_unless_told_not_to(string? folder, string? database, bool makesBackups)
    {
        var configuration = new ConfigurationBuilder().AddInMemoryCollection(
            [new("KAFKAQUIZ_DATA", _folder), new("KAFKAQUIZ_BACKUP_FOLDER", folder), new("KAFKAQUIZ_DATABASE", database)]).Build();

        var settings = SettingsReader.Read(configuration).Settings!;

        Assert.Equal(makesBackups ? Path.Combine(_folder, "backups") : null, settings.DailyBackupFolder);
    }

    [Fact]
    public async Task The_copies_of_upgrades_and_restores_expire_and_the_operators_own_files_stay()
    {
        await using var site = CreateSite("");
        var now = site.Time.GetUtcNow();
        string folder = Directory.CreateDirectory(Path.Combine(site.Data, "backups")).FullName;
        string[] kept = ["before-upgrade.db", $"{now.AddDays(-13):yyyyMMdd-HHmmss}.damaged", "today.db"];
        string[] expired =
        [
            "before-20200101000000_Lessons.db", "before-restore-20200101-000000.db", "before-restore-20200101-000000-2.db",
            "before-restore-20200101-000000.db-wal.orphaned", "20200101-000000.damaged", "20200101-000000.damaged-wal",
        ];
        foreach (string name in kept.Concat(expired))
        {
            await File.WriteAllTextAsync(Path.Combine(folder, name), "", Token);
            File.SetLastWriteTimeUtc(Path.Combine(folder, name), now.AddDays(-15).UtcDateTime);
        }

        await site.Services.GetRequiredService<DailyBackups>().TakeAsync(Token);

        Assert.Equal(kept.Order(), Directory.GetFiles(folder).Select(Path.GetFileName).Order());
    }

    [Theory]
    [InlineData(500, 5)]
    [InlineData(300, 4)]
    [InlineData(0, 2)]
    public async Task Backups_take_no_more_space_than_is_free_and_the_newest_stays(long free, int kept)
    {
        await using var site = CreateSite("");
        foreach (int day in Enumerable.Range(1, 5))
            await File.WriteAllBytesAsync(Path.Combine(_folder, $"kafkaquiz-daily-2030010{day}-000000.db"), new byte[100], Token);
        var backups = site.Services.GetRequiredService<DailyBackups>();

        site.Services.GetRequiredService<BackupRetention>().DeleteSurplus(backups.List(), free);

        Assert.Equal(Enumerable.Range(1, 5).TakeLast(kept), backups.List().Select(backup => backup.TakenAt.Day));
    }

    [Theory]
    [InlineData("practice", "", "")]
    [InlineData("practice", ".terminal", ".terminal")]
    [InlineData("practice", ".json", ".json")]
    [InlineData("undo", "", ".undo")]
    public async Task A_backup_is_kept_and_reports_a_cluster_with_one_changed_byte(string folder, string ending, string reported)
    {
        await using var site = CreateSite("");
        var lab = await PracticeSession.StartAsync(site, Lab, site.Browser());
        await lab.RunAsync("kafka-topics.sh --bootstrap-server localhost:9092 --create --topic half-done");
        Assert.Empty(await PracticeCheck.FindDamagedAsync(await BackUpAsync(site, lab), SavedFileCheck.ReadAsync, Token));
        string file = Directory.GetFiles(Path.Combine(site.Data, folder), lab.Session + ending, SearchOption.AllDirectories).Single();
        byte[] bytes = await File.ReadAllBytesAsync(file, Token);
        bytes[^1] ^= 1;
        await File.WriteAllBytesAsync(file, bytes, Token);
        var backups = site.Services.GetRequiredService<DailyBackups>();

        var damage = await Assert.ThrowsAsync<InvalidDataException>(() => backups.TakeAsync(Token));

        Assert.EndsWith($"{lab.Session}{reported}.", damage.Message, StringComparison.Ordinal);
        Assert.False(backups.IsDue);
    }

    [Fact]
    public async Task After_a_pause_the_last_backup_before_it_stays_for_the_whole_period()
    {
        await using var site = CreateSite("");
        var backups = site.Services.GetRequiredService<DailyBackups>();
        await backups.TakeAsync(Token);
        var beforePause = backups.List()[0].File;
        site.Time.Advance(TimeSpan.FromDays(20));

        int days = 0;
        for (; File.Exists(beforePause.FullName); days++)
        {
            site.Time.Advance(TimeSpan.FromDays(1));
            await backups.TakeAsync(Token);
        }

        Assert.Equal(14, days);
    }

    [Theory]
    [InlineData("emptied")]
    [InlineData("deleted")]
    public async Task A_server_does_not_start_on_a_lost_database_and_names_its_backup(string fate)
    {
        string data = Path.Combine(_folder, "data");
        string backup;
        var first = new TestSite { Data = data, KeepsData = true }.With("KAFKAQUIZ_BACKUP_FOLDER", Path.Combine(data, "backups"));
        await using (var site = first.With("KAFKAQUIZ_DATABASE", "").Without<DailyBackupTimer>())
        {
            var backups = site.Services.GetRequiredService<DailyBackups>();
            await backups.TakeAsync(Token);
            backup = backups.List()[0].File.FullName;
        }

        var engine = ServerDatabase.Open(null, data);
        engine.ReleaseFiles();
        foreach (string file in Directory.GetFiles(data, "kafkaquiz.db*")) File.Delete(file);
        if (fate == "emptied") await File.WriteAllBytesAsync(engine.Place, [], Token);
        var settings =
            SettingsReader.Read(new ConfigurationBuilder().AddInMemoryCollection([new("KAFKAQUIZ_DATA", data)]).Build()).Settings!;
        var builder = Microsoft.AspNetCore.Builder.WebApplication.CreateSlimBuilder();
        builder.Services.AddSingleton(settings).AddSingleton(engine).AddSingleton(typeof(Scoped<>)).AddSingleton<PrepareDatabase>();
        await using var app = builder.Build();

        var refused = await Assert.ThrowsAsync<EmptiedDatabaseException>(app.MigrateDatabaseAsync);

        Assert.EndsWith($"restore {backup} --data {data}", StartFaults.Explain(refused, settings), StringComparison.Ordinal);
        Directory.Move(settings.BackupFolder, data + "-old-backups");
        await app.MigrateDatabaseAsync();
        engine.ReleaseFiles();
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task The_emptied_database_that_a_restore_saved_is_never_recommended(bool isBackupStillThere)
    {
        string backup;
        await using (var site = CreateSite(""))
        {
            await site.Browser().SignUpAsync();
            var backups = site.Services.GetRequiredService<DailyBackups>();
            await backups.TakeAsync(Token);
            backup = backups.List()[0].File.FullName;
        }

        var engine = ServerDatabase.Open(null, Directory.CreateDirectory(Path.Combine(_folder, "data")).FullName);
        await EmptyAsync();
        await ServerBackup.RestoreAsync(engine, backup, _folder, TimeProvider.System.GetUtcNow(), Token);
        await EmptyAsync();
        if (!isBackupStillThere) File.Delete(backup);

        var refused = Record.Exception(() => EmptiedDatabase.ThrowIfFileEmptied(engine, _folder, null));

        Assert.Equal(isBackupStillThere, refused is not null);
        if (refused is not null) Assert.Contains($"restore {backup} ", refused.Message, StringComparison.Ordinal);

        Task EmptyAsync()
        {
            engine.ReleaseFiles();
            foreach (string file in Directory.GetFiles(Path.Combine(_folder, "data"), "kafkaquiz.db*")) File.Delete(file);
            return File.WriteAllBytesAsync(engine.Place, [], Token);
        }
    }

    [Fact]
    public async Task A_backup_that_was_killed_is_reported_and_taken_again_within_its_hour()
    {
        string unfinished = Path.Combine(_folder, "kafkaquiz-daily-20200101-000000.db.partial");
        await File.WriteAllTextAsync(unfinished, "", Token);
        File.SetLastWriteTimeUtc(unfinished, TimeProvider.System.GetUtcNow().UtcDateTime.AddMinutes(-1));
        await using var site = new TestSite { Data = Path.Combine(_folder, "data") }.With("KAFKAQUIZ_BACKUP_FOLDER", _folder);
        await using var scope = site.Services.CreateAsyncScope();
        Assert.True(await scope.ServiceProvider.GetRequiredService<NodeDuty>().TakeAsync("daily-backup", TimeSpan.FromDays(1), Token));
        var status = scope.ServiceProvider.GetRequiredService<Web.Features.Admin.Status.ReadStatus>();
        Assert.True((await status.HandleAsync(Token)).WasBackupInterrupted);

        var backups = site.Services.GetRequiredService<DailyBackups>();
        await site.WhileTimePassesAsync(TestKit.Patience.UntilAsync(() => !backups.IsDue, "the backup"), TimeSpan.FromSeconds(10));

        Assert.False((await status.HandleAsync(Token)).WasBackupInterrupted);
        Assert.False(File.Exists(unfinished));
    }

    [Fact]
    public async Task A_backup_leaves_out_a_guests_cluster_that_outweighs_the_database_and_keeps_the_others()
    {
        await using var site = CreateSite("");
        var member = site.Browser();
        await member.SignUpByApiAsync();
        var (small, large) = (await PracticeSession.StartAsync(site, Lab), await PracticeSession.StartAsync(site, Lab));
        var ofAccount = await PracticeSession.StartAsync(site, Lab, member);
        var benches = site.Services.GetRequiredService<PracticeBenches>();
        foreach (var lab in (PracticeSession[])[large, ofAccount])
        {
            await benches.HandOverAsync(benches.FindAwake(lab.Session)!);
            string file =
                Directory.GetFiles(Path.Combine(site.Data, "practice"), $"{lab.Session}.terminal", SearchOption.AllDirectories)[0];
            await File.WriteAllBytesAsync(file, new byte[8 << 20], Token);
        }

        string backup = Path.Combine(_folder, "manual.db");
        await ServerBackup.SaveAsync(site.Services.GetRequiredService<IDatabaseEngine>(), backup, site.Data, Token);

        using var attachments = Data.Sqlite.BackupAttachments.OpenRead(backup);
        var sessions = attachments.ListNames().Select(name => Guid.Parse(Path.GetFileName(name).Split('.')[0])).Distinct();
        Assert.Equal(new[] { small.Session, ofAccount.Session }.Order(), sessions.Order());
    }

    [Fact]
    public async Task A_backup_dated_in_the_future_does_not_stop_daily_backups()
    {
        await using var site = CreateSite("");
        await File.WriteAllTextAsync(Path.Combine(_folder, "kafkaquiz-daily-29990101-000000.db"), "", Token);

        Assert.True(site.Services.GetRequiredService<DailyBackups>().IsDue);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    [Trait("Category", "PostgreSql")]
    [Trait("Category", "Long")]
    public async Task An_unfinished_lab_continues_with_its_undo_point_from_a_backup_on_another_machine_and_engine(bool isServerRunning)
    {
        string email, backup;
        byte[] undoPoint;
        await using (var site = CreateSite(""))
        {
            var browser = site.Browser();
            email = await browser.SignUpAsync();
            var lab = await PracticeSession.StartAsync(site, Lab, browser);
            await lab.RunAsync("kafka-topics.sh --bootstrap-server localhost:9092 --create --topic half-done");
            backup = await BackUpAsync(site, lab);
            undoPoint = await File.ReadAllBytesAsync(site.Services.GetRequiredService<Checkpoints>().PathOf(lab.Session), Token);
        }

        foreach (string database in (string[])[await MigratedDatabases.CreateAsync(), ""])
        {
            await using var site = CreateSite(database);
            if (isServerRunning) await site.Browser().OpenAsync("/");
            var engine = ServerDatabase.Open(database, site.Data);
            await ServerBackup.RestoreAsync(engine, backup, Path.Combine(site.Data, "backups"), site.Time.GetUtcNow(), Token);
            Assert.Equal(1, await PracticeBackup.RestoreAsync(engine, backup, site.Data, Token));
            Assert.Equal(0, await PracticeBackup.RestoreAsync(engine, backup, site.Data, Token));
            var restored = Directory.GetFiles(PracticeBackup.GetFolder(site.Data), "*", SearchOption.AllDirectories);
            Assert.Equal(["", ".json", ".terminal"], restored.Select(file => Path.GetExtension(file)).Order(StringComparer.Ordinal));
            if (engine is IAsyncDisposable connections) await connections.DisposeAsync();

            var browser = site.Browser();
            await browser.SignInAsync(email);
            await browser.OpenAsync($"/labs/{Lab}");
            var lab = PracticeSession.Of(site, Lab, browser);
            Assert.Contains("half-done", (await lab.LookAsync()).GetProperty("cluster").GetRawText(), StringComparison.Ordinal);
            var checkpoints = site.Services.GetRequiredService<Checkpoints>();
            Assert.NotNull(await checkpoints.FindAsync(lab.Session, Token));
            Assert.Equal(undoPoint, await File.ReadAllBytesAsync(checkpoints.PathOf(lab.Session), Token));
            backup = await BackUpAsync(site, lab);
        }
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    [Trait("Category", "PostgreSql")]
    [Trait("Category", "Long")]
    public async Task A_restore_replaces_a_damaged_cluster_and_leaves_an_intact_one(bool isOnPostgreSql)
    {
        await using var site = CreateSite(isOnPostgreSql ? await MigratedDatabases.CreateAsync() : "");
        var lab = await PracticeSession.StartAsync(site, Lab, site.Browser());
        await lab.RunAsync("kafka-topics.sh --bootstrap-server localhost:9092 --create --topic half-done");
        string backup = await BackUpAsync(site, lab);
        var engine = site.Services.GetRequiredService<IDatabaseEngine>();
        Assert.Equal(0, await RestoreClustersAsync());

        byte[] noise = [1, 2, 3];
        await site.DatabaseAsync(database => database.Set<PracticePiece>().Where(piece => piece.Ending == "")
            .ExecuteUpdateAsync(set => set.SetProperty(piece => piece.Bytes, noise), Token));
        if (!isOnPostgreSql)
            await File.WriteAllBytesAsync(site.Services.GetRequiredService<SleepingBenches>().Find(lab.Session)!, noise, Token);

        Assert.Equal(1, await RestoreClustersAsync());
        Assert.Contains("half-done", (await lab.LookAsync()).GetProperty("cluster").GetRawText(), StringComparison.Ordinal);

        async Task<int> RestoreClustersAsync()
        {
            await PracticeRepair.DiscardDamagedAsync(engine, backup, site.Data, SavedFileCheck.ReadAsync, Token);
            return await PracticeBackup.RestoreAsync(engine, backup, site.Data, Token);
        }
    }

    private static async Task<string> BackUpAsync(TestSite site, PracticeSession lab)
    {
        var benches = site.Services.GetRequiredService<PracticeBenches>();
        await benches.HandOverAsync(benches.FindAwake(lab.Session)!);
        var backups = site.Services.GetRequiredService<DailyBackups>();
        await backups.TakeAsync(Token);
        return backups.List()[^1].File.FullName;
    }

    private TestSite CreateSite(string database) => new TestSite { Data = Path.Combine(_folder, Guid.NewGuid().ToString()) }
        .With("KAFKAQUIZ_DATABASE", database)
        .With("KAFKAQUIZ_BACKUP_FOLDER", _folder)
        .Without<DailyBackupTimer>();
}
