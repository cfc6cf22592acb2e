using KafkaQuiz.Labs.Checks.Kinds;

namespace KafkaQuiz.Labs.Verdicts;

/// <summary>Which checks of a task can earn partial credit.</summary>
internal static class TaskGoals
{
    public static bool IsGoal(Check check, LabTask task) => CheckKinds.For(check).GetRole(check) switch
    {
        CheckRole.Goal => true,
        CheckRole.GoalIfAlone => !task.Check.Everything().Any(other => other != check && CheckSubject.MayFollowFrom(check, other)),
        _ => false,
    };
}
