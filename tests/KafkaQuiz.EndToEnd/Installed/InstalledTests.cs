using System.IO.Compression;
using System.Net;
using System.Net.Sockets;
using KafkaQuiz.EndToEnd.Support;
using Microsoft.Data.Sqlite;

namespace KafkaQuiz.EndToEnd.Installed;

/// <summary>The product as somebody has it who cloned the repository, or installed the package and has no checkout at all.</summary>
/// <remarks>eng/release.sh runs the tests with the trait <c>Release</c>.</remarks>
[Collection(FreshClone.Tests)]
public sealed class InstalledTests(FreshClone clone)
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    internal static void SkipUnlessAsked() => Assert.SkipUnless(
        Environment.GetEnvironmentVariable("KAFKAQUIZ_TEST_INSTALLED") == "1", "Installs the package and builds a clone, for many minutes: set KAFKAQUIZ_TEST_INSTALLED=1");

    [Fact]
    [Trait("Category", "External")]
    public async Task The_installed_package_does_the_main_job_in_an_empty_folder()
    {
        SkipUnlessAsked();
        var tool = await clone.ToolAsync();
        using var folder = new TemporaryFolder();
        var address = FreeAddress();
        var start = Commands.In(folder.Path, tool, "serve", "--listen", address.ToString().TrimEnd('/'));

        string quiz;
        await using (var server = await ServerProcess.StartAsync(start, address, Cancel))
        {
            using var learner = await AccountHolder.SignUpAsync(address, Cancel);
            quiz = await learner.TakeQuizAsync(4, Cancel);
            await learner.MakeSixPartitionsAsync(Cancel);
            Assert.Equal((true, true), await learner.DoneAsync(quiz, Cancel));
            Assert.Equal(0, await server.StopAsync(Cancel));
            Assert.DoesNotContain(StoredPasswords.NoLibsodium, server.Output, StringComparison.Ordinal);
        }

        Assert.Equal([Path.Combine(folder.Path, "data")], Directory.GetFileSystemEntries(folder.Path));
        Assert.False(Path.Exists(Path.Combine(folder.Path, "data", "cache")), "The package lacks what was read of the course when it was made.");
        await using var again = await ServerProcess.StartAsync(start, address, Cancel);
        using var returned = await AccountHolder.SignInAsync(address, Cancel);
        Assert.Equal((true, true), await returned.DoneAsync(quiz, Cancel));
    }

    [Fact]
    [Trait("Category", "External")]
    public async Task The_package_is_under_85_MB_with_symbols_and_has_the_version_that_its_program_and_site_name()
    {
        SkipUnlessAsked();
        var package = new FileInfo(Assert.Single(Directory.GetFiles(await clone.PackagesAsync())));
        var tool = await clone.ToolAsync();
        using var folder = new TemporaryFolder();
        await using var server = await ServeAsync(folder);
        using var http = new HttpClient();

        string output = await Commands.In(folder.Path, tool, "--version").RunAsync(Cancel);
        string version = output.Split('+', '\n')[0].Trim();

        Assert.Matches(@"data format \d+", output);
        Assert.Equal($"KafkaQuiz.{version}.nupkg", package.Name);
        Assert.Contains($"KafkaQuiz {version} ", await http.GetStringAsync(server.Address, Cancel), StringComparison.Ordinal);
        Assert.InRange(package.Length, 1, 85_000_000);
        using var contents = await ZipFile.OpenReadAsync(package.FullName, Cancel);
        Assert.Contains(contents.Entries, entry => entry.Name == "KafkaQuiz.Web.pdb");
    }

    [Fact]
    [Trait("Category", "External")]
    public async Task The_installed_package_serves_the_data_of_the_last_release()
    {
        SkipUnlessAsked();
        using var folder = new TemporaryFolder();
        string database = Path.Combine(Directory.CreateDirectory(Path.Combine(folder.Path, "data")).FullName, "kafkaquiz.db");
        string newest = Directory.GetFiles(Path.Combine(Repository.Root, "tests/KafkaQuiz.Data.Tests/Formats"), "format-*.db.gz")
            .MaxBy(file => int.Parse(Path.GetFileName(file).Split('-', '.')[1], provider: null))!;
        await using (var packed = new GZipStream(File.OpenRead(newest), CompressionMode.Decompress))
        {
            await using var unpacked = File.Create(database);
            await packed.CopyToAsync(unpacked, Cancel);
        }

        var stored = ReadGrades(database);
        await using var server = await ServeAsync(folder);

        using var newcomer = await AccountHolder.SignUpAsync(server.Address, Cancel, "newcomer@example.com");
        await newcomer.TakeQuizAsync(4, Cancel);
        Assert.NotEmpty(stored);
        Assert.ProperSuperset(stored, ReadGrades(database));
    }

    [Fact]
    [Trait("Category", "External")]
    public async Task The_installed_command_line_knows_the_course_and_the_settings_of_the_server()
    {
        SkipUnlessAsked();
        var tool = await clone.ToolAsync();
        using var folder = new TemporaryFolder();

        var settings = await Commands.In(folder.Path, tool, "serve", "--", "--help").RunAsync(Cancel);
        var questions = await Commands.In(folder.Path, tool, "content", "stats").RunAsync(Cancel);

        Assert.Contains("kafkaquiz serve [--NAME VALUE]", settings, StringComparison.Ordinal);
        Assert.Contains("KAFKAQUIZ_DATA", settings, StringComparison.Ordinal);
        Assert.Contains("4.3", questions, StringComparison.Ordinal);
        Assert.Empty(Directory.GetFileSystemEntries(folder.Path));
    }

    [Fact]
    [Trait("Category", "External")]
    public async Task Dnx_runs_the_package_without_installing_it()
    {
        SkipUnlessAsked();
        using var folder = new TemporaryFolder();
        var start = Commands.In(folder.Path, "dotnet", "dnx", "KafkaQuiz", "--source", await clone.PackagesAsync(), "--yes", "--", "serve", "--help");
        // What it runs it keeps among the packages of its user.
        start.Environment["NUGET_PACKAGES"] = folder.Sub("packages");

        Assert.Contains("kafkaquiz serve [--NAME VALUE]", await start.RunAsync(Cancel), StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Category", "External")]
    public async Task A_clone_that_was_built_once_does_the_main_job_read_only_and_without_a_network()
    {
        SkipUnlessAsked();
        var checkout = await clone.CheckoutAsync();
        using var folder = new TemporaryFolder();
        using var readOnly = new ReadOnlyFolder(checkout);
        using var proxy = new TcpListener(IPAddress.Loopback, 0);
        proxy.Start();
        var address = FreeAddress();
        var start = Commands.In(folder.Path, Path.Combine(checkout, "run"), "--listen", address.ToString().TrimEnd('/'), "--data", folder.Path);
        foreach (var name in new[] { "http_proxy", "https_proxy", "HTTP_PROXY", "HTTPS_PROXY" }) start.Environment[name] = $"http://{proxy.LocalEndpoint}";

        await using var server = await ServerProcess.StartAsync(start, address, Cancel);
        using var learner = await AccountHolder.SignUpAsync(address, Cancel);
        var quiz = await learner.TakeQuizAsync(4, Cancel);
        await learner.MakeSixPartitionsAsync(Cancel);

        Assert.Equal((true, true), await learner.DoneAsync(quiz, Cancel));
        Assert.False(proxy.Pending(), "Something was asked for from the network.");
        Assert.Equal(0, await server.StopAsync(Cancel));
    }

    internal static Uri FreeAddress() => new($"http://127.0.0.1:{ServerProcess.FreePort()}");

    private static HashSet<string> ReadGrades(string database)
    {
        using var connection = new SqliteConnection($"Data Source={database};Pooling=False");
        connection.Open();
        using var command = connection.CreateCommand();
        command.CommandText = "SELECT AttemptId || ' ' || Position || ' ' || Fraction FROM Grades";
        using var rows = command.ExecuteReader();
        HashSet<string> grades = [];
        while (rows.Read()) grades.Add(rows.GetString(0));
        return grades;
    }

    private async Task<ServerProcess> ServeAsync(TemporaryFolder folder)
    {
        var address = FreeAddress();
        var start = Commands.In(folder.Path, await clone.ToolAsync(), "serve", "--listen", address.ToString().TrimEnd('/'));
        return await ServerProcess.StartAsync(start, address, Cancel);
    }
}
