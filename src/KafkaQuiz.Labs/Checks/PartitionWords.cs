using static KafkaQuiz.Labs.Checks.Modal;

namespace KafkaQuiz.Labs.Checks;

/// <summary>Sentences about a property that every partition has, such as its leader or the size of its ISR.</summary>
internal static class PartitionWords
{
    /// <summary>What the property must be, for one partition or for all.</summary>
    public static Phrase Expected(Phrase property, string topic, int? partition, Phrase wanted, Phrase? since = null)
    {
        since ??= Words.None;
        var target = Words.Target(topic, partition);
        return partition is null
            ? Words.Text(
                $"{since.Ko}{target.Ko}의 {property.Ko}이 모든 파티션에서 {Words.MustBe(wanted.Ko)}",
                $"The {property.En} {Must} be {wanted.En} for all partitions of {target.En}{since.En}.")
            : Words.Text(
                $"{since.Ko}{target.Ko}의 {property.Ko}이 {Words.MustBe(wanted.Ko)}",
                $"The {property.En} of {target.En} {Must} be {wanted.En}{since.En}.");
    }

    /// <summary>What the property is; nothing without values.</summary>
    /// <param name="property">Its name.</param>
    /// <param name="values">By partition. Only the first few are listed, so the wrong ones should come first.</param>
    /// <param name="isWholeTopic">Whether these are all partitions of the topic.</param>
    /// <param name="since">From when on the values are counted.</param>
    public static Phrase Observed(
        Phrase property, string topic, IReadOnlyList<(int Partition, Phrase Value)> values, bool isWholeTopic, Phrase? since = null)
    {
        if (values.Count == 0) return Words.None;
        since ??= Words.None;
        var (partition, first) = values[0];
        if (values.Count == 1)
        {
            var target = Words.Target(topic, partition);
            return Words.Text(
                $"{since.Ko}{target.Ko}의 {property.Ko}은 {first.Ko}입니다.", $"The {property.En} of {target.En} is {first.En}{since.En}.");
        }
        if (isWholeTopic && values.All(item => item.Value == first))
        {
            return Words.Text(
                $"{since.Ko}{topic} 토픽의 {property.Ko}은 모든 파티션에서 {first.Ko}입니다.",
                $"The {property.En} is {first.En} for all partitions of topic {topic}{since.En}.");
        }
        var list = Words.Few(values.Select(item =>
            Words.Text($"{item.Partition}번 파티션이 {item.Value.Ko}", $"{item.Value.En} for partition {item.Partition}")));
        return Words.Text(
            $"{since.Ko}{topic} 토픽의 {property.Ko}은 {list.Ko}입니다.", $"In topic {topic}, the {property.En} is {list.En}{since.En}.");
    }

    /// <summary>The same for numbers.</summary>
    public static Phrase ObservedNumbers(
        Phrase property, string topic, IEnumerable<(int Partition, long Value)> values, bool isWholeTopic, Phrase? since = null) =>
        Observed(property, topic, [.. values.Select(item => (item.Partition, Phrase.Same(Words.Number(item.Value))))], isWholeTopic, since);

    /// <summary>That these partitions lack the property; nothing if there are none.</summary>
    public static Phrase Missing(Phrase property, string topic, IEnumerable<int> partitions)
    {
        string names = Words.Few(partitions.Select(partition => $"{topic}-{partition}"));
        if (names.Length == 0) return Words.None;
        return Words.Text($"{names} 파티션에는 {property.Ko}이 없습니다.", $"There is no {property.En} for {names}.");
    }
}
