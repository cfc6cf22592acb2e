namespace KafkaQuiz.Assessment.Configs;

/// <summary>What people write around a value although a properties file takes it for a part of the value.</summary>
internal static class ValueSlips
{
    /// <summary>The slip in words that help; null where the value has none.</summary>
    public static LocalizedText? Of(Setting setting)
    {
        string value = setting.Value.Trim();
        if (value is [var first and ('"' or '\''), .. var inside, var last] && first == last)
        {
            return new(
                $"설정 파일에서는 따옴표도 값의 일부입니다. `{setting.Key}={inside}`처럼 따옴표 없이 적으세요.",
                $"In a properties file the quotes are part of the value. Write `{setting.Key}={inside}` without them.");
        }

        int comment = value.IndexOf(" #", StringComparison.Ordinal);
        if (comment > 0)
        {
            return new(
                $"값 뒤에 쓴 `{value[comment..].Trim()}`도 값의 일부가 됩니다. 주석은 `#`으로 시작하는 줄에 따로 적으세요.",
                $"`{value[comment..].Trim()}` after the value becomes part of it. Put comments on their own lines, starting with `#`.");
        }

        return value is [.., ';'] && !value.Contains(' ', StringComparison.Ordinal)
            ? new("값 끝의 `;`도 값의 일부가 됩니다. 지워 주세요.", "The `;` at the end becomes part of the value. Remove it.")
            : null;
    }
}
