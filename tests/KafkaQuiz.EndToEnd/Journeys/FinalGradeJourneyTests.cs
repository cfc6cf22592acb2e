using System.Text;
using KafkaQuiz.EndToEnd.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace KafkaQuiz.EndToEnd.Journeys;

/// <summary>An instructor goes from the registrar's roster to letter grades and the file that goes back to the registrar.</summary>
[Trait("Category", "Long")]
public sealed class FinalGradeJourneyTests(Chromium chromium, SharedServer shared)
{
    private const string Roster = """
        학번,이름,학과
        20270001,김하나,컴퓨터공학과
        20270002,박두리,컴퓨터공학과
        20270003,이세찬,전자공학과
        20270004,최네모,전자공학과
        """;

    // The fourth learner did not sit the final.
    private const string Midterm = "학번,이름,점수\n20270001,김하나,36\n20270002,박두리,30\n20270003,이세찬,30\n20270004,최네모,40\n";
    private const string Final = "학번,이름,점수\n20270001,김하나,72\n20270002,박두리,33\n20270003,이세찬,33\n";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(1366, 768)]
    [InlineData(390, 844)]
    public async Task A_roster_and_two_paper_exams_become_finalised_letter_grades_in_the_registrars_file(int width, int height)
    {
        var server = await shared.GetAsync();
        string teacher = await shared.CreateInstructorAsync(Cancel);
        await using var profile = await chromium.NewProfileAsync(width: width, height: height);
        var page = await profile.NewPageAsync();

        await CreateClassAsync(page, server.Address, teacher);
        await ImportRosterAsync(page);
        await AddExamAsync(page, "중간고사", "40", Midterm);
        await AddExamAsync(page, "기말고사", "80", Final);
        await SetCategoriesAsync(page);
        await GradeOnACurveAsync(page);

        await page.Locator("#finalise a.primary").ClickAsync();
        await page.Locator("[name=blanksAsZero]").CheckAsync();
        await PressAsync(page, "수업 마무리");
        await Expect(page.Locator("#package")).ToBeVisibleAsync();
        await page.Locator("#outcomes a[href$='/final-grades']").ClickAsync();
        await Expect(page.Locator("#final-title")).ToContainTextAsync("마무리함");
        await page.LookAsync();
        var download = await page.RunAndWaitForDownloadAsync(() => page.Locator("a[href$='/final-grades.csv']").ClickAsync());
        string[] lines = await File.ReadAllLinesAsync(await download.PathAsync(), Cancel);

        Assert.Equal(
            [
                "학번,이름,학과,분반,최종 총점,등급,석차",
                "20270001,김하나,컴퓨터공학과,,90,A0,1",
                "20270002,박두리,컴퓨터공학과,,54.75,B+,2",
                "20270003,이세찬,전자공학과,,54.75,C+,2",
                "20270004,최네모,전자공학과,,40,C0,4",
            ],
            lines.Select(line => line.Replace("\"", "", StringComparison.Ordinal)));
        await OpenTabAsync(page, "grades");
        await Expect(page.Locator("#grades-locked")).ToBeVisibleAsync();
    }

    private static async Task CreateClassAsync(IPage page, Uri server, string teacher)
    {
        await page.GotoAsync(new Uri(server, "/sign-in").ToString());
        await page.Locator("[name=email]").FillAsync(teacher);
        await page.Locator("[name=password]").FillAsync(AccountHolder.Password);
        await page.Locator("form[action='/sign-in'] button.primary").ClickAsync();
        await page.Locator("form[action='/classes'] [name=name]").FillAsync("카프카 입문");
        await page.Locator("form[action='/classes'] button.primary").ClickAsync();
    }

    private static async Task ImportRosterAsync(IPage page)
    {
        await OpenTabAsync(page, "grades");
        await page.Locator("main a[href$='/roster']").First.ClickAsync();
        await UploadAsync(page, Roster);
        await PressAsync(page, "명단에 추가");
        await page.WaitForURLAsync("**/grades?columns=details*");
    }

    private static async Task AddExamAsync(IPage page, string title, string maximum, string grades)
    {
        await page.Locator(".tabs a").First.ClickAsync();
        await page.Locator("a[href$='/assignments/new']").ClickAsync();
        await page.Locator("a[href$='what=offline']").ClickAsync();
        await page.Locator("[name=maxPoints]").FillAsync(maximum);
        await page.Locator("[name=title]").FillAsync(title);
        await page.Locator("form.class-form button.primary").ClickAsync();

        var link = page.Locator(".assigned th a", new() { HasText = title });
        await link.ClickAsync();
        await page.Locator(".assignment-now a[href$='/grades']").ClickAsync();
        await UploadAsync(page, grades);
        await page.Locator("button[data-saves-preview]").ClickAsync();

        await page.WaitForURLAsync(address => !address.Contains("/preview", StringComparison.Ordinal));
        await page.Locator(".tabs a").First.ClickAsync();
        await link.ClickAsync();
        await Expect(page.Locator(".histogram")).ToBeVisibleAsync();
        await page.LookAsync();
    }

    private static async Task SetCategoriesAsync(IPage page)
    {
        await OpenTabAsync(page, "grades");
        await page.Locator("main a[href$='/categories']").ClickAsync();
        (string Field, string Value)[] fields =
            [("name-1", "중간"), ("weight-1", "40"), ("name-2", "기말"), ("weight-2", "60"), ("name-3", ""), ("weight-3", "")];
        foreach (var (field, value) in fields) await page.Locator($"[name={field}]").FillAsync(value);
        await page.GetByLabel("기말고사").SelectOptionAsync("2");
        await page.LookAsync();
        await PressAsync(page, "저장");

        // The final weighs more now, which lowers the totals of the two who did worse in it.
        await Expect(page.Locator("#lowered-totals tbody tr")).ToHaveCountAsync(2);
        await page.LookAsync();
        await PressAsync(page, "그래도 저장");

        await Expect(page.Locator("#blanks")).ToContainTextAsync("기말고사(1명)");
        await Expect(page.Locator(".gradebook tbody tr").Last.Locator("td:not(.status)"))
            .ToHaveTextAsync(["20270004", "100", "40", "40", "–", "100", "–"]);
        await page.LookAsync();
    }

    private static async Task GradeOnACurveAsync(IPage page)
    {
        await OpenTabAsync(page, "grades");
        await page.Locator("main a[href$='/scale']").ClickAsync();
        await page.Locator("a[href$='preset=quotas']").ClickAsync();
        await Expect(page.Locator("[name=passMark]")).ToBeVisibleAsync();
        await page.LookAsync();
        await PressAsync(page, "저장");

        await Expect(page.Locator("main")).ToContainTextAsync("동점자 2명");
        await page.LookAsync();
        await page.Locator("#final-grades a", new() { HasText = "박두리" }).ClickAsync();
        await page.Locator("[name=letter]").SelectOptionAsync("B+");
        await page.Locator("[name=why]").FillAsync("동점자 중 출석이 더 좋음");
        await page.LookAsync();
        await page.Locator("form:has([name=letter]) button.primary").ClickAsync();
    }

    private static Task OpenTabAsync(IPage page, string name) => page.Locator($".tabs a[href$='/{name}']").ClickAsync();

    private static Task PressAsync(IPage page, string name) =>
        page.GetByRole(AriaRole.Button, new() { Name = name, Exact = true }).ClickAsync();

    private static async Task UploadAsync(IPage page, string csv)
    {
        var file = new FilePayload { Name = "file.csv", MimeType = "text/csv", Buffer = Encoding.UTF8.GetBytes(csv) };
        await page.Locator("[name=file]").SetInputFilesAsync(file);
        await page.Locator("form:has([name=file]) button.primary").ClickAsync();
    }
}
