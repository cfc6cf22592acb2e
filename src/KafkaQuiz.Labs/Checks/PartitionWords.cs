using KafkaQuiz.Content;

namespace KafkaQuiz.Labs.Checks;

/// <summary>Sentences about a property that every partition has, such as its leader or the size of its ISR.</summary>
internal static class PartitionWords
{
    /// <summary>What the property must be, for one partition or for all.</summary>
    public static LocalizedText Expected(LocalizedText property, string topic, int? partition, LocalizedText wanted)
    {
        var target = Words.Target(topic, partition);
        return partition is null
            ? Words.Text(
                $"{target.Ko}의 {property.Ko}이 모든 파티션에서 {Words.MustBe(wanted.Ko)}",
                $"The {property.En} must be {wanted.En} for all partitions of {target.En}.")
            : Words.Text(
                $"{target.Ko}의 {property.Ko}이 {Words.MustBe(wanted.Ko)}",
                $"The {property.En} of {target.En} must be {wanted.En}.");
    }

    /// <summary>What the property is; nothing without values.</summary>
    /// <param name="property">Its name.</param>
    /// <param name="topic">The topic.</param>
    /// <param name="values">By partition. Only the first few are listed, so the wrong ones should come first.</param>
    /// <param name="isWholeTopic">Whether these are all partitions of the topic.</param>
    public static LocalizedText Observed(
        LocalizedText property, string topic, IReadOnlyList<(int Partition, LocalizedText Value)> values, bool isWholeTopic)
    {
        if (values.Count == 0) return Words.None;
        var (partition, first) = values[0];
        if (values.Count == 1)
        {
            var target = Words.Target(topic, partition);
            return Words.Text($"{target.Ko}의 {property.Ko}은 {first.Ko}입니다.", $"The {property.En} of {target.En} is {first.En}.");
        }
        if (isWholeTopic && values.All(item => item.Value == first))
        {
            return Words.Text(
                $"{topic} 토픽의 {property.Ko}은 모든 파티션에서 {first.Ko}입니다.",
                $"The {property.En} is {first.En} for all partitions of topic {topic}.");
        }
        string korean = Words.Few(values.Select(item => $"{item.Partition}번 파티션이 {item.Value.Ko}"));
        string english = Words.Few(values.Select(item => $"{item.Value.En} for partition {item.Partition}"));
        return Words.Text($"{topic} 토픽의 {property.Ko}은 {korean}입니다.", $"In topic {topic}, the {property.En} is {english}.");
    }

    /// <summary>The same for numbers.</summary>
    public static LocalizedText ObservedNumbers(
        LocalizedText property, string topic, IEnumerable<(int Partition, long Value)> values, bool isWholeTopic) =>
        Observed(property, topic, [.. values.Select(item => (item.Partition, LocalizedText.Same(Words.Number(item.Value))))], isWholeTopic);

    /// <summary>That these partitions lack the property; nothing if there are none.</summary>
    public static LocalizedText Missing(LocalizedText property, string topic, IEnumerable<int> partitions)
    {
        string names = Words.Few(partitions.Select(partition => $"{topic}-{partition}"));
        if (names.Length == 0) return Words.None;
        return Words.Text($"{names} 파티션에는 {property.Ko}이 없습니다.", $"There is no {property.En} for {names}.");
    }
}
