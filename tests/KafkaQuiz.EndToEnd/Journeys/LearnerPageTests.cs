using KafkaQuiz.EndToEnd.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace KafkaQuiz.EndToEnd.Journeys;

/// <summary>What a learner's pages do when circumstances change: no network, a second window, large text, another theme.</summary>
[Trait("Category", "External")]
public sealed class LearnerPageTests(Chromium chromium, SharedServer shared)
{
    /// <summary>Banners and dialogs appear only after rare events, so a walk through the pages meets few of them.</summary>
    private const string ShowBannersAndDialogs = """
        () => {
            const content = `<strong>Title</strong> text <a href="/">link</a> <button class="button">one</button>
                <button class="button primary">two</button>`;
            const alerts = ["", "good", "weak", "bad"].map(tone => `<div class="alert ${tone}">${content}</div>`).join("");
            document.querySelector("main").innerHTML = `<h1>Banners</h1>${alerts}
                <div id="verdict">${alerts}</div>
                <div class="workspace-notices">${alerts}<div data-live-state="lost">lost</div><div data-live-state="polling">polling</div></div>
                <div class="staff-notes">${alerts}</div>
                <p class="demo-banner">text <a href="/">link</a></p>
                <dialog open class="record-dialog" style="position: static" aria-label="Record">${content}</dialog>
                <div popover class="term-definition" style="display: block; position: static">${content}</div>`;
        }
        """;

    [Fact]
    public async Task Next_without_a_network_stays_in_the_exam_with_its_answers_and_works_again_later()
    {
        await using var profile = await chromium.NewProfileAsync("en-GB");
        var page = await profile.NewPageAsync();
        await page.GotoAsync($"{(await shared.GetAsync()).Address}mock-exams");
        await page.Locator("form[action='/mock-exams'] button").First.ClickAsync();
        await page.WaitForURLAsync("**/attempts/*");
        await page.WaitUntilLoadedAsync();
        var next = page.Locator(".pager button[value='go:2']");

        await profile.SetOfflineAsync(true);
        await next.ClickAsync();
        await Expect(page.Locator("[data-offline]")).ToContainTextAsync("you stay on this page");
        await page.AssertNoViolationsAsync();

        await profile.SetOfflineAsync(false);
        await next.ClickAsync();
        await Expect(page.Locator("[data-question='2']")).ToBeVisibleAsync();
    }

    [Fact]
    public async Task A_lab_that_is_restarted_in_another_window_says_so()
    {
        await using var profile = await chromium.NewProfileAsync("en-GB");
        var (first, second) = (await profile.NewPageAsync(), await profile.NewPageAsync());
        await first.GotoAsync($"{(await shared.GetAsync()).Address}labs/six-partitions");
        await first.Locator("button[value=practice]").ClickAsync();
        await Expect(first.Locator("#line")).ToBeVisibleAsync();

        await second.GotoAsync(first.Url);
        await second.Locator(".lab-session > summary").ClickAsync();
        await second.Locator("button[name=restart]").ClickAsync();
        await first.BringToFrontAsync();

        await Expect(first.Locator(".workspace-notices")).ToContainTextAsync("This attempt has ended");
    }

    [Theory]
    [InlineData(ColorScheme.Light)]
    [InlineData(ColorScheme.Dark)]
    public async Task Banners_and_dialogs_have_enough_contrast(ColorScheme scheme)
    {
        await using var profile = await chromium.NewProfileAsync(scheme: scheme, height: 2400);
        var page = await profile.NewPageAsync();
        await page.GotoAsync($"{(await shared.GetAsync()).Address}errors");

        await page.EvaluateAsync(ShowBannersAndDialogs);

        await page.AssertNoViolationsAsync();
    }

    [Theory]
    [InlineData(390)]
    [InlineData(800)]
    [InlineData(1280)]
    public async Task The_header_fits_the_screen_with_text_of_twice_the_size(int width)
    {
        await using var profile = await chromium.NewProfileAsync("en-GB", width: width);
        var page = await profile.NewPageAsync();
        var devTools = await profile.NewCDPSessionAsync(page);
        await devTools.SendAsync("Page.enable");
        await devTools.SendAsync("Page.setFontSizes", new() { ["fontSizes"] = new { standard = 32 } });

        await page.GotoAsync($"{(await shared.GetAsync()).Address}errors");

        int outside = await page.Locator(".site-header :is(a, button):visible")
            .EvaluateAllAsync<int>("controls => controls.filter(control => control.getBoundingClientRect().right > innerWidth).length");
        Assert.Equal(0, outside);
    }
}
