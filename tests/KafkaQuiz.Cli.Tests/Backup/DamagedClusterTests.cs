using KafkaQuiz.Operations;

namespace KafkaQuiz.Cli.Tests.Backup;

[Trait("Category", "Slow")]
[Trait("Category", "Long")]
public sealed class DamagedClusterTests : IDisposable
{
    private readonly string _data = Directory.CreateTempSubdirectory("kafkaquiz-damaged-cluster-").FullName;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public void Dispose() => Directory.Delete(_data, recursive: true);

    [Fact]
    public async Task A_backup_with_a_damaged_cluster_is_written_and_names_it_instead_of_saying_verified()
    {
        await ServerDatabase.Open(null, _data).TryPrepareAsync(Token);
        string cluster = $"{Guid.NewGuid()}/{Guid.NewGuid()}";
        string machine = Path.Combine(PracticeBackup.GetFolder(_data), cluster);
        Directory.CreateDirectory(Path.GetDirectoryName(machine)!);
        await File.WriteAllTextAsync(machine, "not a practice machine", Token);
        string backup = Path.Combine(_data, "today.db");

        var (code, output) = await CliProgram.RunAsync(["backup", backup, "--data", _data, "--lang", "en"]);

        Assert.Equal(3, code);
        Assert.Contains(cluster, output, StringComparison.Ordinal);
        Assert.DoesNotContain("verified", output, StringComparison.Ordinal);
        Assert.True(File.Exists(backup));
    }
}
