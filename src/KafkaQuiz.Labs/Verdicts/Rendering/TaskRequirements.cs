using KafkaQuiz.Content;
using KafkaQuiz.Labs.Checks;
using KafkaQuiz.Labs.Checks.Kinds;

namespace KafkaQuiz.Labs.Verdicts.Rendering;

/// <summary>What a learner reads below a task's text. It is generated from the checks, so it cannot differ from what is graded.</summary>
public static class TaskRequirements
{
    private static readonly LocalizedText afterQuestion =
        new("질문이 있는 앞 단계를 완료하면 표시됩니다.", "Shown once the earlier task with a question is done.");

    private static readonly LocalizedText toFindOut = new("직접 알아내야 하는 조건이 있습니다.", "There is something for you to find out.");

    /// <summary>A plain-text sentence for each check; none unless the task has <see cref="LabTask.ShowsRequirements"/>.</summary>
    /// <param name="lab">With the learner's variables.</param>
    /// <param name="task">One of its tasks.</param>
    /// <param name="memory">The learner's progress, so that no open question is answered here. Null for an author's preview.</param>
    public static IReadOnlyList<LocalizedText> List(Lab lab, LabTask task, LabMemory? memory)
    {
        if (!task.ShowsRequirements) return [];

        // A question has its own field.
        var parts = ListParts(TypedOrder.Apply(task.Check, lab)).Where(part => !part.NeedsAnswer()).ToList();
        if (parts.Count == 0) return [];

        bool IsOpen(LabTask other) => memory is not null && memory.Tasks.GetValueOrDefault(other.Id)?.DoneAt is null;
        var asking = lab.Tasks.Where(other => other.Check.NeedsAnswer() && IsOpen(other)).ToList();
        if (TaskStatement.ListWithPrerequisites(lab, task).Skip(1).Any(asking.Contains)) return [afterQuestion];

        var askedNames = asking.Count == 0 ? [] : AskedValues.ListAskedNames(lab, asking.SelectMany(other => other.Check.Everything()));
        var reader = new TemplateReader((kind, _) => IsRequiredValue(kind))
        {
            Tasks = lab.Tasks,
            MaskNames = text => AskedValues.MaskNames(text, askedNames),
        };
        var listed = parts.FindAll(part => IsListed(task, part));
        var sentences = listed
            .Select(part => reader.Render(RequirementWords.DescribeSpread(part, listed) ?? CheckKinds.For(part).DescribeRequirement(part)))
            .Distinct()
            .ToList();
        if (parts.Exists(part => !IsListed(task, part))) sentences.Add(toFindOut);
        return sentences;
    }

    /// <summary>The checks that must all hold. What is below <c>any</c> or <c>not</c> is not required by itself.</summary>
    internal static IEnumerable<Check> ListParts(Check check) => check is AllOf all ? all.Parts.SelectMany(ListParts) : [check];

    /// <summary>Whether the learner is told every value of a check, so that its verdict need hide none.</summary>
    internal static bool IsListed(LabTask task, Check check) =>
        task.ShowsRequirements && !check.NeedsAnswer() && !check.Everything().Any(part => part.IsToFindOut);

    internal static bool IsRequiredValue(SlotKind kind) => kind is SlotKind.Wanted or SlotKind.Amount;
}
