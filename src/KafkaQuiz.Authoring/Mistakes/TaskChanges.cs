using KafkaQuiz.Authoring.Drafts;
using KafkaQuiz.Authoring.Recording;
using KafkaQuiz.Authoring.Recording.Evidence;
using KafkaQuiz.Content.Labs.Steps;
using KafkaQuiz.Labs.Evidence;

namespace KafkaQuiz.Authoring.Mistakes;

/// <summary>What the solution did for each task, with the texts that a learner has read by then.</summary>
internal sealed class TaskChanges
{
    private readonly AttemptTrace _solution;
    private readonly Dictionary<int, StateChange> _byPosition = [];

    public TaskChanges(AttemptTrace solution)
    {
        _solution = solution;
        var lab = solution.Lab;
        var needs = EvidenceNeeds.Of(lab);
        string material = string.Join('\n', lab.Setup.OfType<WriteFile>().Select(file => file.Text).Prepend(InBothLanguages(lab.Page)));
        foreach (var (from, to) in solution.Checkpoints.Zip(solution.Checkpoints.Skip(1)))
        {
            var steps = lab.Solution.Where((_, index) => index > from.Key && index <= to.Key).OfType<ConsoleStep>().ToList();
            var earlier = lab.Tasks.Where(task => solution.PositionOf(task.Id) < to.Key).ToList();
            var change = new StateChange(from.Value.State, to.Value.State)
            {
                Start = solution.Start.State,
                PreviousTask = earlier.LastOrDefault()?.Id,
                Commands = string.Join('\n', steps.Select(step => step.Run)),
                Typed = string.Join('\n', steps.Select(step => $"{step.Run}\n{step.Input}")),
                Ask = JoinTexts(lab.Tasks.Where(task => solution.PositionOf(task.Id) == to.Key)),
                Material = material,
                Given = $"{material}\n{JoinTexts(earlier)}",
                ManagedGroups = [.. needs.Groups.Concat(needs.Commits)],
            };
            _byPosition[to.Key] = ListShownChecks(to.Key) is { Count: > 0 } shown
                ? new WrittenChoices(new(shown, CheckAdvisor.FindNames(lab))).ApplyTo(change, _byPosition.GetValueOrDefault(from.Key))
                : change;
        }
    }

    public StateChange Of(LabTask task) => _byPosition[_solution.PositionOf(task.Id)];

    /// <summary>The task in which a mutant has another result, at the first checkpoint where it differs from the solution.</summary>
    /// <returns>Null if it differs only in what learners choose freely, such as the text of a message.</returns>
    public string? FindUnmetTask(AttemptTrace mutant, int position)
    {
        var change = _byPosition[position];
        int from = mutant.Checkpoints.Keys.Last(key => key < position);
        var state = ReadState(mutant, position);
        if (UncheckedWork.DiffersInUncheckedQuota(state, change.After)) return _solution.TaskAt(position);

        bool IsUnmet(ProposedCheck check) =>
            !check.HoldsIn(state, change) && check.HoldsIn(change.After, change) && !IsAllowed(check, position, state);
        if (change.HasText && CheckProposals.Asked(change).Exists(IsUnmet)) return _solution.TaskAt(position);

        // A lenient check is met before its task's last step, so these steps may also do what was left of the task before.
        if (_byPosition.GetValueOrDefault(from) is not { HasText: true } previous) return null;
        var done = CheckProposals.Asked(previous).Select(check => check.Id);
        var left = CheckProposals.Asked(change with { Ask = previous.Ask }).ExceptBy(done, check => check.Id);
        return left.Any(IsUnmet) ? _solution.TaskAt(from) : null;
    }

    /// <summary>A mutant's state, in which the solution's proposals can be measured. Each replay numbers its journal itself.</summary>
    public static RecordedEvidence ReadState(AttemptTrace mutant, int position)
    {
        var before = mutant.Checkpoints.Last(point => point.Key < position).Value.State;
        var state = mutant.Checkpoints[position].State;
        return state with { Journal = [.. state.JournalSince(before).Select(entry => entry with { Last = long.MaxValue })] };
    }

    public static string InBothLanguages(LocalizedText text) => text.IsSame ? text.Ko : $"{text.Ko}\n\n{text.En}";

    /// <summary>A range that learners read below the task is the author's answer already.</summary>
    private bool IsAllowed(ProposedCheck proposal, int position, RecordedEvidence state)
    {
        var (names, change) = (CheckAdvisor.FindNames(_solution.Lab), _byPosition[position]);
        var row = change.Decide(proposal);
        return new WrittenTask(ListShownChecks(position), names).Find(row) is { } choice && row.With(choice).HoldsIn(state);
    }

    private List<RowRequirement> ListShownChecks(int position) =>
    [
        .. _solution.Lab.Tasks.Where(task => task.ShowsRequirements && _solution.PositionOf(task.Id) == position)
            .SelectMany(task => LabDraft.Of(_solution.Lab.Definition).FindTask(task.Id)!.Check!.ListRequirements()),
    ];

    private static string JoinTexts(IEnumerable<LabTask> tasks) => string.Join("\n\n", tasks.Select(task => InBothLanguages(task.Ask)));
}
