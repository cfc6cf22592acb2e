using System.Text.Json;
using KafkaQuiz.EndToEnd.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace KafkaQuiz.EndToEnd.Journeys;

[Trait("Category", "External")]
public sealed class WaitingRoomTests(Chromium chromium, SharedServer shared)
{
    private const string Code = "lecture hall";

    [Fact]
    public async Task A_learner_waits_starts_with_one_click_and_is_pushed_extra_time_or_polls_for_it_without_a_stream()
    {
        var server = await shared.GetAsync();
        string teacher = await shared.CreateInstructorAsync(TestContext.Current.CancellationToken);
        await using var desk = await chromium.NewProfileAsync();
        await using var phone = await chromium.NewProfileAsync(width: 390, height: 844);
        var (instructor, learner) = (await desk.NewPageAsync(), await phone.NewPageAsync());
        await instructor.GotoAsync($"{server.Address}sign-in?returnUrl=/classes");
        await instructor.Locator("[name=email]").FillAsync(teacher);
        await instructor.Locator("[name=password]").FillAsync(AccountHolder.Password);
        await instructor.Locator("form[action='/sign-in'] button.primary").ClickAsync();
        await instructor.WaitForURLAsync($"{server.Address}classes");
        var made = await CallAsync("POST", "classes", new { name = "카프카 입문", timeZone = "Asia/Seoul" });
        string assignments = $"classes/{made.GetProperty("id")}/assignments";
        var now = TimeProvider.System.GetUtcNow();
        var settings = new { what = "quiz:4", minutes = 30, attempts = 1, accessCode = Code, opensAt = now.AddMinutes(50) };
        string exam = $"{assignments}/{(await CallAsync("POST", assignments, settings)).GetProperty("id")}";

        await learner.JoinClassAsync($"{server.Address}join/{made.GetProperty("joinCode")}");
        await learner.Locator(".work a[href$='/waiting-room']").ClickAsync();
        await learner.LookAsync();
        await learner.Locator("[name=accessCode]").FillAsync(Code);
        await learner.Keyboard.PressAsync("Enter");
        var start = learner.Locator("[data-waiting-room] button");
        await Expect(start).ToBeDisabledAsync();
        await Expect(learner.GetByRole(AriaRole.Timer)).ToContainTextAsync(":");
        await learner.LookAsync();
        await instructor.GotoAsync($"{server.Address}{exam}/live");
        await Expect(instructor.Locator("[data-waiting] dd")).ToHaveTextAsync("1 / 1");
        await Expect(instructor.Locator(".live-table tbody tr")).ToContainTextAsync("대기 중");

        await CallAsync("PUT", exam, new { opensAt = now.AddMinutes(-1) });
        await Expect(learner.Locator("[data-waiting-status]")).ToContainTextAsync("시험이 열렸습니다");
        await learner.LookAsync();

        // With the polling route cut off, only the stream can bring the time.
        await learner.RouteAsync("**/api/v1/attempts/*/time", route => route.AbortAsync());
        await start.ClickAsync();
        await Expect(learner.Locator("[data-question='1']")).ToBeVisibleAsync();
        await CallAsync("POST", exam + "/time", new { minutes = 30 });
        await Expect(learner.Locator("[data-clock-said]")).ToContainTextAsync("시간이 늘었습니다");
        await Expect(learner.Locator("[data-clock-extended]")).ToBeVisibleAsync();

        await learner.UnrouteAllAsync();
        await learner.RouteAsync("**/time/changes", route => route.AbortAsync());
        await learner.ReloadAsync();
        await CallAsync("POST", exam + "/messages", new { text = "스트림이 없어도 도착합니다." });
        await Expect(learner.Locator("[data-note] p")).ToHaveTextAsync("스트림이 없어도 도착합니다.");

        // The page that says "submitted" hears of a reopening too.
        await learner.UnrouteAllAsync();
        string attempt = new Uri(learner.Url).Segments[2].TrimEnd('/');
        await CallAsync("PUT", exam, new { release = "by-hand" });
        await CallAsync("POST", exam + "/close", new { });
        await Expect(learner.Locator("[data-receipt]")).ToBeVisibleAsync();
        await CallAsync("POST", $"classes/{made.GetProperty("id")}/attempts/{attempt}/reopen", new { minutes = 20 });
        await Expect(learner.Locator("[data-receipt]")).ToBeHiddenAsync();
        await learner.LookAsync();
        await learner.Locator("[data-reopened] a").ClickAsync();
        await Expect(learner.Locator("#end-reason")).ToBeVisibleAsync();

        async Task<JsonElement> CallAsync(string method, string path, object body)
        {
            var token = (await (await desk.APIRequest.GetAsync($"{server.Address}api/v1/anti-forgery-token")).JsonAsync())!.Value;
            var headers =
                new Dictionary<string, string> { [token.GetProperty("header").GetString()!] = token.GetProperty("token").GetString()! };
            var answer = await desk.APIRequest.FetchAsync(
                $"{server.Address}api/v1/{path}", new() { Method = method, Headers = headers, DataObject = body });
            Assert.True(answer.Ok, await answer.TextAsync());
            return answer.Status == 204 ? default : (await answer.JsonAsync())!.Value;
        }
    }
}
