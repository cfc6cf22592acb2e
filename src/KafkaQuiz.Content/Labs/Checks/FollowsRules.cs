using KafkaQuiz.Content.Labs.Rules;
using KafkaQuiz.Content.Yaml;

namespace KafkaQuiz.Content.Labs.Checks;

/// <summary>
/// <c>company-rules: { names, replication-factor, min-insync-replicas, max-retention-days, no-wildcard-acls }</c>: every topic and ACL
/// that the learner has made or changed follows the rules, whatever its name.
/// </summary>
internal sealed record FollowsRules(CompanyRules Rules) : Check
{
    public const string Name = "company-rules";

    /// <summary><c>first-number</c>: the number of its first rule, where other tasks check the earlier ones.</summary>
    public int FirstNumber { get; init; } = 1;

    /// <summary><c>prepared: true</c>: what the setup made is judged too.</summary>
    public bool IncludesPrepared { get; init; }

    /// <summary>The rules that keep their numbers, but that the lab cannot meet.</summary>
    public IReadOnlyList<RuleKind> Skipped { get; init; } = [];

    public IReadOnlyList<RuleExemption> Exemptions { get; init; } = [];

    public override bool NeedsJournal => true;

    internal static CheckForm Form { get; } = new(
        Name,
        new MapShape(
            Key.Optional("names", new WordShape(NamePattern.Grammar, new("이름 형식(<domain>.<event>)", "a pattern (<domain>.<event>)"))),
            Key.Optional("replication-factor", NumberShape.Whole(2, CompanyRules.MaxReplicas)),
            Key.Optional("min-insync-replicas", NumberShape.Whole(2, CompanyRules.MaxReplicas)),
            Key.Optional("max-retention-days", NumberShape.Whole(1, CompanyRules.MaxDays)),
            Key.Optional("no-wildcard-acls", TruthShape.Any),
            Key.Optional("first-number", NumberShape.Whole(1, 99)),
            Key.Optional("prepared", TruthShape.Any))
        {
            AtLeastOne = ["names", "replication-factor", "min-insync-replicas", "max-retention-days", "no-wildcard-acls"],
        },
        Read);

    /// <summary>The rules that it judges.</summary>
    public IEnumerable<(int Number, RuleKind Kind)> ListRules() =>
        Rules.ListKinds().Select((kind, index) => (Number: FirstNumber + index, Kind: kind)).Where(rule => !Skipped.Contains(rule.Kind));

    private static FollowsRules Read(YamlNode node)
    {
        var rules = new CompanyRules
        {
            Names = node["names"]?.Text,
            ReplicationFactor = LabShapes.Int(node["replication-factor"]),
            MinInSyncReplicas = LabShapes.Int(node["min-insync-replicas"]),
            MaxRetentionDays = LabShapes.Int(node["max-retention-days"]),
            NoWildcardAcls = LabShapes.Truth(node["no-wildcard-acls"]),
        };
        return new(rules) { FirstNumber = LabShapes.Int(node["first-number"]) ?? 1, IncludesPrepared = LabShapes.Truth(node["prepared"]) };
    }
}

/// <summary>A topic on which the lab itself decides what a rule is about.</summary>
internal sealed record RuleExemption(RuleKind Rule, string Topic);
