using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using KafkaQuiz.EndToEnd.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace KafkaQuiz.EndToEnd.Journeys;

/// <summary><c>serve --demo</c>, started from a shell that has the settings of a real site. One test, because a start is costly.</summary>
[Trait("Category", "External")]
public sealed class DemoTests(Chromium chromium)
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_demo_shows_graded_work_to_each_role_touches_nothing_real_and_leaves_nothing_behind()
    {
        await using var profile = await chromium.NewProfileAsync("en-GB", width: 1366, height: 768);
        using var folder = new TemporaryFolder();
        // Stands for every other system: the database, the mail server, Kafka, the collector and an LMS.
        using var outside = new TcpListener(IPAddress.Loopback, 0);
        outside.Start();
        await using var demo = await StartAsync(folder, $"{outside.LocalEndpoint}");
        var page = await profile.NewPageAsync();

        await page.GotoAsync($"{demo.Address}");
        await page.LookAsync();
        await PlaySceneAsync(page);
        await FinishLabAsync(page);
        await OpenOptionalLabsAsync(page);
        await ReadReportsAsync(page);
        await AskTheRoomAsync(page, demo);
        await TryToRegisterLmsAsync(page, demo, $"http://{outside.LocalEndpoint}");
        await AssertRefusedAsync(demo, "Host", "quiz.example");
        await AssertRefusedAsync(demo, "X-Forwarded-For", "127.0.0.1");
        Assert.DoesNotContain(await profile.CookiesAsync(), cookie => cookie.Name == "kq.session");
        Assert.Single(Directory.GetDirectories(folder.Sub("temporary"), "kafkaquiz-*"));

        Assert.Equal(0, await demo.StopAsync(Cancel));
        Assert.Empty(Directory.GetDirectories(folder.Sub("temporary"), "kafkaquiz-*"));
        Assert.Empty(Directory.GetFileSystemEntries(folder.Sub("real")));
        Assert.False(outside.Pending());
        Assert.DoesNotContain("simulated learner failed", demo.Output, StringComparison.Ordinal);
    }

    private static async Task AskTheRoomAsync(IPage page, ServerProcess demo)
    {
        await page.GotoAsync($"{demo.Address}demo");
        await page.Locator("button[value=present]").ClickAsync();
        await page.Locator("[popovertarget=ask]").ClickAsync();
        await page.Locator("#ask [data-kind=SingleChoice]").First.ClickAsync();
        await Expect(page.Locator("[data-count]")).ToHaveTextAsync("15 of 15 answered");
        await page.GotoAsync($"{demo.Address}");
    }

    private static Task<ServerProcess> StartAsync(TemporaryFolder folder, string outside)
    {
        string address = $"http://127.0.0.1:{ServerProcess.FreePort()}";
        var program = new ProcessStartInfo("dotnet", [Repository.CliDll, "serve", "--demo", "--lang", "en", "--listen", address])
        {
            WorkingDirectory = Repository.Root,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            Environment =
            {
                ["TMPDIR"] = folder.Sub("temporary"),
                ["KAFKAQUIZ_DATA"] = folder.Sub("real"),
                ["KAFKAQUIZ_BACKUP_FOLDER"] = folder.Sub("real"),
                ["KAFKAQUIZ_DATABASE"] = $"postgres://quiz@{outside}/quiz",
                ["KAFKAQUIZ_SMTP"] = $"smtp://{outside}",
                ["KAFKAQUIZ_EVENTS"] = outside,
                ["KAFKAQUIZ_OTLP"] = $"http://{outside}",
                ["KAFKAQUIZ_PUBLIC_URL"] = $"http://{outside}/quiz",
                // With either of these, the forwarding header would be consumed.
                ["KAFKAQUIZ_TRUSTED_PROXIES"] = "127.0.0.0/8",
                ["ASPNETCORE_FORWARDEDHEADERS_ENABLED"] = "true",
                // This port is taken, so the demo would not start with either of these.
                ["KAFKAQUIZ_KAFKA_LISTEN"] = outside,
                ["Kestrel__Endpoints__Real__Url"] = $"http://{outside}",
            },
        };
        TestKit.ShortLivedProcess.OptimiseLate(program);
        return ServerProcess.StartAsync(program, new Uri(address), Cancel);
    }

    private static async Task PlaySceneAsync(IPage page)
    {
        // The profile asks for reduced motion, so the scene waits.
        await Expect(page.Locator(".home-scene .diagram-replica.out")).ToHaveCountAsync(1);
        await Expect(page.Locator("[data-position]")).ToHaveTextAsync("4 / 5");
        await PressAsync(page, "Play");
        await Expect(page.Locator(".home-scene .diagram-replica.out")).ToHaveCountAsync(0);
        await PressAsync(page, "Pause");
    }

    private static async Task FinishLabAsync(IPage page)
    {
        await PressAsync(page, "Graded lab");
        await Expect(page.Locator(".lab-task[data-state=done]")).ToHaveCountAsync(1);
        await page.WaitUntilLoadedAsync();
        string? topic = await page.Locator(".lab-task .prose code").First.TextContentAsync();
        await page.Locator("#line").FillAsync($"kafka-topics.sh --bootstrap-server localhost:9092 --alter --topic {topic} --partitions 6");
        await page.Locator("#line").PressAsync("Enter");
        await Expect(page.Locator(".lab-task[data-state=done]")).ToHaveCountAsync(2);
        await Expect(page.Locator("#transcript")).ToHaveAttributeAsync("translate", "no");
        await Expect(page.Locator("main :is(pre, code, kbd, samp):not([translate=no])")).ToHaveCountAsync(0);
    }

    private static async Task OpenOptionalLabsAsync(IPage page)
    {
        await SwitchAsync(page, "Incident");
        await Expect(page.Locator("h1")).ToContainTextAsync("Order statuses go backwards");
        await SwitchAsync(page, "Programming lab");
        await Expect(page.Locator("h1")).ToContainTextAsync("An at-least-once consumer");
    }

    private static async Task ReadReportsAsync(IPage page)
    {
        await SwitchAsync(page, "Gradebook");
        var rows = page.Locator("tbody tr", new() { HasText = "Learner " });
        await Expect(rows).ToHaveCountAsync(16);
        await Expect(rows.First).ToContainTextAsync("100");

        await page.GotoAsync(page.Url.Replace("/grades", "?live=1#live", StringComparison.Ordinal));
        await Expect(page.Locator("main")).ToContainTextAsync("How do I get to 3?");

        await SwitchAsync(page, "Needs you");
        await Expect(page.Locator("main")).ToContainTextAsync("3 regrade requests awaiting a reply.");

        // Without a filter, the report lists those who have completed.
        await SwitchAsync(page, "Enter as a manager");
        await Expect(page.Locator("main")).ToContainTextAsync("Employee ");
        await SwitchAsync(page, "Completion report");
        await Expect(page.Locator("tbody tr", new() { HasText = "Employee " })).ToHaveCountAsync(9);
    }

    private static async Task TryToRegisterLmsAsync(IPage page, ServerProcess demo, string lms)
    {
        await SwitchAsync(page, "Enter as the administrator");
        await page.WaitForURLAsync("**/admin/status");
        var token = (await (await page.APIRequest.GetAsync($"{demo.Address}api/v1/anti-forgery-token")).JsonAsync())!.Value;
        var created = await page.APIRequest.PostAsync($"{demo.Address}api/v1/admin/lms/links", new()
        {
            Headers = [new($"{token.GetProperty("header")}", $"{token.GetProperty("token")}")],
            DataObject = new { name = "LMS", product = "moodle", sites = new[] { lms } },
        });
        var link = (await created.JsonAsync())!.Value.GetProperty("url");

        await page.GotoAsync($"{link}?openid_configuration={Uri.EscapeDataString($"{lms}/configuration")}");
        await Expect(page.Locator("main")).ToContainTextAsync("The LMS cannot be reached.");
    }

    private static async Task AssertRefusedAsync(ServerProcess demo, string header, string value)
    {
        using var http = demo.Client();
        http.DefaultRequestHeaders.Add(header, value);
        using var form = new FormUrlEncodedContent([new("entry", "administrator")]);
        using var shown = await http.GetAsync(demo.Address, Cancel);
        using var entered = await http.PostAsync(new Uri(demo.Address, "demo"), form, Cancel);
        Assert.Equal(HttpStatusCode.Forbidden, shown.StatusCode);
        Assert.Equal(HttpStatusCode.Forbidden, entered.StatusCode);
    }

    private static async Task SwitchAsync(IPage page, string button)
    {
        await page.Locator(".demo-banner", new() { HasText = "All people are simulated." }).GetByRole(AriaRole.Link).ClickAsync();
        await PressAsync(page, button);
    }

    private static Task PressAsync(IPage page, string button) =>
        page.GetByRole(AriaRole.Button, new() { Name = button, Exact = true }).ClickAsync();
}
