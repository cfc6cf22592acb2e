using KafkaQuiz.Labs.Checks.Kinds;
using static KafkaQuiz.Labs.Checks.Modal;

namespace KafkaQuiz.Labs.Checks;

/// <summary>The requirements of the checks whose verdicts are too long for a list, or leave a value out.</summary>
internal static class RequirementWords
{
    public static Phrase Describe(AllOf check) => Words.Join(DescribeParts(check));

    public static Phrase Describe(AnyOf check) => Words.Join(DescribeParts(check), " 또는 ", " Or: ");

    public static Phrase Describe(OffsetReset check)
    {
        var (target, since) = (Words.Target(check.Topic, check.Partition), Words.From(check.Since));
        return Words.Text(
            $"{since.Ko}{check.Group} 그룹을 {target.Ko}의 {check.Offset}번 오프셋으로 재설정해{Must}",
            $"Group {check.Group} {Must} have been reset to offset {check.Offset} on {target.En}{since.En}.");
    }

    /// <returns>Null unless the topic itself must have one value or range, which is no secret.</returns>
    public static Phrase? Describe(TopicConfig check) =>
        check.Source == ConfigSource.Topic ? DescribeSetting(Words.Target(check.Topic), check.Key, check.Value, check.Range) : null;

    /// <returns>Null unless one broker or the cluster-wide default must have a dynamic setting.</returns>
    public static Phrase? Describe(BrokerConfig check)
    {
        Phrase? owner = check switch
        {
            { Source: not null } or { NotSetAt.Count: > 0 } => null,
            { ClusterDefault: true, SetAt: [ConfigSource.DynamicDefault] } => new("클러스터 전체 기본값", "the cluster-wide default"),
            { Broker: { } id, SetAt: [ConfigSource.DynamicBroker] } => new($"{id}번 브로커의 동적 설정", $"the dynamic config of broker {id}"),
            _ => null,
        };
        return owner is null ? null : DescribeSetting(owner, check.Key, check.Value, check.Range);
    }

    public static Phrase? Describe(KeyPlacement check) =>
        check is { Since: null, Keys: 1, Partitions: 1, NullKeys: true, HasRepeatedKey: false }
            ? new(
                $"{check.Topic} 토픽에 키를 붙여 보내고, 같은 키는 같은 파티션에 있어{Must}",
                $"Topic {check.Topic} {Must} have keyed records, with each key in one partition.")
            : null;

    /// <returns>Null unless all that it asks of the records is whether they have a key.</returns>
    public static Phrase? Describe(RecordCount check)
    {
        if (check is not { HasKey: { } hasKey, Count.EqualTo: null }) return null;
        var plain = new RecordCount(check.Topic, null, null, null, null, check.Count) { HasKey = hasKey };
        if (ExpectedValues.GetTemplate(plain) != ExpectedValues.GetTemplate(check)) return null;

        return new(
            $"{check.Topic} 토픽에 키가 {(hasKey ? "있는" : "없는")} 레코드가 {Words.MustExist(check.Count)}",
            $"Topic {check.Topic} {Must} hold {Words.Counted(check.Count, "개", "record").En} {(hasKey ? "with" : "without")} a key.");
    }

    /// <summary>One sentence for all partitions of a topic that must receive the same number of records.</summary>
    /// <returns>Null unless the check is one of several such among <paramref name="listed"/>.</returns>
    public static Phrase? DescribeSpread(Check check, IEnumerable<Check> listed)
    {
        if (check is not EndOffset { Partition: not null } one) return null;
        var partitions = listed.OfType<EndOffset>()
            .Where(other => other.Topic == one.Topic && other.Since == one.Since && other.Offset == one.Offset)
            .Select(other => other.Partition).OfType<int>().Distinct().Order().ToList();
        if (partitions.Count < 2) return null;

        var (ids, since, records) = (Words.Ids(partitions), Words.From(one.Since), Words.Counted(one.Offset, "개", "record"));
        return Words.Text(
            $"{since.Ko}{one.Topic} 토픽의 {ids}번 파티션에 기록된 레코드가 각각 {Words.MustExist(one.Offset)}",
            $"Partitions {ids} of topic {one.Topic} {Must} each have received {records.En}{since.En}.");
    }

    private static Phrase? DescribeSetting(Phrase owner, string key, TextCondition? text, NumberCondition? range)
    {
        // A reassignment's --throttle sets it, so the learner has no value to choose.
        if ((key, text, range) is ("leader.replication.throttled.replicas", null, null))
        {
            return Words.Sentence(
                $"{owner.Ko}의 복제에 스로틀({key})이 걸려 있어{Must}", $"{owner.En} {Must} have its replication throttled ({key}).");
        }

        var wanted = (text, range) switch
        {
            ({ EqualTo: { } value, OneOf: null, Contains: null, Not: null, IsSecret: false }, null) => WithMeaning(key, value),
            (null, { EqualTo: null, Not: null, IsSecret: false }) => Words.Join(ListBounds(key, range), " ", " and "),
            (null, null) => new Phrase("값은 자유", "a value of your choice"),
            _ => null,
        };
        return wanted is null
            ? null
            : Words.Sentence($"{owner.Ko}에 {key} 값을 설정해야 합니다: {wanted.Ko}", $"{owner.En} {Must} set {key} to {wanted.En}.");
    }

    private static IEnumerable<Phrase> DescribeParts(Check check) =>
        check.Within.Select(part => CheckKinds.For(part).DescribeRequirement(part));

    private static IEnumerable<Phrase> ListBounds(string key, NumberCondition range)
    {
        var (minimum, maximum) = (WithMeaning(key, $"{range.AtLeast}"), WithMeaning(key, $"{range.AtMost}"));
        if (range.AtLeast is not null) yield return new($"{minimum.Ko} 이상", $"at least {minimum.En}");
        if (range.AtMost is not null) yield return new($"{maximum.Ko} 이하", $"at most {maximum.En}");
    }

    private static Phrase WithMeaning(string key, string value) => ConfigDescriptions.DescribeAmount(key, value) is { } meaning
        ? new($"{value}({meaning.Ko})", $"{value} ({meaning.En})")
        : Phrase.Same(value);
}
