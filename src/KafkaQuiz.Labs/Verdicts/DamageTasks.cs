using KafkaQuiz.Content.Labs.Incidents;

namespace KafkaQuiz.Labs.Verdicts;

/// <summary>The tasks whose verdict can name damage that a learner has done.</summary>
public static class DamageTasks
{
    /// <summary>It asks for no work, only that something is not harmed.</summary>
    public static bool OnlyForbidsDamage(this LabTask task) => task is { Check: NoDamageCheck } or { Mode: TaskMode.Always };

    /// <summary>Failing it can limit the score of the whole lab.</summary>
    public static bool CanCapScore(this LabTask task) => task.Scheme?.Cap is not null;
}
