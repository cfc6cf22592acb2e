using KafkaQuiz.EndToEnd.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace KafkaQuiz.EndToEnd.Journeys;

/// <summary>One learner, one quiz, two browsers.</summary>
public sealed class TwoDevicesTests(Chromium chromium, SharedServer shared)
{
    private static readonly string Email = SharedServer.NewEmail("learner");
    private const string Password = "partition leader of orders 7";

    [Fact]
    public async Task An_answer_that_a_closed_page_left_unsent_does_not_replace_one_that_was_given_elsewhere()
    {
        var server = await shared.GetAsync();
        await using var phone = await chromium.NewProfileAsync(width: 390, height: 844);
        await using var desk = await chromium.NewProfileAsync();

        // On the phone, in a tunnel: chosen, and the page closed before it could be sent.
        var page = await phone.NewPageAsync();
        await page.GotoAsync($"{server.Address}sign-up");
        await page.Locator("[name=email]").FillAsync(Email);
        await page.Locator("[name=name]").FillAsync("김카프");
        await page.Locator("[name=password]").FillAsync(Password);
        await page.Locator("[name=consent]").CheckAsync();
        await page.GetByRole(AriaRole.Button, new() { Name = "가입하기" }).ClickAsync();
        await page.WaitForURLAsync(address => !address.Contains("sign-up", StringComparison.Ordinal));
        await page.GotoAsync($"{server.Address}chapters/4");
        await page.GetByRole(AriaRole.Button, new() { Name = "퀴즈 시작" }).ClickAsync();
        await page.WaitForURLAsync("**/attempts/*");
        string quiz = page.Url;
        await phone.SetOfflineAsync(true);
        await Choices(page).First.CheckAsync();
        await Expect(page.Locator("[data-save-state]")).ToHaveAttributeAsync("data-state", "kept");
        await page.CloseAsync();
        await phone.SetOfflineAsync(false);

        // At the desk: another choice, acknowledged.
        var other = await desk.NewPageAsync();
        await other.GotoAsync(quiz);
        await other.Locator("[name=email]").FillAsync(Email);
        await other.Locator("[name=password]").FillAsync(Password);
        await other.Locator("form[action='/sign-in'] button").ClickAsync();
        await other.WaitForURLAsync(quiz);
        await other.RunAndWaitForResponseAsync(() => Choices(other).Nth(1).CheckAsync(), answer => answer.Url.Contains("/responses", StringComparison.Ordinal) && answer.Ok);

        // The phone again: it shows the answer in force, says where it comes from, and offers its own.
        page = await phone.NewPageAsync();
        await page.GotoAsync(quiz);
        var notice = page.Locator("[data-notice] .alert");
        await Expect(notice).ToContainTextAsync("다른 창이나 기기에서 나중에 저장한 답입니다");
        await Expect(Choices(page).Nth(1)).ToBeCheckedAsync();
        await page.AssertNoViolationsAsync();
        await other.ReloadAsync();
        await Expect(Choices(other).Nth(1)).ToBeCheckedAsync();

        await page.RunAndWaitForResponseAsync(() => notice.GetByRole(AriaRole.Button).ClickAsync(), answer => answer.Url.Contains("/responses", StringComparison.Ordinal) && answer.Ok);
        await other.ReloadAsync();
        await Expect(Choices(other).First).ToBeCheckedAsync();
    }

    /// <summary>The choices of the first question that takes one.</summary>
    private static ILocator Choices(IPage page) => page.Locator(".choices").Filter(new() { Has = page.Locator("input[type=radio]") }).First.Locator("input");
}
