using KafkaQuiz.Labs.Checks;

namespace KafkaQuiz.Labs.Scoring;

/// <summary>
/// Decides whether an answer earns follow-through: it must follow from the learner's other answers, and none of those may be made up.
/// </summary>
internal sealed class FollowThroughJudge(Lab lab, ConditionCache conditions)
{
    public bool Holds(FollowThrough followThrough) => Holds(followThrough, []);

    /// <summary>What the lab's formulas make of some answers. Each answer is calculated by the formula of its highest share.</summary>
    public static Dictionary<string, decimal> ApplyFormulas(Lab lab, IReadOnlyDictionary<string, decimal> answers)
    {
        var numbers = answers.ToDictionary(StringComparer.Ordinal);
        foreach (var formula in ListFormulas(lab).DistinctBy(formula => formula.Answer))
        {
            if (formula.Calculate(id => numbers.TryGetValue(id, out decimal number) ? number : null) is { } result)
                numbers[formula.Answer] = result;
        }

        return numbers;
    }

    private static IEnumerable<FollowThrough> ListFormulas(Lab lab) =>
        lab.Tasks.SelectMany(task => task.Scheme?.Rules ?? []).SelectMany(rule => rule.Condition.Follows);

    /// <param name="followThrough">The formula.</param>
    /// <param name="dependents">The answers that rest on this one. Two made-up answers cannot vouch for each other.</param>
    private bool Holds(FollowThrough followThrough, string[] dependents) =>
        followThrough.Holds(FindNumber) && followThrough.Inputs.All(input => IsCredible(input, [.. dependents, followThrough.Answer]));

    private bool IsCredible(string answerId, string[] dependents)
    {
        if (FindNumber(answerId) is not { } given) return false;

        // An answer that no task compares is the learner's own choice or measurement.
        if (AnswerKey.Judge(lab, answerId, conditions.Holds) is null or true) return true;
        if (lab.Tasks.Any(task => IsRecognisedMistake(answerId, task.Scheme))) return true;

        // A calculated value is as credible as its inputs, however near or far it lands.
        var sources = ListFormulas(lab).Where(formula => formula.Answer == answerId && formula.Holds(FindNumber)).ToList();
        if (sources.Count > 0 && !dependents.Contains(answerId, StringComparer.Ordinal))
            return sources.Exists(formula => Holds(formula, dependents));
        return AnswerKey.Judge(lab, answerId, check => conditions.Holds(check) || IsPlausible(given, check)) == true;
    }

    private bool IsPlausible(decimal given, Check comparison)
    {
        decimal? right = comparison switch
        {
            AnswerNumber number => number.EqualTo ?? (given < number.AtLeast ? number.AtLeast : number.AtMost),
            AnswerFact fact when FactReading.TryRead(fact.Fact, conditions.Scene, AnswerChecks.Expected, out var seen, out _) =>
                seen.Number,
            _ => null,
        };
        return right is not null && Plausibility.IsPlausible(given, right.Value);
    }

    /// <summary>Whether the scheme awards a share for this very value, in its first matching hint or in a credit rule.</summary>
    private bool IsRecognisedMistake(string answerId, MarkingScheme? scheme)
    {
        if (scheme is null) return false;
        var hint = scheme.HintShares.FirstOrDefault(hint => conditions.Holds(hint.When));
        return scheme.Rules.Where(rule => rule.Share > 0).Select(rule => rule.Condition.When)
            .Append(hint?.Share > 0 ? hint.When : null)
            .Any(when => when is not null && AnswerKey.Judge(when, answerId, conditions.Holds) == true && conditions.Holds(when));
    }

    /// <summary>A changed answer waits here as it does in a check. Otherwise the points would allow fast guessing.</summary>
    private decimal? FindNumber(string answerId)
    {
        var evidence = conditions.Scene.Now;
        var answer = evidence.Answers.GetValueOrDefault(answerId);
        return answer?.CountsFrom > evidence.TakenAt ? null : answer?.Number;
    }
}
