using KafkaQuiz.Labs.Checks.Measuring;
using static KafkaQuiz.Labs.Checks.Modal;

namespace KafkaQuiz.Labs.Checks;

internal static class ReassignmentsCheck
{
    public static CheckVerdict Evaluate(Reassignments check, Scene scene)
    {
        var wanted = Words.Counted(check.Count, "개", "partition");
        var where = check.Topic is { } topic ? Words.Target(topic) : Words.Text("클러스터", "the cluster");
        var expected = Words.Sentence(
            $"{where.Ko}에 재할당 중인 파티션이 {Words.MustExist(check.Count)}", $"{where.En} {Must} have {wanted.En} under reassignment.");
        if (!Scene.TryRead(scene.Now.Reassignments, "reassignments", expected, out var reading, out var unknown)) return unknown;
        var moving = (reading.Value?.Partitions ?? []).Where(seen => check.Topic is null || seen.Topic == check.Topic).ToList();
        string names = Words.Few(moving.Select(seen => $"{seen.Topic}-{seen.Partition}"));
        var observed = moving.Count == 0
            ? Words.Text("재할당 중인 파티션이 없습니다.", "No partition is being reassigned.")
            : Words.Text($"{names} 파티션이 재할당 중입니다.", $"A reassignment is in progress for {names}.");
        var subject = check.Topic is null ? Subject.Cluster : Subject.OfTopic(check.Topic);
        return CheckVerdict.Of(subject.Number(Quantities.Reassignments, moving.Count, check.Count), expected, observed, reading.Source);
    }
}
