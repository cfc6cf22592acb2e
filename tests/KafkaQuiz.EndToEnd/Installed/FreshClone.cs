using KafkaQuiz.EndToEnd.Support;

namespace KafkaQuiz.EndToEnd.Installed;

/// <summary>
/// The package of this checkout's build, and this repository's last commit as somebody gets it who clones it, in a folder whose name has
/// spaces and Hangul. Each is made once, when a test first asks. Only the clone is compiled: every test that is not about that build
/// uses the package.
/// </summary>
public sealed class FreshClone : IDisposable
{
    /// <summary>The tests that share it. They run one at a time and beside no others, because their builds would starve those.</summary>
    public const string Tests = "fresh clone";

    private readonly TemporaryFolder _folder = new();
    private readonly Lazy<Task<string>> _checkout, _packages, _tool;

    public FreshClone() => (_checkout, _packages, _tool) = (new(CloneAsync), new(PackAsync), new(InstallAsync));

    /// <summary>The checkout, after <c>./run</c> has built it once.</summary>
    public Task<string> CheckoutAsync() => _checkout.Value;

    /// <summary>A folder with the package. KAFKAQUIZ_TEST_PACKAGES names one where it was made before.</summary>
    public Task<string> PackagesAsync() => _packages.Value;

    /// <summary>The installed <c>kafkaquiz</c>.</summary>
    public Task<string> ToolAsync() => _tool.Value;

    public void Dispose() => _folder.Dispose();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    internal static void SkipWithoutGit() => Assert.SkipUnless(
        Path.Exists(Path.Combine(Repository.Root, ".git")), "These sources are no git checkout: there is nothing to clone");

    /// <summary>A build takes minutes: the tests beside it go first, and no compiler stays behind.</summary>
    private static Task<string> BuildAsync(string folder, params string[] command)
    {
        var start = Commands.In(folder, "nice", ["-n", "10", .. command]);
        start.Environment["MSBUILDDISABLENODEREUSE"] = "1";
        start.Environment["UseSharedCompilation"] = "false";
        // These sources were looked over when the tests were built.
        start.Environment["RunAnalyzers"] = "false";
        return start.RunAsync(Cancel);
    }

    private async Task<string> CloneAsync()
    {
        SkipWithoutGit();
        var checkout = Path.Combine(_folder.Path, "카프카 퀴즈 1", "KafkaQuiz");
        string commit = (await Commands.In(Repository.Root, "git", "rev-parse", "HEAD").RunAsync(Cancel)).Trim();
        await Commands.In(Repository.Root, "git", "clone", "--quiet", "--no-checkout", Repository.Root, checkout).RunAsync(Cancel);
        await Commands.In(checkout, "git", "checkout", "--quiet", "--detach", commit).RunAsync(Cancel);
        await BuildAsync(checkout, "./run", "--help");
        return checkout;
    }

    private async Task<string> PackAsync()
    {
        if (Environment.GetEnvironmentVariable("KAFKAQUIZ_TEST_PACKAGES") is { Length: > 0 } made) return made;
        var packages = Path.Combine(_folder.Path, "packages");
        await BuildAsync(Repository.Root, "dotnet", "pack", "src/KafkaQuiz.Cli", "-c", "Release", "-o", packages);
        return packages;
    }

    private async Task<string> InstallAsync()
    {
        var tools = Path.Combine(_folder.Path, "tools");
        await Commands.In(_folder.Path, "dotnet", "tool", "install", "--tool-path", tools, "KafkaQuiz", "--source", await PackagesAsync()).RunAsync(Cancel);
        return Path.Combine(tools, "kafkaquiz");
    }
}

/// <summary>See <see cref="FreshClone.Tests"/>.</summary>
[CollectionDefinition(FreshClone.Tests, DisableParallelization = true)]
public sealed class FreshCloneShared : ICollectionFixture<FreshClone>;
