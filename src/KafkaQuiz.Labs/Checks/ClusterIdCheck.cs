using KafkaQuiz.Labs.Checks.Measuring;
using static KafkaQuiz.Labs.Checks.Modal;

namespace KafkaQuiz.Labs.Checks;

internal static class ClusterIdCheck
{
    public static CheckVerdict Evaluate(ClusterId check, Scene scene)
    {
        var expected = check.SameAsStart
            ? Words.Text($"클러스터 ID가 실습을 시작할 때와 같아{Must}", $"The cluster id {Must} be the same as when the lab started.")
            : Words.Text($"클러스터 ID가 실습을 시작할 때와 달라{Must}", $"The cluster id {Must} have changed since the lab started.");
        if (!Scene.TryRead(scene.Now.Cluster, "cluster", expected, out var reading, out var unknown)) return unknown;
        if (scene.Baseline?.Cluster.Value?.ClusterId is not { } then)
            return CheckVerdict.Unknown(new NotGradable(NotGradableCause.NotCollected, "baseline of the cluster"), expected, reading.Source);
        var now = reading.Value?.ClusterId ?? "";
        var observed = now == then
            ? Words.Text("클러스터 ID는 그대로입니다.", "The cluster id has not changed.")
            : Words.Text("클러스터 ID가 바뀌었습니다.", "The cluster id has changed.");
        var measured = Subject.Cluster.Truth(Quantities.SameClusterId, now == then, check.SameAsStart);
        return CheckVerdict.Of(measured, expected, observed, reading.Source);
    }
}
