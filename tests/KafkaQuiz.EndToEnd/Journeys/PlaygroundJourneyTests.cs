using KafkaQuiz.EndToEnd.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace KafkaQuiz.EndToEnd.Journeys;

[Trait("Category", "External")]
public sealed class PlaygroundJourneyTests(Chromium chromium, SharedServer shared)
{
    private const string TerminalFontSize = "parseFloat(getComputedStyle(document.getElementById('transcript')).fontSize)";

    private static readonly LocatorAssertionsToContainTextOptions Patient = new() { Timeout = Patience.Milliseconds };

    [Fact]
    public async Task A_guest_predicts_a_scene_tries_it_uses_the_buttons_and_projects_it()
    {
        var server = await shared.GetAsync();
        await using var profile = await chromium.NewProfileAsync(width: 1366, height: 768);
        var page = await profile.NewPageAsync();
        var transcript = page.Locator("#transcript");

        await page.GotoAsync($"{server.Address}sections/4.7");
        await page.GetByRole(AriaRole.Link, new() { Name = "플레이그라운드에서 확인하기" }).ClickAsync();
        await page.LookAsync();
        await PressAsync(page, "이 장면 열기");
        await page.GetByLabel("읽지 않은 주문 전체").CheckAsync();
        await page.LookAsync();
        await PressAsync(page, "이렇게 예측하기");
        await page.WaitForURLAsync("**/playground#scene-steps");

        await RunAsync(page, "1단계 실행", "order-9 | kafka-console-producer.sh");
        await RunAsync(page, "2단계 실행", "kafka-consumer-groups.sh");
        await Expect(transcript).ToContainTextAsync("LOG-END-OFFSET", Patient);
        await page.GetByText("답과 설명 보기").ClickAsync();
        await Expect(page.Locator(".scene-explanation .alert")).ToContainTextAsync("예측이 맞았습니다");

        await page.Locator("#line").FillAsync("kafka-topics.sh --zookeeper localhost:2181 --list");
        await page.Locator("#line").PressAsync("Enter");
        await Expect(page.Locator("#terminal-1 .terminal-errors")).ToContainTextAsync("도구에 없는 옵션입니다", Patient);
        await Expect(page.Locator("#terminal-1 .terminal-errors a")).ToHaveAttributeAsync("href", "/errors/removed-option");
        await Expect(transcript).ToContainTextAsync("(종료 코드 1)", Patient);

        await RunAsync(page, "컨슈머 추가", "client.id=billing-1 &");
        await Expect(transcript).ToContainTextAsync("order-5 order-6", Patient);
        await Expect(page.Locator("#picture")).ToContainTextAsync("billing-1", Patient);
        await RunAsync(page, "하나 제거", "kill %1");
        await RunAsync(page, "멈추기", "kafka-server-stop.sh --node-id=1");

        double usualSize = await page.EvaluateAsync<double>(TerminalFontSize);
        await page.GetByLabel("큰 글씨").CheckAsync();
        await page.EmulateMediaAsync(new() { ColorScheme = ColorScheme.Dark });
        await page.ReloadAsync();
        await page.LookAsync();
        Assert.InRange(await page.EvaluateAsync<double>(TerminalFontSize), 1.25 * usualSize, 2 * usualSize);
        await Expect(page.Locator("#line")).ToBeInViewportAsync();
        await page.LookOnPhonesAsync();
    }

    private static Task PressAsync(IPage page, string button) =>
        page.GetByRole(AriaRole.Button, new() { Name = button, Exact = true }).ClickAsync();

    /// <summary>A button is refused while the last command runs, so this waits for the prompt.</summary>
    private static async Task RunAsync(IPage page, string button, string command)
    {
        await PressAsync(page, button);
        await Expect(page.Locator(".playground-command")).ToContainTextAsync(command, Patient);
        await Expect(page.Locator("#transcript")).ToContainTextAsync(command, Patient);
        await Expect(page.Locator("#terminal-1[data-busy]")).ToHaveCountAsync(0, new() { Timeout = Patience.Milliseconds });
    }
}
