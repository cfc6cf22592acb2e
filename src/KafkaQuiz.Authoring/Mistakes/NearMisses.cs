using KafkaQuiz.Authoring.Drafts;
using KafkaQuiz.Authoring.Recording;
using KafkaQuiz.Authoring.Recording.Evidence;
using KafkaQuiz.Content.Labs.Checks;
using KafkaQuiz.Labs.Checks;

namespace KafkaQuiz.Authoring.Mistakes;

/// <summary>A change that makes a task require less.</summary>
/// <param name="Parts">Indexes among the parts of the task's check.</param>
/// <param name="Check">What replaces them; null if they are dropped.</param>
/// <param name="Sentence">The new requirement, or the dropped one.</param>
internal sealed record Widening(IReadOnlyList<int> Parts, WrittenCheck? Check, LocalizedText Sentence);

/// <summary>Works out how a task would accept a mutant that it refuses, in case its author calls that one right.</summary>
internal sealed class NearMisses(AttemptTrace solution, TaskChanges changes)
{
    private readonly LabNames _names = CheckAdvisor.FindNames(solution.Lab);

    /// <returns>Null if a failing check cannot be widened, or the task would then need no work.</returns>
    public List<Widening>? FindWidenings(string taskId, AttemptTrace mutant)
    {
        var task = solution.Lab.Tasks.First(task => task.Id == taskId);
        int position = solution.PositionOf(taskId);
        if (mutant.Checkpoints[position].Task(taskId) is not { } verdict) return null;

        var failing = ListVerdicts(task.Check, verdict.Check).Index()
            .Where(part => part.Item.Outcome == CheckOutcome.Fails).Select(part => part.Index).ToHashSet();
        var (change, state) = (changes.Of(task), TaskChanges.ReadState(mutant, position));
        List<Widening> widenings = [];
        bool needsWork = false;
        foreach (var (row, parts) in ListRows(taskId, change))
        {
            var remaining = row.Adjusted;
            if (failing.RemoveWhere(parts.Contains) > 0)
            {
                remaining = Widen(row.Adjusted, state, change);
                var written = remaining is null ? null : _names.InCheck(remaining.Write());
                widenings.Add(new(parts, written, (remaining ?? row.Adjusted).Sentence));
            }

            needsWork |= remaining?.HoldsIn(change.Before, change) == false;
        }

        return failing.Count == 0 && widenings.Count > 0 && needsWork ? widenings : null;
    }

    /// <returns>Null if nothing of the check would be left.</returns>
    private static ProposedCheck? Widen(ProposedCheck check, RecordedEvidence state, StateChange change)
    {
        if (check.Amount is not { } amount || check.Measure(state, change) is not { } value)
            return check.AnyValue?.HoldsIn(state, change) == true ? check.AnyValue : null;

        var wider = amount.Including(value);
        if (wider == amount || wider == Amount.AtLeast(0)) return null;

        // No range helps if something else is wrong, as with a setting that was left at its default.
        var widened = check with { Amount = wider };
        return widened.HoldsIn(state, change) ? widened : null;
    }

    private static IEnumerable<CheckVerdict> ListVerdicts(Check check, CheckVerdict verdict) =>
        check is AllOf all ? all.Parts.Zip(verdict.Parts, ListVerdicts).SelectMany(parts => parts) : [verdict];

    /// <summary>The recorder's rows that the task's checks consist of. A row has the sentence, and may stand for several checks.</summary>
    private IEnumerable<(DecidedCheck Row, List<int> Parts)> ListRows(string taskId, StateChange change)
    {
        var requirements = LabDraft.Of(solution.Lab.Definition).FindTask(taskId)!.Check!.ListRequirements();
        var written = new WrittenTask(requirements, _names);
        HashSet<int> taken = [];
        foreach (var proposal in CheckProposals.For(change))
        {
            if (written.Find(change.Decide(proposal)) is not { } choice) continue;

            var row = new DecidedCheck(proposal, choice, change);
            var parts = _names.InCheck(row.Adjusted.Write()).ListRequirements()
                .Select(own => requirements.FindIndex(own.RequiresSameAs)).Where(taken.Add).ToList();
            if (parts.Count > 0) yield return (row, parts);
        }
    }
}
