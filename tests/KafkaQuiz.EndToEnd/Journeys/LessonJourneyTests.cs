using KafkaQuiz.EndToEnd.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace KafkaQuiz.EndToEnd.Journeys;

/// <summary>A lesson that is led from the pages alone, over HTTP/1.1.</summary>
[Trait("Category", "Long")]
public sealed class LessonJourneyTests(Chromium chromium)
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_lesson_with_a_phone_and_a_latecomer_survives_a_server_kill_during_a_question()
    {
        using var folder = new TemporaryFolder();
        await using var wall = await chromium.NewProfileAsync("en-GB", width: 1280, height: 720);
        await using var pocket = await chromium.NewProfileAsync("en-GB", width: 390, height: 800);
        await using var laptop = await chromium.NewProfileAsync("en-GB");
        var (projector, phone, latecomer) = (await wall.NewPageAsync(), await pocket.NewPageAsync(), await laptop.NewPageAsync());
        await using var server = await ServerProcess.StartAsync(folder.Path, Cancel);
        string link = await PresentAsync(projector, server);
        await JoinAsync(phone, link);
        await Expect(projector.Locator("[data-count]")).ToHaveTextAsync("1 of 1 are in");
        await projector.AssertNoViolationsAsync();

        await PressAsync(projector, "Ask");
        await projector.Locator("#ask [data-kind=SingleChoice]").First.ClickAsync();
        await Expect(phone.GetByRole(AriaRole.Radio).First).ToBeVisibleAsync();
        await JoinAsync(latecomer, link);
        await latecomer.GetByRole(AriaRole.Radio).Last.CheckAsync();
        await PressAsync(latecomer, "Send answer");
        await Expect(latecomer.Locator("[data-answer-state]")).ToContainTextAsync("Answer saved");

        await server.KillAsync();
        await phone.GetByRole(AriaRole.Radio).First.CheckAsync();
        await Expect(phone.Locator("[data-answer-state]")).ToContainTextAsync("No connection");
        await using var restarted = await ServerProcess.StartAsync(folder.Path, Cancel, server.Address.Port);
        await Expect(phone.Locator("[data-answer-state]")).ToContainTextAsync("Answer saved");
        await Expect(projector.Locator("[data-count]")).ToHaveTextAsync("2 of 2 answered");
        await phone.AssertNoViolationsAsync();

        await PressAsync(projector, "Show distribution");
        await Expect(projector.GetByText("50%", new() { Exact = true })).ToHaveCountAsync(2);
        await AnswerBesideOtherWorkAsync(projector, latecomer, server.Address);
        await PressAsync(projector, "Show distribution");
        await PressAsync(projector, "Show answer");
        await Expect(phone.Locator(".choice.right")).ToBeVisibleAsync();
        await Expect(projector.Locator(".present-row.right")).ToBeVisibleAsync();
        await Expect(projector.Locator("body")).Not.ToContainTextAsync(ClassSteps.LearnerName);
        await projector.AssertNoViolationsAsync();

        await PressAsync(projector, "Message");
        await projector.Locator("#message-text").FillAsync("Read https://kafka.apache.org/intro.");
        await PressAsync(projector, "Send");
        await Expect(latecomer.Locator(".lesson-message a")).ToHaveAttributeAsync("href", "https://kafka.apache.org/intro");
        await Expect(projector.Locator(".present-message")).ToBeVisibleAsync();
        await PressAsync(projector, "Call the room");
        await projector.Locator("[value='lab:first-event']").ClickAsync();
        await Expect(latecomer.Locator("[data-call]")).ToHaveAttributeAsync("target", "_blank");
        await Expect(latecomer.Locator("#line")).ToHaveValueAsync("half a command");
        await phone.Locator("[data-call]").ClickAsync();
        await phone.Locator("button[value=practice]").PressAsync("Enter");
        await Expect(projector.Locator("[data-count]")).ToHaveTextAsync("1 started");
    }

    private static async Task AnswerBesideOtherWorkAsync(IPage projector, IPage learner, Uri site)
    {
        await learner.GotoAsync($"{site}playground");
        await learner.Locator("main form button.primary").First.PressAsync("Enter");
        await learner.Locator("#line").FillAsync("half a command");

        await PressAsync(projector, "Ask again");
        await Expect(learner.Locator(".lesson-dock summary")).ToContainTextAsync("Answer once more");
        await Expect(learner.Locator("#line")).ToBeFocusedAsync();
        await learner.Locator(".lesson-dock").GetByRole(AriaRole.Radio).First.CheckAsync();
        await PressAsync(learner, "Send answer");
        await Expect(projector.Locator("[data-count]")).ToContainTextAsync("1 of");
    }

    /// <returns>The link that the room reads from the screen.</returns>
    private static async Task<string> PresentAsync(IPage page, ServerProcess server)
    {
        await server.AppointTeacherAsync(Cancel);
        using var teacher = await AccountHolder.SignInAsync(server.Address, Cancel, ClassSteps.Teacher);
        var made = await teacher.SendAsync(HttpMethod.Post, "classes", new { name = "Kafka workshop", timeZone = "Asia/Seoul" }, Cancel);
        await page.GotoAsync($"{server.Address}sign-in?returnUrl=/classes/{made.GetProperty("id")}%3Flive=1");
        await page.Locator("[name=email]").FillAsync(ClassSteps.Teacher);
        await page.Locator("[name=password]").FillAsync(AccountHolder.Password);
        await page.Locator("form[action='/sign-in'] button.primary").ClickAsync();
        await PressAsync(page, "Present");
        return $"http://{await page.Locator(".present-address").InnerTextAsync()}/{await page.Locator(".present-huge").InnerTextAsync()}";
    }

    private static async Task JoinAsync(IPage page, string link)
    {
        await page.GotoAsync(link);
        await page.Locator("[name=email]").FillAsync(SharedServer.NewEmail("student"));
        await page.Locator("[name=name]").FillAsync(ClassSteps.LearnerName);
        await page.Locator("[name=password]").FillAsync(AccountHolder.Password);
        await page.Locator("form[action^='/join/'] [name=consent]").CheckAsync();
        await page.Locator("form[action^='/join/'] button.primary").ClickAsync();
        await page.WaitForURLAsync("**/lesson");
    }

    private static Task PressAsync(IPage page, string name) =>
        page.GetByRole(AriaRole.Button, new() { Name = name, Exact = true }).ClickAsync();
}
