using KafkaQuiz.EndToEnd.Support;

namespace KafkaQuiz.EndToEnd;

/// <summary>Runs the tests in <c>tests/browser</c>, which are written for Node.js.</summary>
[Trait("Category", "Long")]
public sealed class BrowserScriptTests(SharedServer shared)
{
    private static readonly string Folder = Path.Combine(Repository.Root, "tests", "browser");

    public static TheoryData<string> UnitTestFiles => [.. new DirectoryInfo(Folder).GetFiles("*.test.js").Select(file => file.Name)];

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [MemberData(nameof(UnitTestFiles))]
    public async Task The_unit_tests_of_a_script_pass(string file)
    {
        SkipWithoutPackages();

        string report = await Commands.In(Folder, "node", "--experimental-vm-modules", "--test", "--test-reporter=tap", file).RunAsync(Cancel);

        Assert.Matches("# pass [1-9]", report);
    }

    [Theory]
    [InlineData("firefox", "firefox-esr")]
    [InlineData("webkit", "WebKitWebDriver")]
    public async Task A_guest_answers_a_quiz_and_solves_a_lab_in_another_browser_engine(string engine, string program)
    {
        SkipWithoutPackages();
        string? path = Commands.Find(program);
        Assert.SkipWhen(path is null, $"{program} is not installed");
        var server = await shared.GetAsync();
        using var home = new TemporaryFolder();
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(Cancel);
        timeout.CancelAfter(2 * Patience.Limit);
        string[] arguments = ["engines/journey.js", engine, path, $"{server.Address}", home.Path, $"{ServerProcess.FreePort()}"];

        string output = await Commands.In(Folder, "node", arguments).RunAsync(timeout.Token);

        Assert.Contains("The journey is complete.", output, StringComparison.Ordinal);
    }

    private static void SkipWithoutPackages() => Assert.SkipUnless(
        Directory.Exists(NodePackages.Folder("browser-tests")), "jsdom and Puppeteer are not installed: run eng/test-tools.sh once");
}
