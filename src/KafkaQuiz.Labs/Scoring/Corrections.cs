using KafkaQuiz.Content.Labs;
using KafkaQuiz.Labs.Evidence;

namespace KafkaQuiz.Labs.Scoring;

/// <summary>
/// A correction must not lower the score, although other answers may have earned credit from the wrong value. So a task is also marked
/// with the answers as they were before each correction.
/// </summary>
internal static class Corrections
{
    /// <summary>The snapshot with its latest correction undone, then with its latest two undone, and so on.</summary>
    public static IEnumerable<ConditionCache> Undo(Lab lab, ConditionCache conditions)
    {
        var changed = conditions.Scene.Now.Answers
            .Where(answer => answer.Value.Previous is not null)
            .OrderByDescending(answer => answer.Value.At)
            .ThenBy(answer => answer.Key, StringComparer.Ordinal);
        var later = conditions;
        foreach (var (id, answer) in changed)
        {
            if (!AnswerKey.IsRight(lab, id, conditions)) continue;
            var earlier = Replace(later, id, answer.Previous!);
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
