using System.Net;
using System.Text.Json.Nodes;
using AngleSharp.Html.Parser;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Lti;
using KafkaQuiz.Web.Features.Lti.Registering;
using KafkaQuiz.Web.Tests.Features.Lti.Platform;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace KafkaQuiz.Web.Tests.Features.Lti.Launching;

/// <summary>A test platform with one course and its teacher, and the steps that a browser takes in a launch.</summary>
internal sealed class LaunchingLms : IAsyncDisposable
{
    public const string Tool = "https://localhost";

    private readonly TestSite _site;

    private LaunchingLms(TestSite site, TestLms platform)
    {
        (_site, Platform) = (site, platform);
        Course = platform.AddCourse("분산 시스템");
        Teacher = Enrol("김교수", LmsRoles.Instructor);
        TeacherBrowser = site.SecureBrowser();
        platform.ToolClient = site.SecureBrowser().Http;
    }

    public TestLms Platform { get; }

    public LmsCourse Course { get; }

    public LmsMember Teacher { get; }

    public TestBrowser TeacherBrowser { get; }

    public Guid RegistrationId { get; private set; }

    /// <summary>Set by <see cref="WithClassAsync"/>.</summary>
    public Guid ClassId { get; private set; }

    public RegistrationForm Settings => new("학교 LMS", Platform.Mode == LmsMode.Canvas ? "canvas" : "moodle", [Platform.Address])
    {
        Issuer = Platform.Issuer,
        ClientId = Platform.ClientId,
        Deployments = [Platform.DeploymentId],
    };

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public static async Task<LaunchingLms> UnregisteredAsync(TestSite site, LmsMode mode) =>
        new(site, await TestLms.StartAsync(mode, site.Time));

    public static async Task<LaunchingLms> RegisteredAsync(TestSite site, LmsMode mode = LmsMode.Canvas)
    {
        var lms = await UnregisteredAsync(site, mode);
        lms.Platform.Tool = new LmsTool($"{Tool}/lti/login", $"{Tool}/lti/launch", $"{Tool}/lti/jwks");
        await lms.SaveAsync(lms.Settings);
        return lms;
    }

    /// <summary>Registered, and the teacher has linked the course to a new class.</summary>
    public static async Task<LaunchingLms> WithClassAsync(TestSite site, LmsMode mode = LmsMode.Canvas)
    {
        var lms = await RegisteredAsync(site, mode);
        await lms.FirstLaunchAsync(lms.TeacherBrowser, new(lms.Course, lms.Teacher));
        await SubmitStepAsync(lms.TeacherBrowser, "class");
        lms.ClassId = Guid.Parse(lms.TeacherBrowser.Address["/classes/".Length..]);
        return lms;
    }

    /// <summary>Submits the first form of a launch's page that goes to this step.</summary>
    public static Task SubmitStepAsync(TestBrowser browser, string step, params (string Name, string Value)[] fields) =>
        browser.SubmitAsync(StepAddress(browser, step), fields);

    public static string StepAddress(TestBrowser browser, string step) => $"{string.Join('/', browser.Address.Split('/')[..4])}/{step}";

    /// <summary>Posts the LMS's form to the tool, and opens the page that it leads to.</summary>
    /// <returns>The code of the refusal; empty if there was none.</returns>
    public static async Task<string> PostAsync(TestBrowser browser, LmsForm form)
    {
        using var content = form.ToContent();
        using var answer = await browser.Http.PostAsync(new Uri(form.Action), content, Token);
        if (answer.Headers.Location is { } next)
            return (await browser.OpenAsync(next.OriginalString)).GetElementById("lti-error")?.TextContent ?? "";

        Assert.Equal(HttpStatusCode.BadRequest, answer.StatusCode);
        return new HtmlParser().ParseDocument(await answer.Content.ReadAsStringAsync(Token)).GetElementById("lti-error")!.TextContent;
    }

    public async Task SaveAsync(RegistrationForm form)
    {
        await using var scope = _site.Services.CreateAsyncScope();
        var registrations = scope.ServiceProvider.GetRequiredService<ManageRegistrations>();
        var saved = await registrations.SaveAsync(RegistrationId == Guid.Empty ? null : RegistrationId, form, Token);
        RegistrationId = Assert.IsType<RegisteredLms>(saved.Value).Id;
    }

    /// <summary>Adds a person whose address no other test uses.</summary>
    public LmsMember Enrol(string name, params string[] roles) =>
        Course.Enrol(Course.Enrol(name, roles) with { Email = $"{Guid.NewGuid():N}@lms.example" });

    /// <summary>Takes the browser through the login request, and returns the form with the LMS's token.</summary>
    public async Task<LmsForm> AuthorizeAsync(TestBrowser browser, LmsLaunch launch)
    {
        var login = Platform.BeginLaunch(launch with { EditClaims = claims => EditClaims(launch, claims) });
        using var content = login.ToContent();
        using var answer = await browser.Http.PostAsync(new Uri(login.Action), content, Token);
        var next = answer.Headers.Location!;
        if (next.OriginalString.StartsWith('/'))
        {
            using var checkedCookies = await browser.Http.GetAsync(next, Token);
            next = checkedCookies.Headers.Location!;
        }

        return Platform.Authorize(next);
    }

    /// <inheritdoc cref="PostAsync"/>
    public async Task<string> LaunchAsync(TestBrowser browser, LmsLaunch launch) =>
        await PostAsync(browser, await AuthorizeAsync(browser, launch));

    /// <summary>Launches, and agrees to a new account.</summary>
    public async Task FirstLaunchAsync(TestBrowser browser, LmsLaunch launch)
    {
        Assert.Equal("", await LaunchAsync(browser, launch));
        await SubmitStepAsync(browser, "account");
        Assert.Equal(HttpStatusCode.OK, browser.Status);
    }

    /// <summary>Sends a selection from the list that the browser shows, and hands the signed response to the LMS.</summary>
    public async Task<IReadOnlyList<LmsLink>> PickAsync(TestBrowser browser, params string[] items)
    {
        using var selection = new FormUrlEncodedContent(items.Select(item => KeyValuePair.Create("item", item)));
        using var answer = await browser.SendAsync(HttpMethod.Post, StepAddress(browser, "content"), selection);
        Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
        var form = new HtmlParser().ParseDocument(await answer.Content.ReadAsStringAsync(Token)).GetElementById("lti-return")!;
        return await Platform.ReturnDeepLinksAsync(form.GetAttribute("action")!, form.QuerySelector("[name=JWT]")!.GetAttribute("value")!);
    }

    /// <summary>The teacher adds links to the course.</summary>
    public async Task<IReadOnlyList<LmsLink>> AddLinksAsync(params string[] items)
    {
        Assert.Equal("", await LaunchAsync(TeacherBrowser, new(Course, Teacher) { IsDeepLinking = true }));
        return await PickAsync(TeacherBrowser, items);
    }

    public Task<List<ClassMember>> LearnersAsync() => _site.DatabaseAsync(database => database.Set<ClassMember>().AsNoTracking()
        .Where(member => member.ClassId == ClassId && member.Role == ClassRole.Learner).ToListAsync(Token));

    public Task<List<LtiLogEntry>> FailuresAsync() => _site.DatabaseAsync(database => database.Set<LtiLogEntry>().AsNoTracking()
        .Where(entry => entry.RegistrationId == RegistrationId && entry.Activity == LtiActivity.Launch)
        .OrderBy(entry => entry.Id).ToListAsync(Token));

    public async ValueTask DisposeAsync()
    {
        // Background work must not call a port that another test may get next.
        await _site.DatabaseAsync(database => database.Set<LtiRegistration>().Where(row => row.ClientId == Platform.ClientId)
            .ExecuteUpdateAsync(set => set.SetProperty(row => row.DisabledAt, _site.Time.GetUtcNow()), CancellationToken.None));
        await Platform.DisposeAsync();
    }

    /// <summary>Offers no roster service: a roster that arrives in the background would change the members under a test.</summary>
    private static void EditClaims(LmsLaunch launch, JsonObject claims)
    {
        claims.Remove("https://purl.imsglobal.org/spec/lti-nrps/claim/namesroleservice");
        launch.EditClaims?.Invoke(claims);
    }
}
