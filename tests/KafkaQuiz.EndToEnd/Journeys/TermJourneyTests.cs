using KafkaQuiz.EndToEnd.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace KafkaQuiz.EndToEnd.Journeys;

/// <summary>What a term has beside quizzes: an exam, a regrade, the completion of the class. The instructor is at a desk, the learner on a phone.</summary>
public sealed class TermJourneyTests(Chromium chromium)
{
    private const string Message = "문제를 끝까지 읽고 답하세요.";
    private const string Doubt = "문장이 두 가지로 읽힙니다.";
    private const string Reason = "다르게 읽을 수 있는 문장이어서 인정합니다.";

    /// <summary>Two statements that are both false: whichever comes first, it is known what is right.</summary>
    private static readonly string[] asked = ["4.3/slow-group-next-door", "4.5/poll-without-commit"];

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    [Trait("Category", "Smoke")]
    public async Task An_exam_is_assigned_watched_released_and_regraded_and_meets_what_the_class_asks_for()
    {
        // An open exam withholds its hand-picked course questions from everybody, which would block the quizzes of other journeys.
        await using var ownSite = new SharedServer();
        var server = await ownSite.GetAsync();
        string teacher = await ownSite.CreateInstructorAsync(Cancel);
        await using var desk = await chromium.NewProfileAsync();
        await using var phone = await chromium.NewProfileAsync(width: 390, height: 844);
        var (instructor, learner) = (await desk.NewPageAsync(), await phone.NewPageAsync());

        await instructor.GotoAsync($"{server.Address}sign-in?returnUrl=/classes");
        await MakeClassAsync(instructor, teacher);
        await AssignExamAsync(instructor);
        await learner.JoinClassAsync(await instructor.Locator("#join-link").InputValueAsync());
        await AnswerAsync(learner);
        await HelpAsync(instructor, learner);
        await HandInAsync(learner);
        await ReleaseAsync(instructor);
        await AskForRegradeAsync(learner);
        await GivePointsAsync(instructor);
        await ReadAnswerAsync(learner);
        await SetRuleAsync(instructor);

        // The one thing that the class asks for is done.
        await learner.Locator("main a[href^='/classes/']").First.ClickAsync();
        await Expect(learner.Locator(".work .badge.accent")).ToHaveTextAsync("100 / 100점");
        await Expect(learner.Locator(".plan-summary")).ToContainTextAsync("1개 중 1개 완료");
        await learner.LookAsync();
        await AnalyseAsync(instructor);
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task A_question_that_was_picked_while_another_tab_signed_out_is_ticked_again_after_signing_in()
    {
        await using var ownSite = new SharedServer();
        var server = await ownSite.GetAsync();
        string teacher = await ownSite.CreateInstructorAsync(Cancel);
        await using var desk = await chromium.NewProfileAsync();
        var (page, other) = (await desk.NewPageAsync(), await desk.NewPageAsync());
        await page.GotoAsync($"{server.Address}sign-in?returnUrl=/classes");
        await MakeClassAsync(page, teacher);
        await PickQuestionsAsync(page);
        await other.GotoAsync($"{server.Address}account");
        await other.Locator("main form[action='/sign-out'] button").ClickAsync();
        await Expect(other.Locator(".who")).ToHaveCountAsync(0);

        await page.Locator("form.class-form button.primary").ClickAsync();
        await SignInAsync(page, teacher);

        await Expect(page.Locator("#quiz-count")).ToHaveTextAsync("총 2문제");
    }

    private static async Task SignInAsync(IPage page, string teacher)
    {
        await page.Locator("[name=email]").FillAsync(teacher);
        await page.Locator("[name=password]").FillAsync(AccountHolder.Password);
        await page.Locator("form[action='/sign-in'] button.primary").ClickAsync();
    }

    /// <summary>From the page on which the instructor signs in.</summary>
    private static async Task MakeClassAsync(IPage page, string teacher)
    {
        await SignInAsync(page, teacher);
        await page.Locator("form[action='/classes'] [name=name]").FillAsync("카프카 입문");
        await page.Locator("form[action='/classes'] button.primary").ClickAsync();
    }

    private static async Task PickQuestionsAsync(IPage page)
    {
        await page.Locator("a[href$='/assignments/new']").ClickAsync();
        await page.Locator("a[href$='/assignments/new?what=questions']").ClickAsync();
        // The script counts once the search listens.
        await Expect(page.Locator("#quiz-count")).ToHaveTextAsync("총 0문제");
        foreach (var question in asked)
        {
            await page.Locator("#quiz-search").FillAsync(question);
            await page.Locator($"[name=pick][value='{question}']").CheckAsync();
        }

        await Expect(page.Locator("#quiz-count")).ToHaveTextAsync("총 2문제");
    }

    /// <summary>Half an hour and one attempt for two questions. The results wait until the instructor releases them.</summary>
    private static async Task AssignExamAsync(IPage page)
    {
        await PickQuestionsAsync(page);
        await page.Locator("#attempt-settings > summary").ClickAsync();
        await page.Locator("#release-settings > summary").ClickAsync();
        await page.Locator("#title").FillAsync("중간시험");
        await page.Locator("#minutes").FillAsync("30");
        await page.Locator("#attempts").FillAsync("1");
        await page.Locator("#release").SelectOptionAsync("by-hand");
        await page.LookAsync();
        await page.Locator("form.class-form button.primary").ClickAsync();
        await Expect(page.Locator(".assigned tbody tr")).ToHaveCountAsync(1);
    }

    /// <summary>Begins the exam and answers the first question rightly, the second wrongly.</summary>
    private static async Task AnswerAsync(IPage page)
    {
        await page.Locator(".work .begin > summary").ClickAsync();
        await page.Locator(".work form[action$='/start'] button").ClickAsync();
        await page.WaitForURLAsync("**/attempts/*");
        await page.Locator("[name='q1.choice'][value='false']").CheckAsync();
        await page.Locator("[name='q2.choice'][value='true']").CheckAsync();
        await Expect(page.Locator("[data-answered-count]")).ToHaveTextAsync("2 / 2 답함");
        await Expect(page.Locator("[data-save-state]")).ToHaveTextAsync("저장됨");
    }

    /// <summary>The instructor sees the learner at work, gives five minutes and writes; the learner's open page shows both.</summary>
    private static async Task HelpAsync(IPage instructor, IPage learner)
    {
        // What is found below this mark is in the page that is open now: loaded again, it would not have it.
        await learner.EvaluateAsync("document.body.dataset.open = 'yes'");
        var open = learner.Locator("body[data-open]");

        await instructor.Locator(".assigned a[href$='/live']").ClickAsync();
        var line = instructor.Locator(".live-table tbody tr");
        await Expect(line).ToContainTextAsync(ClassSteps.LearnerName);
        await Expect(line.Locator("td.answered")).ToHaveCountAsync(2);
        await instructor.LookAsync();
        await line.Locator("[name=member]").CheckAsync();
        await instructor.Locator("#minutes").FillAsync("5");
        await instructor.Locator("#act button[formaction]").ClickAsync();
        await Expect(instructor.Locator("p.alert.good")).ToContainTextAsync("1명에게 추가 시간을 부여했습니다");
        await Expect(open.Locator("[data-clock-said]")).ToContainTextAsync("시간이 늘었습니다");

        await instructor.Locator("#act [name=all]").CheckAsync();
        await instructor.Locator("#act [name=text]").FillAsync(Message);
        await instructor.Locator("#act button.primary").ClickAsync();
        await Expect(instructor.Locator("#sent")).ToContainTextAsync(Message);
        await Expect(open.Locator("[data-note] p")).ToHaveTextAsync(Message);
        await learner.LookAsync();
    }

    /// <summary>The learner is told that it arrived, and nothing of what came of it.</summary>
    private static async Task HandInAsync(IPage page)
    {
        await page.Locator("button[name=action][value=review]").ClickAsync();
        await page.Locator("button[name=action][value=submit]").ClickAsync();
        await Expect(page.Locator("[data-submitted]")).ToContainTextAsync("결과는 강사가 공개하면 볼 수 있습니다");
        await Expect(page.Locator(".points, .question, .choices")).ToHaveCountAsync(0);
        await page.LookAsync();
    }

    /// <summary>From the live view by the class to the exam, and back to the class.</summary>
    private static async Task ReleaseAsync(IPage page)
    {
        await page.Locator(".tabs a").First.ClickAsync();
        await page.Locator(".assigned tbody th a").ClickAsync();
        // The exam is still open: the button says first what it shows to whom.
        await page.Locator("#release-now > summary").ClickAsync();
        await page.Locator("form[action$='/release'] button").ClickAsync();
        await Expect(page.Locator(".assigned tbody tr")).ToHaveCountAsync(1);
    }

    /// <summary>The page that told nothing shows the result now; the learner doubts the grade of the second question.</summary>
    private static async Task AskForRegradeAsync(IPage page)
    {
        await page.ReloadAsync();
        await Expect(page.Locator(".points")).ToHaveTextAsync("1 / 2점");
        await page.LookAsync();
        await page.Locator("#q2 a[href^='/regrades/requests/new']").ClickAsync();
        await page.Locator("[name=why]").FillAsync(Doubt);
        await page.LookAsync();
        await page.Locator("main form button.primary").ClickAsync();
        await Expect(page.Locator("#q2 [id^='request-']")).ToContainTextAsync("강사의 답변을 기다리고 있습니다");
    }

    /// <summary>The class's page says that somebody asks; the instructor gives the point and says why.</summary>
    private static async Task GivePointsAsync(IPage page)
    {
        await page.ReloadAsync();
        var requests = page.Locator(".tabs a").First;
        await Expect(requests.Locator(".badge")).ToContainTextAsync("1");
        await requests.ClickAsync();
        await page.Locator("[data-section=regrade-requests] a").ClickAsync();
        var request = page.Locator("main a.button[href^='/regrades/requests/']");
        await Expect(request).ToBeVisibleAsync();
        await page.LookAsync();
        await request.ClickAsync();
        var form = page.Locator("main form");
        await form.Locator("[name=points]").FillAsync("1");
        await form.Locator("[name=why]").FillAsync(Reason);
        await Expect(page.Locator("main")).ToContainTextAsync(Doubt);
        await page.LookAsync();
        await form.Locator("button.primary").ClickAsync();
        await Expect(page.Locator("main .alert.good")).ToContainTextAsync(Reason);
    }

    /// <summary>The learner sees the new points and the reason.</summary>
    private static async Task ReadAnswerAsync(IPage page)
    {
        await page.ReloadAsync();
        await Expect(page.Locator(".points")).ToHaveTextAsync("2 / 2점");
        await Expect(page.Locator("#q2 [id^='request-']")).ToContainTextAsync(Reason);
        await page.LookAsync();
    }

    /// <summary>Eighty points in the exam complete the class.</summary>
    private static async Task SetRuleAsync(IPage page)
    {
        await page.Locator(".tabs a[href$='/schedule']").ClickAsync();
        await page.Locator("input.pass-mark").FillAsync("80");
        await page.LookAsync();
        await page.Locator("form.schedule button.primary").ClickAsync();
        await Expect(page.Locator("#requirements > summary")).ToContainTextAsync("필수 항목 1개");
        await page.Locator("#saved a").ClickAsync();
        await Expect(page.Locator(".completion-table")).ToBeVisibleAsync();
        await page.LookAsync();
    }

    /// <summary>The questions of the exam with their figures, by the analysis of the class.</summary>
    private static async Task AnalyseAsync(IPage page)
    {
        await page.Locator(".class-more > summary").ClickAsync();
        await page.Locator(".tabs a[href$='/analysis']").ClickAsync();
        var exam = page.Locator("main h3 a[href$='/analysis']");
        await Expect(exam).ToHaveTextAsync("중간시험");
        await page.LookAsync();
        await exam.ClickAsync();
        await Expect(page.Locator(".items tbody tr")).ToHaveCountAsync(asked.Length);
        await page.LookAsync();
    }
}
