using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace KafkaQuiz.EndToEnd.Support;

/// <summary>What a learner does on the page of a programming lab.</summary>
internal static class ProgramSteps
{
    public static ILocator Editor(this IPage page) => page.Locator("#editor .cm-content");

    public static ILocator Output(this IPage page) => page.Locator("#program-output");

    public static async Task StartProgramLabAsync(this IPage page, Uri server, string lab)
    {
        await page.GotoAsync($"{server}labs/{lab}");
        await page.Locator("button[value=practice]").ClickAsync();
        await Expect(page.Editor()).ToBeVisibleAsync();
    }

    /// <summary>Replaces the program as a paste does.</summary>
    public static async Task WriteProgramAsync(this IPage page, string source)
    {
        await page.Editor().PressAsync("Control+a");
        await page.Editor().EvaluateAsync(
            """
            (editor, source) => {
                const clipboardData = new DataTransfer();
                clipboardData.setData("text/plain", source);
                editor.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
            }
            """,
            source);
        await Expect(page.Locator("#program-source")).ToHaveValueAsync(source);
    }

    public static Task PressRunAsync(this IPage page) => page.Locator("#editor [data-start]").ClickAsync();

    /// <returns>The output, once the run has ended.</returns>
    public static async Task<string> WaitForRunAsync(this IPage page)
    {
        await Expect(page.Locator("#editor [data-start]")).ToHaveAttributeAsync("aria-disabled", "false");

        // Timers fire in order, so the output that was waiting to be rendered is there after this one.
        return await page.Output().EvaluateAsync<string>("output => new Promise(done => setTimeout(() => done(output.textContent), 100))");
    }

    public static async Task<string> RunProgramAsync(this IPage page, string source)
    {
        await page.WriteProgramAsync(source);
        await page.PressRunAsync();
        return await page.WaitForRunAsync();
    }
}
