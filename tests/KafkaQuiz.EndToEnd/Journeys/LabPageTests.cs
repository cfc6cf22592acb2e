using KafkaQuiz.EndToEnd.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace KafkaQuiz.EndToEnd.Journeys;

/// <summary>The page of a lab in a real browser: what is in view, which keys work, what several tabs cost.</summary>
[Trait("Category", "External")]
public sealed class LabPageTests(Chromium chromium, SharedServer shared)
{
    private static readonly LocatorAssertionsToContainTextOptions Patient = new() { Timeout = Patience.Milliseconds };

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("six-partitions", "ko-KR", 768)]
    [InlineData("manual-commit", "en-GB", 768)]
    // The longest title, and the longest task to begin with.
    [InlineData("six-partitions", "en-GB", 768)]
    [InlineData("retention-bytes", "ko-KR", 768)]
    // What is left of such a screen under the bars of a browser.
    [InlineData("rolling-restart", "ko-KR", 630)]
    public async Task On_a_small_laptop_task_cluster_and_console_are_on_the_first_screen(string lab, string language, int height)
    {
        await using var profile = await chromium.NewProfileAsync(language, width: 1366, height: height);
        var page = await StartAsync(profile, lab);
        // The page's script shortens the story to make room for the task.
        await Expect(page.Locator(".lab-task[data-state=open] .prose").First).ToBeInViewportAsync(new() { Timeout = Patience.Milliseconds });
        foreach (var part in new[] { ".lab-task[data-state=open] .prose", "#picture [data-node='1']", "#terminal-1 .terminal-screen", "#line", "#prompt button" })
        {
            // The first live update replaces the element, which then has no box.
            LocatorBoundingBoxResult? box = null;
            await Patience.UntilAsync(async () => (box = await page.Locator(part).First.BoundingBoxAsync()) is not null, $"{part} is shown");
            Assert.True(box is not null && box.Y >= 44 && box.Y + box.Height <= height && box.X >= 0 && box.X + box.Width <= 1366, $"{part} lies at {box?.X},{box?.Y} and is {box?.Width} x {box?.Height}.");
        }
        if (height == 768)
        {
            foreach (var button in await page.Locator(".lab-broker-buttons > button, .picture-menu > summary").AllAsync())
                await Expect(button).ToBeInViewportAsync(new() { Ratio = 0.99f });
        }
        Assert.False(await page.EvaluateAsync<bool>("document.documentElement.scrollWidth > innerWidth"));
        await page.AssertNoViolationsAsync();
    }

    [Fact]
    public async Task Six_lab_tabs_that_nobody_looks_at_leave_the_seventh_its_connection()
    {
        await using var profile = await chromium.NewProfileAsync();
        // An automated browser takes every tab for visible: the page is told otherwise, as a browser tells it.
        await profile.AddInitScriptAsync("""
            window.look = (visible) => {
              Object.defineProperty(document, "hidden", { configurable: true, get: () => !visible });
              Object.defineProperty(document, "visibilityState", { configurable: true, get: () => visible ? "visible" : "hidden" });
              document.dispatchEvent(new Event("visibilitychange"));
            };
            """);
        var first = await StartAsync(profile, "cli-roundtrip");
        await RunAsync(first, "echo one");
        await Expect(first.Locator("#transcript")).ToContainTextAsync("one\n", Patient);
        await first.EvaluateAsync("look(false)");
        for (var tab = 2; tab <= 7; tab++)
        {
            var page = await profile.NewPageAsync();
            var server = await shared.GetAsync();
            await page.GotoAsync($"{server.Address}labs/cli-roundtrip", new() { Timeout = Patience.Milliseconds });
            await RunAsync(page, $"echo tab-{tab}");
            await Expect(page.Locator("#transcript")).ToContainTextAsync($"\ntab-{tab}\n", Patient);
            await page.EvaluateAsync("look(false)");
        }
        // Looked at again, the first reads on: all that was missed, and nothing twice.
        await first.EvaluateAsync("look(true)");
        await Expect(first.Locator("#transcript")).ToContainTextAsync("\ntab-7\n", Patient);
        var text = await first.Locator("#transcript").InnerTextAsync();
        for (var tab = 2; tab <= 7; tab++) Assert.Single(text.Split('\n'), $"tab-{tab}");
    }

    [Fact]
    public async Task Control_and_C_stops_a_command_in_every_input_mode()
    {
        await using var profile = await chromium.NewProfileAsync();
        var page = await StartAsync(profile, "cli-roundtrip");
        // Hangul mode, Caps Lock, Dvorak, Cyrillic, and an input method that took the key.
        foreach (var (key, code) in new[] { ("ㅊ", "KeyC"), ("C", "KeyC"), ("c", "KeyI"), ("с", "KeyC"), ("Process", "KeyC") })
        {
            await RunAsync(page, "cat > typed.txt");
            await RunAsync(page, $"input of {key}");
            await Expect(page.Locator("#terminal-1 .lab-busy")).ToBeVisibleAsync(new() { Timeout = Patience.Milliseconds });
            await PressAsync(profile, page, key, code);
            await Expect(page.Locator("#terminal-1 .lab-busy")).ToBeHiddenAsync(new() { Timeout = Patience.Milliseconds });
            // What is typed now is a command again, and no line of the file.
            await RunAsync(page, $"echo after {key}");
            await Expect(page.Locator("#transcript")).ToContainTextAsync($"\nafter {key}\n", Patient);
        }
    }

    [Fact]
    public async Task Control_and_D_ends_input_in_Hangul_mode_and_Control_and_C_drops_a_syllable_that_is_being_put_together()
    {
        await using var profile = await chromium.NewProfileAsync();
        var page = await StartAsync(profile, "cli-roundtrip");
        await RunAsync(page, "cat > typed.txt");
        await RunAsync(page, "첫 줄");
        await Expect(page.Locator("#terminal-1 .lab-busy")).ToBeVisibleAsync(new() { Timeout = Patience.Milliseconds });
        await PressAsync(profile, page, "ㅇ", "KeyD");
        await Expect(page.Locator("#terminal-1 .lab-busy")).ToBeHiddenAsync(new() { Timeout = Patience.Milliseconds });
        await RunAsync(page, "cat typed.txt typed.txt");
        await Expect(page.Locator("#transcript")).ToContainTextAsync("첫 줄\n첫 줄\n", Patient);

        var devtools = await profile.NewCDPSessionAsync(page);
        await page.Locator("#line").FocusAsync();
        await devtools.SendAsync("Input.imeSetComposition", new() { ["text"] = "하", ["selectionStart"] = 1, ["selectionEnd"] = 1 });
        await Expect(page.Locator("#line")).ToHaveValueAsync("하");
        await PressAsync(profile, page, "ㅊ", "KeyC");
        await Expect(page.Locator("#transcript")).ToContainTextAsync("^C", Patient);
        await Expect(page.Locator("#line")).ToHaveValueAsync("");
        await Expect(page.Locator("#line")).ToBeFocusedAsync();
    }

    [Fact]
    public async Task An_answer_that_cannot_be_read_is_in_view_with_its_reason_and_the_cursor_in_it()
    {
        await using var profile = await chromium.NewProfileAsync(width: 1366, height: 768);
        var page = await StartAsync(profile, "who-is-who");
        var field = page.Locator("#answers input[inputmode=decimal]").Last;
        await field.FillAsync("몇 번일까요");
        await page.GetByRole(AriaRole.Button, new() { Name = "답 저장" }).ClickAsync();
        await Expect(field).ToBeFocusedAsync(new() { Timeout = Patience.Milliseconds });
        await Expect(field).ToHaveValueAsync("몇 번일까요");
        await Expect(field).ToBeInViewportAsync();
        await Expect(page.Locator("#answers .error")).ToBeInViewportAsync();
        await page.ReloadAsync();
        await Expect(page.Locator("#answers .error")).ToContainTextAsync("숫자 하나로만 입력", Patient);
    }

    [Fact]
    public async Task Commands_that_the_page_prints_work_while_the_first_broker_is_down()
    {
        await using var profile = await chromium.NewProfileAsync();
        var page = await StartAsync(profile, "rolling-restart");
        await page.GetByRole(AriaRole.Button, new() { Name = "브로커 1 정지" }).ClickAsync();
        await Expect(page.Locator("[data-node='1'][data-state=stopped]")).ToHaveCountAsync(1, new() { Timeout = Patience.Milliseconds });
        var command = (await page.Locator(".lab-text pre code").First.InnerTextAsync()).Split('\n')[0];
        await RunAsync(page, command);
        await Expect(page.Locator("#transcript")).ToContainTextAsync("PartitionCount:", Patient);
    }

    [Fact]
    public async Task Commands_of_the_text_go_into_the_console_which_says_what_runs_and_what_is_done()
    {
        await using var profile = await chromium.NewProfileAsync(width: 1366, height: 768);
        var page = await StartAsync(profile, "first-event");
        var line = page.Locator("#line");
        var codes = page.Locator(".lab-task[data-task=event] .prose code");
        await page.Locator(".lab-task-command .lab-command", new() { HasText = "kafka-console-producer.sh" }).ClickAsync();
        string target = $"--bootstrap-server localhost:9092 --topic {await codes.First.InnerTextAsync()}";
        await Expect(line).ToHaveValueAsync($"kafka-console-producer.sh {target} ");
        await page.AssertNoViolationsAsync();
        await line.PressAsync("Enter");
        // Before anything is typed: a command that is typed now would be an event.
        await Expect(page.Locator("#terminal-1 .lab-busy")).ToBeVisibleAsync(new() { Timeout = Patience.Milliseconds });
        await RunAsync(page, await codes.Nth(1).InnerTextAsync());
        await Expect(page.Locator(".lab-task[data-task=event][data-state=done]"))
            .ToBeAttachedAsync(new() { Timeout = Patience.Milliseconds });
        await line.PressAsync("Control+d");
        await Expect(page.Locator("#terminal-1 .lab-busy")).ToBeHiddenAsync(new() { Timeout = Patience.Milliseconds });
        await RunAsync(page, $"kafka-console-consumer.sh {target} --from-beginning --max-messages 1");
        await Expect(page.Locator("#verdict")).ToContainTextAsync("실습을 완료했습니다", Patient);
        await Expect(page.Locator("#terminal-1 .lab-busy")).ToBeHiddenAsync(new() { Timeout = Patience.Milliseconds });

        await line.FillAsync("kafka-topics.sh --");
        await line.PressAsync("Tab");
        await Expect(page.Locator("#completions li").First).ToBeInViewportAsync(new() { Ratio = 0.9f });
        await Expect(line).ToBeInViewportAsync(new() { Ratio = 0.9f });
    }

    [Fact]
    public async Task The_console_is_resized_by_keyboard_maximised_and_cleared()
    {
        await using var profile = await chromium.NewProfileAsync(width: 1366, height: 768);
        var page = await StartAsync(profile, "manual-commit");
        var transcript = page.Locator("#transcript");
        var screen = page.Locator("#terminal-1 .terminal-screen");
        float initial = (await screen.BoundingBoxAsync())!.Height;

        await page.GetByRole(AriaRole.Separator, new() { Name = "클러스터 패널의 높이" }).PressAsync("ArrowUp");
        float resized = (await screen.BoundingBoxAsync())!.Height;
        await page.GetByRole(AriaRole.Button, new() { Name = "접기" }).ClickAsync();
        float maximised = (await screen.BoundingBoxAsync())!.Height;
        Assert.True(initial < resized && resized < maximised, $"The console was {initial}, {resized} and {maximised} px high.");
        await Expect(page.Locator("#picture")).ToBeHiddenAsync();
        await page.GetByRole(AriaRole.Tab, new() { Name = "클러스터" }).PressAsync("ArrowRight");
        await Expect(page.Locator("#file-list")).ToBeVisibleAsync();
        await page.GetByRole(AriaRole.Button, new() { Name = "크게 보기" }).ClickAsync();
        Assert.InRange((await screen.BoundingBoxAsync())!.Height, 1, initial / 2);

        await RunAsync(page, "seq 100 | awk '{ sum += $1 } END { print sum }'");
        await Expect(transcript).ToContainTextAsync("5050", Patient);
        await RunAsync(page, "clear");
        await Expect(transcript).ToBeEmptyAsync();
        await page.ReloadAsync();
        await Expect(transcript).ToBeEmptyAsync();
    }

    private async Task<IPage> StartAsync(IBrowserContext profile, string lab)
    {
        var page = await profile.NewPageAsync();
        page.SetDefaultTimeout(Patience.Milliseconds);
        var server = await shared.GetAsync();
        await page.GotoAsync($"{server.Address}labs/{lab}");
        await page.Locator("button[value=practice]").ClickAsync();
        await Expect(page.Locator("#picture [data-node='1'][data-state=running]")).ToHaveCountAsync(1, new() { Timeout = Patience.Milliseconds });
        return page;
    }

    private static async Task RunAsync(IPage page, string line)
    {
        await page.Locator("#line").FillAsync(line);
        await page.Locator("#line").PressAsync("Enter");
    }

    /// <summary>A key with Ctrl as a browser reports it under that input mode.</summary>
    private static async Task PressAsync(IBrowserContext profile, IPage page, string key, string code)
    {
        await page.Locator("#line").FocusAsync();
        var devtools = await profile.NewCDPSessionAsync(page);
        foreach (var type in new[] { "rawKeyDown", "keyUp" })
            await devtools.SendAsync("Input.dispatchKeyEvent", new() { ["type"] = type, ["modifiers"] = 2, ["key"] = key, ["code"] = code });
    }
}
