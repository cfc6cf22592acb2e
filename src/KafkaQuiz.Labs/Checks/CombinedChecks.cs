using static KafkaQuiz.Labs.Checks.Modal;

namespace KafkaQuiz.Labs.Checks;

/// <summary>
/// <c>all</c>, <c>any</c> and <c>not</c> in three values: what is decided by the parts that were seen is decided; the rest is not
/// gradable. <c>all</c> gives the share of its parts as credit, but answers that it asks for together are right together.
/// <see cref="Scoring.LabScorer"/> decides which parts earn points.
/// </summary>
internal static class CombinedChecks
{
    public static CheckVerdict All(AllOf check, Scene scene) =>
        Conjoin(Together(check, [.. check.Parts.Select(part => CheckGrading.Evaluate(part, scene))], scene));

    /// <summary>The verdict of an <c>all</c> whose parts are evaluated.</summary>
    public static CheckVerdict Conjoin(List<CheckVerdict> parts)
    {
        var outcome = parts.Any(p => p.Outcome == CheckOutcome.Fails) ? CheckOutcome.Fails
            : parts.Any(p => p.Outcome == CheckOutcome.NotGradable) ? CheckOutcome.NotGradable
            : CheckOutcome.Holds;
        var credit = outcome == CheckOutcome.NotGradable ? 0 : parts.Average(p => p.Credit);
        // A failed check reports only what is wrong.
        var quoted = Enumerable.Range(0, parts.Count).Where(index => parts[index].Outcome == outcome).ToList();
        var observed = Words.Join(quoted.Select(index => parts[index].Report));
        return Combine(outcome, credit, parts, Words.Join(parts.Select(part => part.Expectation)), observed) with { QuotedParts = quoted };
    }

    public static CheckVerdict Any(AnyOf check, Scene scene)
    {
        var parts = check.Parts.Select(part => CheckGrading.Evaluate(part, scene)).ToList();
        // Where no journal is kept, the parts that need none decide, and are all that the learner can do something about.
        var decisive = parts.Where(p => p.Fault?.Cause != NotGradableCause.NoJournal).ToList();
        if (decisive.Count == 0) decisive = parts;
        var outcome = decisive.Any(p => p.Outcome == CheckOutcome.Holds) ? CheckOutcome.Holds
            : decisive.Any(p => p.Outcome == CheckOutcome.NotGradable) ? CheckOutcome.NotGradable
            : CheckOutcome.Fails;
        var closest = decisive.Where(part => part.Outcome == outcome).MaxBy(part => part.Credit)!;
        // Beside a plain answer check, the other alternatives are only further spellings of that answer.
        var answer = parts.Where((_, index) => check.Parts[index] is AnswerText or AnswerNumber or AnswerFact).FirstOrDefault();
        if (outcome == CheckOutcome.Fails && RequiresAnswer(check)) closest = answer ?? closest;
        // Alternatives that differ by the answer would list the possible answers.
        var expected = RequiresAnswer(check) ? AnswerChecks.Expected : Alternatives(decisive);
        double credit = outcome == CheckOutcome.NotGradable ? 0 : decisive.Max(part => part.Credit);
        var verdict = Combine(outcome, credit, decisive, expected, closest.Report);
        return verdict with { Parts = parts, QuotedParts = [parts.FindIndex(part => ReferenceEquals(part, closest))] };
    }

    public static CheckVerdict Negate(Not check, Scene scene)
    {
        var part = CheckGrading.Evaluate(check.Part, scene);
        var expected = check.Part switch
        {
            AnswerText or AnswerNumber or AnswerFact => AnswerChecks.Expected,
            AdvertisedListeners listeners when AdvertisedListenersCheck.ExpectedOpposite(listeners) is { } opposite => opposite,
            TopicConfig config when ConfigWords.ExpectedOpposite(config) is { } opposite => opposite,
            _ => Modal.Negate(part.Expectation),
        };
        var outcome = part.Outcome switch
        {
            CheckOutcome.Holds => CheckOutcome.Fails,
            CheckOutcome.Fails => CheckOutcome.Holds,
            _ => CheckOutcome.NotGradable,
        };
        bool isAnswer = check.Part is AnswerText or AnswerNumber or AnswerFact && outcome != CheckOutcome.NotGradable;
        return part with
        {
            Outcome = outcome,
            Credit = outcome == CheckOutcome.Holds ? 1 : 0,
            Expectation = expected,
            Report = isAnswer ? AnswerChecks.Observed(check.Part.Answers[0], outcome == CheckOutcome.Holds, scene) : part.Report,
            Measurements = [],
            Parts = [part],
            QuotedParts = isAnswer ? null : [0],
        };
    }

    /// <summary>
    /// Of two or three possibilities each is soon found by trying, of several such answers at once none is, as long as nobody learns which of them is right: until all are, none earns
    /// anything, and while one that was changed waits for its verdict, all wait.
    /// </summary>
    private static List<CheckVerdict> Together(AllOf check, List<CheckVerdict> parts, Scene scene)
    {
        var asked = check.Parts.Select(part => part.Everything().Where(one => one is AnswerText or AnswerNumber or AnswerFact).SelectMany(one => one.Answers).ToList()).ToList();
        if (asked.SelectMany(answers => answers).Distinct(StringComparer.Ordinal).Count() < 2) return parts;
        var open = parts.Where((part, at) => asked[at].Count > 0 && part.Outcome != CheckOutcome.Holds).ToList();
        if (open.Count == 0) return parts;
        var decisive = open.Find(part => part.Fault?.Cause == NotGradableCause.AnswerWaits) ?? open.Find(part => part.Outcome == CheckOutcome.Fails) ?? open[0];
        var required = check.Parts.Index().Where(part => RequiresAnswer(part.Item)).SelectMany(part => asked[part.Index]);
        var observed = decisive.Fault is { } fault ? Words.Explain(fault) : AnswerChecks.ObservedTogether(required, scene);
        var common = decisive with { Report = observed };
        return [.. parts.Select((part, at) => asked[at].Count == 0 ? part : Like(common, part))];
    }

    /// <summary>A part with the outcome of another, in all that it is made of: learners can download the stored verdict.</summary>
    private static CheckVerdict Like(CheckVerdict other, CheckVerdict part) => part with
    {
        Outcome = other.Outcome,
        Credit = 0,
        Report = other.Report,
        Measurements = [],
        QuotedParts = null,
        Fault = other.Fault,
        Parts = [.. part.Parts.Select(inner => Like(other, inner))],
    };

    /// <summary>Whether a check cannot hold without a correct answer.</summary>
    private static bool RequiresAnswer(Check check) => check switch
    {
        AnswerText or AnswerNumber or AnswerFact => true,
        AllOf all => all.Parts.Any(RequiresAnswer),
        AnyOf any => any.Parts.All(RequiresAnswer),
        _ => false,
    };

    private static Phrase Alternatives(List<CheckVerdict> parts)
    {
        var alternatives = parts.Select(part => part.Expectation).Distinct().ToList();
        if (alternatives.Count == 1) return alternatives[0];
        var list = Words.Join(alternatives.Select(one => Words.Text($"[{one.Ko}]", $"[{one.En}]")), " 또는 ", " or ");
        return Words.Text($"다음 중 하나를 충족해야 합니다: {list.Ko}", $"One of these {Must} hold: {list.En}");
    }

    private static CheckVerdict Combine(
        CheckOutcome outcome, double credit, IReadOnlyList<CheckVerdict> parts, Phrase expected, Phrase observed) =>
        CheckVerdict.Create(outcome, credit, expected, observed, parts.FirstOrDefault(p => p.Source is not null)?.Source) with
        {
            Fault = outcome == CheckOutcome.NotGradable ? parts.First(p => p.Fault is not null).Fault : null,
            Parts = parts,
        };
}
