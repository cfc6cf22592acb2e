using KafkaQuiz.Basics;

namespace KafkaQuiz.Assessment.Configs;

/// <summary>
/// Reads lines as <see cref="JavaProperties"/> does. Full-width characters and typographic quotes are read as plain ones. Stricter in one point: a line without a value's
/// separator and a key with letters that no Kafka key has are refused with their place, because they are slips.
/// </summary>
internal static class PropertiesReader
{
    public static PropertiesReading Read(string text)
    {
        var lines = new List<(string Key, string Value)>();
        foreach (var line in JavaProperties.Lines(TypedText.Plain(text).ReplaceLineEndings("\n")))
        {
            if (!line.IsParted || line.Key.Length == 0 || !line.Key.All(IsKeyCharacter)) return new([], NotALine(line.Number));
            lines.Add((line.Key, line.Value.Trim()));
        }

        return new(lines, null);
    }

    private static bool IsKeyCharacter(char c) => char.IsAsciiLetterOrDigit(c) || c is '.' or '_' or '-';

    private static LocalizedText NotALine(int line) => new(
        $"{line}번째 줄을 읽을 수 없습니다. 한 줄에 설정 하나씩 `키=값` 형식으로 적어 주세요. 예: acks=all",
        $"Line {line} cannot be read. Write one setting per line as `key=value`, for example acks=all.");
}

/// <summary>The lines in order, or what to change so that they can be read.</summary>
internal readonly record struct PropertiesReading(IReadOnlyList<(string Key, string Value)> Lines, LocalizedText? Problem);
