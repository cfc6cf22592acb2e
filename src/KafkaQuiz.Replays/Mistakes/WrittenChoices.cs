using System.Text.Json.Nodes;
using KafkaQuiz.Bench.Recording;
using KafkaQuiz.Bench.Recording.Proposals;

namespace KafkaQuiz.Replays.Mistakes;

/// <summary>Reads an author's choices back from a task's checks, so that a replay has the same rows as the recorder had.</summary>
/// <param name="names">The lab's variables.</param>
/// <param name="written">The parts of the task's check.</param>
internal sealed class WrittenChoices(LabNames names, List<JsonObject> written)
{
    public StateChange ApplyTo(StateChange change, StateChange? previous)
    {
        if (previous is null) return Read(change);
        change = change with { EarlierChecks = [.. previous.EarlierChecks, .. ListTicked(previous)] };

        // After a free number of records the recorder counts only new ones, but a task that was edited in YAML may still count all.
        var countingNew = Read(change with { Spare = RecordNeeds.ListSpare(previous) });
        var countingAll = Read(change);
        return ListTicked(countingNew).Count >= ListTicked(countingAll).Count ? countingNew : countingAll;
    }

    private static List<ProposedCheck> ListTicked(StateChange change) =>
        [.. CheckProposals.For(change).Select(change.Decide).Where(row => row.IsTicked).Select(row => row.Adjusted)];

    /// <summary>One row at a time, because a choice changes the rows that follow it.</summary>
    private StateChange Read(StateChange change)
    {
        Dictionary<string, CheckChoice> choices = [];
        change = change with { Choices = choices };
        var proposals = CheckProposals.For(change);
        while (proposals.FirstOrDefault(proposal => !choices.ContainsKey(proposal.Id)) is { } next)
        {
            var choice = choices[next.Id] = SavedChoices.FindChoice(change.Decide(next), change, names, written) ?? new(IsTicked: false);
            if (choice != new CheckChoice(next.IsRecommended)) proposals = CheckProposals.For(change);
        }

        return change;
    }
}
