using System.Text.Json.Nodes;
using KafkaQuiz.Content.Labs.Checks;
using static KafkaQuiz.Authoring.Drafts.Nodes;
using Argument = (string Key, System.Text.Json.Nodes.JsonNode? Value);

namespace KafkaQuiz.Authoring.Drafts;

/// <summary>
/// Writes the checks that the recorder proposes as a lab's YAML has them, with the arguments that it uses. The ids of stored choices are
/// digests of this form, so the order of the arguments must not change.
/// </summary>
internal static class CheckWriter
{
    public static JsonObject Write(Check check) => check switch
    {
        AllOf all => Map(("all", new JsonArray([.. all.Parts.Select(Write)]))),
        AnyOf any => Map(("any", new JsonArray([.. any.Parts.Select(Write)]))),
        AnswerGiven given => Tagged("answer-given", ("answer", given.Answer)),
        ProgramRuleCheck one => Map(("program-rule", Keyword(one.Rule))),
        Not negated => Map(("not", Write(negated.Part))),
        _ => OfCluster(check) ?? OfTopic(check) ?? OfRecords(check) ?? OfGroup(check) ?? OfMethod(check) ?? OfUser(check)
            ?? OfComponent(check) ?? throw new ArgumentException($"{check.GetType().Name} cannot be written.", nameof(check)),
    };

    private static JsonObject? OfCluster(Check check) => check switch
    {
        BrokerCount one => Tagged("broker-count", Number(one.Count)),
        LiveBrokers { Exclude: [var broker] } => Tagged("live-brokers", ("exclude", broker)),
        QuorumLeader one => Tagged("quorum-leader", ("exists", one.Exists), ("same-as-start", one.SameAsStart)),
        BrokerConfig one => Tagged(
            "broker-config",
            [
                ("broker", one.ClusterDefault ? "default" : (JsonNode?)one.Broker), ("key", one.Key), .. Text(one.Value),
                ("set-at", OneOrMany(one.SetAt.Select(Keyword))), ("not-set-at", OneOrMany(one.NotSetAt.Select(Keyword))),
                .. Number(one.Range),
            ]),
        ClientQuota one => Tagged(
            "client-quota",
            [
                ("user", NullIfEmpty(one.User)), ("client-id", one.ClientId), ("as-set", Flag(one.IsAsSet)), ("key", one.Key),
                .. Number(one.Rate),
            ]),
        _ => null,
    };

    private static JsonObject? OfTopic(Check check) => check switch
    {
        TopicExists one => Tagged("topic-exists", ("topic", one.Topic)),
        SameTopic one => Tagged("same-topic", ("topic", one.Topic)),
        TopicPartitions one => Tagged("topic-partitions", [("topic", one.Topic), .. Number(one.Count)]),
        ReplicationFactor one => Tagged("replication-factor", [.. Log(one.Topic, one.Partition), .. Number(one.Count)]),
        InSyncReplicas one => Tagged("in-sync-replicas", [.. Log(one.Topic, one.Partition), .. Number(one.Count)]),
        PreferredLeaders one => Tagged("preferred-leaders", ("topic", OneOrMany(one.Topics))),
        ReplicasOnBroker one =>
            Tagged("replicas-on-broker", [("topic", OneOrMany(one.Topics)), ("broker", one.Broker), .. Number(one.Count)]),
        PartitionReplicas one => Tagged(
            "partition-replicas", [.. Log(one.Topic, one.Partition), ("brokers", Numbers(one.Brokers)), ("ordered", Flag(one.IsOrdered))]),
        TopicConfig one => Tagged(
            "topic-config",
            [
                ("topic", one.Topic), ("key", one.Key), .. Text(one.Value), ("source", one.Source is { } source ? Keyword(source) : null),
                .. Number(one.Range),
            ]),
        _ => null,
    };

    private static JsonObject? OfRecords(Check check) => check switch
    {
        EndOffset one =>
            Tagged("end-offset", [.. Log(one.Topic, one.Partition), From(one.Since), .. Number(one.Offset), Earlier(one.Earlier)]),
        EarliestOffset one => Tagged("earliest-offset", [.. Log(one.Topic, one.Partition), From(one.Since), .. Number(one.Offset)]),
        CompactedRecords one => Tagged("compacted-records", [("topic", one.Topic), .. Number(one.Count)]),
        KeyPlacement one => Tagged(
            "key-placement",
            ("topic", one.Topic), ("keys", one.Keys), ("null-keys", Flag(one.NullKeys)), ("repeated", Flag(one.HasRepeatedKey))),
        RecordBatches one =>
            Tagged("record-batches", [.. Log(one.Topic, one.Partition), ("codec", OneOrMany(one.Codecs)), From(one.Since)]),
        RecordCount one => Tagged(
            "record-count",
            [
                .. Log(one.Topic, one.Partition), ("avro", Flag(one.Avro is not null)), SchemasTopic(one.Avro?.SchemasTopic),
                ("subject", one.Avro?.Subject), ("schema-version", Nested(Number(one.Avro?.Version))), ("latest", Flag(one.IsLatest)),
                ("key", Nested(Text(one.Key))), ("has-key", one.HasKey), ("tombstone", one.IsTombstone), ("value", Nested(Text(one.Value))),
                ("json", Fields(one.Json)), ("headers", Fields(one.Headers)), (WrittenCheck.SizeKey, Nested(Number(one.ValueBytes))),
                .. Number(one.Count),
            ]),
        RecordsSent one => Tagged(
            "records-sent",
            [
                .. Log(one.Topic, one.Partition), ("acks", one.Acks switch { null => null, < 0 => "all", var acks => $"{acks}" }),
                ("refused", one.Error), From(one.Since), .. Number(one.Count),
            ]),
        _ => null,
    };

    private static JsonObject? OfGroup(Check check) => check switch
    {
        GroupExists one => Tagged("group-exists", ("group", one.Group)),
        GroupType one => Tagged("group-type", ("group", one.Group), ("is", one.Is)),
        GroupLag one => Tagged("group-lag", [("group", one.Group), ("topic", one.Topic), .. Number(one.Lag)]),
        CommittedOffset one => Tagged("committed-offset", [("group", one.Group), .. Log(one.Topic, one.Partition), .. Number(one.Offset)]),
        CommittedPosition { At: not LogPlace.Time } one =>
            Tagged("committed-position", [("group", one.Group), .. Log(one.Topic, one.Partition), ("at", Keyword(one.At))]),
        GroupMembers one => Tagged(
            "group-members",
            [
                ("group", one.Group), ("topic", one.Topic), ("was-idle", Flag(one.WasIdle)), ("idle", one.Idle), From(one.Since),
                .. Number(one.Count),
            ]),
        GroupRead one => Tagged(
            "group-read",
            [
                ("group", NullIfEmpty(one.Group)), .. Log(one.Topic, one.Partition), ("assigned", Flag(one.IsAssigned)),
                ("from-offset", one.FromOffset), ("from-start", Flag(one.FromStart)), ("first-time", Flag(one.IsFirstTime)),
                ("consumers", one.Consumers), ("showing", one.Showing), From(one.Since), .. Number(one.Records), IfKnown(one),
                Earlier(one.Earlier),
            ]),
        _ => null,
    };

    private static JsonObject? OfMethod(Check check) => check switch
    {
        CreatedExplicitly one => Tagged("created-explicitly", ("topic", one.Topic), IfKnown(one)),
        ChangedInPlace one => Tagged("changed-in-place", ("topic", one.Topic), ("what", one.What), IfKnown(one)),
        InOrder one => Tagged(
            "in-order",
            ("topic", one.Topic), ("first", one.First), ("then", one.Then), ("while-down", Flag(one.WhileDown)), From(one.Since),
            IfKnown(one)),
        OffsetReset one => Tagged(
            "offset-reset",
            [("group", one.Group), .. Log(one.Topic, one.Partition), ("offset", one.Offset), From(one.Since), IfKnown(one)]),
        BrokerEvent one => Tagged(
            "broker-event", [("broker", one.Broker), ("what", OneOrMany(one.What)), From(one.Since), .. Number(one.Count), IfKnown(one)]),
        LeaderElected one => Tagged(
            "leader-elected", [.. Log(one.Topic, one.Partition), ("cause", OneOrMany(one.Cause)), From(one.Since), .. Number(one.Count)]),
        _ => null,
    };

    private static JsonObject? OfUser(Check check) => check switch
    {
        LoggedIn one => Tagged("logged-in", ("user", one.User)),
        UserPassword one => Tagged("user-password", ("user", one.User), ("is", Keyword(one.State))),
        Access one => Tagged(
            "access",
            ("user", one.User),
            one.IsForEvery ? ("every", Keyword(one.Type)) : (Keyword(one.Type), one.Name),
            ("prefix", NullIfEmpty(one.Prefix)),
            ("except", Many(one.Except)),
            ("except-prefix", Many(one.ExceptPrefixes)),
            ("may", Many(one.May.Select(Keyword))),
            ("may-not", Many(one.MayNot.Select(Keyword)))),
        _ => null,
    };

    private static JsonObject? OfComponent(Check check) => check switch
    {
        ConnectorState one => Tagged(
            "connector-state",
            ("connector", one.Connector), ("status-topic", one.Topic), ("is", OneOrMany(one.Is)), ("tasks", Nested(Number(one.Tasks))),
            ("cause", one.Cause)),
        ConnectorConfig one =>
            Tagged("connector-config", ("connector", one.Connector), ("config-topic", one.Topic), ("settings", Fields(one.Settings))),
        SubjectVersions one => Tagged("subject-versions", [("subject", one.Subject), SchemasTopic(one.Topic), .. Number(one.Count)]),
        SubjectCompatibility one =>
            Tagged("subject-compatibility", ("subject", one.Subject), SchemasTopic(one.Topic), ("is", OneOrMany(one.Is))),
        SubjectSchema one => Tagged(
            "subject-schema",
            ("subject", one.Subject), SchemasTopic(one.Topic), ("fields", Fields(one.Fields)), ("defaults", Fields(one.Defaults)),
            ("compatible", one.Compatible)),
        _ => null,
    };

    private static Argument[] Log(string? topic, int? partition) => [("topic", topic), ("partition", partition)];

    private static Argument[] Number(NumberCondition? number) =>
        [("equals", number?.EqualTo), ("at-least", number?.AtLeast), ("at-most", number?.AtMost), ("not", number?.Not)];

    private static Argument[] Text(TextCondition? text) => [("equals", text?.EqualTo), ("contains", text?.Contains), ("not", text?.Not)];

    /// <summary>A condition that is the value of an argument. One that only says what to equal is that value itself.</summary>
    private static JsonNode? Nested(Argument[] condition) => Array.FindAll(condition, part => part.Value is not null) switch
    {
        [] => null,
        [("equals", var value)] => value,
        var parts => Map(parts),
    };

    private static JsonObject? Fields(IReadOnlyList<FieldCondition> fields) => fields.Count == 0
        ? null
        : Map([.. fields.Select(field => (field.Name, (JsonNode?)(Nested(Text(field.Text)) ?? Map(("exists", field.Exists)))))]);

    private static Argument From(Since? since) => since == Since.Start ? ("since-start", Flag(true)) : ("since", (JsonNode?)since?.Task);

    private static Argument IfKnown(JournalCheck check) => ("if-known", Flag(check.IfKnown));

    private static Argument Earlier(EarlierRecords? records) =>
        (EarlierKey, records is null ? null : Map(("required", records.Required), ("expected", records.Expected)));

    private static Argument SchemasTopic(string? topic) => ("schemas-topic", topic == AvroFormat.DefaultSchemasTopic ? null : topic);

    private static JsonArray? Many(IEnumerable<string> words) =>
        new JsonArray([.. words.Select(word => (JsonNode)word)]) is { Count: > 0 } list ? list : null;

    private static JsonNode? OneOrMany(IEnumerable<string> words) => words.ToList() is [var only] ? (JsonNode)only : Many(words);

    private static string? NullIfEmpty(string text) => text.Length == 0 ? null : text;
}
