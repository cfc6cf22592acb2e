namespace KafkaQuiz.Labs.Checks.Kinds;

/// <summary>Whether a check can earn partial credit.</summary>
internal enum CheckRole
{
    /// <summary>It earns nothing: a rule, a limit, or the health and identity of the cluster, which hold without any work.</summary>
    Condition,

    /// <summary>Something that the learner creates, sets, writes, reads or answers.</summary>
    Goal,

    /// <summary>A goal, unless the task requires more of the same subject. Then it is only the precondition of that.</summary>
    GoalIfAlone,
}

internal static class CheckRoles
{
    /// <summary>A count that zero satisfies is a limit, such as "no such record".</summary>
    public static CheckRole ForCount(NumberCondition count) => count.Holds(0) ? CheckRole.Condition : CheckRole.Goal;
}
