using System.IO.Compression;
using System.Text.Json.Nodes;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Tests.Features.Accounts;
using KafkaQuiz.Web.Tests.Features.Classes;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace KafkaQuiz.Web.Tests.Features.Completion;

[Trait("Category", "Slow")]
public sealed class OwnCompletionsOnSqliteTests : OwnCompletionsTests
{
    protected override Task<TestSite> SiteAsync() => Task.FromResult(new TestSite());
}

[Trait("Category", "PostgreSql")]
[Trait("Category", "Long")]
public sealed class OwnCompletionsOnPostgreSqlTests : OwnCompletionsTests
{
    protected override async Task<TestSite> SiteAsync() =>
        new TestSite().With("KAFKAQUIZ_DATABASE", await MigratedDatabases.CreateAsync());
}

/// <summary>By default, instructors see the completions of their own learners alone.</summary>
public abstract class OwnCompletionsTests
{
    private const string Current = "김현재";
    private const string Former = "이지난";
    private const string Removed = "박나감";
    private const string Elsewhere = "최다른";
    private const string Alone = "정혼자";

    protected static CancellationToken Token => TestContext.Current.CancellationToken;

    protected abstract Task<TestSite> SiteAsync();

    [Fact]
    public async Task Instructors_find_learners_of_their_own_classes_and_nobody_else_and_only_these_read_of_it()
    {
        await using var site = await SiteAsync();
        var (instructor, colleague, administrator) = (site.Browser(), site.Browser(), site.Browser());
        var first = await ClassPeople.AccountAsync(site, instructor, Roles.Instructor);
        var second = await ClassPeople.AccountAsync(site, colleague, Roles.Instructor);
        await ClassPeople.AccountAsync(site, administrator, Roles.Administrator);
        var (learners, ids, numbers) = (new Dictionary<string, TestBrowser>(), new Dictionary<string, Guid>(), new Dictionary<string, string>());
        foreach (var name in new[] { Current, Former, Removed, Elsewhere, Alone })
        {
            learners[name] = site.Browser();
            ids[name] = await site.GraduateAsync(learners[name]);
            numbers[name] = await Graduates.IssueAsync(learners[name], name);
        }

        await ClassAsync(site, false, (first, ClassRole.Instructor, false), (second, ClassRole.Learner, false), (ids[Current], ClassRole.Learner, false), (ids[Removed], ClassRole.Learner, true));
        await ClassAsync(site, true, (first, ClassRole.Instructor, false), (second, ClassRole.Assistant, false), (ids[Former], ClassRole.Learner, false));
        // Whoever was removed from a class sees it no more, whatever they were in it.
        await ClassAsync(site, false, (first, ClassRole.Instructor, true), (second, ClassRole.Instructor, false), (ids[Elsewhere], ClassRole.Learner, false));

        Assert.Equal([Current, Former], await FoundAsync(instructor, numbers));
        Assert.Equal([Former, Elsewhere], await FoundAsync(colleague, numbers));
        Assert.True(await ReadsOfItAsync(learners[Current]));
        Assert.True(await ReadsOfItAsync(learners[Elsewhere]));
        Assert.False(await ReadsOfItAsync(learners[Alone]));

        Assert.Equal([Current, Removed, Former, Alone, Elsewhere], await FoundAsync(administrator, numbers));
        Assert.True(await ReadsOfItAsync(learners[Alone]));
    }

    [Fact]
    public async Task Who_is_on_the_way_is_told_to_education_managers_and_to_instructors_of_their_own_classes_alone()
    {
        await using var site = await SiteAsync();
        var (manager, instructor, begun, idle) = (site.Browser(), site.Browser(), site.Browser(), site.Browser());
        await ClassPeople.AccountAsync(site, manager, Roles.EducationManager);
        var teacher = await ClassPeople.AccountAsync(site, instructor, Roles.Instructor);
        var (first, second) = (await begun.SignUpAsync(), await idle.SignUpAsync());
        var learner = await site.IdAsync(first);
        await site.PassAsync(learner, 9);
        await ClassAsync(site, false, (teacher, ClassRole.Instructor, false), (learner, ClassRole.Learner, false));
        // What somebody only tried as staff is no learning.
        var tried = new Attempt { Id = Guid.NewGuid(), LearnerId = await site.IdAsync(second), Kind = AttemptKind.Trial, Scope = "4", StartedAt = site.Time.GetUtcNow(), MaxPoints = "1" };
        await site.DatabaseAsync(database =>
        {
            database.Add(tried);
            return database.SaveChangesAsync(Token);
        });
        var asked = site.Services.GetRequiredService<CurrentCourse>().Content.Course;
        int required = asked.Chapters.Count + asked.Completion.RequiredLabs.Count;

        Assert.Empty(await OpenRowsAsync(manager, ""));
        Assert.Equal([(first, "on-the-way", required - 1, true), (second, "not-begun", 0, false)], await OpenRowsAsync(manager, "?state=all"));
        Assert.Equal([first], (await OpenRowsAsync(instructor, "?state=all")).Select(row => row.Email));
        Assert.Equal([(first, "on-the-way", required - 1, true)], await OpenRowsAsync(manager, "?state=on-the-way&of=classes"));

        // Somebody to remind: three weeks ago they were active last.
        var then = site.Time.GetUtcNow().AddDays(-21);
        await site.DatabaseAsync(async database =>
            await database.Set<Attempt>().ExecuteUpdateAsync(set => set.SetProperty(attempt => attempt.StartedAt, then), Token)
            + await database.Set<LabSession>().ExecuteUpdateAsync(set => set.SetProperty(session => session.StartedAt, then), Token));
        Assert.Equal([(first, "on-the-way", required - 1, false)], await OpenRowsAsync(manager, $"?state=on-the-way&to={then.AddDays(2):yyyy-MM-dd}"));
        await manager.OpenAsync("/completions?state=on-the-way");
        Assert.Contains($"조건 {required}개 중 {required - 1}개", manager.Text, StringComparison.Ordinal);
        Assert.Contains("14일 넘게 학습 기록 없음", manager.Text, StringComparison.Ordinal);
        const string usual = "\"이름\",\"이메일\",\"수료 일시\",\"발급번호\",\"발급 일시\",\"취소 일시\"";
        string csv = await manager.Http.GetStringAsync(new Uri("/completions/csv", UriKind.Relative), Token);
        Assert.Contains(usual + ",\"학번·사번\",\"학과·부서\"\r\n", csv, StringComparison.Ordinal);
        Assert.Contains(usual + ",\"상태\",\"채운 조건\"", await manager.Http.GetStringAsync(new Uri("/completions/csv?state=all", UriKind.Relative), Token), StringComparison.Ordinal);

        // Who stood in the list reads of it.
        await idle.OpenAsync("/account");
        Assert.Contains("수료까지의 진행 상황", idle.Text, StringComparison.Ordinal);
    }

    private static async Task<IEnumerable<(string Email, string State, int Met, bool Active)>> OpenRowsAsync(TestBrowser browser, string query) =>
        (await browser.Http.GetFromJsonAsync<JsonNode>(new Uri("/api/v1/completions" + query, UriKind.Relative), Token))!["completions"]!.AsArray()
            .Select(row => (row!["email"]!.GetValue<string>(), row["state"]!.GetValue<string>(), row["met"]!.GetValue<int>(), row["activeLately"]!.GetValue<bool>()));

    private static async Task ClassAsync(TestSite site, bool archived, params (Guid User, ClassRole Role, bool Removed)[] people) => await site.DatabaseAsync(database =>
    {
        var now = site.Time.GetUtcNow();
        var classroom = new Classroom { Id = Guid.NewGuid(), Name = "분산 시스템", TimeZone = "Asia/Seoul", CreatedAt = now, ArchivedAt = archived ? now : null };
        database.Add(classroom);
        database.AddRange(people.Select(one => new ClassMember
        {
            Id = Guid.NewGuid(),
            ClassId = classroom.Id,
            UserId = one.User,
            Role = one.Role,
            AddedAt = now,
            RemovedAt = one.Removed ? now : null,
        }));
        return database.SaveChangesAsync(Token);
    });

    /// <summary>Names on the certificates that somebody finds: the same in the list and its count, by number, on the page and in the file.</summary>
    /// <param name="browser">Who looks.</param>
    /// <param name="numbers">All certificates, by name.</param>
    private static async Task<IEnumerable<string>> FoundAsync(TestBrowser browser, Dictionary<string, string> numbers)
    {
        var (names, total) = await ListAsync(browser, "");
        Assert.Equal(names.Count, total);
        var file = await browser.Http.GetStringAsync(new Uri("/completions/csv", UriKind.Relative), Token);
        byte[] archive = await browser.Http.GetByteArrayAsync(new Uri("/completions/certificates.zip", UriKind.Relative), Token);
        using var zip = new ZipArchive(new MemoryStream(archive));
        Assert.Equal(names.Order(StringComparer.Ordinal), zip.Entries.Select(pdf => pdf.Name.Split('-')[0]).Order(StringComparer.Ordinal));
        await browser.OpenAsync("/completions");
        foreach (var (name, number) in numbers)
        {
            bool isFound = names.Contains(name);
            Assert.Equal(isFound ? 1 : 0, (await ListAsync(browser, "?search=" + number)).Total);
            Assert.Equal(isFound, browser.Text.Contains(number, StringComparison.Ordinal));
            Assert.Equal(isFound, file.Contains(number, StringComparison.Ordinal));
        }

        return names.Order(StringComparer.Ordinal);
    }

    private static async Task<(List<string> Names, int Total)> ListAsync(TestBrowser browser, string query)
    {
        var list = (await browser.Http.GetFromJsonAsync<JsonNode>(new Uri("/api/v1/completions" + query, UriKind.Relative), Token))!;
        return ([.. list["completions"]!.AsArray().Select(row => row!["name"]!.GetValue<string>())], list["total"]!.GetValue<int>());
    }

    /// <summary>Whether a learner is told that somebody saw a list of completions on which they stood.</summary>
    private static async Task<bool> ReadsOfItAsync(TestBrowser learner)
    {
        await learner.OpenAsync("/account");
        return learner.Text.Contains("수료자 명단", StringComparison.Ordinal);
    }
}
