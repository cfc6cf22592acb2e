using KafkaQuiz.Content.Labs;

namespace KafkaQuiz.Workbench.Tests.Incidents;

/// <summary>
/// Combines the fixes of every cause with each <see cref="ExtraAction"/>. By default it runs a sample with each action once;
/// <c>KAFKAQUIZ_TRIAL_SEEDS</c> runs every action for every cause, on that many seeds.
/// </summary>
[Trait("Category", "Slow")]
[Trait("Category", "Long")]
public sealed class GeneratedAttemptTests(ITestOutputHelper output)
{
    [Fact]
    public async Task A_fix_keeps_its_points_unless_a_harmful_or_needlessly_risky_action_goes_with_it()
    {
        var seeds = TrialSettings.ReadNumber("KAFKAQUIZ_TRIAL_SEEDS", 0);
        var actions = ExtraAction.All.Index().Where(action => TrialSettings.IsChosen("KAFKAQUIZ_TRIAL_ATTEMPT", action.Item.Name));
        var misjudged = new List<string>();
        var count = 0;
        foreach (var (index, action) in actions)
        {
            var all = Generate(action, index, Math.Max(1, seeds)).ToList();
            var chosen = seeds > 0 || all.Count == 0 ? all : [all[index % all.Count]];
            foreach (var attempt in chosen)
            {
                if (await attempt.FindMisjudgementAsync(TestContext.Current.CancellationToken) is not { } problem)
                    continue;
                misjudged.Add(attempt.ToString());
                output.WriteLine($"MISJUDGED {attempt}: {problem}");
            }

            count += chosen.Count;
            output.WriteLine($"After {action.Name}: {misjudged.Count} of {count} runs misjudged");
        }

        Assert.NotEqual(0, count);
        Assert.Empty(misjudged);
    }

    /// <summary>Each action has seeds of its own, and each further seed takes the cause's next fix.</summary>
    private static IEnumerable<GeneratedAttempt> Generate(ExtraAction action, int actionIndex, int seeds) =>
        from incident in IncidentReplayTests.Incidents
        where TrialSettings.IsChosen("KAFKAQUIZ_TRIAL_LAB", incident.Id)
        from cause in incident.Causes
        from draw in Draw(incident, cause, firstSeed: 1_000 * actionIndex).Take(seeds).Index()
        where action.AppliesTo(draw.Item.Incident!)
        let fixes = draw.Item.Incident!.Cause.Attempts.Where(attempt => attempt.Fails.Count == 0 && !action.Undoes(attempt)).ToList()
        select new GeneratedAttempt(draw.Item, fixes[(actionIndex + draw.Index) % fixes.Count], action);

    private static IEnumerable<Lab> Draw(LabDefinition incident, string cause, int firstSeed) =>
        Enumerable.Range(firstSeed, 1_000).Select(seed => incident.For((ulong)seed)).Where(lab => lab.Incident!.Cause.Id == cause);
}
