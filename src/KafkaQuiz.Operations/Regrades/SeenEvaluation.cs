using KafkaQuiz.Content.Labs;
using KafkaQuiz.Content.Labs.Rules;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Labs.Observations;
using KafkaQuiz.Labs.Verdicts;

namespace KafkaQuiz.Operations.Regrades;

/// <summary>An evaluation with what grading it again takes.</summary>
/// <param name="Seed">Of its session.</param>
/// <param name="LearnerId">Whose it is.</param>
/// <param name="StartedAt">When its session began.</param>
/// <param name="Latest">The verdict in force; null for the first.</param>
internal sealed record SeenEvaluation(LabEvaluation Look, long Seed, Guid LearnerId, DateTimeOffset StartedAt, LabRegrading? Latest)
{
    /// <summary>The version that the learner worked on, if it is an instructor's lab.</summary>
    public LabVersion? OwnVersion { get; init; }

    /// <inheritdoc cref="LabSession.AcceptedFindings"/>
    public string AcceptedFindings { get; init; } = "";

    /// <inheritdoc cref="LabSession.CompanyRules"/>
    public string CompanyRules { get; init; } = "";

    /// <summary>The version of the lab that gave the verdict in force.</summary>
    public string LabHash => Latest?.LabHash ?? Look.LabHash;

    public Lab GetLab(DrawnLabs labs) =>
        Observation.Widen(AttachedRules.Apply(labs.Get(Seed, Look.By == LabEvaluationBy.SelfReported), CompanyRules), AcceptedFindings);

    public ClusterEvidence? ReadBaseline() => Look.Baseline is null ? null : EvidenceJson.Read(Look.Baseline);

    /// <summary>Grades it with today's acceptances. Work that they do not concern stays as it is, even if the scoring changed.</summary>
    /// <param name="labs">The version of <see cref="LabHash"/>.</param>
    /// <returns>Null if the same tasks are accepted as before, or if accepting more would lower the score.</returns>
    public RegradedEvaluation? JudgeAcceptances(DrawnLabs labs)
    {
        if (Judge(labs) is not { HasOtherStart: false } regraded) return null;
        var (before, after) = (ListAccepted(regraded.Given), ListAccepted(regraded.Verdict));
        if (before.SetEquals(after) || (before.IsSubsetOf(after) && regraded.IsLower)) return null;

        // A later task that counts from the accepted one has no evidence yet. The learner's next grading collects it.
        return regraded with { Lacks = [] };

        static HashSet<string> ListAccepted(LabVerdict verdict) =>
            [.. verdict.Tasks.Where(task => task.IsAccepted).Select(task => task.Id)];
    }

    /// <returns>Null where it is judged as before.</returns>
    public RegradedEvaluation? Judge(DrawnLabs labs)
    {
        var by = labs.Definition;
        var given = VerdictJson.ReadVerdict(Latest?.Verdict ?? Look.Verdict);
        if (OwnVersion is { } started && labs.HasOtherStart(started, Seed))
        {
            List<string> tasks = [.. by.Tasks.Select(task => task.Id)];
            return new(Look.Id, LearnerId, Look.TakenAt, given, by.ContentHash, [], Latest?.Complete ?? Look.Complete, tasks)
            {
                Given = given,
                HasOtherStart = true,
            };
        }

        var result = Regrade.Of(
            GetLab(labs),
            ReadBaseline(),
            VerdictJson.ReadMemory(Look.MemoryBefore),
            EvidenceJson.Read(Look.Evidence),
            given);
        bool hasSameScore = result.Verdict.Points == given.Points && result.Verdict.MaxPoints == given.MaxPoints;
        if (result.Changes.Count == 0 && hasSameScore && result.Verdict.LossCap == given.LossCap) return null;
        var lacks = result.Verdict.Tasks.Where(task => task.Check.Fault?.Cause == NotGradableCause.NotCollected)
            .Select(task => task.Id)
            .Union(result.UndecidedCredit)
            .ToList();
        return new(Look.Id, LearnerId, Look.TakenAt, result.Verdict, by.ContentHash, result.Changes, Latest?.Complete ?? Look.Complete, lacks) { Given = given, Regrading = Latest?.Id, VerifiedBy = Look.VerifiedBy };
    }
}
