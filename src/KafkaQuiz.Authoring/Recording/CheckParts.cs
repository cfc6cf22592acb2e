using KafkaQuiz.Content.Labs.Checks;

namespace KafkaQuiz.Authoring.Recording;

/// <summary>Builds typed checks, and says what one is about.</summary>
internal static class CheckParts
{
    /// <summary>The parts that one <c>all</c> may have.</summary>
    public const int MaxParts = 24;

    /// <summary>Stands where a row's <see cref="Amount"/> goes.</summary>
    public static NumberCondition Adjustable { get; } = new();

    public static NumberCondition OneOrMore { get; } = new(AtLeast: 1);

    public static Check All(IEnumerable<Check> checks) => checks.ToList() switch
    {
        [var only] => only,
        { Count: > MaxParts } many => All(many.Chunk(MaxParts).Select(All)),
        var parts => new AllOf(parts),
    };

    public static Check Any(IEnumerable<Check> checks) => checks.ToList() switch
    {
        [var only] => only,
        var parts => new AnyOf(parts),
    };

    /// <summary>All records of a topic.</summary>
    public static RecordCount Records(string topic) => new(topic, null, null, null, null, Adjustable);

    /// <summary>That at least one record was read.</summary>
    /// <param name="since">Null for at any time.</param>
    /// <param name="group">Null for any consumer.</param>
    public static GroupRead Read(string topic, Since? since, string? group = null) => new(group ?? "", topic, null, since, OneOrMore);

    public static TopicConfig Overridden(string topic, string key) => new(topic, key, null, ConfigSource.Topic);

    public static TextCondition? EqualTo(string? text) => text is null ? null : new(EqualTo: text);

    public static List<FieldCondition> FieldsEqualTo(IEnumerable<KeyValuePair<string, string>> values) =>
        [.. values.Select(field => new FieldCondition(field.Key) { Text = EqualTo(field.Value) })];

    public static List<FieldCondition> Present(IEnumerable<string> names) => [.. names.Select(name => new FieldCondition(name))];

    /// <summary>The parts that must all hold. What is below <c>any</c> or <c>not</c> is not required by itself.</summary>
    public static IEnumerable<Check> ListRequired(this Check check) => check is AllOf all ? all.Parts.SelectMany(ListRequired) : [check];

    /// <returns>Null unless it is a single check of one topic.</returns>
    public static string? FindTopic(this Check check) => check switch
    {
        TopicExists one => one.Topic,
        SameTopic one => one.Topic,
        TopicPartitions one => one.Topic,
        TopicConfig one => one.Topic,
        ReplicationFactor one => one.Topic,
        InSyncReplicas one => one.Topic,
        PartitionReplicas one => one.Topic,
        ReplicasOnBroker { Topics: [var topic] } => topic,
        PreferredLeaders { Topics: [var topic] } => topic,
        LeaderElected one => one.Topic,
        EndOffset one => one.Topic,
        EarliestOffset one => one.Topic,
        RecordCount one => one.Topic,
        RecordBatches one => one.Topic,
        RecordsSent one => one.Topic,
        KeyPlacement one => one.Topic,
        CompactedRecords one => one.Topic,
        GroupRead one => one.Topic,
        GroupMembers one => one.Topic,
        GroupLag one => one.Topic,
        CommittedOffset one => one.Topic,
        CommittedPosition one => one.Topic,
        OffsetReset one => one.Topic,
        CreatedExplicitly one => one.Topic,
        ChangedInPlace one => one.Topic,
        InOrder one => one.Topic,
        _ => null,
    };

    /// <returns>Null unless it is a single check of one group.</returns>
    public static string? FindGroup(this Check check) => check switch
    {
        GroupRead { IsAnyConsumer: false } one => one.Group,
        GroupExists one => one.Group,
        GroupType one => one.Group,
        GroupMembers one => one.Group,
        GroupLag one => one.Group,
        CommittedOffset one => one.Group,
        CommittedPosition one => one.Group,
        OffsetReset one => one.Group,
        _ => null,
    };

    /// <returns>Null unless it checks a setting of a topic or broker. The value is null unless it requires a certain one.</returns>
    public static (string Key, string? Value)? FindSetting(this Check check) => check switch
    {
        TopicConfig one => (one.Key, one.Value?.EqualTo),
        BrokerConfig one => (one.Key, one.Value?.EqualTo),
        _ => null,
    };
}
