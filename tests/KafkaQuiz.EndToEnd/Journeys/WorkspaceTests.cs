using Confluent.Kafka;
using KafkaQuiz.EndToEnd.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace KafkaQuiz.EndToEnd.Journeys;

/// <summary>The workspace of each kind of lab on a laptop of 1366 x 768, and on a phone.</summary>
[Trait("Category", "External")]
public sealed class WorkspaceTests(Chromium chromium, SharedServer shared)
{
    private const string Servers = "--bootstrap-server localhost:9092";

    /// <summary>For each line of the last consumer group table: the rows of pixels that it takes, and whether it starts in view.</summary>
    private const string MeasureTable = """
        output => {
            const text = output.textContent;
            const nodes = [...output.children].flatMap(piece => [...piece.childNodes]);
            const locate = offset => {
                for (const node of nodes) {
                    if (offset < node.length) return [node, offset];
                    offset -= node.length;
                }
            };
            const screen = output.closest(".terminal-screen").getBoundingClientRect();
            const start = text.lastIndexOf("GROUP ");
            return [...text.slice(start).matchAll(/^(GROUP|readers) .*$/gm)].map(line => {
                const range = document.createRange();
                range.setStart(...locate(start + line.index));
                range.setEnd(...locate(start + line.index + line[0].trimEnd().length - 1));
                const boxes = [...range.getClientRects()];
                const isInView = boxes[0].top >= screen.top && boxes[0].bottom <= screen.bottom && boxes[0].left >= screen.left;
                return `${new Set(boxes.map(box => Math.round(box.top))).size} row, ${isInView ? "in view" : "out of view"}`;
            });
        }
        """;

    private const string CountLines = "screen => Math.floor(screen.clientHeight / parseFloat(getComputedStyle(screen).lineHeight))";

    private static readonly LocatorAssertionsToBeInViewportOptions Whole = new() { Ratio = 0.99f };

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("first-event", "ko-KR", ".lab-task-command")]
    [InlineData("late-payments", "en-GB", "#picture figure")]
    [InlineData("at-least-once", "ko-KR", "#editor [data-start]")]
    public async Task Task_controls_and_verdict_are_in_view_and_a_group_of_six_partitions_is_not_wrapped(
        string lab, string language, string lead)
    {
        await using var profile = await chromium.NewProfileAsync(language, width: 1366, height: 768);
        var page = await StartAsync(profile, lab);
        await Expect(page.Locator("[aria-current=step] .lab-why")).ToBeAttachedAsync();

        if (await page.Locator("#editor").CountAsync() > 0)
        {
            // The editor has the terminal's room until the learner asks for it.
            await page.GetByRole(AriaRole.Tab, new() { Name = "내려받기" }).ClickAsync();
            await Expect(page.Locator("#program a[href$=python]")).ToBeInViewportAsync(Whole);
            await page.GetByRole(AriaRole.Tab, new() { Name = "터미널" }).ClickAsync();
            await page.GetByRole(AriaRole.Button, new() { Name = "크게 보기" }).ClickAsync();
        }

        foreach (string part in new[] { "[aria-current=step] > .prose", lead, "#line", "#verdict" })
            await Expect(page.Locator(part).First).ToBeInViewportAsync(Whole);
        Assert.Equal("1366 x 768", await page.EvaluateAsync<string>("`${document.body.scrollWidth} x ${document.body.scrollHeight}`"));
        Assert.InRange(await page.Locator("#terminal-1 .terminal-screen").EvaluateAsync<int>(CountLines), 20, 40);

        await RunAsync(page, $"kafka-topics.sh {Servers} --create --topic six --partitions 6");
        await Expect(page.Locator("#transcript")).ToContainTextAsync("Created topic six.");
        // With a member, the table is much wider than the terminal.
        await RunAsync(page, $"kafka-console-consumer.sh {Servers} --topic six --group readers &");
        await Patience.UntilAsync(
            async () =>
            {
                await RunToEndAsync(page, $"clear\nkafka-consumer-groups.sh {Servers} --describe --group readers");
                return (await page.Locator("#transcript").InnerTextAsync()).Contains("console-consumer-", StringComparison.Ordinal);
            },
            "the consumer has its partitions",
            TimeSpan.FromMilliseconds(500));

        Assert.Equal(Enumerable.Repeat("1 row, in view", 7), await page.Locator("#transcript").EvaluateAsync<string[]>(MeasureTable));
        await AssertNoViolationsInEitherThemeAsync(page);
    }

    [Fact]
    public async Task A_producer_and_a_consumer_run_side_by_side_and_the_pass_is_in_view()
    {
        await using var profile = await chromium.NewProfileAsync(width: 1366, height: 768);
        var page = await StartAsync(profile, "first-event");
        string value = await page.Locator("[data-task=event] .prose code").Nth(1).InnerTextAsync();
        await Expect(page.Locator("[aria-current=step] .lab-why")).ToBeAttachedAsync();

        await page.Locator(".lab-task-command code", new() { HasText = "consumer" }).ClickAsync();
        await page.Keyboard.PressAsync("Enter");
        await Expect(page.Locator("#terminal-1 .lab-busy")).ToBeVisibleAsync();
        await page.Locator(".lab-task-command code", new() { HasText = "producer" }).ClickAsync();
        await Expect(page.Locator("#line-2")).ToBeFocusedAsync();
        await page.Keyboard.PressAsync("Enter");
        await page.Keyboard.TypeAsync(value + "\n");

        await Expect(page.Locator("#transcript")).ToContainTextAsync(value);
        await Expect(page.Locator("#verdict .lab-done")).ToBeInViewportAsync(Whole);
        await Expect(page.Locator("#line-2")).ToBeFocusedAsync();
        await AssertNoViolationsInEitherThemeAsync(page);

        await page.Keyboard.PressAsync("Control+d");
        await Expect(page.Locator("#terminal-2 .lab-busy")).ToBeHiddenAsync();
        await page.ReloadAsync();
        await Expect(page.Locator("#terminal-1 .lab-busy")).ToBeVisibleAsync();
        await RunAsync(page, "echo after-reload", "#line-2");
        await Expect(page.Locator("#transcript-2 .output").Last).ToHaveTextAsync("after-reload");
        await Expect(page.Locator("#transcript-2 .typed")).ToHaveCountAsync(2);
    }

    [Fact]
    public async Task Grading_keeps_what_is_typed_and_a_wrong_diagnosis_is_shown_as_a_failure()
    {
        await using var profile = await chromium.NewProfileAsync(width: 1366, height: 768);
        var page = await StartAsync(profile, "late-payments");
        await page.GetByRole(AriaRole.Tab, new() { Name = "애플리케이션" }).ClickAsync();
        var settings = page.Locator("textarea[name=settings]").First;
        await settings.FillAsync("linger.ms=5");
        await page.Locator("#line").FillAsync("app list");
        await page.Locator("#answer-evidence").FillAsync("3 4");

        await page.GradeAsync();

        await Expect(settings).ToHaveValueAsync("linger.ms=5");
        await Expect(page.Locator("#answer-evidence")).ToHaveValueAsync("3 4");

        await page.Locator("[name=answer-cause][value=shrunken-isr]").CheckAsync();
        await page.GetByRole(AriaRole.Button, new() { Name = "확인하고 제출하기" }).ClickAsync();
        await page.GetByRole(AriaRole.Button, new() { Name = "최종 제출" }).ClickAsync();

        await Expect(page.Locator("#verdict .alert.bad")).ToContainTextAsync("진단이 맞지 않습니다");
        await Expect(page.Locator("#verdict .alert.bad")).ToBeInViewportAsync(Whole);
        await Expect(page.Locator("#line")).ToHaveValueAsync("app list");
        await AssertNoViolationsInEitherThemeAsync(page);
    }

    [Fact]
    public async Task A_failed_run_takes_the_top_of_the_column_and_the_focus()
    {
        await using var profile = await chromium.NewProfileAsync("en-GB", width: 1366, height: 768);
        var page = await StartAsync(profile, "at-least-once");
        string session = (await page.Locator("#prompt").GetAttributeAsync("action"))!.Split('/')[^2];
        var cluster = await page.APIRequest.GetAsync($"{(await shared.GetAsync()).Address}api/v1/lab-sessions/{session}/practice");
        string servers = (await cluster.JsonAsync()).GetValueOrDefault().GetProperty("servers").GetString()!;

        using var stop = CancellationTokenSource.CreateLinkedTokenSource(Cancel);
        var program = Task.Run(() => CommitWithoutPaying(servers, stop.Token), Cancel);
        try
        {
            await Expect(page.Locator("#verdict [data-run-failed]")).ToBeInViewportAsync(Whole);
        }
        finally
        {
            await stop.CancelAsync();
            await program;
        }

        await Expect(page.Locator("#verdict")).ToBeFocusedAsync();
        await Expect(page.Locator(".lab-task.bad > .prose").First).ToBeInViewportAsync(Whole);
        await AssertNoViolationsInEitherThemeAsync(page);
    }

    [Fact]
    public async Task On_a_phone_the_parts_are_tabs_below_the_verdict()
    {
        await using var profile = await chromium.NewProfileAsync(width: 390, height: 844);
        var page = await StartAsync(profile, "first-event");
        await Expect(page.Locator("[aria-current=step] .lab-why")).ToBeAttachedAsync();
        await Expect(page.Locator("#line")).ToBeHiddenAsync();
        await page.LookOnPhonesAsync();

        await page.Locator(".lab-task-command code").First.ClickAsync();
        await Expect(page.Locator("#line")).ToBeFocusedAsync();
        await Expect(page.Locator("#tasks")).ToBeHiddenAsync();
        await Expect(page.Locator("#verdict")).ToBeInViewportAsync();
        await page.LookOnPhonesAsync();

        await page.Locator(".workspace-views").GetByRole(AriaRole.Link, new() { Name = "클러스터" }).ClickAsync();
        await Expect(page.Locator("#picture")).ToBeVisibleAsync();
        await Expect(page.Locator("#line")).ToBeHiddenAsync();
        await page.LookOnPhonesAsync();
    }

    [Fact]
    public async Task On_a_phone_the_current_task_stays_above_the_terminal_and_follows_the_verdict()
    {
        await using var profile = await chromium.NewProfileAsync(width: 390, height: 844);
        var page = await StartAsync(profile, "six-partitions");
        await page.Locator(".lab-task-command code").First.ClickAsync();
        var reminder = page.Locator(".lab-reminder");
        await Expect(reminder).ToContainTextAsync("--create");

        string command = await page.Locator("#line").InputValueAsync();
        await RunAsync(page, "seq 100", "#line");
        await Expect(page.Locator("#transcript")).ToContainTextAsync("99");
        await RunAsync(page, command.Replace("--partitions …", "--partitions 6").Replace("…", "1"), "#line");

        await Expect(reminder).ToContainTextAsync("--describe");
        await Expect(reminder).ToBeInViewportAsync(Whole);
        await Expect(page.Locator("#line")).ToBeInViewportAsync(Whole);
        await AssertNoViolationsInEitherThemeAsync(page);
    }

    [Fact]
    public async Task A_guided_incident_shows_one_step_at_a_time_and_remembers_it()
    {
        await using var profile = await chromium.NewProfileAsync(width: 1366, height: 768);
        var page = await StartAsync(profile, "statuses-out-of-order");
        var step = page.Locator(".incident-guide li:visible");
        await Expect(step).ToContainTextAsync("증상");

        await page.Locator(".incident-guide").GetByRole(AriaRole.Button, new() { Name = "다음" }).PressAsync("Enter");
        await page.ReloadAsync();

        await Expect(step).ToContainTextAsync("grep -r Starting");
        await Expect(page.Locator("#tasks-title")).ToBeInViewportAsync();
        await AssertNoViolationsInEitherThemeAsync(page);
    }

    [Fact]
    public async Task Without_JavaScript_the_second_terminal_opens_and_shows_the_end_of_its_output()
    {
        await using var profile = await chromium.NewProfileAsync(javaScript: false, width: 1366, height: 768);
        var page = await StartAsync(profile, "first-event");

        await page.GetByLabel("터미널 2 열기").CheckAsync();
        await RunAsync(page, "seq 100", "#line-2");

        await Expect(page.Locator("#transcript-2")).ToContainTextAsync("seq 100");
        await Expect(page.Locator("#line-2")).ToBeInViewportAsync(Whole);
        await Expect(page.Locator("#transcript")).ToBeEmptyAsync();
    }

    private async Task<IPage> StartAsync(IBrowserContext profile, string lab)
    {
        var page = await profile.NewPageAsync();
        await page.GotoAsync($"{(await shared.GetAsync()).Address}labs/{lab}");
        await page.Locator("button[value=practice]").ClickAsync();
        await Expect(page.Locator("#verdict")).ToBeVisibleAsync();
        await page.WaitUntilLoadedAsync();
        return page;
    }

    private static async Task RunAsync(IPage page, string line, string prompt = "#line")
    {
        await page.Locator(prompt).FillAsync(line);
        await page.Locator(prompt).PressAsync("Enter");
    }

    private static async Task RunToEndAsync(IPage page, string lines)
    {
        string marker = Guid.NewGuid().ToString("N");
        foreach (string line in $"{lines}; echo {marker}".Split('\n')) await RunAsync(page, line);
        await Expect(page.Locator("#transcript .output", new() { HasText = marker })).ToBeAttachedAsync();
    }

    private static async Task AssertNoViolationsInEitherThemeAsync(IPage page)
    {
        foreach (var scheme in new[] { ColorScheme.Dark, ColorScheme.Light })
        {
            await page.EmulateMediaAsync(new() { ColorScheme = scheme });
            await page.AssertNoViolationsAsync();
        }
    }

    private static void CommitWithoutPaying(string servers, CancellationToken stop)
    {
        var config = new ConsumerConfig { BootstrapServers = servers, GroupId = "billing", AutoOffsetReset = AutoOffsetReset.Earliest };
        using var consumer = new ConsumerBuilder<Ignore, string>(config).Build();
        consumer.Subscribe("orders");
        while (!stop.IsCancellationRequested)
        {
            if (consumer.Consume(100) is { } order) consumer.Commit(order);
        }
    }
}
