using KafkaQuiz.Operations;
using KafkaQuiz.TestKit;

namespace KafkaQuiz.Cli.Tests.Backup;

/// <summary>
/// The commands that the operator guide gives for a service, read from that page and run in a folder that stands for the
/// machine.
/// </summary>
[Trait("Category", "PostgreSql")]
[Trait("Category", "Slow")]
[Trait("Category", "Long")]
public sealed class ServiceCommandsTests : IDisposable
{
    private const string Prefix = "sudo -u kafkaquiz /opt/kafkaquiz/kafkaquiz ";
    private const string SampleAddress = "\"Host=…;Database=…;Username=…\"";

    private readonly string _data = Directory.CreateTempSubdirectory("kafkaquiz-service-").FullName;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    private string Settings => Path.Combine(_data, "kafkaquiz.env");

    public void Dispose() => Directory.Delete(_data, recursive: true);

    [Fact]
    public async Task After_a_move_the_backup_is_of_PostgreSQL_and_the_old_file_is_refused_until_the_database_moves_back()
    {
        await using var server = await PostgreSqlServer.StartAsync(Token);
        var address = await server.CreateDatabaseAsync(Token);
        var file = ServerDatabase.Open(null, _data);
        await file.TryPrepareAsync(Token);
        await File.WriteAllTextAsync(Settings, "", Token);

        await SucceedsAsync(Documented("move", address));
        var (code, refusal) = await RunAsync(Documented("backup", address));
        Assert.Equal(1, code);
        Assert.Contains($"moved to 127.0.0.1:{server.Port}/", refusal, StringComparison.Ordinal);

        await File.WriteAllTextAsync(Settings, $"# The database\n;KAFKAQUIZ_DATABASE=Host=old\nKAFKAQUIZ_DATABASE={address}\n", Token);
        var backup = await SucceedsAsync(Documented("backup", address));
        Assert.Contains($"Source: 127.0.0.1:{server.Port}/", backup, StringComparison.Ordinal);
        Assert.Matches(@"\d+  Roles", backup);

        await File.WriteAllTextAsync(Settings, $"KAFKAQUIZ_DATABASE = \"{address}\"\r\n", Token);
        await SucceedsAsync(Documented("restore", address));
        await SucceedsAsync(["move", "--env-file", Settings, "--to", _data, "--replace"]);
        MovedDatabase.ThrowIfMoved(file);
    }

    [Fact]
    public async Task A_file_of_settings_that_cannot_be_read_stops_the_command()
    {
        var (code, output) = await RunAsync(Documented("backup", ""));

        Assert.Equal(2, code);
        Assert.Contains($"Cannot read the settings in {Settings}", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_address_with_a_mistake_is_not_taken_for_a_folder()
    {
        var (code, output) = await RunAsync(["move", "--data", _data, "--to", "postgres://kq:secret@127.0.0.1/quiz?colour=blue"]);

        Assert.Equal(1, code);
        Assert.Contains("colour", output, StringComparison.Ordinal);
        Assert.DoesNotContain("secret", output, StringComparison.Ordinal);
    }

    private string[] Documented(string command, string address)
    {
        var page = File.ReadLines(Path.Combine(CliProgram.Repository, "docs", "guides", "en", "operator.md"));
        var words = page.Single(line => line.StartsWith(Prefix + command, StringComparison.Ordinal))[Prefix.Length..].Split(' ');
        return [.. words.Select(word => word
            .Replace("/etc/kafkaquiz.env", Settings, StringComparison.Ordinal)
            .Replace("/var/lib/kafkaquiz", _data, StringComparison.Ordinal)
            .Replace(SampleAddress, address, StringComparison.Ordinal))];
    }

    private static Task<(int Code, string Output)> RunAsync(string[] arguments) => CliProgram.RunAsync([.. arguments, "--lang", "en"]);

    private static async Task<string> SucceedsAsync(string[] arguments)
    {
        var (code, output) = await RunAsync(arguments);
        Assert.True(code == 0, output);
        return output;
    }
}
