using KafkaQuiz.EndToEnd.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace KafkaQuiz.EndToEnd.Journeys;

[Trait("Category", "External")]
public sealed class IncidentToolsTests(Chromium chromium, SharedServer shared)
{
    [Fact]
    public async Task One_cursor_moves_over_all_charts_by_pointer_and_keys_and_the_logs_are_filtered()
    {
        var server = await shared.GetAsync();
        await using var profile = await chromium.NewProfileAsync(width: 1366, height: 768);
        var page = await profile.NewPageAsync();
        await page.GotoAsync($"{server.Address}labs/failing-checkouts");
        await page.Locator("button[name=cluster][value=practice]").ClickAsync();
        var logsTab = page.GetByRole(AriaRole.Tab, new() { Name = "로그" });
        await logsTab.WaitForAsync();
        var sliders = page.Locator(".metric input");
        var times = page.Locator("[data-cursor-time]");

        await sliders.First.HoverAsync();
        await Expect(times.First).Not.ToBeEmptyAsync();
        string pointedAt = await times.First.InnerTextAsync();
        Assert.Equal([pointedAt, pointedAt, pointedAt, pointedAt], await times.AllInnerTextsAsync());

        // Before the incident, both replicas of every partition are in sync.
        await sliders.Last.PressAsync("Home");
        await Expect(times.First).Not.ToHaveTextAsync(pointedAt);
        Assert.EndsWith("최소 크기 2, 복제 부족 0", await sliders.Last.GetAttributeAsync("aria-valuetext"), StringComparison.Ordinal);

        await logsTab.ClickAsync();
        var lines = page.Locator(".log-lines p:not([hidden])");
        await page.GetByLabel("심각도").SelectOptionAsync("2");
        await Expect(lines.First).ToContainTextAsync("ERROR");
        await Expect(page.Locator(".log-lines p:not([hidden], [data-severity='2'])")).ToHaveCountAsync(0);
        await page.GetByLabel("로그에서 찾기").FillAsync("no line says this");
        await Expect(lines).ToHaveCountAsync(0);
        await page.GetByLabel("로그에서 찾기").FillAsync("CART-API");
        await Expect(lines.First).ToContainTextAsync("cart-api");
        await page.AssertNoViolationsAsync();
    }
}
