using KafkaQuiz.Assessment.Grading;
using KafkaQuiz.Assessment.Texts;

namespace KafkaQuiz.Assessment.Configs;

/// <summary>Judges given settings against right ones, key by key.</summary>
internal static class ConfigComparison
{
    private static readonly LocalizedText tooMuch = new("문제에서 요구하지 않은 설정입니다.", "The question does not ask for this setting.");

    /// <summary>One verdict for each setting of the answer, then one for each too many (unless they are allowed).</summary>
    public static IReadOnlyList<PartVerdict> Compare(
        SortedDictionary<string, Setting> answer,
        SortedDictionary<string, Setting> given,
        IReadOnlyCollection<string> anyValue,
        bool extraAllowed)
    {
        var parts = new List<PartVerdict>();
        foreach (var (name, wanted) in answer)
        {
            var typed = given.GetValueOrDefault(name);
            bool right = typed is not null && (anyValue.Contains(name) || typed.Meaning == wanted.Meaning);
            parts.Add(new(wanted.Key, right, right || typed is null ? null : ValueSlips.Of(typed))
            {
                Given = typed is null ? null : LocalizedText.Same(typed.Key == wanted.Key ? typed.Value : $"{typed.Key}={typed.Value}"),
                Expected = LocalizedText.Same(wanted.Value),
            });
        }

        if (extraAllowed) return parts;
        string[] missing = [.. answer.Where(setting => !given.ContainsKey(setting.Key)).Select(setting => setting.Value.Key)];
        parts.AddRange(given.Where(setting => !answer.ContainsKey(setting.Key)).Select(setting =>
            new PartVerdict(setting.Value.Key, false, Misspelt(setting.Value.Key, missing) ?? tooMuch) { Given = LocalizedText.Same(setting.Value.Value) }));
        return parts;
    }

    private static LocalizedText? Misspelt(string key, string[] missing) => Spelling.Nearest(key, missing) is { } meant
        ? new($"문제에서 요구하지 않은 설정입니다. `{meant}`을 쓰려던 것이라면 이름을 확인하세요.", $"The question does not ask for this setting. If you meant `{meant}`, check its name.")
        : null;
}
