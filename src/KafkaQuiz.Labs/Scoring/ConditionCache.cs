using KafkaQuiz.Labs.Checks;

namespace KafkaQuiz.Labs.Scoring;

/// <summary>
/// Decides the conditions of hints and marking schemes for one snapshot. Nobody reads their verdicts, so a combination stops at the first
/// part that decides it, and equal checks are evaluated once.
/// </summary>
internal sealed class ConditionCache(Scene scene)
{
    private readonly Dictionary<Check, bool> _known = [];

    public Scene Scene => scene;

    /// <summary>False also if it cannot be observed.</summary>
    public bool Holds(Check check)
    {
        if (check is AllOf all) return all.Parts.All(Holds);
        if (check is AnyOf any) return any.Parts.Any(Holds);
        if (_known.TryGetValue(check, out bool holds)) return holds;
        return _known[check] = CheckGrading.Evaluate(check, scene).Outcome == CheckOutcome.Holds;
    }
}
