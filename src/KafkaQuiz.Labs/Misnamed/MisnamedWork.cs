using KafkaQuiz.Labs.Scoring;
using KafkaQuiz.Labs.Verdicts;

namespace KafkaQuiz.Labs.Misnamed;

/// <summary>Work on topics and groups with nearly the right names. It earns most of its points, and passes no task.</summary>
/// <param name="Names">The name that the learner used, by the name in the lab.</param>
/// <param name="Verdict">Of the <see cref="RenamedLab"/>.</param>
/// <param name="Memory">Of that lab, for the next snapshot.</param>
internal sealed record MisnamedWork(IReadOnlyDictionary<string, string> Names, LabVerdict Verdict, LabMemory Memory)
{
    private const decimal Share = 0.65m;

    /// <summary>The arguments are those of <see cref="LabGrader.Grade"/>.</summary>
    /// <returns>Null if the evidence holds no such work.</returns>
    public static MisnamedWork? Grade(Lab lab, ClusterEvidence? baseline, LabMemory memory, ClusterEvidence evidence)
    {
        if (evidence.Misnamed is not { Evidence: { } collected } seen || !RenamedLab.IsPossible(lab)) return null;

        // In a regrade, the lab may have other topics than when the evidence was collected.
        var missing = SimilarNames.ListMissing(lab, baseline, evidence);
        var names = seen.Names.Where(name => missing.Contains(name.Key)).ToDictionary();
        if (names.Count == 0) return null;

        var renamed = RenamedLab.For(lab, names);
        var before = renamed.FindMemory(memory);
        var start = baseline is null ? null : renamed.Adapt(baseline);
        var now = collected with { Answers = evidence.Answers, Misnamed = null };
        var (verdict, after) = LabGrader.Grade(renamed.Lab, start, before, now);
        return new(names, verdict, ReferenceEquals(after, before) ? memory.Misnamed ?? after : after);
    }

    /// <summary>Raises the points of the tasks that would have earned more under the right names.</summary>
    /// <param name="verdicts">By task id.</param>
    public void AddCredit(Dictionary<string, TaskVerdict> verdicts)
    {
        foreach (var renamed in Verdict.Tasks)
        {
            var real = verdicts[renamed.Id];
            decimal points = LabScorer.RoundDown(renamed.Points * Share);
            if (points > real.Points) verdicts[renamed.Id] = real with { Points = points, CreditReason = CreditReason.Partial };
        }
    }
}
