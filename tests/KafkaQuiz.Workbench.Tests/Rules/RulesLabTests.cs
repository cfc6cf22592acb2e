using KafkaQuiz.Authoring.Mistakes;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Content.Labs.Rules;
using KafkaQuiz.TestKit;

namespace KafkaQuiz.Workbench.Tests.Rules;

/// <summary>The lab that company rules generate, tested as on publishing.</summary>
[Trait("Category", "Slow")]
[Trait("Category", "Long")]
public sealed class RulesLabTests
{
    private static readonly CompanyRules all = new()
    {
        Names = "<domain>.<event>.v<number>",
        ReplicationFactor = 3,
        MinInSyncReplicas = 2,
        MaxRetentionDays = 14,
        NoWildcardAcls = true,
    };

    private static readonly Dictionary<string, CompanyRules> sets = new()
    {
        ["names"] = new() { Names = "<public|internal>.<domain>.<message:PascalCase>.<version>[.dlq]" },
        ["largest"] = new() { ReplicationFactor = 5, MinInSyncReplicas = 5, MaxRetentionDays = 3650 },
        ["smallest"] = new() { Names = "<n>", ReplicationFactor = 2, MinInSyncReplicas = 2, MaxRetentionDays = 1 },
        ["acls"] = new() { NoWildcardAcls = true },
    };

    private static readonly MistakeTestOptions options = new()
    {
        SolutionTimeout = TimeSpan.FromMinutes(5),
        MistakesTimeout = TimeSpan.FromMinutes(10),
    };

    public static TheoryData<string> Sets => [.. sets.Keys];

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_lab_of_all_five_rules_is_published_without_a_question_for_its_author()
    {
        var report = await MistakeTest.RunAsync(Read(RulesLab.Write("Rules", all)), options with { ScoresDerivedAttempts = true }, Token);

        Assert.Empty(report.Failures);
        var warnings = report.Mistakes.Where(mistake => mistake.Outcome != MistakeOutcome.Caught).ToList();
        Assert.True(warnings.Count == 0, string.Join('\n', warnings.Select(mistake => $"{mistake.Id} {mistake.Outcome}: {mistake.Step}")));
        Assert.All(report.Derived, attempt => Assert.True(attempt.IsAsExpected, $"{attempt.Id}: {attempt.Score}, not {attempt.Expected}"));
    }

    [Theory]
    [MemberData(nameof(Sets))]
    public async Task Any_rules_give_a_lab_that_can_be_solved_and_that_gives_them_back(string set)
    {
        var lab = Read(RulesLab.Write("Kim's rules: #1", sets[set]));

        var report = await MistakeTest.RunAsync(lab, options with { TriesMutants = false }, Token);

        Assert.Empty(report.Failures);
        Assert.Equal(sets[set], RulesLab.FindRules(lab));
        Assert.Equal("Kim's rules: #1", lab.Title.En);
    }

    [Fact]
    public async Task Deleting_or_recreating_a_topic_that_breaks_a_rule_is_no_repair()
    {
        string yaml = RulesLab.Write("Rules", new CompanyRules { Names = all.Names, ReplicationFactor = 3 }) + """
            wrong:
              - name: deleted
                does: [ { delete-topic: { topic: CouponsTemp_2 } }, { create-topic: { topic: shop.coupons.v1, replication-factor: 3 } } ]
                fails: names
              - name: recreated
                does: [ { delete-topic: { topic: shop.refunds.v1 } }, { create-topic: { topic: shop.refunds.v1, replication-factor: 3 } } ]
                fails: replication-factor
            """;

        var report = await MistakeTest.RunAsync(Read(yaml), options with { TriesMutants = false }, Token);

        Assert.Empty(report.Failures);
        Assert.InRange(report.Mistakes.Count, 2, int.MaxValue);
        Assert.All(report.Mistakes, mistake => Assert.Equal(MistakeOutcome.Caught, mistake.Outcome));
    }

    private static LabDefinition Read(string yaml)
    {
        var reading = OwnLab.Read(yaml, "own-0123456789abcdef", ShippedCourse.Loaded.Content!);
        Assert.Empty(reading.Problems);
        return reading.Lab!;
    }
}
