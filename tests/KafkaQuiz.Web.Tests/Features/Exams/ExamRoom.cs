using System.Net;
using System.Text.Json;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Tests.Features.Classes;
using KafkaQuiz.Web.Tests.Features.Quizzes;
using KafkaQuiz.Web.Tests.Hosting;

namespace KafkaQuiz.Web.Tests.Features.Exams;

/// <summary>Somebody of an <see cref="ExamRoom"/>.</summary>
internal sealed record Examinee(TestBrowser Browser, Guid Member);

/// <summary>A class on a site of its own, for tests that move the clock or hold back questions from everybody.</summary>
internal sealed class ExamRoom : IAsyncDisposable
{
    private ExamRoom(TestSite site) => Site = site;

    public TestSite Site { get; }

    public TestBrowser Instructor { get; private set; } = null!;

    public Guid ClassId { get; private set; }

    /// <summary>The class's address in the API.</summary>
    public string Address => $"/api/v1/classes/{ClassId}";

    /// <summary>The server's time to the minute, as forms hold it.</summary>
    public DateTimeOffset Minute => DateTimeOffset.FromUnixTimeSeconds(Site.Time.GetUtcNow().ToUnixTimeSeconds() / 60 * 60);

    public static Task<ExamRoom> OpenAsync(Action<TestSite>? configure = null)
    {
        var site = new TestSite().Without<OverdueAttemptsTimer>();
        configure?.Invoke(site);
        return OpenOnAsync(site);
    }

    /// <summary>Disposing of the room disposes of the site.</summary>
    public static async Task<ExamRoom> OpenOnAsync(TestSite site)
    {
        var room = new ExamRoom(site);
        room.Instructor = room.Site.Browser();
        await ClassPeople.AccountAsync(room.Site, room.Instructor, Roles.Instructor);
        var created = await CallAsync(room.Instructor, HttpMethod.Post, "/api/v1/classes", new { name = "분산 시스템", timeZone = "Asia/Seoul" });
        room.ClassId = created.GetProperty("id").GetGuid();
        return room;
    }

    /// <summary>A class on a fixture's site. Do not dispose of it.</summary>
    public static ExamRoom Borrow(ClassPeople people, NewClass made) =>
        new(people.Site) { Instructor = people[Who.Instructor], ClassId = made.Class.Id };

    /// <summary>Another class on the same site. Do not dispose of it.</summary>
    public ExamRoom InClass(Guid classId, TestBrowser instructor) => InClass(Site, classId, instructor);

    /// <summary>A class that exists on a site. Do not dispose of it.</summary>
    public static ExamRoom InClass(TestSite site, Guid classId, TestBrowser instructor) =>
        new(site) { Instructor = instructor, ClassId = classId };

    /// <summary>Calls the API and expects success.</summary>
    public static async Task<JsonElement> CallAsync(TestBrowser browser, HttpMethod method, string address, object? body = null)
    {
        using var answer = await browser.CallAsync(method, address, body);
        var text = await answer.Content.ReadAsStringAsync(TestContext.Current.CancellationToken);
        Assert.True(answer.IsSuccessStatusCode, $"{method} {address}: {answer.StatusCode} {text}");
        return text.Length == 0 ? default : JsonSerializer.Deserialize<JsonElement>(text);
    }

    public static async Task<HttpStatusCode> StatusAsync(TestBrowser browser, HttpMethod method, string address, object? body = null)
    {
        using var answer = await browser.CallAsync(method, address, body);
        return answer.StatusCode;
    }

    public static async Task<Guid> BeginAsync(Examinee learner, string assignment, object? body = null) =>
        (await CallAsync(learner.Browser, HttpMethod.Post, assignment + "/start", body)).GetProperty("attempt").GetGuid();

    /// <summary>The learner's result as they see it; null for none.</summary>
    public static async Task<decimal?> ResultAsync(Examinee learner, string assignment) =>
        (await CallAsync(learner.Browser, HttpMethod.Get, $"{assignment}/members/{learner.Member}")).GetProperty("result").Deserialize<decimal?>();

    public async Task<Examinee> EnrolAsync(string role = Roles.Learner, string group = "", string team = "")
    {
        var browser = Site.Browser();
        var member = new ClassMember
        {
            Id = Guid.NewGuid(),
            ClassId = ClassId,
            UserId = await ClassPeople.AccountAsync(Site, browser, role),
            GroupName = group,
            Team = team,
            AddedAt = Site.Time.GetUtcNow(),
        };
        await Site.DatabaseAsync(database =>
        {
            database.Add(member);
            return database.SaveChangesAsync(TestContext.Current.CancellationToken);
        });
        return new Examinee(browser, member.Id);
    }

    /// <returns>The new assignment's address in the API.</returns>
    public async Task<string> AssignAsync(object assignment)
    {
        var created = await CallAsync(Instructor, HttpMethod.Post, Address + "/assignments", assignment);
        return $"{Address}/assignments/{created.GetProperty("id").GetGuid()}";
    }

    /// <summary>Hands in an attempt with the right answer to the questions that <paramref name="knows"/> takes; by default to all.</summary>
    public async Task<JsonElement> SubmitAsync(Examinee learner, Guid attempt, Func<string, bool>? knows = null)
    {
        await AnswerAsync(learner, attempt, knows);
        return await CallAsync(learner.Browser, HttpMethod.Post, $"/api/v1/attempts/{attempt}/submit");
    }

    /// <summary>Hands in a poor attempt that counts, as a blank one would not beside others.</summary>
    public async Task SubmitOneAnswerAsync(Examinee learner, Guid attempt)
    {
        var asked = await QuizPlayer.VariantsAsync(Site, attempt);
        await SubmitAsync(learner, attempt, knows: question => question == asked[0].QuestionId);
    }

    /// <summary>Saves those answers without handing in.</summary>
    public async Task AnswerAsync(Examinee learner, Guid attempt, Func<string, bool>? knows = null)
    {
        var responses = (await QuizPlayer.VariantsAsync(Site, attempt))
            .Index()
            .Where(item => knows?.Invoke(item.Item.QuestionId) ?? true)
            .Select(item => new { position = item.Index + 1, response = JsonSerializer.Deserialize<JsonElement>(item.Item.RightResponse().Json) })
            .ToList();
        if (responses.Count > 0) await CallAsync(learner.Browser, HttpMethod.Post, $"/api/v1/attempts/{attempt}/responses", new { responses });
    }

    public ValueTask DisposeAsync() => Site.DisposeAsync();
}
