using System.Net;
using System.Text;
using System.Text.RegularExpressions;
using KafkaQuiz.Data.Banks;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Web.Features.Authoring.Banks;
using KafkaQuiz.Web.Tests.Features.Classes;
using Microsoft.AspNetCore.Routing;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using static KafkaQuiz.Web.Tests.Features.Authoring.Banks.BankSteps;

namespace KafkaQuiz.Web.Tests.Features.Authoring.Banks;

/// <summary>Who may do what with a bank, and that no other address of the site shows its questions.</summary>
[Trait("Category", "Slow")]
public sealed partial class BankAccessTests(ClassPeople people) : IClassFixture<ClassPeople>
{
    // Every address of a bank, by the least role that it takes. A route that is missing here fails the test.
    private static readonly Dictionary<BankRole, string[]> routes = new()
    {
        [BankRole.Reader] =
        [
            "GET /banks/{bank}", "GET /banks/{bank}/export", "GET /banks/{bank}/images/{hash}", "GET /banks/{bank}/questions/{name}",
            "POST /banks/{bank}/questions/{name}", "GET /banks/{bank}/questions/{name}/versions",
            "GET /api/v1/banks/{bank}/questions", "GET /api/v1/banks/{bank}/questions/{name}",
            "GET /api/v1/banks/{bank}/questions/{name}/versions", "GET /api/v1/banks/{bank}/export",
            "GET /api/v1/banks/{bank}/notes", "GET /api/v1/banks/{bank}/notes/{name}",
        ],
        [BankRole.Editor] =
        [
            "GET /banks/{bank}/new", "GET /banks/{bank}/import", "POST /banks/{bank}/import", "POST /banks/{bank}/copies",
            "GET /banks/{bank}/import/review", "POST /banks/{bank}/import/review",
            "POST /banks/{bank}/questions/{name}/retire", "POST /banks/{bank}/reports/{report}/resolve",
            "PUT /api/v1/banks/{bank}/questions/{name}", "PUT /api/v1/banks/{bank}/questions/{name}/retired", "POST /api/v1/banks/{bank}/copies",
            "POST /api/v1/banks/{bank}/images", "POST /api/v1/banks/{bank}/import", "GET /api/v1/banks/{bank}/reports",
            "POST /api/v1/banks/{bank}/reports/{report}/resolve",
            "GET /banks/{bank}/new-note", "GET /banks/{bank}/notes/{name}", "POST /banks/{bank}/notes/{name}",
            "PUT /api/v1/banks/{bank}/notes/{name}", "DELETE /api/v1/banks/{bank}/notes/{name}", "POST /banks/{bank}/notes/{name}/delete",
        ],
        [BankRole.Owner] =
        [
            "GET /banks/{bank}/settings", "POST /banks/{bank}/settings", "POST /banks/{bank}/shares", "POST /banks/{bank}/delete",
            "PUT /api/v1/banks/{bank}", "DELETE /api/v1/banks/{bank}", "GET /api/v1/banks/{bank}/shares", "PUT /api/v1/banks/{bank}/shares",
            "POST /banks/{bank}/classes", "GET /api/v1/banks/{bank}/classes", "PUT /api/v1/banks/{bank}/classes",
            "POST /banks/{bank}/owner", "PUT /api/v1/banks/{bank}/owner",
        ],
    };

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public void The_table_has_every_address_of_a_bank() => Assert.Equal(
        routes.Values.SelectMany(calls => calls).Order(StringComparer.Ordinal),
        Calls().Where(call => call.Contains("{bank}", StringComparison.Ordinal)).Order(StringComparer.Ordinal));

    [Theory]
    [InlineData(Who.Instructor, null, BankRole.Owner)]
    [InlineData(Who.OtherInstructor, "edit", BankRole.Editor)]
    [InlineData(Who.OtherInstructor, "read", BankRole.Reader)]
    [InlineData(Who.OtherInstructor, "none", null)]
    [InlineData(Who.Administrator, null, null)]
    [InlineData(Who.EducationManager, null, null)]
    [InlineData(Who.Assistant, null, null)]
    [InlineData(Who.Learner, null, null)]
    public async Task Each_address_lets_in_its_role_and_nobody_below(Who who, string? shared, BankRole? role)
    {
        var made = await people.ClassAsync();
        var owner = people[Who.Instructor];
        string bank = await owner.CreateBankAsync();
        await owner.PublishAsync(bank, "leader");
        await owner.JsonAsync(HttpMethod.Put, $"/banks/{bank}/notes/leader", new { title = "노트", text = "리더" });
        // An assignment keeps the owner's attempt to delete the bank from ending the test.
        await owner.AssignAsync(made, new { pick = new[] { bank + "/leader" } });
        string hash = (await owner.UploadToApiAsync($"/banks/{bank}/images", [0x89, 0x50, 0x4E, 0x47])).GetProperty("figure").GetString()!.Split('/')[1];
        var report = new QuestionReportEntry { Id = Guid.NewGuid(), BankKey = bank, Name = "leader", ReporterId = made.Members[Who.Learner].UserId!.Value };
        await people.Site.DatabaseAsync(database => database.Add(report).Context.SaveChangesAsync(Token));
        foreach (string access in shared is null ? [] : (string[])["edit", shared]) await ShareAsync(bank, who, access);

        var wrong = new List<string>();
        foreach (var (needed, call) in routes.SelectMany(entry => entry.Value.Select(call => (entry.Key, call))))
        {
            string[] parts = Parameter().Replace(call, match => match.Groups[1].Value switch
            {
                "bank" => bank,
                "name" => "leader",
                "hash" => hash,
                _ => report.Id.ToString(),
            }).Split(' ');
            bool isApi = parts[1].StartsWith("/api/", StringComparison.Ordinal);
            using HttpContent body = isApi ? new StringContent("{}", Encoding.UTF8, "application/json") : new FormUrlEncodedContent([new("yaml", "")]);
            string query = parts[1].EndsWith("/new", StringComparison.Ordinal) ? "?kind=numeric" : "";
            using var answer = await people[who].SendAsync(new(parts[0]), parts[1] + query, parts[0] is "GET" or "DELETE" ? null : body);
            bool isRefused = answer.StatusCode is HttpStatusCode.NotFound or HttpStatusCode.Forbidden;
            if (isRefused == role >= needed || (int)answer.StatusCode >= 500) wrong.Add($"{call}: {(int)answer.StatusCode}");
        }

        Assert.True(wrong.Count == 0, string.Join('\n', wrong));
    }

    [Fact]
    public async Task An_image_goes_to_the_readers_of_its_bank_the_staff_of_its_class_and_learners_who_were_asked_and_to_nobody_else()
    {
        var made = await people.ClassAsync();
        var owner = people[Who.Instructor];
        string bank = await owner.CreateBankAsync();
        var uploaded = await owner.UploadToApiAsync($"/banks/{bank}/images", [0x89, 0x50, 0x4E, 0x47, 7]);
        string figure = uploaded.GetProperty("figure").GetString()!;
        string yaml = Yaml("leader") + $"figure: {figure}\nfigure-alt: 브로커";
        await owner.JsonAsync(HttpMethod.Put, $"/banks/{bank}/questions/leader", new { yaml, publish = true });
        string hash = await people.Site.DatabaseAsync(database =>
            database.Set<BankQuestionVersion>().Where(row => row.BankKey == bank).Select(row => row.ContentHash).SingleAsync(Token));
        var image = new Uri($"/figures/{hash}", UriKind.Relative);

        Assert.Equal([Who.Instructor], await AdmittedAsync());

        string assignment = await owner.AssignAsync(made, new { pick = new[] { bank + "/leader" } });
        Assert.Equal([Who.Assistant, Who.Instructor, Who.Administrator], await AdmittedAsync());

        await people.TakeAsync(Who.Learner, assignment, Follower);
        await ShareAsync(bank, Who.OtherInstructor, "read");
        Assert.Equal([Who.OtherInstructor, Who.Learner, Who.Assistant, Who.Instructor, Who.Administrator], await AdmittedAsync());

        async Task<List<Who>> AdmittedAsync()
        {
            var admitted = new List<Who>();
            foreach (var who in Enum.GetValues<Who>())
            {
                using var answer = await people[who].Http.GetAsync(image, Token);
                if (answer.StatusCode == HttpStatusCode.NotFound) continue;
                Assert.Equal((HttpStatusCode.OK, false), (answer.StatusCode, answer.Headers.CacheControl!.Public));
                admitted.Add(who);
            }

            return admitted;
        }
    }

    [Fact]
    public async Task A_reader_can_preview_and_assign_but_not_save_and_a_stranger_cannot_assign()
    {
        var made = await people.ClassAsync(Who.OtherInstructor);
        var colleague = people[Who.OtherInstructor];
        string bank = await people[Who.Instructor].CreateBankAsync();
        await people[Who.Instructor].PublishAsync(bank, "leader");
        await people[Who.Instructor].PublishAsync(bank, "other");
        object pick = new { pick = new[] { bank + "/leader" } };
        object draw = new { draw = new[] { new { from = bank, count = 1 } } };
        foreach (object questions in (object[])[pick, draw])
        {
            var refused = await colleague.StatusAsync(HttpMethod.Post, $"/classes/{made.Class.Id}/assignments", new { what = "questions", questions });
            Assert.Equal(HttpStatusCode.BadRequest, refused);
        }

        await ShareAsync(bank, Who.OtherInstructor, "read");
        string assignment = await colleague.AssignAsync(made, pick);
        await colleague.OpenAsync($"/banks/{bank}/questions/leader");
        await colleague.SubmitAsync($"/banks/{bank}/questions/leader", ("f.ask", "바꾼 질문"), ("do", "publish"));
        Assert.Equal(HttpStatusCode.NotFound, colleague.Status);

        // What was assigned stays when the sharing ends, but nothing can be added to it.
        await ShareAsync(bank, Who.OtherInstructor, "none");
        Assert.Equal(HttpStatusCode.OK, await colleague.StatusAsync(HttpMethod.Put, assignment, new { questions = pick }));
        Assert.Equal(HttpStatusCode.BadRequest, await colleague.StatusAsync(HttpMethod.Put, assignment, new { questions = draw }));
        await colleague.OpenAsync($"/classes/{made.Class.Id}/questions?question={bank}/other");
        Assert.Equal(HttpStatusCode.NotFound, colleague.Status);
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task No_address_shows_an_answered_private_question_to_anybody_outside_its_class_and_bank()
    {
        var (made, bank, assignment, attempt) = await AnsweredAsync();
        var elsewhere = await people.ClassAsync(Who.OtherInstructor);

        Assert.Contains($"/attempts/{attempt}", await ShowingAsync(Who.Learner, made.Class.Id, bank, assignment, attempt));
        foreach (var who in (Who[])[Who.Guest, Who.Stranger, Who.Classmate, Who.OtherInstructor, Who.EducationManager])
            Assert.Empty(await ShowingAsync(who, made.Class.Id, bank, assignment, attempt));
        // Nor through a class of their own.
        foreach (var who in (Who[])[Who.OtherInstructor, Who.Administrator])
            Assert.Empty(await ShowingAsync(who, elsewhere.Class.Id, bank, elsewhere.Quiz.Id, elsewhere.Attempt));
    }

    [Fact]
    public async Task A_private_question_is_in_no_practice_retry_or_review()
    {
        var (_, bank, _, attempt) = await AnsweredAsync();
        var learner = people[Who.Learner];
        people.Site.Time.Advance(TimeSpan.FromHours(30));

        await learner.StatusAsync(HttpMethod.Post, "/review", new { });
        var retry = await learner.StatusAsync(HttpMethod.Post, $"/attempts/{attempt}/retry");
        var practice = await learner.StatusAsync(HttpMethod.Post, "/attempts", new { kind = "section-practice", scope = bank });

        Assert.All([retry, practice], status => Assert.InRange((int)status, 400, 499));
        var asking = await people.Site.DatabaseAsync(database =>
            database.Set<Data.Attempts.AttemptItem>().Where(item => item.QuestionId.StartsWith(bank)).Select(item => item.AttemptId).ToListAsync(Token));
        Assert.Equal([attempt], asking);
    }

    private async Task<(NewClass Class, string Bank, Guid Assignment, Guid Attempt)> AnsweredAsync()
    {
        var made = await people.ClassAsync();
        string bank = await people[Who.Instructor].CreateBankAsync();
        // Other tests share their banks, so this question is told apart by its bank's key.
        string yaml = Yaml("leader").Replace(Secret, Secret + bank, StringComparison.Ordinal);
        await people[Who.Instructor].JsonAsync(HttpMethod.Put, $"/banks/{bank}/questions/leader", new { yaml, publish = true });
        string assignment = await people[Who.Instructor].AssignAsync(made, new { pick = new[] { bank + "/leader" } });
        return (made, bank, Guid.Parse(assignment.Split('/')[^1]), await people.TakeAsync(Who.Learner, assignment, Follower));
    }

    /// <summary>The addresses, those yet to be written too, that show somebody the private question.</summary>
    private async Task<List<string>> ShowingAsync(Who who, Guid classId, string bank, Guid assignment, Guid attempt)
    {
        var member = await people.Site.DatabaseAsync(database =>
            database.Set<AssignedAttempt>().Where(row => row.AttemptId == attempt).Select(row => row.MemberId).SingleAsync(Token));
        var showing = new List<string>();
        // Every address gets the query by which some of them name a class and a question.
        using var unknownQuery = people.Site.ExpectWrongRequests();
        foreach (string route in Calls().Where(call => call.StartsWith("GET ", StringComparison.Ordinal)).Select(call => call[4..]))
        {
            string address = Parameter().Replace(route, match => match.Groups[1].Value switch
            {
                "id" => $"{(route.Contains("/classes/", StringComparison.Ordinal) ? classId : attempt)}",
                "assignment" => $"{assignment}",
                "attempt" => $"{attempt}",
                "member" => $"{member}",
                "bank" or "section" => bank,
                "name" => "leader",
                _ => "1",
            });
            var uri = new Uri($"{address}?class={classId}&question={bank}/leader", UriKind.Relative);
            using var answer = await people[who].Http.GetAsync(uri, HttpCompletionOption.ResponseHeadersRead, Token);
            Assert.True((int)answer.StatusCode != 500, $"{who}: {uri}");
            if (answer.Content.Headers.ContentType?.MediaType == "text/event-stream") continue;
            if ((await answer.Content.ReadAsStringAsync(Token)).Contains(Secret + bank, StringComparison.Ordinal)) showing.Add(address);
        }

        return showing;
    }

    private async Task ShareAsync(string bank, Who who, string access)
    {
        string? email = (await people[who].JsonAsync(HttpMethod.Get, "/me")).GetProperty("email").GetString();
        await people[Who.Instructor].JsonAsync(HttpMethod.Put, $"/banks/{bank}/shares", new { email, access });
    }

    private IEnumerable<string> Calls() =>
        from route in people.Site.Services.GetRequiredService<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>()
        from method in route.Metadata.GetMetadata<IHttpMethodMetadata>()?.HttpMethods ?? []
        select $"{method} /{Parameter().Replace(route.RoutePattern.RawText!.Trim('/'), "{$1}")}";

    [GeneratedRegex(@"\{\**(\w+)[^}]*\}")]
    private static partial Regex Parameter();
}
