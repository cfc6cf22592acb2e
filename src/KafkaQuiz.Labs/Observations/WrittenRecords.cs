using KafkaQuiz.Labs.Checks;

namespace KafkaQuiz.Labs.Observations;

/// <summary>
/// "No record with the value hello" is as true of a learner who sent <c>Hello</c> as of one who sent nothing. This tells them apart.
/// </summary>
/// <param name="Count">How many records the learner wrote.</param>
/// <param name="Texts">Their parts that the check filters by, without repetitions; empty if it filters by none.</param>
internal sealed record WrittenRecords(int Count, IReadOnlyList<string> Texts)
{
    private const int MaxListed = 10;

    /// <returns>Null if the learner wrote none.</returns>
    public static WrittenRecords? Find(RecordCount check, Scene scene)
    {
        if (scene.Now.Records.GetValueOrDefault(check.Topic)?.Value is not { } sample) return null;

        var from = check.Since?.Task is { } task ? scene.Marks.GetValueOrDefault(task) : scene.Baseline;
        var start = from is null ? null : scene.OffsetsThen(from, check.Topic);
        var written = sample.Records.Where(record => record.Offset >= (start?.GetValueOrDefault(record.Partition)?.End ?? 0)).ToList();
        if (written.Count == 0) return null;
        if (check.IsLatest) written = [.. written.GroupBy(record => record.Key, (_, records) => records.Last())];

        var texts = written.Select(record => Quote(check, record)).Distinct().Order(StringComparer.Ordinal).ToList();
        return new(written.Count, texts is [""] ? [] : texts);
    }

    /// <summary>What the count of matching records does not tell: if that is zero, it matters that anything was written.</summary>
    public IEnumerable<string> ListDifferences(bool noneMatches) => Texts.Count == 0 && noneMatches ? [$"{Count}"] : Texts;

    public Phrase Describe()
    {
        if (Texts.Count == 0) return new($"확인한 레코드: {Count}개", $"Records seen: {Count}");
        string list = string.Join("; ", Texts.Take(MaxListed)) + (Texts.Count > MaxListed ? "; …" : "");
        return new($"확인한 레코드: {list}", $"Records seen: {list}");
    }

    private static string Quote(RecordCount check, RecordSeen record)
    {
        var parts = new List<string>();
        if (check.Key is not null || check.KeyJson.Count > 0) parts.Add($"key={Quote(record.Key)}");
        if (check.Value is not null || check.Json is { Count: > 0 }) parts.Add($"value={Quote(record.Value)}");
        if (check.Headers is { Count: > 0 } && record.Headers is { } headers)
            parts.AddRange(headers.Select(header => $"{header.Key}:{Quote(header.Value)}").Order(StringComparer.Ordinal));
        return string.Join(' ', parts);
    }

    private static string Quote(string? text) => text is null ? "null" : $"'{text}'";
}
