using System.IO.Compression;
using KafkaQuiz.EndToEnd.Support;
using static Microsoft.Playwright.Assertions;

namespace KafkaQuiz.EndToEnd.Journeys;

/// <summary>The last afternoon of the three-day plan, without a roster, a grading scale or a configured issuer.</summary>
[Trait("Category", "Long")]
public sealed class FinishWorkshopTests(Chromium chromium, SharedServer shared)
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Six_clicks_lead_from_the_last_result_to_the_download()
    {
        var server = (await shared.GetAsync()).Address;
        string teacher = await shared.CreateInstructorAsync(Cancel);
        string path = await HoldWorkshopAsync(server, teacher, grades: ["100", "82", "55"]);
        await using var profile = await chromium.NewProfileAsync(width: 1366, height: 768);
        await profile.AddInitScriptAsync("addEventListener('pointerdown', () => sessionStorage.clicks++, true)");
        var page = await profile.NewPageAsync();
        await page.GotoAsync($"{server}sign-in?returnUrl=/{path}%3Flive=1");
        await page.Locator("[name=email]").FillAsync(teacher);
        await page.Locator("[name=password]").FillAsync(AccountHolder.Password);
        await page.Locator("form[action^='/sign-in'] button.primary").ClickAsync();
        await Expect(page.Locator(".class-tabs")).ToBeVisibleAsync();
        await page.EvaluateAsync("sessionStorage.clicks = 0");

        await page.Locator(".class-tabs a[href$='/finish']").ClickAsync();
        await page.LookAsync();

        // The plan's exam withholds its results, and those decide who completes.
        await page.Locator("#close button").ClickAsync();
        await Expect(page.Locator("#outcomes")).ToContainTextAsync("3명 중 2명");
        await page.LookAsync();
        foreach (var (field, text) in new[] { ("#issuer", "한빛 교육원"), ("#contact", "edu@example.com") })
        {
            await page.Locator(field).ClickAsync();
            await page.Keyboard.InsertTextAsync(text);
        }

        await page.Locator("#finalise button.primary").ClickAsync();
        var download = await page.RunAndWaitForDownloadAsync(() => page.Locator("#package a.primary").ClickAsync());

        Assert.Equal(6, await page.EvaluateAsync<int>("Number(sessionStorage.clicks)"));
        await using var zip = await ZipFile.OpenReadAsync(await download.PathAsync(), Cancel);
        Assert.Equal([".pdf", ".xlsx", ".xlsx", ".pdf", ".pdf"], zip.Entries.Select(entry => Path.GetExtension(entry.Name)));
        await page.Locator("#finalise summary").ClickAsync();
        await page.LookOnPhonesAsync();
    }

    /// <returns>The path of the class.</returns>
    private static async Task<string> HoldWorkshopAsync(Uri server, string teacher, string[] grades)
    {
        // The server has the real clock, so the class gets a zone in which the day is not about to end.
        var now = TimeProvider.System.GetUtcNow();
        var (timeZone, offset) = now.Hour < 12 ? ("Asia/Seoul", 9) : ("Pacific/Honolulu", -10);
        var firstDay = DateOnly.FromDateTime(now.UtcDateTime.AddHours(offset)).AddDays(-2);
        using var instructor = await AccountHolder.SignInAsync(server, Cancel, teacher);
        var made = await instructor.SendAsync(HttpMethod.Post, "classes", new { name = "Kafka 3일 과정", timeZone }, Cancel);
        string path = $"classes/{made.GetProperty("id")}";
        await instructor.SendAsync(HttpMethod.Post, $"{path}/schedule", new { plan = "three-days", firstDay }, Cancel);
        for (int joined = 0; joined < grades.Length; joined++)
        {
            using var learner = await AccountHolder.SignUpAsync(server, Cancel, SharedServer.NewEmail("employee"));
            var consent = (await learner.SendAsync(HttpMethod.Get, "privacy", null, Cancel)).GetProperty("version");
            await learner.SendAsync(HttpMethod.Post, $"join/{made.GetProperty("joinCode")}", new { consent }, Cancel);
        }

        var gradebook = await instructor.SendAsync(HttpMethod.Get, $"{path}/grades", null, Cancel);
        foreach (var assignment in gradebook.GetProperty("assignments").EnumerateArray())
        {
            foreach (var (learner, grade) in gradebook.GetProperty("learners").EnumerateArray().Zip(grades))
            {
                string work = $"{path}/assignments/{assignment.GetProperty("id")}/members/{learner.GetProperty("member")}";
                await instructor.SendAsync(HttpMethod.Put, work, new { grade, why = "채점" }, Cancel);
            }
        }

        return path;
    }
}
