using KafkaQuiz.Labs.Verdicts;

namespace KafkaQuiz.Labs.Checks;

/// <summary>What a learner is still to find out of a cluster: whatever shows them the cluster leaves it out until they have.</summary>
public static class OpenFacts
{
    /// <summary>Stands among the facts for the keys, values, headers and timestamps of records.</summary>
    public const string RecordContent = "record-content";

    /// <summary>Names of the facts that tasks ask for which were never done, and of those that give such an answer away.</summary>
    public static IReadOnlySet<string> Of(Lab lab, LabMemory memory) => Find(lab, memory, isPractice: true);

    /// <summary>The same on a learner's own cluster, where a lab may ask for more answers.</summary>
    public static IReadOnlySet<string> OnOwnCluster(Lab lab, LabMemory memory) => Find(lab, memory, isPractice: false);

    private static HashSet<string> Find(Lab lab, LabMemory memory, bool isPractice)
    {
        var tasks = lab.Tasks.Where(task => memory.Tasks.GetValueOrDefault(task.Id)?.DoneAt is null).ToList();
        var open = tasks.SelectMany(task => task.Check.Everything()).ToList();
        var openAnswers = lab.AnswersOn(isPractice).Where(answer => open.Any(check => check.Answers.Contains(answer.Id)));
        var facts = open.OfType<AnswerFact>().Select(check => check.Fact.Name)
            .Concat(openAnswers.Select(answer => answer.Hides).OfType<string>())
            .ToHashSet(StringComparer.Ordinal);
        if (RecordsMayHoldAnswer(lab, tasks, open)) facts.Add(RecordContent);
        return facts;
    }

    /// <summary>A lab does not say where its answers are, so records count as a giveaway whenever they could be one.</summary>
    private static bool RecordsMayHoldAnswer(Lab lab, List<LabTask> openTasks, List<Check> openChecks)
    {
        if (lab.Incident is not null || lab.Program is not null) return true;
        if (lab.Setup.Any(step => step.HoldsSecret) && openTasks.Exists(task => task.Mode != TaskMode.Always)) return true;
        var notFacts = openChecks.Where(check => check is not AnswerFact).SelectMany(check => check.Answers);
        return notFacts.Intersect(lab.AnswersOn(practice: true).Select(answer => answer.Id), StringComparer.Ordinal).Any();
    }
}
