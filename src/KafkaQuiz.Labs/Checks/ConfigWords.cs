using KafkaQuiz.Content;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Labs.Evidence;

namespace KafkaQuiz.Labs.Checks;

/// <summary>Sentences about a config of a topic or a broker. Its name, value and level may each be what the learner has to find.</summary>
internal static class ConfigWords
{
    /// <summary>What the config must be; with neither a value nor a source, that it exists.</summary>
    public static LocalizedText Expected(LocalizedText owner, string key, TextCondition? value, int? source)
    {
        var config = Name(owner, key);
        var level = source is { } number ? Level(number) : null;
        if (value is null)
        {
            var where = level is null ? Words.None : Words.Text($"{level.Ko}에 ", $" at {level.En}");
            return Words.Sentence($"{config.Ko}이 {where.Ko}지정되어 있어야 합니다.", $"{config.En} must be set{where.En}.");
        }
        var wanted = Words.Condition(value);
        return level is null
            ? Words.Sentence($"{config.Ko}이 {Words.MustBe(wanted.Ko)}", $"{config.En} must be {wanted.En}.")
            : Words.Sentence(
                $"{config.Ko}이 {level.Ko}에 지정되어 있고 {Words.MustBe(wanted.Ko)}", $"{config.En} must be {wanted.En}, set at {level.En}.");
    }

    public static LocalizedText Observed(LocalizedText owner, string key, ConfigSeen entry)
    {
        var config = Name(owner, key);
        string source = ConfigSources.Name(entry.Source);
        return entry.Value is null
            ? Words.Sentence($"{config.Ko}에 값이 없습니다.", $"{config.En} has no value.")
            : Words.Sentence($"{config.Ko}은 '{entry.Value}'입니다(출처: {source}).", $"{config.En} is '{entry.Value}' (source: {source}).");
    }

    public static LocalizedText Missing(LocalizedText owner, string key)
    {
        var config = Name(owner, key);
        return Words.Sentence($"{config.Ko}이 지정되어 있지 않습니다.", $"{config.En} is not set.");
    }

    private static LocalizedText Name(LocalizedText owner, string key)
    {
        var name = Words.Wanted(key, LocalizedText.Same(key), "해당", "relevant");
        return Words.Text($"{owner.Ko}의 {name.Ko} 설정", $"the {name.En} config of {owner.En}");
    }

    private static LocalizedText Level(int source)
    {
        string name = ConfigSources.Name(source);
        return Words.Wanted(name, new($"{name} 수준", $"the level {name}"), "이 단계에서 요구하는 수준", "the level that the task describes");
    }
}
