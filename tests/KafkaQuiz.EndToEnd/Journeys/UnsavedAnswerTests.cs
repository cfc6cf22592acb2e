using KafkaQuiz.EndToEnd.Support;
using KafkaQuiz.TestKit;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace KafkaQuiz.EndToEnd.Journeys;

/// <summary>The page says that an answer was not saved, and why; and saves it when it can be.</summary>
public sealed class UnsavedAnswerTests(Chromium chromium, SharedServer shared)
{
    [Fact]
    public async Task On_a_full_disk_the_page_says_so_and_keeps_the_answer_until_there_is_room()
    {
        var cancel = TestContext.Current.CancellationToken;
        using var disk = new SmallDisk(48);
        await using var server = await ServerProcess.StartAsync(Path.Combine(disk.Folder, "data"), cancel);
        await using var profile = await chromium.NewProfileAsync();
        var page = await StartAsync(profile, server);
        disk.Fill();

        await page.Locator(".choices input[type=radio]").First.CheckAsync();

        var state = page.Locator("[data-save-state]");
        await Expect(state).ToContainTextAsync("디스크가 가득 차서 저장하지 못함");
        disk.MakeRoom();
        await Expect(state).ToHaveTextAsync("저장됨");
        await page.ReloadAsync();
        await Expect(page.Locator(".choices input[type=radio]").First).ToBeCheckedAsync();
    }

    [Fact]
    public async Task An_answer_that_is_too_long_is_told_at_its_question_and_keeps_no_other_from_being_saved()
    {
        var server = await shared.GetAsync();
        await using var profile = await chromium.NewProfileAsync();
        var page = await StartAsync(profile, server);
        var question = page.Locator("[data-question]").Filter(new() { Has = page.Locator("textarea, input[type=text]") }).First;
        var text = question.Locator("textarea, input[type=text]").First;
        var choice = page.Locator(".choices input[type=radio]").First;

        await text.FillAsync(new string('가', 70_000));
        await choice.CheckAsync();
        await Expect(question.Locator("[data-notice]")).ToContainTextAsync("65,536자까지");
        await Expect(page.Locator("[data-save-state]")).ToContainTextAsync("저장하지 못한 답이 있습니다");

        await text.FillAsync("짧은 답");
        await Expect(page.Locator("[data-save-state]")).ToHaveTextAsync("저장됨");
        await page.ReloadAsync();
        await Expect(text).ToHaveValueAsync("짧은 답");
        await Expect(choice).ToBeCheckedAsync();
    }

    [Fact]
    public async Task A_page_that_was_rendered_just_before_the_last_save_arrived_shows_that_answer()
    {
        var server = await shared.GetAsync();
        await using var profile = await chromium.NewProfileAsync();
        var page = await StartAsync(profile, server);
        string renderedBefore = await (await page.ReloadAsync())!.TextAsync();
        var choice = page.Locator(".choices input[type=radio]").First;
        // The server saves the answer, but the page does not hear of it, like one that is being left.
        await page.RouteAsync("**/responses", async route =>
        {
            await route.FetchAsync();
            await route.AbortAsync();
        });
        await choice.CheckAsync();
        await Expect(page.Locator("[data-save-state]")).ToContainTextAsync("이 브라우저에 보관 중");
        await page.UnrouteAllAsync(new() { Behavior = UnrouteBehavior.IgnoreErrors });
        await page.RouteAsync(page.Url, route => route.FulfillAsync(new() { ContentType = "text/html", Body = renderedBefore }));

        await page.ReloadAsync();

        await Expect(choice).ToBeCheckedAsync();
        await Expect(page.Locator("[data-answered-count]")).ToHaveTextAsync("1 / 20 답함");
    }

    private static async Task<IPage> StartAsync(IBrowserContext profile, ServerProcess server)
    {
        var page = await profile.NewPageAsync();
        await page.GotoAsync($"{server.Address}chapters/4");
        await page.GetByRole(AriaRole.Button, new() { Name = "퀴즈 시작" }).ClickAsync();
        await page.WaitForURLAsync("**/attempts/*");
        return page;
    }
}
