using System.Globalization;
using System.Text.Json;
using KafkaQuiz.Labs.Tallies;

namespace KafkaQuiz.Labs.Components;

/// <summary>The records of Connect's internal topics (KafkaConfigBackingStore, KafkaStatusBackingStore).</summary>
internal static class ConnectRecords
{
    private const int MaxSettings = 100;
    private const int MaxSettingLength = 2_000;
    private const int MaxExceptions = 5;
    private const int MaxExceptionLength = 300;

    /// <summary>Whether a record is of a config topic. It is known by its content, because the topic can have any name.</summary>
    public static bool IsConfig(string? key, string? value) =>
        (key == "session-key" && After(value, "{\"key\":") is not null)
        || ((After(key, "connector-") ?? After(key, "task-")) is not null && After(value, "{\"properties\":") is not null);

    /// <summary>Whether it is of a status topic, which also lists the topics that each connector uses.</summary>
    public static bool IsStatus(string? key, string? value) =>
        ReadStatusKey(key) is not null
            ? value is null || After(value, "{\"state\":") is not null
            : After(key, "status-topic-")?.Contains(":connector-", StringComparison.Ordinal) == true;

    /// <summary>Whether it is a source connector's offset, whose key names the connector and the source partition.</summary>
    public static bool IsOffset(string? key) =>
        After(key, "[\"") is { } rest && rest.Contains("\",{", StringComparison.Ordinal) && rest.EndsWith("}]", StringComparison.Ordinal);

    /// <summary>Whether a record may hold a password that no pattern would find, so that its content must not be stored.</summary>
    public static bool IsSensitive(RecordSeen record) =>
        IsConfig(record.Key, record.Value) || IsStatus(record.Key, record.Value) || IsOffset(record.Key);

    /// <summary>Whether it is a header in which a dead letter carries an error message or a trace.</summary>
    public static bool IsErrorHeader(string name) => After(name, "__connect.errors.exception.") is not null;

    /// <returns>The connector whose settings have this key; null for any other key.</returns>
    public static string? ReadConfigKey(string? key) => After(key, "connector-");

    /// <returns>Null unless it is the key of a connector's or a task's status.</returns>
    public static (string Connector, int? Task)? ReadStatusKey(string? key)
    {
        if (After(key, "status-connector-") is { } connector) return (connector, null);
        if (After(key, "status-task-") is not { } name || name.LastIndexOf('-') is not (> 0 and var dash)) return null;
        return int.TryParse(name.AsSpan(dash + 1), CultureInfo.InvariantCulture, out int task) ? (name[..dash], task) : null;
    }

    /// <returns>The settings without passwords; null if the connector was deleted.</returns>
    public static SortedDictionary<string, string>? ReadSettings(RecordSeen record, Func<string, bool> isWanted)
    {
        if (JsonFields.Find(JsonFields.ParseValue(record), "properties") is not { ValueKind: JsonValueKind.Object } properties) return null;
        var settings = new SortedDictionary<string, string>(StringComparer.Ordinal);
        var wanted = properties.EnumerateObject().Where(setting => setting.Value.ValueKind != JsonValueKind.Null && isWanted(setting.Name));
        foreach (var setting in wanted.Take(MaxSettings).Where(setting => IsInUse(setting.Name, properties)))
        {
            string value = CredentialMask.ApplyToSetting(setting.Name, JsonFields.ToText(setting.Value)!);
            settings[Excerpt.Cut(setting.Name, MaxSettingLength)] = Excerpt.Cut(value, MaxSettingLength);
        }

        return settings;
    }

    /// <summary>The first line of a Java stack trace and its "Caused by" lines, without passwords.</summary>
    public static List<string> ReadExceptions(string? trace)
    {
        string[] lines = (trace ?? "").Split(['\r', '\n'], StringSplitOptions.RemoveEmptyEntries);
        var causes = lines.Select(line => After(line, "Caused by: ")).OfType<string>().TakeLast(MaxExceptions - 1);
        return [.. lines.Take(1).Concat(causes).Select(line => Excerpt.Cut(CredentialMask.Apply(line.Trim()), MaxExceptionLength))];
    }

    /// <summary>Connect ignores the settings of a transform or predicate whose alias is not listed.</summary>
    private static bool IsInUse(string name, JsonElement properties)
    {
        if (name.Split('.', 2) is not [("transforms" or "predicates") and var list, var rest]) return true;
        string[] aliases = (JsonFields.FindString(properties, list) ?? "").Split(',', MaxSettings, StringSplitOptions.TrimEntries);
        return Array.Exists(aliases, alias => After(rest, alias + ".") is not null);
    }

    private static string? After(string? text, string prefix) =>
        text is not null && text.StartsWith(prefix, StringComparison.Ordinal) ? text[prefix.Length..] : null;
}
