using KafkaQuiz.Content.Labs.Steps;
using KafkaQuiz.Labs.Checks;
using KafkaQuiz.Labs.Scoring;

namespace KafkaQuiz.Labs.Verdicts;

/// <summary>
/// The data that an attempt has lost, according to the caps with <c>loss</c>. A loss is kept in the grader's memory, so only an undo or a
/// restart ends it. What is deleted after the lab was passed is no loss.
/// </summary>
internal sealed class DataLosses(Lab lab, LabMemory memory, Scene scene, ConditionCache conditions)
{
    private static readonly Phrase wayBack = new(
        "유실된 데이터는 설정을 고치거나 다시 보내도 복구되지 않습니다. 통과하려면 실습을 되돌리거나 다시 시작해야 합니다.",
        "Correcting a setting or resending does not bring lost data back. Only an undo or a restart of the lab does.");

    /// <summary>Kafka's default retention, less a day for prepared records with earlier timestamps.</summary>
    private static readonly TimeSpan shortestLife = TimeSpan.FromDays(6);

    /// <summary>By the id of a task that a loss breaks.</summary>
    private readonly Dictionary<string, decimal> _severities = new(StringComparer.Ordinal);

    /// <summary>Whether an earlier snapshot found all tasks done.</summary>
    public bool WasPassed { get; } = memory.NeverAllDone != true && WasEachDone(lab, memory.Tasks);

    /// <summary>
    /// The lab is so old that its records may have expired while the learner was away, which must not lower a score. That cannot happen on
    /// the server's practice clusters, whose clock stands still meanwhile, unless an earlier version started the lab.
    /// </summary>
    private bool MayHaveExpired =>
        scene.Baseline is { Form: < 4 } or { Cluster.Value.IsPractice: not null }
        && scene.Now.TakenAt - scene.Baseline.TakenAt > shortestLife;

    /// <summary>A learner's own cluster can be graded before the setup has run. Its topics are then missing, but not lost.</summary>
    private bool IsUnprepared =>
        lab.Setup.OfType<CreateTopic>().Any(step => scene.Baseline?.Topics.GetValueOrDefault(step.Topic) is { Value: null, Fault: null });

    /// <summary>The <see cref="LossSeverity"/> of the loss that breaks this task; null if none does.</summary>
    public decimal? FindSeverity(string taskId) => _severities.TryGetValue(taskId, out decimal severity) ? severity : null;

    /// <summary>The loss to remember for a task: the first that was seen, unless it has grown since; or null.</summary>
    public Violation? Find(LabTask task)
    {
        // After a regrade, the task may no longer have the cap that recorded a loss.
        if (task.Scheme?.Cap is not { IsLoss: true, When: { } when }) return null;
        var remembered = memory.Tasks.GetValueOrDefault(task.Id)?.Loss;
        if (remembered is { Severity: null }) return remembered;
        if (WasPassed || MayHaveExpired || !conditions.Holds(when) || IsUnprepared) return remembered;

        decimal severity = new LossSeverity(conditions).Measure(when);
        if (severity <= remembered?.Severity) return remembered;
        var loss = Violation.From(CheckGrading.Evaluate(when, scene), remembered?.At ?? scene.Now.TakenAt);
        return loss with { Severity = severity < LossSeverity.Total ? severity : null };
    }

    /// <summary>The verdict on a task whose data is lost, whatever its check says now.</summary>
    public TaskVerdict Break(TaskVerdict verdict, Violation loss)
    {
        _severities[verdict.Id] = loss.Severity ?? LossSeverity.Total;
        var check = loss.Override(verdict.Check) with { Report = Words.Join(loss.ReadReport(), wayBack) };
        return verdict with { State = TaskState.Broken, Points = 0, Check = check, HoldLeft = null, BrokenAt = loss.At, IsDeadEnd = true };
    }

    /// <summary>The value of <see cref="LabMemory.NeverAllDone"/> after this snapshot.</summary>
    public bool? UpdateNeverAllDone(IReadOnlyDictionary<string, TaskMemory> remembered, IEnumerable<TaskVerdict> verdicts) =>
        !WasPassed && WasEachDone(lab, remembered) && verdicts.Any(verdict => verdict.State != TaskState.Done) ? true : null;

    private static bool WasEachDone(Lab lab, IReadOnlyDictionary<string, TaskMemory> tasks) =>
        lab.Tasks.All(task => tasks.GetValueOrDefault(task.Id)?.DoneAt is not null);
}
