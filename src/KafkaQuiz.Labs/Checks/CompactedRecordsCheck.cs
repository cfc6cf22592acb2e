using KafkaQuiz.Labs.Checks.Measuring;
using KafkaQuiz.Labs.Tallies;
using static KafkaQuiz.Labs.Checks.Modal;

namespace KafkaQuiz.Labs.Checks;

/// <summary>Only compaction leaves gaps in a log. Retention and deletion move its start instead.</summary>
internal static class CompactedRecordsCheck
{
    public static RecordQuestion Question(CompactedRecords check) => new CountQuestion(check.Topic, null, null, null, null);

    public static CheckVerdict Evaluate(CompactedRecords check, Scene scene)
    {
        var expected = Words.Text(
            $"{check.Topic} 토픽에서 컴팩션으로 제거된 레코드가 {Words.MustExist(check.Count)}",
            $"Compaction {Must} have removed {Words.Counted(check.Count, "개", "record").En} from topic {check.Topic}.");
        var question = Question(check);
        if (!RecordDigests.TryRead(scene, question, expected, out var reading, out var digest, out var verdict)) return verdict;
        if (!digest.Complete) return RecordDigests.Undecided(question, expected, reading);
        if (!Scene.TryRead(scene.Now.Offsets, check.Topic, expected, out var offsets, out verdict)) return verdict;
        if (offsets.Value is not { } logs) return CheckVerdict.NoTopic(check.Topic, expected, offsets.Source);
        if (logs.IsPartlyRead == true)
            return CheckVerdict.Unknown(new NotGradable(NotGradableCause.StillReading, check.Topic), expected, offsets.Source);

        long removed = Math.Max(0, logs.Partitions.Sum(log => log.Records - log.Earliest) - digest.Records);
        var observed = Words.Text(
            $"컴팩션으로 제거된 레코드가 {Words.Exist(removed)}", $"Compaction has removed {Words.ManyOrNo(removed, "record")}.");
        var measured = Subject.OfTopic(check.Topic).Number(Quantities.CompactedRecords, removed, check.Count);
        return CheckVerdict.Of(measured, expected, observed, reading.Source);
    }
}
