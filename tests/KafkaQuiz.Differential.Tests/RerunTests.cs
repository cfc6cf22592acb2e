using KafkaQuiz.Differential.Tests.Clusters;

namespace KafkaQuiz.Differential.Tests;

/// <summary>The suite's own rules, with scripted runs in place of clusters.</summary>
public sealed class RerunTests
{
    private const string Fenced = "[QuorumController id=1] Fencing broker 2 at epoch 7 because its session has timed out.";
    private const string Shrunk = "[Partition orders-0 broker=1] Shrinking ISR from 1,2,3 to 1,3.";

    private static readonly FailedRun Difference = new("LeaderEpoch differs", null);
    private static readonly FailedRun TimedOut = new("Isr differs", "broker 2 was fenced");

    private readonly List<string> _warnings = [];

    [Fact]
    public async Task A_difference_fails_although_a_rerun_would_not_show_it() =>
        Assert.Equal("LeaderEpoch differs", await OutcomeAsync([Difference, null]));

    [Fact]
    public async Task A_difference_fails_although_the_clusters_cannot_be_renewed() =>
        Assert.Equal("LeaderEpoch differs", await OutcomeAsync([Difference], canRenew: false));

    [Fact]
    public async Task A_difference_fails_in_the_run_after_a_time_out() =>
        Assert.Equal("LeaderEpoch differs", await OutcomeAsync([TimedOut, Difference, null]));

    [Fact]
    public async Task A_time_out_of_Kafka_excuses_a_run_and_is_named()
    {
        Assert.Equal("passed", await OutcomeAsync([TimedOut, null]));
        Assert.Equal(["Run 1 was repeated because Kafka timed out: broker 2 was fenced"], _warnings);
    }

    [Theory]
    [InlineData(Reruns.MaxRuns, true)]
    [InlineData(1, false)]
    public async Task A_scenario_is_not_compared_if_Kafka_times_out_in_every_run_that_it_gets(int timeouts, bool canRenew) =>
        Assert.EndsWith(
            "Not compared: Example, because Kafka timed out: broker 2 was fenced",
            await OutcomeAsync([.. Enumerable.Repeat(TimedOut, timeouts), null], canRenew),
            StringComparison.Ordinal);

    [Theory]
    [InlineData(Fenced, null, true)]
    [InlineData(Fenced, 3, true)]
    [InlineData(Fenced, 2, false)]
    [InlineData(Shrunk, null, true)]
    [InlineData(Shrunk, 2, false)]
    [InlineData("\tbroker.session.timeout.ms = 3000", null, false)]
    public void A_logged_time_out_counts_unless_a_scenario_caused_it(string line, int? broken, bool counts)
    {
        var log = new TimeoutLog();
        if (broken is { } broker) log.SetBroken(broker, isBroken: true);

        log.Read(line);

        Assert.Equal(counts ? line : null, log.First);
    }

    /// <returns>"passed", or the message of the failure or skip.</returns>
    private async Task<string> OutcomeAsync(FailedRun?[] results, bool canRenew = true)
    {
        var runs = new Queue<FailedRun?>(results);
        try
        {
            await Reruns.CompareAsync("Example", () => Task.FromResult(runs.Dequeue()), () => Task.FromResult(canRenew), _warnings.Add);
            return "passed";
        }
        catch (Exception outcome) when (outcome is Xunit.Sdk.FailException or Xunit.Sdk.SkipException)
        {
            return outcome.Message;
        }
    }
}
