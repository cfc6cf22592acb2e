using KafkaQuiz.EndToEnd.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace KafkaQuiz.EndToEnd.Journeys;

/// <summary>The Node.js starters and solutions, run from the page. With KAFKAQUIZ_PAGE_LABS=all, those of all labs.</summary>
[Trait("Category", "External")]
public sealed class ProgramVerdictTests(Chromium chromium, FullChromium fullChromium, SharedServer shared) : IClassFixture<FullChromium>
{
    /// <summary>It depends on its timers, to send heartbeats during slow work.</summary>
    private const string HiddenLab = "slow-processing";

    /// <summary>Its starter earns a point, which must not be taken for the verdict of the next run.</summary>
    private const string VisibleLab = "at-least-once";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Starters_fail_and_solutions_pass_also_in_a_hidden_tab()
    {
        var folders = Directory.GetDirectories(Path.Combine(Repository.Root, "labs")).SelectMany(Directory.GetDirectories)
            .Where(folder => File.Exists(SolutionIn(folder)))
            .ToDictionary(folder => Path.GetFileName(folder));
        bool runsAll = Environment.GetEnvironmentVariable("KAFKAQUIZ_PAGE_LABS") == "all";
        var visibleLabs = runsAll ? folders.Keys.Where(lab => lab != HiddenLab) : [VisibleLab];
        var server = await shared.GetAsync();
        await using var tabbed = new TabbedChromium();
        var tabs = await tabbed.StartAsync(fullChromium.FindOrSkip(), Cancel);

        // The runs mostly wait, so they share the time.
        await Task.WhenAll(visibleLabs
            .Select(async lab =>
            {
                await using var profile = await chromium.NewProfileAsync("en-GB");
                await FailThenPassAsync(profile, server, folders[lab], hidesTab: false);
            })
            .Append(FailThenPassAsync(tabs, server, folders[HiddenLab], hidesTab: true)));
    }

    private static string SolutionIn(string folder) => Path.Combine(folder, "solution", "node", "app.js");

    private static async Task FailThenPassAsync(IBrowserContext profile, ServerProcess server, string folder, bool hidesTab)
    {
        string lab = Path.GetFileName(folder);
        var page = await profile.NewPageAsync();
        await page.StartProgramLabAsync(server.Address, lab);
        await page.PressRunAsync();
        AssertVerdict(server, $"{lab}, starter", "FAILED", await page.WaitForRunAsync());
        await Expect(page.Locator("#task-list .run-timeline").First).ToBeAttachedAsync();
        await Expect(page.Locator("#task-list .lab-hint pre").First).ToContainTextAsync("await");

        await page.WriteProgramAsync(await File.ReadAllTextAsync(SolutionIn(folder), Cancel));
        await page.PressRunAsync();
        if (hidesTab) await (await profile.NewPageAsync()).BringToFrontAsync();
        AssertVerdict(server, $"{lab}, solution{(hidesTab ? " in a hidden tab" : "")}", "PASSED", await page.WaitForRunAsync());
        Assert.Equal(hidesTab, await page.EvaluateAsync<bool>("document.hidden"));

        await page.BringToFrontAsync();
        await Expect(page.Locator("#verdict .lab-done")).ToBeAttachedAsync();
        await Expect(page.Locator("#program-runs .badge")).ToHaveTextAsync(["Passed", "Failed"]);
    }

    private static void AssertVerdict(ServerProcess server, string run, string expected, string output)
    {
        string? verdict = output.Split('\n').FirstOrDefault(line => line.StartsWith($"{expected}: ", StringComparison.Ordinal));
        Assert.True(verdict is not null, $"{run}:\n{output}\nThe server's log:\n{server.Output}");
        TestContext.Current.TestOutputHelper?.WriteLine($"{run}: {verdict}");
    }
}
