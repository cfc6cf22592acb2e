using System.Net;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Web.Tests.Features.Accounts;
using KafkaQuiz.Web.Tests.Features.Labs;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace KafkaQuiz.Web.Tests.Platform.Storage;

/// <summary>What two requests find out at the same moment is written once, and nobody reads of it in the log.</summary>
[Trait("Category", "Slow")]
[Trait("Category", "BothDatabases")]
public sealed class RaceTests : IAsyncDisposable
{
    private readonly LogMemory _log = new();
    private readonly TestSite _site;

    public RaceTests() => _site = new TestSite().With(services => services.AddSingleton<ILoggerProvider>(_log));

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public ValueTask DisposeAsync() => _site.DisposeAsync();

    [Fact]
    public async Task Looks_that_see_a_lab_completed_at_the_same_moment_complete_it_once()
    {
        var work = await PracticeSession.StartAsync(_site, "six-partitions");
        await work.RunAsync($"kafka-topics.sh --bootstrap-server localhost:9092 --create --topic {work.Topic} --partitions 6 --replication-factor 3");

        var answers = await Task.WhenAll(Enumerable.Range(0, 8).Select(
            _ => work.Browser.CallAsync(HttpMethod.Post, $"/api/v1/lab-sessions/{work.Session}/evaluations")));

        Assert.All(answers, answer => Assert.True(answer.IsSuccessStatusCode));
        Assert.Equal(1, await _site.DatabaseAsync(database => database.Set<LabCompletion>().CountAsync(Token)));
        AssertSilent();
    }

    [Fact]
    public async Task Learners_who_start_a_lab_at_the_same_moment_keep_its_text_once()
    {
        var learners = Enumerable.Range(0, 8).Select(_ => _site.Browser()).ToList();
        foreach (var learner in learners) (await learner.CallAsync(HttpMethod.Post, "/api/v1/guest")).EnsureSuccessStatusCode();

        var answers = await Task.WhenAll(learners.Select(
            learner => learner.CallAsync(HttpMethod.Post, "/api/v1/labs/kraft-evidence/sessions", new { })));

        Assert.All(answers, answer => Assert.True(answer.IsSuccessStatusCode));
        Assert.Equal(1, await _site.DatabaseAsync(database => database.Set<LabVersion>().CountAsync(Token)));
        AssertSilent();
    }

    [Fact]
    public async Task A_start_that_is_sent_several_times_at_once_is_one_session()
    {
        var learner = _site.Browser();
        (await learner.CallAsync(HttpMethod.Post, "/api/v1/guest")).EnsureSuccessStatusCode();

        var answers = await Task.WhenAll(Enumerable.Range(0, 8).Select(
            _ => learner.CallAsync(HttpMethod.Post, "/api/v1/labs/kraft-evidence/sessions", new { })));

        Assert.All(answers, answer => Assert.True(answer.IsSuccessStatusCode));
        Assert.Equal(1, await _site.DatabaseAsync(database => database.Set<LabSession>().CountAsync(Token)));
        AssertSilent();
    }

    [Fact]
    public async Task Of_two_who_sign_up_with_one_address_at_the_same_moment_one_gets_it_and_the_other_is_told()
    {
        var body = new { email = "one@example.com", name = "학습자", password = AccountSteps.Password };
        var visitors = Enumerable.Range(0, 6).Select(_ => _site.Browser()).ToList();

        var answers = await Task.WhenAll(visitors.Select(visitor => visitor.CallAsync(HttpMethod.Post, "/api/v1/sign-up", body)));

        Assert.Single(answers, answer => answer.StatusCode == HttpStatusCode.Created);
        Assert.All(answers.Where(answer => answer.StatusCode != HttpStatusCode.Created), answer => Assert.Equal(HttpStatusCode.BadRequest, answer.StatusCode));
        Assert.Equal(1, await _site.DatabaseAsync(database => database.Set<User>().CountAsync(user => user.Email == "one@example.com", Token)));
        AssertSilent();
    }

    private void AssertSilent() =>
        Assert.DoesNotContain(_log.Lines, line => line.Contains("constraint", StringComparison.OrdinalIgnoreCase) || line.Contains("DbUpdate", StringComparison.Ordinal));
}
