namespace KafkaQuiz.Content.Labs.Exercises;

/// <summary>An input record or a result, as text.</summary>
public sealed record ExerciseRecord(string? Key = null, string? Value = null)
{
    /// <summary>Null for an input record.</summary>
    public string? Topic { get; init; }

    public int? Partition { get; init; }

    public IReadOnlyDictionary<string, string> Headers { get; init; } = new Dictionary<string, string>();

    /// <summary>One line, such as <c>alerts: key=c3 value=1200 header.source=web</c>.</summary>
    public string Describe(bool showsPartition = false)
    {
        List<string> parts = [];
        if (Topic is not null) parts.Add($"{Topic}:");
        if (showsPartition && Partition is not null) parts.Add($"partition={Partition}");
        if (Key is not null) parts.Add($"key={Key}");
        parts.Add($"value={Value ?? "(null)"}");
        parts.AddRange(Headers.Select(header => $"header.{header.Key}={header.Value}"));
        return string.Join(' ', parts).ReplaceLineEndings("\\n");
    }
}
