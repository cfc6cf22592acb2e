using System.Globalization;
using KafkaQuiz.EndToEnd.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace KafkaQuiz.EndToEnd.Journeys;

/// <summary>An instructor follows sixty people towards a deadline, writes to those who are behind, and helps one in a lab.</summary>
[Trait("Category", "Long")]
public sealed class DeadlineAndHelpTests(Chromium chromium, SharedServer shared)
{
    /// <summary>Counts the elements that lie wholly in the window, and that nothing covers.</summary>
    private const string CountInView = """
        elements => elements.filter(element => {
            const box = element.getBoundingClientRect();
            return [box.top + 4, box.bottom - 4].every(y => element.contains(document.elementFromPoint(box.left + 4, y)));
        }).length
        """;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("ko-KR", "분산 이벤트 스트리밍 플랫폼의 설계와 운영, 그리고 장애 대응 실무", "남궁하늘빛보라", "뒤처짐")]
    [InlineData("en-GB", "Designing and operating distributed event streaming", "Learner with a very long name", "Behind")]
    public async Task Twenty_learners_fit_a_laptop_and_a_reply_reaches_the_task_of_a_stuck_one(
        string locale, string title, string name, string behind)
    {
        var server = await shared.GetAsync();
        string teacher = await shared.CreateInstructorAsync(Cancel);
        string student = SharedServer.NewEmail("student");
        string home = await CreateClassAsync(server.Address, teacher, student, title, name);
        await using var staffProfile = await chromium.NewProfileAsync(locale, width: 1366, height: 768);
        await using var learnerProfile = await chromium.NewProfileAsync(locale, width: 1366, height: 768);
        var staff = await SignInAsync(staffProfile, server.Address, teacher);
        var learner = await SignInAsync(learnerProfile, server.Address, student);

        await staff.GotoAsync($"{home}?live=1#live");
        await learner.GotoAsync($"{server.Address}labs/first-event");
        await learner.Locator("button[value=practice]").ClickAsync();
        await Expect(learner.Locator(".help-notice")).ToBeInViewportAsync();
        await learner.Locator(".own-help summary").ClickAsync();
        await learner.Locator(".own-help textarea").FillAsync(title);
        await CheckAsync(learner);
        await learner.Locator(".own-help button.primary").ClickAsync();
        await Expect(learner.Locator(".lab-task .help-exchange")).ToContainTextAsync(title);

        // Neither page is loaded again from here on.
        await Expect(staff.Locator("[data-part=help-queue] tbody")).ToContainTextAsync(title);
        await CheckAsync(staff);
        await staff.Locator("[data-part=help-queue] tbody th a").ClickAsync();
        await learner.Locator("#line").FillAsync("echo mistyped password=hunter2");
        await learner.Locator("#line").PressAsync("Enter");
        await Expect(staff.Locator(".seen-screen")).ToContainTextAsync("$ echo mistyped password=****");
        await Expect(staff.Locator("#picture [data-node]").First).ToBeVisibleAsync();
        await Expect(staff.Locator(".lab-now").First).ToBeVisibleAsync();
        await CheckAsync(staff);
        await staff.Locator("#text").FillAsync("--topic?");
        await staff.Locator("#help-reply button.primary").ClickAsync();
        await Expect(learner.Locator(".lab-task .help-reply")).ToContainTextAsync("--topic?");
        await learner.Locator("#task-list > ol").EvaluateAsync("list => list.id = 'before-grading'");
        await learner.Locator("#tasks button[formaction]").ClickAsync();
        await Expect(learner.Locator("#before-grading")).ToHaveCountAsync(0);
        await Expect(learner.Locator(".lab-task .help-reply")).ToHaveCountAsync(1);

        await staff.GotoAsync($"{home}/completion/deadline");
        await staff.Locator("#start").FillAsync(Day(-30));
        await staff.Locator("#completeBy").FillAsync(Day(30));
        await CheckAsync(staff);
        await staff.Locator("#deadline button.primary").ClickAsync();
        await staff.Locator("#saved a").ClickAsync();
        await Expect(staff.Locator(".completion-head a.weak")).ToHaveTextAsync($"{behind} 1");
        Assert.InRange(await staff.Locator(".completion-table tbody th").EvaluateAllAsync<int>(CountInView), 20, 60);
        await staff.Locator(".completion-table").EvaluateAsync("table => table.scrollTo(300, 300)");
        Assert.Equal(1, await staff.Locator(".completion-table thead th:first-child").EvaluateAllAsync<int>(CountInView));
        await staff.Locator(".completion-table").EvaluateAsync("table => table.scrollTo(0, 0)");
        await CheckAsync(staff);

        await staff.Locator("a[href$='columns=pace']").ClickAsync();
        await Expect(staff.Locator(".stacked-chart")).ToBeInViewportAsync();
        await CheckAsync(staff);
        await staff.Locator(".write-to-them button").First.ClickAsync();
        await staff.Locator("#subject").FillAsync(title);
        await staff.Locator("#text").FillAsync(title);
        await CheckAsync(staff);
        await staff.Locator(".mailing button.primary").ClickAsync();
        await Expect(staff.Locator("#preview-text")).ToContainTextAsync(title);
        await CheckAsync(staff);
        await staff.Locator(".mailing button.primary").ClickAsync();
        await Expect(staff.Locator(".alert.good")).ToContainTextAsync("3");
        await CheckAsync(staff);

        await learner.GotoAsync(home);
        await Expect(learner.Locator(".own-pace .badge")).ToHaveTextAsync(behind);

        // One language is checked on the laptop, the other on a phone.
        async Task CheckAsync(IPage page)
        {
            if (locale == "en-GB") await page.SetViewportSizeAsync(360, 780);
            await page.LookAsync();
            await page.SetViewportSizeAsync(1366, 768);
        }
    }

    private static string Day(int days) =>
        TimeProvider.System.GetUtcNow().AddDays(days).ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);

    private static async Task<IPage> SignInAsync(IBrowserContext profile, Uri server, string email)
    {
        var page = await profile.NewPageAsync();
        await page.GotoAsync($"{server}sign-in");
        await page.Locator("[name=email]").FillAsync(email);
        await page.Locator("[name=password]").FillAsync(AccountHolder.Password);
        await page.Locator("form[action='/sign-in'] button.primary").ClickAsync();
        await Expect(page.Locator("[name=password]")).ToHaveCountAsync(0);
        return page;
    }

    /// <summary>Only three people on the roster have an address, which keeps the shared server's mail queue short.</summary>
    /// <returns>The address of the class.</returns>
    private static async Task<string> CreateClassAsync(Uri server, string teacher, string student, string title, string name)
    {
        using var instructor = await AccountHolder.SignInAsync(server, Cancel, teacher);
        var made = await instructor.SendAsync(HttpMethod.Post, "classes", new { name = title, timeZone = "Asia/Seoul" }, Cancel);
        string path = $"classes/{made.GetProperty("id")}";
        var people = Enumerable.Range(1, 60).Select(number => new
        {
            name = number == 60 ? "김카프" : $"{name} {number}",
            studentNumber = $"{20270000 + number}",
            department = $"{title[..20]} {number % 3}",
            email = number <= 3 ? SharedServer.NewEmail("employee") : "",
        });
        await instructor.SendAsync(HttpMethod.Post, $"{path}/members", new { people }, Cancel);
        await instructor.SendAsync(HttpMethod.Post, $"{path}/assignments", new { what = "lab:first-event" }, Cancel);

        using var learner = await AccountHolder.SignUpAsync(server, Cancel, student);
        var consent = (await learner.SendAsync(HttpMethod.Get, "privacy", null, Cancel)).GetProperty("version");
        await learner.SendAsync(
            HttpMethod.Post, $"join/{made.GetProperty("joinCode")}", new { studentNumber = "20270060", consent }, Cancel);
        var claim = (await instructor.SendAsync(HttpMethod.Get, $"{path}/members/review", null, Cancel)).GetProperty("claims")[0];
        var identified = new[] { new { member = claim.GetProperty("member"), entry = claim.GetProperty("entry") } };
        await instructor.SendAsync(HttpMethod.Post, $"{path}/members/approve", new { identified }, Cancel);
        return $"{server}{path}";
    }
}
