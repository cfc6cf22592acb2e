using System.Globalization;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Content.Labs.Incidents;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Practice.Applications;
using KafkaQuiz.Replays.Practice;
using KafkaQuiz.TestKit;
using KafkaQuiz.Workbench.Incidents;

namespace KafkaQuiz.Workbench.Tests.Incidents;

/// <summary>The learner's time is up right after their last command.</summary>
[Trait("Category", "Slow")]
[Trait("Category", "Long")]
public sealed class PendingRecoveryTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public static TheoryData<string, string> Causes =>
    [
        .. ShippedCourse.Loaded.Content!.Full.LabsOfKind(LabKind.Incident).SelectMany(lab => lab.Causes.Select(cause => (lab.Id, cause))),
    ];

    [Theory]
    [MemberData(nameof(Causes))]
    public async Task A_right_repair_recovers_and_one_that_would_not_hold_does_not(string id, string cause)
    {
        var lab = IncidentReplay.Draw(ShippedCourse.Loaded.Content!.Lab(id)!, cause, 1);
        var attempts = lab.Incident!.Cause.Attempts;

        foreach (var right in attempts.Where(attempt => attempt.Fails.Count == 0))
            Assert.True(await RecoversAsync(lab, right.Steps), right.Name);

        var flawed = attempts.First(attempt =>
            attempt is { WatchTime: null, HealthyTime: null, Steps.Count: > 0 } && attempt.Fails.Contains(IncidentTasks.Recover));
        Assert.False(await RecoversAsync(lab, flawed.Steps), flawed.Name);
    }

    [Fact]
    public async Task No_time_passes_for_a_learner_who_has_changed_nothing()
    {
        var lab = ShippedCourse.Loaded.Content!.Lab("late-payments")!.For(1);
        await using var bench = await LabEnvironment.StartAsync(LabEnvironmentOptions.For(lab), Cancel);
        await IncidentSetup.RunAsync(bench, lab, Cancel);
        await bench.Incident!.Simulation.RecordStepAsync("kafka-topics.sh --list");
        var skipped = bench.Time.GetUtcNow() - TimeProvider.System.GetUtcNow();

        await PendingRecovery.FinishAsync(bench, lab);

        Assert.True(bench.Time.GetUtcNow() - TimeProvider.System.GetUtcNow() < skipped + TimeSpan.FromSeconds(30));
    }

    private static async Task<bool> RecoversAsync(Lab lab, IReadOnlyList<string> steps)
    {
        await using var bench = await LabEnvironment.StartAsync(LabEnvironmentOptions.For(lab), Cancel);
        await IncidentSetup.RunAsync(bench, lab, Cancel);
        var facts = (await bench.Incident!.Simulation.GetStatusAsync()).Facts;
        if (facts.GetValueOrDefault(TicketFacts.PoisonRecord) is [var partition, var offset])
        {
            bench.Terminal.Session.Variables["POISON_PARTITION"] = partition;
            bench.Terminal.Session.Variables["AFTER_POISON"] = $"{int.Parse(offset, CultureInfo.InvariantCulture) + 1}";
        }

        foreach (string step in steps)
        {
            await (step.Split(' ') is ["wait", var minutes]
                ? bench.Machine.AdvanceAsync(TimeSpan.FromMinutes(int.Parse(minutes, CultureInfo.InvariantCulture)))
                : IncidentSetup.RunCommandAsync(bench, step, string.Join(',', LabEnvironment.AddressesOf(lab)), Cancel));
        }

        await PendingRecovery.FinishAsync(bench, lab);

        var evidence = await bench.Incident.CollectAsync(bench.Time.GetUtcNow(), EvidenceNeeds.Of(lab));
        return LabGrader.Grade(lab, null, LabMemory.Empty, evidence).Verdict.Tasks[0].State == TaskState.Done;
    }
}
