using System.IO.Compression;
using System.Net;
using System.Text;
using System.Text.Json;
using KafkaQuiz.Credentials;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Privacy;
using KafkaQuiz.Web.Tests.Features.Classes;
using KafkaQuiz.Web.Tests.Features.Exams;
using KafkaQuiz.Web.Tests.Features.Grades;
using KafkaQuiz.Web.Tests.Features.Quizzes;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Web.Tests.Features.Completion;

[Trait("Category", "Slow")]
public sealed class StaffCompletionOnSqliteTests(ClassPeople people) : StaffCompletionTests(people), IClassFixture<ClassPeople>;

[Trait("Category", "PostgreSql")]
[Trait("Category", "Long")]
public sealed class StaffCompletionOnPostgreSqlTests(ClassPeopleOnPostgreSql people)
    : StaffCompletionTests(people), IClassFixture<ClassPeopleOnPostgreSql>;

/// <summary>Applying a rule at once, the report across classes, certificates in bulk, and their design.</summary>
public abstract class StaffCompletionTests(ClassPeople people)
{
    private const string Design = "/api/v1/admin/certificate-design";

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_new_rule_is_previewed_without_completing_anybody_and_then_applied_at_once()
    {
        var (term, _) = await CreateWithRuleAsync();
        string apply = term.Address + "/completion/apply";

        var preview = await term.Instructor.OpenAsync(apply);
        Assert.Contains("박둘", Assert.Single(preview.QuerySelectorAll("#completing li")).TextContent, StringComparison.Ordinal);
        Assert.False(await HasCompletedAsync(term));
        Assert.Contains(
            "바뀌었습니다", await term.RefusedAsync(HttpMethod.Post, "/completion/apply", new { version = "0" }), StringComparison.Ordinal);

        await term.Instructor.SubmitAsync(apply);
        Assert.True(await HasCompletedAsync(term));

        // The next change waits again.
        await term.CallAsync(HttpMethod.Delete, "/completion/rule");
        Assert.Equal(JsonValueKind.String, (await term.CallAsync(HttpMethod.Get, "/completion/apply")).GetProperty("waitsUntil").ValueKind);
    }

    [Fact]
    public async Task An_assignment_that_the_rule_requires_cannot_be_deleted()
    {
        var term = await GradedClass.CreateAsync(people);
        var exam = await term.AddOfflineAsync("시험");
        await term.CallAsync(HttpMethod.Put, "/completion/rule", new { assignments = new Dictionary<Guid, int> { [exam] = 60 } });

        Assert.Contains("수료 조건에 들어 있는", await term.RefusedAsync(HttpMethod.Delete, $"/assignments/{exam}"), StringComparison.Ordinal);
        await term.CallAsync(HttpMethod.Delete, "/completion/rule");
        await term.CallAsync(HttpMethod.Delete, $"/assignments/{exam}");
    }

    [Fact]
    public async Task The_report_opens_with_completions_of_classes_and_finds_them_by_number_and_department()
    {
        var (term, number) = await CreateWithRuleAsync();
        await term.CallAsync(HttpMethod.Post, "/completion/apply", new { });
        var manager = people[Who.EducationManager];

        var page = await manager.OpenAsync("/completions?search=" + number);
        var cells = Assert.Single(page.QuerySelector("table")!.QuerySelectorAll("tbody tr")).Children.Select(cell => cell.TextContent);
        Assert.Equal(["박둘", number, "플랫폼팀"], cells.Take(3));
        Assert.Equal(
            1, (await GetAsync($"/api/v1/completions?of=all&class={term.Made.Class.Id}&search=플랫폼")).GetProperty("total").GetInt32());

        var rates = await GetAsync($"/api/v1/completions/departments?of=classes&class={term.Made.Class.Id}");
        Assert.Equal("플랫폼팀", rates[0].GetProperty("department").GetString());
        Assert.Equal((2, 50m), (rates[0].GetProperty("learners").GetInt32(), rates[0].GetProperty("percent").GetDecimal()));

        await people[Who.OtherInstructor].OpenAsync("/completions?search=" + number);
        Assert.DoesNotContain("박둘", people[Who.OtherInstructor].Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_learner_who_completed_and_was_removed_stays_in_the_instructors_reports_until_she_is_erased()
    {
        var (term, number) = await CreateWithRuleAsync();
        await term.CallAsync(HttpMethod.Post, "/completion/apply", new { });
        var leaver = term.Member(Who.Classmate);

        await term.CallAsync(HttpMethod.Delete, $"/members/{leaver}");

        Assert.True(await HasCompletedAsync(term));
        Assert.Matches($"{number},박둘,.*수료함,이전 구성원", await term.DownloadAsync("/completion.csv"));
        Assert.Equal((1, 2, 1), await CountAsync());
        await term.Instructor.OpenAsync($"{term.Address}/members/{leaver}");
        Assert.Contains("이전 구성원", term.Instructor.Text, StringComparison.Ordinal);

        await people.Site.DatabaseAsync(async database =>
        {
            await Erasure.PlacesAsync(
                database, ResultWriter.WithoutListeners, term.Made.Class.Id, [leaver], haveLeft: false,
                people.Site.Time.GetUtcNow(), Token);
            return true;
        });
        Assert.Equal((0, 1, 0), await CountAsync());

        async Task<(int Found, int Learners, int Completed)> CountAsync()
        {
            string query = $"?of=classes&class={term.Made.Class.Id}";
            var found = await ExamRoom.CallAsync(term.Instructor, HttpMethod.Get, $"/api/v1/completions{query}&search={number}");
            var rate = (await ExamRoom.CallAsync(term.Instructor, HttpMethod.Get, "/api/v1/completions/departments" + query))[0];
            int total = found.GetProperty("total").GetInt32();
            return (total, rate.GetProperty("learners").GetInt32(), rate.GetProperty("completed").GetInt32());
        }
    }

    [Fact]
    public async Task A_learner_who_was_removed_before_completing_is_not_in_the_report()
    {
        var (term, number) = await CreateWithRuleAsync();

        await term.CallAsync(HttpMethod.Delete, $"/members/{term.Member(Who.Classmate)}");
        await term.CallAsync(HttpMethod.Post, "/completion/apply", new { });

        Assert.DoesNotContain(number, await term.DownloadAsync("/completion.csv"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_department_keeps_the_completion_of_a_learner_whose_record_outlives_the_account()
    {
        var (term, _) = await CreateWithRuleAsync();
        var kept = term.Member(Who.Classmate);
        await people.Site.DatabaseAsync(database => database.Set<ClassMember>().Where(member => member.Id == kept).ExecuteUpdateAsync(
            set => set.SetProperty(member => member.UserId, (Guid?)null).SetProperty(member => member.HadCompleted, true), Token));

        var rates = await GetAsync($"/api/v1/completions/departments?of=classes&class={term.Made.Class.Id}");

        Assert.Equal((2, 1), (rates[0].GetProperty("learners").GetInt32(), rates[0].GetProperty("completed").GetInt32()));
    }

    [Fact]
    public async Task Certificates_are_issued_in_bulk_with_the_rosters_name_the_period_and_the_hours_and_come_as_one_file()
    {
        var (term, number) = await CreateWithRuleAsync();
        await term.CallAsync(HttpMethod.Post, "/completion/apply", new { });
        await term.RefusedAsync(HttpMethod.Put, "/completion/certificate", new { start = "2027-06-18", end = "2027-03-02" });
        await term.CallAsync(HttpMethod.Put, "/completion/certificate", new { start = "2027-03-02", end = "2027-06-18", hours = 37.5 });
        var manager = people[Who.EducationManager];

        await manager.OpenAsync("/completions?search=" + number);
        await manager.SubmitAsync("/completions/certificates");
        Assert.Contains("수료증을 발급했습니다", manager.Text, StringComparison.Ordinal);

        string query = $"/completions/certificates.zip?of=classes&class={term.Made.Class.Id}";
        Assert.Equal(["박둘", "홍길동"], (await ReadZipAsync(Who.EducationManager, query)).Select(name => name.Split('-')[0]).Order());
        Assert.Empty(await ReadZipAsync(Who.OtherInstructor, query));
        string? certificate = (await term.RowAsync("/completion", Who.Classmate)).GetProperty("certificate").GetString();
        var check = await GetAsync("/api/v1/certificates/" + certificate);
        Assert.Equal(("2027-03-02", 37.5m), (check.GetProperty("periodStart").GetString(), check.GetProperty("hours").GetDecimal()));
    }

    [Fact]
    public async Task An_uploaded_seal_is_printed_until_it_is_removed_and_a_file_that_is_no_image_is_refused()
    {
        var made = await people.ClassAsync();
        var administrator = people[Who.Administrator];
        await using var badge = typeof(Certificate).Assembly.GetManifestResourceStream("badge.png")!;

        using var text = new StringContent("<svg></svg>");
        using var refused = await administrator.SendAsync(HttpMethod.Put, Design + "/seal", text);
        Assert.Contains("PNG", (await QuizPlayer.ReadAsync(refused)).GetProperty("errors").GetProperty("seal")[0].GetString(),
            StringComparison.Ordinal);

        using var form =
            new MultipartFormDataContent { { new StreamContent(badge), "seal", "seal.png" }, { new StringContent("40"), "hours" } };
        using var saved = await administrator.SendAsync(HttpMethod.Post, "/admin/certificate-design", form);
        Assert.NotNull((await administrator.OpenAsync("/admin/certificate-design")).QuerySelector("img[src$='/seal']"));
        Assert.True(await HasImageAsync());

        using var removed = await administrator.CallAsync(HttpMethod.Delete, Design + "/seal");
        Assert.Equal(HttpStatusCode.NoContent, removed.StatusCode);
        Assert.False(await HasImageAsync());

        async Task<bool> HasImageAsync()
        {
            var address = new Uri($"/classes/{made.Class.Id}/certificate/pdf", UriKind.Relative);
            string pdf = Encoding.Latin1.GetString(await people[Who.Learner].Http.GetByteArrayAsync(address, Token));
            return pdf.Contains("/BitsPerComponent", StringComparison.Ordinal);
        }
    }

    private static async Task<bool> HasCompletedAsync(GradedClass term) =>
        (await term.RowAsync("/completion", Who.Classmate)).GetProperty("completed").GetBoolean();

    /// <summary>A class with a new rule that the classmate meets; one more learner of that department is only on the roster.</summary>
    private async Task<(GradedClass Term, string Number)> CreateWithRuleAsync()
    {
        var term = await GradedClass.CreateAsync(people);
        string number = "E" + Guid.NewGuid().ToString("n")[..10].ToUpperInvariant();
        var classmate = term.Member(Who.Classmate);
        await people.Site.DatabaseAsync(async database =>
        {
            var member = await database.Set<ClassMember>().SingleAsync(found => found.Id == classmate, Token);
            (member.Name, member.StudentNumber, member.Department) = ("박둘", number, "플랫폼팀");
            database.Add(new ClassMember { Id = Guid.NewGuid(), ClassId = member.ClassId, Name = "이셋", Department = "플랫폼팀" });
            return await database.SaveChangesAsync(Token);
        });
        var exam = await term.AddOfflineAsync("시험");
        await term.GradeAsync(exam, Who.Classmate, "69.997");
        await term.CallAsync(HttpMethod.Put, "/completion/rule", new { assignments = new Dictionary<Guid, int> { [exam] = 70 } });
        return (term, number);
    }

    private Task<JsonElement> GetAsync(string address) =>
        people[Who.EducationManager].Http.GetFromJsonAsync<JsonElement>(new Uri(address, UriKind.Relative), Token);

    private async Task<List<string>> ReadZipAsync(Who who, string address)
    {
        using var zip = new ZipArchive(
            new MemoryStream(await people[who].Http.GetByteArrayAsync(new Uri(address, UriKind.Relative), Token)));
        Assert.All(zip.Entries, entry => Assert.True(entry.Length > 1000));
        return [.. zip.Entries.Select(entry => entry.Name)];
    }
}
