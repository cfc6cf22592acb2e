using KafkaQuiz.EndToEnd.Support;
using KafkaQuiz.Web.Tests.Features.Lti.Platform;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace KafkaQuiz.EndToEnd.Journeys;

/// <summary>KafkaQuiz in a frame of an LMS on another site, in a browser that blocks third-party cookies.</summary>
[Trait("Category", "External")]
public sealed class LmsLaunchTests(FullChromium chromium) : IClassFixture<FullChromium>
{
    private const string KeepsThirdPartyCookie = """
        () => {
            document.cookie = "probe=1; SameSite=None; Secure";
            return document.cookie.includes("probe=1");
        }
        """;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task An_LMS_is_registered_a_lab_is_linked_and_a_learner_does_it_inside_the_LMS()
    {
        await using var staff = await chromium.NewProfileAsync();
        using var folder = new TemporaryFolder();
        await using var server = await ServerProcess.StartAsync(folder.Path, Cancel);
        // The server is at 127.0.0.1, which the browser takes for another site.
        await using var lms = await TestLms.StartAsync(LmsMode.Moodle, host: "localhost");
        var course = lms.AddCourse("분산 시스템");
        var page = await staff.NewPageAsync();
        await RegisterAsync(page, server, lms);

        await page.GotoAsync(lms.PageUrl(new(course, course.Enrol("김교수", LmsRoles.Instructor)) { IsDeepLinking = true }));
        var tool = page.FrameLocator("#tool");
        await AgreeAsync(tool);
        await tool.GetByRole(AriaRole.Button, new() { Name = "만들고 연결하기" }).ClickAsync();
        await tool.Locator("[name=item][value='lab:six-partitions']").CheckAsync();
        await tool.GetByRole(AriaRole.Button, new() { Name = "추가하기" }).ClickAsync();
        await Expect(tool.Locator("h1")).ToHaveTextAsync("Links added: 1");

        await using var profile = await chromium.NewProfileAsync();
        page = await profile.NewPageAsync();
        var launch = new LmsLaunch(course, course.Enrol("박학생", LmsRoles.Learner)) { Link = course.Links.Single() };
        await page.GotoAsync(lms.PageUrl(launch));
        tool = page.FrameLocator("#tool");
        await AgreeAsync(tool);
        await tool.Locator("main a[href='/labs/six-partitions']").First.ClickAsync();
        await tool.GetByRole(AriaRole.Button, new() { Name = "연습 클러스터로 시작" }).ClickAsync();
        string topic = await tool.Locator(".lab-task code").First.InnerTextAsync();
        Assert.False(await tool.Locator("html").EvaluateAsync<bool>(KeepsThirdPartyCookie));

        await Expect(tool.Locator("#picture [data-node][data-state=running]")).ToHaveCountAsync(3);
        await tool.Locator("#line").FillAsync(
            $"kafka-topics.sh --bootstrap-server localhost:9092 --create --topic {topic} --partitions 6 --replication-factor 3");
        await tool.Locator("#line").PressAsync("Enter");
        // No click and no reload: the verdict arrives by the page's event stream.
        await Expect(tool.Locator(".lab-task[data-state=done]")).ToHaveCountAsync(2);

        var window = await profile.RunAndWaitForPageAsync(() => tool.GetByRole(AriaRole.Button, new() { Name = "새 창에서 열기" }).ClickAsync());
        await Expect(window.Locator(".site-header .who")).ToHaveTextAsync("박학생");
        await Expect(window.Locator(".lab-task[data-state=done]")).ToHaveCountAsync(2);

        await RunProgramAsync(tool);

        await profile.ClearCookiesAsync();
        await page.GotoAsync(lms.PageUrl(launch, isEmbedded: false));
        await Expect(page.Locator(".site-header .who")).ToHaveTextAsync("박학생");
        Assert.Contains("/assignments/", page.Url, StringComparison.Ordinal);

        await page.GotoAsync(lms.PageUrl(new(course, course.Enrol("이학생", LmsRoles.Learner)), isEmbedded: false));
        await Expect(page.Locator("[name=consent]")).ToBeVisibleAsync();
        await page.LookOnPhonesAsync();
    }

    private static async Task RegisterAsync(IPage page, ServerProcess server, TestLms lms)
    {
        using (var owner = await AccountHolder.SignUpAsync(server.Address, Cancel))
            await owner.BecomeAdministratorAsync(await server.AdministratorCodeAsync(Cancel), Cancel);
        await page.GotoAsync($"{server.Address}admin/lms");
        await page.Locator("[name=email]").FillAsync("learner@example.com");
        await page.Locator("[name=password]").FillAsync(AccountHolder.Password);
        await page.Locator("[name=password]").PressAsync("Enter");

        await page.Locator("[name=sites]").FillAsync(lms.Address);
        await page.Locator("[name=name]").FillAsync("학교 Moodle");
        await page.GetByRole(AriaRole.Button, new() { Name = "등록 링크 만들기" }).ClickAsync();
        string link = await page.Locator("#registration-link").InputValueAsync();
        await page.LookAsync();
        await page.GotoAsync($"{link}?{lms.RegistrationQuery}");
        await Expect(page.Locator("#lti-registered")).ToBeVisibleAsync();
    }

    /// <summary>The program's sandbox is then a frame inside a frame.</summary>
    private static async Task RunProgramAsync(IFrameLocator tool)
    {
        await tool.Locator(".workspace-bar a[href='/labs']").ClickAsync();
        await tool.Locator("main a[href='/labs/at-least-once']").First.ClickAsync();
        await tool.GetByRole(AriaRole.Button, new() { Name = "연습 클러스터로 시작" }).ClickAsync();
        await Expect(tool.Locator("#editor .cm-content")).ToBeVisibleAsync();
        await tool.Locator("#editor [data-start]").ClickAsync();
        await Expect(tool.Locator("#program-output")).ToContainTextAsync("Processed order");
        await tool.Locator("#editor [data-stop]").ClickAsync();
        await Expect(tool.Locator("#verdict [data-run-failed]")).ToBeAttachedAsync();
    }

    private static async Task AgreeAsync(IFrameLocator tool)
    {
        await tool.Locator("[name=consent]").CheckAsync();
        await tool.GetByRole(AriaRole.Button, new() { Name = "동의하고 시작하기" }).ClickAsync();
    }
}
