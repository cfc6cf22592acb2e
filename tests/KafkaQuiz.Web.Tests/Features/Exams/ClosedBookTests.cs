using System.Net;
using System.Net.Http.Headers;
using System.Text;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Web.Features.Labs.Remote;
using KafkaQuiz.Web.Tests.Features.Accounts;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.AspNetCore.Http.Metadata;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.Routing.Patterns;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using static KafkaQuiz.Web.Tests.Features.Exams.ExamRoom;

namespace KafkaQuiz.Web.Tests.Features.Exams;

[Trait("Category", "Slow")]
[Trait("Category", "BothDatabases")]
public sealed class ClosedBookTests
{
    private const string Lab = "first-event";

    private static readonly object ClosedBook = new { closedBook = true, release = "by-hand" };

    private static readonly string[] AlwaysOpen =
    [
        "GET /sign-in", "POST /sign-in", "GET /sign-in/second-factor", "POST /sign-in/second-factor", "POST /sign-out",
        "POST /passkeys/sign-in-options", "POST /passkeys/sign-in",
        "POST /api/v1/sign-in", "POST /api/v1/sign-in/second-factor", "POST /api/v1/sign-out",
        "POST /api/v1/passkeys/sign-in-options", "POST /api/v1/passkeys/sign-in",
        "GET /lti/login", "POST /lti/login", "POST /lti/launch", "GET /lti/launches/{id}", "POST /lti/window",
        "GET /api/v1/anti-forgery-token", "POST /language", "POST /theme", "GET /time-zone", "POST /time-zone",
        "GET /figures/{hash}", "GET /program-sandbox.html",
        "GET /api/v1/me/messages", "POST /api/v1/me/messages/{message}/read", "POST /messages/{message}/read",
    ];

    private static readonly string[] OpenForTheAttempt =
    [
        "GET /attempts/{id}", "POST /attempts/{id}", "GET /attempts/{id}/review", "GET /attempts/{id}/time/changes",
        "GET /api/v1/attempts/{id}", "GET /api/v1/attempts/{id}/time", "POST /api/v1/attempts/{id}/submit",
        "POST /api/v1/attempts/{id}/responses", "PUT /api/v1/attempts/{id}/responses/{position}",
    ];

    /// <summary>Each stands for all routes below it.</summary>
    private static readonly string[] OpenForTheSession =
        ["/lab-sessions/{session}", "/labs/sessions/{session}", "/tunnel/{session}", "/classes/{id}/labs/{session}/help"];

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(ExamKind.Quiz)]
    [InlineData(ExamKind.Practical)]
    public async Task Every_route_is_closed_during_the_attempt_unless_it_is_listed_here(ExamKind kind)
    {
        await using var room = await OpenAsync();
        // Authorisation refuses an administrator nothing, so every refusal is the exam's.
        var learner = await room.EnrolAsync(Roles.Administrator);
        var earlier = await BeginAsync(learner, await room.AssignAsync(new { what = "quiz:5" }));
        var exam = await TestExam.AssignAsync(room, kind, ClosedBook);
        await exam.StartAsync(learner);

        var own = kind == ExamKind.Quiz ? OpenForTheAttempt : OpenForTheSession;
        var open = await FindOpenRoutesAsync(room.Site, learner, exam.GetWorkId(learner));
        Assert.Equal(AlwaysOpen.Concat(own).Order(), open.Select(Shorten).Distinct().Order());
        Assert.Equal(AlwaysOpen.Order(), await FindOpenRoutesAsync(room.Site, learner, earlier));
    }

    [Theory]
    [InlineData(ExamKind.Quiz)]
    [InlineData(ExamKind.Practical)]
    public async Task A_token_and_a_second_device_get_only_the_exam_and_a_classmate_gets_everything(ExamKind kind)
    {
        await using var room = await OpenAsync();
        var learner = await room.EnrolAsync();
        var classmate = await room.EnrolAsync();
        string[] scopes = ["read"];
        var token = await CallAsync(learner.Browser, HttpMethod.Post, "/api/v1/me/tokens", new { name = "script", scopes });
        var script = room.Site.Browser();
        script.Http.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", token.GetProperty("token").GetString());
        string email = (await CallAsync(learner.Browser, HttpMethod.Get, "/api/v1/me")).GetProperty("email").GetString()!;
        var exam = await TestExam.AssignAsync(room, kind, ClosedBook);
        await exam.StartAsync(learner);
        var attempt = exam.GetWorkId(learner);

        await script.OpenAsync("/api/v1/glossary");
        Assert.Equal(HttpStatusCode.Forbidden, script.Status);
        await script.OpenAsync(exam.GetWorkAddress(learner));
        Assert.Equal(HttpStatusCode.OK, script.Status);

        var phone = room.Site.Browser();
        await phone.SignInAsync(email);
        Assert.Equal(HttpStatusCode.Forbidden, phone.Status);
        await phone.OpenAsync(phone.Page.QuerySelector("main a.primary")!.GetAttribute("href")!);
        Assert.NotNull(phone.Page.QuerySelector(kind == ExamKind.Quiz ? $"form[data-attempt='{attempt}']" : $"form[action*='{attempt}']"));

        await exam.StartAsync(learner);
        Assert.Equal(attempt, exam.GetWorkId(learner));
        Assert.True(await HasSiteAsync(classmate));
    }

    [Theory]
    [InlineData(ExamKind.Quiz, "submitted")]
    [InlineData(ExamKind.Quiz, "time is up, and nothing has submitted it")]
    [InlineData(ExamKind.Quiz, "closed")]
    [InlineData(ExamKind.Quiz, "option turned off")]
    [InlineData(ExamKind.Quiz, "time limit removed")]
    [InlineData(ExamKind.Practical, "submitted")]
    [InlineData(ExamKind.Practical, "time is up, and nothing has submitted it")]
    [InlineData(ExamKind.Practical, "closed")]
    [InlineData(ExamKind.Practical, "option turned off")]
    [InlineData(ExamKind.Practical, "time limit removed")]
    public async Task The_site_opens_again_however_it_ends(ExamKind kind, string end)
    {
        await using var room = await OpenAsync();
        var learner = await room.EnrolAsync();
        var exam = await TestExam.AssignAsync(room, kind, new { closedBook = true });
        await exam.StartAsync(learner);
        await CallAsync(room.Instructor, HttpMethod.Post, exam.Address + "/time", new { minutes = 10 });
        room.Site.Time.Advance(TimeSpan.FromMinutes(39));
        Assert.False(await HasSiteAsync(learner));

        if (end == "submitted") await exam.SitAsync(learner);
        else if (end == "closed") await CallAsync(room.Instructor, HttpMethod.Post, exam.Address + "/close");
        else if (end == "option turned off") await CallAsync(room.Instructor, HttpMethod.Put, exam.Address, new { closedBook = false });
        else if (end == "time limit removed") await CallAsync(room.Instructor, HttpMethod.Put, exam.Address, new { minutes = 0 });
        else room.Site.Time.Advance(TimeSpan.FromMinutes(1));

        Assert.True(await HasSiteAsync(learner));
    }

    [Fact]
    public async Task A_practical_exam_leaves_only_its_own_lab_open_also_for_Kafka_clients()
    {
        await using var room = await OpenAsync();
        var learner = await room.EnrolAsync(Roles.Administrator);
        var browser = learner.Browser;
        var other = (await CallAsync(browser, HttpMethod.Post, "/api/v1/labs/six-partitions/sessions")).GetProperty("id").GetGuid();
        await CallAsync(browser, HttpMethod.Put, $"/api/v1/lab-sessions/{other}/practice");
        var connection = await CallAsync(browser, HttpMethod.Get, $"/api/v1/lab-sessions/{other}/practice/connection");
        string password = connection.GetProperty("password").GetString()!;
        var credentials = room.Site.Services.GetRequiredService<LabCredentials>();
        string exam = await room.AssignAsync(new { what = $"lab:{Lab}", practicalExam = true, minutes = 30, closedBook = true });

        await CallAsync(browser, HttpMethod.Post, exam + "/start");

        var session = (await CallAsync(browser, HttpMethod.Get, $"/api/v1/labs/{Lab}/session")).GetProperty("id").GetGuid();
        await browser.OpenAsync($"/labs/{Lab}");
        await browser.SubmitAsync($"/labs/{Lab}/sessions/{session}/evaluate");
        Assert.Equal(HttpStatusCode.OK, browser.Status);
        Assert.Equal(AlwaysOpen.Order(), await FindOpenRoutesAsync(room.Site, learner, other));
        Assert.Null(await credentials.VerifyAsync(other, password, Token));

        room.Site.Time.Advance(TimeSpan.FromMinutes(30));
        Assert.True(await HasSiteAsync(learner));
        Assert.NotNull(await credentials.VerifyAsync(other, password, Token));
    }

    [Fact]
    public async Task One_choice_on_the_form_sets_the_rules_and_keeps_what_the_instructor_typed()
    {
        await using var room = await OpenAsync();

        var exam = await CreateAsync(("preset", "exam"), ("what", "quiz:4"));
        Assert.Equal((1, 60, true), (exam.Attempts, exam.Minutes, exam.IsClosedBook));
        Assert.Equal((ResultRelease.WhenClosed, ReleaseLevel.Score), (exam.Release, exam.ReleaseLevel));
        Assert.True(QuizPlan.Read(exam.Questions).ExamPool);

        var practical = await CreateAsync(("preset", "exam"), ("what", $"lab:{Lab}"), ("minutes", "45"));
        Assert.Equal((true, 45, true), (practical.IsPracticalExam(), practical.Minutes, practical.IsClosedBook));
        var homework = await CreateAsync(("what", "quiz:4"));
        Assert.Equal((3, 0, false), (homework.Attempts, homework.Minutes, homework.IsClosedBook));
        var practice = await CreateAsync(("preset", "practice"), ("what", "quiz:4"));
        Assert.Equal((0, 0), (practice.Attempts, practice.Weight));

        var untimed = new { what = "quiz:4", closedBook = true };
        Assert.Equal(
            HttpStatusCode.BadRequest, await StatusAsync(room.Instructor, HttpMethod.Post, room.Address + "/assignments", untimed));

        async Task<Assignment> CreateAsync(params (string Name, string Value)[] fields)
        {
            await room.Instructor.OpenAsync($"/classes/{room.ClassId}/assignments/new");
            await room.Instructor.SubmitAsync($"/classes/{room.ClassId}/assignments", fields);
            Assert.Empty(room.Instructor.Page.QuerySelectorAll(".error").Select(error => error.TextContent));
            return await room.Site.DatabaseAsync(database => database.Set<Assignment>().OrderBy(row => row.CreatedAt).LastAsync(Token));
        }
    }

    [Fact]
    public async Task The_exams_of_a_plan_are_closed_book()
    {
        await using var room = await OpenAsync();
        await CallAsync(room.Instructor, HttpMethod.Post, room.Address + "/schedule", new { plan = "three-days", firstDay = "2099-03-02" });

        var assignments = await room.Site.DatabaseAsync(database => database.Set<Assignment>().ToListAsync(Token));

        Assert.Contains(assignments, assignment => assignment.IsClosedBook);
        Assert.All(assignments, assignment => Assert.Equal(assignment.Minutes > 0, assignment.IsClosedBook));
    }

    private static string Shorten(string route) =>
        Array.Find(OpenForTheSession, part => route.Contains(part, StringComparison.Ordinal)) ?? route;

    private static async Task<bool> HasSiteAsync(Examinee learner) =>
        await StatusAsync(learner.Browser, HttpMethod.Get, "/api/v1/glossary") == HttpStatusCode.OK;

    /// <summary>Requests every route with one id in all its places. Without an anti-forgery token, no request ends the attempt.</summary>
    private static async Task<IEnumerable<string>> FindOpenRoutesAsync(TestSite site, Examinee learner, Guid id)
    {
        using var wrongRequests = site.ExpectWrongRequests();
        var calls =
            from route in site.Services.GetRequiredService<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>()
            from method in route.Metadata.GetMetadata<IHttpMethodMetadata>()?.HttpMethods ?? ["GET"]
            select (method, route);
        var open = new HashSet<string>();
        foreach (var (method, route) in calls)
        {
            using var request = new HttpRequestMessage(new HttpMethod(method), new Uri(Fill(route, GetValue), UriKind.Relative));
            request.Headers.Accept.ParseAdd("application/json");
            var accepted = route.Metadata.GetMetadata<IAcceptsMetadata>()?.ContentTypes;
            if (method != "GET")
                request.Content = new StringContent("{}", Encoding.UTF8, accepted is [.., var type] ? type : "application/json");
            using var response = await learner.Browser.Http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, Token);
            bool isClosed = response.StatusCode == HttpStatusCode.Forbidden
                && (await response.Content.ReadAsStringAsync(Token)).Contains("\"closed-book\"", StringComparison.Ordinal);
            if (!isClosed) open.Add($"{method} {Fill(route, parameter => $"{{{parameter.Name}}}")}");
        }

        return open.Order();

        string GetValue(RoutePatternParameterPart parameter) => parameter.ParameterPolicies switch
        {
            [{ Content: "int" }, ..] => "1",
            [{ Content: "length(64)" }] => new string('a', 64),
            _ => id.ToString(),
        };
    }

    private static string Fill(RouteEndpoint route, Func<RoutePatternParameterPart, string> value)
    {
        return "/" + string.Join('/', route.RoutePattern.PathSegments.Select(segment => string.Concat(segment.Parts.Select(Write))));

        string Write(RoutePatternPart part) =>
            part is RoutePatternParameterPart parameter ? value(parameter) : ((RoutePatternLiteralPart)part).Content;
    }
}
