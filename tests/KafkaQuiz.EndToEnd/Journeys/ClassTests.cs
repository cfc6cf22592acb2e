using KafkaQuiz.EndToEnd.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace KafkaQuiz.EndToEnd.Journeys;

/// <summary>An instructor and a learner from the first page to the grade, at a desk and on a phone.</summary>
public sealed class ClassTests(Chromium chromium, SharedServer shared)
{
    /// <summary>What a click or a field takes somebody who sees the page for the first time and reads it.</summary>
    private static readonly TimeSpan step = TimeSpan.FromSeconds(10);

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(1280, 900)]
    [InlineData(390, 844)]
    public async Task A_new_instructor_has_a_class_with_an_assignment_within_two_minutes_and_a_learner_reads_the_grade_that_was_given_for_it(int width, int height)
    {
        var server = await shared.GetAsync();
        string teacher = await shared.CreateInstructorAsync(Cancel);
        await using var teachers = await chromium.NewProfileAsync(width: width, height: height);
        await using var learners = await chromium.NewProfileAsync(width: width, height: height);
        var (instructor, learner) = (await teachers.NewPageAsync(), await learners.NewPageAsync());

        await instructor.GotoAsync($"{server.Address}");
        int steps = await AssignAsync(instructor, teacher);
        Assert.True(steps * step < TimeSpan.FromMinutes(2), $"It took {steps} steps.");

        await learner.JoinClassAsync(await instructor.Locator("#join-link").InputValueAsync());
        await TakeQuizAsync(learner);
        await learner.Locator("main a[href^='/classes/']").First.ClickAsync();
        var result = learner.Locator(".work .badge.accent");
        await Expect(result).ToContainTextAsync(" / 100점");
        var earned = (await result.InnerTextAsync()).Split(" / ")[0];

        // In the gradebook it is the same, until the instructor decides otherwise.
        await instructor.Locator(".tabs a[href$='/grades']").ClickAsync();
        var cell = instructor.Locator(".gradebook td a");
        await Expect(cell).ToHaveTextAsync(earned);
        await instructor.LookAsync();
        await cell.ClickAsync();
        await instructor.Locator("[name=grade]").FillAsync("92.5");
        await instructor.Locator("[name=why]").FillAsync("발표로 보충했습니다");
        await instructor.Locator("aside button.primary").ClickAsync();
        await Expect(instructor.Locator("section[aria-labelledby=result-title] .badge.accent")).ToHaveTextAsync("92.5 / 100점");
        await instructor.LookAsync();

        await instructor.Locator(".tabs a[href$='/grades']").ClickAsync();
        var download = await instructor.RunAndWaitForDownloadAsync(() => instructor.Locator("a[href*='/grades.csv']").ClickAsync());
        var lines = await File.ReadAllLinesAsync(await download.PathAsync(), Cancel);
        Assert.EndsWith(",92.5,92.5,92.5", Assert.Single(lines, line => line.Contains(ClassSteps.LearnerName, StringComparison.Ordinal)),
            StringComparison.Ordinal);

        await learner.ReloadAsync();
        await Expect(result).ToHaveTextAsync("92.5 / 100점");
        await learner.Locator(".work h3 a").ClickAsync();
        await Expect(learner.Locator("main")).ToContainTextAsync("발표로 보충했습니다");
        await learner.LookAsync();
    }

    /// <summary>Signs in on the first page, makes a class and assigns a quiz.</summary>
    /// <returns>How many clicks and fields it took.</returns>
    private static async Task<int> AssignAsync(IPage page, string teacher)
    {
        int steps = 0;
        await ClickAsync(".site-tools a[href='/sign-in']");
        await FillAsync("[name=email]", teacher);
        await FillAsync("[name=password]", AccountHolder.Password);
        await ClickAsync("form[action='/sign-in'] button.primary");
        await FillAsync("form[action='/classes'] [name=name]", "카프카 입문");
        await page.LookAsync();
        await ClickAsync("form[action='/classes'] button.primary");
        await ClickAsync("a[href$='/assignments/new']");
        await ExpectALabToOfferThePracticalExamSettingsAsync(page);
        await ClickAsync("#what [value='quiz:4']");
        await page.LookAsync();
        await ClickAsync("form.class-form button.primary");
        await Expect(page.Locator(".assigned tbody tr")).ToHaveCountAsync(1);
        await page.LookAsync();
        return steps;

        Task ClickAsync(string what)
        {
            steps++;
            return page.Locator(what).ClickAsync();
        }

        Task FillAsync(string field, string text)
        {
            steps++;
            return page.Locator(field).FillAsync(text);
        }
    }

    /// <summary>The style sheet hides the fields that do not apply, so only a browser shows which ones an instructor gets.</summary>
    private static async Task ExpectALabToOfferThePracticalExamSettingsAsync(IPage page)
    {
        var results = page.Locator("#release-settings > summary");
        var lab = page.Locator("#what [value='lab:first-event']");
        await page.Locator("#what details:has([value='lab:first-event']) > summary").ClickAsync();
        await lab.CheckAsync();
        await results.ClickAsync();
        await Expect(page.Locator("#minutes")).ToBeVisibleAsync();
        await Expect(page.Locator("#release")).ToBeVisibleAsync();
        await Expect(page.Locator("#attempt-settings")).ToBeHiddenAsync();
        await lab.UncheckAsync();
        await results.ClickAsync();
    }

    /// <summary>Answers one question of the assigned quiz and hands it in.</summary>
    private static async Task TakeQuizAsync(IPage page)
    {
        await page.Locator(".work form[action$='/start'] button").ClickAsync();
        await page.WaitForURLAsync("**/attempts/*");
        await page.RunAndWaitForResponseAsync(
            () => page.Locator(".choices input[type=radio]").First.CheckAsync(), answer => answer.Url.Contains("/responses", StringComparison.Ordinal) && answer.Ok);
        await page.GetByRole(AriaRole.Button, new() { Name = "검토하고 제출하기" }).ClickAsync();
        await page.GetByRole(AriaRole.Button, new() { Name = "제출하기", Exact = true }).ClickAsync();
        await Expect(page.Locator("[data-submitted]")).ToBeVisibleAsync();
    }
}
