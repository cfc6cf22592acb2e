using System.Diagnostics.CodeAnalysis;
using System.Text.RegularExpressions;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Content.Labs.Rules;
using KafkaQuiz.Content.Labs.Steps;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Replays.Practice;
using KafkaQuiz.Replays.Replay;
using KafkaQuiz.TestKit;

namespace KafkaQuiz.Workbench.Tests.Rules;

/// <summary>Company rules on the labs of the course.</summary>
[Trait("Category", "Slow")]
[Trait("Category", "Long")]
public sealed partial class AttachedRulesTests
{
    private static readonly CompanyRules rules = new()
    {
        Names = "<domain>.<event>.v<number>",
        ReplicationFactor = 3,
        MinInSyncReplicas = 2,
        MaxRetentionDays = 3,
        NoWildcardAcls = true,
    };

    public static TheoryData<string> Labs =>
        [.. Course.Full.Labs.Where(lab => RuleFit.Find(lab.For(0), rules).Any(rule => rule.IsChecked)).Select(lab => lab.Id)];

    private static CourseContent Course => ShippedCourse.Loaded.Content!;

    [Theory]
    [MemberData(nameof(Labs))]
    public async Task A_lab_that_takes_the_rules_can_still_be_passed(string id)
    {
        var verdict = await ReplayAsync(id, lab => [.. lab.Solution.Select(step => AddReplicas(lab, step)), .. ListRepairs(lab)]);

        var states = verdict.Tasks.Select(task => $"{task.Id} {task.State}: {task.Check.Observed.En}");
        Assert.True(verdict.IsComplete, string.Join('\n', states));
    }

    [Fact]
    public async Task A_wildcard_ACL_and_a_topic_of_her_own_limit_the_score_of_a_learner_who_did_every_task()
    {
        const string admin = "--command-config admin.properties";
        var verdict = await ReplayAsync("deny-overrides-allow", lab =>
        [
            Run($"kafka-topics.sh {admin} --create --topic MyTest123 --config retention.ms=1000000"),
            Run($"kafka-acls.sh {admin} --add --allow-principal User:intern --operation Describe --transactional-id '*'"),
            .. lab.Solution,
        ]);

        Assert.Equal(0.5m * verdict.MaxPoints, verdict.Points);
        Assert.Equal(
            "There are 2 breaches of the rules.\n"
            + "- Topic MyTest123 breaks rule 1: its name does not have the form <domain>.<event>.v<number>.\n"
            + "- The ACL that allows User:intern Describe TransactionalId:* breaks rule 5.",
            verdict.Tasks[^1].Check.Observed.En);
    }

    [Fact]
    public void A_lab_says_why_it_cannot_meet_a_rule()
    {
        var fitted = RuleFit.Find(Course.Lab("first-event")!.For(0), rules);

        Assert.Equal([true, false, false, true, false], fitted.Select(rule => rule.IsChecked));
        Assert.Contains("prescribes the names", fitted[0].Reason!.En, StringComparison.Ordinal);
        Assert.Equal("It needs 3 brokers, and the lab has only 1.", fitted[1].Reason!.En);
        var incidents = Course.Full.LabsOfKind(LabKind.Incident).Select(lab => lab.For(0));
        Assert.All(incidents, lab => Assert.Same(lab, AttachedRules.Apply(lab, rules.Write())));
    }

    private static ConsoleStep Run(string command) => new(command, null, false, 30);

    /// <summary>Where the lab leaves the replication factor to the learner, she follows the rule.</summary>
    private static LabStep AddReplicas(Lab lab, LabStep step)
    {
        if (RuleFit.Find(lab, rules)[1] is not { IsChecked: true, Reason: null }) return step;
        return step switch
        {
            CreateTopic { ReplicationFactor: 1 } create => create with { ReplicationFactor = 3 },
            ConsoleStep console when Creation().IsMatch(console.Run) && !console.Run.Contains("--replica", StringComparison.Ordinal) =>
                console with { Run = console.Run + " --replication-factor 3" },
            _ => step,
        };
    }

    /// <summary>What a learner adds to the solution: the settings that the rules ask of its topics, unless the lab decides them.</summary>
    private static IEnumerable<LabStep> ListRepairs(Lab lab)
    {
        var binding = RuleFit.Find(lab, rules).Where(rule => rule is { IsChecked: true, Reason: null }).Select(rule => rule.Kind).ToList();
        var created = lab.Solution.OfType<ConsoleStep>().Select(step => Creation().Match(step.Run).Groups[1].Value)
            .Concat(lab.Solution.OfType<CreateTopic>().Select(step => step.Topic));
        string login = lab.Users.Count > 0 ? " --command-config admin.properties" : "";
        (RuleKind Kind, string Text)[] settings =
            [(RuleKind.MinInSyncReplicas, "min.insync.replicas=2"), (RuleKind.Retention, "retention.ms=259200000")];
        return
            from topic in created.Where(topic => topic.Length > 0).Distinct()
            from setting in settings
            where binding.Contains(setting.Kind)
            select Run($"kafka-configs.sh{login} --alter --topic {topic} --add-config {setting.Text}") with { MayFail = true };
    }

    private static async Task<LabVerdict> ReplayAsync(string id, Func<Lab, IReadOnlyList<LabStep>> solve)
    {
        var result = await PracticeReplayHost.CreateParallelReplay().RunAsync(
            new RuledLab(Course.Lab(id)!, solve), 20261126, name => name == LabReplay.Solution, TestContext.Current.CancellationToken);
        Assert.Null(result.NotRun);
        return result.Solution!;
    }

    [GeneratedRegex(@"--create.* --topic (\S+)")]
    private static partial Regex Creation();

    /// <summary>A lab as a session with the rules has it, with another solution.</summary>
    private sealed record RuledLab : LabDefinition
    {
        private readonly LabDefinition _plain;
        private readonly Func<Lab, IReadOnlyList<LabStep>> _solve;

        [SetsRequiredMembers]
        public RuledLab(LabDefinition plain, Func<Lab, IReadOnlyList<LabStep>> solve)
            : base(plain) => (_plain, _solve) = (plain, solve);

        public override LocalizedText PageTemplate => _plain.PageTemplate;

        public override Lab For(ulong seed)
        {
            var lab = _plain.For(seed);
            return AttachedRules.Apply(lab, rules.Write()) with { Solution = _solve(lab) };
        }
    }
}
