using KafkaQuiz.Content.Yaml;

namespace KafkaQuiz.Content.Labs;

/// <summary>
/// <c>earlier: { required, expected }</c>: how many records belong to the tasks up to a check's <c>since</c>. A learner who had more than
/// expected by then has worked ahead, and everything beyond the required records counts for the check.
/// </summary>
internal sealed record EarlierRecords(long Required, long Expected)
{
    public static Key Argument { get; } = Key.Optional(
        "earlier", new MapShape([Key.Required("required", LabShapes.Number), Key.Required("expected", LabShapes.Number)]));

    public static EarlierRecords? Read(YamlNode check) => check["earlier"] is { } node
        ? new(LabShapes.Long(node["required"]) ?? 0, LabShapes.Long(node["expected"]) ?? 0)
        : null;

    /// <summary>Of the records that a learner had when the earlier task was done, how many count for the later one.</summary>
    public long CountAhead(long records) => records > Expected ? Math.Max(0, records - Required) : 0;
}
