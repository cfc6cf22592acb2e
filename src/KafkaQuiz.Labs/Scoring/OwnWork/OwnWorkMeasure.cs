using KafkaQuiz.Labs.Checks;
using KafkaQuiz.Labs.Verdicts;

namespace KafkaQuiz.Labs.Scoring.OwnWork;

/// <summary>
/// <c>marking: own-work</c>: a task earns the mean of its rows, even while it waits for another. <see cref="RowLedger"/> says what a row
/// has earned.
/// </summary>
/// <param name="lab">The graded lab.</param>
/// <param name="scene">The snapshot.</param>
/// <param name="verdicts">By task id. Earlier tasks have their points.</param>
/// <param name="memory">By task id. The progress of the rows is written to it.</param>
internal sealed class OwnWorkMeasure(
    Lab lab, Scene scene, IReadOnlyDictionary<string, TaskVerdict> verdicts, Dictionary<string, TaskMemory> memory) : IWorkMeasure
{
    private readonly RowLedger _ledger = new(scene, FindStart(lab, scene), lab.Definition.Cluster.Machine);

    /// <summary>By task id: the task whose work in this snapshot moves its stand-in mark.</summary>
    private readonly Dictionary<string, LabTask> _movedBy = new(StringComparer.Ordinal);

    public Award? Measure(LabTask task, TaskVerdict verdict)
    {
        var rows = TaskRow.List(lab, task);
        if (rows.Count == 0) return null;

        // After a regrade, the task may have other rows than those that were remembered.
        var remembered = memory.GetValueOrDefault(task.Id);
        var before = remembered?.Work is { } work && work.Rows.Count == rows.Count ? work : null;
        _ledger.Open(rows, verdict.IsAccepted ? before?.Rows : before?.OwnRows);
        var beforeAcceptance = verdict.IsAccepted ? before?.OwnRows ?? [.. rows.Select(_ledger.Find)] : null;
        if (verdict.State == TaskState.Done) _ledger.Complete(rows);
        else if (verdict.State != TaskState.Broken) _ledger.Update(rows, Read(task, rows, verdict));
        var goals = _ledger.Close(rows);

        var after = new WorkMemory([.. rows.Select(_ledger.Find)])
        {
            Mark = UpdateMark(task, rows, before?.Mark),
            BeforeAcceptance = beforeAcceptance,
        };
        bool isSame = before is not null && before.Rows.SequenceEqual(after.Rows) && ReferenceEquals(before.Mark, after.Mark)
            && ReferenceEquals(before.BeforeAcceptance, after.BeforeAcceptance);
        if (!isSame) memory[task.Id] = (remembered ?? new TaskMemory(null, null)) with { Work = after };
        return verdict.State is TaskState.Done or TaskState.Broken ? null : Sum(goals.ConvertAll(_ledger.Find), verdict);
    }

    /// <summary>At the start, nothing has happened since any task.</summary>
    private static Scene? FindStart(Lab lab, Scene scene) => ReachedGoals.FindStart(lab, scene.Baseline) is { } start
        ? start with { Marks = lab.Tasks.ToDictionary(task => task.Id, _ => start.Now, StringComparer.Ordinal) }
        : null;

    private static Award? Sum(List<RowMemory?> goals, TaskVerdict verdict)
    {
        if (goals.Count == 0) return null;

        decimal share = goals.Average(goal => goal?.Earned ?? 0);
        if (goals.Exists(goal => goal is { FollowsThrough: true })) return new Award(share, CreditReason.FollowThrough);
        return share == 1 && verdict.State == TaskState.Waiting
            ? new Award(1, CreditReason.Independent)
            : new Award(Math.Min(share, LabScorer.MaxShareOfOpenTask));
    }

    private List<RowReading?> Read(LabTask task, IReadOnlyList<TaskRow> rows, TaskVerdict verdict)
    {
        bool lacksMark = task.Check.Everything().SelectMany(check => check.Marks).Any(id => !scene.Marks.ContainsKey(id));
        var seen = lacksMark ? CheckGrading.Evaluate(task.Check, scene with { Marks = ListMarks() }) : verdict.Check;
        var parts = task.Check is AllOf ? seen.Parts : [seen];

        bool Counts(TaskRow row) =>
            !IsMereEntry(row, rows) && (verdict.State != TaskState.Waiting || !(IsGuess(row) || IsPassedOver(row)));
        return [.. rows.Zip(parts, (row, part) => Counts(row) ? RowReading.From(row.Check, part) : null)];
    }

    /// <summary>Having typed something is no work where the task also judges what was typed.</summary>
    private static bool IsMereEntry(TaskRow row, IReadOnlyList<TaskRow> rows) =>
        row.Check is AnswerGiven && rows.Any(other => other.Check is not AnswerGiven && other.Check.NeedsAnswer());

    /// <summary>An answer about a cluster that the learner has not worked on.</summary>
    private bool IsGuess(TaskRow row) => row.Check.NeedsAnswer() && verdicts.Values.All(verdict => verdict.Points == 0);

    /// <summary>The learner has left out the task before it and gone on to a later one, to which further changes then belong.</summary>
    private bool IsPassedOver(TaskRow row) => _ledger.Find(row) is { Best: 0 }
        && row.Task.After.All(id => verdicts[id].Points == 0)
        && lab.Tasks.Any(later => TaskRow.List(lab, later)
            .Zip(memory.GetValueOrDefault(later.Id)?.Work?.Rows ?? [])
            .Any(pair => pair.Second?.Best == 1 && pair.First.Earlier.Contains(row)));

    /// <summary>What is counted since an unfinished task is counted from the learner's latest work on it, or on the tasks before it.</summary>
    private Dictionary<string, ClusterEvidence> ListMarks()
    {
        var marks = new Dictionary<string, ClusterEvidence>(scene.Marks, StringComparer.Ordinal);
        foreach (var task in lab.Tasks)
        {
            if ((memory.GetValueOrDefault(task.Id)?.Work?.Mark ?? scene.Baseline) is { } standIn) marks.TryAdd(task.Id, standIn);
        }

        return marks;
    }

    private ClusterEvidence? UpdateMark(LabTask task, IReadOnlyList<TaskRow> rows, ClusterEvidence? present)
    {
        // Going back to correct an earlier task must not move the mark of one that the learner has worked on.
        var mover = rows.Any(_ledger.HasAdvanced) ? task
            : rows.Any(row => _ledger.Find(row)?.Best > 0) ? null
            : task.After.Select(id => _movedBy.GetValueOrDefault(id)).LastOrDefault(earlier => earlier is not null);
        if (mover is not null) _movedBy[task.Id] = mover;

        if (scene.Marks.ContainsKey(task.Id)) return null;
        if (mover is null || !lab.Tasks.SelectMany(other => other.Check.Everything()).Any(check => check.Marks.Contains(task.Id)))
            return present;

        var needs = EvidenceNeeds.OfMarks(lab);
        var mark = Mark.Of(scene.Now, needs, mover);
        return Mark.IsWhole(mark, needs) ? mark : present;
    }
}
