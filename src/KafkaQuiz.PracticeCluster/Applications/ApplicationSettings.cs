using System.Globalization;
using KafkaQuiz.Practice.Topics;

namespace KafkaQuiz.Practice.Applications;

/// <summary>A setting with which an application does not start. The message is that of Kafka's ConfigException.</summary>
internal sealed class InvalidSettingException(string message) : Exception(message);

/// <summary>Reads an application's properties file, and remembers which keys were read.</summary>
internal sealed class ApplicationSettings(string text)
{
    private const int MaxTopics = 5;

    private readonly Dictionary<string, string> _values = JavaProperties.Load(text);
    private readonly HashSet<string> _read = [];

    public IReadOnlyList<string> UnreadKeys => [.. _values.Keys.Where(key => !_read.Contains(key))];

    /// <summary>One entry for each key whose value differs between two properties files. A missing value is null.</summary>
    public static IEnumerable<(string Key, string? Before, string? After)> Compare(string before, string after)
    {
        var oldValues = JavaProperties.Load(before);
        var newValues = JavaProperties.Load(after);
        foreach (var key in oldValues.Keys.Union(newValues.Keys))
        {
            var oldValue = oldValues.GetValueOrDefault(key);
            var newValue = newValues.GetValueOrDefault(key);
            if (oldValue != newValue)
                yield return (key, oldValue, newValue);
        }
    }

    /// <param name="key">The setting.</param>
    /// <param name="fallback">Null if the setting is required.</param>
    public string Text(string key, string? fallback = null)
    {
        _read.Add(key);
        if (_values.TryGetValue(key, out var value) && !string.IsNullOrWhiteSpace(value))
            return value.Trim();
        return fallback ?? throw new InvalidSettingException($"Missing required configuration \"{key}\" which has no default value.");
    }

    public IReadOnlyList<string> List(string key) =>
        [.. Text(key).Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries).Distinct()];

    public IReadOnlyList<string> Topics(string key, int max = MaxTopics)
    {
        var topics = List(key);
        if (topics.Count == 0 || topics.Count > max)
            throw Invalid(key, $"Name 1 to {max} topic(s)");
        if (topics.Any(topic => TopicName.Fault(topic) is not null || Topic.IsInternalName(topic)))
            throw Invalid(key, "Not the name of a topic that an application can use");
        return topics;
    }

    public int Number(string key, int fallback, int min, int max = int.MaxValue)
    {
        var text = Text(key, fallback.ToString(CultureInfo.InvariantCulture));
        if (!int.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number))
            throw Invalid(key, "Not a number of type INT");
        if (number < min)
            throw Invalid(key, $"Value must be at least {min}");
        if (number > max)
            throw Invalid(key, $"Value must be no more than {max}");
        return number;
    }

    /// <summary>False by default.</summary>
    public bool Flag(string key) =>
        bool.TryParse(Text(key, "false"), out var value) ? value : throw Invalid(key, "Expected value to be either true or false");

    /// <summary>One of the choices; the first is the default.</summary>
    public string Choice(string key, params string[] choices)
    {
        var value = Text(key, choices[0]);
        return choices.Contains(value) ? value : throw Invalid(key, $"String must be one of: {string.Join(", ", choices)}");
    }

    private InvalidSettingException Invalid(string key, string reason) =>
        new($"Invalid value {_values[key].Trim()} for configuration {key}: {reason}");
}
