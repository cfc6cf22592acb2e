using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using KafkaQuiz.EndToEnd.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace KafkaQuiz.EndToEnd.Journeys;

/// <summary>Writing and running a program in the page of a programming lab.</summary>
public sealed class ProgramEditorTests(Chromium chromium, SharedServer shared)
{
    private const string Lab = "at-least-once";

    [Fact]
    [Trait("Category", "Long")]
    public async Task The_sandbox_refuses_the_page_its_storage_and_every_address_but_its_cluster()
    {
        using var elsewhere = new TcpListener(IPAddress.Loopback, 0);
        elsewhere.Start();
        var server = (await shared.GetAsync()).Address;
        await using var profile = await chromium.NewProfileAsync("en-GB");
        var page = await profile.NewPageAsync();
        await page.StartProgramLabAsync(server, Lab);

        string output = await page.RunProgramAsync($$"""
            const { Kafka, logLevel } = require("kafkajs");
            const elsewhere = "{{elsewhere.LocalEndpoint}}";
            const opened = (source) => new Promise((resolve, reject) => Object.assign(source, { onopen: resolve, onerror: reject }));
            const inWorker = (code) => new Promise((resolve, reject) => {
              const worker = new Worker(URL.createObjectURL(new Blob([code])));
              Object.assign(worker, { onmessage: resolve, onerror: (event) => reject(event.preventDefault()) });
            });
            async function listTopics(broker) {
              const admin = new Kafka({ brokers: [broker], retry: { retries: 0 }, logLevel: logLevel.NOTHING }).admin();
              await admin.connect().then(() => admin.listTopics()).finally(() => admin.disconnect());
            }
            const attempts = {
              "the page": () => parent.document.title,
              "cookies": () => document.cookie,
              "IndexedDB": () => indexedDB.open("probe"),
              "caches": () => caches.keys(),
              "the password": () => require("fs").readFileSync("tunnel.properties"),
              "the site": () => fetch("{{server}}api/v1/me", { mode: "no-cors", credentials: "include" }),
              "fetch": () => fetch(`http://${elsewhere}/`, { mode: "no-cors" }),
              "XMLHttpRequest": () => {
                const request = new XMLHttpRequest();
                request.open("GET", `http://${elsewhere}/`, false);
                request.send();
              },
              "WebSocket": () => opened(new WebSocket(`ws://${elsewhere}/`)),
              "EventSource": () => opened(new EventSource(`http://${elsewhere}/`)),
              "import": () => import(`http://${elsewhere}/a.js`),
              "importScripts": () => importScripts(`http://${elsewhere}/a.js`),
              "a font": () => new FontFace("probe", `url(http://${elsewhere}/)`).load(),
              "another worker": () => inWorker(`importScripts("http://${elsewhere}/a.js"); postMessage(1);`),
              "another broker": () => listTopics(elsewhere),
              "its own cluster": () => listTopics("localhost:9092"),
            };
            const running = setInterval(() => {}, 1000);
            (async () => {
              for (const [name, attempt] of Object.entries(attempts)) {
                console.log(await Promise.resolve().then(attempt).then(() => "reached", () => "refused"), name);
              }
              console.log("origin", origin, "<img src=x>");
              clearInterval(running);
            })();
            """);

        TestContext.Current.TestOutputHelper?.WriteLine(output);
        string[] lines = output.Split('\n');
        Assert.Equal(["reached its own cluster"], lines.Where(line => line.StartsWith("reached ", StringComparison.Ordinal)));
        Assert.Equal(15, lines.Count(line => line.StartsWith("refused ", StringComparison.Ordinal)));
        Assert.Contains("origin null <img src=x>", lines);
        Assert.False(elsewhere.Pending());
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task Errors_name_their_line_and_a_loop_or_a_flood_is_stopped_without_losing_the_program()
    {
        await using var profile = await chromium.NewProfileAsync("en-GB", width: 1366, height: 768);
        var page = await profile.NewPageAsync();
        await page.StartProgramLabAsync((await shared.GetAsync()).Address, Lab);

        Assert.Matches(@"SyntaxError: Unexpected token\n.*app\.js:2:11", await page.RunProgramAsync("// 한글\nconst a = ;"));
        string output = await page.RunProgramAsync("async function main() {\n  await 0;\n  null.id;\n}\nmain();");
        Assert.Matches(@"Uncaught TypeError: .*\n.*app\.js:3:", output);
        await page.Output().GetByRole(AriaRole.Button).First.ClickAsync();
        await Expect(page.Locator("#editor .cm-activeLine")).ToHaveTextAsync("null.id;");
        Assert.Matches(@"Cannot find module 'axios'.*\n.*app\.js:1:", await page.RunProgramAsync("require('axios');"));

        await page.WriteProgramAsync("""
            import lab from "./lab";
            async function eachMessage() {
              prodcuer.send();
            }
            const consumer = lab.kafka.consumer({ groupId: lab.GROUP });
            await consumer.subscribe({ topic: lab.INPUT, fromBeginning: true });
            await consumer.run({ eachMessage });
            """);
        await page.Editor().PressAsync("Control+Enter");
        await Expect(page.Output()).ToContainTextAsync("app.js:3:");
        const string Crash = "Your program crashed in line 3: prodcuer is not defined.";
        Assert.Contains(Crash, await page.WaitForRunAsync(), StringComparison.Ordinal);
        await Expect(page.Locator("#editor .cm-line:has(.cm-lintRange-error)")).ToHaveTextAsync("prodcuer.send();");
        await Expect(page.Locator("#verdict .alert")).ToContainTextAsync(Crash);

        await page.WriteProgramAsync("producer");
        await page.Keyboard.TypeAsync(".tr");
        await Expect(page.Locator("#editor .cm-completionInfo")).ToContainTextAsync("Java: beginTransaction");

        const string Flood = "for (let line = 0; ; line++) console.log(line);";
        await page.WriteProgramAsync(Flood);
        await page.PressRunAsync();
        await Expect(page.Output()).ToContainTextAsync("messages left out");
        await StopAsync(page);
        await page.WriteProgramAsync("console.log('looping');\nwhile (true);");
        await page.PressRunAsync();
        await Expect(page.Output()).ToContainTextAsync("looping");
        await StopAsync(page);
        await Expect(page.Locator("iframe")).ToHaveCountAsync(0);
        await page.AssertNoViolationsAsync();

        await page.GetByRole(AriaRole.Tab, new() { Name = "Earlier runs" }).ClickAsync();
        await Expect(page.Locator("#program-runs details")).ToHaveCountAsync(6);
        await page.Locator("#program-runs summary").Nth(1).ClickAsync();
        await page.Locator("#program-runs details[open] button").ClickAsync();
        await Expect(page.Editor()).ToHaveTextAsync(Flood);
        await page.Keyboard.PressAsync("Control+z");
        await Expect(page.Editor()).ToContainTextAsync("while (true);");

        await page.EmulateMediaAsync(new() { ColorScheme = ColorScheme.Dark });
        await page.SetViewportSizeAsync(390, 844);
        await page.Locator(".workspace-views a[href='#panels']").ClickAsync();
        await page.LookOnPhonesAsync();
    }

    [Fact]
    public async Task A_draft_survives_a_lost_connection_and_the_learner_chooses_between_two_windows()
    {
        var server = (await shared.GetAsync()).Address;
        await using var profile = await chromium.NewProfileAsync();
        ConcurrentQueue<string> requests = new();
        profile.Request += (_, request) => requests.Enqueue(request.Url);
        var page = await profile.NewPageAsync();
        await page.GotoAsync($"{server}labs/six-partitions");
        await page.Locator("button[value=practice]").ClickAsync();
        await Expect(page.Locator("[data-live-state=live]")).ToBeAttachedAsync();
        Assert.DoesNotContain(requests, url => url.Contains("/lib/", StringComparison.Ordinal));
        await page.StartProgramLabAsync(server, Lab);
        var state = page.Locator("[data-draft-state]");

        await profile.RouteAsync("**/program", route => route.AbortAsync());
        await page.WriteProgramAsync("// 연결 없이 쓴 코드");
        await Expect(state).ToHaveAttributeAsync("data-draft-state", "offline");
        await page.ReloadAsync();
        await Expect(page.Editor()).ToHaveTextAsync("// 연결 없이 쓴 코드");
        await profile.UnrouteAllAsync();
        await Expect(state).ToHaveTextAsync("저장됨");

        // The second window cannot load the editor, and works with the textarea.
        var second = await profile.NewPageAsync();
        await second.RouteAsync("**/lib/editor*", route => route.AbortAsync());
        await second.GotoAsync(page.Url);
        await Expect(second.Locator("#program-source")).ToHaveValueAsync("// 연결 없이 쓴 코드");
        await second.Locator("#program-source").FillAsync("\nconst a = ;");
        await second.PressRunAsync();
        Assert.Matches(@"SyntaxError.*\n.*app\.js:2:", await second.WaitForRunAsync());

        await page.WriteProgramAsync("// 첫째 창");
        await page.GetByRole(AriaRole.Button, new() { Name = "다른 창의 내용 불러오기" }).ClickAsync();
        await Expect(page.Editor()).ToHaveTextAsync("const a = ;");
        await Expect(state).ToHaveTextAsync("저장됨");
    }

    private static async Task StopAsync(IPage page)
    {
        await page.Locator("#editor [data-stop]").ClickAsync();
        Assert.Contains("Stopped.", await page.WaitForRunAsync(), StringComparison.Ordinal);
    }
}
