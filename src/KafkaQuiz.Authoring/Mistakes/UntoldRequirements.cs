using System.Text.RegularExpressions;
using KafkaQuiz.Authoring.Drafts;
using KafkaQuiz.Authoring.Recording;
using KafkaQuiz.Labs.Checks;
using KafkaQuiz.Labs.Verdicts.Rendering;

namespace KafkaQuiz.Authoring.Mistakes;

/// <summary>Lists the checks whose values are in no text, of the tasks that do not show their requirements.</summary>
internal sealed partial class UntoldRequirements(AttemptTrace solution, TaskChanges changes)
{
    private readonly LabDraft _draft = LabDraft.Of(solution.Lab.Definition);
    private readonly LabNames _names = CheckAdvisor.FindNames(solution.Lab);

    public List<Mistake> List()
    {
        List<Mistake> found = [];
        HashSet<UntoldValue> names = [];
        foreach (var (task, written) in solution.Lab.Tasks.Zip(_draft.Tasks).Where(pair => pair.First.Mode != TaskMode.Always))
        {
            if (task.ShowsRequirements) continue;

            var parts = written.Parts.Zip(TaskRequirements.ListParts(task.Check)).ToList();
            foreach (var (index, (part, check)) in parts.Index())
            {
                var values = UntoldValue.FindIn(part.SelectTexts(Fill), changes.Of(task))
                    .FindAll(value => !value.IsName || names.Add(value));
                if (values.Count == 0 || part.IsToFindOut) continue;

                var mistake = Describe(task, check, values, new(index, CanBeDropped: parts.Count > 1));
                string id = values[0].IdIn(task.Id, part);
                int uses = found.Count(other => other.Id.StartsWith(id, StringComparison.Ordinal));
                if (uses > 0) id += $"-{uses + 1}";
                found.Add(mistake with { Id = id, Outcome = _draft.Fine.Contains(id) ? MistakeOutcome.Fine : MistakeOutcome.Untold });
            }
        }

        return found;
    }

    private Mistake Describe(LabTask task, Check check, List<UntoldValue> values, UntoldRequirement requirement)
    {
        var sentence = ExpectedValues.Describe(solution.Lab, check)[0];
        var note = new LocalizedText(
            $"글에 없는 값: {LabSyntax.Codes(values.Select(value => value.Text.Ko))}",
            $"Not in the text: {LabSyntax.Codes(values.Select(value => value.Text.En))}");
        return new("", task.Id, sentence, MistakeOutcome.Untold)
        {
            Note = note,
            Requirement = requirement with
            {
                Statement = sentence.Select(_names.InProse),
                Allowed = values[^1].Required,
            },
        };
    }

    /// <summary>
    /// A text with the first seed's values. A value that is computed, or that the setup puts into the cluster, is left out: the learner is
    /// to find it.
    /// </summary>
    private string? Fill(TextRole role, string text)
    {
        string setup = string.Concat(_draft.Setup);
        bool IsGiven(Match mark) => mark.Value == "{{" || (solution.Lab.Vars.ContainsKey(mark.Groups[1].Value)
            && (role == TextRole.Name || !setup.Contains(mark.Value, StringComparison.Ordinal)));
        return Placeholder().Matches(text).All(IsGiven)
            ? Placeholder().Replace(text, mark => mark.Value == "{{" ? "{" : solution.Lab.Vars[mark.Groups[1].Value])
            : null;
    }

    [GeneratedRegex(@"\{\{|\{([^{}]*)\}")]
    private static partial Regex Placeholder();
}
