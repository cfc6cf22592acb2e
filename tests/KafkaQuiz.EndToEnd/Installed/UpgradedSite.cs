using System.Diagnostics;
using System.Globalization;
using KafkaQuiz.EndToEnd.Support;

namespace KafkaQuiz.EndToEnd.Installed;

/// <summary>One address and data folder, which an operator takes from an earlier release to this version and back.</summary>
/// <param name="oldCheckout">The built release. Other runs share it, so nothing is stored there.</param>
/// <param name="tool">This version's installed <c>kafkaquiz</c>.</param>
internal sealed class UpgradedSite(string oldCheckout, string tool) : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public Uri Address { get; } = InstalledTests.FreeAddress();

    public string OldCheckout => oldCheckout;

    public string DataFolder => Path.Combine(_folder.Path, "data");

    /// <summary>The connection string of a PostgreSQL database; empty for SQLite.</summary>
    public string Database { get; set; } = "";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private string Backup => Path.Combine(_folder.Path, "before-upgrade.db");

    private string Practice => Path.Combine(DataFolder, "practice");

    private string PracticeCopy => Path.Combine(_folder.Path, "practice-before-upgrade");

    private string[] ServerOptions => ["--listen", Address.ToString().TrimEnd('/'), "--data", DataFolder];

    public async Task<int> ReadFormatOfThisVersionAsync()
    {
        const string Label = "data format ";
        string output = await Commands.In(_folder.Path, tool, "--version").RunAsync(Cancel);
        return int.Parse(output.Split(Label)[1].Split('\n')[0], CultureInfo.InvariantCulture);
    }

    public Task<ServerProcess> StartOldVersionAsync() => ServerProcess.StartAsync(OldCommand("run", ServerOptions), Address, Cancel);

    /// <summary>The questions of an attempt in their order, with the seeds of their variants.</summary>
    public async Task<IReadOnlyList<(string Question, ulong Seed)>> ReadDrawnQuestionsAsync(Guid attempt)
    {
        if (Database.Length == 0) return await ShownToLearner.QuestionsAsync(DataFolder, attempt);

        // A backup is a SQLite file, whatever the database is.
        using var copy = new TemporaryFolder();
        await OldCommand("kafkaquiz", "backup", Path.Combine(copy.Path, "kafkaquiz.db"), "--data", DataFolder).RunAsync(Cancel);
        return await ShownToLearner.QuestionsAsync(copy.Path, attempt);
    }

    public async Task BackUpAndStopAsync(ServerProcess oldVersion)
    {
        // On PostgreSQL the practice clusters come back from the backup alone, and only a stop saves their latest work for certain.
        bool stopsFirst = Database.Length > 0;
        if (stopsFirst) await oldVersion.StopAsync(Cancel);
        await OldCommand("kafkaquiz", "backup", Backup, "--data", DataFolder).RunAsync(Cancel);
        if (!stopsFirst) await oldVersion.StopAsync(Cancel);
        await Commands.In(_folder.Path, "cp", "-a", Practice, PracticeCopy).RunAsync(Cancel);
    }

    public async Task<ServerProcess> StartThisVersionAsync()
    {
        var server = await ServerProcess.StartAsync(Command(tool, ["serve", .. ServerOptions]), Address, Cancel);
        try
        {
            await Commands.In(_folder.Path, tool, "health", "--address", Address.ToString()).RunAsync(Cancel);
            return server;
        }
        catch
        {
            await server.DisposeAsync();
            throw;
        }
    }

    public async Task AssertOldVersionRefusesTheDataAsync()
    {
        var refusal = await Assert.ThrowsAsync<InvalidOperationException>(async () =>
        {
            await using var server = await StartOldVersionAsync();
        });
        Assert.Contains("was used by a newer version", refusal.Message, StringComparison.Ordinal);
    }

    public async Task RestoreAsync()
    {
        foreach (string file in Directory.GetFiles(DataFolder, "kafkaquiz.db*")) File.Delete(file);
        Directory.Delete(Practice, recursive: true);
        string undo = Path.Combine(DataFolder, "undo");
        if (Directory.Exists(undo)) Directory.Delete(undo, recursive: true);
        Directory.Move(PracticeCopy, Practice);
        await OldCommand("kafkaquiz", "restore", Backup, "--data", DataFolder).RunAsync(Cancel);
    }

    public void Dispose() => _folder.Dispose();

    private ProcessStartInfo OldCommand(string script, params string[] arguments)
    {
        var command = Command(Path.Combine(oldCheckout, script), arguments);
        // The release runs on its own version of .NET (eng/old-release.sh).
        string dotnet = Path.Combine(oldCheckout, ".dotnet");
        command.Environment["DOTNET_ROOT"] = dotnet;
        command.Environment["PATH"] = dotnet + Path.PathSeparator + command.Environment["PATH"];
        return command;
    }

    private ProcessStartInfo Command(string program, string[] arguments)
    {
        var command = Commands.In(_folder.Path, program, arguments);
        if (Database.Length > 0) command.Environment["KAFKAQUIZ_DATABASE"] = Database;
        return command;
    }
}
