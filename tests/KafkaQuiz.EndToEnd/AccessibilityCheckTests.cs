using KafkaQuiz.EndToEnd.Support;

namespace KafkaQuiz.EndToEnd;

/// <summary>The journeys pass if the accessibility check finds nothing, so it must be shown to find something.</summary>
[Trait("Category", "External")]
public sealed class AccessibilityCheckTests(Chromium chromium)
{
    [Theory]
    [InlineData("<button></button>")]
    [InlineData("<iframe title='Inner' srcdoc='<button></button>'></iframe>")]
    public async Task A_button_without_a_name_is_reported_also_inside_a_frame(string fault)
    {
        await using var profile = await chromium.NewProfileAsync();
        var page = await profile.NewPageAsync();
        await page.SetContentAsync("<!doctype html><html lang='en'><title>Page</title><main><h1>Page</h1></main></html>");
        await page.AssertNoViolationsAsync();

        await page.EvaluateAsync("html => document.querySelector('main').insertAdjacentHTML('beforeend', html)", fault);
        await page.WaitForFunctionAsync("(document.querySelector('iframe')?.contentDocument ?? document).querySelector('button')");

        var failure = await Assert.ThrowsAsync<Xunit.Sdk.TrueException>(page.AssertNoViolationsAsync);
        Assert.Contains("button-name", failure.Message, StringComparison.Ordinal);
    }
}
