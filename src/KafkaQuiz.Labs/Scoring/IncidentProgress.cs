using KafkaQuiz.Content.Labs.Incidents;
using KafkaQuiz.Labs.Checks;
using KafkaQuiz.Labs.Verdicts;

namespace KafkaQuiz.Labs.Scoring;

/// <summary>How far an incident is resolved. Learners see their points at once, so these must not reveal the cause.</summary>
internal sealed class IncidentProgress(
    IncidentScheme scheme, string cause, IncidentSeen seen, IReadOnlyDictionary<string, AnswerSeen> answers) : IWorkMeasure
{
    /// <summary>How far it is from a remedy to a healthy service when all events flow again, and only redundancy is missing.</summary>
    private const decimal Flowing = 0.75m;

    /// <summary>What <c>no-damage</c> keeps at most if finished events were processed again.</summary>
    private const decimal FewRepeats = 0.5m;

    /// <summary>A backlog changes all the time, and points must not.</summary>
    private const int BacklogSteps = 4;

    private bool HasNamedCause => IncidentDiagnosis.IsFinal(answers)
        && answers[IncidentTasks.CauseAnswer] is { Changes: null or 0 } answer
        && answer.Text == cause;

    public Award? Measure(LabTask task, TaskVerdict verdict) => task.Check switch
    {
        _ when verdict.State == TaskState.Done || answers.ContainsKey(IncidentTasks.GaveUp) => null,
        RecoveryCheck => MeasureRepair(),
        NoDamageCheck check when IsHarmless(check) => MeasureRepair(),
        NoDamageCheck check when verdict.State == TaskState.Open && HasOnlyJustifiedRisks(check) => MeasureRepeats(),
        DiagnosisCheck when HasNamedCause && !answers.ContainsKey(IncidentTasks.WrongBefore) => new Award(scheme.CauseOnly),
        _ => null,
    };

    private Award? MeasureRepair()
    {
        // Some symptoms come and go by themselves, so a quiet minute is no sign of work.
        if (!seen.HasRemedy) return null;
        if (seen is { Symptoms.Count: 0, CauseRemains: false } && seen.HealthyFor > TimeSpan.Zero) return new Award(scheme.Healthy);
        if (seen is { Symptoms: [IncidentSymptom.Fragile], CauseRemains: false }) return AwardProgress(Flowing);
        return HasNamedCause ? AwardProgress(Flowing * MeasureClearedBacklog()) : null;
    }

    private Award AwardProgress(decimal progress) => new(scheme.Remedy + (Math.Max(0, scheme.Healthy - scheme.Remedy) * progress));

    /// <summary>While the cause remains, a backlog that shrinks will grow again.</summary>
    private decimal MeasureClearedBacklog()
    {
        bool isOnlyLate = seen.Symptoms.All(symptom => symptom is IncidentSymptom.Delayed or IncidentSymptom.Fragile);
        if (!isOnlyLate || seen.CauseRemains || seen.Waiting >= seen.MaxWaiting) return 0;
        return Math.Floor((decimal)(seen.MaxWaiting - seen.Waiting) * BacklogSteps / seen.MaxWaiting) / BacklogSteps;
    }

    private Award? MeasureRepeats() => seen.Damage is [{ Kind: IncidentDamage.Replayed }] && scheme.Healthy > 0
        ? new Award(FewRepeats * (1 - DamageSeverity.Measure(seen.Damage)))
        : null;

    private bool IsHarmless(NoDamageCheck check) => seen.Damage.Count == 0 && HasOnlyJustifiedRisks(check);

    /// <summary>That a risk is justified would point to the cause, so it counts only for a learner who knows that.</summary>
    private bool HasOnlyJustifiedRisks(NoDamageCheck check) => seen.Risks.All(risk => HasNamedCause && check.Justified.Contains(risk));
}
