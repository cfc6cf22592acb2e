using System.Diagnostics;
using KafkaQuiz.EndToEnd.Remote;
using KafkaQuiz.EndToEnd.Support;

namespace KafkaQuiz.EndToEnd.Archives;

/// <summary>
/// A computer without .NET, on which an ordinary user has unpacked an archive: a root of eng/try-archives.sh, an empty home folder and a
/// network namespace. The tests reach it from outside, as a learner's device does.
/// </summary>
internal sealed class Laptop : IAsyncDisposable
{
    /// <summary>The launcher's first choice, which is free in a new network namespace.</summary>
    private const int DefaultPort = 5080;

    private readonly TemporaryFolder _home = new();
    private readonly LearnerNetwork _network;
    private readonly string _platform;
    private readonly string _root;
    private string _folder = "내 수업";

    private Laptop(string platform, string root, LearnerNetwork network) => (_platform, _root, _network) = (platform, root, network);

    public Uri Site => new($"http://{_network.Address}:{DefaultPort}");

    /// <summary>The launcher's data folder, relative to the home folder.</summary>
    public string DataFolder => IsWindows ? ".wine/drive_c/users/teacher/AppData/Local/KafkaQuiz" : ".local/share/kafkaquiz";

    public string Home => _home.Path;

    /// <summary>The learner's password hash. The server must have stopped.</summary>
    public string PasswordHash => StoredPasswords.ReadHash(Path.Combine(Home, DataFolder));

    public string ProgramFolder => Path.Combine(Home, _folder);

    private static string? Roots => Environment.GetEnvironmentVariable("KAFKAQUIZ_TEST_ROOTS");

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private bool IsWindows => _platform == "win-x64";

    public static string FindArchive(string platform)
    {
        Assert.SkipWhen(Roots is null, "Needs the built archives: run eng/try-archives.sh");
        return Assert.Single(Directory.GetFiles(Path.Combine(Repository.Root, "artifacts", "archives"), $"kafkaquiz-*-{platform}.*"));
    }

    public static async Task<Laptop> CreateAsync(string platform, string? root = null)
    {
        string archive = FindArchive(platform);
        var network = await LearnerNetwork.CreateAsync();
        Assert.True(network.IsSeparate, "No network namespace could be made.");
        var laptop = new Laptop(platform, Path.Combine(Roots!, root ?? platform), network);
        try
        {
            await laptop.UnpackAsync(archive);
            return laptop;
        }
        catch
        {
            await laptop.DisposeAsync();
            throw;
        }
    }

    /// <summary>Opens the classroom launcher, and waits until the site answers.</summary>
    public Task<ServerProcess> StartClassroomAsync()
    {
        string[] options = ["--no-browser", "--lang", "en"];
        var launcher = _platform switch
        {
            "win-x64" => Enter(["wine64", "cmd", "/c", $@"{_folder}\Start-Classroom.cmd", .. options]),
            // An emulated shell cannot start another Arm program. The script is the same as for x64.
            "linux-arm64" => Program(["start", "--classroom", .. options]),
            _ => Enter([$"{_folder}/start-classroom.sh", .. options]),
        };
        return ServerProcess.StartAsync(launcher, Site, Cancel);
    }

    public ProcessStartInfo Program(params string[] arguments) => _platform switch
    {
        "win-x64" => Enter(["wine64", $"{_folder}/app/kafkaquiz.exe", .. arguments]),
        "linux-arm64" => Enter(["qemu-aarch64-static", $"{_folder}/app/kafkaquiz", .. arguments]),
        _ => Enter([$"{_folder}/app/kafkaquiz", .. arguments]),
    };

    /// <summary>Asks Linux's loader for the libraries that one of the program's needs. It fails if any is missing.</summary>
    public Task<string> ListDependenciesAsync(string library) =>
        Enter(["/usr/lib/x86_64-linux-gnu/ld-linux-x86-64.so.2", "--list", $"{_folder}/app/{library}"]).RunAsync(Cancel);

    /// <summary>Replaces the program's folder by a fresh one of another name, as an upgrade does.</summary>
    public async Task UnpackAgainAsync()
    {
        Directory.Delete(ProgramFolder, recursive: true);
        _folder = "KafkaQuiz 2";
        await ExtractAsync(FindArchive(_platform));
    }

    public async ValueTask DisposeAsync()
    {
        await _network.DisposeAsync();
        _home.Dispose();
    }

    private async Task UnpackAsync(string archive)
    {
        if (IsWindows) await Commands.In(Home, "cp", "-a", $"{_root}/etc/skel/.wine", ".").RunAsync(Cancel);
        await ExtractAsync(archive);
    }

    private Task<string> ExtractAsync(string archive) => IsWindows
        ? Commands.In(_home.Sub(_folder), "unzip", "-q", archive).RunAsync(Cancel)
        : Commands.In(_home.Sub(_folder), "tar", "-xzf", archive, "--strip-components=1").RunAsync(Cancel);

    private ProcessStartInfo Enter(string[] command) =>
        _network.Command(Home, [Path.Combine(Repository.Root, "eng/archives/enter-root.sh"), _root, Home, .. command]);
}
