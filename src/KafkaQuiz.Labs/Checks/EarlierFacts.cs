using KafkaQuiz.Labs.Verdicts.Rendering;

namespace KafkaQuiz.Labs.Checks;

/// <summary>
/// The values that an open question's fact has had since its task's work was done. Each would have completed the edge task at the time,
/// so it is still right for a learner who enters it after a later task has changed the cluster.
/// </summary>
internal static class EarlierFacts
{
    /// <summary>An offset or a lag may change at every snapshot. The first values are those that the task is about.</summary>
    public const int MaxValues = 32;

    public static IEnumerable<FactSeen> List(AnswerFact question, Scene scene) =>
        scene.EarlierFacts?.GetValueOrDefault(GetKey(question)) ?? [];

    /// <returns>The same instance if the snapshot shows no new value.</returns>
    public static IReadOnlyDictionary<string, IReadOnlyList<FactSeen>>? Update(
        IReadOnlyDictionary<string, IReadOnlyList<FactSeen>>? remembered, LabTask task, Scene scene)
    {
        foreach (var question in TaskRequirements.ListParts(task.Check).OfType<AnswerFact>())
        {
            string key = GetKey(question);
            var values = remembered?.GetValueOrDefault(key) ?? [];
            if (values.Count >= MaxValues) continue;
            if (!FactReading.TryRead(question.Fact, scene, AnswerChecks.Expected, out var fact, out _)) continue;
            if (values.Any(value => value.Number == fact.Number && value.Texts.SequenceEqual(fact.Texts))) continue;

            var updated = remembered?.ToDictionary() ?? [];
            updated[key] = [.. values, fact];
            remembered = updated;
        }

        return remembered;
    }

    /// <summary>It includes the fact, because a hint or an edited lab may compare the same answer with another.</summary>
    private static string GetKey(AnswerFact question)
    {
        var fact = question.Fact;
        string subject = $"{fact.Topic}/{fact.Partition}/{fact.Group}/{fact.Broker}/{fact.Key}";
        return $"{question.Answer}/{fact.Name}/{subject}/{fact.Time}/{fact.Since?.Task}/{fact.Until}";
    }
}
