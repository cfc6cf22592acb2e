using System.Text.RegularExpressions;
using KafkaQuiz.Authoring.Drafts;

namespace KafkaQuiz.Authoring.Recording;

/// <summary>Variables are numbered as their names appear, so after a task is recorded again, <c>{topic2}</c> may be another topic.</summary>
internal sealed partial class RenamedVariables(IReadOnlyList<DraftVariable> before, IReadOnlyList<DraftVariable> after)
{
    /// <summary>Lets the language that the form does not show speak of the same topics and groups as before.</summary>
    public LabDraft ApplyToTranslation(LabDraft lab, bool formIsKorean)
    {
        return lab with { Page = Apply(lab.Page), Tasks = [.. lab.Tasks.Select(task => task with { Ask = Apply(task.Ask) })] };

        LocalizedText? Apply(LocalizedText? text)
        {
            if (text is null or { IsSame: true }) return text;
            return formIsKorean ? new(text.Ko, Rename(text.En)) : new(Rename(text.Ko), text.En);
        }
    }

    private string Rename(string text) => Mark().Replace(text, mark =>
    {
        if (before.FirstOrDefault(variable => variable.Name == mark.Groups["name"].Value)?.Stem is not { } stem) return mark.Value;
        var renamed = after.FirstOrDefault(variable => variable.Stem == stem);
        return renamed is null ? stem : $"{{{renamed.Name}{mark.Groups["raw"].Value}}}";
    });

    // An escaped brace is matched too, so that it opens no mark.
    [GeneratedRegex(@"\{\{|\{(?<name>\w+)(?<raw>:raw)?\}")]
    private static partial Regex Mark();
}
