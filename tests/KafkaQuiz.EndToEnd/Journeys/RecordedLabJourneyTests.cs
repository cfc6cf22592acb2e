using KafkaQuiz.EndToEnd.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace KafkaQuiz.EndToEnd.Journeys;

/// <summary>An instructor records and publishes a lab. The journey also checks two pages that no other one opens.</summary>
[Trait("Category", "External")]
public sealed class RecordedLabJourneyTests(Chromium chromium, SharedServer shared)
{
    private const int DesktopWidth = 1366;
    private const int DesktopHeight = 768;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_lab_is_recorded_and_published_on_accessible_pages()
    {
        await using var profile = await chromium.NewProfileAsync("en-GB", width: DesktopWidth, height: DesktopHeight);
        var server = await shared.GetAsync();
        var page = await profile.NewPageAsync();

        await SignInAsync(page, server, await shared.CreateInstructorAsync(Cancel), "/own-labs");
        await RecordAsync(page);
        await PublishAsync(page);

        await page.GetByRole(AriaRole.Link, new() { Name = "Edit as YAML" }).ClickAsync();
        await Expect(page.Editor()).ToContainTextAsync("Create a topic");
        await LookOnDesktopAndPhoneAsync(page);

        await page.GotoAsync($"{server.Address}notes/kafkajs");
        await Expect(page.Locator("h1")).ToHaveTextAsync("KafkaJS quick reference");
        await LookOnDesktopAndPhoneAsync(page);

        await profile.ClearCookiesAsync();
        await SignInAsync(page, server, await shared.GetAdministratorAsync(), "/admin/status");
        await Expect(page.Locator("#last-backup")).ToBeVisibleAsync();
        await LookOnDesktopAndPhoneAsync(page);
    }

    private static async Task RecordAsync(IPage page)
    {
        await page.Locator("[name=title]").FillAsync("Create a topic");
        await page.Locator("[name=brokers]").SelectOptionAsync("1");
        await PressAsync(page, "Start recording");
        await PressAsync(page, "Record the first task");
        await Expect(page.Locator("#part-1")).ToBeVisibleAsync();

        // The terminal and the proposals need the page's scripts.
        await page.WaitUntilLoadedAsync();
        await page.Locator("#line").FillAsync("kafka-topics.sh --bootstrap-server localhost:9092 --create --topic orders --partitions 3");
        await page.Locator("#line").PressAsync("Enter");
        await Expect(page.Locator("#part-1 .recorded-steps")).ToContainTextAsync("--partitions 3");
        await Expect(page.Locator("#part-1 .proposal [name=tick]:checked").First).ToBeVisibleAsync();
        await page.Locator("#part-1 [name=ask]").FillAsync("Create the topic orders with 3 partitions.");
        await Expect(page.Locator("#part-1 [data-key=sample]")).ToContainTextAsync("orders-");
        await LookOnDesktopAndPhoneAsync(page);

        await PressAsync(page, "Finish this task");
        await Expect(page.Locator("#part-2")).ToBeVisibleAsync();
    }

    private static async Task PublishAsync(IPage page)
    {
        await PressAsync(page, "3 Publish");

        // The button appears when the test has ended. On a busy machine a mutant may stay undecided, which does not stop publishing.
        var publish = page.Locator("button[value=publish-reviewed]");
        await Expect(publish).ToBeVisibleAsync();
        await LookOnDesktopAndPhoneAsync(page);
        await publish.ClickAsync();
        await Expect(page.Locator("#lab-test")).ToContainTextAsync("You can assign it in a class.");
    }

    private static async Task SignInAsync(IPage page, ServerProcess server, string email, string path)
    {
        await page.GotoAsync($"{server.Address}sign-in?returnUrl={path}");
        await page.Locator("[name=email]").FillAsync(email);
        await page.Locator("[name=password]").FillAsync(AccountHolder.Password);
        await page.Locator("[name=password]").PressAsync("Enter");
        await page.WaitForURLAsync(url => new Uri(url).AbsolutePath == path);
    }

    private static async Task LookOnDesktopAndPhoneAsync(IPage page)
    {
        await page.LookAsync();
        await page.SetViewportSizeAsync(390, 844);
        await page.LookAsync();
        await page.SetViewportSizeAsync(DesktopWidth, DesktopHeight);
    }

    private static Task PressAsync(IPage page, string button) =>
        page.GetByRole(AriaRole.Button, new() { Name = button, Exact = true }).ClickAsync();
}
