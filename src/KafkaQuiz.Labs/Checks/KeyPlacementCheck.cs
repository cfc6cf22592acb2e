using KafkaQuiz.Labs.Checks.Measuring;
using KafkaQuiz.Labs.Tallies;
using static KafkaQuiz.Labs.Checks.Modal;

namespace KafkaQuiz.Labs.Checks;

internal static class KeyPlacementCheck
{
    public static RecordQuestion Question(KeyPlacement check) => new KeysQuestion(check.Topic, check.Since);

    public static CheckVerdict Evaluate(KeyPlacement check, Scene scene)
    {
        var since = Words.From(check.Since);
        var (distinct, used) = (new NumberCondition(AtLeast: check.Keys), new NumberCondition(AtLeast: check.Partitions));
        var expected = Words.Join(
            Words.Text(
                $"{since.Ko}{check.Topic} 토픽에 기록된 레코드는 키가 같으면 같은 파티션에 있어{Must}",
                $"Records with the same key {Must} be in the same partition of topic {check.Topic}{since.En}."),
            Words.Text(
                $"서로 다른 키를 {Words.Counted(distinct, "개", "key").Ko}, 파티션을 {Words.Counted(used, "개", "partition").Ko} 사용해{Must}",
                $"There {Must} be {Words.Counted(distinct, "개", "distinct key").En} in {Words.Counted(used, "개", "partition").En}."),
            check.NullKeys ? Words.None : Words.Text($"모든 레코드에 키가 있어{Must}", $"Every record {Must} have a key."));
        if (check.HasRepeatedKey)
            expected = Words.Join(expected, Words.Text($"같은 키로 보낸 레코드가 2개 이상 있어{Must}", $"At least two records {Must} share a key."));
        var question = Question(check);
        if (!RecordDigests.TryRead(scene, question, expected, out var reading, out var digest, out var verdict)) return verdict;
        if (digest.Keys is not { } keys) return RecordDigests.Undecided(question, expected, reading);

        var topic = Subject.OfTopic(check.Topic);
        bool areAllDifferent = digest.Complete && keys.Keys > 0 && digest.Records - keys.NullKeys == keys.Keys;
        Measurement?[] measured =
        [
            topic.Number(Quantities.Keys, keys.Keys, distinct),
            topic.Number(Quantities.KeyedPartitions, keys.Partitions.Count, used),
            topic.Number(Quantities.SplitKeys, keys.Split, new(EqualTo: 0)),
            check.NullKeys ? null : topic.Number(Quantities.NullKeys, keys.NullKeys, new(EqualTo: 0)),
            check.HasRepeatedKey ? topic.Truth(Quantities.RepeatedKey, !areAllDifferent, wanted: true) : null,
        ];
        if (check.HasRepeatedKey && areAllDifferent)
            return CheckVerdict.Of(measured, expected, Words.Text("키가 같은 레코드가 없습니다.", "No two records share a key."), reading.Source);
        var broken = keys.Split > 0 || (keys.NullKeys > 0 && !check.NullKeys);
        if (!digest.Complete && !broken) return RecordDigests.Undecided(question, expected, reading);
        var spread = keys.Keys == 0
            ? Words.Text("키가 있는 레코드가 없습니다.", "No record has a key.")
            : Words.Text(
                $"서로 다른 키는 {Words.Number(keys.Keys)}개이고, 사용한 파티션은 {keys.Partitions.Count}개입니다.",
                $"{Words.ThereAre(keys.Keys, "distinct key")} in {Words.Many(keys.Partitions.Count, "partition")}.");
        var keyless = Words.Text(
            $"키가 없는 레코드가 {Words.Exist(keys.NullKeys)}", $"{Words.ThereAre(keys.NullKeys, "record")} without a key.");
        var split = Words.Text(
            $"여러 파티션에 나뉘어 들어간 키가 {Words.Number(keys.Split)}개 있습니다(예: {keys.Example}).",
            keys.Split == 1
                ? (Wording)$"Key {keys.Example} is split across partitions."
                : (Wording)$"{Words.Many(keys.Split, "key")} are split across partitions, for example {keys.Example}.");
        var observed = broken
            ? Words.Join(keys.NullKeys > 0 && !check.NullKeys ? keyless : Words.None, keys.Split > 0 ? split : Words.None)
            : spread;
        return CheckVerdict.Of(measured, expected, observed, reading.Source);
    }
}
