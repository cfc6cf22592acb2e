using KafkaQuiz.Labs.Checks.Measuring;
using static KafkaQuiz.Labs.Checks.Modal;

namespace KafkaQuiz.Labs.Checks;

internal static class BrokerCountCheck
{
    public static CheckVerdict Evaluate(BrokerCount check, Scene scene)
    {
        var wanted = Words.Counted(check.Count, "대", "running broker");
        var expected = Words.Text($"실행 중인 브로커가 {Words.MustExist(check.Count, "대")}", $"There {Must} be {wanted.En}.");
        var reading = scene.Now.Cluster;
        if (reading.Fault is { } fault) return CheckVerdict.Unknown(fault, expected, reading.Source);
        var count = reading.Value?.Brokers.Count ?? 0;
        var observed = Words.Text($"실행 중인 브로커가 {Words.Exist(count, "대")}", $"{Words.ThereAre(count, "running broker")}.");
        return CheckVerdict.Of(Subject.Cluster.Number(Quantities.Brokers, count, check.Count), expected, observed, reading.Source);
    }
}
