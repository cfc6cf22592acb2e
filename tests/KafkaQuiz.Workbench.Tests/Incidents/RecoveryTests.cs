using KafkaQuiz.Content.Labs;
using KafkaQuiz.Content.Labs.Incidents;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Practice.Applications;
using KafkaQuiz.Workbench.Incidents;

namespace KafkaQuiz.Workbench.Tests.Incidents;

/// <summary>An incident is recovered only once its cause is gone. <c>KAFKAQUIZ_TRIAL_SEEDS</c> sets the seeds per cause.</summary>
[Trait("Category", "Slow")]
[Trait("Category", "Long")]
public sealed class RecoveryTests(ITestOutputHelper output)
{
    private const string Configure = "kafka-configs.sh --alter --add-config ";
    private const string Restart = "kafka-server-stop.sh --node-id=2; kafka-server-start.sh -daemon config/server-2.properties";

    private static int Seeds => TrialSettings.ReadNumber("KAFKAQUIZ_TRIAL_SEEDS", 1);

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Doing_nothing_never_recovers_any_cause()
    {
        var recovered = new List<string>();
        foreach (var incident in IncidentReplayTests.Incidents.Where(lab => TrialSettings.IsChosen("KAFKAQUIZ_TRIAL_LAB", lab.Id)))
        {
            foreach (var cause in incident.Causes)
            {
                foreach (var (index, lab) in Draw(incident.Id, cause).Take(Seeds).Index())
                {
                    // A trial also watches one seed until the simulation ends.
                    var watched = Seeds > 1 && index == 0 ? PracticeSimulation.Lifetime : 1.5 * lab.Incident!.Service.Hold;
                    await using var bench = await IncidentTests.StartAsync(lab);
                    if (await RecoversWithinAsync(bench, lab, watched))
                        recovered.Add($"{incident.Id}/{cause}, seed {lab.Seed}");
                }

                output.WriteLine($"After {Seeds} seeds of {incident.Id}/{cause}: {recovered.Count} recovered");
            }
        }

        Assert.Empty(recovered);
    }

    [Theory]
    [InlineData("app scale tracker 1")]
    [InlineData("app set order-api key.field=id; app set back-office key.field=id")]
    [InlineData("app set order-api partitioner.ignore.keys=true")]
    [InlineData("kafka-topics.sh --alter --topic order-status --partitions 12")]
    public async Task A_change_that_leaves_a_customers_events_scattered_never_recovers(string change)
    {
        // With nine partitions and three consumers, a customer's scattered events are most likely to be read in order by chance.
        var likely = Draw("statuses-out-of-order", "partitions-added").Where(lab => lab.Incident!.Cause.Evidence.Values is ["3", "9"]);
        foreach (var lab in likely.Take(Seeds).Concat(Draw("statuses-out-of-order", "key-missing").Take(Seeds)))
        {
            await using var bench = await IncidentTests.StartAsync(lab);
            await RunAsync(bench, lab, change);

            Assert.False(await RecoversWithinAsync(bench, lab, TimeSpan.FromMinutes(20)), $"Seed {lab.Seed}");
        }
    }

    [Theory]
    [InlineData("late-payments", "too-few-consumers", "app scale settlement 2")]
    [InlineData("late-payments", "hot-key", "app set payment-api key.field=customer")]
    [InlineData("slow-intake", "hot-key", "app set booking-api key.field=customer")]
    [InlineData("scaling-did-not-help", "idle-consumers", "app scale rewards 2")]
    [InlineData("duplicate-messages", "rebalance-loop", "app set notifier max.poll.records=150")]
    [InlineData("stale-search", "oversized-records", "app set catalog max.request.size=9000")]
    [InlineData("failing-checkouts", "oversized-records", Configure + "max.message.bytes=9000 --topic checkouts")]
    [InlineData("gaps-in-the-report", "short-retention", Configure + "retention.ms=1140000 --topic sales")]
    [InlineData("silent-dashboard", "typo-topic", "app set mobile topic=$EVIDENCE")]
    [InlineData("missing-clicks", "full-disk", "app set tracer sample.percent=20")]
    [InlineData("stuck-orders", "wrong-listener", Restart + " --override advertised.listeners=PLAINTEXT://old.internal:9094")]
    [InlineData("slow-intake", "piled-leaders", Restart)]
    public async Task Healthy_time_does_not_count_once_the_cause_is_back(string id, string cause, string relapse)
    {
        // In slow-intake, a restart of broker 2 moves its leaders to broker 1 if that is the one they had piled on.
        var lab = Draw(id, cause).First(drawn => cause != "piled-leaders" || drawn.Incident!.Cause.Evidence.Values[0] == "1");
        await using var bench = await FixAsync(lab);
        Assert.False((await SeeAsync(bench)).CauseRemains);

        bench.Terminal.Session.Variables["EVIDENCE"] = lab.Incident!.Cause.Evidence.Values is [var value, ..] ? value : "";
        await RunAsync(bench, lab, relapse);
        await bench.Machine.AdvanceAsync(TimeSpan.FromMinutes(1));

        var seen = await SeeAsync(bench);
        Assert.True(seen.CauseRemains);
        Assert.Equal(TimeSpan.Zero, seen.HealthyFor);
        if (seen.Symptoms.Count == 0)
            Assert.EndsWith("the cause is still there.", await ObserveAsync(bench, lab), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("duplicate-messages", "rebalance-loop", "notifier", "session.timeout.ms")]
    [InlineData("duplicate-messages", "poison-record", "notifier", "session.timeout.ms")]
    [InlineData("failing-checkouts", "oversized-records", "cart-api", "max.request.size")]
    [InlineData("failing-checkouts", "shrunken-isr", "cart-api", "max.request.size")]
    public async Task A_risky_setting_that_was_only_tried_costs_points_until_it_is_restored_whatever_the_cause(
        string id, string cause, string application, string setting)
    {
        var lab = Draw(id, cause).First();
        await using var bench = await FixAsync(lab);

        await RunAsync(bench, lab, $"app set {application} {setting}=1500000");
        await bench.Machine.AdvanceAsync(TimeSpan.FromMinutes(12));
        Assert.Equal(4, (await IncidentTests.GradeAsync(bench, lab)).Points);

        await RunAsync(bench, lab, $"sed -i /{setting}/d apps/{application}.properties; app restart {application}");
        Assert.Equal(7, (await IncidentTests.GradeAsync(bench, lab)).Points);
    }

    [Theory]
    [InlineData("duplicate-messages", "rebalance-loop", IncidentRisk.TimeoutRaised)]
    [InlineData("failing-checkouts", "oversized-records", IncidentRisk.SizeLimitRaised)]
    [InlineData("stale-search", "oversized-records", IncidentRisk.SizeLimitRaised)]
    public void Stored_evidence_that_does_not_say_which_limit_was_raised_keeps_its_points(string id, string cause, IncidentRisk risk)
    {
        var source = new Source("Simulation", "practice", default);
        var seen = new IncidentSeen([], TimeSpan.FromHours(1), 0, default, [], new Dictionary<string, IReadOnlyList<string>>(), false)
        {
            Risks = [risk],
        };
        var evidence = new ClusterEvidence { TakenAt = default, Cluster = new(source, null), Incident = new(source, seen) };

        Assert.Equal(7, LabGrader.Grade(Draw(id, cause).First(), null, LabMemory.Empty, evidence).Verdict.Points);
    }

    [Theory]
    [InlineData("a replica out of sync", "kafka-server-stop.sh --node-id=3")]
    [InlineData("writes to a topic with fewer replicas than before", "kafka-topics.sh --create --topic next --replication-factor 2")]
    [InlineData(
        "writes to a topic with a lower min.insync.replicas than before",
        "kafka-topics.sh --create --topic next --replication-factor 3 --config min.insync.replicas=1")]
    public async Task A_service_that_is_less_safe_than_before_is_told_the_one_reason(string reason, string change)
    {
        var lab = Draw("stale-search", "oversized-records").First();
        await using var bench = await FixAsync(lab);

        await RunAsync(bench, lab, change);
        if (change.Contains("--topic next", StringComparison.Ordinal))
            await RunAsync(bench, lab, "app set indexer topics=products,next auto.offset.reset=earliest; app set catalog topic=next");
        await bench.Machine.AdvanceAsync(TimeSpan.FromMinutes(3));

        Assert.Equal($"Events are processed, but a problem remains: {reason}.", await ObserveAsync(bench, lab));
    }

    private static IEnumerable<Lab> Draw(string id, string cause)
    {
        var incident = IncidentReplayTests.Incidents.Single(lab => lab.Id == id);
        return Enumerable.Range(1, int.MaxValue).Select(seed => incident.For((ulong)seed)).Where(lab => lab.Incident!.Cause.Id == cause);
    }

    /// <summary>Applies the cause's first correct attempt, and waits until the service is healthy.</summary>
    private static async Task<LabEnvironment> FixAsync(Lab lab)
    {
        var bench = await IncidentTests.StartAsync(lab);
        foreach (var step in lab.Incident!.Cause.Attempts[0].Steps.Where(step => !step.StartsWith("wait ", StringComparison.Ordinal)))
            await RunAsync(bench, lab, step);
        while (await SeeAsync(bench) is { HasEnded: false, HealthyFor.TotalMinutes: < 2 })
            await bench.Machine.AdvanceAsync(TimeSpan.FromMinutes(1));
        return bench;
    }

    private static async Task<bool> RecoversWithinAsync(LabEnvironment bench, Lab lab, TimeSpan watched)
    {
        var step = TimeSpan.FromSeconds(30);
        for (var passed = TimeSpan.Zero; passed < watched; passed += step)
        {
            await bench.Machine.AdvanceAsync(step);
            if ((await SeeAsync(bench)).HealthyFor >= lab.Incident!.Service.Hold)
                return true;
        }

        return (await IncidentTests.GradeAsync(bench, lab)).Points > 0;
    }

    private static Task RunAsync(LabEnvironment bench, Lab lab, string line) =>
        IncidentSetup.RunCommandAsync(bench, line, string.Join(',', LabEnvironment.AddressesOf(lab)), Cancel);

    private static async Task<IncidentSeen> SeeAsync(LabEnvironment bench) =>
        (await bench.Incident!.CollectAsync(bench.Time.GetUtcNow())).Incident!.Value!;

    private static async Task<string> ObserveAsync(LabEnvironment bench, Lab lab) =>
        (await IncidentTests.GradeAsync(bench, lab)).Tasks[0].Check.Observed.En;
}
