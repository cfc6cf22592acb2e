using KafkaQuiz.EndToEnd.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace KafkaQuiz.EndToEnd.Journeys;

/// <summary>The live picture of a practice cluster in a real browser.</summary>
[Trait("Category", "External")]
public sealed class ClusterPictureTests(Chromium chromium, SharedServer shared)
{
    private const string Topic = "--bootstrap-server localhost:9092 --topic orders";

    private static readonly LocatorAssertionsToContainTextOptions Patient = new() { Timeout = Patience.Milliseconds };
    private static readonly LocatorAssertionsToHaveCountOptions PatientCount = new() { Timeout = Patience.Milliseconds };

    [Theory]
    [InlineData(1366, ColorScheme.Light)]
    [InlineData(1280, ColorScheme.Dark)]
    public async Task A_keyboard_reads_a_record_and_keeps_its_place_while_the_cluster_changes(int width, ColorScheme scheme)
    {
        await using var profile = await chromium.NewProfileAsync("en-GB", width: width, height: 768, scheme: scheme);
        var page = await profile.NewPageAsync();
        page.SetDefaultTimeout(Patience.Milliseconds);
        await page.GotoAsync($"{(await shared.GetAsync()).Address}labs/six-partitions");
        await page.Locator("button[value=practice]").ClickAsync();
        await page.WaitUntilLoadedAsync();
        await RunAsync(page, $"kafka-topics.sh {Topic} --create --replica-assignment 1:2:3,2:3:1,3:1:2");
        await Expect(page.Locator(".picture-news")).ToContainTextAsync("Topic orders was created.", Patient);
        const string keyed = "--property parse.key=true --property key.separator=:";
        await RunAsync(page, $"printf 'a:first\\na:second\\n' | kafka-console-producer.sh {Topic} {keyed}");
        var records = page.Locator("a.picture-record");
        await Expect(records).ToHaveCountAsync(2, PatientCount);
        await RunAsync(page, $"kafka-console-consumer.sh {Topic} --group billing --from-beginning");
        await Expect(page.Locator(".picture-reader .picture-client")).ToHaveCountAsync(3, PatientCount);
        await Expect(page.Locator(".diagram-replica").Last).ToBeInViewportAsync(new() { Ratio = 0.99f });
        await PressAsync(page, "Compact");
        await Expect(page.Locator(".picture-partition").Last).ToBeInViewportAsync(new() { Ratio = 0.99f });

        await records.Last.FocusAsync();
        await page.Keyboard.PressAsync("ArrowLeft");
        await page.Keyboard.PressAsync("Enter");
        await Expect(page.Locator("dialog [data-field=value]")).ToContainTextAsync("first", Patient);
        await page.GetByRole(AriaRole.Link, new() { Name = "Next record" }).PressAsync("Enter");
        await Expect(page.Locator("dialog [data-field=value]")).ToContainTextAsync("second", Patient);
        await page.AssertNoViolationsAsync();
        await page.Keyboard.PressAsync("Escape");
        await Expect(records.First).ToBeFocusedAsync();

        // A click by script leaves the focus where it is.
        await page.GetByRole(AriaRole.Button, new() { Name = "Stop broker 2" }).EvaluateAsync("button => button.click()");
        await Expect(page.Locator(".picture-partition .picture-replica.out")).ToHaveCountAsync(3, PatientCount);
        await Expect(page.Locator(".picture-partition").Nth(1).Locator(".leader")).ToContainTextAsync("3", Patient);
        await Expect(records.First).ToBeFocusedAsync();

        var menu = page.GetByLabel("Faults of broker 1");
        await menu.PressAsync("Enter");
        await page.GetByRole(AriaRole.Button, new() { Name = "Slow broker 1" }).PressAsync("Enter");
        await Expect(page.Locator("[data-node='1']")).ToContainTextAsync("slow by 500 ms", Patient);
        await Expect(menu).ToBeFocusedAsync();
        await Expect(page.Locator(".picture-menu[open]")).ToHaveCountAsync(0);
        await page.AssertNoViolationsAsync();
    }

    [Fact]
    public async Task A_scene_shows_what_a_follower_misses_steps_back_fills_its_panel_and_shares_a_phone_with_its_controls()
    {
        await using var profile = await chromium.NewProfileAsync("en-GB", width: 1920, height: 1080);
        var page = await profile.NewPageAsync();
        page.SetDefaultTimeout(Patience.Milliseconds);
        await page.EmulateMediaAsync(new() { ReducedMotion = ReducedMotion.NoPreference });
        await page.GotoAsync($"{(await shared.GetAsync()).Address}playground?scene=follower-stops");
        await page.Locator("main form button.primary").ClickAsync();
        await page.Locator("input[name=choice]").First.CheckAsync();
        await page.Locator(".scene button.primary").ClickAsync();
        await page.WaitForURLAsync("**/playground#scene-steps");
        var (news, missing) = (page.Locator(".picture-news"), page.Locator("[data-broker='3'] .diagram-slot.missing"));
        await Expect(page.Locator(".diagram-wires .copy-of.head")).ToHaveCountAsync(2, PatientCount);

        await PressAsync(page, "Run step 1");
        await Expect(news).ToContainTextAsync("Broker 3 was shut down", Patient);
        await Expect(page.Locator(".diagram-wires .copy-of.head")).ToHaveCountAsync(1, PatientCount);
        await page.EvaluateAsync("""
            () => new MutationObserver(() => { window.hasFlown ||= !!document.querySelector(".flying"); })
              .observe(document.body, { childList: true })
            """);
        await PressAsync(page, "Run step 2");
        await Expect(missing).ToHaveCountAsync(3, PatientCount);
        Assert.True(await page.EvaluateAsync<bool>("window.hasFlown === true"));

        await PressAsync(page, "Previous step");
        await Expect(page.Locator(".picture-position")).ToContainTextAsync("Past step", Patient);
        await Expect(missing).Not.ToHaveCountAsync(3, PatientCount);
        await Expect(page.Locator("[data-node='1'] form")).ToBeHiddenAsync();
        await page.EmulateMediaAsync(new() { ReducedMotion = ReducedMotion.Reduce });
        await Expect(page.Locator(".flying")).ToHaveCountAsync(0, PatientCount);
        await page.EvaluateAsync("window.hasFlown = false");
        await PressAsync(page, "Next step");
        await Expect(missing).ToHaveCountAsync(3, PatientCount);
        Assert.False(await page.EvaluateAsync<bool>("window.hasFlown"));

        await PressAsync(page, "Enlarge");
        await page.WaitForFunctionAsync("""
            () => {
              const share = document.querySelector(".picture-stage").offsetHeight / document.getElementById("picture").clientHeight;
              return document.getElementById("picture").clientHeight > 800 && share > 0.8 && share <= 1;
            }
            """);
        await page.AssertNoViolationsAsync();

        await page.SetViewportSizeAsync(390, 844);
        await page.ReloadAsync();
        await Expect(page.Locator(".scene-steps [data-done]")).ToHaveCountAsync(2);
        await PressAsync(page, "Run step 3");
        await Expect(missing.Last).ToBeInViewportAsync(new() { Timeout = Patience.Milliseconds });
        await Expect(page.Locator(".scene-steps button").Last).ToBeInViewportAsync();
    }

    private static Task PressAsync(IPage page, string button) =>
        page.GetByRole(AriaRole.Button, new() { Name = button, Exact = true }).ClickAsync();

    private static async Task RunAsync(IPage page, string line)
    {
        await page.Locator("#line").FillAsync(line);
        await page.Locator("#line").PressAsync("Enter");
    }
}
