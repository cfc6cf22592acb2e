using KafkaQuiz.Content;
using KafkaQuiz.Content.Scenes;

namespace KafkaQuiz.Workbench.Playground;

/// <summary>Says what is wrong with a command that was typed in a level, by comparing it with the step's pieces.</summary>
public static class LevelMistakes
{
    private const string Background = "&";

    /// <summary>Why the line is not worth running: without the step's <c>&amp;</c>, it would only keep the learner waiting.</summary>
    /// <returns>Null if it should run.</returns>
    public static LocalizedText? FindBeforeRunning(IReadOnlyList<CommandPart> parts, string line)
    {
        if (!parts.Any(part => part.Text == Background) || line.Contains(Background, StringComparison.Ordinal)) return null;
        return new(
            "맨 끝에 “&” 조각이 빠졌습니다. 이것이 없으면 명령이 끝나지 않아 다음으로 넘어갈 수 없으므로 실행하지 않았습니다.",
            "The piece “&” is missing at the end. Without it the command would never let you go on, so it was not run.");
    }

    /// <summary>For a line that ran and missed the goal.</summary>
    public static LocalizedText Describe(IReadOnlyList<CommandPart> parts, string line)
    {
        var mistake = NameFirstDifference(parts, $" {string.Join(' ', line.Split(' ', StringSplitOptions.RemoveEmptyEntries))} ");
        return new(
            $"{mistake.Ko} 고쳐서 다시 실행하세요. Kafka를 이 명령 전의 상태로 되돌린 뒤 실행합니다.",
            $"{mistake.En} Correct it and run it again. Kafka is first put back as it was before this command.");
    }

    private static LocalizedText NameFirstDifference(IReadOnlyList<CommandPart> parts, string spaced)
    {
        if (parts.FirstOrDefault(part => !spaced.Contains($" {part.Text} ", StringComparison.Ordinal))?.Text is not { } piece)
        {
            return new(
                "조각은 모두 있지만 목표대로 되지 않았습니다. 순서가 맞는지, 더 들어간 글자는 없는지 확인하세요.",
                "Every piece is there, but the goal was not reached. Check their order, and look for anything extra.");
        }

        return spaced.Contains($" {piece} ", StringComparison.OrdinalIgnoreCase)
            ? new($"“{piece}” 조각의 대소문자가 다릅니다.", $"The piece “{piece}” differs in its capital letters.")
            : new($"“{piece}” 조각이 빠졌거나 다르게 입력되었습니다.", $"The piece “{piece}” is missing or typed differently.");
    }
}
