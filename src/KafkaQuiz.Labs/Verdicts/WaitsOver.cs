namespace KafkaQuiz.Labs.Verdicts;

/// <summary>
/// What to give the grader in order to learn what a snapshot earns if nothing changes any more: every hold has run its time, and every
/// corrected answer is judged. Both are ordinary inputs, so an evaluation that is stored with them can be regraded like any other.
/// </summary>
public static class WaitsOver
{
    public static ClusterEvidence Apply(ClusterEvidence evidence) => evidence with
    {
        WatchedFor = null,
        Earlier = null,
        Answers = evidence.Answers.ToDictionary(
            answer => answer.Key, answer => answer.Value with { CountsFrom = null }, StringComparer.Ordinal),
    };

    /// <summary>Every hold is moved back, because a task may begin to hold when the one before it is done.</summary>
    /// <param name="memory">As grading the snapshot has left it.</param>
    /// <param name="lab">The graded lab.</param>
    /// <param name="takenAt">Of the snapshot.</param>
    public static LabMemory Apply(LabMemory memory, Lab lab, DateTimeOffset takenAt)
    {
        var tasks = new Dictionary<string, TaskMemory>(memory.Tasks, StringComparer.Ordinal);
        foreach (var task in lab.Tasks.Where(task => task.Hold > TimeSpan.Zero && task.Mode != TaskMode.Always))
        {
            var kept = tasks.GetValueOrDefault(task.Id) ?? new TaskMemory(null, null);
            if (kept is { DoneAt: not null, HoldsSince: not null, Again: not true }) continue;
            tasks[task.Id] = kept with { HoldsSince = takenAt - task.Hold, Again = kept.DoneAt is null ? null : true };
        }

        return memory with { Tasks = tasks };
    }
}
