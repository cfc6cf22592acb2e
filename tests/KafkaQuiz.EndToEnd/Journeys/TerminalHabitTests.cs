using KafkaQuiz.EndToEnd.Support;
using static Microsoft.Playwright.Assertions;

namespace KafkaQuiz.EndToEnd.Journeys;

[Trait("Category", "External")]
public sealed class TerminalHabitTests(Chromium chromium, SharedServer shared)
{
    [Fact]
    public async Task Keys_history_jobs_and_editors_work_as_a_bash_user_expects()
    {
        await using var profile = await chromium.NewProfileAsync();
        var page = await profile.NewPageAsync();
        // A first lab, which has no Files tab to begin with.
        await page.GotoAsync($"{(await shared.GetAsync()).Address}labs/first-event");
        await page.Locator("button[value=practice]").ClickAsync();
        await Expect(page.Locator("[data-live-state=live]")).ToBeAttachedAsync();
        var (line, output) = (page.Locator("#line"), page.Locator("#transcript .output"));

        await line.FillAsync("one");
        await PressAsync("Control+a", "echo ", "Control+e", " two", "Enter");
        await Expect(output.Last).ToHaveTextAsync("one two");
        await PressAsync("drop", "Control+u", "echo three four", "ArrowLeft", "ArrowLeft", "Control+k", "Enter");
        await Expect(output.Last).ToHaveTextAsync("three fo");
        await PressAsync("Control+r", "echo", "Control+r");
        await Expect(page.Locator("#terminal-1 .terminal-search")).ToContainTextAsync("echo one two");
        await PressAsync("Enter");
        await Expect(output.Last).ToHaveTextAsync("one two");

        await output.Last.DblClickAsync();
        await Expect(line).Not.ToBeFocusedAsync();
        await PressAsync("!! again", "Enter");
        await Expect(output.Last).ToHaveTextAsync("one two again");
        await PressAsync("ArrowUp");
        await Expect(line).ToHaveValueAsync("echo one two again");

        var prompt = page.Locator("#terminal-1 .lab-prompt");
        await PressAsync("Control+u", "echo 'open quote", "Enter");
        await Expect(prompt).ToHaveTextAsync(">");
        await PressAsync("Control+c");
        await Expect(prompt).ToHaveTextAsync("$");

        await PressAsync("echo first & echo second & wait", "Enter");
        await Expect(page.Locator("#transcript [data-job='1']")).ToHaveTextAsync("first");
        await Expect(page.Locator("#transcript [data-job='2']")).ToHaveTextAsync("second");

        await PressAsync("vi client.properties", "Enter");
        var editor = page.Locator("[data-path$='/client.properties'] .cm-content");
        await Expect(editor).ToBeFocusedAsync();
        await PressAsync("acks=all");
        await page.ReloadAsync();
        await Expect(editor).ToHaveTextAsync("acks=all");
        await Expect(page.Locator("#transcript [data-job='2']")).ToHaveTextAsync("second");
        await page.RunAndWaitForResponseAsync(() => editor.PressAsync("Control+s"), response => response.Request.Method == "POST");
        await line.FocusAsync();
        await PressAsync("less client.properties", "Enter");
        await Expect(output.Last).ToHaveTextAsync("acks=all");
        await page.AssertNoViolationsAsync();

        // Key names begin with a capital letter, and the rest is typed.
        async Task PressAsync(params string[] keys)
        {
            foreach (string key in keys) await (char.IsUpper(key[0]) ? page.Keyboard.PressAsync(key) : page.Keyboard.TypeAsync(key));
        }
    }
}
