using System.Globalization;
using System.Text.Json;
using KafkaQuiz.EndToEnd.Support;
using static Microsoft.Playwright.Assertions;

namespace KafkaQuiz.EndToEnd.Journeys;

/// <summary>How much of a class of sixty, with long names and titles, the staff's pages show on a laptop's screen.</summary>
[Trait("Category", "External")]
public sealed class DashboardDensityTests(Chromium chromium, SharedServer shared)
{
    private const int Learners = 60;
    private const int Assignments = 22;

    /// <summary>Counts the elements that lie wholly in the window, and that nothing covers at either end.</summary>
    /// <remarks>It gives -1 if a live update has replaced them since they were found.</remarks>
    private const string CountInView = """
        elements => elements.some(element => !element.isConnected) ? -1 : elements.filter(element => {
            const box = element.getBoundingClientRect();
            const corners = [[box.left + 4, box.top + 4], [box.right - 4, box.bottom - 4]];
            return corners.every(([x, y]) => element.contains(document.elementFromPoint(x, y)));
        }).length
        """;

    /// <summary>The site's font is optional, so a busy machine would otherwise measure a fallback font.</summary>
    private const string UseSiteFont = """
        async () => {
            const source = `url(${document.querySelector("link[as=font]").href})`;
            document.fonts.add(await new FontFace("KafkaQuiz Sans", source, { weight: "400 800" }).load());
        }
        """;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("ko-KR", "분산 이벤트 스트리밍 플랫폼의 설계와 운영, 그리고 장애 대응 실무", "남궁하늘빛보라")]
    [InlineData("en-GB", "Designing and operating distributed event streaming", "Learner with a very long name")]
    public async Task The_pages_of_a_class_show_it_at_a_glance_and_stay_accessible(string locale, string title, string name)
    {
        var server = await shared.GetAsync();
        string teacher = await shared.CreateInstructorAsync(Cancel);
        var (address, quiz) = await CreateClassAsync(server.Address, teacher, title, name);
        await using var profile = await chromium.NewProfileAsync(locale, width: 1366, height: 768);
        var page = await profile.NewPageAsync();
        await page.GotoAsync($"{server.Address}sign-in");
        await page.Locator("[name=email]").FillAsync(teacher);
        await page.Locator("[name=password]").FillAsync(AccountHolder.Password);
        await page.Locator("form[action='/sign-in'] button.primary").ClickAsync();
        await Expect(page.Locator(".taught [data-kind=not-joined]")).ToContainTextAsync($"{Learners - 1}");
        await CheckAsync();

        await OpenAsync("");
        Assert.True((await page.Locator(".site-header").BoundingBoxAsync())!.Height < 50, "The navigation takes more than one line.");
        await AssertInViewAsync(".dashboard > .card", 3);
        await CheckAsync();

        await OpenAsync("/grades");
        await AssertInViewAsync(".gradebook tbody th", 20);
        await AssertInViewAsync(".grade-column", 11);
        await page.Locator(".grade-column > a").First.FocusAsync();
        await Expect(page.Locator(".full-title:visible")).ToContainTextAsync(title);
        await page.Locator("#search").FocusAsync();
        await page.Locator(".gradebook").EvaluateAsync("table => table.scrollTo(300, 300)");
        await AssertInViewAsync(".gradebook tbody th", 19);
        await AssertInViewAsync(".grade-column", 11);

        // Axe takes seconds for thousands of cells, and they are all alike.
        await OpenAsync("/grades?search=2027001");
        await CheckAsync();

        foreach (var (path, rows) in new[] { ("/grades?columns=details", ".members tbody th"), ("/schedule", ".schedule tbody th") })
        {
            await OpenAsync(path);
            await AssertInViewAsync(rows, 20);
            await CheckAsync();
        }

        await OpenAsync($"/assignments/{quiz}/live");
        await AssertInViewAsync(".live-table tbody tr", Learners);
        await CheckAsync();

        foreach (string path in new[] { "/analysis", $"/assignments/{quiz}" })
        {
            await OpenAsync(path);
            string text = await page.Locator("main").EvaluateAsync<string>("main => main.innerText");
            Assert.InRange(text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries).Length, 1, 250);
            await CheckAsync();
        }

        await OpenAsync("/assignments/new?what=questions");
        await page.Locator("[name=preset][value=exam]").CheckAsync();
        await AssertInViewAsync("#title, #opensAt, #dueAt, #minutes, #accessCode, #draw-1", 6);
        await Expect(page.Locator("#room-settings > summary")).ToContainTextAsync(locale == "ko-KR" ? "클로즈드 북" : "Closed book");
        Assert.InRange((await page.Locator(".assignment-form").BoundingBoxAsync())!.Height, 1, 800);
        await CheckAsync();

        await page.Locator(".class-more > summary").ClickAsync();
        await page.Locator(".class-more a[href$='/as-learner']").ClickAsync();
        await Expect(page.Locator(".learner-view .work button").First).ToBeDisabledAsync();
        await CheckAsync();

        async Task OpenAsync(string path)
        {
            await page.GotoAsync($"{server.Address}{address}{path}");
            await page.EvaluateAsync(UseSiteFont);
        }

        async Task AssertInViewAsync(string selector, int least)
        {
            int count = 0;
            await Patience.UntilAsync(async () => (count = await page.Locator(selector).EvaluateAllAsync<int>(CountInView)) >= 0, selector);
            Assert.True(count >= least, $"{page.Url} shows {count} of {selector}, not {least}.");
        }

        // One language is checked by axe on the laptop, the other on a phone.
        async Task CheckAsync()
        {
            if (locale == "en-GB") await page.SetViewportSizeAsync(360, 780);
            await page.LookAsync();
            await page.SetViewportSizeAsync(1366, 768);
        }
    }

    /// <returns>The path of the class, and the id of a quiz that the sixtieth learner has begun.</returns>
    private static async Task<(string Address, string Quiz)> CreateClassAsync(Uri server, string teacher, string title, string name)
    {
        using var instructor = await AccountHolder.SignInAsync(server, Cancel, teacher);
        var made = await instructor.SendAsync(HttpMethod.Post, "classes", new { name = title, timeZone = "Asia/Seoul" }, Cancel);
        string address = $"classes/{made.GetProperty("id")}";
        var people = Enumerable.Range(1, Learners - 1)
            .Select(number => new { name = $"{name} {number}", studentNumber = $"{20270000 + number}" });
        await CallAsync(HttpMethod.Post, "members", new { people });
        var members = (await CallAsync(HttpMethod.Get, "members", null)).EnumerateArray()
            .Where(member => member.GetProperty("role").GetString() == "learner")
            .Select(member => member.GetProperty("id").GetString())
            .ToList();

        var assignments = new List<string>();
        for (int index = 0; index < Assignments; index++)
        {
            string dueAt = TimeProvider.System.GetUtcNow().AddDays((index - 10) * 3)
                .ToString("yyyy-MM-dd'T'23:00", CultureInfo.InvariantCulture);
            var form = new { what = $"quiz:{(index % 9) + 1}", title = $"{title} {index + 1}", dueAt, weight = (index % 2) + 1 };
            assignments.Add((await CallAsync(HttpMethod.Post, "assignments", form)).GetProperty("id").GetString()!);
        }

        // The widest cell there is in everyday use: two decimals and a word.
        var cells = assignments.Take(12)
            .SelectMany(assignment => members.Take(3).Select(member => new { assignment, member, grade = "76.67" }));
        await CallAsync(HttpMethod.Put, "grades", new { cells, why = "test" });

        using var learner = await AccountHolder.SignUpAsync(server, Cancel, SharedServer.NewEmail("student"));
        var consent = (await learner.SendAsync(HttpMethod.Get, "privacy", null, Cancel)).GetProperty("version");
        await learner.SendAsync(
            HttpMethod.Post, $"join/{made.GetProperty("joinCode")}", new { studentNumber = "20279999", consent }, Cancel);
        await learner.SendAsync(HttpMethod.Post, $"{address}/assignments/{assignments[^1]}/start", new { }, Cancel);
        return (address, assignments[^1]);

        Task<JsonElement> CallAsync(HttpMethod method, string path, object? body) =>
            instructor.SendAsync(method, $"{address}/{path}", body, Cancel);
    }
}
