using System.Text.Json;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Web.Tests.Features.Classes;
using KafkaQuiz.Web.Tests.Hosting;

namespace KafkaQuiz.Web.Tests.Platform.Storage;

/// <summary>The same odd text goes to a server on each engine, and both must answer alike.</summary>
[Trait("Category", "PostgreSql")]
[Trait("Category", "Long")]
public sealed class OddTextTests
{
    private static readonly string[] Names = ["Kim Minsu", "ÉLODIE Ørsted", "김민수", "100%_done", @"back\slash"];

    private static readonly string[] Texts =
        ["kim", "KIM", "élodie", "ØRSTED", "USER3@", "민수", "%", "_", @"\", "'", "\0", "kim\0", "a\0b@example.com", "\uFFFF", "🙂", "ı"];

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Searching_and_signing_in_give_the_same_answers_on_both_engines()
    {
        var database = await MigratedDatabases.CreateAsync();

        var onSqlite = await AnswersAsync("");
        var onPostgreSql = await AnswersAsync(database);

        Assert.Equal(onSqlite, onPostgreSql);
        Assert.DoesNotContain(onPostgreSql, answer => answer.EndsWith(": 500", StringComparison.Ordinal));
        Assert.Contains("users KIM: Kim Minsu", onPostgreSql);
        Assert.Contains("users %C3%A9lodie: ÉLODIE Ørsted", onPostgreSql);
        Assert.Contains("users %25: 100%_done", onPostgreSql);
        Assert.Contains("users kim%00: ", onPostgreSql);
    }

    private static async Task<List<string>> AnswersAsync(string database)
    {
        await using var site = new TestSite().With("KAFKAQUIZ_DATABASE", database);
        var administrator = site.Browser();
        await ClassPeople.AccountAsync(site, administrator, Roles.Administrator);
        foreach (var (index, name) in Names.Index())
        {
            using var created = await administrator.CallAsync(
                HttpMethod.Post, "/api/v1/admin/users", new { email = $"user{index}@example.com", name });
            created.EnsureSuccessStatusCode();
        }

        var visitor = site.Browser();
        List<string> answers = [];
        foreach (var text in Texts)
        {
            var escaped = Uri.EscapeDataString(text);
            var list = await administrator.Http.GetFromJsonAsync<JsonElement>(
                new Uri($"/api/v1/admin/users?search={escaped}", UriKind.Relative), Token);
            var found = list.GetProperty("users").EnumerateArray().Select(user => user.GetProperty("name").GetString());
            answers.Add($"users {escaped}: {string.Join(", ", found)}");
            await NoteAsync("completions", administrator.CallAsync(HttpMethod.Get, $"/api/v1/completions?search={escaped}"));
            await NoteAsync("class", administrator.CallAsync(
                HttpMethod.Post, "/api/v1/classes", new { name = text, term = text, timeZone = "Asia/Seoul" }));
            await NoteAsync("sign-in", visitor.CallAsync(HttpMethod.Post, "/api/v1/sign-in", new { email = text, password = text }));
            await NoteAsync("forgot", visitor.CallAsync(HttpMethod.Post, "/api/v1/password/forgot", new { email = text }));

            async Task NoteAsync(string what, Task<HttpResponseMessage> call)
            {
                using var answer = await call;
                answers.Add($"{what} {escaped}: {(int)answer.StatusCode}");
            }
        }

        return answers;
    }
}
