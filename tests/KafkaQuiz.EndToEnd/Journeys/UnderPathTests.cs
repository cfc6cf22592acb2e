using System.Collections.Concurrent;
using KafkaQuiz.EndToEnd.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace KafkaQuiz.EndToEnd.Journeys;

/// <summary>A site whose public URL has a path, with its scripts, styles, fonts and streams.</summary>
[Trait("Category", "External")]
public sealed class UnderPathTests(Chromium chromium)
{
    [Fact]
    public async Task A_learner_signs_up_answers_a_quiz_and_does_a_lab_without_a_request_outside_the_path()
    {
        using var folder = new TemporaryFolder();
        int port = ServerProcess.FreePort();
        string site = $"http://127.0.0.1:{port}/live/quiz";
        var environment = new Dictionary<string, string> { ["KAFKAQUIZ_PUBLIC_URL"] = site };
        await using var server = await ServerProcess.StartAsync(folder.Path, TestContext.Current.CancellationToken, port, environment);
        await using var profile = await chromium.NewProfileAsync();
        ConcurrentQueue<string> requests = new();
        ConcurrentQueue<string> errors = new();
        profile.Request += (_, request) => requests.Enqueue(request.Url);
        profile.Response += (_, response) =>
        {
            if (response.Status >= 400) errors.Enqueue($"{response.Status} {response.Url}");
        };
        var page = await profile.NewPageAsync();
        page.PageError += (_, error) => errors.Enqueue(error);

        await SignUpAsync(page, site);
        await AnswerQuizAsync(page, site);
        await DoLabAsync(page, site);

        // The server also answers without the path, as it must for a proxy that strips it: only this list shows a stray request.
        Assert.All(requests.Where(url => !url.StartsWith("data:", StringComparison.Ordinal)), url => AssertUnder(site, url));
        Assert.Empty(errors);
        Assert.Contains(requests, url => url.EndsWith(".woff2", StringComparison.Ordinal));
        Assert.Contains($"{site}/time-zone", requests);
        Assert.All(await profile.CookiesAsync(), cookie => Assert.Equal("/live/quiz", cookie.Path));
        Assert.Contains($"  {site}/", server.Output, StringComparison.Ordinal);
    }

    private static void AssertUnder(string site, string url) => Assert.StartsWith(site + "/", url, StringComparison.Ordinal);

    private static async Task SignUpAsync(IPage page, string site)
    {
        await page.GotoAsync($"{site}/account");
        await page.Locator("main a[href*='/sign-up']").ClickAsync();
        await page.WaitForURLAsync(url => url.StartsWith($"{site}/sign-up", StringComparison.Ordinal));
        await page.FillAsync("#email", "learner@example.com");
        await page.FillAsync("#name", "홍길동");
        await page.FillAsync("#password", AccountHolder.Password);
        await page.Locator("[name=consent]").CheckAsync();
        await page.Locator("main form button").ClickAsync();
        await page.WaitForURLAsync($"{site}/account");
    }

    private static async Task AnswerQuizAsync(IPage page, string site)
    {
        await page.GotoAsync($"{site}/chapters/4");
        await page.GetByRole(AriaRole.Button, new() { Name = "퀴즈 시작" }).ClickAsync();
        await page.WaitForURLAsync($"{site}/attempts/*");
        var choice = page.Locator(".choices input[type=radio]").First;
        await page.RunAndWaitForResponseAsync(() => choice.CheckAsync(), response => response.Url.Contains("/responses", StringComparison.Ordinal));
        await Expect(page.Locator("[data-save-state]")).ToHaveTextAsync("저장됨");
        await page.ReloadAsync();
        await Expect(choice).ToBeCheckedAsync();
    }

    private static async Task DoLabAsync(IPage page, string site)
    {
        await page.GotoAsync($"{site}/labs/six-partitions");
        await page.GetByRole(AriaRole.Button, new() { Name = "연습 클러스터로 시작" }).ClickAsync();
        await Expect(page.Locator("[data-node='2'][data-state=running]")).ToHaveCountAsync(1);
        await page.WaitUntilLoadedAsync();
        string topic = await page.Locator(".lab-task code").First.InnerTextAsync();

        var line = page.Locator("#line");
        await line.FillAsync("kafka-top");
        await line.PressAsync("Tab");
        await Expect(line).Not.ToHaveValueAsync("kafka-top");
        await line.FillAsync($"kafka-topics.sh --bootstrap-server localhost:9092 --create --topic {topic} --partitions 6 --replication-factor 3");
        await line.PressAsync("Enter");
        await Expect(page.Locator("#transcript")).ToContainTextAsync($"Created topic {topic}.");
        await Expect(page.Locator("#picture")).ToContainTextAsync(topic);
        await Expect(page.Locator(".lab-task[data-state=done]")).ToHaveCountAsync(2);

        // This button came with the stream, not with the page.
        await page.GetByRole(AriaRole.Button, new() { Name = "브로커 2 정지" }).ClickAsync();
        await Expect(page.Locator("[data-node='2'][data-state=stopped]")).ToHaveCountAsync(1);
    }
}
