using KafkaQuiz.Labs.Tallies;

namespace KafkaQuiz.Labs.Checks;

/// <summary>
/// What a <c>record-count</c> of one key's last value reports while that value is withheld. "No record whose value is the required text"
/// helps nobody, so it says whether the key has no value yet or a wrong one.
/// </summary>
internal static class LastValueWords
{
    /// <returns>Null for other checks, and where nothing more useful can be said.</returns>
    public static Phrase? Describe(RecordCount check, RecordDigest digest, RecordsSeen sample)
    {
        if (check.Key is not { EqualTo: { } wantedKey } keyCondition || !AsksForOneValue(check)) return null;

        var key = Slot.ForWanted(
            wantedKey, keyCondition.IsSecret, new($"'{wantedKey}' 키", $"the key '{wantedKey}'"), new("요구한 키", "the required key"));
        if (digest.Records > 0)
        {
            return Words.Text(
                $"{check.Topic} 토픽에서 {key.Ko}의 마지막 값이 맞습니다.", $"The last value of {key.En} in topic {check.Topic} is right.");
        }

        // A value that may hold credentials is not quoted, and nor is one that cannot be decoded.
        bool hasValue = digest.LastValue is not null
            || sample.Records.LastOrDefault(record => keyCondition.Holds(record.Key)) is { Value: not null };
        if (!hasValue)
            return Words.Text($"{check.Topic} 토픽에 {key.Ko}의 값이 아직 없습니다.", $"Topic {check.Topic} has no value for {key.En} yet.");

        var wrong = Words.Text(
            $"{check.Topic} 토픽에서 {key.Ko}의 마지막 값이 요구한 것과 다릅니다.",
            $"The last value of {key.En} in topic {check.Topic} is not the required one.");
        return Words.Join([wrong, .. RecordWords.Explain(check, digest), NameWrongFields(check, digest.LastValue)]);
    }

    /// <summary>With any other condition, the value may be right although no record matches.</summary>
    private static bool AsksForOneValue(RecordCount check) =>
        check is { IsLatest: true, IsOnly: false, IsIdempotent: false, Partition: null, Since: null, IsTombstone: null or false }
        && check is { Headers.Count: 0, KeyJson.Count: 0 }
        && (check.Value is not null || check.Json.Count > 0)
        && check.Count.Holds(1) && !check.Count.Holds(0);

    private static Phrase NameWrongFields(RecordCount check, string? lastValue)
    {
        // A value that was cut short is no longer JSON, and all its fields would seem wrong.
        if (lastValue is not ['{', .., '}']) return Words.None;

        string fields = Words.Few(check.Json.Where(field => !JsonFields.Match(lastValue, null, [field])).Select(field => field.Name));
        return fields.Length == 0 ? Words.None : Words.Text($"{fields} 필드를 확인하세요.", $"Check these fields: {fields}.");
    }
}
