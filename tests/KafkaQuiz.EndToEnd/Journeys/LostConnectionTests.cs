using System.Net;
using System.Net.Sockets;
using System.Text.Json;
using KafkaQuiz.EndToEnd.Support;
using KafkaQuiz.TestKit;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace KafkaQuiz.EndToEnd.Journeys;

/// <summary>Every live page behind a proxy that stalls its stream, and behind one that buffers it.</summary>
[Trait("Category", "External")]
public sealed class LostConnectionTests(Chromium chromium, SharedServer shared)
{
    /// <summary>Longer than js/live.js waits for a heartbeat or for a stream's first bytes.</summary>
    private const int SilenceMilliseconds = 36_000;

    private int _changes;

    [Fact]
    public async Task A_terminal_shows_each_line_once_behind_either_proxy_and_says_when_it_is_offline()
    {
        await using var proxy = new FaultyProxy((await shared.GetAsync()).Address);
        await using var profile = await chromium.NewProfileAsync();
        var page = await NewPageAsync(profile);
        await page.GotoAsync($"{proxy.Address}playground");
        await page.Locator("main form button.primary").First.ClickAsync();
        await ExpectStateAsync(page, "live");

        // No time passes here: the missing echo alone gives the stall away.
        proxy.StallOpenStreams();
        await EchoAsync(page, 0);

        await AssertUpdatesAsync(proxy, page, change => EchoAsync(page, change));
        await Expect(page.Locator("[data-live-state]")).ToContainTextAsync("몇 초마다 갱신");

        await profile.SetOfflineAsync(true);
        await Expect(page.Locator("[data-live-state]")).ToContainTextAsync("연결이 끊겨");
        await page.AssertNoViolationsAsync();
        proxy.Buffers = false;
        await profile.SetOfflineAsync(false);
        await ExpectStateAsync(page, "live");
        await EchoAsync(page, 3);
        var echoes = page.Locator("#transcript .output", new() { HasText = "echo-" });
        await Expect(echoes).ToHaveTextAsync(["echo-0", "echo-1", "echo-2", "echo-3"]);
    }

    [Fact]
    public async Task Exam_pages_and_the_staffs_live_views_keep_updating_behind_either_proxy()
    {
        await using var proxy = new FaultyProxy((await shared.GetAsync()).Address);
        await using var desk = await chromium.NewProfileAsync();
        await using var laptop = await chromium.NewProfileAsync();
        var (instructor, learner) = (await NewPageAsync(desk), await NewPageAsync(laptop));
        await instructor.GotoAsync($"{proxy.Address}sign-in?returnUrl=/classes");
        await instructor.Locator("[name=email]").FillAsync(await shared.CreateInstructorAsync(TestContext.Current.CancellationToken));
        await instructor.Locator("[name=password]").FillAsync(AccountHolder.Password);
        await instructor.Locator("form[action='/sign-in'] button.primary").ClickAsync();
        await instructor.WaitForURLAsync($"{proxy.Address}classes");
        var made = await CallAsync(instructor, "POST", "classes", new { name = "카프카 입문", timeZone = "Asia/Seoul" });
        string classPath = $"classes/{made.GetProperty("id")}";
        var now = TimeProvider.System.GetUtcNow();
        string exam = await AssignAsync(new { what = "quiz:4", minutes = 60, attempts = 1, opensAt = now.AddMinutes(50) });
        await learner.JoinClassAsync($"{proxy.Address}join/{made.GetProperty("joinCode")}");

        // The waiting room, the exam, and the staff's view of the exam.
        await learner.Locator("main a[href$='/waiting-room']").First.ClickAsync();
        await AssertUpdatesAsync(proxy, learner, change => SendMessageAsync(exam, change));
        await CallAsync(instructor, "PUT", exam, new { opensAt = now.AddMinutes(-1) });
        await learner.Locator("[data-waiting-room] button").ClickAsync();
        await learner.WaitForURLAsync("**/attempts/*");
        await AssertUpdatesAsync(proxy, learner, change => SendMessageAsync(exam, change));
        string attempt = new Uri(learner.Url).AbsolutePath.TrimStart('/');
        var items = new Queue<JsonElement>((await CallAsync(learner, "GET", attempt)).GetProperty("items").EnumerateArray());
        await instructor.GotoAsync($"{proxy.Address}{exam}/live");
        int answers = 0;
        await AssertUpdatesAsync(proxy, instructor, async _ =>
        {
            var item = items.Dequeue();
            var response = new Dictionary<string, string[]> { [Learner.Field(item.GetProperty("question"))] = ["1"] };
            await CallAsync(learner, "PUT", $"{attempt}/responses/{item.GetProperty("position")}", new { sequence = 1, response });
            await Expect(instructor.Locator("[data-live] td.answered")).ToHaveCountAsync(++answers);
        });

        // The list of running labs, and the staff's view of an assigned one.
        await AssignAsync(new { what = "lab:clean-up" });
        await instructor.GotoAsync($"{proxy.Address}{classPath}?live=1#live");
        var labs = new Queue<string>(["two-readers", "clean-up"]);
        await AssertUpdatesAsync(proxy, instructor, async _ =>
        {
            await learner.GotoAsync($"{proxy.Address}labs/{labs.Dequeue()}");
            await learner.Locator("button[value=practice]").ClickAsync();
            string address = await learner.Locator(".workspace").GetAttributeAsync("data-live") ?? "";
            await Expect(instructor.Locator($"[data-live] a[href*='{address.Split('/')[^2]}']")).ToBeVisibleAsync();
        });
        string session = (await learner.Locator(".workspace").GetAttributeAsync("data-live"))!.Split('/')[^2];
        await instructor.Locator($"[data-live] a[href*='{session}']").ClickAsync();
        await instructor.WaitForURLAsync($"**/{session}");
        await AssertUpdatesAsync(proxy, instructor, async change =>
        {
            await EnterAsync(learner, $"kafka-topics.sh --bootstrap-server localhost:9092 --create --topic seen-{change}");
            await Expect(instructor.Locator("#picture")).ToContainTextAsync($"seen-{change}");
        });

        // The help queue, and the staff's view of an assigned lab's workspace.
        await AssignAsync(new { what = "lab:cli-roundtrip" });
        await learner.GotoAsync($"{proxy.Address}labs/cli-roundtrip");
        await learner.Locator("button[value=practice]").ClickAsync();
        await Expect(learner.Locator("#line")).ToBeVisibleAsync();
        string help = $"{classPath}/labs/{(await learner.Locator(".workspace").GetAttributeAsync("data-live"))!.Split('/')[^2]}/help";
        await instructor.GotoAsync($"{proxy.Address}{classPath}?live=1#live");
        await AssertUpdatesAsync(proxy, instructor, async change =>
        {
            await CallAsync(learner, "POST", help, new { task = "create", text = $"question-{change}" });
            await Expect(instructor.Locator("[data-part=help-queue]")).ToContainTextAsync($"question-{change}");
        });
        await instructor.Locator("[data-live] a[href$='/workspace']").First.ClickAsync();
        await instructor.WaitForURLAsync("**/workspace");
        await AssertUpdatesAsync(proxy, instructor, async change =>
        {
            await EnterAsync(learner, $"echo shared-{change}");
            await Expect(instructor.Locator(".seen-workspace")).ToContainTextAsync($"shared-{change}");
        });

        // A practical exam has two streams: the workspace's and the clock's.
        string practical = await AssignAsync(new { what = "lab:first-event", practicalExam = true, minutes = 60 });
        await CallAsync(learner, "POST", practical + "/start", new { });
        await learner.GotoAsync($"{proxy.Address}labs/first-event");
        await AssertUpdatesAsync(proxy, learner, async change =>
        {
            await EchoAsync(learner, change);
            await SendMessageAsync(practical, change);
        });

        async Task<string> AssignAsync(object settings) =>
            $"{classPath}/assignments/{(await CallAsync(instructor, "POST", $"{classPath}/assignments", settings)).GetProperty("id")}";

        async Task SendMessageAsync(string assignment, int change)
        {
            await CallAsync(instructor, "POST", assignment + "/messages", new { text = $"message-{change}" });
            await Expect(learner.Locator("[data-note] p", new() { HasText = $"message-{change}" })).ToBeVisibleAsync();
        }
    }

    [Fact]
    public async Task An_incident_a_programming_lab_and_the_check_of_a_relay_keep_updating_behind_either_proxy()
    {
        await using var proxy = new FaultyProxy((await shared.GetAsync()).Address);
        await using var profile = await chromium.NewProfileAsync();
        var page = await NewPageAsync(profile);

        await page.GotoAsync($"{proxy.Address}labs/failing-checkouts");
        await page.Locator("button[value=practice]").ClickAsync();
        await AssertUpdatesAsync(proxy, page, change => EchoAsync(page, change));

        await page.GotoAsync($"{proxy.Address}labs/lose-nothing");
        await page.Locator("button[value=practice]").ClickAsync();
        await Expect(page.Editor()).ToBeVisibleAsync();
        await page.Locator("#terminal-panel-tab").ClickAsync();
        await AssertUpdatesAsync(proxy, page, change => EchoAsync(page, change));

        await page.GotoAsync($"{proxy.Address}labs/cli-roundtrip");
        await page.GetByRole(AriaRole.Button, new() { Name = "내 Kafka에서 시작" }).ClickAsync();
        await AssertUpdatesAsync(proxy, page, async _ =>
        {
            // A port of our own on which nothing listens: the page names it in its advice.
            using var closed = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
            closed.Bind(new IPEndPoint(IPAddress.Loopback, 0));
            string command = await page.Locator("#relay-command").InnerTextAsync();
            await using var relay = RelayProcess.Paste($"{command} --bootstrap-server {closed.LocalEndPoint}");
            await Expect(page.Locator("#relay-status")).ToContainTextAsync($"{closed.LocalEndPoint}");
        });
    }

    /// <summary>A page whose timers the test can fast-forward.</summary>
    private static async Task<IPage> NewPageAsync(IBrowserContext profile)
    {
        await profile.Clock.InstallAsync();
        return await profile.NewPageAsync();
    }

    private static async Task ExpectStateAsync(IPage page, string state)
    {
        await Expect(page.Locator("[data-live-state]").First).ToBeAttachedAsync();
        await Expect(page.Locator($"[data-live-state]:not([data-live-state={state}])")).ToHaveCountAsync(0);
    }

    private static async Task EnterAsync(IPage page, string line)
    {
        await page.Locator("#line").FillAsync(line);
        await page.Locator("#line").PressAsync("Enter");
    }

    private static async Task EchoAsync(IPage page, int change)
    {
        await EnterAsync(page, $"echo echo-{change}");
        await Expect(page.Locator("#transcript .output", new() { HasText = $"echo-{change}" })).ToBeVisibleAsync();
    }

    private static async Task<JsonElement> CallAsync(IPage user, string method, string path, object? body = null)
    {
        var api = new Uri(new Uri(user.Url), "/api/v1/");
        var token = (await (await user.APIRequest.GetAsync($"{api}anti-forgery-token")).JsonAsync())!.Value;
        var headers =
            new Dictionary<string, string> { [token.GetProperty("header").GetString()!] = token.GetProperty("token").GetString()! };
        var answer = await user.APIRequest.FetchAsync($"{api}{path}", new() { Method = method, Headers = headers, DataObject = body });
        string text = await answer.TextAsync();
        Assert.True(answer.Ok, $"{method} {path}: {answer.Status} {text}");
        return text.Length == 0 ? default : JsonSerializer.Deserialize<JsonElement>(text);
    }

    /// <param name="proxy">Buffers afterwards.</param>
    /// <param name="page">A live page.</param>
    /// <param name="changeAndExpect">Changes something on the server, and waits until the page shows it.</param>
    private async Task AssertUpdatesAsync(FaultyProxy proxy, IPage page, Func<int, Task> changeAndExpect)
    {
        await Expect(page.Locator("[data-live-state]").First).ToBeAttachedAsync();
        proxy.Buffers = false;
        await page.ReloadAsync();
        await ExpectStateAsync(page, "live");
        proxy.StallOpenStreams();
        await page.Clock.FastForwardAsync(SilenceMilliseconds);
        await changeAndExpect(++_changes);

        proxy.Buffers = true;
        await page.ReloadAsync();
        await page.Clock.FastForwardAsync(SilenceMilliseconds);
        await ExpectStateAsync(page, "polling");
        await changeAndExpect(++_changes);
    }
}
