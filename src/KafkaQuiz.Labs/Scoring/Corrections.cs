namespace KafkaQuiz.Labs.Scoring;

/// <summary>
/// A correction must not lower the score, although other answers may have earned credit from the wrong value. So a task is also marked
/// with the answers as they were before each correction.
/// </summary>
internal static class Corrections
{
    /// <summary>
    /// The snapshot without the changes that still wait to be graded, then with its latest correction undone, its latest two, and so on.
    /// </summary>
    public static IEnumerable<ConditionCache> Undo(Lab lab, ConditionCache conditions)
    {
        var now = conditions.Scene.Now;
        var changed = now.Answers
            .Where(answer => answer.Value.Previous is not null)
            .OrderByDescending(answer => answer.Value.At)
            .ThenBy(answer => answer.Key, StringComparer.Ordinal)
            .ToList();

        var later = conditions;
        foreach (var (id, answer) in changed.Where(answer => answer.Value.CountsFrom > now.TakenAt))
        {
            // Grading a value that was replaced during its own wait would allow two guesses for one wait.
            bool wasGraded = answer.Previous!.CountsFrom is not { } from || from <= answer.At;
            if (wasGraded) later = Replace(later, id, answer.Previous);
        }

        if (later != conditions) yield return later;
        foreach (var (id, answer) in changed.Where(answer => AnswerKey.IsRight(lab, answer.Key, conditions)))
        {
            var earlier = Replace(later, id, answer.Previous! with { CountsFrom = null });
            if (AnswerKey.IsRight(lab, id, earlier)) continue;

            yield return earlier;
            later = earlier;
        }
    }

    private static ConditionCache Replace(ConditionCache conditions, string id, AnswerSeen answer)
    {
        var scene = conditions.Scene;
        var answers = new Dictionary<string, AnswerSeen>(scene.Now.Answers, StringComparer.Ordinal) { [id] = answer };
        return new ConditionCache(scene with { Now = scene.Now with { Answers = answers } });
    }
}
