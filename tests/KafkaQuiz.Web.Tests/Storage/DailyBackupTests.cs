using KafkaQuiz.Operations;
using KafkaQuiz.Web.Features.Labs.Practice;
using KafkaQuiz.Web.Features.Operations;
using KafkaQuiz.Web.Tests.Accounts;
using KafkaQuiz.Web.Tests.Hosting;
using KafkaQuiz.Web.Tests.Labs;
using Microsoft.Extensions.DependencyInjection;

namespace KafkaQuiz.Web.Tests.Storage;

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

        foreach (var (days, kept) in ((int, int)[])[(0, 1), (13, 2), (1, 2), (30, 1)])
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
    [Trait("Group", "postgresql")]
    public async Task An_unfinished_lab_continues_from_a_backup_on_another_machine_and_engine(bool isServerRunning)
    {
        string email, backup;
        await using (var site = CreateSite(""))
        {
            var browser = site.Browser();
            email = await browser.SignUpAsync();
            var lab = await PracticeSession.StartAsync(site, Lab, browser);
            await lab.RunAsync("kafka-topics.sh --bootstrap-server localhost:9092 --create --topic half-done");
            backup = await BackUpAsync(site, lab);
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
            backup = await BackUpAsync(site, lab);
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
