using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using KafkaQuiz.EndToEnd.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace KafkaQuiz.EndToEnd.Journeys;

/// <summary>An instructor brings last year's exam, in Korean, and runs it as a private one.</summary>
[Trait("Category", "Long")]
public sealed partial class OwnExamTests(Chromium chromium, SharedServer shared)
{
    // The key of the first question is wrong, and is corrected after the exam.
    private const string Gift = "::쓰기::쓰기 요청을 받는 것은? {~리더 =팔로워}\n\n가장 안전한 설정은? {=acks=all ~acks=1}";

    private const string Essay = "리더가 ISR의 복제를 기다린 뒤에 응답합니다.\n그래서 리더가 죽어도 레코드가 남습니다.";

    private const int ImageWidth = 120;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Questions_are_imported_and_written_asked_in_an_exam_corrected_regraded_marked_and_released()
    {
        var server = await shared.GetAsync();
        string teacher = await shared.CreateInstructorAsync(Cancel);
        await using var desk = await chromium.NewProfileAsync();
        await using var phone = await chromium.NewProfileAsync(width: 390, height: 844);
        var instructor = await desk.NewPageAsync();
        var learner = await phone.NewPageAsync();
        await instructor.GotoAsync($"{server.Address}sign-in?returnUrl=/banks");
        await instructor.Locator("[name=email]").FillAsync(teacher);
        await instructor.Locator("[name=password]").FillAsync(AccountHolder.Password);
        await instructor.Locator("form[action='/sign-in'] button.primary").ClickAsync();

        await ImportAsync(instructor);
        string bank = instructor.Url;
        await WriteAsync(instructor, bank);
        await WriteEssayAsync(instructor, bank);
        await instructor.GotoAsync($"{server.Address}classes");
        await AssignAsync(instructor);
        string classroom = instructor.Url;
        await learner.JoinClassAsync(await instructor.Locator("#join-link").InputValueAsync());
        await AnswerAsync(learner);
        await instructor.GotoAsync(bank);
        await CorrectAsync(instructor);
        await instructor.GotoAsync(classroom);
        await instructor.Locator(".assigned tbody th a").ClickAsync();
        await MarkAsync(instructor);
        await learner.ReloadAsync();
        await Expect(learner.Locator("#awaits-marking, .points")).ToHaveCountAsync(0);
        await instructor.Locator("#release-now > summary").ClickAsync();
        await instructor.Locator("form[action$='/release'] button").ClickAsync();
        await instructor.Locator(".assigned tbody th a").ClickAsync();

        await learner.ReloadAsync();
        await Expect(learner.Locator(".points")).ToHaveTextAsync("6 / 7점");
        await Expect(learner.Locator(".essay-mark .comment")).ToHaveTextAsync("최소 개수도 설명해 보세요.");
        await learner.LookAsync();
        await instructor.Locator("a[href$='/print']").ClickAsync();
        await Expect(instructor.Locator(".paper-question")).ToHaveCountAsync(3);
        await instructor.LookAsync();
    }

    private static async Task ImportAsync(IPage page)
    {
        await page.Locator("form[action='/banks'] [name=name]").FillAsync("작년 기말고사");
        await page.Locator("form[action='/banks'] button.primary").ClickAsync();
        await page.Locator("a[href$='/import']").ClickAsync();
        await ReviewPastedCellsAsync(page);
        var file = new FilePayload { Name = "기말.gift", MimeType = "text/plain", Buffer = Encoding.UTF8.GetBytes(Gift) };
        await page.Locator("[name=file]").SetInputFilesAsync(file);
        await page.Locator("main button.primary").ClickAsync();
        await Expect(page.Locator(".import-items .badge")).ToHaveTextAsync(["준비됨", "건너뜀"]);
        await page.LookAsync();
        await page.Locator("button[value=publish]").ClickAsync();
        await Expect(page.Locator("tbody tr")).ToHaveCountAsync(1);
        await page.LookAsync();
    }

    private static async Task ReviewPastedCellsAsync(IPage page)
    {
        await page.Locator("[name=text]").FillAsync("내용\t보기1\t보기2\t정답\n쓰기를 받는 것은?\t팔로워\t리더\t2\n빠진 정답은?\t가\t나\t");
        await page.Locator("main button.primary").ClickAsync();
        await page.Locator("[name=column0]").SelectOptionAsync("Question");
        await page.Locator("button[value=review]").ClickAsync();
        await Expect(page.Locator(".choice:has(:checked)")).ToHaveTextAsync("② 리더");
        await page.LookAsync();
        await page.Locator("a[href$='/import']").ClickAsync();
    }

    /// <summary>Writes a question with a parameter and a pasted image, closes its tab unsaved, and gets it back in another.</summary>
    private static async Task WriteAsync(IPage page, string bank)
    {
        var closed = await page.Context.NewPageAsync();
        await closed.GotoAsync(bank + "/new?kind=numeric");
        await closed.Locator("#editor details > summary").ClickAsync();
        await closed.Locator("[name='f.given']").FillAsync("n: { from: 2, to: 9 }");
        await closed.Locator("[name='f.ask']").FillAsync("파티션 {n}개를 세 벌씩 복제하면 레플리카는 몇 개인가요?");
        await closed.Locator("[name='f.answer']").FillAsync("n * 3");
        await Expect(closed.Locator("#q1-ask")).ToContainTextAsync(Partitions());
        await PasteImageAsync(closed);
        await Expect(closed.Locator("#q1 figure img")).ToHaveJSPropertyAsync("naturalWidth", ImageWidth);
        await closed.WaitUntilLoadedAsync();
        await closed.CloseAsync();

        await page.GotoAsync(bank + "/new?kind=numeric");
        await Expect(page.Locator("#editor-unsaved")).ToContainTextAsync("파티션 {n}개를");
        await page.Locator("[data-restore]").ClickAsync();
        await Expect(page.Locator("[name='f.answer']")).ToHaveValueAsync("n * 3");
        await Expect(page.Locator("#q1 figure img")).ToHaveJSPropertyAsync("naturalWidth", ImageWidth);
        await page.LookAsync();
        await page.Locator("button[value=publish]").ClickAsync();
        await Expect(page.Locator("[data-saved]")).ToContainTextAsync("게시했습니다");
        await page.WaitUntilLoadedAsync();
    }

    /// <summary>Puts a PNG image on the browser's clipboard, and pastes it into the question's text with the keyboard.</summary>
    private static async Task PasteImageAsync(IPage page)
    {
        await page.Context.GrantPermissionsAsync(["clipboard-read", "clipboard-write"]);
        await page.Locator("[name='f.ask']").ClickAsync();
        await Clipboard.PasteAsync(
            page,
            """
            async (width) => {
              const canvas = new OffscreenCanvas(width, 40);
              canvas.getContext("2d").fillRect(0, 0, width, 20);
              await navigator.clipboard.write([new ClipboardItem({ "image/png": await canvas.convertToBlob() })]);
            }
            """,
            ImageWidth);
    }

    private static async Task WriteEssayAsync(IPage page, string bank)
    {
        await page.GotoAsync(bank + "/new?kind=essay");
        await Expect(page.Locator("#editor-unsaved")).ToBeHiddenAsync();
        await page.Locator("[name='f.ask']").FillAsync("acks=all이 안전한 이유를 설명하세요.");
        await page.Locator("[name='f.rubric.0.text']").FillAsync("ISR을 설명함");
        await page.Locator("[name='f.rubric.0.points']").FillAsync("3");
        await page.Locator("[name='f.rubric.1.text']").FillAsync("min.insync.replicas를 언급함");
        await page.Locator("[name='f.rubric.1.points']").FillAsync("2");
        await page.Locator("button[value=publish]").ClickAsync();
        await Expect(page.Locator("[data-saved]")).ToContainTextAsync("게시했습니다");
        await page.LookAsync();
    }

    /// <summary>From the assignment's overview: marks the essay by keyboard and without names, raises the item that it used, and returns.</summary>
    private static async Task MarkAsync(IPage page)
    {
        string overview = page.Url;
        await page.Locator("a[href$='/marking']").ClickAsync();
        await page.GetByText("이름 가리고 채점").ClickAsync();
        await Expect(page.Locator(".question h2")).ToHaveTextAsync("답안 1");
        await Expect(page.Locator("[name=item]").First).ToBeFocusedAsync();
        await page.Keyboard.PressAsync("1");
        await Expect(page.Locator("[data-total] output")).ToHaveTextAsync("3");
        await page.Keyboard.PressAsync("c");
        await page.Keyboard.InsertTextAsync("최소 개수도 설명해 보세요.");
        await page.Keyboard.PressAsync("Control+Enter");
        await Expect(page.Locator("#all-marked")).ToBeVisibleAsync();
        await page.LookAsync();

        await page.GetByText("채점하기").ClickAsync();
        await Expect(page.Locator(".outcome-title .badge")).ToHaveTextAsync("3 / 5");
        await page.LookAsync();
        await page.GetByText("채점 기준 수정").ClickAsync();
        await page.Locator("#points-0").FillAsync("4");
        await page.GetByText("채점으로 돌아가기").ClickAsync();
        await page.GetByText("채점 기준 수정").ClickAsync();
        await Expect(page.Locator("[data-restored]")).ToBeVisibleAsync();
        await Expect(page.Locator("#points-0")).ToHaveValueAsync("4");
        await page.Locator("#points-1").FillAsync("1");
        await page.Locator(".rubric-form button.primary").ClickAsync();
        await Expect(page.Locator("main .alert.good")).ToContainTextAsync("점수가 바뀐 답안: 1개");
        await Expect(page.Locator("[data-restored]")).ToBeHiddenAsync();
        await page.LookAsync();
        await page.GotoAsync(overview);
    }

    private static async Task AssignAsync(IPage page)
    {
        await page.Locator("form[action='/classes'] [name=name]").FillAsync("카프카 입문");
        await page.Locator("form[action='/classes'] button.primary").ClickAsync();
        await page.Locator("a[href$='/assignments/new']").ClickAsync();
        await page.Locator("a[href$='/assignments/new?what=questions']").ClickAsync();
        await page.GetByText("문제 은행: 작년 기말고사").ClickAsync();
        await page.Locator("[name^='draw.bank-']").FillAsync("3");
        await page.Locator("#attempt-settings > summary").ClickAsync();
        await page.Locator("#release-settings > summary").ClickAsync();
        await page.Locator("#minutes").FillAsync("30");
        await page.Locator("#attempts").FillAsync("1");
        await page.Locator("#release").SelectOptionAsync("by-hand");
        await page.Locator("form.class-form button.primary").ClickAsync();
        await Expect(page.Locator(".assigned tbody tr")).ToHaveCountAsync(1);
    }

    private static async Task AnswerAsync(IPage page)
    {
        await page.Locator(".work .begin > summary").ClickAsync();
        await page.Locator(".work form[action$='/start'] button").ClickAsync();
        await page.WaitForURLAsync("**/attempts/*");
        await page.Locator(".question figure img").ScrollIntoViewIfNeededAsync();
        await Expect(page.Locator(".question figure img")).ToHaveJSPropertyAsync("naturalWidth", ImageWidth);
        string asked = await page.Locator(".ask", new() { HasText = "파티션" }).InnerTextAsync();
        int partitions = int.Parse(Partitions().Match(asked).Groups[1].Value, CultureInfo.InvariantCulture);
        await page.Locator(".question input[name$='.text']").FillAsync((partitions * 3).ToString(CultureInfo.InvariantCulture));
        await page.GetByLabel("리더", new() { Exact = true }).CheckAsync();
        await page.Locator(".question textarea").FillAsync(Essay);
        await Expect(page.Locator("[data-save-state]")).ToHaveTextAsync("저장됨");
        await page.ReloadAsync();
        await Expect(page.Locator(".question textarea")).ToHaveValueAsync(Essay);
        await page.Locator("button[name=action][value=review]").ClickAsync();
        await page.Locator("button[name=action][value=submit]").ClickAsync();
        await Expect(page.Locator("[data-submitted]")).ToBeVisibleAsync();
        await Expect(page.Locator("#awaits-marking")).ToContainTextAsync("채점 대기");
        await Expect(page.Locator(".points, .question")).ToHaveCountAsync(0);
    }

    private static async Task CorrectAsync(IPage page)
    {
        await page.Locator("tbody th a").First.ClickAsync();
        await page.Locator("[name='f.choices.0.correct']").CheckAsync();
        await Expect(page.Locator("[name='f.choices.1.correct']")).Not.ToBeCheckedAsync();
        await page.Locator("button[value=publish]").ClickAsync();
        await Expect(page.Locator("[data-saved]")).ToBeVisibleAsync();
        await page.LookAsync();
        await page.Locator("a[href^='/regrades/new']").ClickAsync();
        await page.Locator("[name=why]").FillAsync("정답을 고쳤습니다.");
        await page.Locator("form[action='/regrades'] button.primary").ClickAsync();
        await page.WaitForURLAsync(url => !url.Contains("/new", StringComparison.Ordinal));
    }

    [GeneratedRegex("파티션 ([2-9])개")]
    private static partial Regex Partitions();
}
