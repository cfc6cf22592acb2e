using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Labs.Verdicts;

namespace KafkaQuiz.Operations.Regrades;

/// <summary>An evaluation that is judged differently now.</summary>
/// <param name="Evaluation">Its id.</param>
/// <param name="Learner">Whose it is.</param>
/// <param name="TakenAt">When its evidence was taken, UTC.</param>
/// <param name="Verdict">Of today.</param>
/// <param name="LabHash">Of the lab that it was graded by now.</param>
/// <param name="Tasks">What differs.</param>
/// <param name="WasComplete">Whether it counted as complete until now.</param>
/// <param name="Lacks">Ids of tasks that the stored evidence cannot decide, because it was not collected for such a check; where there are any, nothing is changed.</param>
public sealed record RegradedEvaluation(
    Guid Evaluation, Guid Learner, DateTimeOffset TakenAt, LabVerdict Verdict, string LabHash, IReadOnlyList<TaskChange> Tasks, bool WasComplete, IReadOnlyList<string> Lacks)
{
    /// <summary>The verdict in force until now.</summary>
    public required LabVerdict Given { get; init; }

    /// <summary>The regrading that was in force when this was read; null for the first verdict.</summary>
    public Guid? Regrading { get; init; }

    /// <summary>The learner had another setup or other values than the new version gives, so no task can be decided.</summary>
    public bool HasOtherStart { get; init; }

    /// <summary>Whose cluster was looked at.</summary>
    public LabEvidence VerifiedBy { get; init; }

    /// <summary>Whether it earns a smaller share of the points than until now, or limits the earlier scores of its attempt more.</summary>
    public bool IsLower => Verdict.Points * Math.Max(1, Given.MaxPoints) < Given.Points * Math.Max(1, Verdict.MaxPoints)
        || (!IsHigher && Verdict.LossCap < (Given.LossCap ?? 1));

    /// <summary>Whether it earns a larger share.</summary>
    internal bool IsHigher => Verdict.Points * Math.Max(1, Given.MaxPoints) > Given.Points * Math.Max(1, Verdict.MaxPoints);
}
