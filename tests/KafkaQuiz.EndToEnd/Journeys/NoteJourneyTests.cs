using KafkaQuiz.EndToEnd.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace KafkaQuiz.EndToEnd.Journeys;

[Trait("Category", "Long")]
public sealed class NoteJourneyTests(Chromium chromium, SharedServer shared)
{
    private static readonly LocatorAssertionsToContainTextOptions Patient = new() { Timeout = Patience.Milliseconds };

    [Fact]
    public async Task A_guest_runs_the_examples_of_a_note_beside_its_text_and_on_a_phone()
    {
        var server = await shared.GetAsync();
        await using var profile = await chromium.NewProfileAsync(width: 1366, height: 768);
        var page = await profile.NewPageAsync();
        var transcript = page.Locator("#transcript");

        await page.GotoAsync($"{server.Address}sections/1.4");
        await Expect(page.Locator("#example-0").GetByRole(AriaRole.Button, new() { Name = "복사" })).ToBeVisibleAsync();
        await RunAsync(page, 0);
        await Expect(transcript).ToContainTextAsync("Created topic coffee.", Patient);
        await Expect(page.Locator("#example-0")).ToBeInViewportAsync();
        await Expect(page.Locator("#picture")).ToContainTextAsync("coffee", Patient);
        await page.LookAsync();

        await page.SetViewportSizeAsync(390, 800);
        await page.Locator(".workspace-views > a").First.ClickAsync();
        await RunAsync(page, 3);
        await Expect(transcript).ToContainTextAsync("Offset:2", Patient);
        await Expect(transcript).ToBeVisibleAsync();
        await page.Locator(".workspace-views > a").First.ClickAsync();
        await Expect(page.Locator("#example-3")).ToBeInViewportAsync();
    }

    [Fact]
    public async Task Copy_works_without_the_Clipboard_API_and_says_when_the_browser_refuses()
    {
        var server = await shared.GetAsync();
        await using var profile = await chromium.NewProfileAsync(width: 1366, height: 768);
        await profile.GrantPermissionsAsync(["clipboard-read", "clipboard-write"]);
        var page = await profile.NewPageAsync();
        await page.GotoAsync($"{server.Address}sections/5.4");
        var button = page.Locator("#example-0 button.copy");

        // Loopback counts as secure, so take away what a page on plain HTTP lacks.
        await page.EvaluateAsync("() => { navigator.clipboard.writeText = undefined; }");
        Assert.Equal("kafka-server-stop.sh --node-id=3", await Clipboard.CopyAsync(button));

        await page.EvaluateAsync("() => { document.execCommand = () => false; }");
        await button.ClickAsync();
        await Expect(page.Locator(".note > [role=status]")).ToContainTextAsync("직접 복사하세요", Patient);
    }

    private static Task RunAsync(IPage page, int example) => page.Locator($"#example-{example} button[name=step]").ClickAsync();
}
