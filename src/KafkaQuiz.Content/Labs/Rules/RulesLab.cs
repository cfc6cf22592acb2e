using KafkaQuiz.Content.Labs.Checks;

namespace KafkaQuiz.Content.Labs.Rules;

/// <summary>
/// The lab that a company's rules generate: a cluster with one violation of each rule, to be found and repaired without losing data. It
/// is an ordinary own lab, and its checks are the only place where the rules are stored.
/// </summary>
public static class RulesLab
{
    /// <summary>The text of every such lab contains it.</summary>
    public const string Marker = FollowsRules.Name;

    /// <summary>The lab as an instructor's YAML text.</summary>
    /// <param name="title">One line, without braces.</param>
    /// <param name="rules">At least one, and each in its range.</param>
    public static string Write(string title, CompanyRules rules) => new RulesLabWriter(new SeededCluster(rules)).Write(title);

    /// <returns>The rules that a lab's tasks check; null if they check none.</returns>
    public static CompanyRules? FindRules(LabDefinition lab)
    {
        if (!lab.Canonical.Contains(Marker, StringComparison.Ordinal)) return null;

        var parts = lab.For(0).Tasks.SelectMany(task => task.Check.Everything()).OfType<FollowsRules>().Select(check => check.Rules);
        var rules = parts.Aggregate(new CompanyRules(), (all, part) => new CompanyRules
        {
            Names = all.Names ?? part.Names,
            ReplicationFactor = all.ReplicationFactor ?? part.ReplicationFactor,
            MinInSyncReplicas = all.MinInSyncReplicas ?? part.MinInSyncReplicas,
            MaxRetentionDays = all.MaxRetentionDays ?? part.MaxRetentionDays,
            NoWildcardAcls = all.NoWildcardAcls || part.NoWildcardAcls,
        });
        return rules.ListKinds().Count > 0 ? rules : null;
    }
}
