using System.Globalization;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Content.Labs.Incidents;
using KafkaQuiz.Labs.Collecting;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Practice.Applications;
using KafkaQuiz.Replays.Practice;
using KafkaQuiz.Replays.Replay;
using KafkaQuiz.TestKit;
using KafkaQuiz.Workbench.Incidents;
using KafkaQuiz.Workbench.WorkLogs;

namespace KafkaQuiz.Workbench.Tests.WorkLogs;

/// <summary>No reference solution of the course has a harmful step, and every wrong attempt that loses data has one.</summary>
public static class ShippedStepMarkTests
{
    private const ulong Seed = 20270105;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public static TheoryData<string> Labs(LabKind kind) =>
        [.. ShippedCourse.Loaded.Content!.Full.LabsOfKind(kind).Where(lab => lab.RunsWith is null).Select(lab => lab.Id)];

    [Trait("Category", "Slow")]
    [Trait("Category", "Long")]
    public sealed class StandardLabs
    {
        [Theory]
        [MemberData(nameof(Labs), LabKind.Standard, MemberType = typeof(ShippedStepMarkTests))]
        public async Task The_solution_has_no_harmful_step_and_a_loss_of_data_is_one(string id)
        {
            var definition = Find(id);
            bool canLoseData = definition.Canonical.Contains("\"loss\"", StringComparison.Ordinal);
            HashSet<string> chosen = [LabReplay.Solution];
            if (canLoseData) chosen.UnionWith(definition.For(Seed).Wrong.Select(attempt => attempt.Name));

            var result = await PracticeReplayHost.CreateParallelReplay().RunAsync(definition, Seed, chosen.Contains, Token);

            var lab = definition.For(Seed);
            Assert.Empty(await FindHarmAsync(lab, [.. result.SolutionSteps, result.Solution!]));
            Assert.True(canLoseData || id != "clean-up");
            foreach (var wrong in result.Wrong.Where(wrong => wrong.Verdict.LossCap is not null))
                Assert.NotEmpty(await FindHarmAsync(lab, [wrong.Verdict]));
        }
    }

    [Trait("Category", "Slow")]
    [Trait("Category", "Long")]
    public sealed class Incidents
    {
        [Theory]
        [MemberData(nameof(Labs), LabKind.Incident, MemberType = typeof(ShippedStepMarkTests))]
        public async Task Each_causes_solution_has_no_harmful_step_and_damage_is_put_down_to_a_command(string id)
        {
            var definition = Find(id);
            HashSet<string> tried = [];
            foreach (string cause in definition.Causes)
            {
                var lab = IncidentReplay.Draw(definition, cause, Seed);
                var attempts = lab.Incident!.Cause.Attempts;
                var (solution, _) = await ReplayAsync(lab, attempts[0]);
                Assert.Empty(solution.Where(step => step.Mark == StepMark.Harmful).Select(step => $"{cause}: {step.ToJson()}"));

                var damaging = attempts.Where(attempt => attempt.Fails.Contains(IncidentTasks.NoDamage));
                foreach (var attempt in damaging.Where(attempt => tried.Add(attempt.Name)))
                {
                    var (steps, hasDamage) = await ReplayAsync(lab, attempt);
                    bool hasHarm = steps.Exists(step => step is { Kind: StepKind.Command, Mark: StepMark.Harmful });
                    Assert.True(hasHarm || !hasDamage, $"{cause}/{attempt.Name}");
                }
            }
        }
    }

    private static LabDefinition Find(string id) => ShippedCourse.Loaded.Content!.Full.Labs.Single(lab => lab.Id == id);

    /// <summary>The harmful steps of a log in which each of these verdicts follows one step.</summary>
    internal static async Task<List<string>> FindHarmAsync(Lab lab, IEnumerable<LabVerdict> verdicts)
    {
        var log = new MemoryLog();
        var evidence = ClusterConnection.Unseen(new NotGradable(NotGradableCause.NoCluster), "", log.Now);
        foreach (var verdict in verdicts)
        {
            await log.AddAsync("kafka-topics.sh --alter");
            await log.GradeAsync(new(lab, verdict with { TakenAt = log.Now }, evidence, 0) { IsHosted = true });
        }

        return [.. log.Steps.Where(step => step.Mark == StepMark.Harmful).Select(step => step.ToJson())];
    }

    private static async Task<(List<WorkStep> Steps, bool HasDamage)> ReplayAsync(Lab lab, IncidentAttempt attempt)
    {
        await using var bench = await LabEnvironment.StartAsync(LabEnvironmentOptions.For(lab), Token);
        await IncidentSetup.RunAsync(bench, lab, Token);
        var incident = bench.Incident!;
        if ((await incident.Simulation.GetStatusAsync()).Facts.GetValueOrDefault(TicketFacts.PoisonRecord) is [var partition, var offset])
        {
            bench.Terminal.Session.Variables["POISON_PARTITION"] = partition;
            bench.Terminal.Session.Variables["AFTER_POISON"] = $"{long.Parse(offset, CultureInfo.InvariantCulture) + 1}";
        }

        var log = new MemoryLog();
        bool hasDamage = await GradeAsync();
        foreach (string step in attempt.Steps.Append("wait 10"))
        {
            int number;
            if (step.Split(' ') is ["wait", var minutes])
            {
                number = await log.EditAsync(editor => editor.AddAsync(new(0, log.Now, StepKind.TimeSkip, "600") { IsChange = true }));
                await bench.Machine.AdvanceAsync(TimeSpan.FromMinutes(int.Parse(minutes, CultureInfo.InvariantCulture)));
            }
            else
            {
                number = await log.AddAsync(step);
                await IncidentSetup.RunCommandAsync(bench, step, string.Join(',', LabEnvironment.AddressesOf(lab)), Token);
            }

            await log.ObserveAsync(new() { Changes = await incident.ReviewChangesAsync(lab.Incident!) }, number);
            hasDamage = await GradeAsync();
        }

        return (log.Steps, hasDamage);

        async Task<bool> GradeAsync()
        {
            var evidence = await incident.CollectAsync(log.Now, EvidenceNeeds.Of(lab));
            await log.GradeAsync(new(lab, LabGrader.Grade(lab, null, LabMemory.Empty, evidence).Verdict, evidence, 0) { IsHosted = true });
            return evidence.Incident!.Value!.Damage.Count > 0;
        }
    }
}
