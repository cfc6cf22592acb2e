using KafkaQuiz.EndToEnd.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace KafkaQuiz.EndToEnd.Journeys;

[Trait("Category", "External")]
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

    private static Task RunAsync(IPage page, int example) => page.Locator($"#example-{example} button[name=step]").ClickAsync();
}
