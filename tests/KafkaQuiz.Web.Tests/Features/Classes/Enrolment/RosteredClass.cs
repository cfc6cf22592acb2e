using System.Net;
using System.Text;
using System.Text.Json;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Web.Tests.Features.Accounts;
using KafkaQuiz.Web.Tests.Features.Quizzes;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Web.Tests.Features.Classes.Enrolment;

/// <summary>A signed-in learner.</summary>
internal sealed record Student(TestBrowser Browser, Guid UserId, string Email);

/// <summary>A new class that a test drives through the API, as its instructor.</summary>
internal sealed class RosteredClass(TestSite site, TestBrowser instructor, Guid id, string joinCode)
{
    public Guid Id => id;

    public TestBrowser Instructor => instructor;

    public string JoinPage => "/join/" + joinCode.Replace("-", "", StringComparison.Ordinal).Replace(" ", "", StringComparison.Ordinal);

    public string Page => $"/classes/{id}";

    public string Api => "/api/v1" + Page;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public static async Task<RosteredClass> CreateAsync(TestSite site, TestBrowser instructor)
    {
        var created = await CallAsync(instructor, HttpMethod.Post, "/api/v1/classes", new { name = "분산 시스템", timeZone = "Asia/Seoul" });
        return new(site, instructor, created.GetProperty("id").GetGuid(), created.GetProperty("joinCode").GetString()!);
    }

    /// <summary>A file of the Sheets tests. All personal details in them are invented.</summary>
    public static byte[] Saved(string name) => File.ReadAllBytes(Path.Combine(AppContext.BaseDirectory, "SheetFiles", name));

    public static async Task<Student> SignUpAsync(TestSite site, string name, bool isConfirmed = false)
    {
        var browser = site.Browser();
        string email = await browser.SignUpAsync();
        var user = await site.DatabaseAsync(async database =>
        {
            var account = database.Set<User>().Where(row => row.Email == email);
            await account.ExecuteUpdateAsync(set => set.SetProperty(row => row.DisplayName, name).SetProperty(row => row.EmailConfirmed, isConfirmed), Token);
            return await account.Select(row => row.Id).SingleAsync(Token);
        });
        return new(browser, user, email);
    }

    /// <summary>Makes a call that must succeed.</summary>
    public static async Task<JsonElement> CallAsync(TestBrowser browser, HttpMethod method, string address, object? body = null)
    {
        using var answer = method == HttpMethod.Get
            ? await browser.Http.GetAsync(new Uri(address, UriKind.Relative), Token)
            : await browser.CallAsync(method, address, body);
        return await SuccessAsync(answer);
    }

    public Task<JsonElement> GetAsync(string path) => CallAsync(instructor, HttpMethod.Get, Api + path);

    public Task<JsonElement> PostAsync(string path, object? body = null) => CallAsync(instructor, HttpMethod.Post, Api + path, body);

    /// <summary>Puts a changed completion rule into effect without the usual wait.</summary>
    public async Task ApplyRuleAsync() =>
        await PostAsync("/completion/apply", new { version = (await GetAsync("/completion/apply")).GetProperty("version") });

    public Task<JsonElement> PutAsync(string path, object body) => CallAsync(instructor, HttpMethod.Put, Api + path, body);

    public async Task<HttpStatusCode> TryPostAsync(string path, TestBrowser? browser = null)
    {
        using var answer = await (browser ?? instructor).CallAsync(HttpMethod.Post, Api + path);
        return answer.StatusCode;
    }

    public async Task<Guid> AssignOfflineAsync(string title, decimal? maxPoints = null) =>
        (await PostAsync("/assignments", new { what = "offline", title, maxPoints })).GetProperty("id").GetGuid();

    /// <returns>The id of the member.</returns>
    public async Task<Guid> JoinAsync(Student student, string? studentNumber)
    {
        await CallAsync(student.Browser, HttpMethod.Post, "/api/v1" + JoinPage, new { studentNumber });
        return await site.DatabaseAsync(database => database.Set<ClassMember>()
            .Where(member => member.ClassId == id && member.UserId == student.UserId).Select(member => member.Id).SingleAsync(Token));
    }

    /// <summary>Approves every claim as an instructor who has checked who each person is.</summary>
    public async Task<JsonElement> IdentifyAllAsync()
    {
        var identified = (await GetAsync("/members/review")).GetProperty("claims").EnumerateArray()
            .Where(claim => claim.Text("entry") is not null)
            .Select(claim => new { member = claim.Text("member"), entry = claim.Text("entry") });
        return await PostAsync("/members/approve", new { identified });
    }

    /// <summary>The present learners.</summary>
    public async Task<List<JsonElement>> LearnersAsync() =>
    [
        .. (await GetAsync("/members")).EnumerateArray()
            .Where(member => member.Text("role") == "learner" && member.GetProperty("removedAt").ValueKind == JsonValueKind.Null),
    ];

    /// <summary>The id of the roster's entry with a number, as opposed to accounts that merely typed it.</summary>
    public async Task<Guid> EntryAsync(string studentNumber) => Assert.Single(
        await LearnersAsync(), member => member.Text("studentNumber") == studentNumber && member.GetProperty("verified").GetBoolean()).GetProperty("id").GetGuid();

    /// <summary>The rows of a roster that name somebody.</summary>
    public async Task<List<JsonElement>> PreviewRosterAsync(byte[] file, string query = "") =>
        [.. (await UploadAsync("/roster" + query, file)).EnumerateArray().Where(row => row.GetProperty("person").ValueKind != JsonValueKind.Null)];

    public Task<JsonElement> ImportRosterAsync(string csv) => ImportRosterAsync(Encoding.UTF8.GetBytes(csv));

    /// <summary>Imports every row that the preview can take, the doubtful ones too.</summary>
    public async Task<JsonElement> ImportRosterAsync(byte[] file)
    {
        var rows = (await PreviewRosterAsync(file)).Where(row => row.Text("plan") != "skip");
        return await PostAsync("/members", new { people = rows.Select(row => row.GetProperty("person")) });
    }

    /// <summary>The rows of a grade file that name a learner of the class.</summary>
    public async Task<List<JsonElement>> PreviewGradesAsync(Guid assignment, byte[] file, string query = "")
    {
        var preview = await UploadAsync($"/assignments/{assignment}/grades/preview{query}", file);
        return [.. preview.GetProperty("rows").EnumerateArray().Where(row => row.GetProperty("member").ValueKind != JsonValueKind.Null)];
    }

    public Task<int> ImportGradesAsync(Guid assignment, string csv) => ImportGradesAsync(assignment, Encoding.UTF8.GetBytes(csv));

    /// <summary>Imports what the preview is sure of, as a program written for the first release does: it sends no maximum.</summary>
    /// <returns>For how many learners something changed.</returns>
    public async Task<int> ImportGradesAsync(Guid assignment, byte[] file, string query = "")
    {
        var grades = (await PreviewGradesAsync(assignment, file, query))
            .Where(row => row.Text("plan") == "set" && row.GetProperty("sure").GetBoolean())
            .Select(row => new { member = row.Text("member"), grade = row.Text("grade"), comment = row.Text("comment") });
        return (await PostAsync($"/assignments/{assignment}/grades", new { grades })).GetProperty("changed").GetInt32();
    }

    /// <summary>A member's result from 0 to 100, as the staff or the learner reads it.</summary>
    public async Task<decimal?> ResultAsync(Guid assignment, Guid member, Student? reader = null) =>
        (await WorkAsync(assignment, member, reader)).Number("result");

    public Task<JsonElement> WorkAsync(Guid assignment, Guid member, Student? reader = null) =>
        CallAsync(reader?.Browser ?? instructor, HttpMethod.Get, $"{Api}/assignments/{assignment}/members/{member}");

    public async Task<JsonElement> UploadAsync(string path, byte[] file)
    {
        using var content = new ByteArrayContent(file);
        using var answer = await instructor.SendAsync(HttpMethod.Post, Api + path, content);
        return await SuccessAsync(answer);
    }

    private static async Task<JsonElement> SuccessAsync(HttpResponseMessage answer)
    {
        if (!answer.IsSuccessStatusCode)
            Assert.Fail($"{answer.RequestMessage?.RequestUri}: {answer.StatusCode} {await answer.Content.ReadAsStringAsync(Token)}");
        return answer.StatusCode == HttpStatusCode.NoContent ? default : await QuizPlayer.ReadAsync(answer);
    }
}

internal static class JsonFields
{
    public static string? Text(this JsonElement json, string name) => json.GetProperty(name).GetString();

    public static decimal? Number(this JsonElement json, string name) =>
        json.GetProperty(name) is { ValueKind: JsonValueKind.Number } number ? number.GetDecimal() : null;
}
