using KafkaQuiz.Basics;
using KafkaQuiz.Data.Sqlite;
using KafkaQuiz.Operations;
using Microsoft.Data.Sqlite;

namespace KafkaQuiz.Cli.Tests.Backup;

[Trait("Category", "Slow")]
[Trait("Category", "Long")]
public sealed class DamagedDatabaseTests : IDisposable
{
    private readonly string _data = Directory.CreateTempSubdirectory("kafkaquiz it's damaged ").FullName;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    private string Live => Path.Combine(_data, "kafkaquiz.db");

    private string Daily => Path.Combine(_data, "daily");

    public void Dispose() => Directory.Delete(_data, recursive: true);

    [Fact]
    public async Task The_printed_command_restores_the_newest_intact_backup_and_keeps_the_damaged_file()
    {
        await BackUpAsync("1.db");
        string newest = await BackUpAsync("2.db");
        await File.WriteAllTextAsync(Path.Combine(Daily, "3.db"), "not a backup", Token);
        await File.WriteAllTextAsync(Live, "not a database", Token);
        var engine = ServerDatabase.Open(null, _data);
        var error = await Assert.ThrowsAsync<SqliteException>(() => engine.TryPrepareAsync(Token));

        var command = ShellText.Words(ServerDatabase.Explain(engine, error, Daily)!.Split("run: ")[1]);
        var (code, output) = await CliProgram.RunAsync([.. command.Skip(1)]);

        Assert.Contains(newest, command);
        Assert.True(code == 0, output);
        Assert.True(SqliteBackup.HasTables(Live));
        string kept = Assert.Single(Directory.GetFiles(Path.Combine(_data, "backups"), "*.damaged"));
        Assert.Equal("not a database", await File.ReadAllTextAsync(kept, Token));
    }

    [Fact]
    public async Task A_damaged_database_is_not_replaced_under_a_running_server()
    {
        string backup = await BackUpAsync("1.db");
        await using var server = new SqliteConnection(new SqliteConnectionStringBuilder { DataSource = Live, Pooling = false }.ToString());
        await server.OpenAsync(Token);
        await using var damage = server.CreateCommand();
        damage.CommandText = "PRAGMA writable_schema = ON; UPDATE sqlite_schema SET sql = 'broken' WHERE name = 'Roles'";
        await damage.ExecuteNonQueryAsync(Token);

        var (code, output) = await CliProgram.RunAsync(["restore", backup, "--data", _data, "--lang", "en"]);

        Assert.Equal(1, code);
        Assert.Contains("stop the server", output, StringComparison.Ordinal);
    }

    private async Task<string> BackUpAsync(string name)
    {
        await ServerDatabase.Open(null, _data).TryPrepareAsync(Token);
        string backup = Path.Combine(Directory.CreateDirectory(Daily).FullName, name);
        SqliteBackup.Save(Live, backup);
        return backup;
    }
}
