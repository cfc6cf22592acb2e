using KafkaQuiz.Content.Labs;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Labs.Verdicts;

namespace KafkaQuiz.Labs.Scoring;

/// <summary>Applies a lab's marking scheme once the states of its tasks are known. It changes points, and never a state.</summary>
internal static class LabScoring
{
    private const decimal MaxShareOfOpenTask = 0.99m;

    /// <summary>Updates <paramref name="verdicts"/> and <paramref name="memory"/>, which are by task id.</summary>
    public static void Apply(
        Lab lab,
        ClusterEvidence evidence,
        ConditionCache conditions,
        Dictionary<string, TaskVerdict> verdicts,
        Dictionary<string, TaskMemory> memory)
    {
        IMarker marker = lab.Incident is { Scheme: { } scheme } incident && evidence.Incident?.Value is { } seen
            ? new IncidentMarker(scheme, incident.Cause.Id, seen, evidence.Answers)
            : new TaskMarker(lab, evidence, conditions, verdicts, memory);
        var unfinished = lab.TasksInMarkingOrder.Where(task => verdicts[task.Id].State != TaskState.Done).ToList();
        if (unfinished.Count == 0) return;

        foreach (var task in unfinished)
        {
            var verdict = verdicts[task.Id];
            if (marker.Mark(task, verdict) is not { } award) continue;
            verdicts[task.Id] = verdict with
            {
                Points = RoundDown(task.Points * award.Share),
                CreditReason = award.Share > 0 ? award.Reason : null,
                IsKnownMistake = verdict.Hint is not null && TaskMarker.FindHintShare(task.Scheme, conditions) is not null,
            };
        }

        // Full marks mean a pass, whatever the shares add up to.
        if (unfinished.TrueForAll(task => verdicts[task.Id].Points == task.Points))
        {
            var first = unfinished[0];
            verdicts[first.Id] = verdicts[first.Id] with { Points = RoundDown(first.Points * MaxShareOfOpenTask) };
        }
    }

    public static decimal RoundDown(decimal points) => Math.Round(points, 2, MidpointRounding.ToZero);
}
