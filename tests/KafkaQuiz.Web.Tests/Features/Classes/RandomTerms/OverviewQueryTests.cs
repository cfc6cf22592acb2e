using KafkaQuiz.TestKit;
using KafkaQuiz.Web.Tests.Hosting;

namespace KafkaQuiz.Web.Tests.Features.Classes.RandomTerms;

/// <summary>What the staff's overview of a class costs on PostgreSQL, counted on the wire.</summary>
[Trait("Category", "PostgreSql")]
[Trait("Category", "Long")]
public sealed class OverviewQueryTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_overview_takes_as_many_round_trips_for_thirty_learners_as_for_three()
    {
        var server = await PostgreSqlServer.SharedAsync(Token);
        await using var tap = new PostgreSqlTap(server);
        await using var site = new TestSite().With("KAFKAQUIZ_DATABASE", tap.AddressOf(await server.CreateDatabaseAsync(Token)));

        int small = await CountAsync(learners: 3);
        int large = await CountAsync(learners: 30);

        TestContext.Current.TestOutputHelper!.WriteLine($"{small} round trips for 3 learners, {large} for 30");
        Assert.Equal(small, large);

        async Task<int> CountAsync(int learners)
        {
            var term = await CreateBusyTermAsync(site, learners);

            // The least of several: background jobs and new connections use the same wire.
            int least = int.MaxValue;
            for (int visit = 0; visit < 5; visit++)
            {
                tap.TakeCounts();
                using var page = await term.Staff.CallAsync(HttpMethod.Get, term.Course.Page);
                page.EnsureSuccessStatusCode();
                least = Math.Min(least, tap.TakeCounts().RoundTrips);
            }

            await term.ArchiveAsync();
            return least;
        }
    }

    /// <summary>Every learner has a mark, a resubmission, an appeal, a regraded answer, an outdated key and a kept lab result.</summary>
    private static async Task<Term> CreateBusyTermAsync(TestSite site, int learners)
    {
        var term = await Term.CreateAsync(site, learners);
        foreach (var learner in term.Model.Learners)
        {
            var exam = await term.SitAsync(learner, Column.Exam, "C", "답안");
            await term.MarkAsync(exam.Answers[1], hasItem: true, adjustment: 0);
            await term.ReopenAsync(exam);
            await term.SubmitAsync(exam, "B", "답안");
            await term.AppealAsync((await term.SitAsync(learner, Column.Homework, "B")).Answers[0]);
            await term.GradeLabAsync(learner, partitions: 6);
        }

        await term.RegradeAsync(term.Model.Exercise, "accepted", "B");
        await term.PublishAsync(term.Model.Choice, "B");
        await term.FinaliseAsync();
        await term.RegradeLabAsync(isSiteWide: true);
        await term.UnlockAsync();
        return term;
    }
}
