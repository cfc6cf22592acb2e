using Microsoft.Playwright;

namespace KafkaQuiz.EndToEnd.Support;

/// <summary>All profiles of a browser share one clipboard, so tests that run side by side take turns with it.</summary>
internal static class Clipboard
{
    private static readonly SemaphoreSlim Turn = new(1, 1);

    /// <summary>Pastes the text into the focused element, with the keyboard.</summary>
    public static Task PasteTextAsync(IPage page, string text) =>
        PasteAsync(page, "text => navigator.clipboard.writeText(text)", text);

    /// <summary>Runs a script that writes to the clipboard, and pastes into the focused element.</summary>
    public static Task PasteAsync(IPage page, string write, object argument) => InTurnAsync(async () =>
    {
        await page.EvaluateAsync(write, argument);
        await page.Keyboard.PressAsync("ControlOrMeta+v");
    });

    /// <summary>Clicks a button, and returns the text that it copied.</summary>
    public static async Task<string> CopyAsync(ILocator button)
    {
        string copied = "";
        await InTurnAsync(async () =>
        {
            await button.ClickAsync();
            copied = await button.Page.EvaluateAsync<string>("navigator.clipboard.readText()");
        });
        return copied;
    }

    private static async Task InTurnAsync(Func<Task> use)
    {
        await Turn.WaitAsync(TestContext.Current.CancellationToken);
        try
        {
            await use();
        }
        finally
        {
            Turn.Release();
        }
    }
}
