using System.Text;
using KafkaQuiz.EndToEnd.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace KafkaQuiz.EndToEnd.Journeys;

/// <summary>From an empty class, through a plan, pasted grades and an appeal, to the registrar's file.</summary>
[Trait("Category", "Long")]
public sealed class ScheduledTermTests(Chromium chromium, SharedServer shared)
{
    private const int Assignments = 32;
    private const string Roster = "학번,이름\n20270001,김하나\n20270002,박학생\n20270003,이세찬\n";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_term_is_scheduled_in_at_most_ten_clicks_and_an_appeal_reaches_the_registrars_file()
    {
        var server = await shared.GetAsync();
        string teacher = await shared.CreateInstructorAsync(Cancel);
        await using var desktop = await chromium.NewProfileAsync(width: 1366, height: 768);
        await using var phone = await chromium.NewProfileAsync(width: 390, height: 844);
        await desktop.GrantPermissionsAsync(["clipboard-read", "clipboard-write"]);
        await desktop.AddInitScriptAsync("addEventListener('pointerdown', () => sessionStorage.clicks++, true)");
        var instructor = await desktop.NewPageAsync();
        var learner = await phone.NewPageAsync();
        string link = await CreateClassAsync(instructor, server.Address, teacher);

        await instructor.EvaluateAsync("sessionStorage.clicks = 0");
        await ScheduleAsync(instructor);
        Assert.InRange(await instructor.EvaluateAsync<int>("Number(sessionStorage.clicks)"), 1, 10);

        await EnrolAsync(instructor, learner, link);
        await EnterGradesAsync(instructor);
        await PublishLettersAsync(instructor);
        await AppealAsync(learner);
        await GrantAppealAsync(instructor);

        await FollowAsync(instructor, "수업 마무리");
        await Expect(instructor.Locator("#still-open")).ToContainTextAsync("이의신청 기간이 아직 끝나지 않았습니다");
        await instructor.LookAsync();
        await instructor.Locator("[name=endAppeals]").CheckAsync();
        await instructor.Locator(".finish-partly > summary").ClickAsync();
        await PressAsync(instructor, "수료증 없이 성적만 고정");
        await Expect(instructor.Locator("#package")).ToBeVisibleAsync();
        await FollowAsync(instructor, "최종 성적 · 마무리 취소");
        await Expect(instructor.Locator("#final-title")).ToContainTextAsync("마무리함");
        var download = await instructor.RunAndWaitForDownloadAsync(() => FollowAsync(instructor, "학사 제출용 CSV"));
        string[] lines = await File.ReadAllLinesAsync(await download.PathAsync(), Cancel);
        Assert.Equal(
            ["20270001,김하나,,,96,A+,1", "20270002,박학생,,,90,A0,2", "20270003,이세찬,,,50,F,3"],
            lines.Skip(1).Select(line => line.Replace("\"", "", StringComparison.Ordinal)));
        await FollowAsync(learner, "과제별 점수 보기");
        await Expect(learner.Locator("#own-letter")).ToHaveTextAsync("A0");
    }

    /// <returns>The link by which learners join.</returns>
    private static async Task<string> CreateClassAsync(IPage page, Uri server, string teacher)
    {
        await page.GotoAsync(new Uri(server, "/sign-in").ToString());
        await page.Locator("[name=email]").FillAsync(teacher);
        await page.Locator("[name=password]").FillAsync(AccountHolder.Password);
        await page.Locator("form[action='/sign-in'] button.primary").ClickAsync();
        await page.Locator("form[action='/classes'] [name=name]").FillAsync("카프카 입문");
        await page.Locator("form[action='/classes'] button.primary").ClickAsync();
        return await page.Locator("#join-link").InputValueAsync();
    }

    private static async Task ScheduleAsync(IPage page)
    {
        await FollowAsync(page, "수업 계획으로 시작");
        await page.GetByText("15주 정규 학기").ClickAsync();
        await page.Locator("[name=firstDay]").ClickAsync();
        // The server's clock is the real one, so the term that is to be finalised lies in the past.
        await page.Locator("[name=firstDay]").FillAsync("2025-03-03");
        await page.LookAsync();
        await PressAsync(page, "미리 보기");
        await Expect(page.Locator(".plan-periods > li")).ToHaveCountAsync(15);
        await Expect(page.Locator("#overdue")).ToBeVisibleAsync();
        await page.LookAsync();
        await PressAsync(page, "이 일정으로 만들기");
        await Expect(page.Locator(".schedule tbody tr")).ToHaveCountAsync(Assignments);
        await Expect(page.GetByLabel("기말고사: 마감")).ToHaveValueAsync("2025-06-15T23:59");
        await page.LookAsync();
    }

    private static async Task EnrolAsync(IPage instructor, IPage learner, string link)
    {
        await OpenTabAsync(instructor, "학습자");
        await instructor.Locator("main a[href$='/roster']").First.ClickAsync();
        var file = new FilePayload { Name = "roster.csv", MimeType = "text/csv", Buffer = Encoding.UTF8.GetBytes(Roster) };
        await instructor.Locator("[name=file]").SetInputFilesAsync(file);
        await instructor.Locator("form:has([name=file]) button.primary").ClickAsync();
        await PressAsync(instructor, "명단에 추가");
        await instructor.WaitForURLAsync("**/grades?columns=details*");

        await learner.JoinClassAsync(link, Assignments, studentNumber: "20270002");

        await OpenTabAsync(instructor, "오늘");
        await instructor.Locator("#needs-attention [data-kind=members] a").ClickAsync();
        await instructor.Locator("[name=identified]").CheckAsync();
        await instructor.Locator("form[action$='/members/approve'] button").First.ClickAsync();
        await Expect(instructor.Locator("form[action$='/members/approve']")).ToHaveCountAsync(0);
    }

    private static async Task EnterGradesAsync(IPage page)
    {
        await OpenGridAsync(page);
        var firstColumn = page.Locator(".grade-entry td:first-of-type .input");
        await firstColumn.First.FocusAsync();
        await Clipboard.PasteTextAsync(page, "1\n2\n3\n4\n5\n");
        await Expect(page.Locator("#paste-status")).ToContainTextAsync("붙여 넣지 않았습니다");
        await Clipboard.PasteTextAsync(page, "1\r\n\r\n3\r\n");
        await Expect(firstColumn.Last).ToHaveValueAsync("3");
        await Expect(page.Locator(".changed")).ToHaveCountAsync(2);
        await page.Keyboard.PressAsync("ControlOrMeta+z");
        await Expect(page.Locator(".changed")).ToHaveCountAsync(0);

        await Clipboard.PasteTextAsync(page, "병결\r\n80\r\n70\r\n");
        await Expect(page.Locator("#paste-status")).ToContainTextAsync("첫 행(병결)이 점수가 아니어서");
        await Expect(page.Locator(".changed")).ToHaveCountAsync(0);
        foreach (string numericHeading in (string[])["2027\r\n80\r\n70\r\n", "3\r\n80\r\n70\r\n\r\n"])
        {
            await Clipboard.PasteTextAsync(page, numericHeading);
            await Expect(page.Locator("#paste-status")).ToContainTextAsync($"첫 행({numericHeading.Split('\r')[0]})이 제목일 수 있어");
            await Expect(page.Locator(".changed")).ToHaveCountAsync(0);
        }

        (string Text, string First, string Second)[] columns =
        [
            ("중간고사\r\n80\r\n70\r\n", "80", "70"),
            ("\n2027학년도 1학기\nScore (100)\n81\n71\n", "81", "71"),
            ("4/20 발표\n82\n72\n62\n", "82", "72"),
            ("결시\n73\n", "결시", "73"),
        ];
        foreach (var (text, first, second) in columns)
        {
            await Clipboard.PasteTextAsync(page, text);
            await Expect(firstColumn.First).ToHaveValueAsync(first);
            await Expect(firstColumn.Nth(1)).ToHaveValueAsync(second);
            await page.Keyboard.PressAsync("ControlOrMeta+z");
        }

        (string Number, int Grade)[] sheet = [("20270003", 50), ("20279999", 1), ("20270001", 96), ("20270002", 88)];
        var rows = sheet.Select(row => $"{row.Number}\t{string.Join('\t', Enumerable.Repeat(row.Grade, Assignments))}");
        await Clipboard.PasteTextAsync(page, string.Join('\n', rows));
        await Expect(page.Locator("#paste-status")).ToContainTextAsync("건너뛴 행: 20279999");
        await page.Locator("[name=why]").FillAsync("수업 중 채점");
        await page.LookAsync();
        await PressAsync(page, "저장");
        await Expect(page.Locator("#saved")).ToContainTextAsync($"{3 * Assignments}개");
    }

    private static async Task PublishLettersAsync(IPage page)
    {
        await OpenTabAsync(page, "학습자");
        await FollowAsync(page, "등급 기준");
        await PressAsync(page, "저장");
        await FollowAsync(page, "이의신청 기간 시작");
        await Expect(page.Locator("#still-open")).ToContainTextAsync("남아 있는 일이 없습니다");
        await page.LookAsync();
        await PressAsync(page, "잠정 등급 공개하기");
        await Expect(page.Locator("#appeal-deadline")).ToBeVisibleAsync();
    }

    private static async Task AppealAsync(IPage page)
    {
        await page.ReloadAsync();
        await Expect(page.Locator("#provisional-letter")).ToHaveTextAsync("B+");
        await Expect(page.Locator(".announcements")).ToContainTextAsync("이의신청 안내");
        await page.LookAsync();
        await FollowAsync(page, "이의신청");
        await page.Locator("[name=why]").FillAsync("기말고사 3번 문제의 8점이 합산에서 빠졌습니다.");
        await page.LookAsync();
        await PressAsync(page, "이의신청 보내기");
        await Expect(page.Locator(".appeal")).ToContainTextAsync("답변 대기");
    }

    private static async Task GrantAppealAsync(IPage page)
    {
        await OpenGridAsync(page);
        await page.Locator("[name=why]").FillAsync("합산 오류 정정");
        await page.Locator(".grade-entry td .input").Nth(Assignments - 2).FocusAsync();
        string[] keys = ["7", "Escape", "ArrowRight", "Enter", "9", "6", "Control+Enter"];
        foreach (string key in keys) await page.Keyboard.PressAsync(key);
        await Expect(page.Locator("#saved")).ToContainTextAsync("점수 1개");

        await OpenTabAsync(page, "오늘");
        // Neither has joined the class, which counts as behind. The lower total comes first.
        await Expect(page.Locator("#falling-behind li")).ToContainTextAsync(["이세찬", "김하나"]);
        await page.LookAsync();
        await page.Locator("#needs-attention [data-kind=appeals] a").ClickAsync();
        await Expect(page.Locator("#changed-letters li")).ToContainTextAsync("B+ → A0");
        await page.Locator("[name=reply]").FillAsync("확인하고 96점으로 정정했습니다.");
        await page.LookAsync();
        await PressAsync(page, "답변 보내기");
        await Expect(page.Locator(".appeal")).ToContainTextAsync("답변 완료");
    }

    private static async Task OpenGridAsync(IPage page)
    {
        await OpenTabAsync(page, "학습자");
        await FollowAsync(page, "점수 입력");
        // This also waits for the page's scripts.
        await page.WaitForURLAsync("**/grades/edit*");
    }

    private static Task OpenTabAsync(IPage page, string name) =>
        page.Locator(".class-tabs > ul > li > a", new() { HasText = name }).ClickAsync();

    private static Task FollowAsync(IPage page, string name) =>
        page.GetByRole(AriaRole.Link, new() { Name = name, Exact = true }).ClickAsync();

    private static Task PressAsync(IPage page, string name) =>
        page.GetByRole(AriaRole.Button, new() { Name = name, Exact = true }).ClickAsync();
}
