using KafkaQuiz.Authoring.Drafts;
using KafkaQuiz.Authoring.Recording;

namespace KafkaQuiz.Authoring.Mistakes;

/// <summary>A hint for the state that some generated mistakes lead to. It names their options, and no values.</summary>
internal sealed record GeneratedHint(string Task, WrittenCheck When, LocalizedText Say, IReadOnlyList<string> Mistakes);

internal static class GeneratedHints
{
    private const int MaxOfTask = 4;
    private const string English = "Check whether your command lacks this option or setting, or has a wrong value for it: ";

    /// <summary>For the mistakes that the lab catches, but has no hint for.</summary>
    public static IEnumerable<GeneratedHint> For(MistakeReport report) => report.Mistakes
        .Where(mistake => mistake is { Outcome: MistakeOutcome.Caught, Hint: null, Subject: not null, HintCondition: not null })
        .GroupBy(mistake => mistake.Task)
        .SelectMany(ofTask => ofTask.GroupBy(mistake => mistake.HintCondition!.Check.Fingerprint).Take(MaxOfTask))
        .Select(alike => Write([.. alike]));

    /// <summary>Removes those that their author has not reworded.</summary>
    public static LabDraft RemoveFrom(LabDraft lab)
    {
        static bool IsOwn(DraftHint hint) => !hint.Say.En.StartsWith(English, StringComparison.Ordinal);
        return lab with { Tasks = [.. lab.Tasks.Select(task => task with { Hints = [.. task.Hints.Where(IsOwn)] })] };
    }

    private static GeneratedHint Write(List<Mistake> alike)
    {
        string options = LabNames.Escape(LabSyntax.Codes(alike.Select(mistake => mistake.Subject!).Distinct()));
        LocalizedText say = new(
            $"명령에서 다음 옵션이나 설정을 빠뜨리거나 값을 잘못 쓰지 않았는지 확인하세요: {options}",
            English + options);
        return new(alike[0].Task, alike[0].HintCondition!.Check, say, alike.ConvertAll(mistake => mistake.Id));
    }
}
